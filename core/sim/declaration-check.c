/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Whether a declaration keeps what the engine and every view rely on.
 *
 * A protocol is tables, and whatever reads them follows pointers and counts bits
 * without looking. So the tables are looked at once, when the protocol is registered.
 */

#include "contract/card-spec.h"
#include "contract/machines.h"
#include "contract/meaning.h"
#include "contract/option.h"
#include "contract/parts.h"
#include "sim/caps-private.h"
#include "trace/text/label-private.h"
#include "trace/trace.h"

#include <string.h>

/* What fits a bit mask or a byte of the engine. */
#define FAULTS_MAX 64
#define KINDS_MAX  250
#define MACHINES_MAX 32

typedef struct
{
  const QuoDeclaration *declaration;
  char                 *mistake; /* the first */
} Check;

static void wrong (Check      *self,
                   const char *format,
                   ...) G_GNUC_PRINTF (2, 3);

static void
wrong (Check      *self,
       const char *format,
       ...)
{
  va_list args;

  if (self->mistake != NULL)
    return;
  va_start (args, format);
  self->mistake = g_strdup_vprintf (format, args);
  va_end (args);
}

static gboolean
is_empty (const char *text)
{
  return text == NULL || *text == '\0';
}

/* All tables are arrays of structs that begin with their id. Returns how many rows
 * there are. */
static guint
check_ids (Check         *self,
           const char    *what,
           gconstpointer  table,
           gsize          width,
           guint          max)
{
  g_autoptr (GHashTable) ids = g_hash_table_new (g_str_hash, g_str_equal);
  const guint8 *row = table;
  guint n = 0;

  for (; row != NULL && *(const char * const *) row != NULL; row += width, n++)
    {
      const char *id = *(const char * const *) row;

      if (*id == '\0')
        wrong (self, "%s %u has no name", what, n + 1);
      else if (!g_hash_table_add (ids, (char *) id))
        wrong (self, "there are two %ss \"%s\"", what, id);
    }
  if (n > max)
    wrong (self, "there are %u %ss, and %u at most are allowed", n, what, max);

  return n;
}

static void
check_summary (Check      *self,
               const char *what,
               const char *id,
               const char *summary)
{
  if (is_empty (summary))
    wrong (self, "%s \"%s\" does not say what it is", what, id);
}

static void
check_values (Check              *self,
              const char         *owner,
              const char         *id,
              const char * const *values)
{
  if (values == NULL || values[0] == NULL)
    wrong (self, "%s: \"%s\" is an enumeration without names", owner, id);
}

/* A list of columns ends at the first without a type, or at its greatest length. */
static guint
check_columns (Check           *self,
               const char      *owner,
               const QuoColumn *columns,
               guint            max)
{
  guint n = quo_columns_count (columns, max);

  for (guint i = 0; i < n; i++)
    {
      if (is_empty (columns[i].id))
        {
          wrong (self, "%s: column %u has no name", owner, i + 1);
          continue;
        }
      if (columns[i].type > QUO_TYPE_NAME)
        wrong (self, "%s: \"%s\" has no known type", owner, columns[i].id);
      if (columns[i].type == QUO_TYPE_ENUM)
        check_values (self, owner, columns[i].id, columns[i].values);
      for (guint j = 0; j < i; j++)
        if (g_strcmp0 (columns[i].id, columns[j].id) == 0)
          wrong (self, "%s: there are two columns \"%s\"", owner, columns[i].id);
    }
  for (guint i = n; i < max; i++)
    if (columns[i].id != NULL || columns[i].type != QUO_TYPE_NONE)
      wrong (self, "%s: a column has no type", owner);

  return n;
}

