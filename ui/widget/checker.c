/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/checker.h"

#include "base/sentences.h"
#include "scene/painter.h"
#include "widget/common/names.h"
#include "widget/common/primary-key.h"
#include "widget/common/text-size.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The board is enlarged in a widget that exceeds this size, px. */
#define NATURAL_WIDTH  1366.0
#define NATURAL_HEIGHT 500.0

struct _QuoChecker
{
  GtkWidget parent_instance;

  QuoMetrics *metrics;
  QuoBoard *board; /* or NULL */
  QuoThemeKind theme;
  double scale; /* px of the widget for each of the board */
  double grip;  /* the board's x at the start of a drag */
  gboolean is_dragging;
  gboolean has_answer; /* the latest sentence holds only for @answered */
  QuoOperationOrder answered;
};

static guint changed_signal;
static guint answered_signal;

G_DEFINE_FINAL_TYPE (QuoChecker, quo_checker, GTK_TYPE_WIDGET)

static void
notify_change (QuoChecker *self)
{
  gtk_widget_queue_draw (GTK_WIDGET (self));
  g_signal_emit (self, changed_signal, 0);
  if (self->has_answer
      && memcmp (&self->answered, quo_board_order (self->board), sizeof self->answered) != 0)
    {
      self->has_answer = FALSE;
      g_signal_emit (self, answered_signal, 0, NULL);
    }
}

/* Tells a screen reader where the selected point is. */
static void
announce (QuoChecker *self, const char *remark)
{
  guint32 selected = quo_board_selected (self->board);

  notify_change (self);
  if (selected == QUO_NO_OPERATION)
    return;

  g_autofree char *place = quo_board_describe (self->board, selected);
  g_autofree char *count = quo_board_count (self->board);
  g_autoptr (GString) text = g_string_new (remark);

  quo_sentences_append (text, place);
  quo_sentences_append (text, count);
  quo_sentences_end (text);
  quo_say (GTK_WIDGET (self), text->str);
}

static void
answer (QuoChecker *self, char *(*ask) (QuoBoard *board))
{
  if (self->board == NULL)
    return;

  g_autofree char *sentence = ask (self->board);

  if (quo_board_state (self->board) != QUO_BOARD_OPEN)
    quo_board_select (self->board, QUO_NO_OPERATION);
  /* A proof that no order fits holds for every order. */
  self->has_answer
    = ask != quo_board_claim_none || quo_board_state (self->board) != QUO_BOARD_REFUTED;
  self->answered = *quo_board_order (self->board);
  notify_change (self);
  quo_say (GTK_WIDGET (self), sentence);
  g_signal_emit (self, answered_signal, 0, sentence);
}

static void
fit_board (QuoChecker *self)
{
  int width = gtk_widget_get_width (GTK_WIDGET (self));
  int height = gtk_widget_get_height (GTK_WIDGET (self));

  self->scale = MAX (MIN (width / NATURAL_WIDTH, height / NATURAL_HEIGHT), quo_text_scale ());
  if (self->board != NULL && width > 0 && height > 0)
    quo_board_resize (self->board, width / self->scale, height / self->scale);
}

static void
quo_checker_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  fit_board (QUO_CHECKER (widget));
}

static void
quo_checker_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  QuoChecker *self = QUO_CHECKER (widget);
  graphene_rect_t bounds = GRAPHENE_RECT_INIT (0, 0, (float) gtk_widget_get_width (widget),
                                               (float) gtk_widget_get_height (widget));
  g_autoptr (QuoScene) scene = quo_scene_new (self->metrics);
  cairo_t *cr = gtk_snapshot_append_cairo (snapshot, &bounds);

  quo_scene_set_size (scene, bounds.size.width, bounds.size.height);
  if (self->board != NULL)
    quo_board_draw (self->board, scene);
  cairo_scale (cr, self->scale, self->scale);
  quo_painter_paint (scene, cr, quo_theme_get (self->theme), QUO_LAYERS_ALL, NULL);
  cairo_destroy (cr);
}

/* Selects the next point in the order of invocations, which does not change as points move. */
static gboolean
select_next (QuoChecker *self, guint32 from, int direction)
{
  QuoOperationOrder all = quo_puzzle_first_order (quo_board_puzzle (self->board));
  int at = from != QUO_NO_OPERATION ? (int) quo_order_find (&all, from) + direction
           : direction > 0          ? 0
                                    : (int) all.n - 1;

  if (at < 0 || at >= (int) all.n)
    return FALSE;
  quo_board_select (self->board, all.operations[at]);
  announce (self, "");
  return TRUE;
}

