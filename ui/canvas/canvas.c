/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Puts a canvas together from its parts. */

#include "canvas/canvas-private.h"
#include "canvas/edits/edits.h"
#include "canvas/excerpt.h"
#include "canvas/pointer/pointer.h"
#include "canvas/viewport/viewport.h"
#include "diagram/pages/registry.h"
#include "document/stepping.h"

extern const QuoOverlay quo_previous_overlay, quo_comparison_overlay, quo_changes_overlay,
  quo_what_if_marks_overlay, quo_suggestion_overlay;

/* The later ones lie on top. */
static const QuoOverlay *const overlays[] = {
  &quo_previous_overlay,      /* the run before the latest edit */
  &quo_comparison_overlay,    /* the first difference from another run */
  &quo_changes_overlay,       /* the effects of disabled rules */
  &quo_what_if_marks_overlay, /* the faults that would do harm */
  &quo_suggestion_overlay,    /* where the suggested edit is made */
  NULL,
};

/* Assistive technologies offer these two to people without a keyboard. */
static void
on_later (QuoCanvas *self, GVariant *unused)
{
  quo_canvas_walk_time (self, 1, FALSE);
}

static void
on_earlier (QuoCanvas *self, GVariant *unused)
{
  quo_canvas_walk_time (self, -1, FALSE);
}

const QuoCanvasAction quo_canvas_actions[] = {
  { "diagram.later", NULL, on_later },
  { "diagram.earlier", NULL, on_earlier },
  { "graph.edit", "(st)", quo_graph_on_edit },
  { "graph.add-node", "(dd)", quo_graph_on_add_node },
  { "graph.arrange", NULL, quo_graph_on_arrange },
  { "diagram.touch-up", "s", quo_touch_up_on_action },
  { "rule.toggle", "u", quo_rule_on_toggle },
  { "operation.rename-key", "s", quo_operation_on_rename_key },
  { NULL },
};

G_DEFINE_FINAL_TYPE (QuoCanvas, quo_canvas, G_TYPE_OBJECT)

/* Returns FALSE unless @action is one of quo_canvas_actions. */
gboolean
quo_canvas_activate (QuoCanvas *self, const char *action, GVariant *parameter)
{
  const QuoCanvasAction *each = quo_canvas_actions;

  while (each->name != NULL && !g_str_equal (each->name, action))
    each++;
  if (each->name != NULL)
    each->activate (self, parameter);
  return each->name != NULL;
}

static void
release_previews (QuoCanvas *self)
{
  g_slist_free_full (g_steal_pointer (&self->previewers),
                     (GDestroyNotify) quo_document_release_preview);
}

/* @frame_us is the time of the frame, on the clock of g_get_monotonic_time(). */
void
quo_canvas_tick (QuoCanvas *self, gint64 frame_us)
{
  quo_freeze_tick (self, frame_us);
  release_previews (self);
}

static void
quo_canvas_dispose (GObject *object)
{
  QuoCanvas *self = QUO_CANVAS (object);

  quo_canvas_set_document (self, NULL);
  quo_canvas_drop_layout (self);
  release_previews (self);
  g_clear_pointer (&self->view.content.find, quo_find_unref);
  g_clear_pointer (&self->view.content.verdicts, quo_verdicts_unref);
  g_clear_pointer (&self->view.content.focus, quo_relevance_unref);
  g_clear_pointer (&self->view.interaction.emphasized, g_array_unref);
  g_clear_pointer (&self->view.content.expanded, g_array_unref);
  g_clear_pointer (&self->diagram, quo_diagram_free);
  G_OBJECT_CLASS (quo_canvas_parent_class)->dispose (object);
}

static void
free_part (gpointer key, gpointer part, gpointer unused)
{
  const QuoPartClass *klass = key;

  if (klass->clear != NULL)
    klass->clear (part);
  g_free (part);
}

static void
quo_canvas_finalize (GObject *object)
{
  QuoCanvas *self = QUO_CANVAS (object);

  g_hash_table_foreach (self->parts, free_part, NULL);
  g_hash_table_unref (self->parts);
  quo_scene_unref (self->scene);
  quo_metrics_unref (self->metrics);
  G_OBJECT_CLASS (quo_canvas_parent_class)->finalize (object);
}

