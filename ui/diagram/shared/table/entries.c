/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the entries of a log or a store say, and where the replicas differ. */

#include "diagram/shared/table/table.h"

#include "base/gettext.h"
#include "cards/commit.h"
#include "contract/display-names.h"
#include "contract/meaning.h"
#include "trace/text/describe.h"

#include <math.h>
#include <string.h>

/* At most this many different values of one place are counted. */
#define VARIANTS_MAX 8

typedef struct
{
  const gint64 *columns;
  guint n;
  gboolean is_committed;
} Variant;

static const QuoFieldSpec *
field_of (const QuoLogs *self)
{
  return &self->palette.declaration->fields[self->schema.field];
}

gboolean
quo_logs_is_same (const QuoLogs *self, const gint64 *one, const gint64 *other)
{
  const QuoLogsSchema *schema = &self->schema;

  if (self->is_log)
    return memcmp (one, other, schema->n_columns * sizeof (gint64)) == 0;
  for (guint i = 0; i < schema->n_order; i++)
    if (one[schema->order[i]] != other[schema->order[i]])
      return FALSE;
  return one[schema->value] == other[schema->value];
}

gboolean
quo_logs_is_committed (const QuoLogs *self, guint node, gint64 key)
{
  return self->is_log && key <= quo_cards_commit (self->cards, self->replay, node);
}

/* Returns the number of places up to the last entry of @node. */
guint
quo_logs_row_end (const QuoLogs *self, guint node)
{
  const QuoTable *table = quo_logs_table (self, node);
  guint n_places = quo_log_writes_n_places (self->writes);
  gint64 last = 0;

  if (!self->is_log)
    return quo_log_writes_n_keys (self->writes, quo_replay_position (self->replay));
  if (n_places == 0)
    return 0;
  if (table == NULL || !quo_table_last (table, &last))
    last = quo_replay_scalar (self->replay, node, (guint) self->schema.commit);
  return (guint) CLAMP (last - quo_log_writes_key (self->writes, 0) + 1, 0, n_places);
}

static void
count_variant (const QuoLogs *self,
               Variant *variants,
               guint *n_variants,
               const gint64 *columns,
               gboolean committed)
{
  guint i = 0;

  while (i < *n_variants && !quo_logs_is_same (self, variants[i].columns, columns))
    i++;
  if (i == VARIANTS_MAX)
    return;
  if (i == *n_variants)
    variants[(*n_variants)++] = (Variant){ .columns = columns };
  variants[i].n++;
  variants[i].is_committed |= committed;
}

/* The usual value is the committed one, or else the most frequent. A tie has none. */
static QuoLogsPlace
judge (const QuoLogs *self, const Variant *variants, guint n_variants)
{
  const Variant *most = NULL;
  guint n_committed = 0;
  gboolean is_even = FALSE;

  for (guint i = 0; i < n_variants; i++)
    {
      n_committed += self->is_log && variants[i].is_committed;
      if (most == NULL || variants[i].n > most->n)
        {
          most = &variants[i];
          is_even = FALSE;
        }
      else if (variants[i].n == most->n)
        is_even = TRUE;
    }
  for (guint i = 0; n_committed == 1 && i < n_variants; i++)
    if (variants[i].is_committed)
      {
        most = &variants[i];
        is_even = FALSE;
      }

  /* Without terms, committed entries may differ only in their order, as those of a broadcast do. */
  gboolean is_open = is_even || (n_committed > 1 && self->schema.epoch >= 0);

  return (QuoLogsPlace){
    .usual = most != NULL && !is_open ? most->columns : NULL,
    .is_held = n_variants > 0,
    .is_equal = n_variants<2, .is_conflict = n_committed> 1,
  };
}

/* Whether a running @node that lacks a key of the store had it earlier. */
static gboolean
has_removed (const QuoLogs *self, guint node, guint place)
{
  guint32 position = quo_replay_position (self->replay);

  return !self->is_log && quo_replay_life (self->replay, node) != QUO_LIFE_DOWN
         && quo_log_writes_event (self->writes, node, place, position) != QUO_NO_EVENT;
}

/* Finds out whether replicas differ at @place, including replicas that are out of sight.
 * A replica that lacks an entry does not differ: it is behind. But if more replicas have removed
 * a key than still hold it, those that hold it differ. */
QuoLogsPlace
quo_logs_judge_place (const QuoLogs *self, guint place)
{
  gint64 key = quo_log_writes_key (self->writes, place);
  Variant variants[VARIANTS_MAX];
  guint n_variants = 0, n_held = 0, n_removed = 0;

  for (guint node = 0; node < self->n_nodes; node++)
    {
      const QuoTable *table = quo_logs_table (self, node);
      const gint64 *columns = table != NULL ? quo_table_get (table, key) : NULL;

      if (columns != NULL)
        count_variant (self, variants, &n_variants, columns,
                       quo_logs_is_committed (self, node, key));
      n_held += columns != NULL;
      n_removed += columns == NULL && has_removed (self, node, place);
    }
  if (n_held > 0 && n_removed > n_held)
    return (QuoLogsPlace){ .is_held = TRUE };
  return judge (self, variants, n_variants);
}

void
quo_logs_compare (QuoLogsFrame *frame)
{
  for (guint place = frame->first_place; place < frame->last_place; place++)
    frame->places[place - frame->first_place] = quo_logs_judge_place (frame->self, place);
}

char *
quo_logs_key_text (const QuoLogs *self, gint64 key)
{
  GString *text = g_string_new (NULL);

  quo_describe_value (self->trace, &field_of (self)->key, key, text);
  return g_string_free (text, FALSE);
}

