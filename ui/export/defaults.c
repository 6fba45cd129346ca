/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Fills in what a request leaves open: the view, the size, the title and the sentence. */

#include "export/defaults-private.h"

#include "base/gettext.h"
#include "base/sentences.h"
#include "diagram/pages/lesson/still.h"
#include "diagram/pages/picture/instant.h"
#include "diagram/pages/picture/view-choice.h"
#include "diagram/pages/registry.h"
#include "diagram/shared/captions/captions.h"
#include "diagram/shared/style/roles.h"
#include "record/lost-captions.h"
#include "run/steps.h"
#include "run/touch-ups.h"
#include "scenario/focus.h"
#include "scenario/lesson.h"
#include "scenario/origin.h"

#include <string.h>

/* Panels of logs have a row for each node. */
#define LOG_NODES_MAX 9

#define TITLE_CHARS_MAX 90

static gboolean
is_moving (const QuoExportRequest *self)
{
  return self->animation.kind != QUO_ANIMATION_NONE;
}

static gboolean
is_moment (const QuoExportRequest *self)
{
  return !self->picture.is_whole && self->picture.n_panels < 2;
}

/* Returns the first of @ids that the run offers. */
static const QuoDiagramClass *
first_offered (QuoRun *run, const char *const *ids)
{
  for (guint i = 0; ids[i] != NULL; i++)
    if (quo_diagram_class_find (ids[i])->is_offered (run))
      return quo_diagram_class_find (ids[i]);
  return quo_diagram_class_find ("history");
}

#define FIRST_OFFERED(run, ...) first_offered ((run), (const char *const[]){ __VA_ARGS__, NULL })

static guint
count_log_entries (QuoReplay *replay, guint field, QuoTime time)
{
  guint n = 0;

  quo_replay_seek_time (replay, time);
  for (guint node = 0; node < quo_trace_n_nodes (quo_replay_trace (replay)); node++)
    {
      const QuoTable *log = quo_replay_table (replay, node, field);

      n += log != NULL ? quo_table_n_rows (log) : 0;
    }
  return n;
}

/* Whether the nodes have replicated logs that grow or shrink from panel to panel. */
static gboolean
logs_change (QuoRun *run, const QuoPicture *picture)
{
  QuoTrace *trace = quo_run_trace (run);
  int field = quo_declaration_find_use (quo_trace_declaration (trace), QUO_USE_LOG);

  if (field < 0 || quo_declaration_find_use (quo_trace_declaration (trace), QUO_USE_COMMIT) < 0
      || quo_trace_n_nodes (trace) > LOG_NODES_MAX)
    return FALSE;

  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  guint n = count_log_entries (replay, (guint) field, picture->panels[0]);

  for (guint i = 1; i < picture->n_panels; i++)
    if (count_log_entries (replay, (guint) field, picture->panels[i]) != n)
      return TRUE;
  return FALSE;
}

/* For panels, single moments and the animations of lessons and histories. Only a simulation knows the state of its nodes. */
static const QuoDiagramClass *
choose_state_view (const QuoExportRequest *self)
{
  QuoRun *run = self->run;
  const QuoStoryStep *step
    = is_moment (self) ? quo_picture_step (&self->picture, run, self->picture.time) : NULL;

  if (quo_run_scenario (run) == NULL)
    return FIRST_OFFERED (run, "sequence");
  if (step != NULL && (step->show == NULL || g_str_equal (step->show, "network"))
      && quo_picture_step_has_order (&self->picture, run, self->picture.time))
    return FIRST_OFFERED (run, "sequence", "network");
  /* These two views are mostly about roles. */
  if (step != NULL
      && (step->show == NULL || g_str_equal (step->show, "network")
          || g_str_equal (step->show, "states"))
      && quo_roles_are_ambiguous (quo_run_trace (run), self->picture.time))
    return FIRST_OFFERED (run, "sequence");
  if (step != NULL && step->show != NULL)
    return FIRST_OFFERED (run, step->show, "network");
  if (self->picture.n_panels > 1 && logs_change (run, &self->picture))
    return FIRST_OFFERED (run, "logs", "network");
  return FIRST_OFFERED (run, "network");
}

/* Whether the request asks for more than one figure can show. */
static gboolean
wants_everything (const QuoExportRequest *self)
{
  return self->is_paged || !self->picture.is_folded || self->picture.is_to_scale;
}

/* Whether the request leaves it to Quorate what to draw of the run. */
static gboolean
is_open (const QuoExportRequest *self)
{
  const QuoPicture *own = &self->picture;

  return self->view == NULL && self->scene == NULL && self->filter == NULL && !is_moving (self)
         && !wants_everything (self) && own->is_whole && own->n_panels < 2 && own->from <= 0
         && own->to <= 0 && own->model == 0 && own->selected == 0 && own->only == NULL;
}

