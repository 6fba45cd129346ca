/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/editor/form-section.h"

#include "document/preview.h"
#include "document/selector.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/editor/distribution-field.h"
#include "window/editor/form-group.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Longer lists of names help nobody. */

struct _QuoFormSection
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkWidget *rows;
  GtkWidget *error_label;

  QuoDocument *document;
  QuoSectionSpec spec;
  char *signature;
  guint wanted; /* an item of the page to show, in a long list */
  guint refill; /* the source that makes the rows anew, or 0 */
};

G_DEFINE_FINAL_TYPE (QuoFormSection, quo_form_section, GTK_TYPE_WIDGET)

static QuoFormField *
find_field (GtkWidget *widget, const char *path)
{
  if (QUO_IS_FORM_FIELD (widget)
      && g_str_equal (quo_form_field_path (QUO_FORM_FIELD (widget)), path))
    return QUO_FORM_FIELD (widget);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    {
      QuoFormField *found = find_field (child, path);

      if (found != NULL)
        return found;
    }
  return NULL;
}

/* The path of the field that has the focus, or NULL. */
static char *
focused_path (QuoFormSection *self)
{
  GtkRoot *root = gtk_widget_get_root (GTK_WIDGET (self));
  GtkWidget *focus = root != NULL ? gtk_root_get_focus (root) : NULL;

  if (focus == NULL || !gtk_widget_is_ancestor (focus, self->rows))
    return NULL;

  GtkWidget *field = gtk_widget_get_ancestor (focus, QUO_TYPE_FORM_FIELD);

  return field != NULL ? g_strdup (quo_form_field_path (QUO_FORM_FIELD (field))) : NULL;
}

/* Returns the index of each widget on the way from the rows down to the focus. */
static GArray *
locate_focus (QuoFormSection *self)
{
  GArray *way = g_array_new (FALSE, FALSE, sizeof (guint));

  for (GtkWidget *at = quo_child_with_focus (self->rows); at != NULL;
       at = quo_child_with_focus (at))
    {
      guint index = 0;

      for (GtkWidget *earlier = at; (earlier = gtk_widget_get_prev_sibling (earlier)) != NULL;)
        index++;
      g_array_append_val (way, index);
    }
  return way;
}

/* Focuses the control that is nearest to the end of @way. */
static void
restore_focus (QuoFormSection *self, GArray *way)
{
  GtkWidget *at = self->rows;

  for (guint i = 0; i < way->len && gtk_widget_get_first_child (at) != NULL; i++)
    {
      at = gtk_widget_get_first_child (at);
      for (guint k = g_array_index (way, guint, i);
           k > 0 && gtk_widget_get_next_sibling (at) != NULL; k--)
        at = gtk_widget_get_next_sibling (at);
    }
  while (at != NULL
         && !(gtk_widget_get_mapped (at) && gtk_widget_child_focus (at, GTK_DIR_TAB_FORWARD)))
    at = gtk_widget_get_parent (at);
}

static void
refill (QuoFormSection *self)
{
  g_autofree char *focused = focused_path (self);
  g_autoptr (GArray) way = locate_focus (self);

  if (way->len > 0)
    gtk_root_set_focus (gtk_widget_get_root (self->rows), NULL);
  quo_box_clear (self->rows);
  self->spec.fill (self, self->spec.data);

  QuoFormField *field = focused != NULL ? find_field (self->rows, focused) : NULL;

  if (field != NULL)
    gtk_widget_child_focus (GTK_WIDGET (field), GTK_DIR_TAB_FORWARD);
  else if (way->len > 0)
    restore_focus (self, way);
}

/* Brings the rows up to date at once, even if they do not show. */
void
quo_form_section_update (QuoFormSection *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  g_autofree char *old = g_steal_pointer (&self->signature);

  g_clear_handle_id (&self->refill, g_source_remove);
  if (scenario == NULL)
    return;
  self->signature = self->spec.sign != NULL ? self->spec.sign (scenario, self->spec.data)
                                            : g_strdup ("");
  if (g_strcmp0 (old, self->signature) != 0)
    refill (self);
}

static gboolean
on_refill (gpointer data)
{
  QuoFormSection *self = data;

  self->refill = 0;
  quo_form_section_update (self);
  return G_SOURCE_REMOVE;
}

/* Tab edits the scenario while the focus moves. The rows are rebuilt after it has
 * arrived. */
static void
on_scenario (QuoFormSection *self)
{
  gtk_widget_set_visible (self->error_label, FALSE);
  if (self->refill == 0 && gtk_widget_get_mapped (GTK_WIDGET (self)))
    self->refill = g_idle_add_full (G_PRIORITY_HIGH_IDLE, on_refill, self, NULL);
}

