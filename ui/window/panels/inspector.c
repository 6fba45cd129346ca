/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/panels/inspector.h"

#include "diagram/diagram.h"
#include "diagram/shared/style/palette.h"
#include "document/language.h"
#include "document/pending.h"
#include "document/preview.h"
#include "run/index.h"
#include "trace/text/describe.h"
#include "widget/cells.h"
#include "canvas/clock-text.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "canvas/menus/thing-menu.h"
#include "window/panels/inspector-private.h"
#include "window/panels/json-tree.h"
#include "window/panels/menu-buttons.h"

/* While time is played the values change as often as a person can read them. */
#define UPDATE_EVERY_US 80000
/* A popover offers this many actions; the context menu has all. */
#define POPOVER_ACTIONS 4
#define POPOVER_WIDTH  290
#define POPOVER_HEIGHT 420
#define POPOVER_CHARS  30
#define KEY_CHARS      22
/* The end of a log is what changes; this many entries of it are shown. */
#define LOG_CELLS_MAX 12

G_DEFINE_FINAL_TYPE (QuoInspector, quo_inspector, GTK_TYPE_WIDGET)

/* Returns the next line for reuse, or NULL if it is of another kind. */
static GtkWidget *
take_line (QuoInspector *self, const char *kind)
{
  GtkWidget *line = self->cursor;

  if (line == NULL || g_strcmp0 (gtk_widget_get_name (line), kind) != 0)
    return NULL;
  self->cursor = gtk_widget_get_next_sibling (line);
  return line;
}

static void
put_line (QuoInspector *self, const char *kind, GtkWidget *line)
{
  gtk_widget_set_name (line, kind);
  if (self->cursor != NULL)
    gtk_box_insert_child_after (self->lines, line,
                                gtk_widget_get_prev_sibling (self->cursor));
  else
    gtk_box_append (self->lines, line);
}

static gboolean
is_in_popover (QuoInspector *self)
{
  return GTK_IS_POPOVER (gtk_widget_get_native (GTK_WIDGET (self)));
}

static GtkWidget *
make_label (double xalign)
{
  GtkWidget *label = gtk_label_new (NULL);

  gtk_label_set_xalign (GTK_LABEL (label), xalign);
  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);
  return label;
}

static void
set_tone (GtkWidget *widget, const char *css_class)
{
  static const char *const tones[]
    = { "tone-bad", "tone-good", "tone-warn", "muted" };

  for (guint i = 0; i < G_N_ELEMENTS (tones); i++)
    quo_set_css_class (widget, tones[i], g_strcmp0 (tones[i], css_class) == 0);
}

void
quo_inspector_begin (QuoInspector *self)
{
  self->cursor = gtk_widget_get_first_child (GTK_WIDGET (self->lines));
}

static gboolean
on_tip (GtkWidget *widget, int x, int y, gboolean is_keyboard, GtkTooltip *tooltip)
{
  const char *text = g_object_get_data (G_OBJECT (widget), "quo-tip");

  gtk_tooltip_set_text (tooltip, text);
  return text != NULL && *text != '\0';
}

/* gtk_widget_set_tooltip_text () asks the display where the pointer is, each time. */
static void
set_tip (GtkWidget *widget, const char *text)
{
  if (!gtk_widget_get_has_tooltip (widget))
    g_signal_connect (widget, "query-tooltip", G_CALLBACK (on_tip), NULL);
  gtk_widget_set_has_tooltip (widget, TRUE);
  g_object_set_data_full (G_OBJECT (widget), "quo-tip", g_strdup (text), g_free);
}

