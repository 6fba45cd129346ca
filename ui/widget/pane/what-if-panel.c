/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/pane/what-if-panel.h"

#include "base/each.h"
#include "base/sentences.h"
#include "canvas/overlays/overlays.h"
#include "diagram/views/figure/live.h"
#include "document/job.h"
#include "document/preview.h"
#include "scenario/program.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/pane/what-if-rows.h"

#include <glib/gi18n-lib.h>

/* The height is fixed, so that the diagram does not move when a result arrives. In px. */
#define LIST_HEIGHT 100

#define PROGRESS_MS 100

struct _QuoWhatIfPanel
{
  GtkBox parent_instance;

  QuoDocument *document;
  QuoDiagramView *view;
  QuoCanvas *canvas; /* of the view */
  GtkWidget *heading, *hint, *progress, *coverage, *content, *rows, *conclusions, *fold, *footnotes;

  /* What the job or the result is about. */
  QuoRun *run; /* or NULL */
  QuoTime from, to;

  QuoJob *job;
  GAsyncQueue *rounds; /* QuoWhatIf: the job's unfinished results */
};

G_DEFINE_FINAL_TYPE (QuoWhatIfPanel, quo_what_if_panel, GTK_TYPE_BOX)

typedef struct
{
  QuoRun *run;          /* held; NULL if it has no end, and must be free to grow */
  QuoScenario *endless; /* otherwise NULL */
  QuoTime from, to;
  GAsyncQueue *rounds;
  QuoJob *job;
} WhatIfInput;

static void
free_input (gpointer data)
{
  WhatIfInput *input = data;

  g_clear_pointer (&input->run, quo_run_release);
  g_clear_pointer (&input->endless, quo_scenario_unref);
  g_async_queue_unref (input->rounds);
  g_free (input);
}

static void
report_fraction (double fraction, gpointer input)
{
  quo_job_report_fraction (fraction, ((WhatIfInput *) input)->job);
}

static void
report_round (QuoWhatIf *unfinished, gpointer input)
{
  g_async_queue_push (((WhatIfInput *) input)->rounds, quo_what_if_ref (unfinished));
}

static gpointer
work (QuoJob *job, gpointer data, GError **error)
{
  WhatIfInput *input = data;
  QuoWhatIfRequest request = { input->from,     input->to,    0,    quo_job_cancel_flag (job),
                               report_fraction, report_round, input };

  input->job = job;
  if (input->run != NULL)
    return quo_what_if_new (input->run, &request);

  QuoTime until = MAX (input->to, quo_run_planned_end (input->endless));
  g_autoptr (QuoRun) run = quo_run_new (input->endless, until, request.is_cancelled, NULL, NULL);

  return quo_job_is_cancelled (job) ? NULL : quo_what_if_new (run, &request);
}

/* A low empty line. */
#define SENTENCE_GAP "\n<span size='40%'>\n</span>"

static void
set_paragraph (GtkWidget *label, const GPtrArray *sentences)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; sentences != NULL && i < sentences->len; i++)
    {
      g_autofree char *sentence = g_markup_escape_text (sentences->pdata[i], -1);

      g_string_append_printf (text, "%s%s", i > 0 ? SENTENCE_GAP : "", sentence);
    }
  gtk_label_set_markup (GTK_LABEL (label), text->str);
  gtk_widget_set_visible (label, text->len > 0);
}

static void
show_hint (QuoWhatIfPanel *self)
{
  const QuoWhatIf *result = quo_canvas_what_if (self->canvas);
  gboolean has_marks = quo_diagram_class_tells_story (quo_canvas_diagram_class (self->canvas));

  gtk_label_set_text (GTK_LABEL (self->hint), has_marks
                                                ? _ ("Click a mark to add that fault")
                                                : _ ("Click a row. Only Figure has marks."));
  gtk_widget_set_visible (self->hint, result != NULL && result->rows->len > 0);
}

