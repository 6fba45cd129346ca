/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reports and stored search results name a model by its id, which is often an adjective. The
 * window and the figures name it by a noun. */

#include "answer/captions.h"

#include "base/gettext.h"
#include "check/explanation.h"
#include "sim/describe.h"

#include <string.h>

#define N_STATEMENTS 5

static char *
make_statement (guint nth, const char *model)
{
  switch (nth)
    {
    case 0:
      return g_strdup_printf (_ ("%s holds"), model);
    case 1:
      return g_strdup_printf (_ ("%s is violated"), model);
    case 2:
      return g_strdup_printf (_ ("%s is undecided"), model);
    case 3:
      return g_strdup_printf (_ ("%s was not exercised"), model);
    default:
      return g_strdup_printf (_ ("the expected violation of %s did not occur"), model);
    }
}

/**
 * quo_caption_for_display:
 * @caption: the text or caption of an expectation, or a finding that begins with one
 *
 * Returns: (transfer full): "Linearizability is violated" for "linearizable is violated"; a copy
 *   of @caption if it is about no model
 */
char *
quo_caption_for_display (const char *caption)
{
  g_return_val_if_fail (caption != NULL, NULL);

  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    {
      const char *name = quo_declared_name (quo_model_spec (model)->id);

      for (guint i = 0; i < N_STATEMENTS && strstr (caption, name) != NULL; i++)
        {
          g_autofree char *by_id = make_statement (i, name);
          g_autofree char *by_noun = make_statement (i, quo_model_noun (model));

          if (g_str_has_prefix (caption, by_id))
            return g_strconcat (by_noun, caption + strlen (by_id), NULL);
        }
    }
  return g_strdup (caption);
}
