/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/check-list.h"

#include "answer/observe/checks.h"
#include "answer/wording/outcome-text.h"
#include "base/each.h"
#include "check/explanation.h"
#include "contract/display-names.h"
#include "document/answer.h"
#include "document/language.h"
#include "document/preview.h"
#include "history/classroom/classroom.h"
#include "history/data-type.h"
#include "run/exercised.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"

/* A group has the last of its members' marks. */
typedef enum
{
  MARK_NONE,
  MARK_HOLDS,
  MARK_UNDECIDED,
  MARK_VIOLATED
} Mark;

typedef enum
{
  KIND_OUTCOME,
  KIND_MODEL,
  KIND_INVARIANT,
  KIND_EXPECTATION
} Kind;

typedef struct
{
  Kind kind;
  Mark mark;
  char *name;
  char *detail;
  int model; /* that it is about, or -1 */
  guint32 event;
  gboolean is_main;
} Item;

/* In the order of the list. The members of a group without a title have a row each. */
static const struct
{
  const char *title;
  Kind kind;
  int first, last; /* models */
} groups[] = {
  { NULL, KIND_OUTCOME, -1, QUO_N_MODELS },
  { NULL, KIND_MODEL, QUO_MODEL_STRICT_SERIALIZABLE, QUO_MODEL_SNAPSHOT_ISOLATION },
  { N_ ("Other isolation levels"), KIND_MODEL, QUO_MODEL_REPEATABLE_READ,
    QUO_MODEL_READ_UNCOMMITTED },
  { N_ ("Strong session"), KIND_MODEL, QUO_MODEL_SESSION_SERIALIZABLE, QUO_N_MODELS },
  { NULL, KIND_MODEL, QUO_MODEL_LINEARIZABLE, QUO_MODEL_SEQUENTIAL },
  { N_ ("Causal models"), KIND_MODEL, QUO_MODEL_CAUSAL_MEMORY, QUO_MODEL_PRAM },
  { N_ ("Session guarantees"), KIND_MODEL, QUO_MODEL_READ_YOUR_WRITES,
    QUO_MODEL_WRITES_FOLLOW_READS },
  { N_ ("Bounded staleness"), KIND_MODEL, QUO_MODEL_BOUNDED_TIME, QUO_MODEL_BOUNDED_VERSIONS },
  { NULL, KIND_MODEL, QUO_MODEL_EVENTUAL, QUO_MODEL_EVENTUAL },
  { N_ ("Invariants"), KIND_INVARIANT, -1, QUO_N_MODELS },
  { N_ ("Expectations"), KIND_EXPECTATION, -1, QUO_N_MODELS },
};

/* The index of a row: an item, or this bit and a group. */
#define GROUP_ROW (1U << 30)

struct _QuoCheckList
{
  GtkBox parent_instance;

  GtkListBox *list;
  QuoDocument *document;
  QuoAnswerAspect aspect;
  GArray *items;
  gboolean is_pending;
  guint toggled;     /* groups, a bit each */
  int selected;      /* model, or -1 */
  int failure;       /* the item that the canvas explains instead of a model, or -1 */
  gboolean is_fresh; /* the canvas explains the answer, because the user has chosen nothing else */
};

G_DEFINE_FINAL_TYPE (QuoCheckList, quo_check_list, GTK_TYPE_BOX)

static void
clear_item (gpointer data)
{
  g_free (((Item *) data)->name);
  g_free (((Item *) data)->detail);
}

static void
add_item (QuoCheckList *self, Kind kind, const QuoFinding *finding, const char *name)
{
  /* An outcome is no check, and may be unwelcome, so it has no tick. */
  static const Mark marks[] = {
    [QUO_STANDING_HOLDS] = MARK_HOLDS,         [QUO_STANDING_VIOLATED] = MARK_VIOLATED,
    [QUO_STANDING_UNDECIDED] = MARK_UNDECIDED, [QUO_STANDING_UNEXERCISED] = MARK_NONE,
    [QUO_STANDING_HARM] = MARK_VIOLATED,       [QUO_STANDING_OUTCOME] = MARK_NONE,
  };
  Item item = { kind,
                marks[finding->standing],
                g_strdup (name),
                g_strdup (finding->sentence),
                finding->kind == &quo_kind_model ? quo_model_find (finding->subject) : -1,
                finding->event,
                finding == quo_document_answer (self->document)->main };

  if (kind == KIND_EXPECTATION && finding->is_expected && item.mark != MARK_NONE)
    item.mark = MARK_HOLDS;
  if (self->is_fresh && item.is_main && item.model < 0)
    self->failure = (int) self->items->len;
  g_array_append_val (self->items, item);
}