void
quo_inspector_field (QuoInspector *self,
                     const char *name,
                     const char *value,
                     const char *hint,
                     const char *css_class)
{
  GtkWidget *line = take_line (self, "field");
  GtkWidget *key = NULL;
  GtkWidget *label = NULL;

  if (line == NULL)
    {
      line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12);
      key = make_label (0);
      label = make_label (1);
      gtk_widget_add_css_class (line, "fact");
      gtk_widget_add_css_class (key, "muted");
      gtk_widget_set_hexpand (label, TRUE);
      /* The value asks for no width, so the column keeps its own. */
      gtk_label_set_max_width_chars (GTK_LABEL (label), 1);
      gtk_label_set_max_width_chars (GTK_LABEL (key), KEY_CHARS);
      gtk_box_append (GTK_BOX (line), key);
      gtk_box_append (GTK_BOX (line), label);
      put_line (self, "field", line);
    }
  key = gtk_widget_get_first_child (line);
  label = gtk_widget_get_next_sibling (key);
  gtk_label_set_text (GTK_LABEL (key), name);
  gtk_label_set_text (GTK_LABEL (label), value);
  hint = hint != NULL ? _ (hint) : "";
  set_tip (key, hint);
  gtk_accessible_update_property (GTK_ACCESSIBLE (key),
                                  GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, hint, -1);
  set_tip (label, value);
  set_tone (label, css_class);
  quo_set_css_class (line, "alarm", g_strcmp0 (css_class, "tone-bad") == 0);
}

void
quo_inspector_json (QuoInspector *self, const char *json)
{
  GtkWidget *line = take_line (self, "json");

  if (line == NULL)
    {
      line = quo_json_tree_new ();
      put_line (self, "json", line);
    }
  quo_json_tree_set (line, json);
}

void
quo_inspector_heading (QuoInspector *self, const char *text)
{
  GtkWidget *line = take_line (self, "heading");

  if (line == NULL)
    {
      line = make_label (0);
      gtk_label_set_max_width_chars (GTK_LABEL (line), 1);
      gtk_widget_add_css_class (line, "caption-heading");
      put_line (self, "heading", line);
    }
  gtk_label_set_text (GTK_LABEL (line), text);
}

void
quo_inspector_text (QuoInspector *self, const char *text, const char *css_class)
{
  GtkWidget *line = take_line (self, "text");

  if (line == NULL)
    {
      line = make_label (0);
      /* A popover is as tall as its texts are at this width. */
      gtk_label_set_max_width_chars (GTK_LABEL (line), is_in_popover (self) ? POPOVER_CHARS : 1);
      quo_label_wrap (line, 4);
      gtk_label_set_selectable (GTK_LABEL (line), TRUE);
      /* Else the label takes the focus from the diagram when it is made. */
      gtk_widget_set_focusable (line, FALSE);
      put_line (self, "text", line);
    }
  gtk_label_set_text (GTK_LABEL (line), text);
  set_tone (line, css_class);
}

static void
on_link (GtkButton *button, QuoInspector *self)
{
  quo_document_go_to_event (self->document, GPOINTER_TO_UINT (g_object_get_data (
                                              G_OBJECT (button), "quo-event")));
}

void
quo_inspector_link (QuoInspector *self, const char *text, guint32 event)
{
  GtkWidget *line = take_line (self, "link");

  if (line == NULL)
    {
      GtkWidget *label = make_label (0);

      line = gtk_button_new ();
      gtk_label_set_max_width_chars (GTK_LABEL (label), 1);
      quo_label_wrap (label, 3);
      gtk_button_set_child (GTK_BUTTON (line), label);
      gtk_button_set_has_frame (GTK_BUTTON (line), FALSE);
      gtk_widget_add_css_class (line, "link-button");
      g_signal_connect (line, "clicked", G_CALLBACK (on_link), self);
      put_line (self, "link", line);
    }
  gtk_label_set_text (GTK_LABEL (gtk_button_get_child (GTK_BUTTON (line))),
                      text);
  quo_set_name (line, text);
  set_tip (line, text);
  g_object_set_data (G_OBJECT (line), "quo-event", GSIZE_TO_POINTER (event));
}

/* Describes a log entry by its term or ballot and its command. Other columns appear only
 * if it has no command. */
