/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/run/story-strip.h"

#include "run/marking.h"
#include "document/caption.h"
#include "document/preview.h"
#include "document/step-edits.h"
#include "document/storyline.h"
#include "record/lost-captions.h"
#include "scenario/origin.h"
#include "widget/common/label-direction.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"

#include <glib/gi18n-lib.h>

struct _QuoStoryStrip
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkLabel *task;
  GtkWidget *outdated;
  GtkLabel *outdated_text;
  GtkWidget *lost;
  GtkLabel *lost_text;
  GtkWidget *story;
  GtkWidget *back;
  GtkLabel *count;
  GtkWidget *next;
  GtkLabel *text;
  GtkWidget *return_button;
  GtkWidget *close;

  QuoDocument *document;
  guint lost_step; /* that @lost is about */
  gboolean is_hidden;
  gboolean is_presented;
};

G_DEFINE_FINAL_TYPE (QuoStoryStrip, quo_story_strip, GTK_TYPE_WIDGET)

/* The answer to a question comes from the story's own run, so a question needs all steps
 * to fit. */
static gboolean
has_left (QuoStoryStrip *self, guint step)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  gboolean asks
    = quo_scenario_story (scenario, step)->question.kind != QUO_ASK_NOTHING;

  return quo_document_has_left_story (
    self->document, asks ? quo_scenario_n_story (scenario) - 1 : step);
}

/* A question gives way to its explanation once the run has answered it. */
static const char *
step_text (QuoStoryStrip *self, guint step)
{
  const QuoStoryStep *told = quo_document_story (self->document, step);
  QuoTime passed
    = quo_document_time (self->document) - quo_document_story_time (self->document, step);

  return told->question.kind != QUO_ASK_NOTHING && passed > 0
             && passed >= told->question.until - told->at
           ? told->question.because
           : told->text;
}

/* Tells what happened instead of a step that does not fit this run. */
static char *
left_text (QuoStoryStrip *self)
{
  g_autofree char *news = quo_document_story_news (self->document);

  if (self->is_presented && news != NULL)
    return g_steal_pointer (&news);

  g_autofree char *latest
    = news != NULL ? g_strdup_printf (_ ("Latest event: %s"), news) : g_strdup ("");

  /* An exercise is meant to depart from its narration. */
  if (quo_scenario_task (quo_document_scenario (self->document)) != NULL)
    return g_steal_pointer (&latest);
  return news != NULL
           ? g_strdup_printf (_ ("This run no longer matches the narration. %s"), latest)
           : g_strdup (_ ("This run no longer matches the narration: the remaining steps do not "
                          "apply."));
}

static gboolean
is_solved (QuoStoryStrip *self)
{
  QuoRun *run = quo_document_run (self->document);

  return run != NULL && quo_run_is_solved (run);
}

static void
update_task (QuoStoryStrip *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  const QuoTask *task = scenario != NULL ? quo_scenario_task (scenario) : NULL;

  gtk_widget_set_visible (GTK_WIDGET (self->task), task != NULL && !self->is_hidden);
  if (task == NULL)
    return;

  g_autofree char *status = quo_run_explain_unsolved (quo_document_run (self->document), TRUE);
  g_autofree char *text = is_solved (self) ? g_strdup_printf (_ ("Solved: %s"), task->text)
                                           : g_strjoin ("\n", task->text, status, NULL);

  if (gtk_widget_get_mapped (GTK_WIDGET (self->task))
      && !quo_label_shows (self->task, text))
    quo_say (GTK_WIDGET (self), text);
  gtk_label_set_text (self->task, text);
  quo_set_css_class (GTK_WIDGET (self->task), "tone-good", is_solved (self));
}