static gboolean
has_reads (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);

  for (guint32 i = 0; i < o->n; i++)
    if (o->kind[i] == QUO_OPERATION_TRANSACTION
        || quo_operation_is (o->kind[i], QUO_HAS_RESULT | QUO_IS_CONDITIONAL))
      return TRUE;
  return FALSE;
}

/* Whether the replicas' states decide the model, or the answer covers it, as it does on request. */
static gboolean
matters_without_reads (const QuoAnswer *answer, const QuoVerdict *verdict)
{
  quo_each (const QuoFinding, finding, answer->findings)
    if (finding->verdict != NULL
        && g_strcmp0 (finding->subject, quo_model_spec (verdict->model)->id) == 0)
      return TRUE;
  return verdict->kind == QUO_VERDICT_VIOLATED || !quo_verdict_needs_reads (verdict);
}

/* Returns the fact under which @finding is listed. Consistency stands in for one that is missing. */
static QuoAnswerAspect
find_aspect (const QuoAnswer *answer, const QuoFinding *finding)
{
  QuoAnswerAspect aspect = QUO_ASPECT_CONSISTENCY;

  if (quo_finding_is_about_service (finding))
    aspect = QUO_ASPECT_AVAILABILITY;
  else if (finding->kind->rank == QUO_CLASS_LIVENESS || finding->kind->rank == QUO_CLASS_PURPOSE)
    aspect = QUO_ASPECT_RECOVERY;
  return answer->facts[aspect].text != NULL ? aspect : QUO_ASPECT_CONSISTENCY;
}

/* Lists the findings of the fact, and the models that the run can test. */
static void
list_items (QuoCheckList *self, const QuoAnswer *answer)
{
  QuoRun *run = quo_document_run (self->document);
  QuoVerdicts *verdicts = quo_document_verdicts (self->document);
  g_autoptr (GArray) models = quo_findings_new ();
  gboolean has_models = self->aspect == QUO_ASPECT_CONSISTENCY && verdicts != NULL
                        && quo_history_operations (quo_run_history (run))->n > 0
                        && !quo_checker_replaces_models (quo_run_history (run));
  gboolean lists_all = has_models && has_reads (quo_run_history (run));

  g_array_set_size (self->items, 0);
  quo_each (const QuoFinding, finding, answer->findings)
    {
      if (find_aspect (answer, finding) != self->aspect)
        continue;
      if (finding->expectation >= 0 && (guint) finding->expectation < quo_run_n_outcomes (run))
        add_item (self, KIND_EXPECTATION, finding,
                  quo_run_outcome (run, (guint) finding->expectation)->text);
      if (finding->kind == &quo_kind_invariant)
        add_item (self, KIND_INVARIANT, finding, quo_display_name (finding->subject));
      else if (finding->kind != &quo_kind_model && finding->expectation < 0)
        add_item (self, KIND_OUTCOME, finding, finding->title);
    }
  for (QuoModel model = 0; has_models && model < QUO_N_MODELS; model++)
    if (quo_verdicts_get (verdicts, model) != NULL
        && (lists_all || matters_without_reads (answer, quo_verdicts_get (verdicts, model))))
      add_item (self, KIND_MODEL,
                quo_findings_add_verdict (models, run, quo_verdicts_get (verdicts, model), NULL),
                quo_model_noun (model));
}

static gboolean
is_in_group (const Item *item, guint group)
{
  return item->kind == groups[group].kind && item->model >= groups[group].first
         && item->model <= groups[group].last;
}

static const char *
name_mark (Kind kind, Mark mark)
{
  static const char *const words[][2] = { { N_ ("not exercised"), N_ ("not tested") },
                                          { N_ ("holds"), N_ ("met") },
                                          { N_ ("undecided"), N_ ("undecided") },
                                          { N_ ("violated"), N_ ("not met") } };

  return kind == KIND_OUTCOME ? "" : _ (words[mark][kind == KIND_EXPECTATION]);
}

