/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "protocol/program/program-private.h"

G_BEGIN_DECLS

/* The key of an operation whose request names any number of keys. */
#define CONSUMER_KEY "*"

/* The value of a send operation is this prefix and the message. */
#define SEND "send "

/* A message whose offset is known. */
typedef struct
{
  gint64 offset;
  gint64 message;
  guint32 call; /* the operation that first reported it */
} Entry;

/* The offsets that a poll has skipped. The range excludes its end. */
typedef struct
{
  gint64 first;
  gint64 end;
  guint client;
  gint64 serial;
} Gap;

/* What the clients know about the log of one key. */
typedef struct
{
  gint64 key;        /* interned */
  GArray *entries;   /* Entry */
  GArray *gaps;      /* Gap */
  QuoMap messages;   /* offset to message */
  QuoMap polled;     /* the offsets that a poll has returned */
  QuoMap n_sends;    /* message to the number of its sends that have no offset yet */
  QuoMap refused;    /* the messages of sends that definitely failed */
  QuoMap positions;  /* client to the offset that it polls next */
  QuoMap sent;       /* client to the offset after that of its last send */
  gint64 committed;  /* the highest offset in a commit request, plus one */
  gint64 end;        /* the highest known offset, plus one */
  gint64 polled_end; /* the highest polled offset, plus one */
} Log;

/* kafka-log.c */
Log *quo_kafka_log (Clients *clients, gint64 key);
void quo_kafka_ask_send (Asking *self, gint64 key, gint64 message);

/* kafka-consumer.c */
gboolean quo_consumer_ask (Asking *self);
void quo_consumer_end (Hearing *self);

G_END_DECLS