static void
describe_row (QuoRun *run,
              const QuoFieldSpec *spec,
              const gint64 *columns,
              GString *note,
              GString *text,
              guint *ret_tint)
{
  QuoTrace *trace = quo_run_trace (run);
  guint n_columns = quo_columns_count (spec->columns, QUO_MAX_COLUMNS);
  gboolean has_note = FALSE;
  gboolean has_name = FALSE;

  *ret_tint = 0;
  for (guint i = 0; i < n_columns; i++)
    has_name = has_name || spec->columns[i].type == QUO_TYPE_NAME;
  for (guint i = 0; i < n_columns; i++)
    {
      const QuoColumn *column = &spec->columns[i];

      if (column->type == QUO_TYPE_INT && !has_note)
        {
          has_note = TRUE;
          g_string_append_c (note, column->id[0]);
          quo_describe_label (trace, column, columns[i], note);
          *ret_tint
            = quo_palette_term_tint (quo_trace_index_palette (quo_run_index (run)), columns[i]);
          continue;
        }
      if (has_name && (column->type != QUO_TYPE_NAME || text->len > 0))
        continue;
      if (text->len > 0)
        g_string_append_c (text, ' ');
      quo_describe_label (trace, column, columns[i], text);
    }
}

void
quo_inspector_log (QuoInspector *self,
                   QuoReplay *replay,
                   guint node,
                   guint field)
{
  QuoTrace *trace = quo_replay_trace (replay);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  const QuoTable *table = quo_replay_table (replay, node, field);
  int commit = quo_declaration_find_use (declaration, QUO_USE_COMMIT);
  gint64 committed
    = commit >= 0 ? quo_replay_scalar (replay, node, commit) : G_MAXINT64;
  guint n_rows = table != NULL ? quo_table_n_rows (table) : 0;
  guint first = n_rows > LOG_CELLS_MAX ? n_rows - LOG_CELLS_MAX : 0;
  GtkWidget *line = take_line (self, "log");

  if (line == NULL)
    {
      line = quo_cells_new (self->theme);
      put_line (self, "log", line);
    }
  quo_cells_clear (QUO_CELLS (line));
  for (guint i = first; i < n_rows; i++)
    {
      gint64 key = 0;
      const gint64 *columns = quo_table_nth (table, i, &key);
      g_autoptr (GString) note = g_string_new (NULL);
      g_autoptr (GString) text = g_string_new (NULL);
      g_autofree char *place = g_strdup_printf ("%" G_GINT64_FORMAT, key);
      guint tint = 0;

      describe_row (quo_document_run (self->document),
                    &declaration->fields[field], columns, note, text,
                    &tint);
      quo_cells_add (QUO_CELLS (line), place, note->str, text->str, tint,
                     key <= committed);
    }
}

void
quo_inspector_end (QuoInspector *self)
{
  while (self->cursor != NULL)
    {
      GtkWidget *next = gtk_widget_get_next_sibling (self->cursor);

      gtk_box_remove (self->lines, self->cursor);
      self->cursor = next;
    }
}

/* The reasons are cached, because the inspector is filled many times a second. */
GPtrArray *
quo_inspector_reasons (QuoInspector *self, QuoRun *run, guint32 event)
{
  if (self->reasons != NULL && self->reasons_trace == quo_run_trace (run)
      && self->reasons_event == event)
    return self->reasons;
  g_clear_pointer (&self->reasons, g_ptr_array_unref);
  self->reasons = quo_run_why (run, event);
  self->reasons_trace = quo_run_trace (run);
  self->reasons_event = event;
  return self->reasons;
}

static void
on_run (QuoInspector *self)
{
  g_clear_pointer (&self->reasons, g_ptr_array_unref);
}

/* A popover has the first items of the context menu. Roles and transitions have none. */
static void
fill_actions (QuoInspector *self)
{
  guint64 thing = quo_document_selection (self->document);
  gboolean has_actions = quo_document_run (self->document) != NULL && thing != 0
                         && quo_thing_kind (thing) != QUO_THING_ROLE
                         && quo_thing_kind (thing) != QUO_THING_TRANSITION;
  g_autoptr (GMenuModel) menu = has_actions ? quo_thing_menu_new (self->document, thing) : NULL;

  quo_menu_buttons_fill (self->actions, menu, POPOVER_ACTIONS);
}