static void
quo_form_section_map (GtkWidget *widget)
{
  quo_form_section_update (QUO_FORM_SECTION (widget));
  GTK_WIDGET_CLASS (quo_form_section_parent_class)->map (widget);
}

static void
quo_form_section_dispose (GObject *object)
{
  QuoFormSection *self = QUO_FORM_SECTION (object);

  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  g_clear_handle_id (&self->refill, g_source_remove);
  g_clear_object (&self->document);
  g_clear_pointer (&self->box, gtk_widget_unparent);
  g_clear_pointer (&self->signature, g_free);
  G_OBJECT_CLASS (quo_form_section_parent_class)->dispose (object);
}

static void
quo_form_section_class_init (QuoFormSectionClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_form_section_dispose;
  widget_class->map = quo_form_section_map;
  gtk_widget_class_set_layout_manager_type (widget_class, GTK_TYPE_BIN_LAYOUT);
  gtk_widget_class_set_css_name (widget_class, "formsection");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_GROUP);
}

static void
quo_form_section_init (QuoFormSection *self)
{
}

/**
 * quo_form_section_new:
 * @document: has a scenario
 * @spec: copied; its texts must last
 *
 * Returns: (transfer floating): the section, which is empty until it shows
 */
GtkWidget *
quo_form_section_new (QuoDocument *document, const QuoSectionSpec *spec)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (document) && spec != NULL, NULL);

  QuoFormSection *self = g_object_new (QUO_TYPE_FORM_SECTION, NULL);

  self->document = g_object_ref (document);
  self->spec = *spec;
  self->box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);
  self->rows = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  self->error_label = quo_paragraph_new ("", "tone-bad");
  gtk_widget_set_visible (self->error_label, FALSE);
  gtk_box_append (GTK_BOX (self->box), self->error_label);
  gtk_box_append (GTK_BOX (self->box), self->rows);
  gtk_widget_set_parent (self->box, GTK_WIDGET (self));
  quo_set_name (GTK_WIDGET (self), _ (spec->title));
  g_signal_connect_swapped (document, "notify::scenario", G_CALLBACK (on_scenario), self);
  return GTK_WIDGET (self);
}

const char *
quo_form_section_id (QuoFormSection *self)
{
  g_return_val_if_fail (QUO_IS_FORM_SECTION (self), NULL);
  return self->spec.id;
}

QuoDocument *
quo_form_section_document (QuoFormSection *self)
{
  g_return_val_if_fail (QUO_IS_FORM_SECTION (self), NULL);
  return self->document;
}

QuoScenario *
quo_form_section_scenario (QuoFormSection *self)
{
  return quo_document_scenario (self->document);
}

/* Returns the section that @widget is in, or NULL. */
QuoFormSection *
quo_form_section_of (GtkWidget *widget)
{
  return QUO_FORM_SECTION (gtk_widget_get_ancestor (widget, QUO_TYPE_FORM_SECTION));
}

/* Returns @row. */
GtkWidget *
quo_form_section_add (QuoFormSection *self, GtkWidget *row)
{
  return quo_box_add (self->rows, row);
}

void
quo_form_section_add_field (QuoFormSection *self, const QuoEntrySpec *spec)
{
  quo_form_section_add (self, quo_form_field_new (self->document, spec));
}

/* Adds a button with the translated @label. @clicked takes the button, and may be NULL. */
GtkWidget *
quo_form_section_add_button (QuoFormSection *self, const char *label, GCallback clicked)
{
  GtkWidget *button = quo_form_section_add (self, quo_button_new (label, "form-button"));

  gtk_label_set_ellipsize (GTK_LABEL (gtk_button_get_child (GTK_BUTTON (button))),
                           PANGO_ELLIPSIZE_END);
  if (clicked != NULL)
    g_signal_connect (button, "clicked", clicked, NULL);
  return button;
}

/* Adds a row with the title of @spec, which unfolds that section. */
void
quo_form_section_add_folded (QuoFormSection *self, const QuoSectionSpec *spec)
{
  quo_form_section_add (self, quo_form_fold_new (_ (spec->title),
                                                 quo_form_section_new (self->document, spec)));
}

/* Shows the page of a long list that has the item @nth. */
void
quo_form_section_turn_to (QuoFormSection *self, guint nth)
{
  if (self->wanted == nth)
    return;
  self->wanted = nth;
  g_clear_pointer (&self->signature, g_free);
  on_scenario (self);
}

static void
on_turn (GtkWidget *button)
{
  quo_form_section_turn_to (quo_form_section_of (button), quo_get_index (button));
}