static GtkWidget *
add_row (QuoCheckList *self, guint index, Mark mark, const char *name, const char *state)
{
  static const char *const signs[] = { "–", "✓", "?", "✗" };
  static const char *const tones[] = { "muted", "tone-good", "tone-warn", "tone-bad" };
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  GtkWidget *row = g_object_new (GTK_TYPE_LIST_BOX_ROW, "child", box, NULL);
  GtkWidget *sign = quo_label_new (signs[mark], tones[mark]);
  GtkWidget *word = quo_label_new (state, mark == MARK_VIOLATED ? "tone-bad" : "muted");

  gtk_widget_add_css_class (quo_box_add (box, sign), "sign");
  quo_label_wrap (quo_box_add (box, quo_paragraph_new (name, NULL)), 3);
  gtk_widget_add_css_class (quo_box_add (box, word), "small");
  gtk_accessible_update_property (GTK_ACCESSIBLE (row), GTK_ACCESSIBLE_PROPERTY_LABEL, name,
                                  GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, state, -1);
  quo_set_index (row, index);
  gtk_list_box_append (self->list, row);
  return row;
}

/* A group says how many of its members have the worst mark. */
/* An exercise asks about one causal model, which may hold although another is violated. */
static gboolean
is_group_open (QuoCheckList *self, guint group)
{
  QuoRun *run = quo_document_run (self->document);
  gboolean starts_open = groups[group].first == QUO_MODEL_CAUSAL_MEMORY && run != NULL
                         && quo_run_trace (run) == NULL
                         && quo_history_is_classroom (quo_run_history (run));

  return starts_open != ((self->toggled >> group & 1) != 0);
}

static void
add_group_row (QuoCheckList *self, guint group, Mark worst, guint n)
{
  gboolean is_open = is_group_open (self, group);
  g_autofree char *state = worst == MARK_HOLDS && groups[group].kind != KIND_EXPECTATION
                             ? g_strdup_printf (ngettext ("%u holds", "%u hold", n), n)
                             : g_strdup_printf ("%u %s", n, name_mark (groups[group].kind, worst));
  GtkWidget *row = add_row (self, GROUP_ROW | group, worst, _ (groups[group].title), state);

  quo_box_add (gtk_list_box_row_get_child (GTK_LIST_BOX_ROW (row)),
               g_object_new (GTK_TYPE_IMAGE, "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION,
                             "icon-name", is_open ? "pan-down-symbolic" : "pan-end-symbolic",
                             NULL));
  gtk_accessible_update_state (GTK_ACCESSIBLE (row), GTK_ACCESSIBLE_STATE_EXPANDED, is_open, -1);
}

/* A closed group still shows what the canvas explains. */
static void
add_group (QuoCheckList *self, guint group)
{
  GArray *items = self->items;
  guint counts[MARK_VIOLATED + 1] = { 0 };
  Mark worst = MARK_NONE;
  gboolean is_open = groups[group].title == NULL || is_group_open (self, group);

  quo_each (const Item, item, items)
    if (is_in_group (item, group))
      {
        counts[item->mark]++;
        worst = MAX (worst, item->mark);
      }
  if (groups[group].title != NULL && counts[worst] > 0)
    add_group_row (self, group, worst, counts[worst]);
  for (guint i = 0; i < items->len; i++)
    {
      const Item *item = &g_array_index (items, Item, i);
      gboolean is_selected = self->failure >= 0
                               ? (int) i == self->failure
                               : item->kind == KIND_MODEL && item->model == self->selected;

      if (!is_in_group (item, group) || (!is_open && !is_selected))
        continue;

      GtkWidget *row
        = add_row (self, i, item->mark, item->name, name_mark (item->kind, item->mark));

      gtk_widget_set_tooltip_text (row, item->detail);
      quo_wrap_tooltip (row);
      quo_set_css_class (row, "member", groups[group].title != NULL);
      quo_set_css_class (row, "chosen", is_selected);
    }
}

/* A deeper answer may reorder the items, so the chosen one is found again by its name. */
static void
relist_items (QuoCheckList *self, const QuoAnswer *answer)
{
  gboolean has_choice = !self->is_fresh && self->failure >= 0;
  Item chosen = has_choice ? g_array_index (self->items, Item, self->failure) : (Item){ 0 };
  g_autofree char *name = g_strdup (chosen.name);

  self->failure = -1;
  list_items (self, answer);
  for (guint i = 0; has_choice && i < self->items->len; i++)
    {
      const Item *item = &g_array_index (self->items, Item, i);

      if (item->kind == chosen.kind && item->event == chosen.event
          && g_strcmp0 (item->name, name) == 0)
        self->failure = (int) i;
    }
}

