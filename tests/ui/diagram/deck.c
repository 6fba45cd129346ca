/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "deck.h"

#include "diagram/pages/slideshow/slideshow.h"
#include "export/request.h"
#include "fixture.h"

static char *
name_node (guint style, guint i)
{
  static const char *const cities[]
    = { "paris", "tokyo", "lima", "oslo", "nairobi", "denver", "seoul", "rome" };

  if (style == 0)
    return g_strdup_printf ("%c", 'A' + i);
  if (style == 1 && i < G_N_ELEMENTS (cities))
    return g_strdup (cities[i]);
  return g_strdup_printf (style == 2 ? "node-%u" : "n%u", i + 1);
}

static guint
pick (GRand *rand, guint from, guint to)
{
  return (guint) g_rand_int_range (rand, (int) from, (int) to + 1);
}

static void
add_work (GString *json, GRand *rand, const char *protocol, char **nodes, guint nth)
{
  guint n = g_strv_length (nodes), node = pick (rand, 0, n - 1);
  const char *client = pick (rand, 0, 1) == 0 ? "ann" : "bob";

  if (g_str_equal (protocol, "gossip"))
    g_string_append_printf (json, "'do':'update','node':'%s','key':'k','value':'v%u'", nodes[node],
                            nth);
  else if (g_str_equal (protocol, "vector-clocks") && pick (rand, 0, 3) == 0)
    g_string_append_printf (json, "'do':'local','node':'%s'", nodes[node]);
  else if (g_str_equal (protocol, "vector-clocks"))
    g_string_append_printf (json, "'do':'send','node':'%s','to':'%s'", nodes[node],
                            nodes[(node + pick (rand, 1, n - 1)) % n]);
  else if (nth > 0 && pick (rand, 0, 1) == 0)
    g_string_append_printf (json, "'do':'read','client':'%s','key':'x'", client);
  else
    g_string_append_printf (json, "'do':'write','client':'%s','key':'x','value':%u", client,
                            nth + 1);
}

/* Adds work, and to most runs a fault that some repair. Returns the time of the last action, ms. */
static guint
add_script (GString *json, GRand *rand, const char *protocol, char **nodes, DeckLength length)
{
  static const char *const faults[][2]
    = { { "crash", "restart" }, { "isolate", "heal" }, { "pause", "resume" } };
  gboolean has_clocks = g_str_equal (protocol, "vector-clocks");
  guint n
    = has_clocks ? pick (rand, 3, 9) : pick (rand, 1, g_str_equal (protocol, "gossip") ? 2 : 3);
  guint time = g_str_equal (protocol, "raft") ? 320 : 10, first = time;
  guint fault = pick (rand, 0, G_N_ELEMENTS (faults));
  const char *victim = nodes[pick (rand, 0, g_strv_length (nodes) - 1)];

  if (length == DECK_MANY_ACTIONS && !g_str_equal (protocol, "gossip"))
    n = pick (rand, 21, 26);
  for (guint i = 0; i < n; i++, time += has_clocks ? pick (rand, 5, 50) : pick (rand, 60, 160))
    {
      g_string_append_printf (json, "%s{'at':'%ums',", i > 0 ? "," : "", time);
      add_work (json, rand, protocol, nodes, i);
      g_string_append_c (json, '}');
    }
  if (fault == G_N_ELEMENTS (faults))
    return time;
  first = pick (rand, first + 5, time);
  g_string_append_printf (json, ",{'at':'%ums','do':'%s','node':'%s'}", first, faults[fault][0],
                          victim);
  if (pick (rand, 0, 2) == 0)
    return time;
  first += pick (rand, 50, 300);
  g_string_append_printf (json, ",{'at':'%ums','do':'%s'", first, faults[fault][1]);
  g_string_append_printf (json, fault == 1 ? "}" : ",'node':'%s'}", victim);
  return MAX (time, first);
}

