/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/advise/guide-page.h"

#include "diagram/views/advice/guide-path.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/pending-tick.h"
#include "widget/common/primary-key.h"

#include <glib/gi18n-lib.h>

/* Below this width the result stands under the questions, px. */
#define SIDE_BY_SIDE 1100
#define WAY_SHARE    0.55
/* The style sheet leaves this margin around the questions, px. */
#define MARGIN       32
#define FOLLOWED     4

struct _QuoGuidePage
{
  GtkWidget parent_instance;

  GtkWidget *questions; /* a scrolled window */
  GtkWidget *result;    /* another one */
  GtkWidget *name;
  QuoQuestionnaire *questionnaire;
  GtkWidget *hint;
  QuoAdvicePanel *panel;
  guint follow; /* a tick callback that brings the next question into sight, or 0 */
  guint n_followed;
};

G_DEFINE_FINAL_TYPE (QuoGuidePage, quo_guide_page, GTK_TYPE_WIDGET)

/* The questionnaire gets its new height a frame or two after an answer. */
static gboolean
follow (GtkWidget *questions, GdkFrameClock *clock, gpointer data)
{
  QuoGuidePage *self = data;
  GtkAdjustment *adjustment
    = gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (questions));

  gtk_adjustment_set_value (adjustment, gtk_adjustment_get_upper (adjustment));
  if (++self->n_followed < FOLLOWED)
    return G_SOURCE_CONTINUE;
  self->follow = 0;
  return G_SOURCE_REMOVE;
}

static void
on_answered (QuoGuidePage *self)
{
  /* The questionnaire remembers answers that it no longer shows. They must not count. */
  QuoAnswers shown = quo_answers_on_path (quo_questionnaire_answers (self->questionnaire));
  QuoGuideStep next = quo_guide_next (&shown);

  self->n_followed = 0;
  if (self->follow == 0)
    self->follow = quo_pending_add_tick (self->questions, follow, self, NULL);
  gtk_widget_set_visible (self->hint, !next.is_end);
  gtk_widget_set_visible (GTK_WIDGET (self->panel), next.is_end);
  if (!next.is_end)
    return;
  quo_advice_panel_set_answers (self->panel, (QuoEnd) next.end, &shown);
  quo_say (GTK_WIDGET (self), _ (quo_end_spec ((QuoEnd) next.end)->title));
}

static void
quo_guide_page_measure (GtkWidget *widget,
                        GtkOrientation orientation,
                        int for_size,
                        int *minimum,
                        int *natural,
                        int *minimum_baseline,
                        int *natural_baseline)
{
  QuoGuidePage *self = QUO_GUIDE_PAGE (widget);
  int other = 0, other_natural = 0;

  gtk_widget_measure (self->questions, orientation, -1, minimum, natural, NULL, NULL);
  gtk_widget_measure (self->result, orientation, -1, &other, &other_natural, NULL, NULL);
  *minimum = MAX (*minimum, other + MARGIN);
  *natural = MAX (*minimum, *natural);
}

static void
quo_guide_page_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  QuoGuidePage *self = QUO_GUIDE_PAGE (widget);
  gboolean is_wide = width >= SIDE_BY_SIDE;
  int first = (int) ((is_wide ? width : height) * WAY_SHARE);
  GtkAllocation questions = { 0, 0, is_wide ? first : width, is_wide ? height : first };
  GtkAllocation result = { is_wide ? first : MARGIN, is_wide ? 0 : first,
                           is_wide ? width - first : width - MARGIN,
                           is_wide ? height : height - first };

  if (is_wide && gtk_widget_get_direction (widget) == GTK_TEXT_DIR_RTL)
    {
      questions.x = width - first;
      result.x = 0;
    }
  gtk_widget_size_allocate (self->questions, &questions, -1);
  gtk_widget_size_allocate (self->result, &result, -1);
}

