/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/card-list.h"

#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/thumbnail.h"
#include "window/start/course.h"
#include "window/start/preview.h"
#include "window/start/start-widgets.h"

#include <glib/gi18n-lib.h>

/* The window's width besides the cards, and that of a card with its gap, px. */
#define SIDES_WIDTH  300
#define COLUMN_WIDTH (QUO_THUMBNAIL_WIDTH + 22)

typedef struct
{
  const QuoGalleryItem *item;
  QuoThumbnail *thumbnail;
  GtkWidget *footer;
  GtkWidget *variants; /* NULL until there is one */
  GtkWidget *heading;  /* of the section that it begins, or NULL */
} Card;

/* The button of a scenario, and the label for its progress. */
typedef struct
{
  const QuoGalleryItem *item;
  GtkWidget *button;
  GtkWidget *badge;
} Entry;

struct _QuoCardList
{
  GtkBox parent_instance;

  GtkWidget *scroller;
  GtkWidget *title;
  GtkWidget *description;
  GtkWidget *tools;
  GtkWidget *box;

  GArray *cards;
  GArray *entries;
  int width; /* of the window when the cards were arranged */
  QuoThemeKind theme;
  GHashTable *textures;          /* by item; NULL for one that could not be drawn */
  GHashTable *steps;             /* by item: at which its lesson resumes, which the texture shows */
  const QuoGalleryItem *drawing; /* its thumbnail is being drawn, or NULL */
  QuoJob *job;                   /* that draws it */
};

G_DEFINE_FINAL_TYPE (QuoCardList, quo_card_list, GTK_TYPE_BOX)

static void
texture_free (gpointer texture)
{
  g_clear_object (&texture);
}

static guint
get_step (QuoCardList *self, const QuoGalleryItem *item)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (self->steps, item));
}

static void
set_step (QuoCardList *self, const QuoGalleryItem *item, guint step)
{
  if (step == get_step (self, item))
    return;
  if (self->drawing == item)
    quo_card_list_stop (self);
  g_hash_table_remove (self->textures, item);
  g_hash_table_insert (self->steps, (gpointer) item, GUINT_TO_POINTER (step));
}

/* The button of an unfinished lesson resumes it. */
static void
update_entry (QuoCardList *self, const Entry *entry)
{
  const QuoGalleryItem *item = entry->item;
  gboolean is_completed = quo_lesson_is_completed (quo_settings_get_default (), item->name);
  guint step = quo_lesson_saved_position (quo_settings_get_default (), item->name,
                                          g_file_peek_path (item->file));
  g_autofree char *position = g_strdup_printf (_ ("step %u of %u"), step, item->n_steps);
  g_autofree char *uri = g_file_get_uri (item->file);

  set_step (self, item, step);
  gtk_label_set_text (GTK_LABEL (entry->badge), !is_completed       ? position
                                                : item->is_exercise ? _ ("✓ Solved")
                                                                    : _ ("✓ Completed"));
  quo_set_css_class (entry->badge, "tone-good", is_completed);
  gtk_widget_set_visible (entry->badge, is_completed || step > 1);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (entry->button), "s",
                                    item->is_starter || step > 1 ? item->name : uri);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (entry->button), item->is_starter
                                                                    ? "win.open-starter"
                                                                  : step > 1 ? "win.open-lesson"
                                                                             : "win.open-uri");
}

static void
add_entry (QuoCardList *self, const QuoGalleryItem *item, GtkWidget *button, GtkWidget *words)
{
  Entry entry = { item, button, quo_box_add (words, quo_label_new ("", NULL)) };

  update_entry (self, &entry);
  g_array_append_val (self->entries, entry);
}

static void
update_cards (QuoCardList *self)
{
  for (guint i = 0; i < self->cards->len; i++)
    {
      const Card *card = &g_array_index (self->cards, Card, i);

      quo_thumbnail_set_texture (card->thumbnail, g_hash_table_lookup (self->textures, card->item));
    }
}

static void draw_next (GtkWidget *widget);

