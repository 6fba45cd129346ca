/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Histories: any bytes are either refused with one clear message, or they are a history that can
 * be checked, exported and read again with the same verdict.
 */

#include "target.h"

#include "check/sensitivity.h"
#include "common/history.h"
#include "history/classroom/classroom.h"
#include "history/formats/reader.h"

#include <string.h>

#define N_OPERATIONS_MAX 60
#define N_STEPS_MAX      2000

static QuoVerdictKind
check (QuoHistory *history)
{
  QuoVerdict *verdicts[QUO_N_MODELS];
  g_autoptr (QuoVerdict) verdict = NULL;
  QuoCheckOptions options;

  quo_check_options_init (&options);
  options.n_steps_max = N_STEPS_MAX;
  quo_check_models (history, QUO_MODEL_BIT (QUO_MODEL_LINEARIZABLE), &options, verdicts);
  quo_check_sensitivity (history, &options, verdicts);
  verdict = verdicts[QUO_MODEL_LINEARIZABLE];
  PROMISE (g_utf8_validate (verdict->sentence, -1, NULL), "a sentence that is not UTF-8");

  return verdict->kind;
}

static void
check_export (QuoHistory *history)
{
  g_autofree char *text = quo_history_write (history);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoHistory) again = history_read ("export", text, strlen (text), NULL, &error);
  guint32 n = quo_history_operations (history)->n;
  QuoVerdictKind before;
  QuoVerdictKind after;

  /* The header, and JSON's spelling of a set, add levels to a value. */
  if (again == NULL && strstr (error->message, "nested too deeply") != NULL)
    return;
  PROMISE (again != NULL, "the export is refused: %s", error->message);
  PROMISE (quo_history_operations (again)->n == n, "the export has other operations");
  if (n > N_OPERATIONS_MAX)
    return;
  before = check (history);
  after = check (again);
  PROMISE (before == after || MAX (before, after) == QUO_VERDICT_UNDECIDED,
           "the export has another verdict");
}

static void
check_reading (QuoHistory *history, const GError *error)
{
  PROMISE ((history == NULL) == (error != NULL), "a history and an error, or neither");
  if (history == NULL)
    quo_fuzz_check_error (error->message);
  else
    check_export (history);
}

static void
read_as_exercise (const char *data, gsize length)
{
  g_autoptr (GString) text = g_string_new_len (data, (gssize) length);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoHistory) history = quo_classroom_read ("input", text, NULL, &error);

  check_reading (history, error);
}

void
quo_fuzz_target (const char *data, gsize length)
{
  QuoReadingOptions options = { 0 };
  QuoConvention convention = (QuoConvention) (length % ((gsize) 2 * QUO_N_CONVENTIONS));
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoHistory) history = NULL;

  /* The length chooses an override for half of the inputs. */
  if (convention < QUO_N_CONVENTIONS)
    options.conventions.choice[convention]
      = (guint8) (1
                  + length / 16 % (convention == QUO_CONVENTION_WORKLOAD ? QUO_WORKLOAD_KAFKA : 2));
  history = history_read ("input", data, length, &options, &error);
  check_reading (history, error);
  if (g_utf8_validate_len (data, length, NULL))
    read_as_exercise (data, length);
}