static void
fill (QuoCheckList *self)
{
  QUO_IN_DOCUMENT_LANGUAGE (self->document);
  const QuoVerdict *verdict = quo_document_verdict (self->document);
  GtkWidget *focus = quo_child_with_focus (GTK_WIDGET (self->list));
  guint focused = focus != NULL ? quo_get_index (focus) : G_MAXUINT;
  const QuoAnswer *answer = quo_document_answer (self->document);

  if (!gtk_widget_get_mapped (GTK_WIDGET (self)) || quo_document_is_previewing (self->document))
    return;
  /* Outdated rows keep their room, so that the buttons below stay under the pointer. */
  gtk_widget_set_opacity (GTK_WIDGET (self->list), answer == NULL ? 0 : 1);
  self->is_pending = answer == NULL;
  if (answer == NULL)
    return;
  relist_items (self, answer);
  self->selected = verdict != NULL ? (int) verdict->model : -1;
  if (focus != NULL)
    gtk_root_set_focus (gtk_widget_get_root (focus), NULL);
  quo_box_clear (GTK_WIDGET (self->list));
  for (guint group = 0; group < G_N_ELEMENTS (groups); group++)
    add_group (self, group);
  for (GtkWidget *row = gtk_widget_get_first_child (GTK_WIDGET (self->list)); row != NULL;
       row = gtk_widget_get_next_sibling (row))
    if (quo_get_index (row) == focused)
      gtk_widget_grab_focus (row);
}

static void
choose (QuoCheckList *self, int failure)
{
  self->is_fresh = FALSE;
  self->failure = failure;
  fill (self);
}

static void
on_model (QuoCheckList *self)
{
  if (quo_document_asked_model (self->document) >= 0)
    choose (self, -1);
  else
    fill (self);
}

static void
refresh (QuoCheckList *self)
{
  self->is_fresh = TRUE;
  fill (self);
}

static void
on_activated (QuoCheckList *self, GtkListBoxRow *row)
{
  guint index = quo_get_index (row);

  if (self->is_pending)
    return;
  if ((index & GROUP_ROW) != 0)
    {
      self->toggled ^= 1U << (index & ~GROUP_ROW);
      fill (self);
      return;
    }

  Item item = g_array_index (self->items, Item, index);
  gboolean is_asked
    = item.kind == KIND_MODEL && item.model == quo_document_asked_model (self->document);

  if (item.model >= 0 && !is_asked)
    {
      quo_document_set_model (self->document, (guint) item.model + 1);
      quo_document_explain (self->document);
      gtk_widget_activate_action (GTK_WIDGET (self), "answer.show-model", NULL);
      choose (self, -1);
    }
  else if (item.is_main || is_asked
           || (item.kind == KIND_OUTCOME && quo_document_asked_model (self->document) >= 0))
    {
      quo_document_set_model (self->document, 0);
      gtk_widget_activate_action (GTK_WIDGET (self), "answer.show-answer", NULL);
      refresh (self);
    }
  else if (item.event != QUO_NO_EVENT)
    {
      gtk_widget_activate_action (GTK_WIDGET (self), "answer.show-event", "u", item.event);
      choose (self, (int) index);
    }
}

static void
quo_check_list_finalize (GObject *object)
{
  g_array_unref (QUO_CHECK_LIST (object)->items);
  g_clear_object (&QUO_CHECK_LIST (object)->document);
  G_OBJECT_CLASS (quo_check_list_parent_class)->finalize (object);
}

static void
quo_check_list_class_init (QuoCheckListClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_check_list_finalize;
}

static void
quo_check_list_init (QuoCheckList *self)
{
  self->items = g_array_new (FALSE, FALSE, sizeof (Item));
  g_array_set_clear_func (self->items, clear_item);
  self->list = g_object_new (GTK_TYPE_LIST_BOX, "selection-mode", GTK_SELECTION_NONE, "hexpand",
                             TRUE, "css-classes", (const char *[]){ "rows", NULL }, NULL);
  quo_set_name (quo_box_add (GTK_WIDGET (self), GTK_WIDGET (self->list)), _ ("This run"));
  g_signal_connect_swapped (self->list, "row-activated", G_CALLBACK (on_activated), self);
  g_signal_connect_after (self, "map", G_CALLBACK (refresh), NULL);
}

/* A row activates "answer.show-model", "answer.show-answer" or "answer.show-event". */
GtkWidget *
quo_check_list_new (QuoDocument *document, QuoAnswerAspect aspect)
{
  QuoCheckList *self = g_object_new (QUO_TYPE_CHECK_LIST, NULL);

  self->document = g_object_ref (document);
  self->aspect = aspect;
  g_signal_connect_object (document, "notify::answer", G_CALLBACK (fill), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "notify::model", G_CALLBACK (on_model), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (refresh), self,
                           G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  return GTK_WIDGET (self);
}