/* @result is NULL before the first round. */
static void
show (QuoWhatIfPanel *self, QuoWhatIf *result)
{
  gboolean is_map = result != NULL && result->refusal == QUO_WHAT_IF_ACCEPTED;
  gboolean is_finished = result != NULL && result->is_finished;
  const char *coverage = is_map ? result->coverage : NULL;

  gtk_label_set_text (GTK_LABEL (self->heading),
                      result != NULL ? result->heading : _ ("What if one more fault occurred?"));
  gtk_widget_set_visible (self->progress, !is_finished);
  gtk_label_set_text (GTK_LABEL (self->coverage), coverage != NULL ? coverage : "");
  gtk_widget_set_visible (self->coverage, coverage != NULL);
  quo_canvas_set_what_if (self->canvas, is_map ? result : NULL);
  show_hint (self);
  quo_what_if_rows_update (QUO_WHAT_IF_ROWS (self->rows));
  set_paragraph (self->conclusions, result != NULL ? result->conclusions : NULL);
  set_paragraph (self->footnotes, is_finished ? result->footnotes : NULL);
  gtk_widget_set_visible (self->fold, is_finished && result->footnotes->len > 0);
}

static void
stop (QuoWhatIfPanel *self)
{
  g_clear_pointer (&self->job, quo_job_stop);
  g_clear_pointer (&self->rounds, g_async_queue_unref);
}

static void
on_done (gpointer data, const GError *error, gpointer user_data)
{
  QuoWhatIfPanel *self = user_data;
  g_autoptr (QuoWhatIf) result = data;
  g_autoptr (GString) speech = g_string_new (NULL);

  g_assert (result != NULL);
  stop (self);
  show (self, result);

  guint n = result->rows->len;

  if (n > 0)
    g_string_printf (speech,
                     g_dngettext (GETTEXT_PACKAGE,
                                  "The list below the diagram has %u harmful fault.",
                                  "The list below the diagram has %u harmful faults.", n),
                     n);
  quo_each_pointer (const char, sentence, result->conclusions)
    quo_sentences_append (speech, sentence);
  quo_sentences_append (speech, result->coverage);
  quo_say (GTK_WIDGET (self), speech->str);
}

static void
on_progress (const QuoProgress *progress, gpointer user_data)
{
  QuoWhatIfPanel *self = user_data;
  g_autoptr (QuoWhatIf) latest = NULL;

  gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (self->progress), progress->fraction);
  while (g_async_queue_length (self->rounds) > 0)
    {
      g_clear_pointer (&latest, quo_what_if_unref);
      latest = g_async_queue_pop (self->rounds);
    }
  if (latest != NULL)
    show (self, latest);
}

static void
forget (QuoWhatIfPanel *self)
{
  stop (self);
  g_clear_pointer (&self->run, quo_run_unref);
}

static void
start (QuoWhatIfPanel *self)
{
  QuoScenario *scenario = quo_run_scenario (self->run);
  WhatIfInput *input = g_new (WhatIfInput, 1);

  self->rounds = g_async_queue_new_full ((GDestroyNotify) quo_what_if_unref);
  *input = (WhatIfInput){ .from = self->from,
                          .to = self->to,
                          .rounds = g_async_queue_ref (self->rounds) };
  if (scenario != NULL && quo_document_is_endless (scenario)
      && !quo_scenario_has_programs (scenario))
    input->endless = quo_scenario_ref (scenario);
  else
    input->run = quo_run_hold (self->run);
  self->job
    = quo_job_start (work, input, free_input, (GDestroyNotify) quo_what_if_unref, on_done, self);
  quo_job_watch (self->job, PROGRESS_MS, on_progress);
}

/* Removes the marks as soon as an edit begins, and seeks new ones once its run is shown. */
static void
update (QuoWhatIfPanel *self)
{
  gboolean is_wanted = gtk_widget_get_visible (GTK_WIDGET (self))
                       && !quo_document_is_running (self->document)
                       && !quo_document_is_previewing (self->document);
  QuoRun *run = is_wanted ? quo_document_run (self->document) : NULL;
  QuoTime from = 0, to = 0;

  quo_canvas_get_stretch (self->canvas, &from, &to);
  if (run == self->run && from == self->from && to == self->to)
    return;
  if (quo_child_with_focus (self->content) != NULL)
    gtk_widget_grab_focus (GTK_WIDGET (self->view));
  forget (self);
  show (self, NULL);
  gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (self->progress), 0);
  self->from = from;
  self->to = to;
  if (run == NULL)
    return;
  self->run = quo_run_ref (run);
  start (self);
}