/* Tab visits every point, and then leaves. */
static gboolean
quo_checker_focus (GtkWidget *widget, GtkDirectionType direction)
{
  QuoChecker *self = QUO_CHECKER (widget);
  gboolean is_back = direction == GTK_DIR_TAB_BACKWARD;
  gboolean had_focus = gtk_widget_is_focus (widget);

  if (self->board == NULL || (!had_focus && !gtk_widget_grab_focus (widget)))
    return FALSE;
  if (select_next (self, had_focus ? quo_board_selected (self->board) : QUO_NO_OPERATION,
                   is_back ? -1 : 1))
    return TRUE;
  /* An indeterminate operation stays selected for the button that leaves it out. */
  if (quo_puzzle_placing (quo_board_puzzle (self->board), quo_board_selected (self->board))
      != QUO_PLACING_OPTIONAL)
    quo_board_select (self->board, QUO_NO_OPERATION);
  notify_change (self);
  return FALSE;
}

static void
move_by_key (QuoChecker *self, int direction, gboolean is_to_end)
{
  if (quo_board_selected (self->board) == QUO_NO_OPERATION)
    {
      select_next (self, QUO_NO_OPERATION, 1);
      return;
    }

  gboolean has_moved = quo_board_step (self->board, direction);

  while (is_to_end && quo_board_step (self->board, direction))
    ;
  announce (self, has_moved ? "" : _ ("The point cannot move further."));
}

/* Once the puzzle is answered, the keys that move a point belong to the lesson again, until the
 * user selects a point. */
static gboolean
is_at_rest (QuoChecker *self)
{
  return quo_board_state (self->board) != QUO_BOARD_OPEN
         && quo_board_selected (self->board) == QUO_NO_OPERATION;
}

static gboolean
on_key (GtkEventControllerKey *controller,
        guint keyval,
        guint keycode,
        GdkModifierType state,
        QuoChecker *self)
{
  if (self->board == NULL || self->is_dragging
      || (state & gtk_accelerator_get_default_mod_mask ()) != 0)
    return GDK_EVENT_PROPAGATE;
  if (is_at_rest (self) && keyval != GDK_KEY_Up && keyval != GDK_KEY_Down)
    return GDK_EVENT_PROPAGATE;
  if (keyval == GDK_KEY_Left || keyval == GDK_KEY_Home)
    move_by_key (self, -1, keyval == GDK_KEY_Home);
  else if (keyval == GDK_KEY_Right || keyval == GDK_KEY_End)
    move_by_key (self, 1, keyval == GDK_KEY_End);
  else if (keyval == GDK_KEY_Up || keyval == GDK_KEY_Down)
    select_next (self, quo_board_selected (self->board), keyval == GDK_KEY_Up ? -1 : 1);
  else if (quo_is_delete_key (keyval))
    quo_checker_toggle (self);
  else if (keyval == GDK_KEY_Return || keyval == GDK_KEY_KP_Enter)
    quo_checker_check (self);
  else
    return GDK_EVENT_PROPAGATE;
  return GDK_EVENT_STOP;
}

static guint32
pick (QuoChecker *self, double x, double y)
{
  return self->board != NULL ? quo_board_pick (self->board, x / self->scale, y / self->scale)
                             : QUO_NO_OPERATION;
}

/* A press selects. The point follows only once the pointer moves. */
static void
on_drag_begin (GtkGestureDrag *gesture, double x, double y, QuoChecker *self)
{
  guint32 operation = pick (self, x, y);

  if (self->board == NULL)
    return;
  gtk_widget_grab_focus (GTK_WIDGET (self));
  quo_board_select (self->board, operation);
  self->is_dragging = operation != QUO_NO_OPERATION;
  if (self->is_dragging)
    {
      double point = quo_board_point (self->board, operation).x;

      self->grip = ABS (point - x / self->scale) < 20 ? point : x / self->scale;
      gtk_widget_set_cursor_from_name (GTK_WIDGET (self), "grabbing");
    }
  notify_change (self);
}

static void
on_drag_update (GtkGestureDrag *gesture, double x, double y, QuoChecker *self)
{
  if (!self->is_dragging || x == 0)
    return;
  quo_board_drag (self->board, self->grip + x / self->scale);
  notify_change (self);
}

static void
on_drag_end (GtkGestureDrag *gesture, double x, double y, QuoChecker *self)
{
  if (!self->is_dragging)
    return;
  self->is_dragging = FALSE;
  gtk_widget_set_cursor_from_name (GTK_WIDGET (self), "grab");
  quo_board_drop (self->board);
  announce (self, "");
}