static void
update (QuoStoryStrip *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  guint n_steps = quo_scenario_n_story (scenario);
  int step = quo_document_story_step (self->document);
  gboolean is_left = step >= 0 && has_left (self, (guint) step);
  /* Isolated, so that it reads the same in a text from right to left. */
  g_autofree char *count
    = g_strdup_printf ("\u2066%d / %u\u2069", step + 1, n_steps);
  g_autofree char *text = NULL;

  gtk_widget_set_visible (self->story, n_steps > 0 && (!self->is_hidden || self->is_presented));
  text = n_steps == 0 ? g_strdup ("")
         : is_left    ? left_text (self)
         : step >= 0  ? g_strdup (step_text (self, (guint) step))
                      : g_strdup (quo_scenario_current_summary (scenario));
  gtk_label_set_text (self->count, count);
  /* A screen reader gets the story during play too. */
  if (n_steps > 0 && !self->is_hidden && gtk_widget_get_mapped (GTK_WIDGET (self))
      && !quo_label_shows (self->text, text))
    quo_say (GTK_WIDGET (self), text);
  gtk_label_set_text (self->text, text);
  gtk_widget_set_visible (self->return_button,
                          is_left && !self->is_presented && !is_solved (self)
                            && quo_document_can_return_to_story (self->document));
}

/* Whoever explores a bundled scenario or solves an exercise has no captions to maintain. */
static gboolean
offers_repairs (QuoStoryStrip *self)
{
  QuoRun *run = quo_document_run (self->document);
  QuoScenario *scenario = run != NULL ? quo_run_scenario (run) : NULL;

  return scenario != NULL && !self->is_presented && quo_scenario_task (scenario) == NULL
         && !quo_scenario_has_bundled_story (scenario);
}

/* Counts the outdated captions. During a drag, a new row would move the diagram. */
static void
update_outdated (QuoStoryStrip *self)
{
  if (quo_document_is_previewing (self->document))
    return;

  g_autofree char *count = quo_run_summarize_outdated_captions (
    offers_repairs (self) ? quo_document_run (self->document) : NULL);

  gtk_widget_set_visible (self->outdated, count != NULL);
  if (count == NULL)
    return;

  g_autofree char *text = g_strconcat ("⚠ ", count, NULL);

  if (gtk_widget_get_mapped (self->outdated) && !quo_label_shows (self->outdated_text, text))
    quo_say (GTK_WIDGET (self), count);
  gtk_label_set_text (self->outdated_text, text);
}

static void
on_keep (QuoStoryStrip *self)
{
  quo_document_keep_all_captions (self->document);
}

/* Marks the first caption whose anchor is gone. During a drag, a new row would move the diagram. */
static void
update_lost (QuoStoryStrip *self)
{
  QuoRun *run = quo_document_run (self->document);

  if (quo_document_is_previewing (self->document))
    return;

  g_autoptr (GArray) lost = offers_repairs (self) ? quo_run_lost_captions (run) : NULL;

  gtk_widget_set_visible (self->lost, lost != NULL && lost->len > 0);
  if (lost == NULL || lost->len == 0)
    return;
  self->lost_step = g_array_index (lost, guint, 0);

  g_autofree char *warning = quo_run_describe_lost_caption (run, self->lost_step);
  g_autofree char *text = lost->len > 1
                            ? g_strdup_printf ("⚠ \u20661 / %u\u2069 · %s", lost->len, warning)
                            : g_strconcat ("⚠ ", warning, NULL);

  if (gtk_widget_get_mapped (self->lost) && !g_str_equal (text, gtk_label_get_text (self->lost_text)))
    quo_say (GTK_WIDGET (self), warning);
  gtk_label_set_text (self->lost_text, text);
}

/* While a run is being made, the steps may already have other numbers. */
static void
on_move_lost (QuoStoryStrip *self)
{
  g_autoptr (GError) error = NULL;

  if (!quo_document_is_running (self->document)
      && !quo_document_move_caption (self->document, self->lost_step, &error))
    g_signal_emit_by_name (self->document, "failed", error);
}

static void
on_remove_lost (QuoStoryStrip *self)
{
  g_autoptr (GError) error = NULL;

  if (!quo_document_is_running (self->document)
      && !quo_document_set_caption (self->document, (int) self->lost_step, NULL, &error))
    g_signal_emit_by_name (self->document, "failed", error);
}

static void
on_run (QuoStoryStrip *self)
{
  update_outdated (self);
  update_lost (self);
  update (self);
  update_task (self);
}

static void
on_file (QuoStoryStrip *self)
{
  /* Saving names a file too, but then the run stays. */
  if (quo_document_run (self->document) != NULL)
    return;
  self->is_hidden = FALSE;
  on_run (self);
}

static void
on_closed (QuoStoryStrip *self)
{
  self->is_hidden = TRUE;
  on_run (self);
}

