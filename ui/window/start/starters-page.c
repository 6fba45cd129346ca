/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/starters-page.h"

#include "scenario/starter.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/text-size.h"
#include "window/start/course.h"
#include "window/start/pictogram.h"
#include "window/start/start-widgets.h"

#include <glib/gi18n-lib.h>

#define GAP 14
/* A narrower page has about half as many columns, px at the default text size. */
#define WIDE 900
/* The room for the pictogram of a small card, px. */
#define PICTOGRAM_WIDTH 140

typedef enum
{
  STARTERS_LEADING,
  STARTERS_OTHER,
  STARTERS_TOOLS,
  STARTERS_N_GRIDS
} StartersGrid;

struct _QuoStartersPage
{
  GtkBox parent_instance;

  GtkWidget *grids[STARTERS_N_GRIDS];
  GtkWidget *course_button;
  gboolean is_narrow;
};

G_DEFINE_FINAL_TYPE (QuoStartersPage, quo_starters_page, GTK_TYPE_BOX)

static GtkWidget *
make_starter_card (guint nth)
{
  const QuoStarter *starter = quo_starter_get (nth);
  GtkWidget *pictogram = quo_pictogram_new_for_starter (nth), *content = NULL;

  if (nth < QUO_N_LEADING_STARTERS)
    {
      GtkWidget *summary = quo_paragraph_new (_ (starter->summary), "card-summary");
      GtkWidget *icon = quo_start_icon_new ("media-playback-start-symbolic", "play-icon");

      content = quo_start_box_new (GTK_ORIENTATION_VERTICAL, 5, "leading-starter");
      quo_box_add (content, pictogram);
      quo_box_add (content, quo_paragraph_new (_ (starter->title), "card-title"));
      quo_box_add (content, quo_start_row_new (summary, icon, 8));
    }
  else
    {
      gtk_widget_set_size_request (pictogram, PICTOGRAM_WIDTH, -1);
      content
        = quo_start_row_new (pictogram,
                             quo_start_words_new (_ (starter->title), _ (starter->summary)), 12);
      gtk_widget_add_css_class (content, "other-starter");
    }

  GtkWidget *card
    = quo_start_button_new (content, _ (starter->title), "win.open-starter", starter->name);

  gtk_widget_add_css_class (card, "card");
  quo_describe (card, _ (starter->summary));
  return card;
}

static GtkWidget *
make_link (const char *title, const char *page)
{
  GtkWidget *content = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 4);
  GtkWidget *button = quo_start_button_new (content, title, "win.new-from", page);
  GtkWidget *label = quo_box_add (content, quo_label_new (title, NULL));

  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);
  quo_box_add (content, quo_start_icon_new ("go-next-symbolic", "link-icon"));
  gtk_widget_add_css_class (button, "start-link");
  return button;
}

static GtkWidget *
make_empty_page_link (void)
{
  g_autoptr (GMenu) menu = g_menu_new ();

  for (guint i = 0; i < QUO_N_LEADING_STARTERS; i++)
    {
      const QuoStarter *starter = quo_starter_get (i);
      g_autofree char *action = g_strconcat ("win.open-starter::", starter->empty_page, NULL);

      g_menu_append (menu, _ (starter->title), action);
    }

  GtkWidget *link = g_object_new (GTK_TYPE_MENU_BUTTON, "label", _ ("Empty Page"), "menu-model",
                                  menu, "valign", GTK_ALIGN_CENTER, NULL);
  GtkWidget *button = gtk_widget_get_first_child (link);

  gtk_widget_add_css_class (button, "start-item");
  gtk_widget_add_css_class (button, "start-link");
  return link;
}

static void
place_cards (QuoStartersPage *self)
{
  static const int n_columns[STARTERS_N_GRIDS][2] = { { 4, 2 }, { 3, 1 }, { 4, 2 } };

  for (guint i = 0; i < STARTERS_N_GRIDS; i++)
    {
      int n = n_columns[i][self->is_narrow ? 1 : 0], nth = 0;

      for (GtkWidget *card = gtk_widget_get_first_child (self->grids[i]); card != NULL;
           card = gtk_widget_get_next_sibling (card), nth++)
        quo_start_place (card, (GdkRectangle){ nth % n, nth / n, 1, 1 });
    }
}

static void
follow_width (GtkWidget *widget)
{
  QuoStartersPage *self = QUO_STARTERS_PAGE (widget);
  int width = gtk_widget_get_width (widget);
  gboolean is_narrow = width < WIDE * quo_text_scale ();

  if (width <= 0 || is_narrow == self->is_narrow)
    return;
  self->is_narrow = is_narrow;
  place_cards (self);
}

