/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Turns the drawn pages of a request into its result. */

#include "base/file.h"
#include "export/export-private.h"
#include "export/steps.h"
#include "scene/finish.h"

#include <glib/gi18n-lib.h>

/* The omissions of further pages are only counted. */
#define FAULTY_PAGES_MAX 5

/* Without a path, only the first scene is written, into memory. */
gboolean
quo_export_write_scenes (const QuoExportRequest *request,
                         GPtrArray *scenes,
                         QuoExportResult *result,
                         GError **error)
{
  QuoScene *first = scenes->pdata[0];
  QuoExportOptions options = request->options;

  options.omits_strips |= request->path == NULL || quo_file_is_granted_alone (request->path);
  options.numbers_single_page &= !options.omits_strips;
  result->width = quo_scene_get_width (first) * quo_scene_get_scale (first);
  result->height = quo_scene_get_height (first) * quo_scene_get_scale (first);
  if (request->path == NULL)
    result->bytes = quo_export_scene_to_bytes (scenes->pdata[0], &options, error);
  else
    result->paths = quo_export_scenes_to_file (scenes, &options, request->path, error);
  for (guint i = 0; i < scenes->len; i++)
    if (quo_export_needs_strips (scenes->pdata[i], &options))
      result->size_warning
        = options.omits_strips
            ? _ ("the image is too large for one PNG file, so it was reduced")
            : _ ("the image is too large for one PNG file, so it was split into strips; the file "
                 "without a strip number is a reduced copy");
  return result->bytes != NULL || result->paths != NULL;
}

/* Collects what the pages leave out. */
void
quo_export_list_omissions (GPtrArray *scenes, QuoCoverage coverage, QuoExportResult *result)
{
  g_autoptr (GStrvBuilder) all = g_strv_builder_new ();
  guint n_faulty = 0;

  for (guint i = 0; i < scenes->len; i++)
    {
      QuoScene *scene = scenes->pdata[i];

      quo_scene_check_texts (scene, coverage);

      const char *const *texts = quo_scene_get_omissions (scene);

      n_faulty += texts[0] != NULL;
      for (guint k = 0; n_faulty <= FAULTY_PAGES_MAX && texts[k] != NULL; k++)
        {
          g_autofree char *placed = g_strdup_printf (_ ("page %u: %s"), i + 1, texts[k]);

          g_strv_builder_add (all, scenes->len > 1 ? placed : texts[k]);
        }
    }
  if (n_faulty > FAULTY_PAGES_MAX)
    {
      g_autofree char *more
        = g_strdup_printf (_ ("further pages with omissions: %u"), n_faulty - FAULTY_PAGES_MAX);

      g_strv_builder_add (all, more);
    }
  g_strfreev (result->omissions);
  result->omissions = g_strv_builder_end (all);
}
