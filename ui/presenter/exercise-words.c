/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The words of an exercise's lists and messages. */

#include "presenter/exercise-state.h"

#include "check/explanation.h"
#include "history/classroom/classroom.h"

#include <glib/gi18n-lib.h>

static gboolean
is_leading (QuoModel model)
{
  for (guint i = 0; i < QUO_N_CLASSROOM_MODELS; i++)
    if (quo_classroom_models[i] == model)
      return TRUE;
  return model == QUO_MODEL_SERIALIZABLE;
}

/* Lists all models, beginning with those of textbooks. */
QuoModel
quo_model_list_nth (guint nth, const char **ret_title, gboolean *ret_is_leading)
{
  g_assert (nth < QUO_N_MODELS);

  *ret_is_leading = nth <= QUO_N_CLASSROOM_MODELS;
  if (nth < QUO_N_CLASSROOM_MODELS)
    {
      *ret_title = quo_classroom_model_name (quo_classroom_models[nth]);
      return quo_classroom_models[nth];
    }
  if (nth == QUO_N_CLASSROOM_MODELS)
    {
      *ret_title = _ ("Serializability of the lines as transactions");
      return QUO_MODEL_SERIALIZABLE;
    }

  QuoModel model = 0;

  for (guint place = QUO_N_CLASSROOM_MODELS + 1; place < nth || is_leading (model); model++)
    place += is_leading (model) ? 0 : 1;
  *ret_title = _ (quo_model_spec (model)->title);
  return model;
}

const char *
quo_model_row_result (const QuoModelRow *row)
{
  static const char *const words[] = { [QUO_VERDICT_HOLDS] = N_ ("holds"),
                                       [QUO_VERDICT_VIOLATED] = N_ ("violated"),
                                       [QUO_VERDICT_UNDECIDED] = N_ ("undecided") };

  return row->verdict != NULL ? _ (words[row->verdict->kind]) : _ ("Checking…");
}

const char *
quo_verdict_kind_sign (QuoVerdictKind kind)
{
  static const char *const signs[]
    = { [QUO_VERDICT_HOLDS] = "✓", [QUO_VERDICT_VIOLATED] = "✗", [QUO_VERDICT_UNDECIDED] = "?" };

  return signs[kind];
}

/* The place is 0 if @error has none. */
char *
quo_exercise_describe_error (const GError *error, guint *ret_line, guint *ret_column)
{
  const char *words = quo_classroom_split_error (error, ret_line, ret_column);

  return *ret_line > 0 ? g_strdup_printf (_ ("Line %u: %s"), *ret_line, words) : g_strdup (words);
}