static void
add_grid (QuoStartersPage *self, GtkWidget *content, StartersGrid which)
{
  self->grids[which]
    = quo_box_add (content, g_object_new (GTK_TYPE_GRID, "column-homogeneous", TRUE,
                                          "column-spacing", GAP, "row-spacing", 10, NULL));
}

static void
add_card (QuoStartersPage *self, StartersGrid which, GtkWidget *card)
{
  gtk_grid_attach (GTK_GRID (self->grids[which]), card, 0, 0, 1, 1);
}

static void
quo_starters_page_class_init (QuoStartersPageClass *klass)
{
}

static void
quo_starters_page_init (QuoStartersPage *self)
{
  GtkWidget *content = quo_start_box_new (GTK_ORIENTATION_VERTICAL, 10, "start-content");
  GtkWidget *title = quo_paragraph_new (_ ("Watch a protocol run, then change it"), "start-title");
  GtkWidget *heading = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);

  gtk_widget_add_css_class (content, "starters");
  gtk_widget_set_hexpand (title, TRUE);
  quo_box_add (content, quo_start_row_new (title, make_empty_page_link (), 6));
  add_grid (self, content, STARTERS_LEADING);
  quo_box_add (content, heading);
  quo_box_add (heading, quo_start_line_new (_ ("More starters"), "start-subtitle"));
  quo_box_add (heading, make_link (_ ("Other Protocols"), "protocols"));
  quo_box_add (heading, make_link (_ ("Database Presets"), "presets"));
  add_grid (self, content, STARTERS_OTHER);
  add_grid (self, content, STARTERS_TOOLS);
  gtk_widget_set_margin_top (self->grids[STARTERS_TOOLS], GAP);
  for (guint i = 0; i < QUO_N_STARTERS; i++)
    add_card (self, i < QUO_N_LEADING_STARTERS ? STARTERS_LEADING : STARTERS_OTHER,
              make_starter_card (i));
  self->course_button = quo_start_tool_new ("view-list-symbolic", _ ("Start the Course"), "", NULL);
  add_card (self, STARTERS_TOOLS, self->course_button);
  add_card (self, STARTERS_TOOLS,
            quo_start_tool_new ("object-select-symbolic", _ ("Check an Exercise"),
                                _ ("Type a history, clocks or Raft logs"), "win.check-history"));
  add_card (self, STARTERS_TOOLS,
            quo_start_tool_new ("document-open-symbolic", _ ("Open or Import…"),
                                _ ("Scenarios, Jepsen histories, traces"), "win.open"));
  add_card (self, STARTERS_TOOLS,
            quo_start_tool_new ("dialog-question-symbolic", _ ("Help Me Choose"),
                                _ ("Find a model and database settings"), "win.guide"));
  place_cards (self);
  quo_box_add (GTK_WIDGET (self), quo_start_scroller_new (content));
  quo_after_each_frame (GTK_WIDGET (self), follow_width);
}

/* Makes the course's card open the lesson that is up next. */
void
quo_starters_page_update (QuoStartersPage *self)
{
  g_return_if_fail (QUO_IS_STARTERS_PAGE (self));

  QuoOpenCourse *course = quo_open_course_get_bundled (NULL);

  gtk_widget_set_visible (self->course_button, course != NULL);
  if (course == NULL)
    return;

  guint next = quo_open_course_up_next (course, quo_settings_get_default ());
  g_autofree char *key = quo_open_course_key (course, next);
  gboolean has_begun = next > 0 || quo_lesson_saved_step (quo_settings_get_default (), key) > 0;
  const char *title = has_begun ? _ ("Continue the Course") : _ ("Start the Course");
  g_autofree char *summary
    = g_strdup_printf (_ ("Lesson %u of %u"), next + 1, quo_course_n_entries (course->course));
  GtkWidget *words
    = gtk_widget_get_last_child (gtk_button_get_child (GTK_BUTTON (self->course_button)));

  gtk_label_set_text (GTK_LABEL (gtk_widget_get_first_child (words)), title);
  gtk_label_set_text (GTK_LABEL (gtk_widget_get_last_child (words)), summary);
  quo_set_name (self->course_button, title);
  quo_describe (self->course_button, summary);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (self->course_button), "s", key);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (self->course_button), "win.open-lesson");
}

/* Gives the focus to the first starter. */
void
quo_starters_page_focus (QuoStartersPage *self)
{
  g_return_if_fail (QUO_IS_STARTERS_PAGE (self));
  gtk_widget_grab_focus (gtk_widget_get_first_child (self->grids[STARTERS_LEADING]));
}
