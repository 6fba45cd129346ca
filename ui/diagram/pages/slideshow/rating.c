/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Views drop or move texts silently when their room shrinks, so their drawings are compared. */

#include "base/each.h"
#include "diagram/pages/slideshow/part.h"
#include "scene/finish.h"
#include "scene/words.h"

#include <math.h>

/* Of a page whose time runs to the right. */
#define TEXT_SHARE_MAX 0.125

static gboolean
is_name (QuoScene *scene, guint index)
{
  return quo_thing_kind (quo_scene_get_id (scene, index)) == QUO_THING_PARTICIPANT
         && quo_scene_get_primitive (scene, index) == QUO_PRIMITIVE_TEXT
         && quo_scene_get_landmark (scene, index) == QUO_LANDMARK_NONE;
}

/* Returns where the lane of the name @index stands, px. */
static double
find_lane (const QuoShowPart *part, QuoScene *scene, guint index)
{
  QuoBox name = quo_scene_get_bounds (scene, index);

  return part->knots != NULL ? name.y + name.height / 2 : name.x + name.width / 2;
}

/* Whether all of the label @index is nearer to another lane than to that of its event. */
static gboolean
is_stray (const QuoShowPart *part, QuoScene *scene, guint index)
{
  QuoTrace *trace = part->source->trace;
  guint64 id = quo_scene_get_id (scene, index);
  guint32 event = (guint32) quo_thing_index (id);
  QuoBox box = quo_scene_get_bounds (scene, index);
  double from = part->knots != NULL ? box.y : box.x;
  double to = from + (part->knots != NULL ? box.height : box.width);
  double own = INFINITY;

  if (quo_thing_kind (id) != QUO_THING_EVENT || quo_trace_kind (trace, event) == QUO_EVENT_LINKS
      || quo_scene_get_landmark (scene, index) != QUO_LANDMARK_LABEL)
    return FALSE;

  guint node = quo_trace_node (trace, event);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (is_name (scene, i) && quo_thing_index (quo_scene_get_id (scene, i)) == node)
      own = find_lane (part, scene, i);

  double nearest = CLAMP (own, from, to);

  for (guint i = 0; isfinite (own) && i < quo_scene_get_n_items (scene); i++)
    if (is_name (scene, i) && quo_thing_index (quo_scene_get_id (scene, i)) != node
        && fabs (find_lane (part, scene, i) - nearest) < fabs (own - nearest))
      return TRUE;
  return FALSE;
}

static guint
count_letters (const char *text)
{
  guint n = 0;

  for (const char *at = text; *at != '\0'; at = g_utf8_next_char (at))
    n += g_unichar_isalnum (g_utf8_get_char (at)) ? 1 : 0;
  return n;
}

static guint
look_up (GHashTable *letters, gconstpointer key)
{
  return letters != NULL ? GPOINTER_TO_UINT (g_hash_table_lookup (letters, key)) : 0;
}

/* Which arrows share a label depends on the room, so a label of Figure counts by its words. */
static void
add_words (QuoShowRating *self, const char *text)
{
  g_auto (GStrv) words = g_strsplit_set (text, " (),;", -1);

  for (guint i = 0; words[i] != NULL; i++)
    g_hash_table_replace (self->letters, g_strdup (words[i]),
                          GUINT_TO_POINTER (count_letters (words[i])));
}

/* A state view says something else about each thing at each @time. */
static void
add_letters (QuoShowRating *self, const QuoShowPart *part, QuoScene *scene, QuoTime time)
{
  g_autoptr (GHashTable) own = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  if (self->letters == NULL)
    self->letters = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint n = count_letters (quo_scene_get_text (scene, i));

      if (n == 0 || quo_scene_get_id (scene, i) == 0)
        continue;
      if (part->row != NULL && quo_scene_get_landmark (scene, i) == QUO_LANDMARK_MESSAGE_LABEL)
        {
          add_words (self, quo_scene_get_text (scene, i));
          continue;
        }

      char *key = g_strdup_printf ("%" G_GUINT64_FORMAT " %" G_GINT64_FORMAT,
                                   quo_scene_get_id (scene, i), time);

      n += look_up (own, key);
      g_hash_table_replace (self->letters, g_strdup (key),
                            GUINT_TO_POINTER (MAX (n, look_up (self->letters, key))));
      g_hash_table_replace (own, key, GUINT_TO_POINTER (n));
    }
}

/* Finishes @part, and adds what it shows at @time. For @told, see QuoShowCue. */
void
quo_show_rating_add (QuoShowRating *self, QuoShowPart *part, QuoTime time, guint told)
{
  quo_show_part_finish (part);

  const QuoShowRequest *request = &part->source->request;
  const QuoShowCue cue = { time, told, .shows_findings = TRUE };
  g_autoptr (QuoScene) scene = quo_show_part_draw (part, &cue);
  gboolean has_axis = request->is_revealed || quo_diagram_class (request->diagram)->strip != NULL;
  double area = 0;

  quo_scene_check_texts (scene, has_axis ? QUO_COVERAGE_PART : QUO_COVERAGE_ALL);
  self->n_faults += g_strv_length ((char **) quo_scene_get_omissions (scene));
  self->n_leaders += quo_scene_count_landmarks (scene, QUO_LANDMARK_LEADER_LINE);
  if (part->row != NULL)
    quo_each (const QuoFigureLabel, label, part->row->labels)
      self->n_leaders += label->has_leader ? 1 : 0;
  for (guint i = 0; request->is_revealed && i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT)
      {
        QuoBox box = quo_scene_get_bounds (scene, i);

        area += part->knots != NULL ? box.width * box.height : 0;
        self->n_faults += is_stray (part, scene, i) ? 1 : 0;
      }
  self->text_share = fmax (self->text_share, area / (part->room.x * part->room.y));
  add_letters (self, part, scene, request->is_revealed ? 0 : time);
}

/* Whether text of the size of @self is no worse than that of @smaller. */
gboolean
quo_show_rating_keeps (const QuoShowRating *self, const QuoShowRating *smaller)
{
  GHashTableIter iter;
  gpointer key = NULL, n = NULL;

  if (self->n_faults > smaller->n_faults || self->n_leaders > smaller->n_leaders
      || self->text_share > TEXT_SHARE_MAX)
    return FALSE;
  g_hash_table_iter_init (&iter, smaller->letters);
  while (g_hash_table_iter_next (&iter, &key, &n))
    if (look_up (self->letters, key) < GPOINTER_TO_UINT (n))
      return FALSE;
  return TRUE;
}

void
quo_show_rating_clear (QuoShowRating *self)
{
  g_clear_pointer (&self->letters, g_hash_table_unref);
}
