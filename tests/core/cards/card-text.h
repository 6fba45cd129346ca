/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Writes cards, cargo and merges as short texts, for comparison with expected ones. */

#include "cards/cards.h"

/* "Sunday@6 s" has a timestamp, "x = 1/2" a term and "red<0" an origin; "?" marks what is
 * tentative and "!" a loser. */
static inline void
put_item (GString *out, const QuoCardItem *item)
{
  g_string_append_printf (out, " %s%s%s", item->text, item->stamp != NULL ? "@" : "",
                          item->stamp != NULL ? item->stamp : "");
  if (item->term != 0)
    g_string_append_printf (out, "/%d", (int) item->term);
  if (item->origin != QUO_NO_NODE)
    g_string_append_printf (out, "<%d", item->origin);
  g_string_append (out, item->is_tentative ? "?" : item->is_loser ? "!" : "");
}

static inline void
put_items (GString *out, const char *label, const QuoItems *items)
{
  g_string_append (out, items->n > 0 ? label : "");
  for (guint i = 0; i < items->n; i++)
    put_item (out, &items->at[i]);
}

static inline void
put_cells (GString *out, const QuoCardVector *cells)
{
  for (guint i = 0; i < cells->n; i++)
    g_string_append_printf (out, "%s%" G_GINT64_FORMAT "%s", i == 0 ? " [" : " ", cells->at[i],
                            i + 1 == cells->n ? "]" : "");
}

static inline void
put_datum (GString *out, const QuoDatum *datum)
{
  put_items (out, "", &datum->values);
  put_cells (out, &datum->cells);
  g_string_append (out, datum->is_locked ? " locked" : "");
  if (datum->pending.text != NULL)
    put_item (out, &datum->pending);
}

static inline void
put_parts (GString *out, guint parts)
{
  for (guint i = 0; i < QUO_N_CARD_PARTS; i++)
    if (parts >> i & 1)
      g_string_append_printf (out, " %s", quo_card_part_ids ()[i]);
}

static inline char *
finish_text (GString *out)
{
  return g_strchug (g_string_free (out, FALSE));
}

/* The rows of a card, without its header, clock and lag. */
static inline char *
card_text (QuoCards *cards, guint node, QuoTime time)
{
  GString *out = g_string_new (NULL);
  QuoDatum datum;
  QuoCard card;

  quo_cards_seek (cards, time);
  quo_cards_read (cards, node, &card);
  for (const char *const *key = quo_cards_keys (cards); *key != NULL; key++)
    if (quo_cards_node_has_key (cards, node, *key))
      {
        quo_cards_read_key (cards, node, *key, &datum);
        g_string_append_printf (out, " %s:", *key);
        put_datum (out, &datum);
      }
  put_items (out, " log:", &card.log);
  put_items (out, " held:", &card.held);
  put_cells (out, &card.cells);
  for (guint i = 0; i < card.tally.n; i++)
    g_string_append_printf (out, "%s%c", i == 0 ? " votes: " : "", ".YN"[card.tally.votes[i]]);
  if (card.tally.n > 0)
    g_string_append_printf (out, " %u/%u", card.tally.n_yes, card.tally.needed);
  g_string_append (out, card.lost != 0 ? " lost:" : "");
  put_parts (out, card.lost);
  return finish_text (out);
}

/* Its data, or else its word in parentheses. */
static inline char *
cargo_text (QuoCards *cards, guint32 send)
{
  GString *out = g_string_new (NULL);
  QuoCargo cargo;

  quo_cards_cargo (cards, send, &cargo);
  put_items (out, "", &cargo.items);
  put_cells (out, &cargo.cells);
  if (out->len == 0)
    g_string_printf (out, "(%s)", cargo.word);
  return finish_text (out);
}

static inline char *
merge_text (const QuoMerge *merge)
{
  GString *out = g_string_new (merge->rule);

  g_string_append (out, ":");
  put_datum (out, &merge->arrived);
  g_string_append (out, " +");
  put_datum (out, &merge->stored);
  g_string_append (out, " =");
  put_datum (out, &merge->result);
  return finish_text (out);
}
