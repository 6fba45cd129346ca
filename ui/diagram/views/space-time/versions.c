/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The version vector of a process and its values, at each event that changes them. Each value
 * has a dot: the process that wrote it, and that process's count of updates. */

#include "diagram/views/space-time/space-time-private.h"

#include "base/gettext.h"
#include "contract/data-meaning.h"
#include "diagram/shared/lanes/wording.h"

#include <math.h>

/* Only this many changes are labelled. */
#define VERSIONS_MAX 5000
#define PAD          6.0

typedef struct
{
  int versions;
  int siblings; /* the latest value of each process */
  int older;    /* earlier values that survived a blind write */
} Fields;

static void
clear_mark (gpointer data)
{
  QuoValueMark *mark = data;

  g_free ((char *) mark->text);
}

/* Returns the tint of the process that a dot such as "A:2" names. */
static guint
find_dot_tint (QuoTrace *trace, gint64 dot)
{
  char buffer[32];

  for (guint node = 0; node < MIN (quo_trace_n_nodes (trace), QUO_SPACE_CELLS_MAX); node++)
    {
      g_autofree char *prefix = g_strconcat (quo_trace_label (trace, node, buffer), ":", NULL);

      if (g_str_has_prefix (quo_trace_name (trace, dot), prefix))
        return quo_process_tint (node);
    }
  return QUO_TINT_NEUTRAL;
}

/* @dot is NULL for a value without siblings. */
static void
add_value (QuoSpaceTime *self, gint64 name, guint tint, const char *dot, GArray *marks)
{
  const char *value = quo_trace_name (self->trace, name);
  QuoValueMark mark
    = { .ink.tint = tint,
        .kind = QUO_STORED_VALUE,
        .text = dot != NULL ? g_strdup_printf ("%s (%s)", value, dot) : g_strdup (value) };

  g_array_append_val (marks, mark);
}

/* Returns an array of QuoValueMark: the text of the version vector after @event, and the values. */
static GArray *
describe_version (QuoSpaceTime *self, const Fields *fields, guint32 event)
{
  QuoReplay *replay = self->replay;
  guint node = quo_trace_node (self->trace, event);
  g_autoptr (GString) text = g_string_new (NULL);
  GArray *marks = g_array_new (FALSE, FALSE, sizeof (QuoValueMark));
  char buffer[32];
  gint64 key = 0;
  gboolean is_whole = self->version_form == QUO_VERSIONS_WHOLE;

  g_array_set_clear_func (marks, clear_mark);
  quo_replay_seek (replay, event + 1);
  quo_palette_stamp_text (self->trace, quo_replay_table (replay, node, (guint) fields->versions),
                          text);
  g_array_append_vals (marks,
                       &(QuoValueMark){ .text = is_whole
                                                  ? g_strdup_printf (_ ("version %s"), text->str)
                                                  : g_strdup ("") },
                       1);

  const QuoTable *older = quo_replay_table (replay, node, (guint) fields->older);
  const QuoTable *latest = quo_replay_table (replay, node, (guint) fields->siblings);
  guint n_older = older != NULL ? quo_table_n_rows (older) : 0;
  guint n_latest = latest != NULL ? quo_table_n_rows (latest) : 0;
  gboolean has_dots = is_whole && n_older + n_latest > 1;

  for (guint i = 0; i < n_older; i++)
    {
      const gint64 *row = quo_table_nth (older, i, &key);

      add_value (self, row[0], find_dot_tint (self->trace, key),
                 has_dots ? quo_trace_name (self->trace, key) : NULL, marks);
    }
  for (guint i = 0; i < n_latest; i++)
    {
      const gint64 *row = quo_table_nth (latest, i, &key);

      g_string_printf (text, "%s:%" G_GINT64_FORMAT,
                       quo_trace_label (self->trace, (guint) key, buffer), row[1]);
      add_value (self, row[0], quo_process_tint ((guint) key), has_dots ? text->str : NULL, marks);
    }
  return marks;
}

