/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A beat in words. Titles name what a lesson has not introduced yet, so this reads the labels. */

#include "base/gettext.h"
#include "diagram/pages/lesson/beats-private.h"
#include "run/language.h"

/* A larger cluster is described only by the participants to look at, or else by its names. */
#define NODES_MAX  8
#define EVENTS_MAX 16

#define WIDTH  1366.0
#define HEIGHT 500.0

typedef struct
{
  QuoBeatState *beat;
  QuoTrace *trace;
  QuoView view;
  QuoScene *scene;
  GArray *things;    /* of guint64: the ids in drawing order */
  GHashTable *words; /* that are drawn */
  GString *out;
} Description;

/* The view may be drawn beyond its edges, or under the strip. */
static gboolean
is_drawn_text (const Description *self, guint item)
{
  QuoBox box = quo_scene_get_bounds (self->scene, item);

  return *quo_scene_get_text (self->scene, item) != '\0' && box.width > 0 && box.height > 0;
}

/* Case matters: the log record PREPARED does not show the role “prepared”. */
static GStrv
split_words (const char *text)
{
  return g_regex_split_simple ("[^\\pL\\pM\\pN]+", text, 0, 0);
}

static void
survey (Description *self)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, NULL);

  for (guint i = 0; i < quo_scene_get_n_items (self->scene); i++)
    {
      guint64 thing = quo_scene_get_id (self->scene, i);

      if (g_hash_table_add (seen, g_memdup2 (&thing, sizeof thing)))
        g_array_append_val (self->things, thing);
      if (!is_drawn_text (self, i))
        continue;

      g_auto (GStrv) words = split_words (quo_scene_get_text (self->scene, i));

      for (guint k = 0; words[k] != NULL; k++)
        g_hash_table_add (self->words, g_strdup (words[k]));
    }
}

/* Words in parentheses are exempt, because they stand for an icon or an outline. */
static gboolean
has_only_drawn_words (const Description *self, const char *title)
{
  g_auto (GStrv) parts = g_strsplit_set (title, "()", -1);

  for (guint i = 0; i < g_strv_length (parts); i += 2)
    {
      g_auto (GStrv) words = split_words (parts[i]);

      for (guint k = 0; words[k] != NULL; k++)
        if (*words[k] != '\0' && !g_hash_table_contains (self->words, words[k]))
          return FALSE;
    }
  return TRUE;
}

/* Returns the texts on @thing, except for @name, separated by commas. */
static char *
join_labels (const Description *self, guint64 thing, const char *name)
{
  GString *labels = g_string_new (NULL);

  for (guint i = 0; i < quo_scene_get_n_items (self->scene); i++)
    if (quo_scene_get_id (self->scene, i) == thing && is_drawn_text (self, i)
        && g_strcmp0 (quo_scene_get_text (self->scene, i), name) != 0)
      g_string_append_printf (labels, "%s%s", labels->len > 0 ? ", " : "",
                              quo_scene_get_text (self->scene, i));
  return g_string_free (labels, FALSE);
}

static void
add_line (Description *self, const char *name, const char *labels)
{
  g_string_append_printf (self->out, "\n%s%s%s", name, *name != '\0' && *labels != '\0' ? ": " : "",
                          labels);
}

static void
add_participant (Description *self, guint64 thing)
{
  guint who = (guint) quo_thing_index (thing);
  const char *title = quo_scene_get_id_label (self->scene, thing);
  char buffer[32];

  const char *name = quo_trace_label (self->trace, who, buffer);
  g_autofree char *labels = join_labels (self, thing, name);

  if (g_str_has_prefix (title, name) && has_only_drawn_words (self, title))
    add_line (self, title, "");
  else
    add_line (self, name, labels);
}

/* Lists the first nodes of a large cluster, and the last. */
static void
add_node_names (Description *self)
{
  guint n_nodes = quo_trace_n_nodes (self->trace);
  char buffer[32];

  g_assert (n_nodes > NODES_MAX);
  g_string_append_c (self->out, '\n');
  for (guint i = 0; i < NODES_MAX - 1; i++)
    g_string_append_printf (self->out, "%s, ", quo_trace_label (self->trace, i, buffer));
  g_string_append_printf (self->out, "…, %s", quo_trace_label (self->trace, n_nodes - 1, buffer));
}

