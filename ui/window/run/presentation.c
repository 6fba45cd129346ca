/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/run/presentation.h"

#include "diagram/pages/registry.h"
#include "document/addition.h"
#include "run/steps.h"
#include "widget/common/parts.h"
#include "widget/common/primary-key.h"
#include "widget/common/wrap-layout.h"
#include "widget/progress-strip.h"

#include <glib/gi18n-lib.h>

/* The pointer and the controls go when it has not moved for so long, s. */
#define POINTER_S 2
/* The sentence's letters are this part of the height. */
#define SENTENCE 25
#define SIZE_STEP 1.15
#define SIZE_LEAST 0.5
#define SIZE_MOST 3.0

struct _QuoPresentation
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkWidget *overlay; /* has @controls over @stage */
  QuoStage *stage;
  GtkWidget *controls;
  GtkWidget *counter;
  QuoSlidePlayer *slides; /* of @stage */
  QuoStoryStrip *strip;   /* only without slides */
  QuoLearnPage *page; /* replaces all these while the lesson has a beat */
  GtkCssProvider *provider;

  QuoLessonPlayer *lesson;
  QuoDocument *document;
  double text_size;
  int font_px;
  guint pointer_source;
  double pointer_x;
  double pointer_y;
};

G_DEFINE_FINAL_TYPE (QuoPresentation, quo_presentation, GTK_TYPE_WIDGET)

static void
set_font (QuoPresentation *self)
{
  int height = gtk_widget_get_height (GTK_WIDGET (self));
  int font_px = MAX ((int) (height * self->text_size / SENTENCE), 14);
  g_autofree char *css = NULL;

  if (height <= 0 || font_px == self->font_px)
    return;
  self->font_px = font_px;
  quo_learn_page_set_font (self->page, MAX (height / SENTENCE * 4 / 7, 16), self->text_size);
  css = g_strdup_printf ("presentation storystrip { font-size: %dpx; }"
                         "presentation learnpage { font-size: %dpx; }",
                         font_px, MAX (font_px * 4 / 7, (int) (16 * self->text_size)));
  gtk_css_provider_load_from_data (self->provider, css, -1);
}

static void
update_counter (QuoPresentation *self)
{
  guint nth = 0, count = quo_slide_player_count (self->slides, &nth);
  g_autofree char *text = count > 0 ? g_strdup_printf ("%u/%u", nth + 1, count) : g_strdup ("");

  if (!g_str_equal (text, gtk_label_get_text (GTK_LABEL (self->counter))))
    gtk_label_set_text (GTK_LABEL (self->counter), text);
}

/* A frame decides the height, and which slide goes with the time. */
static void
follow_frame (GtkWidget *widget)
{
  set_font (QUO_PRESENTATION (widget));
  update_counter (QUO_PRESENTATION (widget));
}

static gboolean
hide_pointer (gpointer user_data)
{
  QuoPresentation *self = user_data;

  if ((gtk_widget_get_state_flags (self->controls) & GTK_STATE_FLAG_PRELIGHT) != 0)
    return G_SOURCE_CONTINUE;
  self->pointer_source = 0;
  gtk_widget_set_visible (self->controls, FALSE);
  gtk_widget_set_cursor_from_name (GTK_WIDGET (self), "none");
  return G_SOURCE_REMOVE;
}

static void
on_motion (GtkEventControllerMotion *controller,
           double x,
           double y,
           QuoPresentation *self)
{
  /* GTK also reports motion when widgets move under a resting pointer. */
  if (x == self->pointer_x && y == self->pointer_y)
    return;
  self->pointer_x = x;
  self->pointer_y = y;
  gtk_widget_set_cursor (GTK_WIDGET (self), NULL);
  gtk_widget_set_visible (self->controls, TRUE);
  g_clear_handle_id (&self->pointer_source, g_source_remove);
  self->pointer_source = g_timeout_add_seconds (POINTER_S, hide_pointer, self);
}

static gboolean
shows_slides (QuoPresentation *self)
{
  return gtk_widget_get_visible (self->overlay) && quo_slide_player_has_slides (self->slides);
}

/* An action precedes the other events of its instant, and could undo what the slide has told. It
 * would also outdate a caption of that instant. */
static QuoTime
find_time_after_shown (QuoRun *run, QuoTime shown)
{
  QuoTrace *trace = quo_run_trace (run);
  gboolean is_taken = quo_trace_find (trace, shown) > quo_trace_find (trace, shown - 1);

  for (guint i = 0; i < quo_scenario_n_story (quo_run_scenario (run)); i++)
    is_taken |= quo_run_story (run, i)->at == shown;
  return is_taken ? (shown / QUO_MICROSECOND + 1) * QUO_MICROSECOND : shown;
}

