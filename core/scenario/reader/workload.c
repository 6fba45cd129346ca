/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What clients do by themselves, and what they can ask of a protocol at all. */

#include "base/gettext.h"
#include "scenario/reader/operation.h"
#include "scenario/reader/reader-private.h"

#define ENDING_WAIT QUO_SECOND

static gboolean
read_mix (QuoReader       *reader,
          const QuoJson   *workload,
          QuoClientConfig *client)
{
  const QuoJson *mix = quo_json_get (workload, "mix");
  double sum = 0;

  if (mix == NULL)
    return (client->reads <= 0 || quo_reader_takes (reader, workload, QUO_OP_READ))
           && (client->reads >= 1
               || quo_reader_takes (reader, workload, QUO_OP_WRITE));

  for (guint i = 0; i < QUO_N_OPS; i++)
    {
      client->mix[i] = quo_reader_number (mix, quo_op_names[i], 0);
      sum += client->mix[i];
      if (client->mix[i] > 0
          && !quo_reader_takes (reader, quo_json_get (mix, quo_op_names[i]),
                                (QuoOpKind) i))
        return FALSE;
    }
  client->increments = quo_reader_number (mix, "increment", 0);
  if (client->increments > 0
      && !quo_reader_increment (reader, workload, quo_json_get (mix, "increment"),
                                &client->increment))
    return FALSE;
  if (sum + client->increments <= 0)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, mix,
                            _("at least one operation in “mix” must have a positive weight"));
  if (quo_json_get (workload, "reads") != NULL)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_TYPE,
                            quo_json_get (workload, "reads"),
                            _("“reads” and “mix” cannot both be given"));

  return TRUE;
}

/* @workload is NULL for a client that only follows the script. */
gboolean
quo_reader_workload (QuoReader       *reader,
                     const QuoJson   *workload,
                     QuoClientConfig *client)
{
  client->rate = quo_reader_rate (workload, "rate", 0);
  client->reads = quo_reader_number (workload, "reads", 0.5);
  client->n_keys = (guint) quo_reader_int (workload, "keys", 1);
  client->skew = quo_reader_number (workload, "skew", 0);
  client->fresh = quo_reader_number (workload, "fresh", 0);
  client->is_regular = quo_reader_bool (workload, "regular", FALSE);
  client->start = quo_json_get_time (workload, "start", 0);
  client->stop = quo_json_get_time (workload, "stop", QUO_TIME_NEVER);
  client->n_ops_max = (guint64) quo_reader_int (workload, "operations", 0);
  if (workload == NULL)
    return TRUE;
  if (client->stop < client->start)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE,
                            quo_json_get (workload, "stop"),
                            _("the workload stops before it starts"));
  if (!quo_reader_latency (reader, workload, "think", &client->think))
    return FALSE;

  return read_mix (reader, workload, client);
}

void
quo_reader_ending (QuoReader *reader)
{
  const QuoJson *ending = quo_json_get (reader->scenario->root, "ending");

  reader->config->ending = quo_json_get_time (ending, "at", QUO_TIME_NEVER);
  reader->config->ending_wait = quo_json_get_time (ending, "wait", ENDING_WAIT);
}