static void
on_drawn (gpointer texture, const GError *error, gpointer user_data)
{
  QuoCardList *self = user_data;

  g_hash_table_insert (self->textures, (gpointer) self->drawing, texture);
  quo_card_list_stop (self);
  update_cards (self);
  draw_next (GTK_WIDGET (self));
}

static gboolean
is_in_view (QuoCardList *self, GtkWidget *widget)
{
  graphene_rect_t box;

  return gtk_widget_get_mapped (widget) && gtk_widget_get_height (widget) > 0
         && gtk_widget_compute_bounds (widget, self->scroller, &box)
         && box.origin.y + box.size.height > 0
         && box.origin.y < (float) gtk_widget_get_height (self->scroller);
}

static void
draw_next (GtkWidget *widget)
{
  QuoCardList *self = QUO_CARD_LIST (widget);

  for (guint i = 0; i < self->cards->len && self->drawing == NULL; i++)
    {
      const Card *card = &g_array_index (self->cards, Card, i);

      if (g_hash_table_contains (self->textures, card->item)
          || !is_in_view (self, GTK_WIDGET (card->thumbnail)))
        continue;
      self->drawing = card->item;
      self->job = quo_preview_start (card->item, get_step (self, card->item), self->theme,
                                     gtk_widget_get_scale_factor (widget), on_drawn, self);
    }
}

static char *
describe_item (const QuoGalleryItem *item)
{
  guint number = 0;

  if (quo_bundled_chapter (item->name, &number) == NULL)
    return g_strdup (item->kind);
  /* TRANSLATORS: a protocol, and the chapter that teaches this scenario */
  return g_strdup_printf (_ ("%s · Course chapter %u"), item->kind, number);
}

static void
add_card (QuoCardList *self, const QuoGalleryItem *item)
{
  GtkWidget *thumbnail = quo_thumbnail_new (item->title);
  GtkWidget *words = gtk_box_new (GTK_ORIENTATION_VERTICAL, 3);
  GtkWidget *frame = quo_start_box_new (GTK_ORIENTATION_VERTICAL, 0, "card");
  GtkWidget *button
    = quo_box_add (frame, quo_start_file_button_new (item->file, words, item->title));
  GtkWidget *footer
    = quo_box_add (frame, quo_start_box_new (GTK_ORIENTATION_HORIZONTAL, 6, "card-footer"));
  g_autofree char *kind = describe_item (item);
  g_autofree char *tooltip = g_strjoin ("\n\n", item->title, item->summary, NULL);
  Card card = { .item = item, .thumbnail = QUO_THUMBNAIL (thumbnail), .footer = footer };

  gtk_grid_attach (GTK_GRID (self->box), frame, 0, (int) self->cards->len, 1, 1);
  gtk_widget_add_css_class (button, "card-main");
  gtk_widget_set_vexpand (button, TRUE);
  gtk_widget_set_tooltip_text (button, tooltip);
  quo_wrap_tooltip (button);
  quo_describe (button, item->summary);
  quo_thumbnail_set_fitted (card.thumbnail, QUO_THUMBNAIL_WIDTH / 2, QUO_THUMBNAIL_HEIGHT);
  quo_box_add (words, thumbnail);
  quo_label_wrap (quo_box_add (words, quo_paragraph_new (item->title, "card-title")), 2);
  quo_box_add (footer, quo_start_line_new (kind, "card-protocol"));
  add_entry (self, item, button, words);
  g_array_append_val (self->cards, card);
}

static void
add_variant (QuoCardList *self, Card *card, const QuoGalleryItem *item)
{
  GtkWidget *words = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  GtkWidget *button = quo_start_file_button_new (item->file, words, item->title);

  quo_box_add (words, quo_paragraph_new (item->title, NULL));
  add_entry (self, item, button, words);
  if (card->variants == NULL)
    {
      card->variants = quo_start_box_new (GTK_ORIENTATION_VERTICAL, 0, "variants");

      GtkWidget *popover = g_object_new (GTK_TYPE_POPOVER, "child", card->variants, NULL);

      quo_box_add (card->footer, g_object_new (GTK_TYPE_MENU_BUTTON, "label", _ ("Variants"),
                                               "popover", popover, NULL));
      quo_name_controls (card->footer);
    }
  gtk_widget_set_tooltip_text (button, item->summary);
  quo_box_add (card->variants, button);
  g_signal_connect_swapped (button, "clicked", G_CALLBACK (gtk_popover_popdown),
                            gtk_widget_get_ancestor (button, GTK_TYPE_POPOVER));
}