static gboolean
has_touch_ups (const QuoExportRequest *self)
{
  QuoScenario *latest = self->positions != NULL ? self->positions : quo_run_scenario (self->run);

  return quo_json_length (quo_scenario_touch_ups (latest)) > 0;
}

/* Returns the view of the scenario's figure named “default”, or NULL. */
static const QuoDiagramClass *
find_stored_view (QuoRun *run)
{
  QuoScenario *scenario = quo_run_scenario (run);
  QuoFigureSpec figure;

  if (scenario == NULL || !quo_scenario_find_figure (scenario, "default", &figure, NULL)
      || figure.view == NULL || figure.n_times > 1)
    return NULL;

  const QuoDiagramClass *view = quo_diagram_class_find (figure.view);

  return view != NULL && view->is_offered (run) ? view : NULL;
}

/* Slides have the view of the default figure. A history and panels yield to Figure. */
const QuoDiagramClass *
quo_export_choose_slide_view (const QuoExportRequest *request)
{
  const QuoDiagramClass *figure = quo_diagram_class_find ("figure");
  const QuoDiagramClass *view
    = request->view != NULL ? request->view : find_stored_view (request->run);
  QuoPicture picture = request->picture;

  /* Captions change the sentences of a deck, and not its diagram. */
  picture.is_bare = TRUE;
  if (view == NULL)
    view = has_touch_ups (request) ? figure : quo_figure_choose (request->run, &picture);
  return request->view == NULL && view == quo_diagram_class_find ("history") ? figure : view;
}

static const QuoDiagramClass *
choose_view (QuoExportRequest *self)
{
  gboolean is_lesson
    = quo_lesson_still_diagram.is_offered (self->run) && quo_run_is_narrated (self->run);

  if (is_moving (self) ? is_lesson || quo_run_trace (self->run) == NULL
                       : is_moment (self) || self->picture.n_panels > 1)
    return choose_state_view (self);
  if (is_moving (self) && !wants_everything (self) && find_stored_view (self->run) != NULL)
    return find_stored_view (self->run);
  if (has_touch_ups (self) && !wants_everything (self))
    return quo_diagram_class_find ("figure");
  if (self->picture.selected != 0)
    return FIRST_OFFERED (self->run, "space-time", "sequence");
  if (wants_everything (self))
    return FIRST_OFFERED (self->run, "sequence");
  if (is_open (self) && is_lesson && !quo_run_is_cut_short (self->run))
    return &quo_lesson_still_diagram;
  return quo_figure_choose (self->run, &self->picture);
}

/* The text of a figure grows with its page, as on a projected slide. */
static void
set_figure_size (QuoPicture *picture)
{
  gboolean has_size = picture->width > 0 && picture->height > 0;
  double width = has_size ? picture->width : QUO_PICTURE_WIDTH;
  double height = has_size ? picture->height : QUO_PICTURE_HEIGHT;
  double growth = MIN (width / QUO_PICTURE_WIDTH, MAX (height / QUO_PICTURE_HEIGHT, 1));

  picture->may_grow |= !has_size;
  picture->may_shrink |= picture->text_size <= 0;
  if (picture->text_size <= 0)
    picture->text_size = MAX (QUO_PICTURE_TEXT_SIZE * growth, QUO_PICTURE_SMALL_TEXT);
  /* Panels find their own height. */
  if (picture->n_panels > 1)
    return;
  picture->width = width;
  picture->height = height;
}

/* A title may state an outcome that a changed run does not have. The protocol's replaces it. */
const char *
quo_export_run_title (QuoRun *run)
{
  if (quo_scenario_has_outdated_title (quo_run_scenario (run)))
    return _ (quo_trace_declaration (quo_run_trace (run))->title);
  return quo_run_title (run);
}

/* Whether @question, which may be NULL, is short enough to head its picture. */
gboolean
quo_export_fits_title (const char *question)
{
  return question != NULL && g_utf8_strlen (question, -1) <= TITLE_CHARS_MAX;
}

/* Returns the title that the input gives itself, or NULL. Without one, a run is named after its
 * file or folder. */
static const char *
own_title (QuoRun *run)
{
  const QuoEvidenceInfo *info = quo_run_evidence (run);
  const char *title = quo_run_title (run);

  if (title == NULL || *title == '\0' || (quo_run_scenario (run) == NULL && info == NULL))
    return NULL;
  if (quo_run_scenario (run) != NULL)
    return quo_export_run_title (run);

  g_autofree char *file = g_path_get_basename (info->name);

  return info->options.is_folder || g_str_equal (title, file) ? NULL : title;
}