/* Each {name} of a label is one of the columns, or stands for the rows. */
static void
check_label (Check           *self,
             const char      *owner,
             const char      *label,
             const QuoColumn *columns,
             guint            n_columns,
             gboolean         has_rows)
{
  const char *open = label != NULL ? strchr (label, '{') : NULL;

  while (open != NULL)
    {
      const char *end = strchr (open, '}');
      g_autofree char *name = NULL;
      gboolean is_known = FALSE;

      if (end == NULL)
        {
          wrong (self, "%s: the label \"%s\" does not close a brace", owner, label);
          return;
        }
      name = g_strndup (open + 1, (gsize) (end - open) - 1);
      is_known = has_rows && (g_str_equal (name, "#") || g_str_equal (name, "[]")
                              || g_str_equal (name, "*"));
      if (g_str_has_suffix (name, ":list") || g_str_has_suffix (name, ":number"))
        *strchr (name, ':') = '\0';

      gsize length = strcspn (name, "=");
      const char *second = name[length] == '=' ? name + length + 1 : name;

      is_known |= quo_label_find_column (columns, n_columns, name, length) >= 0
                  && quo_label_find_column (columns, n_columns, second, strlen (second)) >= 0;
      if (!is_known)
        wrong (self, "%s: the label names \"%s\", which is no field", owner, name);
      open = strchr (end, '{');
    }
}

static void
check_cases (Check              *self,
             const char         *owner,
             const QuoLabelCase *cases,
             const QuoColumn    *columns,
             guint               n_columns,
             gboolean            has_rows)
{
  for (const QuoLabelCase *each = cases; each != NULL && each->when != NULL; each++)
    {
      if (!quo_label_condition_is_valid (each->when, columns, n_columns))
        wrong (self, "%s: the condition \"%s\" names an unknown field or value", owner, each->when);
      if (each->label == NULL)
        wrong (self, "%s: the case \"%s\" has no label", owner, each->when);
      check_label (self, owner, each->label, columns, n_columns, has_rows);
      check_label (self, owner, each->line, columns, n_columns, has_rows);
    }
}

static void
check_roles (Check *self)
{
  const QuoDeclaration *d = self->declaration;
  guint n = check_ids (self, "role", d->roles, sizeof *d->roles, KINDS_MAX);

  for (guint i = 0; i < n; i++)
    check_summary (self, "role", d->roles[i].id, d->roles[i].summary);
  for (const QuoTransitionSpec *t = d->transitions; t != NULL && t->id != NULL; t++)
    if (t->from < 0 || t->to < 0 || (guint) t->from >= n || (guint) t->to >= n)
      wrong (self, "transition \"%s\" leads from or to a role that is not there",
             t->id);
}

static void
check_machines (Check *self)
{
  const QuoDeclaration *d = self->declaration;
  guint n = check_ids (self, "machine", d->machines, sizeof *d->machines, MACHINES_MAX);

  if ((n > 0) != (d->machine_of != NULL))
    wrong (self, "machines and machine_of must be declared together");
  for (guint i = 0; i < n; i++)
    if (!quo_machine_has_role (d, i, (guint) d->machines[i].initial))
      wrong (self, "machine \"%s\" does not have its initial role", d->machines[i].id);
  for (guint role = 0; n > 0 && role < quo_declaration_n_roles (d); role++)
    {
      gboolean is_used = FALSE;

      for (guint i = 0; i < n; i++)
        is_used |= quo_machine_has_role (d, i, role);
      if (!is_used)
        wrong (self, "role \"%s\" belongs to no machine", d->roles[role].id);
    }
}

/* What a view makes of a field decides which shape it has. */
static gboolean
fits_use (const QuoDeclaration *d,
          const QuoFieldSpec   *field)
{
  gboolean is_scalar = field->shape == QUO_SHAPE_SCALAR;
  QuoType type = field->columns[0].type;

  switch (field->use)
    {
    case QUO_USE_ROLE:
      return is_scalar && type == QUO_TYPE_ENUM && field->columns[0].values != NULL
             && g_strv_length ((char **) field->columns[0].values)
                == quo_declaration_n_roles (d);
    case QUO_USE_DEADLINE:
      return is_scalar && type == QUO_TYPE_TIME;
    case QUO_USE_EPOCH:
    case QUO_USE_LAMPORT:
    case QUO_USE_COMMIT:
    case QUO_USE_KNOWS:
      return is_scalar;
    case QUO_USE_STAMP:
      return field->shape == QUO_SHAPE_VECTOR;
    case QUO_USE_LOG:
      return field->shape == QUO_SHAPE_LOG;
    case QUO_USE_STORE:
      return field->shape == QUO_SHAPE_MAP;
    case QUO_USE_MATCH:
      return field->shape == QUO_SHAPE_MAP && field->key.type == QUO_TYPE_NODE
             && type == QUO_TYPE_INT;
    case QUO_USE_PLAIN:
    default:
      return field->use == QUO_USE_PLAIN;
    }
}