/* Goes by the window's width, since the list has none until it is shown. */
static void
arrange_cards (QuoCardList *self)
{
  GtkRoot *window = gtk_widget_get_root (GTK_WIDGET (self));

  self->width = window != NULL ? gtk_widget_get_width (GTK_WIDGET (window)) : 0;

  int n = MAX ((self->width - SIDES_WIDTH) / COLUMN_WIDTH, 1);
  int n_cards = (int) self->cards->len;

  /* Less than a row of cards is not stretched. To align the grid instead, GTK 4.18 would measure it
   * for a height below the minimum that it reports. */
  gtk_widget_set_margin_end (self->box,
                             MAX (n - n_cards, 0) * MAX (self->width - SIDES_WIDTH, 0) / n);
  for (int i = 0, cell = 0; i < n_cards; i++, cell++)
    {
      const Card *card = &g_array_index (self->cards, Card, i);

      if (card->heading != NULL)
        {
          int row = (cell + n - 1) / n;

          quo_start_place (card->heading, (GdkRectangle){ 0, row, MIN (n, n_cards), 1 });
          cell = (row + 1) * n;
        }
      quo_start_place (gtk_widget_get_parent (card->footer),
                       (GdkRectangle){ cell % n, cell / n, 1, 1 });
    }
}

static void
after_frame (GtkWidget *widget)
{
  if (QUO_CARD_LIST (widget)->width
      != gtk_widget_get_width (GTK_WIDGET (gtk_widget_get_root (widget))))
    arrange_cards (QUO_CARD_LIST (widget));
  draw_next (widget);
}

static void
quo_card_list_dispose (GObject *object)
{
  QuoCardList *self = QUO_CARD_LIST (object);

  quo_card_list_stop (self);
  g_clear_pointer (&self->cards, g_array_unref);
  g_clear_pointer (&self->entries, g_array_unref);
  g_clear_pointer (&self->textures, g_hash_table_unref);
  g_clear_pointer (&self->steps, g_hash_table_unref);
  G_OBJECT_CLASS (quo_card_list_parent_class)->dispose (object);
}

static void
quo_card_list_class_init (QuoCardListClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_card_list_dispose;
}

static void
quo_card_list_init (QuoCardList *self)
{
  GtkWidget *content = quo_start_box_new (GTK_ORIENTATION_VERTICAL, 4, "start-content");

  self->cards = g_array_new (FALSE, FALSE, sizeof (Card));
  self->entries = g_array_new (FALSE, FALSE, sizeof (Entry));
  self->textures = g_hash_table_new_full (NULL, NULL, NULL, texture_free);
  self->steps = g_hash_table_new (NULL, NULL);
  self->title = quo_box_add (content, quo_paragraph_new ("", "start-title"));
  self->tools = quo_box_add (content, quo_start_box_new (GTK_ORIENTATION_HORIZONTAL, 10, "tools"));
  self->description = quo_box_add (content, quo_paragraph_new ("", "muted"));
  self->box = quo_box_add (content, g_object_new (GTK_TYPE_GRID, "column-homogeneous", TRUE,
                                                  "column-spacing", 10, "row-spacing", 10,
                                                  "vexpand", FALSE, NULL));
  gtk_widget_add_css_class (self->box, "cards");
  self->scroller = quo_box_add (GTK_WIDGET (self), quo_start_scroller_new (content));
  quo_after_each_frame (GTK_WIDGET (self), after_frame);
}

