/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Translates between the export dialog's controls and the picture that they choose. */

#include "window/export/export-dialog-private.h"

#include "diagram/pages/pair.h"
#include "diagram/pages/registry.h"
#include "diagram/views/figure/live.h"
#include "exercise/exercise.h"
#include "history/classroom/classroom.h"

#include <glib/gi18n-lib.h>

/* The rows of the list that says what a picture of a view shows. */
enum
{
  EXTENT_IN_SIGHT,
  EXTENT_WHOLE,
  EXTENT_SLIDES,
  EXTENT_PAGES
};

/* The list of themes has this row after those of QuoThemeKind. */
#define THEME_AUTOMATIC QUO_N_THEMES

/* Seconds. */
#define DURATION_MAX 300

/* The rows of the list of formats. For slides, it has those with a label instead. */
static const struct
{
  const char *setting;
  const char *suffix;
  QuoExportFormat format;
  QuoAnimationKind animation;
  const char *label;
  gboolean is_paged;
} formats[] = {
  { "png", "png", QUO_EXPORT_PNG },
  { "svg", "svg", QUO_EXPORT_SVG },
  { "pdf", "pdf", QUO_EXPORT_PDF },
  { "gif", "gif", QUO_EXPORT_PNG, QUO_ANIMATION_GIF },
  { "animation", "svg", QUO_EXPORT_SVG, QUO_ANIMATION_SVG },
  { "page", "html", QUO_EXPORT_SVG, QUO_ANIMATION_PAGE },
  { "frames", "png", QUO_EXPORT_PNG, QUO_ANIMATION_FRAMES },
  { NULL, "pdf", QUO_EXPORT_PDF, .label = N_ ("PDF, with a page for each slide") },
  { NULL, "png", QUO_EXPORT_PNG, .label = N_ ("Numbered PNG files") },
  { NULL, "svg", QUO_EXPORT_SVG, .label = N_ ("Numbered SVG files, for editing"),
    .is_paged = TRUE },
  { NULL, "gif", QUO_EXPORT_PNG, QUO_ANIMATION_GIF, N_ ("Animated GIF, for slides and chats") },
  { NULL, "svg", QUO_EXPORT_SVG, .label = N_ ("SVG loop, for a README") },
};

#define N_PICTURE_FORMATS 7
#define SLIDE_PARTS       (QUO_FIGURE_TITLE | QUO_FIGURE_NARRATION | QUO_FIGURE_VERDICT)

/* In the order of QuoFigurePart's bits. */
static const char *const part_labels[] = {
  N_ ("Title"),         N_ ("Legend"), N_ ("Axis"),     N_ ("Narration"),
  N_ ("Cards"),         N_ ("Models"), N_ ("Verdict"),  N_ ("Lamport clocks"),
  N_ ("Vector clocks"), N_ ("Counts"), N_ ("Overview"),
};

G_STATIC_ASSERT (G_N_ELEMENTS (part_labels) == QUO_N_FIGURE_PARTS);

static guint
get_first_format (QuoExportDialog *self)
{
  return self->is_in_steps ? N_PICTURE_FORMATS : 0;
}

static guint
get_format (QuoExportDialog *self)
{
  return get_first_format (self) + gtk_drop_down_get_selected (self->format);
}

static gboolean
is_moving (QuoExportDialog *self)
{
  return formats[get_format (self)].animation != QUO_ANIMATION_NONE;
}

/* The first row is the Figure that is on screen. Without one, it is the run's default figure,
 * which may be any view. */
static gboolean
is_figure_on_screen (QuoExportDialog *self)
{
  if (gtk_drop_down_get_selected (self->source) != 0)
    return FALSE;
  for (guint i = 0; i < self->views->len; i++)
    if (gtk_widget_get_mapped (self->views->pdata[i])
        && quo_diagram_class_tells_story (
          quo_canvas_diagram_class (quo_diagram_view_canvas (self->views->pdata[i]))))
      return TRUE;
  return FALSE;
}

