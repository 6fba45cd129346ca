/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/new-dialog.h"

#include "scenario/automatic-until.h"
#include "scenario/preset.h"
#include "scenario/starter.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/common/help.h"
#include "window/common/shipped.h"
#include "window/start/start-widgets.h"

#include <glib/gi18n-lib.h>

/* The largest size, and the least margin within the parent window, px. */
#define WIDTH  1184
#define HEIGHT 640
#define MARGIN 16
/* A narrower dialog has half as many columns, px. */
#define WIDE 860

enum
{
  PROTOCOLS,
  PRESETS,
  PROGRAMS,
};

static const struct
{
  const char *title;
  const char *summary; /* on the card that leads to the page */
  const char *hint;
  const char *folder;
  int n_columns;
  guint parent; /* the page itself if the dialog opens on it */
} pages[] = {
  [PROTOCOLS] = { N_ ("Other Protocols"), NULL,
                  N_ ("Choose a starter. It opens playing, and you can edit it on the diagram."),
                  "starters", 3, PROTOCOLS },
  [PRESETS] = { N_ ("Database Presets"), NULL,
                N_ ("Choose a database. Change its settings to see which guarantees remain."),
                "scenarios/presets", 2, PRESETS },
  [PROGRAMS] = { N_ ("Your Own Program"), N_ ("Test a program that uses the Maelstrom protocol"),
                 N_ ("Choose a workload, and then the program that the nodes run."),
                 "scenarios/programs", 2, PROTOCOLS },
};

struct _QuoNewDialog
{
  GtkWindow parent_instance;

  QuoDocument *document;
  GtkWidget *stack;
  GtkWidget *back;
  guint page;
};

G_DEFINE_FINAL_TYPE (QuoNewDialog, quo_new_dialog, GTK_TYPE_WINDOW)

static void show_page (QuoNewDialog *self, guint page);

static void
on_link (QuoNewDialog *self, GtkWidget *button)
{
  show_page (self, quo_get_index (button));
}

static void
on_chosen (QuoNewDialog *self, GObject *card)
{
  gboolean is_starter = self->page == PROTOCOLS;
  g_autoptr (QuoScenario) scenario
    = quo_scenario_with_automatic_until (g_object_get_data (card, "quo-scenario"), is_starter);

  quo_document_set_scenario (self->document, scenario, NULL);
  g_signal_emit_by_name (self, "created", is_starter);
  gtk_window_destroy (GTK_WINDOW (self));
}

/* The card's child is a vertical box. */
static GtkWidget *
make_card (const char *title, const char *summary, const char *icon)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 3);
  GtkWidget *card = quo_start_button_new (box, title, NULL, NULL);
  GtkWidget *image = g_object_new (GTK_TYPE_IMAGE, "icon-name", icon, "valign", GTK_ALIGN_CENTER,
                                   "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL);

  quo_box_add (box, quo_start_row_new (quo_paragraph_new (title, "card-title"), image, 6));
  quo_box_add (box, quo_paragraph_new (summary, "card-summary"));
  quo_describe (card, summary);
  gtk_widget_add_css_class (card, "card");
  return card;
}

/* The card of a file that cannot be read shows the error. */
static GtkWidget *
make_scenario_card (QuoNewDialog *self, const char *folder, const char *name)
{
  g_autofree char *path = g_strconcat (folder, G_DIR_SEPARATOR_S, name, QUO_SCENARIO_SUFFIX, NULL);
  g_autoptr (GError) error = NULL;
  QuoScenario *scenario = quo_load_scenario (path, &error);

  if (scenario == NULL)
    return make_card (name, error->message, "dialog-error-symbolic");

  GtkWidget *card = make_card (quo_scenario_title (scenario), quo_scenario_summary (scenario),
                               self->page == PROTOCOLS ? "media-playback-start-symbolic" : NULL);
  g_auto (GStrv) settings = quo_preset_settings (scenario);
  g_autofree char *list = g_strjoinv (" · ", settings);

  if (*list != '\0')
    quo_box_add (gtk_button_get_child (GTK_BUTTON (card)),
                 quo_paragraph_new (list, "card-protocol"));
  quo_set_css_class (card, "starter", self->page == PROTOCOLS);
  g_object_set_data_full (G_OBJECT (card), "quo-scenario", scenario,
                          (GDestroyNotify) quo_scenario_unref);
  g_signal_connect_swapped (card, "clicked", G_CALLBACK (on_chosen), self);
  return card;
}

