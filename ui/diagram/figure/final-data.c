/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Says whether the nodes hold the same data at the end of a run. */

#include "diagram/figure/final-data.h"

#include "run/cards.h"
#include "sim/card-spec.h"

#include <glib/gi18n-lib.h>

/* The data of more nodes or keys, or a longer text, does not fit into a sentence. */
#define NODES_MAX   8
#define KEYS_MAX    64
#define LETTERS_MAX 110

static char *
join_items (const QuoItems *items)
{
  GString *text = g_string_new (items->n_omitted > 0 ? "…" : NULL);

  for (guint i = 0; i < items->n; i++)
    g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "", items->at[i].text);
  return g_string_free (text, FALSE);
}

/* Returns the value of @key, or else the log. Returns NULL if @node is down or has neither. */
static char *
read_data (QuoCards *cards, const QuoCardSpec *spec, guint node, const char *key)
{
  QuoCard card;
  QuoDatum datum;

  quo_cards_read (cards, node, &card);
  if (card.life == QUO_LIFE_DOWN)
    return NULL;
  if (key == NULL)
    return (card.parts & QUO_CARD_LOG) != 0 ? join_items (&card.log) : NULL;
  if (!quo_cards_node_has_key (cards, node, key))
    return NULL;
  quo_cards_read_key (cards, node, key, &datum);
  /* A cache or a spare may lack a key by design. */
  if (datum.values.n == 0 && spec != NULL && spec->storeless_roles != 0)
    return NULL;
  return join_items (&datum.values);
}

/* Returns "“1” (A, B); none (C)", or only the data if all nodes agree. */
static char *
list_data (QuoRun *run, QuoCards *cards, const char *key, guint *ret_n_groups)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (GPtrArray) data = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *quoted = NULL;
  char buffer[32];

  *ret_n_groups = 0;
  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    g_ptr_array_add (data, read_data (cards, quo_trace_declaration (trace)->card, node, key));
  for (guint node = 0; node < data->len; node++)
    {
      g_autofree char *own = g_steal_pointer (&data->pdata[node]);

      if (own == NULL)
        continue;
      g_free (quoted);
      quoted = *own != '\0' ? g_strdup_printf (_ ("“%s”"), own) : g_strdup (_ ("nothing"));
      g_string_append_printf (text, "%s%s (%s", (*ret_n_groups)++ > 0 ? "; " : "", quoted,
                              quo_trace_label (trace, node, buffer));
      for (guint other = node + 1; other < data->len; other++)
        if (g_strcmp0 (data->pdata[other], own) == 0)
          {
            g_string_append_printf (text, ", %s", quo_trace_label (trace, other, buffer));
            g_clear_pointer (&data->pdata[other], g_free);
          }
      g_string_append_c (text, ')');
    }
  return g_strdup (*ret_n_groups == 1 ? quoted : text->str);
}

static char *
describe_values (QuoRun *run, QuoCards *cards)
{
  const char *const *keys = quo_cards_keys (cards);
  guint n_keys = g_strv_length ((char **) keys), n_groups = 0;
  g_autofree char *list = NULL;

  for (guint i = 0; n_keys <= KEYS_MAX && i < n_keys; i++)
    {
      g_free (list);
      list = list_data (run, cards, keys[i], &n_groups);
      if (n_groups > 1)
        /* Translators: a key, and a list such as “1 (A, B); 2 (C)”. */
        return g_strdup_printf (_ ("In the end, the replicas differ on %s: %s."), keys[i], list);
    }
  if (n_groups == 0)
    return NULL;
  if (n_keys > 1)
    return g_strdup (_ ("In the end, all running replicas hold the same values."));
  /* Translators: a value and its key. */
  return g_strdup_printf (_ ("In the end, all running replicas hold %s for %s."), list, keys[0]);
}

static char *
describe_logs (QuoRun *run, QuoCards *cards)
{
  guint n_groups;
  g_autofree char *list = list_data (run, cards, NULL, &n_groups);

  if (n_groups == 0)
    return NULL;
  return g_strdup_printf (n_groups > 1 ? _ ("In the end, the logs differ: %s.")
                                       : _ ("In the end, the log of every running node is %s."),
                          list);
}

/* Returns a translated sentence about the nodes' values, or else about their deliveries in a
 * protocol with vector timestamps. Returns NULL if there are none, or too many. */
char *
quo_figure_final_data (QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);

  if (quo_trace_n_nodes (trace) > NODES_MAX || quo_trace_n_nodes (trace) < 2)
    return NULL;

  g_autoptr (QuoCards) cards = quo_cards_new (run);

  quo_cards_seek (cards, quo_run_end (run));

  g_autofree char *text = describe_values (run, cards);

  if (text == NULL && quo_declaration_find_use (quo_trace_declaration (trace), QUO_USE_STAMP) >= 0)
    text = describe_logs (run, cards);
  return text != NULL && g_utf8_strlen (text, -1) <= LETTERS_MAX ? g_steal_pointer (&text) : NULL;
}