static const QuoFigureSpec *
get_source (QuoExportDialog *self)
{
  static const QuoFigureSpec on_screen = { .view = "figure" };

  if (is_figure_on_screen (self))
    return &on_screen;
  return &g_array_index (self->figures, QuoFigureSpec, gtk_drop_down_get_selected (self->source));
}

static gboolean
is_figure (QuoExportDialog *self)
{
  return gtk_drop_down_get_selected (self->source) < self->n_figures && !is_figure_on_screen (self);
}

static gboolean
is_step (QuoExportDialog *self)
{
  return self->step.scene != NULL
         && gtk_drop_down_get_selected (self->source) + 1 == self->figures->len;
}

static guint
get_extent (QuoExportDialog *self)
{
  if (is_step (self))
    return EXTENT_IN_SIGHT;
  return self->is_in_steps || is_moving (self) || is_figure (self)
           ? EXTENT_WHOLE
           : gtk_drop_down_get_selected (self->extent);
}

/* The current step has been drawn already. */
static gboolean
offers_english (QuoExportDialog *self)
{
  return !is_step (self) && quo_export_can_be_english (self->view);
}

static gboolean
is_english (QuoExportDialog *self)
{
  return offers_english (self) && gtk_check_button_get_active (self->english);
}

/* Returns NULL for an empty entry. */
static const char *
get_text (GtkEntry *entry)
{
  const char *text = gtk_editable_get_text (GTK_EDITABLE (entry));

  return text[strspn (text, " ")] != '\0' ? text : NULL;
}

static GtkCheckButton *
get_part_button (QuoExportDialog *self, guint nth)
{
  GtkFlowBoxChild *child = gtk_flow_box_get_child_at_index (self->parts, (int) nth);

  return GTK_CHECK_BUTTON (gtk_flow_box_child_get_child (child));
}

/* A typed exercise has at most an order of its events. */
static gboolean
has_time (QuoExportDialog *self)
{
  QuoRun *run = quo_document_run (self->document);

  if (run == NULL || quo_run_trace (run) != NULL)
    return TRUE;

  QuoHistory *history = quo_run_history (run);

  return quo_run_typed_exercise (run) == NULL && !quo_history_is_untimed (history)
         && !quo_history_assumes (history, QUO_ASSUME_CLASSROOM);
}

/* Returns the set of QuoExportControl that apply. */
guint
quo_export_form_controls (QuoExportDialog *self)
{
  guint row = get_format (self);
  gboolean has_pixels = formats[row].format == QUO_EXPORT_PNG;

  if (self->is_in_steps)
    return 1U << QUO_EXPORT_HAS_RANGE | 1U << QUO_EXPORT_HAS_TITLE | 1U << QUO_EXPORT_HAS_TEXT_SIZE
           | (offers_english (self) ? 1U << QUO_EXPORT_HAS_LANGUAGE : 0)
           | (is_moving (self) ? 0 : 1U << QUO_EXPORT_HAS_TRANSPARENCY);
  if (is_step (self))
    return (has_pixels ? 1U << QUO_EXPORT_HAS_SCALE : 0) | 1U << QUO_EXPORT_HAS_TRANSPARENCY;

  guint extent = get_extent (self);
  const char *view = get_source (self)->view;
  QuoPictureChoice choice = {
    .figure.view = view,
    .is_whole = extent != EXTENT_IN_SIGHT,
    .is_english = is_english (self),
  };
  gboolean has_times = extent == EXTENT_WHOLE && !is_moving (self);
  gboolean has_frame = !quo_export_is_in_sight (self->view, &choice);
  gboolean has_axis = is_figure (self) || is_moving (self)
                      || quo_diagram_class_has_axis (quo_diagram_class_find (view));
  const gboolean applies[QUO_EXPORT_N_CONTROLS] = {
    [QUO_EXPORT_HAS_EXTENT] = !is_moving (self) && !is_figure (self),
    [QUO_EXPORT_HAS_RANGE] = choice.is_whole && has_axis && has_time (self),
    [QUO_EXPORT_HAS_TIMES] = has_times && has_time (self),
    [QUO_EXPORT_HAS_TITLE] = has_frame,
    [QUO_EXPORT_HAS_TEXT_SIZE] = has_frame && !is_moving (self),
    [QUO_EXPORT_HAS_PAGES] = extent == EXTENT_SLIDES || extent == EXTENT_PAGES,
    [QUO_EXPORT_HAS_SCALE] = has_pixels,
    [QUO_EXPORT_HAS_DURATION] = is_moving (self),
    [QUO_EXPORT_HAS_LANGUAGE] = offers_english (self),
    [QUO_EXPORT_HAS_TRANSPARENCY] = formats[row].animation != QUO_ANIMATION_GIF,
  };
  guint controls = 0;

  for (guint i = 0; i < QUO_EXPORT_N_CONTROLS; i++)
    controls |= applies[i] ? 1U << i : 0;
  return controls;
}

