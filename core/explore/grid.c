/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "explore/grid.h"

#include "base/error.h"
#include "base/gettext.h"

#include <string.h>

typedef struct
{
  char  *path;
  char **values;
  guint  n_values;
  guint  step;     /* rows until the next value */
} Axis;

struct _QuoGrid
{
  GArray *axes;    /* Axis */
  guint   n_rows;
};

G_DEFINE_QUARK (quo-grid-error-quark, quo_grid_error)

static void
axis_clear (gpointer data)
{
  Axis *axis = data;

  g_free (axis->path);
  g_strfreev (axis->values);
}

/* Splits at commas outside of brackets and quotes, so ["1ms","2ms"] is one value. */
static char **
split_values (const char *text)
{
  GPtrArray *values = g_ptr_array_new ();
  const char *start = text;
  gboolean is_quoted = FALSE;
  int depth = 0;

  for (const char *p = text;; p++)
    {
      if (*p == '"')
        is_quoted = !is_quoted;
      if (!is_quoted && (*p == '[' || *p == '{'))
        depth++;
      if (!is_quoted && (*p == ']' || *p == '}'))
        depth--;
      if (*p != '\0' && (*p != ',' || depth > 0 || is_quoted))
        continue;
      g_ptr_array_add (values, g_strndup (start, (gsize) (p - start)));
      start = p + 1;
      if (*p == '\0')
        break;
    }
  g_ptr_array_add (values, NULL);

  return (char **) g_ptr_array_free (values, FALSE);
}

static gboolean
add_axis (QuoGrid     *self,
          const char  *setting,
          GError     **error)
{
  const char *equals = strchr (setting, '=');
  Axis axis = { 0 };

  if (equals == NULL || equals == setting)
    {
      g_autofree char *quoted = quo_quote_value (setting);

      g_set_error (error, QUO_GRID_ERROR, QUO_GRID_ERROR_SYNTAX,
                   _("a setting must have the form PATH=VALUE,VALUE…, not %s"), quoted);
      return FALSE;
    }
  axis.path = g_strndup (setting, (gsize) (equals - setting));
  axis.values = split_values (equals + 1);
  axis.n_values = g_strv_length (axis.values);
  g_array_append_val (self->axes, axis);

  return TRUE;
}

/* Makes every combination of values. The last setting changes fastest. */
static gboolean
combine (QuoGrid  *self,
         GError  **error)
{
  for (guint i = self->axes->len; i > 0; i--)
    {
      Axis *axis = &g_array_index (self->axes, Axis, i - 1);

      axis->step = self->n_rows;
      if (axis->n_values > QUO_GRID_ROWS_MAX / self->n_rows)
        {
          g_set_error (error, QUO_GRID_ERROR, QUO_GRID_ERROR_SIZE,
                       _("the settings have more than %u combinations"),
                       QUO_GRID_ROWS_MAX);
          return FALSE;
        }
      self->n_rows *= axis->n_values;
    }

  return TRUE;
}

/* Row n has the nth value of each setting. A single value is used in all rows. */
static gboolean
put_in_step (QuoGrid  *self,
             GError  **error)
{
  const Axis *longest = NULL;

  for (guint i = 0; i < self->axes->len; i++)
    {
      Axis *axis = &g_array_index (self->axes, Axis, i);

      axis->step = 1;
      if (axis->n_values == 1)
        continue;
      if (longest != NULL && axis->n_values != longest->n_values)
        {
          g_set_error (error, QUO_GRID_ERROR, QUO_GRID_ERROR_LENGTHS,
                       _("settings varied together must have the same number of values: %s has "
                         "%u, %s has %u"),
                       longest->path, longest->n_values, axis->path,
                       axis->n_values);
          return FALSE;
        }
      longest = axis;
      self->n_rows = axis->n_values;
    }
  if (self->n_rows <= QUO_GRID_ROWS_MAX)
    return TRUE;

  g_set_error (error, QUO_GRID_ERROR, QUO_GRID_ERROR_SIZE,
               _("the settings have more than %u combinations"), QUO_GRID_ROWS_MAX);

  return FALSE;
}

