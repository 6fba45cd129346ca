/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a screen reader is told of a diagram. */

#include "canvas/parts.h"
#include "diagram/shared/axis/moment.h"
#include "diagram/shared/edit-controls.h"
#include "diagram/views/algorithm/algorithm.h"
#include "document/causality.h"
#include "document/storyline.h"
#include "scene/scene-groups.h"
#include "trace/annotations.h"
#include "trace/text/describe.h"

#include <glib/gi18n-lib.h>

typedef struct
{
  char *told; /* what screen readers were told last, and of which diagram */
  const QuoDiagramClass *described;
} Speech;

static void
clear (gpointer part)
{
  g_free (((Speech *) part)->told);
}

QUO_DEFINE_PRIVATE_PART (Speech, get_speech, NULL, clear)

/* Returns what screen readers were told last. */
const char *
quo_canvas_label (QuoCanvas *self)
{
  return get_speech (self)->told;
}

/* Returns whether @text differs from what was told last. */
static gboolean
remember (QuoCanvas *self, const char *text)
{
  if (g_strcmp0 (text, get_speech (self)->told) == 0)
    return FALSE;
  g_free (get_speech (self)->told);
  get_speech (self)->told = g_strdup (text);
  return TRUE;
}

void
quo_canvas_set_label (QuoCanvas *self, const char *label)
{
  if (remember (self, label))
    quo_canvas_call (self, describe, label, NULL);
}

/* The next quo_canvas_tell() tells everything again. */
void
quo_canvas_forget_label (QuoCanvas *self)
{
  remember (self, NULL);
  get_speech (self)->described = NULL;
}

/* A control keeps the focus while the scenario is rerun, but the new scene may lack it. */
gboolean
quo_canvas_has_focused_control (QuoCanvas *canvas)
{
  QuoBox box;

  if (!quo_thing_is_edit_control (quo_canvas_focused (canvas))
      || quo_canvas_peek_diagram (canvas) == NULL)
    return FALSE;
  return quo_scene_get_id_bounds (quo_canvas_ensure_scene (canvas), quo_canvas_focused (canvas),
                                  &box);
}

/* Returns what a screen reader says about the keys, or NULL. */
static const char *
fault_help (QuoCanvas *self)
{
  return !quo_canvas_is_playground (self) || quo_canvas_diagram_class (self) == NULL
             || quo_canvas_diagram_class (self)->drag == NULL
           ? NULL
           : _ ("Up and Down select a node or a message. C crashes or restarts the node, and Z "
                "pauses or resumes it. X marks it for one side of a partition, and Enter "
                "partitions. H heals the network. Delete drops the message.");
}

/* Gives screen readers the step's sentence as the name, and its listing as the description.
 * Returns FALSE if the view has no step. */
static gboolean
tell_step (QuoCanvas *self)
{
  const QuoAlgorithmStep *step
    = quo_canvas_shows_steps (self) && quo_canvas_peek_diagram (self) != NULL
        ? quo_algorithm_view_read (quo_canvas_peek_diagram (self), quo_canvas_view (self), NULL)
        : NULL;

  if (step == NULL)
    return FALSE;

  g_autofree char *time = quo_moment_text (quo_canvas_run (self), step->time, 7);
  g_autofree char *label
    = g_strdup_printf ("%s: %s, %s", _ (quo_canvas_diagram_class (self)->title), time,
                       step->sentence.text != NULL ? step->sentence.text : step->heading);
  g_autofree char *text = quo_algorithm_step_to_text (step);
  g_autofree char *told = g_strconcat (label, text, NULL);

  if (!remember (self, told))
    return TRUE;
  quo_canvas_call (self, describe, label, text);
  get_speech (self)->described = NULL;
  return TRUE;
}

/* How the second of two selected events stands to the first. */
static const char *
order_text (QuoCanvas *self)
{
  QuoRun *run = quo_document_run (quo_canvas_document (self));
  guint64 first = quo_canvas_selected (self);
  guint64 second = quo_canvas_view (self)->interaction.selected_second;

  if (run == NULL || quo_thing_kind (first) != QUO_THING_EVENT
      || quo_thing_kind (second) != QUO_THING_EVENT
      || MAX (quo_thing_index (first), quo_thing_index (second))
           >= quo_run_n_events (run))
    return NULL;
  switch (quo_causality_in_run (run, quo_thing_index (first), quo_thing_index (second)))
    {
    case QUO_CAUSALITY_BEFORE:
      return _ ("the first event happened before the second");
    case QUO_CAUSALITY_AFTER:
      return _ ("the second event happened before the first");
    case QUO_CAUSALITY_CONCURRENT:
      return _ ("the two events are concurrent");
    case QUO_CAUSALITY_EQUAL:
    case QUO_CAUSALITY_UNRECORDED:
    case QUO_CAUSALITY_UNKNOWN:
    default:
      return NULL;
    }
}

