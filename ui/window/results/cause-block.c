/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/cause-block.h"

#include "base/each.h"
#include "base/sentences.h"
#include "document/investigation.h"
#include "document/language.h"
#include "scenario/program.h"
#include "window/results/answer-parts.h"

struct _QuoCauseBlock
{
  GtkBox parent_instance;

  GtkWidget *title;
  GtkWidget *link;  /* to the first fault, or to the deciding step */
  GtkWidget *text;  /* the rest of what the reruns have found */
  GtkWidget *blame; /* what the trace adds to that */
  GtkWidget *blame_link;
  GtkWidget *request_button;

  QuoDocument *document;
};

G_DEFINE_FINAL_TYPE (QuoCauseBlock, quo_cause_block, GTK_TYPE_BOX)

/* Returns the event of the first fault, or else that of the deciding step. */
static guint32
find_event (const QuoAnswerCause *cause)
{
  quo_each (const QuoCauseMember, member, cause->members)
    if (member->event != QUO_NO_EVENT)
      return member->event;
  return cause->decision;
}

static void
set_link (GtkWidget *link, const char *text, guint32 event)
{
  gtk_actionable_set_action_target (GTK_ACTIONABLE (link), "u", event);
  quo_answer_part_set_text (link, event != QUO_NO_EVENT ? text : NULL);
}

/* Returns the part of the cause that the link does not say. */
static const char *
show_link (QuoCauseBlock *self, const QuoAnswerCause *cause)
{
  set_link (self->link, cause->brief, find_event (cause));
  return find_event (cause) == QUO_NO_EVENT ? cause->text : cause->rest;
}

static void
show_cause (QuoCauseBlock *self, const QuoAnswer *answer)
{
  const char *rerun = _ ("Rerun Program"), *find = _ ("Find Cause");
  QUO_IN_DOCUMENT_LANGUAGE (self->document);
  const char *text = NULL, *request = NULL;
  gboolean is_harmful = answer != NULL && answer->grade >= QUO_GRADE_IMPAIRED;

  if (answer != NULL && answer->cause != NULL)
    text = show_link (self, answer->cause);
  else
    set_link (self->link, NULL, QUO_NO_EVENT);
  if (is_harmful && quo_document_can_request_cause (self->document))
    {
      gboolean has_programs = quo_scenario_has_programs (quo_document_scenario (self->document));

      text = has_programs ? _ ("Finding the cause runs your program several more times.")
                          : _ ("Finding the cause repeats this large run several times.");
      if (!has_programs && quo_document_has_cancelled_investigation (self->document))
        text = _ ("The search was cancelled.");
      request = has_programs ? rerun : find;
    }
  else if (text == NULL && is_harmful && quo_document_is_investigating (self->document))
    text = _ ("Searching…");
  gtk_label_set_text (GTK_LABEL (self->title), _ ("Cause"));
  quo_answer_part_set_text (self->text, text);
  quo_answer_part_set_text (self->request_button, request);
}

static void
show_blame (QuoCauseBlock *self, const QuoAnswer *answer)
{
  const QuoAnswerCause *cause = answer != NULL ? answer->cause : NULL;
  const char *text = answer != NULL ? answer->main->cause : NULL;
  guint32 event = QUO_NO_EVENT;

  if (answer != NULL && quo_finding_is_bad (answer->main))
    event
      = answer->main->cause_event != QUO_NO_EVENT ? answer->main->cause_event : answer->main->event;
  if (cause != NULL && text != NULL && strstr (cause->text, text) != NULL)
    text = NULL;
  if (cause != NULL && find_event (cause) == event)
    event = QUO_NO_EVENT;

  gboolean is_unexplained = cause == NULL && text == NULL && event != QUO_NO_EVENT
                            && !gtk_widget_get_visible (self->text);

  set_link (self->blame_link, is_unexplained ? _ ("Show Event") : _ ("Show Cause"), event);

  QUO_IN_DOCUMENT_LANGUAGE (self->document);

  quo_answer_part_set_text (self->blame,
                            is_unexplained ? _ ("No fault or deciding step was identified") : text);
}

static void
update (GtkWidget *widget)
{
  QuoCauseBlock *self = QUO_CAUSE_BLOCK (widget);
  gboolean has_content = FALSE;

  show_cause (self, quo_document_answer (self->document));
  show_blame (self, quo_document_answer (self->document));
  for (GtkWidget *part = self->link; part != NULL; part = gtk_widget_get_next_sibling (part))
    has_content |= gtk_widget_get_visible (part);
  gtk_widget_set_visible (widget, has_content);
}

static void
quo_cause_block_finalize (GObject *object)
{
  QuoCauseBlock *self = QUO_CAUSE_BLOCK (object);

  g_object_unref (self->document);
  G_OBJECT_CLASS (quo_cause_block_parent_class)->finalize (object);
}

static void
quo_cause_block_class_init (QuoCauseBlockClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_cause_block_finalize;
}

static GtkWidget *
add_link (GtkWidget *box)
{
  GtkWidget *link = quo_box_add (box, quo_answer_link_new (_ ("Show Cause")));

  gtk_actionable_set_detailed_action_name (GTK_ACTIONABLE (link), "answer.show-event(uint32 0)");
  return link;
}

static void
quo_cause_block_init (QuoCauseBlock *self)
{
  GtkWidget *box = GTK_WIDGET (self);

  gtk_widget_add_css_class (box, "sidebar-block");
  self->title = quo_box_add (box, quo_paragraph_new ("", "strong"));
  self->link = add_link (box);
  self->text = quo_box_add (box, quo_paragraph_new ("", NULL));
  self->request_button = quo_box_add (box, quo_answer_button_new (_ ("Find Cause")));
  self->blame = quo_box_add (box, quo_paragraph_new ("", NULL));
  self->blame_link = add_link (box);
}

/* Appends the block to @column. */
void
quo_cause_block_add (GtkWidget *column, QuoDocument *document)
{
  QuoCauseBlock *self = g_object_new (QUO_TYPE_CAUSE_BLOCK, "orientation", GTK_ORIENTATION_VERTICAL,
                                      "spacing", 3, NULL);

  self->document = g_object_ref (document);
  g_signal_connect_swapped (self->request_button, "clicked",
                            G_CALLBACK (quo_document_request_cause), document);
  quo_follow_answer (quo_box_add (column, GTK_WIDGET (self)), column, document, update);
}
