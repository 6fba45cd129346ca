/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/panels/evidence-panel.h"

#include "base/error.h"
#include "evidence/spans/traces.h"
#include "run/traits.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/editor/cluster-text.h"
#include "window/panels/log-form.h"

#include <glib/gi18n-lib.h>
#include <string.h>

struct _QuoEvidencePanel
{
  GtkBox parent_instance;

  GtkWidget *facts;
  GtkWidget *message;
  GtkWidget *text; /* NULL unless a diagram is open */

  QuoDocument *document;
  QuoEvidenceOptions wanted; /* section, lanes and resume, as a person chose them */
  GArray *starts;            /* gint64: where the stretches up to this one begin */
  guint source;
};

G_DEFINE_FINAL_TYPE (QuoEvidencePanel, quo_evidence_panel, GTK_TYPE_BOX)

static void fill (QuoEvidencePanel *self);

static const QuoEvidenceInfo *
info_of (QuoEvidencePanel *self)
{
  return quo_document_evidence (self->document);
}

/* The run that info_of() describes. The document shows it only after this panel is filled. */
static QuoRun *
run_of (QuoEvidencePanel *self)
{
  return quo_draft_content (QUO_DRAFT (self->document));
}

/* Another diagram of the text keeps what was edited. */
static void
show_diagram (QuoEvidencePanel *self, guint section, GError **error)
{
  if (quo_evidence_panel_settle (self))
    quo_document_edit_text (self->document, info_of (self)->text, section,
                            _ ("Show another diagram"), error);
}

static gboolean
read_again (gpointer user_data)
{
  QuoEvidencePanel *self = user_data;
  g_autoptr (QuoRun) run = quo_run_ref (quo_document_run (self->document));
  const QuoEvidenceInfo *info = quo_run_evidence (run);
  g_autoptr (GError) error = NULL;

  self->source = 0;
  if (info->text != NULL)
    show_diagram (self, self->wanted.section, &error);
  else
    quo_document_read_record (self->document, info->path, &self->wanted, &error);
  fill (self);
  if (error != NULL)
    {
      gtk_label_set_text (GTK_LABEL (self->message), quo_scenario_error_words (error));
      gtk_widget_set_visible (self->message, TRUE);
      quo_say (GTK_WIDGET (self), quo_scenario_error_words (error));
    }
  return G_SOURCE_REMOVE;
}

/* Reading replaces the control that asked for it, so that has to finish first. */
static void
read_soon (QuoEvidencePanel *self, gint64 resume)
{
  self->wanted.resume = resume;
  if (self->source == 0)
    self->source = g_idle_add (read_again, self);
}

static void
on_section (GtkDropDown *choice, GParamSpec *pspec, QuoEvidencePanel *self)
{
  const GPtrArray *sections = info_of (self)->sections;
  guint n_left = gtk_drop_down_get_selected (choice) + (self->wanted.format != QUO_EVIDENCE_SPANS);

  for (self->wanted.section = 0; n_left > 0 && self->wanted.section < sections->len;)
    n_left -= sections->pdata[self->wanted.section++] != NULL;
  self->wanted.is_judged = FALSE;
  read_soon (self, 0);
}

static void
on_lanes (GtkDropDown *choice, GParamSpec *pspec, QuoEvidencePanel *self)
{
  self->wanted.lanes = (QuoLanes) gtk_drop_down_get_selected (choice);
  read_soon (self, self->wanted.resume);
}

static void
on_skew (GtkDropDown *choice, GParamSpec *pspec, QuoEvidencePanel *self)
{
  self->wanted.keeps_skew = gtk_drop_down_get_selected (choice) == 1;
  read_soon (self, self->wanted.resume);
}

static void
on_first (QuoEvidencePanel *self)
{
  self->wanted.is_judged = FALSE;
  read_soon (self, 0);
}

static void
on_previous (QuoEvidencePanel *self)
{
  read_soon (self, g_array_index (self->starts, gint64, self->starts->len - 2));
}

static void
on_next (QuoEvidencePanel *self)
{
  read_soon (self, info_of (self)->resume);
}

static void
on_judge (QuoEvidencePanel *self)
{
  self->wanted.is_judged = TRUE;
  if (self->wanted.format == QUO_EVIDENCE_SPANS)
    self->wanted.section = 0;
  read_soon (self, 0);
}