/* Returns the text of a scenario of @protocol. */
char *
deck_generate (const char *protocol, guint seed, DeckLength length)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
  gboolean is_gossip = g_str_equal (protocol, "gossip");
  gboolean has_clients = !is_gossip && !g_str_equal (protocol, "vector-clocks");
  guint n = is_gossip ? pick (rand, 6, 20) : pick (rand, 3, 5), style = pick (rand, 0, 3);
  g_auto (GStrv) nodes = g_new0 (char *, n + 1);
  GString *json = g_string_new (NULL);

  for (guint i = 0; i < n; i++)
    nodes[i] = name_node (style, i);

  g_autofree char *names = g_strjoinv ("','", nodes);

  g_string_printf (json,
                   "{'quorate':1,'seed':%u,'protocol':'%s','nodes':['%s'],"
                   "'network':{'latency':{'uniform':['10ms','%ums']}",
                   seed, protocol, names, pick (rand, 11, 30));
  for (guint i = 0, leap = pick (rand, 2, 4); is_gossip && i < n; i++)
    g_string_append_printf (json, "%s['%s','%s'],['%s','%s']%s",
                            i == 0 ? ",'topology':{'links':[" : ",", nodes[i], nodes[(i + 1) % n],
                            nodes[i], nodes[(i + leap) % n], i + 1 == n ? "]}" : "");
  g_string_append (json, is_gossip ? "},'options':{'interval':'100ms','stop':'never'}," : "},");
  if (g_str_equal (protocol, "primary-backup"))
    g_string_append (json, "'options':{'replication':'asynchronous','reads':'local'},");
  if (has_clients && length == DECK_WORKLOAD)
    g_string_append_printf (json,
                            "'clients':[{'id':'ann','at':'%s'},{'id':'bob','at':'%s'},{'id':'load',"
                            "'at':'%s','workload':{'rate':'%u/s','keys':1}}],",
                            nodes[0], nodes[n - 1], nodes[0], pick (rand, 8, 20));
  else if (has_clients)
    g_string_append_printf (json, "'clients':[{'id':'ann','at':'%s'},{'id':'bob','at':'%s'}],",
                            nodes[0], nodes[n - 1]);

  guint last = add_script (g_string_append (json, "'script':["), rand, protocol, nodes, length);

  g_string_append_printf (json, "],'until':'%ums'}", last + (is_gossip ? 1200 : 250));
  return g_strdelimit (g_string_free (json, FALSE), "'", '"');
}

/* Returns whether QUORATE_SEEDS asks for a seed or a range. */
gboolean
deck_read_seeds (guint *ret_first, guint *ret_last)
{
  const char *text = g_getenv ("QUORATE_SEEDS");
  char *rest = NULL;

  if (text == NULL || *text == '\0')
    return FALSE;
  *ret_first = *ret_last = (guint) g_ascii_strtoull (text, &rest, 10);
  if (g_str_has_prefix (rest, ".."))
    *ret_last = (guint) g_ascii_strtoull (rest + 2, NULL, 10);
  return TRUE;
}

/* Returns the scenes of the slides of 1280 × 720. @text_size is 0 for the largest that fits. */
GPtrArray *
deck_draw (QuoRun *run, const char *view, double text_size, char **ret_warning)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new_for_export (run, metrics, 0, 0, &error);
  GPtrArray *slides = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scene_unref);
  QuoSlideshowRequest request
    = { quo_diagram_class_find (view),
        { QUO_PICTURE_WIDTH, QUO_PICTURE_HEIGHT, .text_size = text_size } };

  g_assert_no_error (error);

  g_autoptr (QuoSlideshow) show = quo_slideshow_new (beats, &request, &error);

  g_assert_no_error (error);
  for (guint i = 0; i < quo_slideshow_count (show); i++)
    g_ptr_array_add (slides, quo_slideshow_draw (show, i, quo_slideshow_time (show, i)));
  if (ret_warning != NULL)
    *ret_warning = quo_slideshow_describe_shrinkage (show);
  return slides;
}

/* Returns the picture of the whole run, at its default size. */
QuoScene *
deck_draw_still (QuoRun *run, const char *view)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram (view, run);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoPicture picture
    = { QUO_PICTURE_WIDTH, QUO_PICTURE_HEIGHT, .is_whole = TRUE,
        .is_folded = TRUE, .may_grow = TRUE,   .text_size = QUO_PICTURE_TEXT_SIZE };
  g_autoptr (GPtrArray) pages = quo_export_draw (diagram, &picture, FALSE, metrics, NULL);

  return quo_scene_ref (pages->pdata[0]);
}

gboolean
deck_is_complete_arrow (const PictureMark *mark)
{
  return (mark->kind == QUO_LANDMARK_MESSAGE || mark->kind == QUO_LANDMARK_DUPLICATE)
         && mark->event != QUO_NO_EVENT
         && (mark->shape->head != QUO_HEAD_NONE || mark->end > mark->first + 1);
}
