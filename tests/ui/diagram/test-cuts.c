/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Cutting the lanes of a short run into bands or pages neither strands nor loses a label. */

#include "fixture.h"
#include "picture.h"
#include "regression.h"

#include "common/generated.h"
#include "diagram/pages/picture/picture.h"
#include "story/figure/story.h"

#include <math.h>
#include <string.h>

static gboolean
has_kind (QuoRun *run, const QuoItem *item, QuoEventKind kind)
{
  return quo_thing_kind (item->id) == QUO_THING_EVENT
         && quo_trace_kind (quo_run_trace (run), (guint32) quo_thing_index (item->id)) == kind;
}

/* Without a @text_size, the text may shrink to save a cut. */
static GPtrArray *
draw_slides (const char *view, QuoRun *run, double text_size)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram (view, run);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoPicture slide
    = { .width = 1600, .height = 900, .is_whole = TRUE, .is_folded = TRUE, .text_size = text_size };
  guint n = 0;

  return quo_picture_draw_pages (diagram, &slide, metrics, &n);
}

/* With a width, a picture is not wrapped. */
static QuoScene *
draw_uncut (QuoRun *run)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  return quo_picture_draw (diagram,
                           &(QuoPicture){ .width = 1100, .is_whole = TRUE, .is_folded = TRUE },
                           metrics);
}

/* The label of a note or a command stands in only one of the bands of @pages. Each has its own clip. */
static void
check_said_once (QuoRun *run, QuoScene *const *pages, guint n_pages)
{
  g_autoptr (GHashTable) clips = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint page = 0; page < n_pages; page++)
    quo_each (const QuoItem, item, pages[page]->items)
      {
        gboolean is_label = item->primitive == QUO_PRIMITIVE_TEXT && item->plate && item->clip != 0;

        if (!is_label
            || (!has_kind (run, item, QUO_EVENT_NOTE) && !has_kind (run, item, QUO_EVENT_COMMAND)))
          continue;

        char *label
          = g_strdup_printf ("“%s” of event %u", quo_scene_string (pages[page], item->text),
                             (guint) quo_thing_index (item->id));
        QuoBox *clip = &g_array_index (pages[page]->clips, QuoBox, item->clip - 1);
        const QuoBox *known = g_hash_table_lookup (clips, label);

        if (known != NULL && known != clip)
          g_test_fail_printf ("%s is repeated across a cut", label);
        g_hash_table_insert (clips, label, clip);
      }
}

static guint
read_message (QuoRun *run, const QuoItem *item)
{
  QuoEvent send;

  quo_trace_read (quo_run_trace (run), (guint32) quo_thing_index (item->id), &send);
  return send.what;
}

static gboolean
is_message_label (QuoRun *run, const QuoItem *item)
{
  return item->landmark == QUO_LANDMARK_MESSAGE_LABEL && has_kind (run, item, QUO_EVENT_SEND);
}

/* Whether @page draws the message of @label, and names it. A node's may share the label of another. */
static gboolean
names_message (QuoRun *run, QuoScene *page, const QuoItem *label)
{
  guint message = read_message (run, label), arrow = 0;

  if (!quo_scene_find_by_id (page, label->id, &arrow))
    return FALSE;
  quo_each (const QuoItem, item, page->items)
    if (is_message_label (run, item) && read_message (run, item) == message
        && (item->id == label->id || message < QUO_MESSAGE_REQUEST))
      return TRUE;
  return FALSE;
}

/* Each message of the story that has a label without cuts has one on a slide, unless that warns. */
static void
check_messages_named (QuoRun *run, GPtrArray *slides)
{
  g_autoptr (QuoScene) uncut = draw_uncut (run);
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ .is_bare = TRUE });
  g_autoptr (GArray) labels = picture_list (uncut, QUO_LANDMARK_MESSAGE_LABEL);

  quo_each (const PictureMark, label, labels)
    {
      guint32 send = label->event;
      gboolean is_named
        = !is_message_label (run, label->last_line) || quo_story_lookup (story, send) == NULL;

      quo_each_pointer (QuoScene, slide, slides)
        is_named = is_named || quo_scene_get_omissions (slide)[0] != NULL
                   || names_message (run, slide, label->last_line);
      if (!is_named)
        g_test_fail_printf ("message %u has a label on no slide", send);
    }
}

static guint
count_leader_lines (QuoScene *scene)
{
  guint n = 0;

  quo_each (const QuoItem, item, scene->items)
    n += item->primitive == QUO_PRIMITIVE_LINE && item->style == QUO_STYLE_LINK
         && item->dash == QUO_DASH_DOTTED && item->id == 0;
  return n;
}

static void
check_view (const char *view, QuoRun *run)
{
  g_autoptr (QuoScene) picture = fixture_picture (view, run);
  g_autoptr (GPtrArray) slides = draw_slides (view, run, 0);

  g_test_message ("The view is %s.", view);
  g_assert_cmpuint (count_leader_lines (picture), ==, 0);
  check_said_once (run, &picture, 1);
  g_assert_nonnull (slides);
  check_said_once (run, (QuoScene **) slides->pdata, slides->len);
  if (slides->len > 1 && g_str_equal (view, "sequence"))
    check_messages_named (run, slides);
}

static void
cuts_keep_labels (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);

  if (!quo_run_is_short (run))
    return;
  check_view ("sequence", run);
  if (quo_diagram_class_find ("space-time")->is_offered (run))
    check_view ("space-time", run);
}

static void
slides_need_no_leader_lines (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);
  g_autoptr (GPtrArray) slides = draw_slides ("sequence", run, 16);

  g_assert_cmpuint (slides->len, >, 1);
  quo_each_pointer (QuoScene, slide, slides)
    g_assert_cmpuint (count_leader_lines (slide), ==, 0);
  check_messages_named (run, slides);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  regression_add ("/ui/diagram/cuts/note-before-a-column", "note-before-cut", cuts_keep_labels);
  regression_add ("/ui/diagram/cuts/command-before-a-band", "command-before-cut", cuts_keep_labels);
  regression_add ("/ui/diagram/cuts/crowded-lanes-grow", "crowded-link-changes", cuts_keep_labels);
  regression_add ("/ui/diagram/cuts/stamp-clears-a-symbol", "stamp-at-pause", cuts_keep_labels);
  regression_add ("/ui/diagram/cuts/stamp-stays-in-its-band", "stamp-at-edge", cuts_keep_labels);
  regression_add ("/ui/diagram/cuts/stubs-have-no-labels", "votes-across-slides",
                  slides_need_no_leader_lines);
  regression_add ("/ui/diagram/cuts/a-harmful-cut-moves", "replies-across-slides",
                  slides_need_no_leader_lines);
  generated_add_cases ("/ui/diagram/cuts/generated", 6, 84, cuts_keep_labels);
  return picture_run_tests ();
}