/* Only a scenario can be edited. */
static const char *
hint_text (QuoDocument *document)
{
  if (quo_document_scenario (document) == NULL)
    return _ ("Click a node, message or event to inspect it. Shift-click another to compare the "
              "two.");
  return _ ("Click a node, message or event to inspect it. Shift-click another to compare the two. "
            "Shift-drag around nodes to partition them from the rest.");
}

static void
update (QuoInspector *self)
{
  QUO_IN_DOCUMENT_LANGUAGE (self->document);
  guint64 thing = quo_document_selection (self->document);
  QuoRun *run = quo_document_run (self->document);
  gboolean has_trace = run != NULL && quo_run_trace (run) != NULL;
  gboolean is_operation = run != NULL && quo_thing_kind (thing) == QUO_THING_OPERATION;
  gboolean is_empty = !is_operation && (thing == 0 || !has_trace);
  /* Unlike a node's state, an event or an operation does not belong to the current time. */
  gboolean has_own_time = is_operation || quo_thing_kind (thing) == QUO_THING_EVENT;
  QuoTime time = quo_document_time (self->document);
  g_autofree char *now
    = quo_clock_text_running (quo_document_run (self->document), time, FALSE);
  g_autofree char *when = g_strdup_printf (_ ("at %s"), now);
  g_autofree char *title = !has_trace ? g_strdup (_ ("Nothing selected"))
                           : is_empty ? g_strdup (_ ("Nodes"))
                           : quo_inspector_hides_event (self, thing)
                             ? g_strdup (_ ("Future event"))
                             : quo_thing_title (self->document, thing);

  self->updated_us = g_get_monotonic_time ();
  gtk_label_set_text (self->title, title);
  gtk_label_set_text (self->when, has_trace && !has_own_time ? when : "");
  gtk_label_set_text (GTK_LABEL (self->hint), hint_text (self->document));
  gtk_widget_set_visible (GTK_WIDGET (self->hint), is_empty);
  quo_inspector_begin (self);
  if (is_operation)
    gtk_label_set_text (self->title, quo_inspector_fill_operation (self, quo_run_history (run),
                                                                   quo_thing_index (thing)));
  else if (has_trace)
    {
      if (is_empty)
        quo_inspector_fill_overview (self);
      else
        quo_inspector_fill (self);
    }
  quo_inspector_end (self);
  if (self->actions != NULL)
    fill_actions (self);
}

static gboolean
is_active (QuoInspector *self)
{
  return gtk_widget_get_mapped (GTK_WIDGET (self)) && !quo_document_is_previewing (self->document);
}

static void
on_changed (QuoInspector *self)
{
  if (is_active (self))
    update (self);
}

static gboolean
on_update_due (gpointer user_data)
{
  QuoInspector *self = user_data;

  self->update_source = 0;
  on_changed (self);
  return G_SOURCE_REMOVE;
}

static void
on_time (QuoInspector *self)
{
  gint64 passed_us = g_get_monotonic_time () - self->updated_us;

  if (self->update_source != 0 || !is_active (self))
    return;
  if (passed_us >= UPDATE_EVERY_US)
    update (self);
  else
    self->update_source
      = quo_pending_add_timeout ((UPDATE_EVERY_US - passed_us) / 1000 + 1, on_update_due, self);
}

static void
quo_inspector_dispose (GObject *object)
{
  QuoInspector *self = QUO_INSPECTOR (object);

  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  g_clear_object (&self->document);
  g_clear_handle_id (&self->update_source, g_source_remove);
  g_clear_pointer (&self->reasons, g_ptr_array_unref);
  g_clear_pointer (&self->column, gtk_widget_unparent);
  G_OBJECT_CLASS (quo_inspector_parent_class)->dispose (object);
}

