/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/figure-parts.h"

#include "base/gettext.h"
#include "scenario/scenario.h"

const char *const quo_figure_part_ids[] = {
  "title",   "legend",  "axis",    "narration", "cards",    "models",
  "verdict", "lamport", "vectors", "counts",    "overview", NULL,
};

G_STATIC_ASSERT (G_N_ELEMENTS (quo_figure_part_ids) == QUO_N_FIGURE_PARTS + 1);
G_STATIC_ASSERT (QUO_FIGURE_OVERVIEW == 1 << (QUO_N_FIGURE_PARTS - 1));

/**
 * quo_figure_parts_parse:
 * @text: ids with commas between them; may be empty
 * @ret_parts: (out): of #QuoFigurePart
 *
 * Returns: %FALSE if an id is unknown; @error then lists the valid ones
 */
gboolean
quo_figure_parts_parse (const char *text, guint *ret_parts, GError **error)
{
  g_auto (GStrv) ids = g_strsplit (text, ",", -1);
  guint parts = 0;

  for (guint i = 0; ids[i] != NULL; i++)
    {
      const char *id = g_strstrip (ids[i]);
      guint k = 0;

      while (k < QUO_N_FIGURE_PARTS && g_ascii_strcasecmp (id, quo_figure_part_ids[k]) != 0)
        k++;
      if (k == QUO_N_FIGURE_PARTS)
        {
          g_autofree char *valid = g_strjoinv (", ", (char **) quo_figure_part_ids);

          g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_UNKNOWN,
                       _ ("unknown part “%s”; valid parts: %s"), id, valid);
          return FALSE;
        }
      parts |= 1U << k;
    }
  *ret_parts = parts;
  return TRUE;
}
