/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Digests of what a scenario says, whatever the order of its keys. */

#include "scenario/digest.h"

#include "base/digest.h"
#include "scenario/presentation.h"
#include "scenario/scenario-private.h"

#include <string.h>

/* These change nothing in a run. */
static const char *const root_left_out[]
  = { QUO_PRESENTATION_KEYS, "$schema", "title",      "summary",         "tags",   "expect",
      "saved-with",          "preset",  "experiment", "ignore-warnings", "lesson", "pinned",
      "automatic-until",     NULL };
static const char *const nodes_left_out[] = { "at", NULL };

static int
compare_keys (gconstpointer a, gconstpointer b, gpointer object)
{
  return strcmp (quo_json_key (object, *(const guint *) a),
                 quo_json_key (object, *(const guint *) b));
}

/* Neither the order of keys nor the layout counts. */
static void
add_value (QuoDigest *digest, const QuoJson *value, const char *const *left_out, gboolean is_root)
{
  guint n = quo_json_length (value);
  guint n_added = 0;
  gboolean is_object = quo_json_kind (value) == QUO_JSON_OBJECT;
  g_autofree guint *order = g_new (guint, n + 1);

  quo_digest_add_u64 (digest, quo_json_kind (value));
  quo_digest_add_u64 (digest, (guint64) quo_json_truth (value));
  if (quo_json_text (value) != NULL)
    quo_digest_add_string (digest, quo_json_text (value));

  for (guint i = 0; i < n; i++)
    order[i] = i;
  if (is_object)
    g_qsort_with_data (order, (int) n, sizeof (guint), compare_keys, (gpointer) value);
  for (guint i = 0; i < n; i++)
    {
      const QuoJson *child = quo_json_nth (value, order[i]);
      const char *key = is_object ? quo_json_key (value, order[i]) : NULL;
      gboolean is_nodes = is_root && g_strcmp0 (key, "nodes") == 0;

      if (key != NULL && left_out != NULL && g_strv_contains (left_out, key))
        continue;
      n_added++;
      if (key != NULL)
        quo_digest_add_string (digest, key);
      /* The key "at" is left out of each listed node, and of a rule for nodes. */
      add_value (digest, child,
                 is_nodes || (!is_object && left_out != NULL) ? nodes_left_out : NULL, FALSE);
    }
  quo_digest_add_u64 (digest, n_added);
}

/* Returns the digest of the parts of a scenario's tree that decide its run. */
char *
quo_scenario_tree_digest (const QuoJson *root)
{
  QuoDigest digest;

  quo_digest_init (&digest);
  add_value (&digest, root, root_left_out, TRUE);

  return quo_digest_finish_hex (&digest);
}

/* Whether two trees differ only in what does not affect a run. */
gboolean
quo_scenario_trees_run_alike (const QuoJson *one, const QuoJson *other)
{
  if (one == other)
    return TRUE;

  g_autofree char *first = quo_scenario_tree_digest (one);
  g_autofree char *second = quo_scenario_tree_digest (other);

  return g_str_equal (first, second);
}
