/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A member passes news on. It adds a few records to each message that it sends
 * anyway, or it multicasts each record at once. */

#include "protocol/swim/swim-private.h"

/* Newer news of a member replaces the older. */
void
quo_swim_enqueue (QuoSwim       *self,
                  guint          member,
                  QuoSwimRecord  record)
{
  QuoSwimNews news = { record, member, 0 };

  quo_each (QuoSwimNews, other, self->news)
    if (other->member == member)
      {
        *other = news;
        return;
      }
  g_assert (self->news->len < self->n_nodes);
  g_array_append_val (self->news, news);
}

/* Returns whether news of @member is still passed on. */
gboolean
quo_swim_is_spreading (const QuoSwim *self,
                       guint          member)
{
  quo_each (QuoSwimNews, news, self->news)
    if (news->member == member)
      return TRUE;

  return FALSE;
}

static guint32
limit_of (QuoNode *node,
          QuoSwim *self)
{
  if (self->limit == 0 || self->limit_size != self->n_order)
    {
      self->limit = quo_swim_log_multiple (quo_swim_options (node)->lambda,
                                           self->n_order + 1);
      self->limit_size = self->n_order;
    }

  return self->limit;
}

/* Returns the position of the oldest news among the least sent, or -1. News in
 * @taken is left out. */
static int
least_sent (const QuoSwim *self,
            const guint   *taken,
            guint          n_taken)
{
  int least = -1;

  for (guint i = 0; i < self->news->len; i++)
    {
      gboolean is_taken = FALSE;

      for (guint j = 0; j < n_taken && !is_taken; j++)
        is_taken = taken[j] == i;
      if (!is_taken
          && (least < 0
              || g_array_index (self->news, QuoSwimNews, i).n_sent
                 < g_array_index (self->news, QuoSwimNews, least).n_sent))
        least = (int) i;
    }

  return least;
}

/* A record is passed on at most lambda log n times, the least sent first (section
 * 4.1). */
static guint
piggyback (QuoNode  *node,
           QuoSwim  *self,
           NewsItem *rows)
{
  guint taken[QUO_SWIM_PIGGYBACK_MAX];
  guint n_wanted = (guint) MIN (quo_swim_options (node)->n_piggyback,
                                QUO_SWIM_PIGGYBACK_MAX);
  guint32 limit = limit_of (node, self);
  guint n = 0;

  for (int i = 0; n < n_wanted && (i = least_sent (self, taken, n)) >= 0; )
    {
      QuoSwimNews *news = &g_array_index (self->news, QuoSwimNews, i);

      news->n_sent++;
      rows[n] = quo_swim_row_of (news->member, news->record);
      taken[n++] = (guint) i;
    }
  for (guint i = self->news->len; n > 0 && i > 0; i--)
    if (g_array_index (self->news, QuoSwimNews, i - 1).n_sent >= limit)
      g_array_remove_index (self->news, i - 1);

  return n;
}

/* Sends a message with news as its rows. A receiver that is given up or has left is
 * told so every time, because nobody else would tell it. Under Lifeguard's buddy
 * system a suspected one is told too. */
void
quo_swim_send (QuoNode       *node,
               QuoSwim       *self,
               guint          to,
               guint          kind,
               gconstpointer  fields,
               gsize          n_fields)
{
  const QuoSwimOptions *options = quo_swim_options (node);
  NewsItem rows[QUO_SWIM_PIGGYBACK_MAX + 1];
  QuoSwimRecord known = self->records[to];
  guint n = 0;

  if (quo_swim_is_over (known)
      || (options->has_buddy && quo_swim_status (known) == STATUS_SUSPECT))
    rows[n++] = quo_swim_row_of (to, known);
  if (options->dissemination == SPREAD_PIGGYBACK)
    n += piggyback (node, self, rows + n);
  quo_node_send_rows_counted (node, to, kind, fields, n_fields, rows,
                              QUO_N_IN_PAYLOAD (rows), n);
}

/* The basic protocol tells everybody at once (Das et al. 2002, section 3.2). */
void
quo_swim_multicast (QuoNode       *node,
                    QuoSwim       *self,
                    guint          member,
                    QuoSwimRecord  record)
{
  NewsItem row = quo_swim_row_of (member, record);

  if (quo_swim_options (node)->dissemination != SPREAD_MULTICAST)
    return;

  for (guint i = 0; i < self->n_nodes; i++)
    if (i != self->index && (i == member || quo_swim_is_listed (self->records[i])))
      quo_node_send_rows (node, i, MESSAGE_UPDATE, NULL, &row, 1);
}

/* The list includes the dead, so a newcomer does not take an old Alive for news. */
void
quo_swim_send_members (QuoNode *node,
                       QuoSwim *self,
                       guint    to)
{
  g_autofree NewsItem *rows = g_new (NewsItem, self->n_nodes);
  guint n = 0;

  for (guint i = 0; i < self->n_nodes; i++)
    if (self->records[i] != 0)
      rows[n++] = quo_swim_row_of (i, self->records[i]);
  quo_node_send_rows (node, to, MESSAGE_MEMBERS, NULL, rows, n);
}
