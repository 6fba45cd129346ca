/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/recovery-dialog.h"

#include "base/sentences.h"
#include "document/journal.h"
#include "widget/common/parts.h"
#include "window/common/alert.h"

#include <glib/gi18n-lib.h>

/* More rows than this scroll. */
#define ROWS_MAX_HEIGHT 260
#define LINE_CHARS_MAX  60

struct _QuoRecoveryDialog
{
  GObject parent_instance;

  GPtrArray *left;   /* of QuoJournal */
  GPtrArray *checks; /* of GtkCheckButton, one each, while they are offered */
  char *problems;    /* unreadable journals not yet reported, or NULL */
  GtkWindow *parent;
};

enum
{
  ANSWER_LATER,
  ANSWER_DISCARD,
  ANSWER_OPEN
};

static guint opened_signal;

G_DEFINE_FINAL_TYPE (QuoRecoveryDialog, quo_recovery_dialog, G_TYPE_OBJECT)

static void
quo_recovery_dialog_dispose (GObject *object)
{
  QuoRecoveryDialog *self = QUO_RECOVERY_DIALOG (object);

  g_clear_weak_pointer (&self->parent);
  g_clear_pointer (&self->checks, g_ptr_array_unref);
  g_clear_pointer (&self->left, g_ptr_array_unref);
  g_clear_pointer (&self->problems, g_free);
  G_OBJECT_CLASS (quo_recovery_dialog_parent_class)->dispose (object);
}

static void
quo_recovery_dialog_class_init (QuoRecoveryDialogClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_recovery_dialog_dispose;
  opened_signal
    = g_signal_new ("opened", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0,
                    NULL, NULL, NULL, G_TYPE_NONE, 1, QUO_TYPE_JOURNAL);
}

static void
quo_recovery_dialog_init (QuoRecoveryDialog *self)
{
}

/**
 * quo_recovery_dialog_new:
 * @folder: where the journals are
 *
 * Returns: (transfer full): what other programs of this person have left behind
 */
QuoRecoveryDialog *
quo_recovery_dialog_new (const char *folder)
{
  g_return_val_if_fail (folder != NULL, NULL);

  QuoRecoveryDialog *self = g_object_new (QUO_TYPE_RECOVERY_DIALOG, NULL);
  GString *problems = g_string_new (NULL);

  self->left = quo_journal_find_left (folder, problems);
  self->problems = g_string_free (problems, problems->len == 0);
  return self;
}

/**
 * quo_recovery_dialog_n_left:
 *
 * Returns: how many files have changes that nobody has decided about
 */
guint
quo_recovery_dialog_n_left (QuoRecoveryDialog *self)
{
  g_return_val_if_fail (QUO_IS_RECOVERY_DIALOG (self), 0);
  return self->left->len;
}

/* "three.quorate.json, changed on 12 May at 14:03" */
static char *
describe (QuoJournal *journal)
{
  GFile *file = quo_journal_file (journal);
  g_autoptr (GDateTime) time = quo_journal_time (journal);
  g_autofree char *name = file != NULL ? quo_disk_display_name (file)
                                       : g_strdup (_ ("never saved"));
  /* TRANSLATORS: a date and a time, as strftime() takes them: "12 May, 14:03" */
  g_autofree char *when
    = time != NULL ? g_date_time_format (time, _ ("%-d %B, %H:%M")) : NULL;

  return g_strdup_printf ("%s · %s", name, when != NULL ? when : "");
}

static const char *
disk_warning (QuoJournal *journal)
{
  switch (quo_journal_disk_state (journal))
    {
    case QUO_DISK_CHANGED:
      return _ ("The file has since been modified.");
    case QUO_DISK_GONE:
      return _ ("The file no longer exists.");
    case QUO_DISK_SAME:
    default:
      return NULL;
    }
}

/* The lines must not wrap: a scrolled window asks for the height of the unwrapped text. */
static void
add_line (GtkWidget *box, const char *text, const char *css_class)
{
  GtkLabel *label = GTK_LABEL (quo_box_add (box, quo_label_new (text, css_class)));

  gtk_label_set_ellipsize (label, PANGO_ELLIPSIZE_MIDDLE);
  gtk_label_set_width_chars (label, (int) MIN (g_utf8_strlen (text, -1), LINE_CHARS_MAX));
  gtk_label_set_max_width_chars (label, LINE_CHARS_MAX);
  gtk_widget_set_tooltip_text (GTK_WIDGET (label), text);
}

static GtkWidget *
make_row (QuoJournal *journal)
{
  const QuoContentKind *kind = quo_journal_kind (journal);
  const char *title = kind->title (quo_journal_content (journal));
  g_autofree char *detail = describe (journal);
  GtkWidget *check = gtk_check_button_new ();
  GtkWidget *words = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  const char *warning = disk_warning (journal);
  g_autofree char *spoken = quo_join_sentences (detail, warning);

  if (title == NULL || *title == '\0')
    title = _ (kind->untitled);
  add_line (words, title, NULL);
  add_line (words, detail, "dim-label");
  if (warning != NULL)
    quo_box_add (words, quo_label_new (warning, "tone-warn"));
  gtk_check_button_set_child (GTK_CHECK_BUTTON (check), words);
  gtk_check_button_set_active (GTK_CHECK_BUTTON (check), TRUE);
  gtk_accessible_update_property (GTK_ACCESSIBLE (check),
                                  GTK_ACCESSIBLE_PROPERTY_LABEL, title,
                                  GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, spoken, -1);
  return check;
}

