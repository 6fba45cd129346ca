/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/experiment/run-pair.h"

#include "diagram/pages/registry.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/view/diagram-view.h"

#include <glib/gi18n-lib.h>

enum
{
  REAL,
  SIMULATED,
  N_SIDES
};

typedef struct
{
  GtkWidget *title;
  QuoDiagramView *view;
  QuoDocument *document;
} Side;

struct _QuoRunPair
{
  GtkBox parent_instance;

  GtkDropDown *chooser;
  GPtrArray *offered; /* the ids of the views in @chooser */
  const char *view;
  Side sides[N_SIDES];
};

G_DEFINE_FINAL_TYPE (QuoRunPair, quo_run_pair, GTK_TYPE_BOX)

static void
on_view_chosen (QuoRunPair *self)
{
  guint selected = gtk_drop_down_get_selected (self->chooser);

  if (selected >= self->offered->len)
    return;
  self->view = self->offered->pdata[selected];
  for (guint i = 0; i < N_SIDES; i++)
    quo_canvas_set_diagram (quo_diagram_view_canvas (self->sides[i].view), self->view);
}

static void
offer_views (QuoRunPair *self, QuoRun *real, QuoRun *simulated)
{
  const QuoDiagramClass *const *classes = quo_diagram_classes ();
  g_autoptr (GtkStringList) titles = gtk_string_list_new (NULL);
  guint selected = 0;

  g_ptr_array_set_size (self->offered, 0);
  for (guint i = 0; classes[i] != NULL; i++)
    {
      /* The page has no playback controls, so it offers only views of the whole run. */
      if (classes[i]->follow == NULL || !classes[i]->is_offered (real)
          || !classes[i]->is_offered (simulated))
        continue;
      if (g_str_equal (classes[i]->id, self->view))
        selected = self->offered->len;
      g_ptr_array_add (self->offered, (gpointer) classes[i]->id);
      gtk_string_list_append (titles, _ (classes[i]->title));
    }
  gtk_drop_down_set_model (self->chooser, G_LIST_MODEL (titles));
  gtk_drop_down_set_selected (self->chooser, selected);
  on_view_chosen (self);
}

/* The document holds only the run, so the view offers no edits of the scenario. */
static void
show_side (Side *side, const char *name, const QuoExperimentResult *result, QuoModel model)
{
  /* Translators: "Simulation: Stale read seen" */
  g_autofree char *title = g_strdup_printf (_ ("%s: %s"), name, result->title);

  gtk_label_set_text (GTK_LABEL (side->title), title);
  if (quo_document_run (side->document) == result->run)
    return;
  quo_draft_set (QUO_DRAFT (side->document), &quo_run_content, result->run, NULL);
  quo_document_set_model (side->document, model + 1);
  quo_document_set_time (side->document, quo_document_end (side->document));
  quo_document_explain (side->document);
}

static void
on_show_message (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  const Side *side = user_data;
  QuoRunPair *self = QUO_RUN_PAIR (gtk_widget_get_ancestor (side->title, QUO_TYPE_RUN_PAIR));
  guint index = 0;

  if (g_ptr_array_find_with_equal_func (self->offered, "sequence", g_str_equal, &index))
    gtk_drop_down_set_selected (self->chooser, index);
  quo_document_go_to_message (side->document, g_variant_get_uint32 (parameter));
}

static void
init_side (Side *side, GtkWidget *parent)
{
  static const GActionEntry entry
    = { .name = "show-message", .activate = on_show_message, .parameter_type = "u" };
  g_autoptr (GSimpleActionGroup) actions = g_simple_action_group_new ();
  GtkWidget *box = quo_box_add (parent, gtk_box_new (GTK_ORIENTATION_VERTICAL, 0));
  GtkWidget *view = quo_diagram_view_new ();

  /* The window's action of this name would act on the open scenario. */
  g_action_map_add_action_entries (G_ACTION_MAP (actions), &entry, 1, side);
  gtk_widget_insert_action_group (box, "win", G_ACTION_GROUP (actions));
  gtk_widget_add_css_class (box, "experiment-run");
  side->title = quo_box_add (box, quo_paragraph_new ("", "experiment-run-title"));
  quo_box_add (box, g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", view, "hexpand", TRUE,
                                  "vexpand", TRUE, NULL));
  side->view = QUO_DIAGRAM_VIEW (view);
  side->document = quo_document_new ();
  quo_canvas_set_document (quo_diagram_view_canvas (side->view), side->document);
  quo_canvas_set_to_scale (quo_diagram_view_canvas (side->view), FALSE);
  /* The page is about one model, and its titles give the verdicts. */
  quo_canvas_hide_parts (quo_diagram_view_canvas (side->view),
                         QUO_FIGURE_MODELS | QUO_FIGURE_CARDS);
  quo_canvas_compare (quo_diagram_view_canvas (side->view), NULL, QUO_TIME_NEVER, TRUE);
  g_signal_connect (side->document, "notify::verdicts", G_CALLBACK (quo_document_explain), NULL);
}

static void
quo_run_pair_finalize (GObject *object)
{
  QuoRunPair *self = QUO_RUN_PAIR (object);

  for (guint i = 0; i < N_SIDES; i++)
    g_object_unref (self->sides[i].document);
  g_ptr_array_unref (self->offered);
  G_OBJECT_CLASS (quo_run_pair_parent_class)->finalize (object);
}

static void
quo_run_pair_class_init (QuoRunPairClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_run_pair_finalize;
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "runpair");
}

static void
quo_run_pair_init (QuoRunPair *self)
{
  GtkWidget *box = GTK_WIDGET (self);

  g_object_set (self, "orientation", GTK_ORIENTATION_VERTICAL, "spacing", 6, NULL);
  self->offered = g_ptr_array_new ();
  self->view = "history";
  self->chooser = GTK_DROP_DOWN (quo_box_add (box, gtk_drop_down_new (NULL, NULL)));
  gtk_widget_set_halign (GTK_WIDGET (self->chooser), GTK_ALIGN_START);
  quo_set_choice (self->chooser, _ ("View"));

  GtkWidget *sides_box
    = quo_box_add (box, g_object_new (GTK_TYPE_BOX, "spacing", 6, "homogeneous", TRUE, NULL));

  for (guint i = 0; i < N_SIDES; i++)
    init_side (&self->sides[i], sides_box);
  g_signal_connect_object (self->chooser, "notify::selected", G_CALLBACK (on_view_chosen), self,
                           G_CONNECT_SWAPPED);
}

/**
 * quo_run_pair_show:
 * @summary: is not needed after the call
 * @nth: the index of a real run
 */
void
quo_run_pair_show (QuoRunPair *self, const QuoExperimentSummary *summary, guint nth)
{
  const QuoExperimentResult *real = summary->runs->pdata[nth];
  /* Translators: "Recorded run 2 on PostgreSQL 15.18" */
  g_autofree char *name
    = g_strdup_printf (_ ("Recorded run %u on %s %s"), nth + 1, summary->name, summary->version);

  show_side (&self->sides[REAL], name, real, summary->model);
  show_side (&self->sides[SIMULATED], _ ("Simulation"), summary->simulation, summary->model);
  offer_views (self, real->run, summary->simulation->run);
}

/**
 * quo_run_pair_set_theme:
 * @theme: of the diagrams
 */
void
quo_run_pair_set_theme (QuoRunPair *self, QuoThemeKind theme)
{
  for (guint i = 0; i < N_SIDES; i++)
    quo_diagram_view_set_theme (self->sides[i].view, theme);
}