static gboolean
fits_shape (const QuoFieldSpec *field,
            guint               n_columns)
{
  gboolean has_key = field->key.type != QUO_TYPE_NONE && !is_empty (field->key.id);

  switch (field->shape)
    {
    case QUO_SHAPE_SCALAR:
      return field->key.type == QUO_TYPE_NONE && n_columns == 1;
    case QUO_SHAPE_VECTOR:
      return has_key && n_columns == 1;
    case QUO_SHAPE_SET:
      return has_key && n_columns == 0;
    case QUO_SHAPE_LOG:
    case QUO_SHAPE_MAP:
      return has_key && n_columns > 0;
    default:
      return FALSE;
    }
}

static void
check_fields (Check *self)
{
  const QuoDeclaration *d = self->declaration;
  guint n = check_ids (self, "field", d->fields, sizeof *d->fields, QUO_MAX_FIELDS);

  for (guint i = 0; i < n; i++)
    {
      const QuoFieldSpec *field = &d->fields[i];
      guint n_columns = check_columns (self, field->id, field->columns,
                                       QUO_MAX_COLUMNS);

      check_summary (self, "field", field->id, field->summary);
      if (field->key.type == QUO_TYPE_ENUM)
        check_values (self, field->id, "key", field->key.values);
      if (!fits_shape (field, n_columns))
        wrong (self, "field \"%s\" has a key or columns that do not fit its shape",
               field->id);
      else if (!fits_use (d, field))
        wrong (self, "field \"%s\" cannot be used as declared", field->id);
      if (field->shape == QUO_SHAPE_SCALAR
          && field->columns[0].type == QUO_TYPE_ENUM
          && field->columns[0].values != NULL
          && (field->initial < 0
              || field->initial >= g_strv_length ((char **) field->columns[0].values)))
        wrong (self, "field \"%s\" begins with a value that has no name", field->id);
    }
}

/* The columns must be all members of one struct. */
static void
check_payload (Check           *self,
               const char      *message,
               const QuoColumn *columns,
               guint            max)
{
  const QuoColumn *first = NULL;
  gsize n = 0;

  for (const QuoColumn *column = columns; column < columns + max; column++)
    {
      if (column->id == NULL)
        continue;
      if (n++ == 0)
        first = column;
      if (column->payload == NULL)
        wrong (self, "%s: \"%s\" is not declared with QUO_MEMBER ()", message, column->id);
      else if (first->payload != NULL && !g_str_equal (column->payload, first->payload))
        wrong (self, "%s: \"%s\" is a member of %s, not of %s", message, column->id,
               column->payload, first->payload);
    }
  if (first != NULL && first->payload != NULL && first->payload_size != n * sizeof (gint64))
    wrong (self, "%s: a member of %s is not declared", message, first->payload);
}

static void
check_messages (Check *self)
{
  const QuoDeclaration *d = self->declaration;
  guint n = check_ids (self, "message", d->messages, sizeof *d->messages, KINDS_MAX);

  for (guint i = 0; i < n; i++)
    {
      const QuoMessageSpec *m = &d->messages[i];

      check_payload (self, m->id, m->fields, QUO_MAX_MESSAGE_FIELDS);
      check_payload (self, m->id, m->row, QUO_MAX_COLUMNS);

      guint n_fields = check_columns (self, m->id, m->fields, QUO_MAX_MESSAGE_FIELDS);
      guint n_row = check_columns (self, m->id, m->row, QUO_MAX_COLUMNS);
      gboolean has_epoch = m->epoch == NULL;

      check_summary (self, "message", m->id, m->summary);
      check_label (self, m->id, m->label, m->fields, n_fields, n_row > 0);
      check_cases (self, m->id, m->cases, m->fields, n_fields, n_row > 0);
      check_label (self, m->id, m->item, m->row, n_row, FALSE);
      for (const QuoLabelCase *each = m->cases; each != NULL && each->when != NULL; each++)
        {
          check_cases (self, m->id, each->rows, m->row, n_row, FALSE);
          if (each->has_row_in_fields)
            check_cases (self, m->id, each->rows, m->fields, n_fields, FALSE);
        }
      for (guint k = 0; k < n_fields; k++)
        has_epoch = has_epoch || g_strcmp0 (m->fields[k].id, m->epoch) == 0;
      if (!has_epoch)
        wrong (self, "message \"%s\" has no field \"%s\" for its colour", m->id,
               m->epoch);
      if (m->row_use == QUO_USE_STAMP
          && (n_row < 2 || m->row[0].type != QUO_TYPE_NODE
              || g_strcmp0 (m->row[1].id, "count") != 0))
        wrong (self, "the rows of message \"%s\" are no stamp", m->id);
    }
}