/* Returns the names of the scenarios in @folder, other than those of the start page. */
static GStrv
list_others (const char *folder)
{
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  GPtrArray *names = g_ptr_array_new ();
  const char *base = NULL;

  while (dir != NULL && (base = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *name = g_strndup (base, strcspn (base, "."));
      g_autofree char *revised = g_strconcat ("start/", name, NULL);
      guint position = 0;

      while (position < names->len && strcmp (names->pdata[position], name) < 0)
        position++;
      if (g_str_has_suffix (base, QUO_SCENARIO_SUFFIX) && quo_starter_find (revised) == NULL)
        g_ptr_array_insert (names, (int) position, g_steal_pointer (&name));
    }
  g_ptr_array_add (names, NULL);
  return (GStrv) g_ptr_array_free (names, FALSE);
}

static GtkGrid *
add_grid (GtkWidget *box)
{
  return GTK_GRID (quo_box_add (box, g_object_new (GTK_TYPE_GRID, "column-homogeneous", TRUE,
                                                   "column-spacing", 14, "row-spacing", 14, NULL)));
}

static GtkWidget *
make_page (QuoNewDialog *self)
{
  GtkWidget *box = quo_start_box_new (GTK_ORIENTATION_VERTICAL, 14, "new-page");
  GtkGrid *cards = add_grid (box), *links = add_grid (box);
  g_autofree char *folder = quo_data_path (pages[self->page].folder);
  g_auto (GStrv) names = list_others (folder);
  int n_columns = pages[self->page].n_columns, width = 0;

  g_object_get (self, "default-width", &width, NULL);
  if (width < WIDE)
    n_columns = (n_columns + 1) / 2;
  gtk_box_prepend (GTK_BOX (box), quo_paragraph_new (_ (pages[self->page].hint), "muted"));
  for (int i = 0; names[i] != NULL; i++)
    gtk_grid_attach (cards, make_scenario_card (self, folder, names[i]), i % n_columns,
                     i / n_columns, 1, 1);
  for (guint i = 0; i < G_N_ELEMENTS (pages); i++)
    if (i != self->page && pages[i].parent == self->page)
      {
        GtkWidget *card = make_card (_ (pages[i].title), _ (pages[i].summary), "go-next-symbolic");

        quo_set_index (card, i);
        g_signal_connect_swapped (card, "clicked", G_CALLBACK (on_link), self);
        gtk_grid_attach_next_to (links, card, NULL, GTK_POS_RIGHT, 1, 1);
      }
  return quo_start_scroller_new (box);
}

static void
show_page (QuoNewDialog *self, guint page)
{
  GtkStack *stack = GTK_STACK (self->stack);

  self->page = page;
  if (gtk_stack_get_child_by_name (stack, pages[page].title) == NULL)
    gtk_stack_add_named (stack, make_page (self), pages[page].title);
  gtk_window_set_focus (GTK_WINDOW (self), NULL);
  gtk_stack_set_visible_child_name (stack, pages[page].title);
  gtk_widget_child_focus (self->stack, GTK_DIR_TAB_FORWARD);
  gtk_window_set_title (GTK_WINDOW (self), _ (pages[page].title));
  quo_set_index (self->back, pages[page].parent);
  gtk_widget_set_visible (self->back, pages[page].parent != page);
}

static void
quo_new_dialog_dispose (GObject *object)
{
  g_clear_object (&QUO_NEW_DIALOG (object)->document);
  G_OBJECT_CLASS (quo_new_dialog_parent_class)->dispose (object);
}

static void
quo_new_dialog_class_init (QuoNewDialogClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_new_dialog_dispose;
  g_signal_new ("created", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 1, G_TYPE_BOOLEAN);
  gtk_widget_class_add_binding_action (GTK_WIDGET_CLASS (klass), GDK_KEY_Escape, 0, "window.close",
                                       NULL);
}

static void
quo_new_dialog_init (QuoNewDialog *self)
{
  GtkHeaderBar *bar = g_object_new (GTK_TYPE_HEADER_BAR, "show-title-buttons", FALSE, NULL);
  GtkWidget *cancel = quo_button_new (_ ("_Cancel"), NULL);

  self->stack = gtk_stack_new ();
  self->back = quo_button_new (_ ("_Back"), NULL);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (cancel), "window.close");
  g_signal_connect_swapped (self->back, "clicked", G_CALLBACK (on_link), self);
  gtk_header_bar_pack_start (bar, cancel);
  gtk_header_bar_pack_start (bar, self->back);
  g_object_set (self, "titlebar", bar, "child", self->stack, "modal", TRUE, "destroy-with-parent",
                TRUE, NULL);
  quo_help_add_key (GTK_WINDOW (self), "scenario");
}

/**
 * quo_new_dialog_present:
 * @document: receives the new scenario, without a file
 * @page: "protocols" or "presets"
 *
 * Returns: (transfer none): the dialog
 */
QuoNewDialog *
quo_new_dialog_present (GtkWindow *parent, QuoDocument *document, const char *page)
{
  QuoNewDialog *self = g_object_new (QUO_TYPE_NEW_DIALOG, "transient-for", parent, NULL);
  int width = gtk_widget_get_width (GTK_WIDGET (parent)) - 2 * MARGIN;
  int height = gtk_widget_get_height (GTK_WIDGET (parent)) - 2 * MARGIN;

  self->document = g_object_ref (document);
  gtk_window_set_default_size (GTK_WINDOW (self), CLAMP (width, WIDTH / 2, WIDTH),
                               CLAMP (height, HEIGHT / 2, HEIGHT));
  show_page (self, g_str_equal (page, "presets") ? PRESETS : PROTOCOLS);
  gtk_window_present (GTK_WINDOW (self));
  return self;
}