static void
quo_canvas_class_init (QuoCanvasClass *klass)
{
  static const char *const signals[]
    = { "diagram-changed", "folded-changed",  "laid-out",     "content-changed", "range-changed",
        "excerpt-changed", "what-if-changed", "menu-changed", "resized",         "cancelled" };

  G_OBJECT_CLASS (klass)->dispose = quo_canvas_dispose;
  G_OBJECT_CLASS (klass)->finalize = quo_canvas_finalize;
  /* The generic marshaller would need libffi. */
  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    g_signal_new (signals[i], G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL,
                  g_cclosure_marshal_VOID__VOID, G_TYPE_NONE, 0);
}

static void
quo_canvas_init (QuoCanvas *self)
{
  self->overlays = overlays;
  self->parts = g_hash_table_new (NULL, NULL);
  self->view.viewport.zoom = 1;
  self->view.content.is_to_scale = TRUE;
  self->is_folded = TRUE;
  self->view.content.lowest = QUO_LEVEL_CONTEXT;
  quo_view_set_medium (&self->view, QUO_MEDIUM_PANE);
  self->view.content.never_checks = TRUE;
}

/* Returns a canvas of no document and no diagram. It must be disposed before @host_data. */
QuoCanvas *
quo_canvas_new (const QuoCanvasHost *host, gpointer host_data)
{
  QuoCanvas *self = g_object_new (QUO_TYPE_CANVAS, NULL);

  self->host = host;
  self->host_data = host_data;
  self->metrics = host->new_metrics ();
  self->scene = quo_scene_new (self->metrics);
  g_signal_connect_swapped (self, "laid-out", G_CALLBACK (quo_unfolding_follow_layout),
                            quo_canvas_unfolding (self));
  quo_canvas_tell (self);
  return self;
}

/* @document may be NULL. */
void
quo_canvas_set_document (QuoCanvas *self, QuoDocument *document)
{
  if (self->document == document)
    return;
  quo_gestures_cancel (quo_canvas_gestures (self));
  quo_canvas_unfreeze (self);
  if (self->document != NULL)
    {
      g_signal_handlers_disconnect_by_data (self->document, self);
      g_signal_handlers_disconnect_by_data (quo_document_stepping (self->document), self);
    }
  quo_canvas_track_edits (self, NULL);
  g_set_object (&self->document, document);
  if (document != NULL)
    quo_canvas_watch_document (self);
}

/* @id is a diagram's id; one that does not exist is left out. */
void
quo_canvas_set_diagram (QuoCanvas *self, const char *id)
{
  const QuoDiagramClass *klass = id != NULL ? quo_diagram_class_find (id) : NULL;

  if (klass == NULL || klass == self->klass)
    return;
  quo_gestures_cancel (quo_canvas_gestures (self));
  quo_canvas_unfreeze (self);
  /* The Algorithm view may have left the selection behind. */
  if (self->document != NULL)
    self->view.interaction.selected = quo_document_selection (self->document);
  if (quo_diagram_class_tells_story (self->klass))
    g_clear_pointer (&self->view.content.expanded, g_array_unref);
  quo_freeze_forget_steady (self);
  self->view.viewport.stretch = 0;
  self->klass = klass;
  quo_canvas_choose_parts (self);
  quo_viewport_keep_fitted (self);
  self->view.viewport.x = 0;
  self->view.viewport.y = 0;
  quo_canvas_make_diagram (self);
  g_signal_emit_by_name (self, "diagram-changed");
}

/* @is_to_scale is whether equal times are equal distances; else each event has a row. */
void
quo_canvas_set_to_scale (QuoCanvas *self, gboolean is_to_scale)
{
  if (self->view.content.is_to_scale == is_to_scale)
    return;
  self->view.content.is_to_scale = is_to_scale;
  quo_canvas_invalidate (self);
  quo_canvas_scroll_by (self, 0, 0);
  quo_canvas_reveal_time (self);
}

/* @hides_future is whether events after the current time are left out. */
void
quo_canvas_hide_future (QuoCanvas *self, gboolean hides_future)
{
  if (self->view.content.hides_future == hides_future)
    return;
  self->view.content.hides_future = hides_future;
  quo_canvas_lay_out (self, TRUE);
}

/* @is_folded is whether routine messages are counted instead of drawn. */
void
quo_canvas_set_folded (QuoCanvas *self, gboolean is_folded)
{
  if (self->is_folded == is_folded)
    return;
  self->is_folded = is_folded;
  quo_canvas_choose_lowest (self);
  quo_canvas_lay_out (self, TRUE);
  g_signal_emit_by_name (self, "folded-changed");
}