static void
check_notes (Check *self)
{
  const QuoDeclaration *d = self->declaration;
  guint n = check_ids (self, "note", d->notes, sizeof *d->notes, KINDS_MAX);

  for (guint i = 0; i < n; i++)
    {
      const QuoNoteSpec *note = &d->notes[i];
      guint n_fields = check_columns (self, note->id, note->fields, QUO_MAX_COLUMNS);

      check_summary (self, "note", note->id, note->summary);
      check_label (self, note->id, note->label, note->fields, n_fields, FALSE);
      check_cases (self, note->id, note->cases, note->fields, n_fields, FALSE);
    }

  n = check_ids (self, "command", d->commands, sizeof *d->commands, KINDS_MAX);
  for (guint i = 0; i < n; i++)
    {
      const QuoCommandSpec *command = &d->commands[i];
      guint n_fields = check_columns (self, command->id, command->fields, QUO_MAX_COLUMNS);

      check_summary (self, "command", command->id, command->summary);
      check_label (self, command->id, command->label, command->fields, n_fields, FALSE);
      check_cases (self, command->id, command->cases, command->fields, n_fields, FALSE);
    }
}

static gsize
option_size (QuoOptionType type)
{
  switch (type)
    {
    case QUO_OPTION_BOOL:
    case QUO_OPTION_ENUM:
    case QUO_OPTION_NODE:
      return sizeof (gint);
    case QUO_OPTION_RANGE:
      return sizeof (QuoTimeRange);
    case QUO_OPTION_INT:
    case QUO_OPTION_NUMBER:
    case QUO_OPTION_DURATION:
    case QUO_OPTION_NAME:
    default:
      return sizeof (gint64);
    }
}

static void
check_options (Check *self)
{
  const QuoDeclaration *d = self->declaration;
  guint n = check_ids (self, "option", d->options, sizeof *d->options, G_MAXUINT);
  g_autoptr (QuoNames) names = quo_names_new ();
  g_autofree gpointer block = g_malloc0 (MAX (8, d->options_size));

  for (guint i = 0; i < n; i++)
    {
      const QuoOptionSpec *option = &d->options[i];
      gsize size = option_size (option->type);
      g_autoptr (GError) error = NULL;

      check_summary (self, "option", option->id, option->summary);
      if (option->offset + size > d->options_size || option->offset % sizeof (gint) != 0)
        wrong (self, "option \"%s\" lies outside the protocol's options", option->id);
      else if (option->type == QUO_OPTION_ENUM
               && (option->values == NULL || option->values[0] == NULL))
        wrong (self, "option \"%s\" is an enumeration without names", option->id);
      else if (!quo_option_set_text (option, block, names,
                                     option->initial != NULL ? option->initial : "",
                                     &error))
        wrong (self, "the default of an option is not allowed: %s", error->message);
    }
}

static gboolean
has_column (const QuoFieldSpec *field,
            const char         *id)
{
  for (guint i = 0; i < quo_columns_count (field->columns, QUO_MAX_COLUMNS); i++)
    if (g_strcmp0 (field->columns[i].id, id) == 0)
      return TRUE;

  return FALSE;
}

