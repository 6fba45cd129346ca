/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A scenario's initial records and hints. */

#include "protocol/quorum-store/quorum-private.h"

#include "contract/initial-disk.h"

#include <string.h>

/* Reports the siblings of a version such as "{A:2,B:1} A:2=milk B:1=tea". Returns
 * whether it has any. */
static gboolean
report_siblings (QuoInitialDisk *disk, QuoInitialState state, gint64 version)
{
  g_auto (GStrv) words = g_strsplit (quo_initial_text (disk, version), " ", -1);
  gboolean has_any = FALSE;

  for (guint i = 0; words[i] != NULL; i++)
    {
      const char *equals = i > 0 ? strchr (words[i], '=') : NULL;
      g_autofree char *value = equals != NULL ? g_uri_unescape_string (equals + 1, NULL) : NULL;

      if (value == NULL)
        continue;
      state.value = value;
      state.is_tentative |= has_any;
      quo_initial_report (disk, &state);
      has_any = TRUE;
    }

  return has_any;
}

/* A value without a version counts as the first write of the first node. Different
 * values need different dots, so each becomes a write of the first node that has it. */
static void
assign_dot (QuoInitialDisk *disk, QuoInitial *row)
{
  QuoQuorumRecord *record = (gpointer) row->columns;
  guint writer = quo_initial_first_holder (disk, row);
  const char *text = quo_initial_text (disk, record->value);

  if (record->version != 0 || record->value == 0
      || (writer == 0 && !quo_result_needs_quotes (text, "|")))
    return;

  g_autofree char *label = quo_initial_label (disk, writer);
  g_autofree char *node = g_uri_escape_string (label, NULL, TRUE);
  g_autofree char *value = g_uri_escape_string (text, NULL, TRUE);
  g_autofree char *version = g_strdup_printf ("{%s:1} %s:1=%s", node, node, value);
  g_autoptr (GString) shown = g_string_new (NULL);

  quo_result_append (shown, text, "|");
  record->value = quo_names_intern (disk->config->names, shown->str);
  record->version = quo_names_intern (disk->config->names, version);
}

static void
report_record (QuoInitialDisk *disk,
               QuoInitial *row,
               gint64 key,
               const QuoQuorumRecord *record,
               gboolean is_tentative)
{
  const QuoQuorumOptions *options = disk->config->options;
  QuoInitialState state = {
    .key = quo_initial_text (disk, key),
    .op = QUO_OP_WRITE,
    .value = quo_initial_text (disk, record->value),
    .is_tentative = is_tentative,
  };

  if (options->conflicts != CONFLICTS_SIBLINGS)
    {
      state.version[0] = record->stamp;
      state.version[1] = record->node;
      quo_initial_report (disk, &state);
    }
  else if (!report_siblings (disk, state, record->version))
    {
      if (record->version != 0 && record->value != 0)
        quo_initial_drop (disk, row, _ ("expected a version such as “{A:1} A:1=milk”"));
      else
        quo_initial_report (disk, &state);
    }
}

void
quo_quorum_read_initial (QuoInitialDisk *disk)
{
  const QuoQuorumOptions *options = disk->config->options;
  guint n_nodes = disk->config->n_nodes;

  quo_initial_check_range (disk, FIELD_FLOOR, 0, G_MAXINT32);
  if (options->conflicts != CONFLICTS_SIBLINGS)
    quo_initial_warn_field (disk, FIELD_FLOOR,
                            _ ("version vectors are used only if the option "
                               "“conflicts” is “siblings”"));
  quo_each_pointer (QuoInitial, row, quo_initial_rows (disk, FIELD_STORE))
    {
      const QuoQuorumRecord *record = (gconstpointer) row->columns;

      if (options->conflicts == CONFLICTS_SIBLINGS)
        assign_dot (disk, row);
      else if (record->version != 0)
        quo_initial_warn (disk, row,
                          _ ("version vectors are used only if the option “conflicts” "
                             "is “siblings”"));
      if (!quo_quorum_is_replica (options, n_nodes, quo_initial_text (disk, row->key), disk->node))
        quo_initial_warn (disk, row, _ ("the node is not a replica of this key"));
      report_record (disk, row, row->key, record, FALSE);
    }
  quo_each_pointer (QuoInitial, row, quo_initial_rows (disk, FIELD_HINTS))
    {
      const HintsRow *hint = (gconstpointer) row->columns;
      QuoQuorumRecord record = { .value = hint->value, .version = hint->version };

      if (hint->stands_for < 0 || hint->stands_for >= n_nodes)
        /* Translators: “for” is a column of the initial state that names the intended replica of a
         * hint. */
        quo_initial_warn (disk, row, _ ("“for” must be the name of a node"));
      else if (hint->key == 0)
        quo_initial_warn (disk, row, QUO_INITIAL_NO_KEY);
      else
        report_record (disk, row, hint->key, &record, TRUE);
    }
}