/* A click crashes or revives a node, and the slide that says so comes next. */
static void
on_clicked (QuoPresentation *self, guint64 thing)
{
  QuoRun *run = quo_document_run (self->document);
  guint64 node = quo_thing_index (thing);
  g_autoptr (JsonObject) action = NULL;
  g_autoptr (GError) error = NULL;

  if (run == NULL || quo_run_scenario (run) == NULL
      || quo_thing_kind (thing) != QUO_THING_PARTICIPANT
      || node >= quo_trace_n_nodes (quo_run_trace (run)))
    return;

  QuoReplay *replay = quo_document_replay (self->document);
  g_autofree char *id = quo_scenario_participant (
    quo_document_scenario (self->document), (guint) node);
  QuoTime time = quo_document_time (self->document);

  if (shows_slides (self))
    time = find_time_after_shown (run, time);

  g_autofree char *at = quo_time_format (time);

  action = json_object_new ();
  json_object_set_string_member (
    action, "do",
    quo_replay_life (replay, (guint) node) == QUO_LIFE_UP ? "crash"
    : quo_replay_life (replay, (guint) node) == QUO_LIFE_DOWN ? "restart"
                                                              : "resume");
  json_object_set_string_member (action, "node", id);
  json_object_set_string_member (action, "at", at);
  quo_action_complete_crash (self->document, action);
  if (quo_document_act (self->document, action, &error))
    quo_slide_player_stop_at_fault (self->slides, (guint) node, time);
  else
    g_signal_emit_by_name (self->document, "failed", error);
}

static void
activate (QuoPresentation *self, const char *action)
{
  gtk_widget_activate_action (GTK_WIDGET (self), action, NULL);
}

/* Without slides or a story, the keys go to the next notable event. */
static void
go (QuoPresentation *self, gboolean is_forward)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  gboolean has_story = quo_scenario_n_story (scenario) > 0;

  if (shows_slides (self))
    quo_slide_player_go (self->slides, is_forward);
  else if (has_story)
    activate (self, is_forward ? "win.story-next" : "win.story-back");
  else
    activate (self, is_forward ? "win.notable-forward" : "win.notable-back");
}

static void
go_back (QuoPresentation *self)
{
  go (self, FALSE);
}

static void
go_on (QuoPresentation *self)
{
  go (self, TRUE);
}

static void
leave (QuoPresentation *self)
{
  activate (self, "win.present");
}

static void
resize (QuoPresentation *self, double factor)
{
  self->text_size = CLAMP (self->text_size * factor, SIZE_LEAST, SIZE_MOST);
  quo_stage_set_text_size (self->stage, self->text_size);
  set_font (self);
}

static void
show_view (QuoPresentation *self, guint nth)
{
  const QuoDiagramClass *const *classes = quo_diagram_classes ();

  for (guint i = 0; classes[i] != NULL; i++)
    if (i == nth)
      quo_stage_set_diagram (self->stage, classes[i]->id);
}

static gboolean
handle_key (QuoPresentation *self, guint keyval)
{
  gboolean has_page = gtk_widget_get_visible (GTK_WIDGET (self->page));

  /* These belong to the lesson's choices and controls. */
  if (has_page
      && ((keyval >= GDK_KEY_1 && keyval <= GDK_KEY_9) || keyval == GDK_KEY_Left
          || keyval == GDK_KEY_Right || keyval == GDK_KEY_BackSpace
          || (keyval == GDK_KEY_space
              && GTK_IS_BUTTON (gtk_root_get_focus (gtk_widget_get_root (GTK_WIDGET (self)))))))
    return FALSE;
  if (keyval >= GDK_KEY_1 && keyval <= GDK_KEY_8)
    {
      show_view (self, keyval - GDK_KEY_1);
      return TRUE;
    }
  switch (keyval)
    {
    case GDK_KEY_space:
    case GDK_KEY_Right:
    case GDK_KEY_Page_Down:
      go (self, TRUE);
      return TRUE;
    case GDK_KEY_Left:
    case GDK_KEY_Page_Up:
      go (self, FALSE);
      return TRUE;
    case GDK_KEY_Home:
    case GDK_KEY_End:
      if (!shows_slides (self))
        return FALSE;
      quo_slide_player_go_to (self->slides, keyval == GDK_KEY_Home ? 0 : G_MAXUINT);
      return TRUE;
    case GDK_KEY_p:
      activate (self, "win.play");
      return TRUE;
    case GDK_KEY_b:
    case GDK_KEY_period:
      gtk_widget_set_opacity (self->box, 1 - gtk_widget_get_opacity (self->box));
      gtk_widget_set_can_target (self->box, gtk_widget_get_opacity (self->box) > 0);
      return TRUE;
    case GDK_KEY_plus:
    case GDK_KEY_equal:
    case GDK_KEY_KP_Add:
      resize (self, SIZE_STEP);
      return TRUE;
    case GDK_KEY_minus:
    case GDK_KEY_KP_Subtract:
      resize (self, 1 / SIZE_STEP);
      return TRUE;
    case GDK_KEY_BackSpace:
      activate (self, "win.story-return");
      return TRUE;
    case GDK_KEY_Escape:
      leave (self);
      return TRUE;
    default:
      return FALSE;
    }
}