static gboolean
copy (GtkWidget *widget, GVariant *arguments, gpointer unused)
{
  QuoGuidePage *self = QUO_GUIDE_PAGE (widget);

  if (!gtk_widget_get_visible (GTK_WIDGET (self->panel)))
    return FALSE;
  quo_advice_panel_copy (self->panel);
  return TRUE;
}

static void
quo_guide_page_dispose (GObject *object)
{
  QuoGuidePage *self = QUO_GUIDE_PAGE (object);

  g_clear_pointer (&self->questions, gtk_widget_unparent);
  g_clear_pointer (&self->result, gtk_widget_unparent);
  G_OBJECT_CLASS (quo_guide_page_parent_class)->dispose (object);
}

static void
quo_guide_page_class_init (QuoGuidePageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_guide_page_dispose;
  widget_class->measure = quo_guide_page_measure;
  widget_class->size_allocate = quo_guide_page_size_allocate;
  /* Ctrl+C copies the settings anywhere on the page, unless text is selected. */
  gtk_widget_class_add_binding (widget_class, GDK_KEY_c, quo_primary_mask (), copy, NULL);
  gtk_widget_class_set_css_name (widget_class, "guidepage");
}

static GtkWidget *
make_head (QuoGuidePage *self)
{
  GtkWidget *head = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8);
  GtkWidget *again = NULL, *add = NULL;

  gtk_widget_add_css_class (head, "guide-head");
  self->name = quo_box_add (head, gtk_entry_new ());
  gtk_entry_set_placeholder_text (GTK_ENTRY (self->name), _ ("Name of the data set"));
  quo_set_name (self->name, _ ("Name of the data set"));
  gtk_widget_set_hexpand (self->name, TRUE);
  add = quo_box_add (head, quo_button_new (_ ("Add to _Strategy"), NULL));
  gtk_actionable_set_action_name (GTK_ACTIONABLE (add), "win.add-to-strategy");
  gtk_widget_set_tooltip_text (
    add, _ ("Add this data set and its requirements to the application's strategy"));
  again = quo_box_add (head, quo_button_new (_ ("Sta_rt Over"), NULL));
  g_signal_connect_swapped (again, "clicked", G_CALLBACK (quo_guide_page_begin_again),
                            self);
  return head;
}

/* The two other pages of advice. */
static GtkWidget *
make_links (void)
{
  GtkWidget *links = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8);
  GtkWidget *costs = quo_box_add (links, quo_button_new (_ ("What Consistency _Costs"), NULL));
  GtkWidget *strategy = quo_box_add (links, quo_button_new (_ ("New S_trategy"), NULL));

  gtk_widget_set_margin_bottom (links, 12);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (costs), "win.spectrum");
  gtk_actionable_set_action_name (GTK_ACTIONABLE (strategy), "win.new-strategy");
  return links;
}

static GtkWidget *
make_scroller (QuoGuidePage *self, GtkWidget *child, const char *css_class)
{
  GtkWidget *scroller = gtk_scrolled_window_new ();

  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scroller), GTK_POLICY_AUTOMATIC,
                                  GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scroller), child);
  gtk_widget_add_css_class (child, css_class);
  gtk_widget_set_parent (scroller, GTK_WIDGET (self));
  return scroller;
}

static void
on_end (GtkButton *button, QuoGuidePage *self)
{
  quo_questionnaire_go_to (self->questionnaire, GPOINTER_TO_UINT (g_object_get_data (
                                                  G_OBJECT (button), "quo-end")));
}