static GtkWidget *
add_turn (GtkWidget *line, const char *icon, const char *name, guint nth)
{
  GtkWidget *button = quo_box_add (line, quo_form_icon_button (icon, name));

  quo_set_index (button, nth);
  g_signal_connect (button, "clicked", G_CALLBACK (on_turn), NULL);
  return button;
}

/* Calls @add_row for one page of a list of @n items, below buttons that lead to the other pages. */
void
quo_form_section_add_page (QuoFormSection *self,
                           guint n,
                           guint n_per_page,
                           QuoFormRowFunc add_row,
                           gconstpointer data)
{
  guint first = MIN (self->wanted, MAX (n, 1) - 1) / n_per_page * n_per_page;
  guint end = MIN (n, first + n_per_page);

  if (n > n_per_page)
    {
      GtkWidget *line = quo_form_section_add (self, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 4));
      /* Translators: the part of a long list that is shown, as in "11 to 20 of 300". */
      g_autofree char *text = g_strdup_printf (_ ("%u to %u of %u"), first + 1, end, n);

      gtk_widget_add_css_class (line, "form-pager");
      quo_box_add (line, quo_paragraph_new (text, "muted"));
      gtk_widget_set_sensitive (
        add_turn (line, "go-previous-symbolic", _ ("Previous page"), MAX (first, 1) - 1), first > 0);
      gtk_widget_set_sensitive (add_turn (line, "go-next-symbolic", _ ("Next page"), end), end < n);
    }
  for (guint i = first; i < end; i++)
    add_row (self, i, data);
}

/* Returns a reference to the scenario that @field edits, or NULL with an error. */
QuoScenario *
quo_form_prepare (GtkWidget *field, QuoDocument *document, GError **error)
{
  QuoFormSection *self = quo_form_section_of (field);

  if (self == NULL || self->spec.prepare == NULL)
    return quo_scenario_ref (quo_document_scenario (document));
  return self->spec.prepare (quo_document_scenario (document), self->spec.data, error);
}

typedef struct
{
  QuoDocument *document; /* not owned */
  QuoFormUpdate update;
} FormFollower;

static void
on_followed (GtkWidget *widget)
{
  const FormFollower *follower = g_object_get_data (G_OBJECT (widget), "quo-follower");

  if (gtk_widget_get_mapped (widget) && quo_document_scenario (follower->document) != NULL
      && !quo_document_is_previewing (follower->document))
    follower->update (widget, follower->document);
}

/* Calls @update when @widget appears, and whenever the scenario or its results change while it
 * shows, except during a drag. */
void
quo_form_follow (GtkWidget *widget, QuoDocument *document, QuoFormUpdate update)
{
  static const char *const signals[]
    = { "notify::scenario", "notify::run", "notify::verdicts", "preview" };
  FormFollower follower = { document, update };

  g_object_set_data_full (G_OBJECT (widget), "quo-follower", g_memdup2 (&follower, sizeof follower),
                          g_free);
  g_signal_connect (widget, "map", G_CALLBACK (on_followed), NULL);
  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    g_signal_connect_object (document, signals[i], G_CALLBACK (on_followed), widget,
                             G_CONNECT_SWAPPED);
  on_followed (widget);
}

/**
 * quo_form_section_edit:
 * @next: (transfer full) (nullable): the changed scenario
 * @error: (transfer full) (nullable): why there is none
 * @name: of the edit
 *
 * Returns: whether the document has it; else the section says what is wrong
 */
gboolean
quo_form_section_edit (QuoFormSection *self,
                       QuoScenario *next,
                       GError *error,
                       const char *name)
{
  g_return_val_if_fail (QUO_IS_FORM_SECTION (self), FALSE);

  g_autoptr (QuoScenario) own = next;
  g_autoptr (GError) own_error = error;

  gtk_label_set_text (GTK_LABEL (self->error_label),
                      error != NULL ? quo_scenario_error_words (error) : "");
  gtk_widget_set_visible (self->error_label, error != NULL);
  if (next == NULL)
    {
      quo_form_group_open (GTK_WIDGET (self));
      return FALSE;
    }
  quo_document_edit_settings (self->document, next, name);
  return TRUE;
}

GtkWidget *
quo_form_icon_button (const char *icon, const char *name)
{
  GtkWidget *button = gtk_button_new_from_icon_name (icon);

  gtk_widget_add_css_class (button, "flat");
  gtk_widget_add_css_class (button, "row-button");
  gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
  gtk_widget_set_tooltip_text (button, name);
  quo_set_name (button, name);
  return button;
}