static void
quo_inspector_class_init (QuoInspectorClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_inspector_dispose;
  gtk_widget_class_set_template_from_resource (
    widget_class, "/io/github/quorate/Quorate/panels/inspector.ui");
  gtk_widget_class_bind_template_child (widget_class, QuoInspector, column);
  gtk_widget_class_bind_template_child (widget_class, QuoInspector, title);
  gtk_widget_class_bind_template_child (widget_class, QuoInspector, when);
  gtk_widget_class_bind_template_child (widget_class, QuoInspector, hint);
  gtk_widget_class_bind_template_child (widget_class, QuoInspector, lines);
  gtk_widget_class_set_css_name (widget_class, "inspector");
}

static void
quo_inspector_init (QuoInspector *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
}

/**
 * quo_inspector_set_document:
 * @document: whose selection is shown; to be called once
 */
void
quo_inspector_set_document (QuoInspector *self, QuoDocument *document)
{
  g_return_if_fail (QUO_IS_INSPECTOR (self));
  g_return_if_fail (self->document == NULL);

  self->document = g_object_ref (document);
  g_signal_connect_swapped (document, "notify::time", G_CALLBACK (on_time),
                            self);
  g_signal_connect_swapped (document, "notify::run", G_CALLBACK (on_run), self);
  g_signal_connect_swapped (document, "notify::run", G_CALLBACK (on_changed), self);
  g_signal_connect_swapped (document, "notify::selection", G_CALLBACK (on_changed),
                            self);
  g_signal_connect_swapped (document, "notify::second-selection",
                            G_CALLBACK (on_changed), self);
  g_signal_connect_swapped (document, "preview", G_CALLBACK (on_changed), self);
  g_signal_connect_after (self, "map", G_CALLBACK (on_changed), NULL);
  update (self);
}

/**
 * quo_inspector_popover_new:
 * @document: whose selection is shown
 * @theme: what logs are painted with
 * @hides_future: whether to leave out what happens after the current time
 *
 * Returns: (transfer floating): an inspector with the actions first. It closes after an edit.
 */
GtkPopover *
quo_inspector_popover_new (QuoDocument *document, QuoThemeKind theme, gboolean hides_future)
{
  QuoInspector *self = g_object_new (QUO_TYPE_INSPECTOR, NULL);
  GtkWidget *scroller
    = g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", self, "width-request", POPOVER_WIDTH,
                    "propagate-natural-height", TRUE, "max-content-height", POPOVER_HEIGHT,
                    "hscrollbar-policy", GTK_POLICY_NEVER, NULL);
  GtkPopover *popover = g_object_new (GTK_TYPE_POPOVER, "child", scroller, NULL);

  self->theme = theme;
  self->hides_future = hides_future;
  self->actions = quo_menu_buttons_new ();
  gtk_box_insert_child_after (GTK_BOX (self->column), self->actions, GTK_WIDGET (self->hint));
  quo_inspector_set_document (self, document);
  /* The title takes the focus, so that a second Enter does not inject a fault. */
  gtk_label_set_selectable (self->title, TRUE);
  gtk_widget_add_css_class (GTK_WIDGET (popover), "details");
  quo_set_name (GTK_WIDGET (popover), _ ("Details"));
  g_signal_connect_object (document, "notify::scenario", G_CALLBACK (gtk_popover_popdown), popover,
                           G_CONNECT_SWAPPED);
  return popover;
}

/**
 * quo_inspector_set_theme:
 * @theme: what logs are painted with
 */
void
quo_inspector_set_theme (QuoInspector *self, QuoThemeKind theme)
{
  g_return_if_fail (QUO_IS_INSPECTOR (self));

  if (self->theme == theme)
    return;
  self->theme = theme;
  /* The cells are made anew, in the new colours. */
  quo_inspector_begin (self);
  quo_inspector_end (self);
  if (self->document != NULL)
    update (self);
}