static gboolean
on_key (GtkEventControllerKey *controller,
        guint keyval,
        guint keycode,
        GdkModifierType state,
        QuoPresentation *self)
{
  if ((state & (quo_primary_mask () | GDK_ALT_MASK)) != 0)
    return GDK_EVENT_PROPAGATE;
  return handle_key (self, gdk_keyval_to_lower (keyval));
}

static gboolean
quo_presentation_grab_focus (GtkWidget *widget)
{
  GtkWidget *page = GTK_WIDGET (QUO_PRESENTATION (widget)->page);

  return gtk_widget_get_visible (page)
           ? gtk_widget_grab_focus (page)
           : GTK_WIDGET_CLASS (quo_presentation_parent_class)->grab_focus (widget);
}

static void
update_strip (QuoPresentation *self)
{
  if (self->box != NULL)
    gtk_widget_set_visible (GTK_WIDGET (self->strip),
                            gtk_widget_get_visible (self->overlay) && !shows_slides (self));
}

static void
on_lesson (QuoPresentation *self)
{
  gboolean has_page = self->lesson != NULL && quo_lesson_player_state (self->lesson)->beat != NULL;

  if (self->box == NULL || has_page == gtk_widget_get_visible (GTK_WIDGET (self->page)))
    return;
  gtk_widget_set_visible (self->overlay, !has_page);
  update_strip (self);
  gtk_widget_set_visible (GTK_WIDGET (self->page), has_page);
  if (gtk_widget_get_mapped (GTK_WIDGET (self)))
    gtk_widget_grab_focus (GTK_WIDGET (self));
}

static void
quo_presentation_dispose (GObject *object)
{
  QuoPresentation *self = QUO_PRESENTATION (object);

  g_clear_handle_id (&self->pointer_source, g_source_remove);
  if (self->provider != NULL)
    gtk_style_context_remove_provider_for_display (
      gtk_widget_get_display (GTK_WIDGET (self)),
      GTK_STYLE_PROVIDER (self->provider));
  g_clear_object (&self->provider);
  g_clear_object (&self->document);
  g_clear_object (&self->lesson);
  g_clear_pointer (&self->box, gtk_widget_unparent);
  G_OBJECT_CLASS (quo_presentation_parent_class)->dispose (object);
}

static void
quo_presentation_class_init (QuoPresentationClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_presentation_dispose;
  widget_class->grab_focus = quo_presentation_grab_focus;
  gtk_widget_class_set_layout_manager_type (widget_class, QUO_TYPE_WRAP_LAYOUT);
  gtk_widget_class_set_css_name (widget_class, "presentation");
}

static void
quo_presentation_init (QuoPresentation *self)
{
  GtkEventController *keys = gtk_event_controller_key_new ();
  GtkEventController *motion = gtk_event_controller_motion_new ();

  self->text_size = 1;
  self->pointer_x = self->pointer_y = -1;
  self->provider = gtk_css_provider_new ();
  gtk_style_context_add_provider_for_display (
    gtk_widget_get_display (GTK_WIDGET (self)),
    GTK_STYLE_PROVIDER (self->provider),
    GTK_STYLE_PROVIDER_PRIORITY_APPLICATION + 1);
  self->box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  self->strip = QUO_STORY_STRIP (quo_story_strip_new ());
  gtk_box_append (GTK_BOX (self->box), GTK_WIDGET (self->strip));
  gtk_widget_set_parent (self->box, GTK_WIDGET (self));

  gtk_widget_set_focusable (GTK_WIDGET (self), TRUE);
  /* A focused button must not take Space or the arrow keys. */
  gtk_event_controller_set_propagation_phase (keys, GTK_PHASE_CAPTURE);
  g_signal_connect (keys, "key-pressed", G_CALLBACK (on_key), self);
  gtk_widget_add_controller (GTK_WIDGET (self), keys);
  g_signal_connect (motion, "motion", G_CALLBACK (on_motion), self);
  gtk_widget_add_controller (GTK_WIDGET (self), motion);
  quo_after_each_frame (GTK_WIDGET (self), follow_frame);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self),
                                  GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  _ ("Presentation"), -1);
}