/* Returns the text of @entry, or NULL if it is empty or does not apply. */
static const char *
read_entry (QuoExportDialog *self, GtkEntry *entry, QuoExportControl control)
{
  gtk_widget_remove_css_class (GTK_WIDGET (entry), "error");
  return (self->controls & 1U << control) != 0 ? get_text (entry) : NULL;
}

static gboolean
refuse (GtkEntry *entry, const char *message, GError **error)
{
  gtk_widget_add_css_class (GTK_WIDGET (entry), "error");
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT, message);
  return FALSE;
}

/* Accepts "1.5 s" as well as "1.5s". A NULL @text leaves the time 0. */
static gboolean
parse_time (GtkEntry *entry, const char *text, QuoTime *ret_time, GError **error)
{
  g_auto (GStrv) words = g_strsplit (text != NULL ? text : "0s", " ", -1);
  g_autofree char *compact = g_strjoinv (NULL, words);
  g_autoptr (GError) reason = NULL;

  if (!quo_time_parse (compact, ret_time, &reason))
    return refuse (entry, reason->message, error);
  return *ret_time >= 0 || refuse (entry, _ ("A time cannot be negative"), error);
}

static gboolean
read_range (QuoExportDialog *self, QuoFigureSpec *figure, GError **error)
{
  const char *from = read_entry (self, self->from, QUO_EXPORT_HAS_RANGE);
  const char *to = read_entry (self, self->to, QUO_EXPORT_HAS_RANGE);

  figure->from = figure->to = 0;
  if (figure->n_times > 0)
    return TRUE;
  if (!parse_time (self->from, from, &figure->from, error)
      || !parse_time (self->to, to, &figure->to, error))
    return FALSE;
  return to == NULL || figure->to > figure->from
         || refuse (self->to, _ ("The end must be later than the start"), error);
}

/* A stored caption stays with its panel while the panel keeps its time. */
static gboolean
read_times (QuoExportDialog *self, QuoFigureSpec *figure, GError **error)
{
  const char *text = read_entry (self, self->times, QUO_EXPORT_HAS_TIMES);
  g_auto (GStrv) times = g_strsplit (text != NULL ? text : "", ",", -1);
  g_autofree char *too_many
    = g_strdup_printf (_ ("A figure can have at most %d panels"), QUO_FIGURE_PANELS_MAX);

  figure->n_times = 0;
  for (guint i = 0; times[i] != NULL; i++)
    {
      guint n = figure->n_times;

      if (*g_strstrip (times[i]) == '\0')
        continue;
      if (n == QUO_FIGURE_PANELS_MAX)
        return refuse (self->times, too_many, error);
      if (!parse_time (self->times, times[i], &figure->times[n], error))
        return FALSE;
      if (figure->times[n] != get_source (self)->times[n])
        figure->captions[n] = NULL;
      figure->n_times++;
    }
  return TRUE;
}