static char *
describe_run (QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);

  if (trace == NULL)
    {
      guint n = quo_history_operations (quo_run_history (run))->n;

      return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "History of %u operation",
                                           "History of %u operations", n),
                              n);
    }
  return quo_run_scenario (run) != NULL ? g_strdup (_ (quo_trace_declaration (trace)->title))
                                        : NULL;
}

/* A sentence ends at a full stop that a capital letter follows. */
static char *
first_sentence (const char *text)
{
  for (const char *at = text; *at != '\0'; at = g_utf8_next_char (at))
    {
      if (g_str_has_prefix (at, "。"))
        return g_strndup (text, (gsize) (at - text) + strlen ("。"));
      if (strchr (".?!", *at) != NULL && at[1] == ' '
          && g_unichar_isupper (g_utf8_get_char (at + 2)))
        return g_strndup (text, (gsize) (at - text) + 1);
    }
  return g_strdup (text);
}

/* Whether the run's conclusion has no place: a filter selects another subject, or a diagram is drawn
 * as it was written. */
static gboolean
is_beside_the_point (const QuoExportRequest *self)
{
  const QuoPicture *picture = &self->picture;
  const QuoEvidenceInfo *info = quo_run_evidence (self->run);

  if (info != NULL && info->options.format == QUO_EVIDENCE_MERMAID)
    return TRUE;
  return self->view == quo_diagram_class_find ("figure") && picture->is_whole
         && quo_filter_is_search (picture->only != NULL ? quo_find_words (picture->only)
                                                        : self->filter);
}

/* If a history shows the cycle of a weaker model, that follows the verdict which decides it. */
static char *
conclude (const QuoExportRequest *self, const QuoPicture *asked)
{
  QuoStoryRequest request = { asked->from, asked->to, .model = asked->model,
                              .verdicts = asked->verdicts, .is_bare = asked->is_bare };
  g_autoptr (QuoAnswer) answer
    = self->picture.model != asked->model ? quo_answer_new (self->run, -1, asked->verdicts) : NULL;
  gboolean is_weaker = answer != NULL && answer->main->verdict != NULL
                       && answer->main->verdict->model + 1 != self->picture.model;

  request.model = is_weaker ? self->picture.model : asked->model;

  /* The cards of a cycle name the process of each transaction. */
  gboolean has_cards
    = self->view == quo_diagram_class_find ("history") && asked->from <= 0 && asked->to <= 0;
  g_autofree char *text = quo_caption_conclusion (self->run, &request, has_cards);

  return is_weaker ? quo_join_sentences (answer->main->title, text) : g_steal_pointer (&text);
}

/* Whether the picture states the run's finding. A lesson that has not reached a step keeps it back,
 * and so does an exercise outside its figure. */
static gboolean
may_conclude (const QuoExportRequest *self, gboolean is_figure)
{
  QuoScenario *scenario = quo_run_scenario (self->run);
  gboolean is_exercise = scenario != NULL && quo_scenario_task (scenario) != NULL;

  if (self->picture.n_panels > 1 || !quo_diagram_class_shows_run (self->view))
    return FALSE;
  if (is_moment (self) && !self->picture.is_decisive)
    return !is_exercise && !quo_scenario_is_lesson (scenario)
           && self->view != quo_diagram_class_find ("figure");
  return is_figure || !is_exercise;
}

/* Whether the picture shows neither the end of the run nor the moment that it would choose itself. */
static gboolean
is_other_moment (const QuoExportRequest *self)
{
  QuoPicture own = self->picture;

  if (own.time >= quo_run_end (self->run))
    return FALSE;
  if (!quo_view_class_shows_instant (self->view))
    return TRUE;
  own.time = -1;
  quo_picture_choose_instant (&own, self->view, self->run);
  return own.time != self->picture.time;
}

