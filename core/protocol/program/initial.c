/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The initial contents of Maelstrom's services. */

#include "protocol/program/program-private.h"

#include "contract/initial-disk.h"

/* Services keep JSON. Any other text stands for a string. Returns the plain text. */
static char *
normalize (QuoInitialDisk *disk, gint64 *name)
{
  const char *text = quo_initial_text (disk, *name);
  g_autoptr (QuoJson) json = quo_json_from_line (text);

  if (json == NULL)
    {
      json = quo_json_new_string (text);

      g_autofree char *line = quo_json_to_line (json);

      *name = quo_names_intern (disk->config->names, line);
    }

  return quo_body_plain (json);
}

void
quo_program_read_initial (QuoInitialDisk *disk)
{
  const Options *options = disk->config->options;
  g_autofree char *label = quo_initial_label (disk, disk->node);
  Service service = quo_program_service (label);

  quo_initial_check_range (disk, FIELD_STARTS, 0, G_MAXINT32);
  quo_initial_check_used (disk, 1u << (service == SERVICE_NONE ? FIELD_STARTS : FIELD_STORE));
  if (service == SERVICE_NONE || service == SERVICE_LIN_TSO)
    return;

  quo_each_pointer (QuoInitial, row, quo_initial_rows (disk, FIELD_STORE))
    {
      g_autofree char *key = normalize (disk, &row->key);
      g_autofree char *value = normalize (disk, &row->columns[0]);

      /* Only the program knows whether it passes this key on to its clients. */
      if (options->workload == WORKLOAD_LIN_KV || options->workload == WORKLOAD_RW_REGISTER)
        quo_initial_report (disk,
                            &(QuoInitialState){ key, QUO_OP_WRITE, value, .is_tentative = TRUE });
    }
}