static gboolean
read_text_size (QuoExportDialog *self, QuoFigureSpec *figure, GError **error)
{
  const char *text = read_entry (self, self->text_size, QUO_EXPORT_HAS_TEXT_SIZE);
  g_autofree char *message
    = g_strdup_printf (_ ("The text size must be a number of pixels from %d to %d"),
                       QUO_TEXT_SIZE_MIN, QUO_TEXT_SIZE_MAX);
  char *end = NULL;

  figure->text_size = text != NULL ? g_strtod (text, &end) : 0;
  if (text == NULL)
    return TRUE;
  end += strspn (end, " ");
  return ((*end == '\0' || g_str_equal (end, "px")) && figure->text_size >= QUO_TEXT_SIZE_MIN
          && figure->text_size <= QUO_TEXT_SIZE_MAX)
         || refuse (self->text_size, message, error);
}

/* An empty entry leaves the duration to the run's pace. */
static gboolean
read_duration (QuoExportDialog *self, QuoAnimation *animation, GError **error)
{
  const char *text = read_entry (self, self->duration, QUO_EXPORT_HAS_DURATION);
  g_autofree char *message
    = g_strdup_printf (_ ("The duration must be a number of seconds from 1 to %d"), DURATION_MAX);
  char *end = NULL;

  if (text == NULL)
    return TRUE;
  animation->duration_s = g_strtod (text, &end);
  end += strspn (end, " ");
  return ((*end == '\0' || g_str_equal (end, "s")) && animation->duration_s >= 1
          && animation->duration_s <= DURATION_MAX)
         || refuse (self->duration, message, error);
}

/* An empty entry stands for the automatic text, unless the stored text is empty too. */
static const char *
read_heading (QuoExportDialog *self, GtkEntry *entry, const char *stored)
{
  const char *text = read_entry (self, entry, QUO_EXPORT_HAS_TITLE);

  return text == NULL && g_strcmp0 (stored, "") == 0 ? stored : text;
}

/* The texts of @ret_choice belong to the controls. An entry with an invalid value is marked. */
gboolean
quo_export_form_read (QuoExportDialog *self, QuoPictureChoice *ret_choice, GError **error)
{
  guint row = get_format (self);
  guint extent = get_extent (self);
  guint theme = gtk_drop_down_get_selected (self->theme);
  QuoFigureSpec *figure = &ret_choice->figure;

  *ret_choice = (QuoPictureChoice){
    .step = is_step (self) ? &self->step : NULL,
    .figure = *get_source (self),
    .is_figure = is_figure (self),
    .format = formats[row].format,
    .animation = { formats[row].animation },
    .is_in_steps = self->is_in_steps,
    .is_paged = formats[row].is_paged,
    .scale = self->is_in_steps ? 1 : gtk_spin_button_get_value (self->scale),
    .theme = theme == THEME_AUTOMATIC ? QUO_THEME_LIGHT : theme,
    .follows_viewer = theme == THEME_AUTOMATIC,
    .is_whole = extent != EXTENT_IN_SIGHT,
    .page = extent == EXTENT_SLIDES  ? "slide"
            : extent == EXTENT_PAGES ? "a4"
                                     : NULL,
    .is_english = is_english (self),
    .follows_playhead = self->follows_playhead,
    .has_selection = gtk_check_button_get_active (self->selection),
    .has_all_lifelines = extent > EXTENT_WHOLE && gtk_check_button_get_active (self->lifelines),
  };
  figure->title = read_heading (self, self->heading, figure->title);
  figure->caption = read_heading (self, self->subheading, figure->caption);
  figure->is_transparent = (self->controls & 1U << QUO_EXPORT_HAS_TRANSPARENCY) != 0
                           && gtk_check_button_get_active (self->transparent);
  figure->hidden = 0;
  for (guint i = 0; i < QUO_N_FIGURE_PARTS; i++)
    figure->hidden |= gtk_check_button_get_active (get_part_button (self, i)) ? 0 : 1U << i;
  if (is_step (self) && is_moving (self))
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT,
                           _ ("The current step is a still picture; choose PNG, SVG or PDF"));
      return FALSE;
    }
  return read_times (self, figure, error) && read_range (self, figure, error)
         && read_text_size (self, figure, error)
         && read_duration (self, &ret_choice->animation, error);
}