static void
check_replicas (Check *self)
{
  const QuoDeclaration *d = self->declaration;

  for (const QuoReplicaSpec *r = d->replicas; r != NULL && r->field != NULL; r++)
    {
      int index = quo_declaration_find_field (d, r->field);
      const QuoFieldSpec *field = index >= 0 ? &d->fields[index] : NULL;
      gboolean is_numbered = r->order[0] == NULL;

      if (field == NULL || field->shape == QUO_SHAPE_SET
          || (r->log != NULL && quo_declaration_find_field (d, r->log) < 0)
          || (r->log_epoch != NULL
              && (r->leader_roles == 0 || quo_declaration_find_field (d, r->log_epoch) < 0))
          || (r->leader_roles != 0 && quo_declaration_find_use (d, QUO_USE_LOG) < 0)
          || (r->members != NULL && quo_declaration_find_field (d, r->members) < 0))
        {
          wrong (self, "replicas cannot be compared by \"%s\"", r->field);
          continue;
        }
      if (field->shape != QUO_SHAPE_MAP && !is_numbered)
        wrong (self, "the versions of \"%s\" are numbers and need no order", r->field);
      for (guint i = 0; i < QUO_MAX_COLUMNS && r->order[i] != NULL; i++)
        if (!has_column (field, r->order[i]))
          wrong (self, "\"%s\" has no column \"%s\" to order versions by", r->field,
                 r->order[i]);
      if (r->only != NULL && !has_column (field, r->only))
        wrong (self, "\"%s\" has no column \"%s\"", r->field, r->only);
    }
}

static void
check_rest (Check *self)
{
  const QuoDeclaration *d = self->declaration;
  guint n = check_ids (self, "timer", d->timers, sizeof *d->timers, KINDS_MAX);

  for (guint i = 0; i < n; i++)
    check_summary (self, "timer", d->timers[i].id, d->timers[i].summary);
  n = check_ids (self, "write", d->writes, sizeof *d->writes, KINDS_MAX);
  for (guint i = 0; i < n; i++)
    check_summary (self, "write", d->writes[i].id, d->writes[i].summary);
  n = check_ids (self, "fault", d->faults, sizeof *d->faults, FAULTS_MAX);
  for (guint i = 0; i < n; i++)
    check_summary (self, "fault", d->faults[i].id, d->faults[i].summary);
  n = check_ids (self, "invariant", d->invariants, sizeof *d->invariants,
                 QUO_INVARIANTS_MAX);
  for (guint i = 0; i < n; i++)
    check_summary (self, "invariant", d->invariants[i].id, d->invariants[i].summary);
  n = check_ids (self, "cap", d->caps, sizeof *d->caps, QUO_CAPS_MAX);
  for (guint i = 0; i < n; i++)
    check_summary (self, "cap", d->caps[i].id, d->caps[i].effect);
  n = check_ids (self, "measure", d->measures, sizeof *d->measures, G_MAXUINT);
  for (guint i = 0; i < n; i++)
    {
      check_summary (self, "measure", d->measures[i].id, d->measures[i].summary);
      if (is_empty (d->measures[i].unit))
        wrong (self, "measure \"%s\" has no unit", d->measures[i].id);
    }
}

/**
 * quo_declaration_mistake:
 * @self: what a protocol says about itself
 *
 * Returns: (transfer full) (nullable): the first thing in it that the engine or a view
 *   could not work with, for who writes the protocol; %NULL when there is none
 */
char *
quo_declaration_mistake (const QuoDeclaration *self)
{
  Check check = { self, NULL };

  g_return_val_if_fail (self != NULL, NULL);

  if (is_empty (self->id))
    return g_strdup ("the protocol has no name");
  if (is_empty (self->title) || is_empty (self->summary) || is_empty (self->family))
    wrong (&check, "title, summary or family is missing");
  if (self->sources == NULL)
    wrong (&check, "there is no list of sources");
  if (self->ops >= QUO_TAKES_PARTS << 1)
    wrong (&check, "it takes operations that there are not");
  check_roles (&check);
  check_machines (&check);
  check_fields (&check);
  check_messages (&check);
  check_notes (&check);
  check_options (&check);
  check_replicas (&check);
  if (quo_card_spec_find_unknown_field (self) != NULL)
    wrong (&check, "its cards show the unknown field %s", quo_card_spec_find_unknown_field (self));
  check_rest (&check);

  return check.mistake != NULL ? check.mistake : quo_semantics_mistake (self);
}