static void
quo_story_strip_dispose (GObject *object)
{
  QuoStoryStrip *self = QUO_STORY_STRIP (object);

  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  g_clear_object (&self->document);
  g_clear_pointer (&self->box, gtk_widget_unparent);
  G_OBJECT_CLASS (quo_story_strip_parent_class)->dispose (object);
}

#define BIND(child)                                                            \
  gtk_widget_class_bind_template_child (widget_class, QuoStoryStrip, child)

static void
quo_story_strip_class_init (QuoStoryStripClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_story_strip_dispose;
  gtk_widget_class_set_template_from_resource (
    widget_class, "/io/github/quorate/Quorate/run/story-strip.ui");
  BIND (box);
  BIND (task);
  BIND (outdated);
  BIND (outdated_text);
  BIND (lost);
  BIND (lost_text);
  BIND (story);
  BIND (back);
  BIND (count);
  BIND (next);
  BIND (text);
  BIND (return_button);
  BIND (close);
  gtk_widget_class_bind_template_callback (widget_class, on_closed);
  gtk_widget_class_bind_template_callback (widget_class, on_keep);
  gtk_widget_class_bind_template_callback (widget_class, on_move_lost);
  gtk_widget_class_bind_template_callback (widget_class, on_remove_lost);
  gtk_widget_class_set_css_name (widget_class, "storystrip");
}

static void
quo_story_strip_init (QuoStoryStrip *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
}

/**
 * quo_story_strip_new:
 *
 * Returns: (transfer floating): a strip of no document
 */
GtkWidget *
quo_story_strip_new (void)
{
  return g_object_new (QUO_TYPE_STORY_STRIP, NULL);
}

/**
 * quo_story_strip_set_document:
 * @document: whose story is told; to be called once
 */
void
quo_story_strip_set_document (QuoStoryStrip *self, QuoDocument *document)
{
  g_return_if_fail (QUO_IS_STORY_STRIP (self) && self->document == NULL);

  self->document = g_object_ref (document);
  g_signal_connect_swapped (document, "notify::time", G_CALLBACK (update),
                            self);
  g_signal_connect_swapped (document, "notify::scenario", G_CALLBACK (on_run),
                            self);
  g_signal_connect_swapped (document, "notify::run", G_CALLBACK (on_run), self);
  g_signal_connect_swapped (document, "notify::file", G_CALLBACK (on_file),
                            self);
  on_run (self);
}

static void
show_controls (QuoStoryStrip *self, gboolean is_shown)
{
  gtk_widget_set_visible (self->back, is_shown);
  gtk_widget_set_visible (GTK_WIDGET (self->count), is_shown);
  gtk_widget_set_visible (self->next, is_shown);
  gtk_widget_set_visible (self->close, is_shown);
}

/**
 * quo_story_strip_set_presented:
 * @is_presented: whether there is nothing but the sentence, in the middle
 */
void
quo_story_strip_set_presented (QuoStoryStrip *self, gboolean is_presented)
{
  g_return_if_fail (QUO_IS_STORY_STRIP (self));

  self->is_presented = is_presented;
  show_controls (self, !is_presented);
  gtk_label_set_xalign (self->text, is_presented ? 0.5f : 0);
  gtk_label_set_justify (self->text,
                         is_presented ? GTK_JUSTIFY_CENTER : GTK_JUSTIFY_LEFT);
  if (self->document != NULL)
    on_run (self);
}

/**
 * quo_story_strip_show:
 *
 * Brings the story back after it was hidden.
 */
void
quo_story_strip_show (QuoStoryStrip *self)
{
  g_return_if_fail (QUO_IS_STORY_STRIP (self));
  self->is_hidden = FALSE;
  on_run (self);
}

/* Whether the strip says that a caption is not shown. */
gboolean
quo_story_strip_has_notice (QuoStoryStrip *self)
{
  return gtk_widget_get_visible (self->outdated) || gtk_widget_get_visible (self->lost);
}

/* Whether @scenario, which may be NULL, has a story that is shown without being asked for. */
gboolean
quo_story_strip_has_own_story (QuoScenario *scenario)
{
  return quo_scenario_n_story (scenario) > 0 && quo_scenario_task (scenario) == NULL
         && !quo_scenario_has_bundled_story (scenario);
}