/* Shows the buttons of @parts, and of every part that is hidden. */
void
quo_export_form_offer_parts (QuoExportDialog *self, guint parts)
{
  gboolean has_any = FALSE;

  for (guint i = 0; i < QUO_N_FIGURE_PARTS; i++)
    {
      GtkCheckButton *button = get_part_button (self, i);
      gboolean is_offered = (parts & 1U << i) != 0 || !gtk_check_button_get_active (button);

      gtk_widget_set_visible (gtk_widget_get_parent (GTK_WIDGET (button)), is_offered);
      has_any |= is_offered;
    }
  gtk_widget_set_visible (GTK_WIDGET (self->parts), has_any);
}

static void
set_text (GtkEntry *entry, const char *text)
{
  gtk_editable_set_text (GTK_EDITABLE (entry), text != NULL ? text : "");
}

static void
set_time (GtkEntry *entry, QuoTime time)
{
  g_autofree char *text = time > 0 ? quo_time_format (time) : NULL;

  set_text (entry, text);
}

static void
set_controls (QuoExportDialog *self, const QuoFigureSpec *figure)
{
  g_autoptr (GString) times = g_string_new (NULL);
  g_autofree char *size = figure->text_size > 0 ? g_strdup_printf ("%g", figure->text_size) : NULL;
  QuoThemeKind theme = QUO_THEME_LIGHT;

  for (guint i = 0; i < figure->n_times; i++)
    {
      g_autofree char *time = quo_time_format (figure->times[i]);

      g_string_append_printf (times, i > 0 ? ", %s" : "%s", time);
    }
  set_text (self->times, times->str);
  set_time (self->from, figure->from);
  set_time (self->to, figure->to);
  set_text (self->heading, figure->title);
  set_text (self->subheading, figure->caption);
  set_text (self->text_size, size);
  for (guint i = 0; i < QUO_N_FIGURE_PARTS; i++)
    gtk_check_button_set_active (get_part_button (self, i), (figure->hidden & 1U << i) == 0);
  gtk_check_button_set_active (self->transparent, figure->is_transparent);
  if (figure->theme != NULL)
    quo_theme_kind_by_name (figure->theme, &theme);
  gtk_drop_down_set_selected (self->theme,
                              g_strcmp0 (figure->theme, "auto") == 0 ? THEME_AUTOMATIC : theme);
}

/* A stored figure brings its own settings. The others share those that the user has made. */
void
quo_export_form_show_source (QuoExportDialog *self)
{
  const QuoFigureSpec *figure = get_source (self);
  const char *id = gtk_drop_down_get_selected (self->source) == 0 ? "figure" : figure->view;

  self->view = self->views->pdata[0];
  for (guint i = self->views->len; figure->name == NULL && i-- > 0;)
    if (g_strcmp0 (id,
                   quo_canvas_diagram_class (quo_diagram_view_canvas (self->views->pdata[i]))->id)
        == 0)
      self->view = self->views->pdata[i];
  if (figure->name != NULL || self->was_stored)
    set_controls (self, figure);
  self->was_stored = figure->name != NULL;
}