static void
add_participants (Description *self)
{
  gboolean is_large = quo_trace_n_nodes (self->trace) > NODES_MAX;
  guint n_drawn = 0, n_added = 0;

  for (guint i = 0; i < self->things->len; i++)
    {
      guint64 thing = g_array_index (self->things, guint64, i);

      if (quo_thing_kind (thing) != QUO_THING_PARTICIPANT)
        continue;
      n_drawn++;
      if (is_large && !quo_view_emphasizes (&self->view, (guint) quo_thing_index (thing)))
        continue;
      add_participant (self, thing);
      n_added++;
    }
  if (n_drawn > 0 && n_added == 0)
    add_node_names (self);
}

/* Returns whether there was anything to say. */
static gboolean
add_event (Description *self, guint64 thing, gboolean is_subject)
{
  g_autofree char *labels = join_labels (self, thing, NULL);
  char from[32], to[32];
  QuoEvent event;

  quo_trace_read (self->trace, (guint32) quo_thing_index (thing), &event);

  gboolean is_message = event.kind == QUO_EVENT_SEND;

  if (*labels == '\0' && !(is_message && is_subject))
    return FALSE;

  guint n_participants = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);
  const char *owner
    = event.node < n_participants ? quo_trace_label (self->trace, event.node, from) : "";
  g_autofree char *name
    = is_message ? g_strconcat (owner, " → ", quo_trace_label (self->trace, event.to, to), NULL)
                 : g_strdup (owner);

  add_line (self, name, labels);
  return TRUE;
}

static void
add_events (Description *self)
{
  guint n_added = 0;

  for (int wants_subject = TRUE; wants_subject >= FALSE; wants_subject--)
    for (guint i = 0; i < self->things->len && n_added < EVENTS_MAX; i++)
      {
        guint64 thing = g_array_index (self->things, guint64, i);

        if (quo_thing_kind (thing) != QUO_THING_EVENT)
          continue;

        QuoLevel level
          = quo_relevance_level (self->beat->levels, (guint32) quo_thing_index (thing));

        if ((level == QUO_LEVEL_SUBJECT) == wants_subject && add_event (self, thing, wants_subject))
          n_added++;
      }
}

static void
add_others (Description *self)
{
  for (guint i = 0; i < self->things->len; i++)
    {
      guint64 thing = g_array_index (self->things, guint64, i);
      gboolean is_other = quo_thing_kind (thing) != QUO_THING_EVENT
                          && quo_thing_kind (thing) != QUO_THING_PARTICIPANT;
      g_autofree char *labels = is_other ? join_labels (self, thing, NULL) : NULL;

      if (labels != NULL && *labels != '\0')
        add_line (self, "", labels);
    }
}

/**
 * quo_lesson_beat_describe:
 *
 * Returns: (transfer full): the held picture in words, a line for each thing: the view, the
 *   participants, the events with the step's subject first, other labels, the decision of its rule,
 *   and the operations of the strip
 */
char *
quo_lesson_beat_describe (QuoLessonBeat *self)
{
  QUO_IN_RUN_LANGUAGE (self->run);
  QuoBeatState *state = quo_lesson_beat_prepare (self);
  g_autoptr (QuoScene) scene = quo_scene_new (state->all->metrics);
  g_autoptr (GArray) things = g_array_new (FALSE, FALSE, sizeof (guint64));
  g_autoptr (GHashTable) words = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Description description = {
    .beat = state,
    .trace = state->all->trace,
    .view = quo_lesson_beat_view (self, self->staging.to, WIDTH, HEIGHT),
    .scene = scene,
    .things = things,
    .words = words,
    .out = g_string_new (_ (self->view->title)),
  };

  quo_lesson_beat_draw_view (state, &description.view, scene);
  survey (&description);
  add_participants (&description);
  add_events (&description);
  add_others (&description);
  if (quo_lesson_beat_ruling (state) != NULL)
    add_line (&description, "", quo_lesson_beat_ruling (state)->text);
  if (self->staging.has_strip)
    quo_lesson_strip_describe (state, description.out);
  return g_string_free (description.out, FALSE);
}
