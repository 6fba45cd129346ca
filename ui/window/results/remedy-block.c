/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/remedy-block.h"

#include "answer/experiment/remedies.h"
#include "document/language.h"
#include "document/remedy-preview.h"
#include "window/results/answer-parts.h"

#include <math.h>

/* One value of the table. It has no text if it does not apply. */
typedef struct
{
  char *text;
  double cost; /* lower is better; NAN if it cannot be compared */
} RemedyCell;

typedef RemedyCell (*RemedyMeasure) (const QuoAnswer *answer);

struct _QuoRemedyBlock
{
  GtkBox parent_instance;

  GtkWidget *choices; /* a radio button for each remedy, if there are several */
  GtkWidget *table;
  GtkWidget *price;

  QuoDocument *document;
  QuoRemedyPreview *preview;
};

G_DEFINE_FINAL_TYPE (QuoRemedyBlock, quo_remedy_block, GTK_TYPE_BOX)

static RemedyCell
measure_consistency (const QuoAnswer *answer)
{
  const QuoAnswerFact *fact = &answer->facts[QUO_ASPECT_CONSISTENCY];

  if (fact->text == NULL)
    return (RemedyCell){ NULL, NAN };
  if (fact->grade == QUO_GRADE_UNKNOWN)
    return (RemedyCell){ g_strdup (_ ("undecided")), NAN };
  return (RemedyCell){ g_strdup (fact->grade == QUO_GRADE_GOOD ? _ ("holds") : _ ("violated")),
                       fact->grade };
}

static RemedyCell
measure_service (const QuoAnswer *answer)
{
  guint n = answer->service.n_operations, n_served = answer->service.n_served;

  if (n == 0)
    return (RemedyCell){ NULL, NAN };
  return (RemedyCell){ g_strdup_printf (_ ("%u of %u"), n_served, n), (double) (n - n_served) / n };
}

static RemedyCell
measure_recovery (const QuoAnswer *answer)
{
  QuoGrade grade = answer->facts[QUO_ASPECT_RECOVERY].grade;

  if (grade == QUO_GRADE_UNKNOWN)
    return (RemedyCell){ g_strdup (_ ("unknown")), NAN };
  return (RemedyCell){ g_strdup (grade == QUO_GRADE_GOOD ? _ ("yes") : _ ("no")), grade };
}

static RemedyCell
measure_wait (const QuoAnswer *answer)
{
  const QuoServiceCount *service = &answer->service;

  if (service->n_operations == 0)
    return (RemedyCell){ NULL, NAN };

  g_autofree char *time = quo_time_format_short (service->longest_wait, 4);

  return (RemedyCell){ g_strconcat (service->is_waiting ? "≥ " : "", time, NULL),
                       service->is_waiting ? NAN : (double) service->longest_wait };
}

static void
add_cell (QuoRemedyBlock *self, int column, int row, const char *text, const char *css_class)
{
  GtkWidget *label = quo_label_new (text != NULL ? text : "–", css_class);

  g_object_set (label, "ellipsize", PANGO_ELLIPSIZE_END, "hexpand", column == 0, "tooltip-text",
                text, NULL);
  quo_set_css_class (label, "striped", row % 2 == 1);
  gtk_grid_attach (GTK_GRID (self->table), label, column, row, 1, 1);
}

static const char *
choose_tone (const RemedyCell *now, const RemedyCell *then)
{
  if (g_strcmp0 (now->text, then->text) == 0)
    return NULL;
  if (then->cost < now->cost)
    return "tone-good";
  return then->cost > now->cost ? "tone-warn" : NULL;
}

/* Returns whether the measure applies. */
static gboolean
add_row (QuoRemedyBlock *self, int row, const char *name, RemedyMeasure measure)
{
  QuoDocument *remedied = quo_remedy_preview_document (self->preview);
  const QuoAnswer *after = remedied != NULL ? quo_document_answer (remedied) : NULL;
  RemedyCell now = measure (quo_document_answer (self->document));

  if (now.text == NULL)
    return FALSE;

  gboolean is_known = after != NULL && after->depth >= QUO_DEPTH_RECOVERY;
  const char *blank = remedied != NULL ? "…" : "–";
  RemedyCell then = is_known ? measure (after) : (RemedyCell){ g_strdup (blank), NAN };

  add_cell (self, 0, row, name, NULL);
  add_cell (self, 1, row, now.text, NULL);
  add_cell (self, 2, row, then.text, choose_tone (&now, &then));
  g_free (now.text);
  g_free (then.text);
  return TRUE;
}