/* Empties the list. */
void
quo_card_list_begin (QuoCardList *self, const char *title, const char *description)
{
  g_return_if_fail (QUO_IS_CARD_LIST (self));

  quo_card_list_stop (self);
  g_array_set_size (self->cards, 0);
  g_array_set_size (self->entries, 0);
  while (gtk_widget_get_first_child (self->box) != NULL)
    gtk_grid_remove (GTK_GRID (self->box), gtk_widget_get_first_child (self->box));
  while (gtk_widget_get_first_child (self->tools) != NULL)
    gtk_box_remove (GTK_BOX (self->tools), gtk_widget_get_first_child (self->tools));
  gtk_widget_set_visible (self->tools, FALSE);
  gtk_label_set_text (GTK_LABEL (self->title), title);
  gtk_label_set_text (GTK_LABEL (self->description), description);
  gtk_widget_set_visible (self->description, *description != '\0');
  gtk_adjustment_set_value (gtk_scrolled_window_get_vadjustment (
                              GTK_SCROLLED_WINDOW (self->scroller)),
                            0);
}

/* Puts @tool, a button that opens a page, above the cards. */
void
quo_card_list_add_tool (QuoCardList *self, GtkWidget *tool)
{
  g_return_if_fail (QUO_IS_CARD_LIST (self));

  quo_box_add (self->tools, tool);
  gtk_widget_set_visible (self->tools, TRUE);
}

static GtkWidget *
add_heading (QuoCardList *self, const QuoGallerySection *section)
{
  GtkWidget *heading = quo_start_box_new (GTK_ORIENTATION_VERTICAL, 2, "cards-heading");

  quo_box_add (heading, quo_paragraph_new (_ (section->title), "start-subtitle"));
  if (section->description != NULL)
    quo_box_add (heading, quo_paragraph_new (_ (section->description), "start-detail"));
  gtk_grid_attach (GTK_GRID (self->box), heading, 0, 0, 1, 1);
  return heading;
}

/**
 * quo_card_list_add:
 * @section: (nullable): gives the items a heading; consecutive variants then share a card
 * @items: of #QuoGalleryItem, which must outlive the list
 */
void
quo_card_list_add (QuoCardList *self, const QuoGallerySection *section, GPtrArray *items)
{
  g_return_if_fail (QUO_IS_CARD_LIST (self));

  guint first = self->cards->len;
  GtkWidget *heading = section != NULL && items->len > 0 ? add_heading (self, section) : NULL;

  for (guint i = 0; i < items->len; i++)
    {
      const QuoGalleryItem *item = items->pdata[i];
      Card *last = i > 0 ? &g_array_index (self->cards, Card, self->cards->len - 1) : NULL;

      if (section != NULL && last != NULL && g_str_equal (last->item->card, item->card))
        add_variant (self, last, item);
      else
        add_card (self, item);
    }
  if (heading != NULL)
    g_array_index (self->cards, Card, first).heading = heading;
  arrange_cards (self);
  update_cards (self);
}

/* Updates the marks of completed lessons, and redraws the thumbnails if the theme has changed. */
void
quo_card_list_refresh (QuoCardList *self, QuoThemeKind theme)
{
  g_return_if_fail (QUO_IS_CARD_LIST (self));

  if (theme != self->theme)
    {
      quo_card_list_stop (self);
      g_hash_table_remove_all (self->textures);
      self->theme = theme;
    }
  for (guint i = 0; i < self->entries->len; i++)
    update_entry (self, &g_array_index (self->entries, Entry, i));
  update_cards (self);
}

/* Cancels the thumbnail that is being drawn. Drawing resumes with the list's next frame. */
void
quo_card_list_stop (QuoCardList *self)
{
  g_return_if_fail (QUO_IS_CARD_LIST (self));

  g_clear_pointer (&self->job, quo_job_stop);
  self->drawing = NULL;
}

gboolean
quo_card_list_is_drawing (QuoCardList *self)
{
  g_return_val_if_fail (QUO_IS_CARD_LIST (self), FALSE);
  return self->drawing != NULL;
}

/* The number of thumbnails in the cache. */
guint
quo_card_list_n_thumbnails (QuoCardList *self)
{
  g_return_val_if_fail (QUO_IS_CARD_LIST (self), 0);
  return g_hash_table_size (self->textures);
}