static void
on_motion (GtkEventControllerMotion *controller, double x, double y, QuoChecker *self)
{
  if (!self->is_dragging)
    gtk_widget_set_cursor_from_name (GTK_WIDGET (self),
                                     pick (self, x, y) != QUO_NO_OPERATION ? "grab" : NULL);
}

static void
quo_checker_finalize (GObject *object)
{
  QuoChecker *self = QUO_CHECKER (object);

  g_clear_pointer (&self->board, quo_board_free);
  quo_metrics_unref (self->metrics);
  G_OBJECT_CLASS (quo_checker_parent_class)->finalize (object);
}

static void
quo_checker_class_init (QuoCheckerClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = quo_checker_finalize;
  widget_class->size_allocate = quo_checker_size_allocate;
  widget_class->snapshot = quo_checker_snapshot;
  widget_class->focus = quo_checker_focus;
  changed_signal = g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL,
                                 NULL, NULL, G_TYPE_NONE, 0);
  answered_signal = g_signal_new ("answered", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL,
                                  NULL, NULL, G_TYPE_NONE, 1, G_TYPE_STRING);
  gtk_widget_class_set_css_name (widget_class, "checker");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_IMG);
}

static void
quo_checker_init (QuoChecker *self)
{
  GtkWidget *widget = GTK_WIDGET (self);
  GtkGesture *drag = gtk_gesture_drag_new ();
  GtkEventController *keys = gtk_event_controller_key_new ();
  GtkEventController *motion = gtk_event_controller_motion_new ();

  self->metrics = quo_screen_metrics_new ();
  self->scale = 1;
  g_signal_connect (drag, "drag-begin", G_CALLBACK (on_drag_begin), self);
  g_signal_connect (drag, "drag-update", G_CALLBACK (on_drag_update), self);
  g_signal_connect (drag, "drag-end", G_CALLBACK (on_drag_end), self);
  g_signal_connect (keys, "key-pressed", G_CALLBACK (on_key), self);
  g_signal_connect (motion, "motion", G_CALLBACK (on_motion), self);
  gtk_widget_add_controller (widget, GTK_EVENT_CONTROLLER (drag));
  gtk_widget_add_controller (widget, keys);
  gtk_widget_add_controller (widget, motion);
  gtk_widget_set_focusable (widget, TRUE);
  gtk_widget_set_hexpand (widget, TRUE);
  gtk_widget_set_vexpand (widget, TRUE);
  gtk_widget_set_size_request (widget, 480, 200);
  quo_set_name (widget,
                _ ("Order of operations. Tab selects a point, and the arrow keys move it."));
}

/* Returns an empty checker. */
GtkWidget *
quo_checker_new (void)
{
  return g_object_new (QUO_TYPE_CHECKER, NULL);
}

/**
 * quo_checker_set_run:
 * @run: (nullable): NULL empties the checker, which holds a run until then
 * @error: why the history of @run is unsuitable; the checker is then empty
 */
gboolean
quo_checker_set_run (QuoChecker *self, QuoRun *run, QuoModel model, GError **error)
{
  g_return_val_if_fail (QUO_IS_CHECKER (self), FALSE);

  QuoBoard *board = run != NULL ? quo_board_new (run, model, self->metrics, error) : NULL;

  g_clear_pointer (&self->board, quo_board_free);
  self->board = board;
  self->is_dragging = self->has_answer = FALSE;
  fit_board (self);
  notify_change (self);
  return run == NULL || board != NULL;
}

void
quo_checker_set_theme (QuoChecker *self, QuoThemeKind theme)
{
  self->theme = theme;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/* Returns NULL if the checker is empty. Only the checker may change the board. */
QuoBoard *
quo_checker_board (QuoChecker *self)
{
  return self->board;
}

void
quo_checker_check (QuoChecker *self)
{
  answer (self, quo_board_check);
}

void
quo_checker_claim_none (QuoChecker *self)
{
  answer (self, quo_board_claim_none);
}

void
quo_checker_hint (QuoChecker *self)
{
  answer (self, quo_board_hint);
}

/* Leaves out the selected operation if it is indeterminate, or puts it back. */
void
quo_checker_toggle (QuoChecker *self)
{
  if (self->board != NULL && quo_board_toggle (self->board))
    announce (self, "");
}

/* Shows the solution, which does not count as an answer. There must be a board. */
void
quo_checker_reveal (QuoChecker *self)
{
  g_free (quo_board_reveal (self->board));
  quo_board_select (self->board, QUO_NO_OPERATION);
  notify_change (self);
}