/* Lists the default figure, the stored figures and the views. Returns the widget's row. */
static guint
list_sources (QuoExportDialog *self, GArray *figures, GtkStringList *titles)
{
  QuoDiagram *diagram = quo_canvas_diagram (quo_diagram_view_canvas (self->view));
  guint row = 0;

  g_array_set_size (figures, 1);
  gtk_string_list_append (titles, _ ("Figure"));
  for (guint i = 0; i < quo_scenario_n_figures (self->scenario); i++)
    {
      QuoFigureSpec figure = quo_scenario_figure (self->scenario, i);

      g_array_append_val (figures, figure);
      gtk_string_list_take (titles, g_strdup_printf (_ ("Figure “%s”"), figure.name));
    }
  self->n_figures = figures->len;
  for (guint i = 0; quo_diagram_pane_class (i) != NULL; i++)
    {
      const QuoDiagramClass *klass = quo_diagram_pane_class (i);

      if (quo_diagram_class_tells_story (klass))
        continue;
      if (klass == quo_canvas_diagram_class (quo_diagram_view_canvas (self->view)))
        row = figures->len;
      else if (diagram == NULL || !klass->is_offered (quo_diagram_run (diagram)))
        continue;
      g_array_append_vals (figures, &(QuoFigureSpec){ .view = klass->id }, 1);
      gtk_string_list_append (titles, _ (klass->title));
    }
  for (guint i = 0; diagram != NULL && quo_diagram_pair_get (i) != NULL; i++)
    {
      const QuoDiagramClass *pair = quo_diagram_pair_get (i);

      if (!pair->is_offered (quo_diagram_run (diagram)))
        continue;
      g_array_append_vals (figures, &(QuoFigureSpec){ .view = pair->id }, 1);
      gtk_string_list_append (titles, _ (pair->title));
    }
  return row;
}

static void
add_part_buttons (QuoExportDialog *self)
{
  for (guint i = 0; i < QUO_N_FIGURE_PARTS; i++)
    {
      GtkWidget *button = gtk_check_button_new_with_label (_ (part_labels[i]));

      gtk_check_button_set_active (GTK_CHECK_BUTTON (button), TRUE);
      g_signal_connect_swapped (button, "toggled", G_CALLBACK (quo_export_dialog_changed), self);
      gtk_flow_box_insert (self->parts, button, -1);
      gtk_widget_set_focusable (gtk_widget_get_parent (button), FALSE);
      gtk_accessible_update_relation (GTK_ACCESSIBLE (gtk_widget_get_parent (button)),
                                      GTK_ACCESSIBLE_RELATION_LABELLED_BY, button, NULL, -1);
    }
  quo_export_form_offer_parts (self, 0);
}

/* Takes the range that is selected in the view. */
static void
adopt_range (QuoExportDialog *self)
{
  QuoTime from = 0;
  QuoTime to = 0;

  quo_canvas_get_stretch (quo_diagram_view_canvas (self->view), &from, &to);
  set_time (self->from, from);
  set_time (self->to, to);
  if (from > 0 || to > 0)
    gtk_drop_down_set_selected (self->extent, EXTENT_WHOLE);
}

/* Sets the controls from the settings and from the view. */
void
quo_export_form_fill (QuoExportDialog *self)
{
  g_autofree char *format = g_settings_get_string (self->settings, "export-format");
  g_autoptr (GtkStringList) titles = gtk_string_list_new (NULL);
  GArray *figures = g_array_new (FALSE, TRUE, sizeof (QuoFigureSpec));
  guint row = list_sources (self, figures, titles);

  gtk_drop_down_set_model (self->source, G_LIST_MODEL (titles));
  gtk_drop_down_set_selected (self->source, row);
  add_part_buttons (self);
  for (guint i = 0; i < N_PICTURE_FORMATS; i++)
    if (g_str_equal (format, formats[i].setting))
      gtk_drop_down_set_selected (self->format, i);
  gtk_spin_button_set_value (self->scale, g_settings_get_double (self->settings, "export-scale"));
  adopt_range (self);
  self->figures = figures;
}