static void
add_choice (QuoEvidencePanel *self,
            const char *name,
            GtkStringList *items,
            guint selected,
            GCallback chosen)
{
  GtkWidget *choice = gtk_drop_down_new (G_LIST_MODEL (items), NULL);
  g_autoptr (GtkListItemFactory) shortened = quo_short_names_new ();

  /* A long name must not widen the sidebar, but the list has room for it. */
  gtk_drop_down_set_list_factory (GTK_DROP_DOWN (choice),
                                  gtk_drop_down_get_factory (GTK_DROP_DOWN (choice)));
  gtk_drop_down_set_factory (GTK_DROP_DOWN (choice), shortened);
  gtk_drop_down_set_selected (GTK_DROP_DOWN (choice), selected);
  quo_set_choice (GTK_DROP_DOWN (choice), name);
  g_signal_connect (choice, "notify::selected", chosen, self);
  quo_box_add (self->facts, quo_label_new (name, "muted"));
  quo_box_add (self->facts, choice);
}

static void
add_sections (QuoEvidencePanel *self, const QuoEvidenceInfo *info)
{
  gboolean has_all = info->options.format == QUO_EVIDENCE_SPANS;
  GtkStringList *items = gtk_string_list_new (NULL);
  guint selected = 0;

  if (has_all)
    gtk_string_list_append (items, _ ("All traces"));
  for (guint i = 0; i < info->sections->len; i++)
    {
      if (info->sections->pdata[i] == NULL)
        continue;
      if (i + 1 == info->options.section)
        selected = g_list_model_get_n_items (G_LIST_MODEL (items));

      g_autofree char *name
        = has_all ? quo_trace_summary_describe (quo_evidence_traces (info)->pdata[i], 18)
                  : quo_shorten_text (info->sections->pdata[i], info->text != NULL ? 28 : 18);

      gtk_string_list_take (items, quo_run_n_repetitions (run_of (self)) > 0
                                     ? g_steal_pointer (&name)
                                     : g_strdup_printf ("%u  %s", i + 1, name));
    }
  add_choice (self, _ ("Section of the file"), items, selected,
              G_CALLBACK (on_section));
}

static void
add_button (QuoEvidencePanel *self, const char *label, GCallback clicked)
{
  g_signal_connect_swapped (quo_box_add (self->facts, quo_button_new (label, NULL)),
                            "clicked", clicked, self);
}

static void
add_stretch_buttons (QuoEvidencePanel *self, const QuoEvidenceInfo *info)
{
  guint n_before = 0;

  while (n_before < self->starts->len
         && g_array_index (self->starts, gint64, n_before) < info->options.resume)
    n_before++;
  g_array_set_size (self->starts, n_before);
  g_array_append_val (self->starts, info->options.resume);

  if (info->resume > 0)
    add_button (self, _ ("Next Chunk"), G_CALLBACK (on_next));
  if (n_before > 1)
    add_button (self, _ ("Previous Chunk"), G_CALLBACK (on_previous));
  if (info->options.resume > 0 || info->options.is_judged)
    add_button (self, _ ("First Chunk"), G_CALLBACK (on_first));
  if (info->n_kept < info->n_records && !info->options.is_judged
      && info->options.format != QUO_EVIDENCE_TLC)
    add_button (self, _ ("Check the Whole File"), G_CALLBACK (on_judge));
}

static void
show_text (QuoEvidencePanel *self, gboolean has_text)
{
  if (!has_text && self->text != NULL)
    gtk_box_remove (GTK_BOX (self), g_steal_pointer (&self->text));
  if (!has_text || self->text != NULL)
    return;
  self->text = quo_box_add (GTK_WIDGET (self), quo_cluster_text_new (self->document));
  gtk_widget_set_size_request (self->text, -1, 240);
  gtk_widget_set_vexpand (self->text, TRUE);
}

/* In an article the diagram may be far down. A cursor that is in it stays. */
static void
go_to_diagram (QuoEvidencePanel *self, const QuoEvidenceInfo *info)
{
  /* A diagram in a block quote has lost its markers, and is not found. */
  const char *found = strstr (info->text, info->diagram);
  glong start = found != NULL ? g_utf8_pointer_to_offset (info->text, found) : 0;

  if (found == NULL)
    return;
  quo_cluster_text_show (QUO_CLUSTER_TEXT (self->text), (int) start,
                         (int) (start + g_utf8_strlen (info->diagram, -1)));
}

/* Every recording has several remarks about the method, which would displace the verdicts. */
static void
add_remarks (QuoEvidencePanel *self, const QuoEvidenceInfo *info)
{
  GtkWidget *box = self->facts;
  QuoRun *run = run_of (self);
  guint n = info->remarks->len;

  if (quo_run_database (run, NULL) != NULL && n > 0)
    {
      g_autofree char *title = g_strdup_printf (ngettext ("%u remark", "%u remarks", n), n);

      box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 8);
      /* The remark about an interruption qualifies the verdicts. */
      quo_box_add (self->facts, g_object_new (GTK_TYPE_EXPANDER, "label", title, "child", box,
                                              "expanded", quo_run_is_interrupted (run), NULL));
    }
  for (guint i = 0; i < n; i++)
    quo_box_add (box, quo_paragraph_new (info->remarks->pdata[i], NULL));
}