static void
fill_table (QuoRemedyBlock *self)
{
  int row = 1;

  quo_box_clear (self->table);
  add_cell (self, 0, 0, _ ("Remedy"), "strong");
  add_cell (self, 1, 0, _ ("Now"), "muted");
  add_cell (self, 2, 0, _ ("Preview"), "muted");
  row += add_row (self, row, _ ("Consistency"), measure_consistency);
  row += add_row (self, row, _ ("Succeeded"), measure_service);
  row += add_row (self, row, _ ("Recovers"), measure_recovery);
  add_row (self, row, _ ("Longest wait"), measure_wait);
}

static void
on_chosen (QuoRemedyBlock *self, GtkCheckButton *button)
{
  if (gtk_check_button_get_active (button))
    quo_remedy_preview_choose (self->preview, quo_get_index (button));
}

static GtkWidget *
add_choice (QuoRemedyBlock *self, guint nth)
{
  GtkWidget *button = g_object_new (GTK_TYPE_CHECK_BUTTON, "child", quo_paragraph_new ("", NULL),
                                    "group", gtk_widget_get_first_child (self->choices), NULL);

  quo_set_index (button, nth);
  g_signal_connect_swapped (button, "toggled", G_CALLBACK (on_chosen), self);
  return quo_box_add (self->choices, button);
}

/* The buttons are reused, so that choosing one takes away no focus. */
static void
fill_choices (QuoRemedyBlock *self)
{
  GtkWidget *button = gtk_widget_get_first_child (self->choices);
  const QuoRemedy *remedy = NULL;
  guint n = 0;

  for (; (remedy = quo_document_remedy (self->document, n)) != NULL; n++)
    {
      if (button == NULL)
        button = add_choice (self, n);
      gtk_label_set_text (GTK_LABEL (gtk_check_button_get_child (GTK_CHECK_BUTTON (button))),
                          remedy->label);
      gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                      remedy->label, -1);
      g_object_set (button, "visible", TRUE, "active",
                    n == quo_remedy_preview_choice (self->preview), NULL);
      button = gtk_widget_get_next_sibling (button);
    }
  for (; button != NULL; button = gtk_widget_get_next_sibling (button))
    gtk_widget_set_visible (button, FALSE);
  gtk_widget_set_visible (self->choices, n > 1);
}

static void
update (QuoRemedyBlock *self)
{
  QUO_IN_DOCUMENT_LANGUAGE (self->document);
  GtkWidget *column = gtk_widget_get_parent (GTK_WIDGET (self));
  const QuoRemedy *remedy = quo_remedy_preview_remedy (self->preview);

  if (column == NULL || !gtk_widget_get_mapped (column))
    return;
  quo_answer_part_set_visible (GTK_WIDGET (self), remedy != NULL);
  if (remedy == NULL)
    return;

  /* TRANSLATORS: the trade-off of a remedy, then two numbers that are at least 6 */
  g_autofree char *price
    = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                    "%s. The finding was absent with %u of %u seed.",
                                    "%s. The finding was absent with %u of %u seeds.",
                                    QUO_REMEDY_N_SEEDS),
                       remedy->brief, QUO_REMEDY_N_SEEDS, QUO_REMEDY_N_SEEDS);

  quo_answer_part_set_text (self->price, price);
  gtk_widget_set_tooltip_text (self->price, remedy->arguments);
  fill_table (self);
  fill_choices (self);
}

static void
quo_remedy_block_finalize (GObject *object)
{
  QuoRemedyBlock *self = QUO_REMEDY_BLOCK (object);

  g_object_unref (self->preview);
  g_object_unref (self->document);
  G_OBJECT_CLASS (quo_remedy_block_parent_class)->finalize (object);
}

static void
quo_remedy_block_class_init (QuoRemedyBlockClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_remedy_block_finalize;
}

static void
quo_remedy_block_init (QuoRemedyBlock *self)
{
  GtkWidget *box = GTK_WIDGET (self);

  gtk_widget_add_css_class (box, "sidebar-block");
  self->table = quo_box_add (box, gtk_grid_new ());
  gtk_widget_add_css_class (self->table, "remedy-table");
  self->choices = quo_box_add (box, gtk_box_new (GTK_ORIENTATION_VERTICAL, 0));
  self->price = quo_box_add (box, quo_paragraph_new ("", "muted"));
  quo_box_add (box, quo_answer_action_link_new (_ ("Show Preview"), "answer.show-preview"));
}

/* Appends the block to @column. */
void
quo_remedy_block_add (GtkWidget *column, QuoDocument *document)
{
  QuoRemedyBlock *self = g_object_new (QUO_TYPE_REMEDY_BLOCK, "orientation",
                                       GTK_ORIENTATION_VERTICAL, "spacing", 6, NULL);

  self->document = g_object_ref (document);
  self->preview = quo_remedy_preview_of (document);
  quo_box_add (column, GTK_WIDGET (self));
  g_signal_connect_object (self->preview, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (column, "map", G_CALLBACK (update), self,
                           G_CONNECT_SWAPPED | G_CONNECT_AFTER);
}