/* Whether @thing is first drawn as a chip, whose text does not name its node. */
static gboolean
is_chip (QuoScene *scene, guint64 thing)
{
  guint item = 0;

  return quo_scene_find_by_id (scene, thing, &item)
         && quo_scene_is_in_group (scene, item, QUO_STYLE_STATE);
}

/* An event is told with its time. Most diagrams begin with it, not all. */
static gboolean
add_thing (QuoCanvas *self, guint64 thing, GString *out)
{
  QuoRun *run
    = quo_canvas_document (self) != NULL ? quo_document_run (quo_canvas_document (self)) : NULL;
  const char *told = NULL;
  g_autofree char *time = NULL;

  told = quo_scene_get_id_label (quo_canvas_ensure_scene (self), thing);
  if (run != NULL && quo_thing_kind (thing) == QUO_THING_EVENT
      && quo_thing_index (thing) < quo_run_n_events (run))
    {
      QuoTrace *trace = quo_run_trace (run);
      guint32 index = (guint32) quo_thing_index (thing);

      time = quo_trace_time_text (trace, quo_trace_time (trace, index), 7);
      if (told == NULL || !g_str_has_prefix (told, time))
        g_string_append_printf (out, "%s, ", time);
      if (told == NULL || *told == '\0')
        quo_describe_with_operation (run, index, out);
      else if (is_chip (quo_canvas_peek_scene (self), thing))
        {
          quo_describe_participant (trace, quo_trace_node (trace, index), out);
          g_string_append (out, ": ");
        }
    }
  if (told != NULL)
    g_string_append (out, told);
  return out->len > 0;
}

/* Describes the focused quiet line: its time, its messages, and what Enter does. */
static char *
describe_focused (QuoCanvas *self)
{
  const QuoView *view = quo_canvas_view (self);
  guint32 event = (guint32) quo_thing_index (quo_canvas_focused (self));
  QuoTrace *trace = quo_run_trace (quo_document_run (quo_canvas_document (self)));
  QuoTime at
    = event < quo_trace_length (trace) ? quo_trace_time (trace, event) : quo_trace_end (trace);
  g_autofree char *time = quo_trace_time_text (trace, at, 7);
  const char *thing = NULL;
  gboolean is_open = FALSE;

  thing = quo_scene_get_id_label (quo_canvas_ensure_scene (self), quo_canvas_focused (self));
  for (guint i = 0; view->content.expanded != NULL && i < view->content.expanded->len; i++)
    is_open |= g_array_index (view->content.expanded, guint32, i) == event;
  return g_strdup_printf (is_open ? _ ("%s, %s, expanded; press Enter to collapse")
                                  : _ ("%s, %s, collapsed; press Enter to expand"),
                          time, thing != NULL ? thing : "");
}

/**
 * quo_canvas_tell:
 *
 * Tells screen readers what the diagram is, and what is selected in it at the time shown.
 * They speak when it changes, so nothing is told twice.
 */
void
quo_canvas_tell (QuoCanvas *self)
{
  const QuoDiagramClass *klass = quo_canvas_diagram_class (self);

  if (quo_canvas_has_focused_control (self))
    {
      quo_canvas_set_label (self, quo_scene_get_id_label (quo_canvas_peek_scene (self),
                                                          quo_canvas_focused (self)));
      return;
    }
  if (tell_step (self))
    return;

  gboolean has_focused
    = quo_canvas_focused (self) != 0 && !quo_thing_is_edit_control (quo_canvas_focused (self));
  const char *title = klass != NULL
                        ? g_dgettext (GETTEXT_PACKAGE, klass->title)
                        : _ ("Diagram");
  const char *summary = klass != NULL && klass->summary != NULL
                          ? g_dgettext (GETTEXT_PACKAGE, klass->summary)
                          : "";
  const guint64 selected[]
    = { quo_canvas_selected (self), quo_canvas_view (self)->interaction.selected_second };
  g_autoptr (GString) label = g_string_new (title);
  const char *order = quo_canvas_document (self) != NULL ? order_text (self) : NULL;

  if (has_focused)
    {
      g_autofree char *focused = describe_focused (self);

      g_string_append_printf (label, ": %s", focused);
    }
  for (guint i = 0; i < G_N_ELEMENTS (selected) && !has_focused; i++)
    {
      g_autoptr (GString) thing = g_string_new (NULL);

      if (selected[i] != 0 && add_thing (self, selected[i], thing))
        g_string_append_printf (label, "%s%s", i == 0 ? ": " : "; ", thing->str);
    }
  if (order != NULL && !has_focused)
    g_string_append_printf (label, "; %s", order);

  if (!remember (self, label->str))
    return;
  if (fault_help (self) != NULL)
    summary = fault_help (self);
  /* A reader says it again whenever it is set. */
  quo_canvas_call (self, describe, label->str,
                   get_speech (self)->described != klass ? summary : NULL);
  get_speech (self)->described = klass;
}