/* @asked is the picture before the choice of view changed it. */
static char *
find_sentence (const QuoExportRequest *self, gboolean is_figure, const QuoPicture *asked)
{
  const QuoPicture *picture = &self->picture;
  QuoScenario *scenario = quo_run_scenario (self->run);
  const char *summary = quo_run_summary (self->run);
  gboolean is_narrated = (asked->hidden & QUO_FIGURE_NARRATION) == 0;
  gboolean is_given_moment = is_moment (self) && !picture->is_decisive;
  const QuoStoryStep *step
    = is_given_moment ? quo_picture_step (picture, self->run, picture->time) : NULL;

  /* Only a web page has room for the summary. */
  if (is_moving (self))
    return g_strdup (is_narrated && self->animation.kind == QUO_ANIMATION_PAGE ? summary : NULL);
  if (step != NULL)
    return g_strdup (is_narrated ? step->text : NULL);
  /* The summary may give the verdict away too. */
  if ((asked->hidden & QUO_FIGURE_VERDICT) != 0 && picture->n_panels < 2)
    return NULL;

  char *conclusion = may_conclude (self, is_figure) ? conclude (self, asked) : NULL;

  /* The picture of an earlier moment would seem to contradict it. */
  if (conclusion != NULL && is_given_moment && is_other_moment (self)
      && !quo_caption_is_partial (self->run))
    {
      g_autofree char *outcome = conclusion;

      return g_strdup_printf (_ ("In the whole run: %s"), outcome);
    }
  if (conclusion != NULL || is_given_moment)
    return conclusion;
  return is_narrated && scenario != NULL && summary != NULL ? first_sentence (summary) : NULL;
}

static const char *
keep (GStringChunk *texts, char *text)
{
  g_autofree char *owned = text;

  return owned != NULL ? g_string_chunk_insert (texts, owned) : NULL;
}

/* Returns @text, or NULL if it is the caption of a stored figure that was written for another run. */
static const char *
unless_outdated (QuoRun *run, const char *text)
{
  QuoScenario *scenario = quo_run_scenario (run);

  for (guint i = 0; text != NULL && i < quo_scenario_n_figures (scenario); i++)
    {
      QuoFigureSpec stored = quo_scenario_figure (scenario, i);
      gboolean has_text = g_strcmp0 (stored.caption, text) == 0;

      for (guint k = 0; k < QUO_FIGURE_PANELS_MAX; k++)
        has_text |= g_strcmp0 (stored.captions[k], text) == 0;
      if (has_text && quo_run_is_outdated (run, QUO_FIGURE_CAPTION (i)))
        return NULL;
    }
  return text;
}

/**
 * quo_export_request_set_figure:
 * @self: a request that has its run
 * @figure: a stored figure, or the same settings from elsewhere; its texts are borrowed
 *
 * Sets the view, the picture and the filter, and the theme if the figure has one. Like the
 * narration, its stored captions are left out if the scenario now runs differently.
 */
void
quo_export_request_set_figure (QuoExportRequest *self, const QuoFigureSpec *figure)
{
  QuoPicture *picture = &self->picture;

  self->view = figure->view != NULL ? quo_diagram_class_find (figure->view) : NULL;
  self->filter = figure->only;
  if (figure->theme != NULL)
    quo_export_set_theme (&self->options, figure->theme);
  *picture = (QuoPicture){
    .width = figure->width,
    .height = figure->height,
    /* A stored figure without a time shows the end, and not the decisive moment. */
    .time
    = figure->name != NULL && figure->n_times == 0 ? quo_run_end (self->run) : figure->times[0],
    .is_whole = figure->n_times == 0,
    .is_to_scale = figure->is_to_scale,
    .is_folded = !figure->is_all && !figure->is_to_scale,
    .has_all_lifelines = figure->is_all,
    .model = figure->model,
    .from = figure->from,
    .to = figure->to,
    .title = figure->title,
    .subtitle = unless_outdated (self->run, figure->caption),
    .hidden = figure->hidden,
    .text_size = figure->text_size,
    .has_overview
    = figure->name == NULL && figure->n_times == 0 && figure->from <= 0 && figure->to <= 0,
    .is_transparent = figure->is_transparent,
    .n_panels = figure->n_times > 1 ? figure->n_times : 0,
  };
  for (guint i = 0; i < figure->n_times; i++)
    {
      picture->panels[i] = figure->times[i];
      picture->captions[i] = unless_outdated (self->run, figure->captions[i]);
    }
  if (figure->n_times == 1 && figure->caption == NULL
      && (figure->hidden & QUO_FIGURE_NARRATION) == 0)
    picture->subtitle = picture->captions[0];
}

/* Whether the default figure was chosen for another run, as its bundled or outdated texts show. */
static gboolean
has_outdated_default (QuoRun *run)
{
  g_autoptr (GArray) outdated = quo_run_outdated_captions (run);

  return outdated->len > 0 || quo_scenario_is_edited_example (quo_run_scenario (run));
}

