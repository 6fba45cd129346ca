/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* At time zero, the window has buttons that edit each node's epoch and log entries. */

#include "diagram/views/logs/logs-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "contract/card-spec.h"
#include "diagram/shared/chip.h"
#include "diagram/shared/edit-controls.h"
#include "diagram/shared/wrap.h"
#include "scenario/initial-log.h"
#include "scenario/warnings.h"
#include "scene/capture.h"

#include <math.h>

#define WARNING_MARGIN    16.0
#define WARNING_LINE      19.0
#define WARNING_LINES_MAX 5

gboolean
quo_logs_is_editable (const QuoLogs *self, const QuoView *view)
{
  QuoScenario *scenario = quo_run_scenario (self->run);

  return self->is_log && view->interaction.time == 0 && quo_view_has_edit_controls (view)
         && scenario != NULL && quo_scenario_takes_initial_logs (scenario);
}

/* Returns a new string for QuoLogs.warning. */
char *
quo_logs_find_warning (const QuoLogs *self)
{
  QuoScenario *scenario = quo_run_scenario (self->run);

  if (!self->is_log || scenario == NULL || !quo_scenario_takes_initial_logs (scenario))
    return NULL;

  g_autoptr (GPtrArray) warnings = quo_scenario_warnings (scenario);

  quo_each_pointer (const QuoWarning, warning, warnings)
    if (g_str_equal (warning->id, "initial-state"))
      return g_strdup_printf (_ ("Warning: %s."), warning->message);
  return NULL;
}

/* Returns the height of the warning in a pane of @width. */
double
quo_logs_measure_warning (const QuoLogs *self, double width)
{
  guint n_lines = 0;

  if (self->warning == NULL)
    return 0;
  g_strfreev (quo_wrap_text (self->metrics, QUO_FONT_STRONG, self->warning,
                             width - 2 * WARNING_MARGIN, WARNING_LINES_MAX, &n_lines));
  return n_lines * WARNING_LINE + WARNING_MARGIN;
}

/* The warning follows the last visible row, so that no button moves when it appears. */
static void
draw_warning (QuoLogsFrame *frame)
{
  double top = fmin (frame->y + frame->layout->n_nodes * frame->layout->row,
                     frame->body.y + frame->body.height);

  quo_wrap_draw (frame->scene, QUO_PEN (.style = QUO_STYLE_WARN, .font = QUO_FONT_STRONG),
                 frame->self->warning,
                 quo_glyph_box (WARNING_MARGIN, top + WARNING_LINE + 4,
                                frame->view->viewport.width - 2 * WARNING_MARGIN, WARNING_LINE),
                 WARNING_LINES_MAX);
}

/* Returns the last index that the node's snapshot replaces, or 0. */
static gint64
count_trimmed (const QuoLogs *self, guint node)
{
  const QuoDeclaration *declaration = self->palette.declaration;

  if (declaration->card == NULL || declaration->card->trimmed == NULL)
    return 0;
  return quo_replay_scalar (self->replay, node,
                            (guint) quo_declaration_find_field (declaration,
                                                                declaration->card->trimmed));
}

static char *
format_epoch (const QuoLogs *self, gint64 epoch)
{
  GString *text = g_string_new (NULL);

  quo_palette_epoch_text (&self->palette, self->trace, epoch, text);
  return g_string_free (text, FALSE);
}

static void
draw_epoch (QuoLogsFrame *frame, guint node, const char *name)
{
  g_autofree char *text
    = format_epoch (frame->self,
                    quo_config_initial_epoch (quo_sim_get_config (quo_run_sim (frame->self->run)),
                                              node));
  /* Translators: a node and its term, as in "Edit A's initial term 3". */
  g_autofree char *title = g_strdup_printf (_ ("Edit %s's initial %s"), name, text);

  quo_chip_draw (QUO_CHIP (QUO_CHIP_NODE, text, .size = MIN (13, frame->layout->row / 2),
                           .width_max = QUO_LOGS_EPOCH_WIDTH - 6,
                           .id = quo_edit_control_id (QUO_EDIT_INITIAL_EPOCH, node, 0),
                           .title = title),
                 frame->scene, frame->body.x - QUO_LOGS_EPOCH_WIDTH, quo_logs_row_y (frame, node));
}