/* Returns the command of an entry, or the value of a key. An entry may have only its term. */
char *
quo_logs_value_text (const QuoLogs *self, const gint64 *columns)
{
  const QuoLogsSchema *schema = &self->schema;
  const QuoFieldSpec *field = field_of (self);
  GString *text = g_string_new (NULL);

  if (schema->key >= 0 && columns[schema->key] != 0)
    {
      quo_describe_value (self->trace, &field->columns[schema->key], columns[schema->key], text);
      g_string_append (text, " = ");
    }

  gsize length = text->len;

  quo_describe_label (self->trace, &field->columns[schema->value], columns[schema->value], text);
  if (text->len == length && schema->epoch < 0)
    /* An epidemic spreads an empty value only as a death certificate. */
    g_string_append (text, quo_trace_declaration (self->trace)->epidemic != NULL
                             ? C_ ("value", "deleted")
                             : "–");
  return g_string_free (text, FALSE);
}

/* Shortens a command in the strong font of @size to @room px. The key of a write gives way first,
 * because the values tell the writes apart. */
char *
quo_logs_fit_command (QuoMetrics *metrics, double size, const char *command, double room)
{
  const char *value = strstr (command, " = ");

  if (value == NULL || quo_metrics_get_width (metrics, QUO_FONT_STRONG, size, command) <= room)
    return quo_metrics_fit (metrics, QUO_FONT_STRONG, size, command, room);

  g_autofree char *key = g_strndup (command, (gsize) (value - command));
  double left = room - quo_metrics_get_width (metrics, QUO_FONT_STRONG, size, value);
  g_autofree char *head
    = quo_metrics_fit (metrics, QUO_FONT_STRONG, size, key, fmax (left - 1, 2 * size));
  g_autofree char *both = g_strconcat (head, value, NULL);

  return quo_metrics_fit (metrics, QUO_FONT_STRONG, size, both, room);
}

/* Returns "term 3", or the epoch or ballot of an entry. */
char *
quo_logs_term_text (const QuoLogs *self, const gint64 *columns)
{
  GString *text = g_string_new (NULL);

  g_assert (self->schema.epoch >= 0);
  quo_palette_epoch_text (&self->palette, self->trace, columns[self->schema.epoch], text);
  return g_string_free (text, FALSE);
}

/* Returns the version of a stored value, which may be empty. */
char *
quo_logs_version_text (const QuoLogs *self, const gint64 *columns)
{
  guint siblings = quo_semantics_of (self->palette.declaration)->sibling_column;
  const QuoLogsSchema *schema = &self->schema;
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < schema->n_order; i++)
    {
      const QuoColumn *column = &field_of (self)->columns[schema->order[i]];
      gint64 value = columns[schema->order[i]];

      if (column->type == QUO_TYPE_NODE ? value == QUO_NO_NODE
                                        : value == 0 && column->type != QUO_TYPE_INT)
        continue;
      /* A single value is not a sibling, and several have a box each. */
      if (siblings > 0 && (guint) schema->order[i] == siblings)
        continue;
      if (text->len > 0)
        g_string_append (text, " · ");
      if (column->type == QUO_TYPE_INT)
        g_string_append_printf (text, "%s ", quo_display_name (column->id));
      quo_describe_value (self->trace, column, value, text);
    }
  return g_string_free (text, FALSE);
}

/* Describes an entry with all its columns, as in "5: x = 1, term 4". */
void
quo_logs_describe (const QuoLogs *self, gint64 key, const gint64 *columns, GString *out)
{
  const QuoFieldSpec *field = field_of (self);
  g_autofree char *value = quo_logs_value_text (self, columns);

  quo_describe_value (self->trace, &field->key, key, out);
  g_string_append_printf (out, ": %s", value);
  for (int i = 0; i < (int) self->schema.n_columns; i++)
    {
      if (i == self->schema.value || i == self->schema.key
          || (columns[i] == 0 && field->columns[i].type == QUO_TYPE_NAME))
        continue;
      g_string_append_printf (out, "%s%s ", g_str_has_suffix (out->str, ": ") ? "" : ", ",
                              quo_display_name (field->columns[i].id));
      quo_describe_label (self->trace, &field->columns[i], columns[i], out);
    }
}

static void
measure_text (QuoLogs *self, QuoFont font, const char *text, double padding)
{
  double width = quo_metrics_get_width (self->metrics, font, 0, text) + padding;

  self->text_width = MAX (self->text_width, ceil (width));
}

/* Measures the entries that have been read since the last call. */
void
quo_logs_measure (QuoLogs *self)
{
  const GArray *samples = quo_log_writes_samples (self->writes);

  for (; self->n_measured < samples->len; self->n_measured++)
    {
      const QuoLogSample *sample = &g_array_index (samples, QuoLogSample, self->n_measured);
      g_autofree char *value = quo_logs_value_text (self, sample->columns);
      g_autofree char *version = quo_logs_version_text (self, sample->columns);
      g_autofree char *key = quo_logs_key_text (self, sample->key);
      QuoItems values;

      /* Each sibling has a box of its own. */
      quo_cards_row_values (self->cards, self->schema.field, sample->key, sample->columns, &values);
      measure_text (self, self->schema.epoch >= 0 ? QUO_FONT_SMALL_STRONG : QUO_FONT_STRONG, value,
                    12.0 * (MAX (values.n, 1) - 1));
      measure_text (self, QUO_FONT_SMALL, version, 0);
      if (self->schema.epoch >= 0 && *value != '\0')
        {
          g_autofree char *term = quo_logs_term_text (self, sample->columns);

          measure_text (self, QUO_FONT_SMALL, term, 0);
        }
      if (!self->is_log)
        measure_text (self, QUO_FONT_STRONG, key, 0);
      self->has_versions |= *version != '\0';
    }
}