/* "at", "from" and "to" are nodes in some places, and times in others. */
static char **
choices_at (QuoScenario *scenario, const QuoKey *key)
{
  gboolean is_route = g_str_equal (key->name, "read-from") || g_str_equal (key->name, "write-to");

  if (key->form->kind == QUO_FORM_TIME)
    return NULL;
  if (!is_route && !g_str_equal (key->name, "at"))
    return quo_form_choices (scenario, key->name);

  g_auto (GStrv) all = quo_form_choices (scenario, "node");
  g_autoptr (GStrvBuilder) choices = g_strv_builder_new ();

  /* A client sends to no other client, and only its routes may name a role. */
  for (guint i = 0; all[i] != NULL; i++)
    if (all[i][0] == '@' ? is_route : i < quo_scenario_n_nodes (scenario))
      g_strv_builder_add (choices, all[i]);
  return g_strv_builder_end (choices);
}

/* Returns the path of the "reorder" key beside "fifo", which says the opposite. */
static char *
reorder_path (const char *fifo)
{
  return g_strdup_printf ("%.*sreorder", (int) (strlen (fifo) - strlen ("fifo")), fifo);
}

static char *
read_fifo (QuoScenario *scenario, const char *path)
{
  g_autofree char *other = reorder_path (path);
  g_autofree char *reorder = quo_scenario_value_json (scenario, other);

  if (reorder != NULL)
    return g_strdup (g_str_equal (reorder, "true") ? "false" : "true");
  return quo_scenario_value_json (scenario, path);
}

static QuoScenario *
edit_fifo (QuoScenario *scenario, const char *path, const char *text, GError **error)
{
  g_autofree char *other = reorder_path (path);
  g_autofree char *reorder = quo_scenario_value_json (scenario, other);
  g_autoptr (QuoScenario) without = reorder != NULL
                                      ? quo_scenario_without_value (scenario, other, error)
                                      : quo_scenario_ref (scenario);

  return without != NULL ? quo_scenario_with_value_json (without, path, text, error) : NULL;
}

static void
add_value (QuoFormSection *self, const QuoKey *key, QuoEntrySpec spec)
{
  g_auto (GStrv) choices = choices_at (quo_form_section_scenario (self), key);

  spec.help = key->summary;
  spec.form = key->form;
  spec.choices = (const char *const *) choices;
  if (g_str_equal (key->name, "fifo"))
    {
      spec.title = _ ("FIFO delivery");
      spec.edit = edit_fifo;
      spec.read = read_fifo;
    }
  if (g_strcmp0 (key->form->id, "distribution") == 0)
    quo_form_section_add (self, quo_distribution_field_new (self->document, &spec));
  else
    quo_form_section_add_field (self, &spec);
}

/* Adds the field of a value, or those of an object's members. */
static void
add_key (QuoFormSection *self, const QuoKey *key, QuoEntrySpec spec)
{
  if (g_str_equal (key->name, "reorder"))
    return;
  if (key->form->kind != QUO_FORM_OBJECT)
    {
      add_value (self, key, spec);
      return;
    }
  for (const QuoKey *inner = key->form->keys; inner->name != NULL; inner++)
    {
      g_autofree char *path = g_strconcat (spec.path, "/", inner->name, NULL);
      g_autofree char *name = quo_title_of (inner->name);
      g_autofree char *title = g_strdup_printf ("%s: %s", spec.title, name);

      add_key (self, inner, (QuoEntrySpec){ path, title, .is_brief = spec.is_brief });
    }
}

/* Adds a brief field for the declared value at @path. Without a @title, its key names it. */
void
quo_form_section_add_key (QuoFormSection *self, const char *path, const char *title)
{
  const QuoKey *key = quo_scenario_key (quo_form_section_scenario (self), path);

  g_return_if_fail (key != NULL);

  g_autofree char *name = title != NULL ? g_strdup (title) : quo_title_of (key->name);

  add_key (self, key, (QuoEntrySpec){ .path = path, .title = name, .is_brief = TRUE });
}

/**
 * quo_form_section_add_keys:
 * @self: takes a row for each member
 * @path: of an object; it need not be there yet
 * @hidden: (nullable): members that are left out
 */
void
quo_form_section_add_keys (QuoFormSection *self, const char *path, const char *const *hidden)
{
  const QuoKey *keys = quo_scenario_keys (quo_form_section_scenario (self), path);

  for (; keys != NULL && keys->name != NULL; keys++)
    if (hidden == NULL || !g_strv_contains (hidden, keys->name))
      {
        g_autofree char *own = g_strconcat (path, "/", keys->name, NULL);
        g_autofree char *title = quo_title_of (keys->name);

        add_key (self, keys, (QuoEntrySpec){ own, title });
      }
}