/* A scenario's figure named “default” answers a request that does not say what to draw. */
void
quo_export_take_stored_default (QuoExportRequest *request)
{
  const QuoExportRequest asked = *request;
  const QuoPicture *own = &asked.picture;
  QuoScenario *scenario = quo_run_scenario (request->run);
  QuoPicture *picture = &request->picture;
  QuoFigureSpec figure;

  if (scenario == NULL || !is_open (&asked)
      || !quo_scenario_find_figure (scenario, "default", &figure, NULL)
      || has_outdated_default (asked.run))
    return;
  quo_export_request_set_figure (request, &figure);
  if (asked.options.theme != NULL || asked.options.follows_viewer)
    request->options = asked.options;
  if (own->width > 0)
    {
      picture->width = own->width;
      picture->height = own->height;
    }
  if (own->text_size > 0)
    picture->text_size = own->text_size;
  if (own->title != NULL)
    picture->title = own->title;
  if (own->subtitle != NULL)
    picture->subtitle = own->subtitle;
  else if (picture->subtitle == NULL && *quo_run_conclusion (request->run) != '\0')
    picture->subtitle
      = (own->hidden & QUO_FIGURE_VERDICT) == 0 ? quo_run_conclusion (request->run) : "";
  picture->hidden |= own->hidden;
  picture->is_transparent |= own->is_transparent;
  picture->verdicts = own->verdicts;
  picture->never_checks = own->never_checks;
  set_figure_size (picture);
  if (picture->width <= 0)
    {
      picture->width = QUO_PICTURE_WIDTH;
      picture->height = QUO_PICTURE_HEIGHT;
    }
}

/* A title or a subtitle of the request takes precedence over a touch-up. */
static void
touch_up_titles (QuoExportRequest *request, GStringChunk *texts)
{
  g_autoptr (QuoTouchUps) all = quo_touch_ups_new (request->run, request->positions);
  const char *title = quo_touch_ups_text (all, QUO_MARK_OF_KIND (QUO_TOUCH_TITLE), NULL);
  const char *subtitle = quo_touch_ups_text (all, QUO_MARK_OF_KIND (QUO_TOUCH_SUBTITLE), NULL);

  if (request->picture.title == NULL)
    request->picture.title = keep (texts, g_strdup (title));
  if (request->picture.subtitle == NULL && (request->picture.hidden & QUO_FIGURE_VERDICT) == 0)
    request->picture.subtitle = keep (texts, g_strdup (subtitle));
}

/* Afterwards @request has a view, and a NULL title or subtitle means none. @texts owns the new
 * texts. */
void
quo_export_fill_in (QuoExportRequest *request, GStringChunk *texts)
{
  QuoPicture *picture = &request->picture;
  const QuoPicture asked = *picture;
  const char *question = quo_run_question (request->run);
  gboolean is_chosen = request->view == NULL, asks_verdict = picture->model > 0;
  gboolean is_default = is_open (request) && !has_touch_ups (request);
  gboolean is_figure
    = is_chosen ? !wants_everything (request) : request->view == quo_diagram_class_find ("figure");

  if (is_figure && !is_moving (request) && request->scene == NULL)
    set_figure_size (picture);
  if (is_chosen)
    request->view = choose_view (request);
  if (request->view == quo_diagram_class_find ("figure"))
    touch_up_titles (request, texts);
  if (picture->title == NULL)
    picture->title = own_title (request->run);
  if (picture->title == NULL && request->scene == NULL && quo_export_fits_title (question))
    picture->title = question;
  if (picture->title == NULL && request->scene == NULL)
    picture->title = keep (texts, describe_run (request->run));
  if (picture->subtitle == NULL && request->scene == NULL
      && (asks_verdict || !is_beside_the_point (request)))
    picture->subtitle = keep (texts, find_sentence (request, is_figure, &asked));
  /* A question that is not the title stands before the sentence. */
  if (question != NULL && asked.subtitle == NULL && request->scene == NULL
      && g_strcmp0 (picture->title, question) != 0)
    picture->subtitle = keep (texts, g_strjoin (" ", question, picture->subtitle, NULL));
  if (is_default && request->view == quo_diagram_class_find ("figure")
      && (picture->hidden & QUO_FIGURE_VERDICT) == 0
      && quo_figure_show_conflict (request->run, picture, texts))
    request->view = quo_diagram_class_find ("logs");
  /* The default figure has no current time. It draws the run up to the moment. */
  if (is_moment (request) && !is_moving (request)
      && request->view == quo_diagram_class_find ("figure"))
    {
      picture->is_whole = TRUE;
      picture->from = 0;
      picture->to = MAX (picture->time, 1);
    }
  picture->is_vector = request->options.format == QUO_EXPORT_SVG;
  /* Without a background, colours that follow the viewer's preference may be invisible. */
  if (picture->is_transparent && request->options.theme == NULL && !request->options.follows_viewer)
    request->options.theme = quo_theme_get (QUO_THEME_LIGHT);
}