/* Lists all models from strong to weak, for people who know which one they want. */
static GtkWidget *
make_hint (QuoGuidePage *self)
{
  GtkWidget *hint = gtk_box_new (GTK_ORIENTATION_VERTICAL, 2);

  gtk_widget_add_css_class (hint, "guide-hint");
  quo_box_add (hint, quo_paragraph_new (_ ("The recommended model will appear here. The "
                                           "candidates, from strongest to weakest:"),
                                        "guide-lead"));
  for (guint e = 0; e < QUO_N_ENDS; e++)
    {
      const QuoEndSpec *spec = quo_end_spec ((QuoEnd) e);
      GtkWidget *button = quo_box_add (hint, gtk_button_new ());
      GtkWidget *words = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

      quo_box_add (words, quo_paragraph_new (_ (spec->title), "strong"));
      quo_box_add (words, quo_paragraph_new (_ (spec->summary), "muted"));
      gtk_button_set_child (GTK_BUTTON (button), words);
      gtk_button_set_has_frame (GTK_BUTTON (button), FALSE);
      gtk_widget_add_css_class (button, "guide-end");
      quo_set_name (button, _ (spec->title));
      g_object_set_data (G_OBJECT (button), "quo-end", GUINT_TO_POINTER (e));
      g_signal_connect (button, "clicked", G_CALLBACK (on_end), self);
    }
  return hint;
}

static void
quo_guide_page_init (QuoGuidePage *self)
{
  GtkWidget *left = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  GtkWidget *right = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  quo_box_add (left, make_links ());
  quo_box_add (left, make_head (self));
  quo_box_add (left, quo_paragraph_new (_ ("How should this data behave when it is replicated?"),
                                        "guide-lead"));
  self->questionnaire
    = QUO_QUESTIONNAIRE (quo_box_add (left, quo_questionnaire_new ()));
  self->hint = quo_box_add (right, make_hint (self));
  self->panel = QUO_ADVICE_PANEL (quo_box_add (right, quo_advice_panel_new ()));
  gtk_widget_set_visible (GTK_WIDGET (self->panel), FALSE);
  self->questions = make_scroller (self, left, "guide-questions");
  self->result = make_scroller (self, right, "guide-result");
  g_signal_connect_swapped (self->questionnaire, "answered", G_CALLBACK (on_answered),
                            self);
}

/**
 * quo_guide_page_new:
 *
 * Returns: (transfer floating): the first question
 */
GtkWidget *
quo_guide_page_new (void)
{
  return g_object_new (QUO_TYPE_GUIDE_PAGE, NULL);
}

void
quo_guide_page_set_theme (QuoGuidePage *self, QuoThemeKind theme)
{
  g_return_if_fail (QUO_IS_GUIDE_PAGE (self));
  quo_questionnaire_set_theme (self->questionnaire, theme);
  quo_advice_panel_set_theme (self->panel, theme);
}

/**
 * quo_guide_page_begin_again:
 *
 * Forgets all answers.
 */
void
quo_guide_page_begin_again (QuoGuidePage *self)
{
  g_return_if_fail (QUO_IS_GUIDE_PAGE (self));

  QuoAnswers answers;

  quo_answers_init (&answers);
  quo_questionnaire_set_answers (self->questionnaire, &answers);
  gtk_editable_set_text (GTK_EDITABLE (self->name), "");
  on_answered (self);
  gtk_widget_grab_focus (
    quo_questionnaire_button (self->questionnaire, QUO_QUESTION_FRESHNESS, 0));
}

/**
 * quo_guide_page_name:
 *
 * Returns: (transfer none): what a person calls the data; may be empty
 */
const char *
quo_guide_page_name (QuoGuidePage *self)
{
  g_return_val_if_fail (QUO_IS_GUIDE_PAGE (self), NULL);
  return gtk_editable_get_text (GTK_EDITABLE (self->name));
}

/**
 * quo_guide_page_questionnaire:
 *
 * Returns: (transfer none): the questions
 */
QuoQuestionnaire *
quo_guide_page_questionnaire (QuoGuidePage *self)
{
  g_return_val_if_fail (QUO_IS_GUIDE_PAGE (self), NULL);
  return self->questionnaire;
}

/**
 * quo_guide_page_draw:
 *
 * Returns: (transfer full): the way and its end, for a design document
 */
QuoScene *
quo_guide_page_draw (QuoGuidePage *self)
{
  g_return_val_if_fail (QUO_IS_GUIDE_PAGE (self), NULL);

  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoScene *scene = quo_scene_new (metrics);

  quo_guide_path_draw (quo_questionnaire_answers (self->questionnaire), scene);
  return scene;
}
