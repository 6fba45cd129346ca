/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Exports the run as a text for another tool. */

#include "window/window-handlers.h"
#include "window/window-private.h"

#include "base/file.h"
#include "document/reading.h"
#include "export/notation.h"
#include "window/common/file-chooser.h"

#include <glib/gi18n-lib.h>
#include <string.h>

static QuoNotation
find_notation (const char *id)
{
  for (guint i = 0; i < QUO_N_NOTATIONS; i++)
    if (g_str_equal (id, quo_notation_ids[i]))
      return (QuoNotation) i;
  return QUO_NOTATION_MERMAID;
}

/**
 * quo_window_save_notation:
 * @id: one of quo_notation_ids
 * @path: the file to replace
 *
 * Spans are dated so that the run has just ended, since Jaeger looks at the last hour.
 * What goes wrong is said above the document.
 */
void
quo_window_save_notation (QuoWindow *self, const char *id, const char *path)
{
  QuoRun *run = quo_document_run (self->document);
  g_autoptr (GError) error = NULL;
  g_autofree char *text = NULL;
  g_autoptr (GPtrArray) warnings = g_ptr_array_new_with_free_func (g_free);
  QuoNotationOptions options = { .warnings = warnings };

  if (run == NULL)
    return;
  options.epoch_ns = g_get_real_time () * QUO_MICROSECOND - quo_run_end (run);
  if (quo_draft_can_export (QUO_DRAFT (self->document), path, &error))
    text = quo_notation_write (run, find_notation (id), &options, &error);
  if (text != NULL && !quo_file_replace (path, text, strlen (text), &error))
    g_prefix_error (&error, "%s: ", path);
  if (error != NULL)
    quo_window_show_error (self, error->message);
  else
    quo_window_confirm_export (self, (const char *[]){ path, NULL });
  for (guint i = 0; error == NULL && i < warnings->len; i++)
    quo_window_warn_of_export (self, warnings->pdata[i]);
}

typedef struct
{
  QuoWindow *window;
  const char *id;
} Request;

static void
on_file_chosen (GFile *file, gpointer user_data)
{
  const Request *request = user_data;

  if (g_file_peek_path (file) != NULL)
    quo_window_save_notation (request->window, request->id, g_file_peek_path (file));
}

void
quo_window_on_export_notation (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  QuoNotation notation = find_notation (g_variant_get_string (parameter, NULL));
  g_autofree char *stem = quo_draft_stem (QUO_DRAFT (self->document));
  g_autofree char *name = g_strconcat (stem, quo_notation_suffixes[notation], NULL);
  Request request = { self, quo_notation_ids[notation] };

  quo_player_end_play_on (self->player);
  quo_file_chooser_show (
    quo_file_chooser_new (GTK_WINDOW (self), _ ("Save"), _ ("_Save"), name),
    &self->chooser, on_file_chosen, g_memdup2 (&request, sizeof request), g_free);
}
