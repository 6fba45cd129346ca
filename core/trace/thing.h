/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A thing is a part of a run that can be drawn and selected. Its id holds its kind and an
 * index. The id 0 stands for nothing. */

#include <glib.h>

G_BEGIN_DECLS

typedef enum
{
  QUO_THING_NONE,
  QUO_THING_EVENT,       /* index: the event; a message is its send */
  QUO_THING_PARTICIPANT, /* index: node or client */
  QUO_THING_LINK,        /* index: from << 28 | to */
  QUO_THING_ROLE,        /* index: role of the state machine */
  QUO_THING_TRANSITION,
  QUO_THING_ACTION,      /* index: of the script */
  QUO_THING_QUIET,       /* index: the first message that a quiet line stands for */
  QUO_THING_MODEL,       /* index: a QuoModel */
  QUO_THING_OPERATION,   /* index: of a recorded history */
  /* Buttons. */
  QUO_THING_MESSAGE,     /* index: an event, to be shown among the messages */
  QUO_THING_VIOLATION,   /* index: among the violations of the explained model */
  QUO_THING_NEW_CLIENT,
  QUO_THING_FOLDED,      /* the lifelines that are folded away */
  QUO_THING_STEP,        /* index: of the story */
  QUO_THING_OTHERS       /* index: a QuoModel; the operations outside its violation */
} QuoThing;

static inline guint64
quo_thing_id (QuoThing kind, guint64 index)
{
  return ((guint64) kind << 56) | (index & G_GUINT64_CONSTANT (0xffffffffffffff));
}

static inline QuoThing
quo_thing_kind (guint64 id)
{
  return (QuoThing) (id >> 56);
}

static inline guint64
quo_thing_index (guint64 id)
{
  return id & G_GUINT64_CONSTANT (0xffffffffffffff);
}

/* Whether a click on the thing acts instead of selecting it. */
static inline gboolean
quo_thing_is_button (guint64 id)
{
  return quo_thing_kind (id) == QUO_THING_QUIET
         || quo_thing_kind (id) > QUO_THING_OPERATION;
}

/* The two participants of a link. Both take the link's id or its index. */
static inline guint
quo_thing_link_from (guint64 link)
{
  return (link >> 28) & 0xfffffff;
}

static inline guint
quo_thing_link_to (guint64 link)
{
  return link & 0xfffffff;
}

G_END_DECLS