/* Finds the changes in the new part of the run, if the protocol keeps version vectors. */
void
quo_space_find_versions (QuoSpaceTime *self)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);
  const QuoDataSemantics *data = quo_semantics_of (declaration)->data;

  if (data == NULL || data->versions == NULL || self->version_form == QUO_VERSIONS_HIDDEN)
    return;

  Fields fields = { quo_declaration_find_field (declaration, data->versions),
                    quo_declaration_find_field (declaration, data->siblings),
                    quo_declaration_find_field (declaration, data->older) };

  for (; self->n_versioned < quo_trace_length (self->trace)
         && g_hash_table_size (self->versions) < VERSIONS_MAX;
       self->n_versioned++)
    {
      QuoChangeReader reader;
      QuoChange change;
      gboolean has_changed = FALSE;

      quo_trace_changes (self->trace, self->n_versioned, &reader);
      while (quo_change_reader_next (&reader, &change))
        has_changed |= (int) change.field == fields.versions
                       || (int) change.field == fields.siblings
                       || (int) change.field == fields.older;
      if (has_changed && quo_trace_kind (self->trace, self->n_versioned) != QUO_EVENT_CRASH)
        g_hash_table_insert (self->versions,
                             GUINT_TO_POINTER (quo_trace_step (self->trace, self->n_versioned)),
                             describe_version (self, &fields, self->n_versioned));
    }
}

void
quo_space_set_version_form (QuoSpaceTime *self, QuoVersionForm form)
{
  if (form == self->version_form)
    return;
  self->version_form = form;
  self->n_versioned = 0;
  g_hash_table_remove_all (self->versions);
  quo_space_find_versions (self);
}

static GArray *
find_marks (QuoSpaceTime *self, guint32 event)
{
  return g_hash_table_lookup (self->versions,
                              GUINT_TO_POINTER (quo_trace_step (self->trace, event)));
}

/* Returns the version vector and the values among @marks as one line. */
static char *
join_marks (GArray *marks)
{
  g_autoptr (GString) values = g_string_new (NULL);
  GString *line = g_string_new (g_array_index (marks, QuoValueMark, 0).text);
  guint n = marks->len - 1;

  for (guint i = 1; i <= n; i++)
    g_string_append_printf (values, "%s%s", i > 1 ? ", " : "",
                            g_array_index (marks, QuoValueMark, i).text);
  g_string_append (line, line->len > 0 ? " · " : "");
  if (n > 1)
    g_string_append_printf (line, ngettext ("%u sibling: %s", "%u siblings: %s", n), n,
                            values->str);
  else
    g_string_append (line, values->str);
  return g_string_free (line, FALSE);
}

/* Whether @event is a note that says no more than the version of its step. A protocol declares the
 * plain note of each meaning first; a variant, such as a blind write, says more. */
gboolean
quo_space_version_restates (QuoSpaceTime *self, guint32 event)
{
  const QuoNoteSpec *notes = quo_trace_declaration (self->trace)->notes;
  QuoEvent note;

  if (quo_trace_kind (self->trace, event) != QUO_EVENT_NOTE || find_marks (self, event) == NULL)
    return FALSE;
  quo_trace_read (self->trace, event, &note);
  for (guint i = 0; i < note.what; i++)
    if (notes[i].meaning == notes[note.what].meaning)
      return FALSE;
  return quo_note_restates (self->trace, event, (QuoInstantMarks){ .has_value = TRUE });
}

/* Siblings stand side by side. */
static QuoNotation
notation_of (QuoSpaceTime *self, QuoScene *scene)
{
  return (QuoNotation){ scene, self->metrics, FALSE,
                        quo_metrics_get_size (self->metrics, QUO_FONT_SMALL) };
}

/* Returns a copy of the values among @marks. */
static QuoValueMark *
copy_values (GArray *marks, gboolean is_strong)
{
  QuoValueMark *values = g_new0 (QuoValueMark, marks->len);

  for (guint i = 1; i < marks->len; i++)
    {
      values[i - 1] = g_array_index (marks, QuoValueMark, i);
      values[i - 1].ink.is_strong = is_strong;
    }
  return values;
}

static gboolean
is_of_pair (QuoSpaceTime *self, guint32 event)
{
  guint32 step = quo_trace_step (self->trace, event);

  return self->has_pair
         && (step == quo_trace_step (self->trace, self->pair[0])
             || step == quo_trace_step (self->trace, self->pair[1]));
}