static guint
find_view_row (QuoExportDialog *self, const QuoDiagramClass *klass)
{
  for (guint i = self->n_figures; i < self->figures->len; i++)
    if (g_strcmp0 (g_array_index (self->figures, QuoFigureSpec, i).view, klass->id) == 0)
      return i;
  return quo_diagram_class_tells_story (klass) ? 0 : GTK_INVALID_LIST_POSITION;
}

/* Selects all of a view that is on screen, or its selected range. Returns FALSE if the list lacks
 * the view. */
gboolean
quo_export_form_select_view (QuoExportDialog *self, const QuoDiagramClass *klass)
{
  guint row = find_view_row (self, klass);

  if (row == GTK_INVALID_LIST_POSITION)
    return FALSE;
  gtk_drop_down_set_selected (self->source, row);
  adopt_range (self);
  gtk_drop_down_set_selected (self->extent, EXTENT_WHOLE);
  if (self->is_in_steps)
    return TRUE;
  gtk_check_button_set_active (
    get_part_button (self, (guint) g_bit_nth_lsf (QUO_FIGURE_LAMPORT, -1)),
    (quo_canvas_view (quo_diagram_view_canvas (self->view))->content.hidden & QUO_FIGURE_LAMPORT)
      == 0);
  return TRUE;
}

void
quo_export_form_select_gif (QuoExportDialog *self)
{
  guint row = 0;

  while (formats[get_first_format (self) + row].animation != QUO_ANIMATION_GIF)
    row++;
  gtk_drop_down_set_selected (self->format, row);
}

/* Replaces the formats and the controls of pictures with those of slides. */
void
quo_export_form_select_slides (QuoExportDialog *self)
{
  g_autoptr (GtkStringList) labels = gtk_string_list_new (NULL);
  GArray *figures = g_steal_pointer (&self->figures);

  for (guint i = N_PICTURE_FORMATS; i < G_N_ELEMENTS (formats); i++)
    gtk_string_list_append (labels, _ (formats[i].label));
  self->is_in_steps = TRUE;
  gtk_drop_down_set_model (self->format, G_LIST_MODEL (labels));
  gtk_drop_down_set_selected (self->format, 0);
  self->figures = figures;
  quo_export_form_offer_parts (self, SLIDE_PARTS);
  quo_export_dialog_changed (self);
  gtk_widget_set_visible (GTK_WIDGET (self->subheading), FALSE);
}

/* Keeps the format that was used last, if it is of that kind. */
void
quo_export_form_select_kind (QuoExportDialog *self, gboolean is_animation)
{
  if (is_animation && !is_moving (self))
    quo_export_form_select_gif (self);
  else if (!is_animation && is_moving (self))
    gtk_drop_down_set_selected (self->format, 0);
}

/* The panes are out of sight during a lesson, so its views start with the whole run. */
void
quo_export_form_add_step (QuoExportDialog *self, gboolean is_selected)
{
  g_array_set_size (self->figures, self->figures->len + 1);
  gtk_string_list_append (GTK_STRING_LIST (gtk_drop_down_get_model (self->source)),
                          _ ("Current step"));
  gtk_drop_down_set_selected (self->extent, EXTENT_WHOLE);
  if (!is_selected)
    return;
  quo_export_form_select_kind (self, FALSE);
  gtk_drop_down_set_selected (self->source, self->figures->len - 1);
}

/* Returns a word for the name of the file. */
const char *
quo_export_form_name (QuoExportDialog *self)
{
  const QuoFigureSpec *figure = get_source (self);

  if (is_step (self))
    return "step";
  return figure->name != NULL ? figure->name : figure->view != NULL ? figure->view : "figure";
}

const char *
quo_export_form_suffix (QuoExportDialog *self)
{
  return formats[get_format (self)].suffix;
}

void
quo_export_form_remember (QuoExportDialog *self)
{
  if (self->is_in_steps)
    return;
  g_settings_set_string (self->settings, "export-format", formats[get_format (self)].setting);
  quo_settings_update (self->settings, "export-scale",
                       g_variant_new_double (gtk_spin_button_get_value (self->scale)));
}