static void
make_facts (QuoEvidencePanel *self)
{
  const char *lanes[] = { _ ("Automatic"), _ ("One lane per span"),
                          _ ("One lane per service"), NULL };
  const char *skews[] = { _ ("Correct"), _ ("Do not correct"), NULL };
  const QuoEvidenceInfo *info = info_of (self);

  g_clear_handle_id (&self->source, g_source_remove);
  quo_box_clear (self->facts);
  gtk_widget_set_visible (self->message, FALSE);
  gtk_widget_set_visible (GTK_WIDGET (self), info != NULL);
  show_text (self, info != NULL && info->text != NULL);
  if (info == NULL)
    return;

  self->wanted = info->options;
  quo_box_add (self->facts,
               quo_paragraph_new (quo_run_summary (quo_draft_content (QUO_DRAFT (self->document))),
                                  "heading"));
  if (info->text != NULL)
    go_to_diagram (self, info);
  if (info->sections->len > 1)
    add_sections (self, info);
  if (info->options.format == QUO_EVIDENCE_SPANS)
    add_choice (self, _ ("Lanes"), gtk_string_list_new (lanes), info->options.lanes,
                G_CALLBACK (on_lanes));
  if (info->options.format == QUO_EVIDENCE_SPANS)
    add_choice (self, _ ("Clock skew"), gtk_string_list_new (skews), info->options.keeps_skew,
                G_CALLBACK (on_skew));
  if (info->options.format == QUO_EVIDENCE_SHIVIZ)
    quo_box_add (self->facts, quo_log_form_new (self->document, info->path, &info->options));
  add_remarks (self, info);
  add_stretch_buttons (self, info);
}

/* The focus goes to the first control of the kind that had it. */
static void
fill (QuoEvidencePanel *self)
{
  GtkWidget *focus = quo_child_with_focus (self->facts);
  GType kind = focus != NULL ? G_OBJECT_TYPE (focus) : G_TYPE_NONE;

  if (focus != NULL)
    gtk_root_set_focus (gtk_widget_get_root (focus), NULL);
  make_facts (self);
  focus = gtk_widget_get_first_child (self->facts);
  while (focus != NULL && G_OBJECT_TYPE (focus) != kind)
    focus = gtk_widget_get_next_sibling (focus);
  if (focus != NULL)
    gtk_widget_child_focus (focus, GTK_DIR_TAB_FORWARD);
}

static void
quo_evidence_panel_dispose (GObject *object)
{
  QuoEvidencePanel *self = QUO_EVIDENCE_PANEL (object);

  g_clear_handle_id (&self->source, g_source_remove);
  g_clear_object (&self->document);
  g_clear_pointer (&self->starts, g_array_unref);
  G_OBJECT_CLASS (quo_evidence_panel_parent_class)->dispose (object);
}

static void
quo_evidence_panel_class_init (QuoEvidencePanelClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_evidence_panel_dispose;
}

static void
quo_evidence_panel_init (QuoEvidencePanel *self)
{
  self->starts = g_array_new (FALSE, FALSE, sizeof (gint64));
  self->facts = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_VERTICAL, 8));
  self->message = quo_box_add (GTK_WIDGET (self), quo_paragraph_new ("", "tone-bad"));
}

/**
 * quo_evidence_panel_new:
 * @document: what is shown
 *
 * Returns: (transfer floating): a panel that is visible only while evidence is open
 */
GtkWidget *
quo_evidence_panel_new (QuoDocument *document)
{
  QuoEvidencePanel *self
    = g_object_new (QUO_TYPE_EVIDENCE_PANEL, "orientation", GTK_ORIENTATION_VERTICAL,
                    "spacing", 8, "margin-bottom", 8, NULL);

  self->document = g_object_ref (document);
  g_signal_connect_object (document, "notify::scenario", G_CALLBACK (fill), self,
                           G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  fill (self);
  return GTK_WIDGET (self);
}

/**
 * quo_evidence_panel_settle:
 *
 * Applies what was typed into the text of a diagram, so that it is saved or asked about.
 *
 * Returns: %FALSE when it has a mistake, which the panel then shows
 */
gboolean
quo_evidence_panel_settle (QuoEvidencePanel *self)
{
  g_return_val_if_fail (QUO_IS_EVIDENCE_PANEL (self), TRUE);
  return self->text == NULL || quo_cluster_text_apply (QUO_CLUSTER_TEXT (self->text));
}
