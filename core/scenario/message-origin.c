/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/message-origin.h"

#include "scenario/reader/operation.h"
#include "trace/origin.h"
#include "json/members.h"

/* Returns the time of @action, or -1 if that is random. */
QuoTime
quo_origin_start (const QuoJson *action)
{
  return quo_json_get (action, "at") != NULL ? quo_json_get_time (action, "at", -1) : 0;
}

static gboolean
is_operation (const QuoJson *action)
{
  return quo_reader_is_operation (quo_json_get_text (action, "do"));
}

/* Returns the participant that carries out @action, or NULL unless it names exactly one. */
const char *
quo_origin_actor (const QuoJson *action)
{
  const char *name = quo_json_get_text (action, is_operation (action) ? "client" : "node");

  return name != NULL && *name != '@' ? name : NULL;
}

static gboolean
may_occur (const QuoJson *action, QuoTime time, const char *node)
{
  QuoTime start = quo_origin_start (action), every = quo_json_get_time (action, "every", 0);
  gboolean repeats_then = start >= 0 && every > 0 && time > start && (time - start) % every == 0;

  if (start != time && !repeats_then)
    return FALSE;
  if (quo_origin_actor (action) != NULL)
    return g_str_equal (quo_origin_actor (action), node);
  return is_operation (action) || quo_json_get (action, "node") != NULL;
}

/* Counts the actions of @node at @time among the first @end. */
guint
quo_origin_count (const QuoJson *script, guint end, QuoTime time, const char *node)
{
  guint n = 0;

  for (guint i = 0; i < end; i++)
    if (may_occur (quo_json_nth (script, i), time, node))
      n++;
  return n;
}

/**
 * quo_origin_rank:
 *
 * Returns: the place of the action @nth among those of @node at @time, from 1; 0 if it is none of
 *   them, as when its time is random
 */
guint
quo_origin_rank (const QuoJson *script, guint nth, QuoTime time, const char *node)
{
  g_return_val_if_fail (nth < quo_json_length (script), 0);

  return may_occur (quo_json_nth (script, nth), time, node)
           ? quo_origin_count (script, nth, time, node) + 1
           : 0;
}

/**
 * quo_origin_action:
 * @origin: (nullable): a valid "origin"
 *
 * Returns: the index of its action; the length of @script if that is gone; %QUO_ORIGIN_ANY if it
 *   names none
 */
gint64
quo_origin_action (const QuoJson *script, const QuoJson *origin)
{
  QuoTime time = quo_json_get_time (origin, "at", 0);
  const char *node = quo_json_get_text (origin, "node");
  gint64 rank = 0;

  if (!quo_json_int (quo_json_get (origin, "action"), &rank))
    return QUO_ORIGIN_ANY;
  for (guint i = 0; i < quo_json_length (script); i++)
    if (may_occur (quo_json_nth (script, i), time, node) && --rank == 0)
      return i;
  return quo_json_length (script);
}
