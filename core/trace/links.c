/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/links.h"

#include "contract/label-list.h"
#include "trace/annotations.h"
#include "trace/lookup.h"
#include "trace/trace-private.h"

/* A partition names all its nodes up to this many characters. Stored filters match those names. */
#define GROUPS_LETTERS_MAX 200

/* Writes the kind of the change that the simulation has just appended. */
void
quo_links_record (QuoTrace *trace, QuoLinksChange change)
{
  guint32 event = quo_trace_length (trace) - 1;

  quo_trace_put (trace, change);
  trace->has_cuts |= change == QUO_LINKS_CUT;
  if (change != QUO_LINKS_PARTITION && change != QUO_LINKS_HEAL)
    return;
  if (trace->splits == NULL)
    trace->splits = g_array_new (FALSE, FALSE, sizeof event);
  g_array_append_val (trace->splits, event);
}

/* Whether a simulated partition separates two participants at @event. */
static gboolean
separates (QuoTrace *trace, guint32 event, gint64 one, gint64 other)
{
  const GArray *splits = trace->splits;
  guint n = splits != NULL ? quo_count_before (splits->data, splits->len, sizeof event, event) : 0;
  QuoEvent split;

  if (n == 0)
    return FALSE;
  quo_trace_read (trace, g_array_index (splits, guint32, n - 1), &split);

  g_autofree gint64 *groups = quo_event_rows (&split);

  return split.what == QUO_LINKS_PARTITION && groups[one] != groups[other];
}

/* Whether a cut link, and no partition, has caused @loss. */
gboolean
quo_links_is_cut_only (QuoTrace *trace, const QuoEvent *loss)
{
  if (loss->what != QUO_LOSS_CUT || !trace->has_cuts)
    return FALSE;

  guint sender = quo_trace_node (trace, loss->cause);

  return !separates (trace, loss->cause, sender, loss->node)
         && !separates (trace, loss->index, sender, loss->node);
}

/* Whether the events from @first to @last restore a link that a partition goes on blocking. */
gboolean
quo_links_stay_partitioned (QuoTrace *trace, guint32 first, guint32 last)
{
  guint32 settled = quo_trace_find (trace, quo_trace_time (trace, last));

  for (guint32 i = first; i <= last; i++)
    {
      QuoEvent event;

      quo_trace_read (trace, i, &event);
      if (event.kind == QUO_EVENT_LINKS && event.what == QUO_LINKS_RESTORE
          && separates (trace, settled, event.values[0], event.values[1]))
        return TRUE;
    }

  return FALSE;
}

/* Whether @change puts all participants into one group. Only a heal also restores cut links. */
gboolean
quo_links_unites (const QuoEvent *change)
{
  if (change->what != QUO_LINKS_PARTITION)
    return change->what == QUO_LINKS_HEAL;

  g_autofree gint64 *groups = quo_event_rows (change);

  for (guint i = 1; i < change->n_rows; i++)
    if (groups[i] != groups[0])
      return FALSE;

  return TRUE;
}

/* Whether @change ends a partition, an isolation or a cut. Others may remain. */
gboolean
quo_links_is_repair (QuoTrace *trace, const QuoEvent *change)
{
  return change->what == QUO_LINKS_HEAL || change->what == QUO_LINKS_RESTORE
         || (change->what == QUO_LINKS_PARTITION && quo_trace_is_easing (trace, change->index));
}

/* Whether @change divides the network in a way that the next change replaces before anything else
 * happens, as when one action isolates several nodes. */
gboolean
quo_links_is_superseded (QuoTrace *trace, const QuoEvent *change)
{
  QuoEvent next;

  if (change->what != QUO_LINKS_PARTITION || change->index + 1 == quo_trace_length (trace))
    return FALSE;
  quo_trace_read (trace, change->index + 1, &next);
  return next.time == change->time && next.kind == QUO_EVENT_LINKS
         && (next.what == QUO_LINKS_PARTITION || next.what == QUO_LINKS_HEAL);
}

/* Reads @event if it cuts or restores a link, and has an effect. */
static gboolean
read_link_change (QuoTrace *trace, guint32 event, QuoEvent *ret_change)
{
  if (event >= quo_trace_length (trace) || quo_trace_is_void (trace, event))
    return FALSE;
  quo_trace_read (trace, event, ret_change);
  return ret_change->kind == QUO_EVENT_LINKS
         && (ret_change->what == QUO_LINKS_CUT || ret_change->what == QUO_LINKS_RESTORE);
}

/* Whether @event and the next one cut or restore the two directions of a link. */
gboolean
quo_links_is_two_way (QuoTrace *trace, guint32 event)
{
  QuoEvent change, next;

  if (!read_link_change (trace, event, &change) || !read_link_change (trace, event + 1, &next))
    return FALSE;

  gboolean is_reverse = next.values[0] == change.values[1] && next.values[1] == change.values[0];

  return is_reverse && next.what == change.what && next.time == change.time;
}

/* Divides each of @groups by @sides, and numbers the parts from 0. */
void
quo_links_refine (guint32 *groups, const guint32 *sides, guint n)
{
  g_auto (QuoMap) parts = { 0 };

  for (guint i = 0; i < n; i++)
    {
      gint64 part = quo_map_pair (groups[i], sides[i]);

      if (!quo_map_contains (&parts, part))
        quo_map_set (&parts, part, parts.len);
      groups[i] = (guint32) quo_map_get (&parts, part);
    }
}

/* Clients are named only in a group that has no node. The text is empty for an unused @group. */
static char *
list_group (QuoTrace *trace, const gint64 *groups, gint64 group, gboolean is_abridged)
{
  guint n_nodes = quo_trace_n_nodes (trace), n = n_nodes + quo_trace_n_clients (trace);
  g_autoptr (GString) whole = g_string_new (NULL);
  g_auto (QuoLabelList) list = { 0 };
  char buffer[32];

  for (guint i = 0; i < n && (i != n_nodes || list.n == 0); i++)
    if (groups[i] == group)
      {
        const char *name = quo_trace_label (trace, i, buffer);

        g_string_append_printf (whole, "%s%s", list.n > 0 ? ", " : "", name);
        quo_label_list_take (&list, g_strdup (name));
      }
  return is_abridged ? quo_label_list_text (&list) : g_strdup (whole->str);
}

static gboolean
is_too_long (const char *text)
{
  return g_utf8_strlen (text, -1) > GROUPS_LETTERS_MAX;
}

static void
append_groups (QuoTrace *trace, const gint64 *groups, gboolean is_abridged, GString *out)
{
  guint n = quo_trace_n_nodes (trace) + quo_trace_n_clients (trace);
  gsize start = out->len;
  gint64 last = 0;

  for (guint i = 0; i < n; i++)
    last = MAX (last, groups[i]);
  for (gint64 group = 0; group <= last; group++)
    {
      if (is_too_long (out->str + start))
        {
          g_string_append (out, " | …");
          return;
        }

      g_autofree char *names = list_group (trace, groups, group, is_abridged);

      if (*names != '\0')
        g_string_append_printf (out, "%s%s", out->len > start ? " | " : "", names);
    }
}

/* Appends "A | B, C". If that is too long, each large group counts the nodes that it leaves out. */
void
quo_links_describe_groups (QuoTrace *trace, const gint64 *groups, GString *out)
{
  gsize start = out->len;

  append_groups (trace, groups, FALSE, out);
  if (is_too_long (out->str + start))
    append_groups (trace, groups, TRUE, g_string_truncate (out, start));
}