/* Keys do the same as these buttons, which therefore leave the focus where it is. */
static void
add_control (QuoPresentation *self, const char *label, GCallback on_click)
{
  GtkWidget *button = quo_box_add (self->controls, gtk_button_new_with_label (label));

  gtk_widget_set_focusable (button, FALSE);
  gtk_widget_add_css_class (button, "flat");
  g_signal_connect_swapped (button, "clicked", on_click, self);
}

/* They stand beside the slide's title, where they cover no node. */
static void
add_controls (QuoPresentation *self)
{
  self->controls = g_object_new (GTK_TYPE_BOX, "halign", GTK_ALIGN_END, "valign", GTK_ALIGN_START,
                                 "visible", FALSE, NULL);
  gtk_widget_add_css_class (self->controls, "slide-controls");
  add_control (self, C_ ("slide", "Previous"), G_CALLBACK (go_back));
  self->counter = quo_box_add (self->controls, gtk_label_new (""));
  gtk_label_set_width_chars (GTK_LABEL (self->counter), sizeof "00/00" - 1);
  add_control (self, C_ ("slide", "Next"), G_CALLBACK (go_on));
  add_control (self, C_ ("presentation", "Leave"), G_CALLBACK (leave));
  gtk_overlay_add_overlay (GTK_OVERLAY (self->overlay), self->controls);
}

static void
on_waiting (QuoProgressStrip *progress, gboolean is_waiting)
{
  if (is_waiting)
    quo_progress_strip_pulse (progress, _ ("Preparing the slides…"), "win.present");
  else
    quo_progress_strip_end_pulse (progress);
}

/* It lies over the stage, because a change of that size would start another layout. */
static void
add_progress (QuoPresentation *self)
{
  GtkWidget *progress = quo_progress_strip_new (self->document);

  gtk_widget_set_valign (progress, GTK_ALIGN_END);
  gtk_overlay_add_overlay (GTK_OVERLAY (self->overlay), progress);
  g_signal_connect_object (self->slides, "waiting", G_CALLBACK (on_waiting), progress,
                           G_CONNECT_SWAPPED);
}

/* The stage begins with the network view. */
static void
add_stage (QuoPresentation *self, QuoDiagramView *view)
{
  self->stage = QUO_STAGE (quo_stage_new (view));
  self->overlay = g_object_new (GTK_TYPE_OVERLAY, "child", self->stage, "vexpand", TRUE, NULL);
  gtk_box_prepend (GTK_BOX (self->box), self->overlay);
  quo_stage_set_document (self->stage, self->document);
  quo_stage_set_diagram (self->stage, "network");
  g_signal_connect_swapped (self->stage, "clicked", G_CALLBACK (on_clicked), self);
}

/**
 * quo_presentation_new:
 * @lesson: plays the document in steps
 * @player: plays it without steps
 * @view: the view in the window, whose state the presentation shares
 *
 * Returns: (transfer floating): the lesson, or else the slides of the network view
 */
GtkWidget *
quo_presentation_new (QuoLessonPlayer *lesson, QuoPlayer *player, QuoDiagramView *view)
{
  QuoDocument *document = quo_lesson_player_document (lesson);
  QuoPresentation *self = g_object_new (QUO_TYPE_PRESENTATION, NULL);

  self->document = g_object_ref (document);
  add_stage (self, view);
  add_controls (self);
  self->slides = quo_stage_add_slides (self->stage, player);
  add_progress (self);
  g_signal_connect_object (self->slides, "changed", G_CALLBACK (update_strip), self,
                           G_CONNECT_SWAPPED);
  update_strip (self);
  quo_story_strip_set_document (self->strip, document);
  quo_story_strip_set_presented (self->strip, TRUE);
  self->lesson = g_object_ref (lesson);
  self->page = quo_learn_page_new (lesson);
  gtk_widget_set_visible (quo_box_add (self->box, GTK_WIDGET (self->page)), FALSE);
  g_signal_connect_object (lesson, "changed", G_CALLBACK (on_lesson), self, G_CONNECT_SWAPPED);
  on_lesson (self);
  return GTK_WIDGET (self);
}

void
quo_presentation_set_theme (QuoPresentation *self, QuoThemeKind theme)
{
  quo_stage_set_theme (self->stage, theme);
  quo_learn_page_set_theme (self->page, theme);
}

/* Returns a reference to the picture on the screen. */
QuoScene *
quo_presentation_draw (QuoPresentation *self)
{
  double scale = 1;

  return gtk_widget_get_visible (GTK_WIDGET (self->page))
           ? quo_learn_page_draw (self->page)
           : quo_scene_ref (quo_stage_scene (self->stage, &scale));
}

/**
 * quo_presentation_stage:
 *
 * Returns: (transfer none): the view
 */
QuoStage *
quo_presentation_stage (QuoPresentation *self)
{
  g_return_val_if_fail (QUO_IS_PRESENTATION (self), NULL);
  return self->stage;
}