/* Covers the cell at @place, which may be empty. */
static void
draw_slot (QuoLogsFrame *frame, gint64 place, guint64 id, const char *title)
{
  const QuoLogsLayout *layout = frame->layout;
  double x = frame->x + (double) place * layout->column;
  double y = quo_logs_row_y (frame, quo_edit_control_node (id));
  QuoBox box = quo_glyph_box (x + 1.5, y - layout->cell / 2, layout->column - 3, layout->cell);

  quo_glyph_rectangle (frame->scene,
                       QUO_PEN (.style = QUO_STYLE_ACCENT, .paint = QUO_PAINT_FILL,
                                .opacity = 0.04F, .id = id, .title = title),
                       box, 4);
  if (quo_edit_control_kind (id) != QUO_EDIT_NEW_ENTRY)
    return;
  quo_glyph_rectangle (frame->scene,
                       QUO_PEN (.style = QUO_STYLE_ACCENT, .paint = QUO_PAINT_STROKE, .width = 1,
                                .dash = QUO_DASH_DOTTED, .id = id, .title = title),
                       box, 4);
  quo_scene_add_mark (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_ACCENT, .width = 2, .id = id, .title = title),
                      QUO_MARK_CROSS, x + layout->column / 2, y, MIN (9, layout->cell / 2), 0.125);
}

static void
draw_entries (QuoLogsFrame *frame, guint node, const char *name)
{
  const QuoLogs *self = frame->self;
  g_autoptr (GArray) log = quo_scenario_initial_log (quo_run_scenario (self->run), node);
  g_autofree char *add = g_strdup_printf (_ ("Add an entry to %s's initial log"), name);
  gint64 index = count_trimmed (self, node) + 1;
  gint64 start = quo_log_writes_n_places (self->writes) > 0
                   ? MAX (index - quo_log_writes_key (self->writes, 0), 0)
                   : 0;
  guint first = quo_scene_get_n_items (frame->scene);

  for (guint i = 0; i < log->len; i++)
    {
      const QuoInitialEntry *entry = &g_array_index (log, QuoInitialEntry, i);
      g_autofree char *epoch = format_epoch (self, entry->epoch);
      g_autofree char *title = g_strdup_printf (_ ("Edit entry %u of %s's initial log: %s %s"),
                                                (guint) (index + i), name, epoch, entry->command);

      draw_slot (frame, start + i, quo_edit_control_id (QUO_EDIT_INITIAL_ENTRY, node, i),
                 g_strchomp (title));
    }
  draw_slot (frame, start + log->len, quo_edit_control_id (QUO_EDIT_NEW_ENTRY, node, 0), add);
  quo_scene_mark_controls (frame->scene, first);
}

/* The keyboard visits the buttons in the order in which they are drawn. */
void
quo_logs_draw_edit_controls (QuoLogsFrame *frame)
{
  QuoBox body = frame->body;
  char buffer[32];

  if (frame->self->warning != NULL)
    draw_warning (frame);
  for (guint node = frame->first_node; node < frame->last_node; node++)
    {
      const char *name = quo_trace_label (frame->self->trace, node, buffer);

      quo_scene_push_clip (frame->scene, 0, body.y, body.x, body.height);
      draw_epoch (frame, node, name);
      quo_scene_pop_clip (frame->scene);
      quo_scene_push_clip (frame->scene, body.x, body.y, body.width, body.height);
      draw_entries (frame, node, name);
      quo_scene_pop_clip (frame->scene);
    }
}