static void
add_rows (QuoRecoveryDialog *self, GtkWidget *question)
{
  GtkWidget *rows = gtk_box_new (GTK_ORIENTATION_VERTICAL, 10);
  GtkWidget *scroller = gtk_scrolled_window_new ();

  g_clear_pointer (&self->checks, g_ptr_array_unref);
  self->checks = g_ptr_array_new_with_free_func (g_object_unref);
  for (guint i = 0; i < self->left->len; i++)
    {
      GtkWidget *row = make_row (g_ptr_array_index (self->left, i));

      g_ptr_array_add (self->checks, g_object_ref (row));
      gtk_box_append (GTK_BOX (rows), row);
    }
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scroller),
                                  GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_propagate_natural_height (
    GTK_SCROLLED_WINDOW (scroller), TRUE);
  gtk_scrolled_window_set_max_content_height (GTK_SCROLLED_WINDOW (scroller),
                                              ROWS_MAX_HEIGHT);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scroller), rows);
  gtk_box_append (GTK_BOX (gtk_message_dialog_get_message_area (
                    GTK_MESSAGE_DIALOG (question))),
                  scroller);
}

/* Removes the ticked journals from the list, and returns them. */
static GPtrArray *
take_chosen (QuoRecoveryDialog *self)
{
  GPtrArray *chosen = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = self->checks->len; i > 0; i--)
    if (gtk_check_button_get_active (g_ptr_array_index (self->checks, i - 1)))
      g_ptr_array_insert (chosen, 0,
                          g_ptr_array_steal_index (self->left, i - 1));
  return chosen;
}

static void
on_discard_answer (guint answer, gpointer user_data)
{
  QuoRecoveryDialog *self = user_data;

  if (answer == 1)
    {
      g_autoptr (GPtrArray) chosen = take_chosen (self);

      for (guint i = 0; i < chosen->len; i++)
        quo_journal_end (g_ptr_array_index (chosen, i));
    }
  else if (self->parent != NULL)
    quo_recovery_dialog_offer (self, self->parent);
}

static void
ask_to_discard (QuoRecoveryDialog *self)
{
  const QuoAlertAnswer answers[] = {
    { _ ("_Cancel") },
    { _ ("_Discard"), TRUE },
  };
  GtkWidget *question
    = quo_alert_new (self->parent, _ ("Permanently discard these changes?"),
                     _ ("The saved files will not be modified."), answers,
                     G_N_ELEMENTS (answers));

  quo_alert_present (question, on_discard_answer, g_object_ref (self), g_object_unref);
}

static void
on_answer (guint answer, gpointer user_data)
{
  QuoRecoveryDialog *self = user_data;

  if (answer == ANSWER_DISCARD && self->parent != NULL)
    ask_to_discard (self);
  else if (answer == ANSWER_OPEN)
    {
      g_autoptr (GPtrArray) chosen = take_chosen (self);

      for (guint i = 0; i < chosen->len; i++)
        g_signal_emit (self, opened_signal, 0, g_ptr_array_index (chosen, i));
    }
}

static void
on_report_closed (guint answer, gpointer user_data)
{
  QuoRecoveryDialog *self = user_data;

  if (self->parent != NULL)
    quo_recovery_dialog_offer (self, self->parent);
}

static void
report_problems (QuoRecoveryDialog *self)
{
  const QuoAlertAnswer answer = { _ ("C_lose") };
  g_autofree char *problems = g_steal_pointer (&self->problems);
  g_autofree char *detail
    = g_strconcat (problems, "\n",
                   _ ("The unreadable recovery journals were kept. Move or delete them to stop "
                      "seeing this message."),
                   NULL);
  GtkWidget *report = quo_alert_new (
    self->parent, _ ("Some unsaved changes could not be recovered"), detail, &answer, 1);

  quo_alert_present (report, on_report_closed, g_object_ref (self), g_object_unref);
}

/**
 * quo_recovery_dialog_offer:
 * @parent: above which the question stands
 *
 * Asks what to do with what is left, if there is anything. What a person does not
 * decide about is offered again at the next start. Unreadable journals are reported first.
 */
void
quo_recovery_dialog_offer (QuoRecoveryDialog *self, GtkWindow *parent)
{
  const QuoAlertAnswer answers[] = {
    [ANSWER_LATER] = { _ ("_Not Now") },
    [ANSWER_DISCARD] = { _ ("D_iscard…"), TRUE },
    [ANSWER_OPEN] = { _ ("_Open") },
  };
  GtkWidget *question = NULL;

  g_return_if_fail (QUO_IS_RECOVERY_DIALOG (self));
  g_return_if_fail (GTK_IS_WINDOW (parent));

  g_set_weak_pointer (&self->parent, parent);
  if (self->problems != NULL)
    {
      report_problems (self);
      return;
    }
  if (self->left->len == 0)
    return;
  question = quo_alert_new (parent, _ ("Recover unsaved changes?"),
                            _ ("Quorate exited before these changes were saved."), answers,
                            G_N_ELEMENTS (answers));
  add_rows (self, question);
  /* Otherwise Enter would clear the first check box. */
  gtk_widget_grab_focus (gtk_dialog_get_widget_for_response (GTK_DIALOG (question), ANSWER_OPEN));
  quo_alert_present (question, on_answer, g_object_ref (self), g_object_unref);
}