/* Returns the width of the version of @event's step, px, or 0 if it has none. */
double
quo_space_version_width (QuoSpaceTime *self, guint32 event)
{
  GArray *marks = find_marks (self, event);

  if (marks == NULL)
    return 0;

  QuoNotation notation = notation_of (self, NULL);
  g_autofree QuoValueMark *values = copy_values (marks, is_of_pair (self, event));
  const char *version = g_array_index (marks, QuoValueMark, 0).text;

  return ceil (fmax (quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, version),
                     quo_mark_values_size (&notation, values, marks->len - 1).x))
         + 2;
}

/* The chips are nearest to the event, and the vector is beyond them. */
static void
draw_marks (QuoSpaceFrame *frame, const QuoSpacePoint *point, GArray *marks, QuoBox box)
{
  QuoSpaceTime *self = frame->self;
  QuoNotation notation = notation_of (self, frame->scene);
  g_autofree QuoValueMark *values
    = copy_values (marks,
                   is_of_pair (self, point->last) && quo_space_shows_pair (self, frame->view));
  QuoPoint size = quo_mark_values_size (&notation, values, marks->len - 1);
  double y = quo_track_across (&frame->track, quo_trace_node (self->trace, point->last));
  gboolean is_above = box.y < y;
  double x = CLAMP (point->x - size.x / 2, box.x, box.x + box.width - size.x);
  double line = box.height - size.y;

  quo_scene_begin_group (frame->scene, QUO_STYLE_EVENT,
                         quo_thing_id (QUO_THING_EVENT, point->first), NULL);
  /* Siblings can reach as far as the next event. */
  if (marks->len > 2 && !frame->has_cells)
    quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED), point->x,
                        y + (is_above ? -QUO_SPACE_DISC : QUO_SPACE_DISC), point->x,
                        box.y + (is_above ? box.height : 0));
  quo_mark_values (&notation, values, marks->len - 1,
                   quo_glyph_point (x, box.y + (is_above ? line : 0)));
  quo_glyph_text (frame->scene,
                  QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL,
                           .align = QUO_ALIGN_MIDDLE, .plate = TRUE),
                  box.x + box.width / 2, box.y + (is_above ? 0 : size.y) + line / 2,
                  g_array_index (marks, QuoValueMark, 0).text);
  quo_scene_end_group (frame->scene);
}

/* Draws the version beyond the point's vector clock, or else on the other side of the lane. */
void
quo_space_draw_version (QuoSpaceFrame *frame, const QuoSpacePoint *point)
{
  QuoSpaceTime *self = frame->self;
  GArray *marks = find_marks (self, point->last);
  guint node = quo_trace_node (self->trace, point->last);

  if (marks == NULL || point->x < frame->lanes->gutter || point->x > frame->view->viewport.width)
    return;

  double height = self->version_form == QUO_VERSIONS_WHOLE ? QUO_SPACE_VERSION : QUO_SPACE_CELL;
  double near = QUO_SPACE_DISC + 6 + height / 2;
  double side = quo_space_goes_above (frame, point, node) ? -1 : 1, far = near + QUO_SPACE_CELL + 2;
  double aways[] = { side * near, side * far, -side * near, -side * far };
  QuoBox box = quo_glyph_box (0, 0, quo_space_version_width (self, point->last), height);

  /* A box belongs to the nearest lane. */
  if (far > frame->spacing * 0.6 + 2 * PAD)
    aways[1] = aways[3] = -side * near;
  if (frame->has_colors
      && quo_space_claim_near (frame,
                               quo_glyph_point (point->x, quo_track_across (&frame->track, node)),
                               aways, G_N_ELEMENTS (aways), &box))
    {
      draw_marks (frame, point, marks, box);
      return;
    }

  g_autofree char *text = join_marks (marks);
  QuoLabel label = { .text = text,
                     .style = QUO_STYLE_TEXT,
                     .font = QUO_FONT_SMALL,
                     .id = quo_thing_id (QUO_THING_EVENT, point->first) };

  quo_space_place_note (frame, &label, point->last, FALSE);
}