/**
 * quo_grid_new:
 * @settings: (nullable): "PATH=VALUE,VALUE…", ends with %NULL; a comma within
 *   brackets or quotes belongs to the value
 * @is_in_step: whether the nth values go together, in place of every combination
 * @error: return location, in the domain %QUO_GRID_ERROR
 *
 * Returns: (transfer full) (nullable): the settings; without any there is one row
 */
QuoGrid *
quo_grid_new (const char * const  *settings,
              gboolean             is_in_step,
              GError             **error)
{
  g_autoptr (QuoGrid) self = g_new0 (QuoGrid, 1);

  self->axes = g_array_new (FALSE, TRUE, sizeof (Axis));
  g_array_set_clear_func (self->axes, axis_clear);
  self->n_rows = 1;
  for (guint i = 0; settings != NULL && settings[i] != NULL; i++)
    if (!add_axis (self, settings[i], error))
      return NULL;
  if (!(is_in_step ? put_in_step (self, error) : combine (self, error)))
    return NULL;

  return g_steal_pointer (&self);
}

/**
 * quo_grid_free:
 * @self: (transfer full): the settings
 */
void
quo_grid_free (QuoGrid *self)
{
  g_return_if_fail (self != NULL);

  g_array_unref (self->axes);
  g_free (self);
}

/**
 * quo_grid_n_rows:
 * @self: the settings
 *
 * Returns: how many combinations there are, 1 or more
 */
guint
quo_grid_n_rows (const QuoGrid *self)
{
  g_return_val_if_fail (self != NULL, 0);

  return self->n_rows;
}

/**
 * quo_grid_n_paths:
 * @self: the settings
 *
 * Returns: how many values of a scenario are set
 */
guint
quo_grid_n_paths (const QuoGrid *self)
{
  g_return_val_if_fail (self != NULL, 0);

  return self->axes->len;
}

/**
 * quo_grid_path:
 * @self: the settings
 * @nth: one of its paths
 *
 * Returns: (transfer none): what is set, as "options.reads"
 */
const char *
quo_grid_path (const QuoGrid *self,
               guint          nth)
{
  g_return_val_if_fail (self != NULL && nth < self->axes->len, NULL);

  return g_array_index (self->axes, Axis, nth).path;
}

/**
 * quo_grid_value:
 * @self: the settings
 * @row: a combination
 * @nth: one of its paths
 *
 * Returns: (transfer none): the value there, as it was written
 */
const char *
quo_grid_value (const QuoGrid *self,
                guint          row,
                guint          nth)
{
  const Axis *axis;

  g_return_val_if_fail (self != NULL && nth < self->axes->len, NULL);
  g_return_val_if_fail (row < self->n_rows, NULL);

  axis = &g_array_index (self->axes, Axis, nth);

  return axis->values[row / axis->step % axis->n_values];
}

/**
 * quo_grid_scenario:
 * @self: the settings
 * @row: a combination
 * @base: a scenario
 * @error: return location
 *
 * Returns: (transfer full) (nullable): @base with the values of the row
 */
QuoScenario *
quo_grid_scenario (const QuoGrid  *self,
                   guint           row,
                   QuoScenario    *base,
                   GError        **error)
{
  QuoScenario *scenario;

  g_return_val_if_fail (self != NULL && base != NULL, NULL);
  g_return_val_if_fail (row < self->n_rows, NULL);

  scenario = quo_scenario_ref (base);
  for (guint i = 0; i < self->axes->len && scenario != NULL; i++)
    {
      QuoScenario *changed;

      changed = quo_scenario_with_value (scenario, quo_grid_path (self, i),
                                         quo_grid_value (self, row, i), error);
      quo_scenario_unref (scenario);
      scenario = changed;
    }

  return scenario;
}