static void
quo_what_if_panel_dispose (GObject *object)
{
  QuoWhatIfPanel *self = QUO_WHAT_IF_PANEL (object);

  forget (self);
  g_signal_handlers_disconnect_by_func (self, update, NULL);
  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  g_clear_object (&self->document);
  G_OBJECT_CLASS (quo_what_if_panel_parent_class)->dispose (object);
}

static void
quo_what_if_panel_class_init (QuoWhatIfPanelClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_what_if_panel_dispose;
}

static void
quo_what_if_panel_init (QuoWhatIfPanel *self)
{
  GtkWidget *head = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12));

  self->heading = quo_box_add (head, quo_label_new ("", "strong"));
  self->hint = quo_box_add (head, quo_label_new ("", "muted"));
  self->progress = quo_box_add (head, gtk_progress_bar_new ());
  self->content = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  g_object_set (self->heading, "ellipsize", PANGO_ELLIPSIZE_END, "hexpand", TRUE, NULL);
  g_object_set (self->hint, "ellipsize", PANGO_ELLIPSIZE_END, NULL);
  gtk_widget_set_valign (self->progress, GTK_ALIGN_CENTER);
  quo_set_name (self->progress, _ ("Trying faults"));

  /* A paragraph takes the focus, so that the keyboard scrolls to it and a screen reader reads it. */
  self->conclusions = quo_box_add (self->content, quo_paragraph_new ("", NULL));
  self->footnotes = quo_paragraph_new ("", "footnote");
  gtk_label_set_selectable (GTK_LABEL (self->conclusions), TRUE);
  gtk_label_set_selectable (GTK_LABEL (self->footnotes), TRUE);
  self->fold
    = quo_box_add (self->content, g_object_new (GTK_TYPE_EXPANDER, "label", _ ("What was tried"),
                                                "child", self->footnotes, "visible", FALSE, NULL));

  GtkWidget *viewport
    = g_object_new (GTK_TYPE_VIEWPORT, "child", self->content, "scroll-to-focus", TRUE, NULL);
  GtkWidget *body = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_VERTICAL, 0));

  g_object_set (body, "height-request", LIST_HEIGHT, "vexpand", FALSE, NULL);
  quo_box_add (body,
               g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", viewport, "hscrollbar-policy",
                             GTK_POLICY_NEVER, "overlay-scrolling", FALSE, "vexpand", TRUE, NULL));
  /* The list may have to be scrolled, but its limits must stay in sight. */
  self->coverage = quo_box_add (body, quo_label_new ("", "muted"));
  gtk_label_set_ellipsize (GTK_LABEL (self->coverage), PANGO_ELLIPSIZE_END);
  gtk_widget_add_css_class (GTK_WIDGET (self), "what-if");
}

/* The panel is hidden at first. @view shows @document, and must outlive the panel. */
GtkWidget *
quo_what_if_panel_new (QuoDocument *document, QuoDiagramView *view)
{
  static const char *const changes[] = { "notify::run", "notify::is-running", "preview" };
  QuoWhatIfPanel *self
    = g_object_new (QUO_TYPE_WHAT_IF_PANEL, "orientation", GTK_ORIENTATION_VERTICAL, "spacing", 2,
                    "visible", FALSE, NULL);

  self->document = g_object_ref (document);
  self->view = view;
  self->canvas = quo_diagram_view_canvas (view);
  self->rows = quo_what_if_rows_new (view);
  gtk_box_prepend (GTK_BOX (self->content), self->rows);
  for (guint i = 0; i < G_N_ELEMENTS (changes); i++)
    g_signal_connect_data (document, changes[i], G_CALLBACK (update), self, NULL,
                           G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  g_signal_connect_object (self->canvas, "range-changed", G_CALLBACK (update), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (self->canvas, "diagram-changed", G_CALLBACK (show_hint), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect (self->canvas, "diagram-changed", G_CALLBACK (quo_canvas_reveal_what_if), NULL);
  g_signal_connect (self, "notify::visible", G_CALLBACK (update), NULL);
  return GTK_WIDGET (self);
}
