/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Actions and expectations in plain words. */

#include "base/error.h"
#include "scenario/reader/operation.h"
#include "scenario/reader/reader-private.h"
#include "scenario/text/words-private.h"

#include "base/gettext.h"
#include "check/explanation.h"
#include "contract/label.h"
#include "trace/text/describe.h"

#include <math.h>
#include <string.h>

/* A line is cut to this many characters, because it may name 100,000 nodes. */
#define SHOWN_LINE 400

/* Returns a string, number or truth value as text, cut if it is long. */
static char *
shown_text (const QuoJson *value)
{
  g_autofree char *text = quo_reader_scalar_text (value);

  return text != NULL ? quo_shorten_text (text, QUO_SHOWN_VALUE) : NULL;
}

/* "A", "@leader" as "the leader", a list with commas. */
static char *
who (const QuoJson *value)
{
  GString *text = g_string_new (NULL);
  const char *name = quo_json_text (value);

  if (value == NULL)
    return g_string_free (text, FALSE);
  if (quo_json_kind (value) == QUO_JSON_ARRAY)
    {
      for (guint i = 0; i < quo_json_length (value); i++)
        {
          g_autofree char *item = who (quo_json_nth (value, i));

          g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", item);
        }
      return g_string_free (text, FALSE);
    }

  if (name[0] != '@')
    g_string_append (text, name);
  else if (strcmp (name, "@random") == 0)
    g_string_append (text, _("a random node"));
  else if (strcmp (name, "@all") == 0)
    g_string_append (text, _("all nodes"));
  else
    /* Translators: a node role, as in “the leader”. */
    g_string_append_printf (text, _("the %s"), quo_declared_name (name + 1));

  return g_string_free (text, FALSE);
}

/* "A | B, C" */
static char *
sides (const QuoJson *groups)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < quo_json_length (groups); i++)
    {
      g_autofree char *side = who (quo_json_nth (groups, i));

      g_string_append_printf (text, "%s%s", i > 0 ? " | " : "", side);
    }

  return g_string_free (text, FALSE);
}

static char *
scalar (const QuoJson *object,
        const char    *key,
        const char    *otherwise)
{
  const QuoJson *value = quo_json_get (object, key);

  return value != NULL ? shown_text (value) : g_strdup (otherwise);
}

/* The nth AppendEntries from C to A */
/* Returns the name that the arrows of a message type have, or @id if it depends on the content. */
static const char *
message_name (const QuoDeclaration *declaration,
              const char           *id)
{
  int kind = quo_declaration_find_message (declaration, id);
  const QuoMessageSpec *spec = kind >= 0 ? quo_declaration_message (declaration, kind) : NULL;

  if (spec == NULL || spec->label == NULL || *spec->label == '\0' ||
      strchr (spec->label, '{') != NULL)
    return id;
  for (const QuoLabelCase *c = spec->cases; c != NULL && c->label != NULL; c++)
    if (!g_str_has_prefix (c->label, spec->label))
      return id;
  return g_dpgettext2 (GETTEXT_PACKAGE, "message", spec->label);
}

static char *
which_message (const QuoDeclaration *declaration,
               const QuoJson        *message)
{
  const char *id = quo_reader_text (message, "kind", NULL);
  const char *kind = id != NULL ? message_name (declaration, id) : _("message");
  const char *from = quo_reader_text (message, "from", NULL);
  const char *to = quo_reader_text (message, "to", NULL);
  guint nth = (guint) quo_reader_int (message, "nth", 1);
  GString *text = g_string_new (kind);

  if (nth > 1)
    /* Translators: follows a message type, as in “drop AppendEntries number 2”. */
    g_string_append_printf (text, _(" number %u"), nth);
  if (from != NULL)
    /* Translators: follows a message and names its sender, as in “AppendEntries from A”. */
    g_string_append_printf (text, _(" from %s"), from);
  if (to != NULL)
    /* Translators: follows a message and names its receiver, as in “AppendEntries to B”. */
    g_string_append_printf (text, _(" to %s"), to);

  return g_string_free (text, FALSE);
}

static char *
operation_text (const QuoJson *action,
                const char    *id)
{
  const char *client = quo_reader_text (action, "client", QUO_OPERATOR_ID);
  g_autofree char *node = who (quo_json_get (action, "node"));
  g_autofree char *key = scalar (action, "key", "x");
  g_autofree char *value = scalar (action, "value", "");
  g_autofree char *expected = scalar (action, "expected", "");
  g_autofree char *text = NULL;

  if (strcmp (id, "read") == 0)
    text = g_strdup_printf (_("%s reads %s"), client, key);
  else if (strcmp (id, "write") == 0)
    text = g_strdup_printf (_("%s writes %s = %s"), client, key, value);
  else if (strcmp (id, "compare-and-set") == 0)
    /* Translators: a compare-and-set operation, as in “alice sets x from 1 to 2”. */
    text = g_strdup_printf (_("%s sets %s from %s to %s"), client, key,
                            expected, value);
  else if (strcmp (id, "add") == 0)
    /* Translators: as in “alice adds tea to cart”. */
    text = g_strdup_printf (_("%s adds %s to %s"), client, value, key);
  else if (strcmp (id, "remove") == 0 && *value == '\0')
    /* Translators: a client and a key, as in “alice deletes x”. */
    text = g_strdup_printf (_("%s deletes %s"), client, key);
  else if (strcmp (id, "remove") == 0)
    text = g_strdup_printf (_("%s removes %s from %s"), client, value, key);
  else if (strcmp (id, "increment") == 0)
    /* Translators: as in “alice increments x by 1”. */
    text = g_strdup_printf (_("%s increments %s by %s"), client, key,
                            quo_json_get (action, "by") != NULL ? quo_json_get_text (action, "by")
                                                                : "1");
  else if (strcmp (id, "append") == 0)
    text = g_strdup_printf (_("%s appends %s to %s"), client, value, key);
  else if (value[0] != 0)
    /* Translators: as in “alice begins transaction pay: read x, write y 1”. */
    text = g_strdup_printf (_("%s begins transaction %s: %s"), client, key,
                            value);
  else
    text = g_strdup_printf (_("%s begins transaction %s"), client, key);

  /* Translators: an operation and the node that receives it, as in “alice reads x at B”. */
  return node[0] != 0 ? g_strdup_printf (_("%s at %s"), text, node)
                      : g_steal_pointer (&text);
}

/* "30ms", "[1, 2]", "uniform [5ms, 15ms]" */
static void
append_value (GString       *text,
              const QuoJson *value)
{
  g_autofree char *item = shown_text (value);
  gboolean is_array = quo_json_kind (value) == QUO_JSON_ARRAY;

  if (!is_array && quo_json_kind (value) != QUO_JSON_OBJECT)
    {
      g_string_append (text, item != NULL && item[0] != 0 ? item : _("nothing"));
      return;
    }
  if (is_array)
    g_string_append_c (text, '[');
  for (guint i = 0; i < quo_json_length (value); i++)
    {
      if (i > 0)
        g_string_append (text, ", ");
      if (!is_array)
        g_string_append_printf (text, "%s ", quo_json_key (value, i));
      append_value (text, quo_json_nth (value, i));
    }
  if (is_array)
    g_string_append_c (text, ']');
}

static char *
link_name (const QuoJson *action)
{
  g_autofree char *from = who (quo_json_get (action, "from"));
  g_autofree char *to = who (quo_json_get (action, "to"));
  const char *arrow = quo_reader_bool (action, "one-way", FALSE) ? "→" : "↔";

  return g_strdup_printf ("%s %s %s", from, arrow, to);
}

static char *
link_text (const QuoJson *action,
           const char    *format)
{
  g_autofree char *link = link_name (action);

  return g_strconcat (format, " ", link, NULL);
}

/* "A ↔ B: latency 30ms, loss 0.5": which link and what of it comes first, because a
 * list may cut the rest off. */
static char *
changed_link_text (const QuoJson *action)
{
  static const char * const keys[] = {
    NC_("name", "latency"), NC_("name", "extra"), NC_("name", "loss"),
    NC_("name", "duplicate"), NC_("name", "bandwidth"), NC_("name", "fifo"),
    NC_("name", "reorder"),
  };
  g_autofree char *link = link_name (action);
  GString *text = g_string_new (link);
  guint n_changes = 0;

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      const QuoJson *value = quo_json_get (action, keys[i]);

      if (value == NULL)
        continue;
      g_string_append_printf (text, "%s%s ", n_changes++ == 0 ? ": " : ", ",
                              quo_declared_name (keys[i]));
      append_value (text, value);
    }
  return g_string_free (text, FALSE);
}

static char *
skew_text (const QuoJson *action,
           const char    *node)
{
  const char *by = quo_reader_text (action, "by", NULL);

  if (by != NULL)
    return g_strdup_printf (_("skew the clock of %s by %s"), node, by);

  return g_strdup_printf (_("set the clock drift of %s to %s"), node,
                          quo_json_get_text (action, "drift"));
}

static char *
option_text (const QuoJson *action)
{
  const QuoJson *value = quo_json_get (action, "value");
  g_autofree char *text = NULL;

  if (quo_json_kind (value) == QUO_JSON_ARRAY && quo_json_length (value) == 2)
    {
      g_autofree char *low = shown_text (quo_json_nth (value, 0));
      g_autofree char *high = shown_text (quo_json_nth (value, 1));

      text = g_strdup_printf ("%s … %s", low, high);
    }
  else
    text = shown_text (value);

  return g_strdup_printf (_("set %s to %s"),
                          quo_reader_text (action, "option", ""),
                          text != NULL ? text : "");
}

static char *
command_text (const QuoJson        *action,
              const char           *id,
              const QuoCommandSpec *spec,
              const char           *node)
{
  GString *text = g_string_new (NULL);
  g_autoptr (GString) rest = g_string_new (NULL);

  /* "A: send m1 to B": the object follows the verb, and the other fields are named. */
  g_string_append_printf (text, "%s: %s", node, quo_declared_name (id));
  for (guint i = 0; i < quo_columns_count (spec->fields, QUO_MAX_COLUMNS); i++)
    {
      const char *field = spec->fields[i].id;
      g_autofree char *value = scalar (action, field, NULL);

      if (value == NULL)
        continue;
      if (g_str_equal (field, "name") || (i == 0 && g_str_equal (field, "value")))
        g_string_append_printf (text, " %s", value);
      else
        g_string_append_printf (rest, "%s %s %s", rest->len > 0 ? "," : "",
                                quo_declared_name (field), value);
    }
  g_string_append (text, rest->str);

  return g_string_free (text, FALSE);
}

static char *
base_text (QuoScenario   *self,
           const QuoJson *action)
{
  const QuoDeclaration *declaration = &self->protocol->declaration;
  const char *id = quo_reader_text (action, "do", "");
  const QuoJson *message = quo_json_get (action, "message");
  g_autofree char *node = who (quo_json_get (action, "node"));
  g_autofree char *which = which_message (declaration, message);
  int command = quo_declaration_find_command (declaration, id);

  if (quo_reader_is_operation (id))
    return operation_text (action, id);
  if (strcmp (id, "partition") == 0)
    {
      g_autofree char *text = sides (quo_json_get (action, "groups"));

      return g_strdup_printf (_("partition %s"), text);
    }
  if (strcmp (id, "cut") == 0)
    /* Translators: a verb, as in “cut A ↔ B”. */
    return link_text (action, _("cut"));
  if (strcmp (id, "restore") == 0)
    /* Translators: a verb, as in “restore A ↔ B”. */
    return link_text (action, _("restore"));
  if (strcmp (id, "set-link") == 0)
    return changed_link_text (action);
  if (strcmp (id, "heal") == 0)
    return g_strdup (_("heal the network"));
  if (strcmp (id, "loss") == 0 && quo_json_get (action, "node") != NULL)
    return g_strdup_printf (_("drop %.3g %% of the messages from or to %s"),
                            100 * quo_json_double (quo_json_get (action, "amount")), node);
  if (strcmp (id, "loss") == 0)
    return g_strdup_printf (_("drop %.3g %% of all messages"),
                            100 * quo_json_double (quo_json_get (action, "amount")));
  if (strcmp (id, "drop") == 0)
    return g_strdup_printf (_("drop %s"), which);
  if (strcmp (id, "duplicate") == 0)
    return g_strdup_printf (_("duplicate %s"), which);
  if (strcmp (id, "hold") == 0)
    return g_strdup_printf (_("hold %s"), which);
  if (strcmp (id, "deliver") == 0)
    return g_strdup_printf (_("deliver %s"), which);
  if (strcmp (id, "delay") == 0 && quo_json_get (action, "arrives") != NULL)
    {
      g_autofree char *when = quo_time_format_short (quo_json_get_time (action, "arrives", 0), 4);

      return g_strdup_printf (_("delay %s until %s"), which, when);
    }
  if (strcmp (id, "delay") == 0)
    return g_strdup_printf (_("delay %s by %s"), which,
                            quo_reader_text (action, "by", ""));
  if (strcmp (id, "skew") == 0)
    return skew_text (action, node);
  if (strcmp (id, "set-option") == 0)
    return option_text (action);
  if (strcmp (id, "crash") == 0)
    return g_strdup_printf (_("crash %s"), node);
  if (strcmp (id, "restart") == 0)
    return g_strdup_printf (_("restart %s"), node);
  if (strcmp (id, "pause") == 0)
    return g_strdup_printf (_("pause %s"), node);
  if (strcmp (id, "resume") == 0)
    return g_strdup_printf (_("resume %s"), node);
  if (strcmp (id, "isolate") == 0)
    return g_strdup_printf (_("isolate %s"), node);
  if (strcmp (id, "lose-disk") == 0)
    return g_strdup_printf (_("wipe the disk of %s"), node);
  if (strcmp (id, "fire") == 0)
    return g_strdup_printf (_("fire the %s timer of %s"),
                            quo_declared_name (quo_reader_text (action, "timer", "")),
                            node);
  if (strcmp (id, "initial") == 0)
    return g_strdup_printf (_("initialize %s"), node);
  if (command >= 0)
    return command_text (action, id, &declaration->commands[command], node);

  return g_strdup (id);
}

/**
 * quo_scenario_action_text:
 * @self: a scenario
 * @nth: an action of its script
 *
 * Returns: (transfer full): what it does, in a few words and without its time:
 *   "alice writes x = 1", "cut A, B | C, D, E", "crash B for 200ms"
 */
char *
quo_scenario_action_text (QuoScenario *self,
                          guint        nth)
{
  g_return_val_if_fail (self != NULL && nth < self->script->len, NULL);

  return quo_scenario_word_action (self, quo_json_nth (quo_json_get (self->root, "script"), nth),
                                   NULL);
}

/* Adds the duration and interval of @action to @clause, or to its usual words if that is NULL. */
char *
quo_scenario_word_action (QuoScenario   *self,
                          const QuoJson *action,
                          const char    *clause)
{
  const char *lasts = quo_reader_text (action, "lasts", NULL);
  const char *every = quo_reader_text (action, "every", NULL);
  g_autofree char *base = clause != NULL ? g_strdup (clause) : base_text (self, action);
  g_autofree char *shown = quo_shorten_text (base, SHOWN_LINE);
  GString *text = g_string_new (shown);

  if (lasts != NULL)
    /* Translators: the duration of an action, as in “pause A for 200ms”. */
    g_string_append_printf (text, _(" for %s"), lasts);
  if (every != NULL)
    /* Translators: the interval of a repeated action, as in “crash A, every 1s”. */
    g_string_append_printf (text, _(", every %s"), every);

  return g_string_free (text, FALSE);
}

/* A time exactly, as the rest of the program writes it: "600 ms". */
static char *
time_text (QuoTime time)
{
  return quo_time_format_short (time, 12);
}

/* Whether the field's values are words that the protocol declares, such as roles. */
static gboolean
is_named (const QuoFieldSpec   *field,
          const QuoExpectation *expectation)
{
  return field->use == QUO_USE_ROLE
         || (field->shape != QUO_SHAPE_SET
             && field->columns[expectation->column].type == QUO_TYPE_ENUM);
}

static char *
bound_text (const QuoJson *value,
            gboolean       is_time,
            gboolean       is_name)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *scalar_text = quo_reader_scalar_text (value);
  QuoTime time;

  if (is_time && scalar_text != NULL)
    {
      /* Figures may be written in bare nanoseconds. */
      if (!quo_time_parse (scalar_text, &time, NULL))
        time = (QuoTime) g_ascii_strtod (scalar_text, NULL);
      return time_text (time);
    }
  if (is_name && quo_json_kind (value) == QUO_JSON_STRING)
    return g_strdup (quo_declared_name (quo_json_text (value)));
  append_value (text, value);

  return g_string_free (g_steal_pointer (&text), FALSE);
}

/* " is 3", " is from 2 to 4" */
static void
append_bounds (GString              *text,
               const QuoExpectation *expectation,
               gboolean              is_name)
{
  static const char * const keys[] = { "is", "at-least", "at-most" };
  /* Translators: these join a subject to a value, as in “term of A is at least 2”. */
  const char *words[] = { _(" is "), _(" is at least "), _(" is at most ") };
  const QuoJson *low = quo_json_get (expectation->json, "at-least");
  const QuoJson *high = quo_json_get (expectation->json, "at-most");
  guint n = 0;

  if (low != NULL && high != NULL)
    {
      g_autofree char *from = bound_text (low, expectation->is_time, FALSE);
      g_autofree char *to = bound_text (high, expectation->is_time, FALSE);

      g_string_append (text, words[0]);
      if (g_strcmp0 (from, to) == 0)
        g_string_append (text, from);
      else
        g_string_append_printf (text, _("from %s to %s"), from, to);
      return;
    }
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      const QuoJson *value = quo_json_get (expectation->json, keys[i]);
      g_autofree char *bound = NULL;

      if (value == NULL)
        continue;
      bound = bound_text (value, expectation->is_time, is_name);
      if (n++ > 0)
        /* Translators: joins two conditions, as in “term of A is 2 and is at most 3”. */
        g_string_append (text, _(" and"));
      g_string_append (text, words[i]);
      g_string_append (text, bound);
    }
}

static char *
times_text (double n)
{
  if (n == 1)
    return g_strdup (_("once"));

  /* The number need not be whole. Every number but 1 takes the plural. */
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%.0f time", "%.0f times", 2), n);
}

/* "once", "at least 3 times", "from 2 to 4 times" */
static char *
how_often (const QuoBound *bound)
{
  double least = isnan (bound->is) ? bound->at_least : bound->is;
  double most = isnan (bound->is) ? bound->at_most : bound->is;
  g_autofree char *times = times_text (isnan (most) ? least : most);

  if (least == most)
    return g_steal_pointer (&times);
  if (isnan (most))
    return g_strdup_printf (_("at least %s"), times);
  if (isnan (least))
    return g_strdup_printf (_("at most %s"), times);

  /* Translators: as in “from 2 to 4 times”. */
  return g_strdup_printf (_("from %.0f to %s"), least, times);
}

/* "store of A has 2 rows", "hints of B is empty" */
static void
append_rows (GString              *text,
             const QuoExpectation *expectation)
{
  const QuoBound *bound = &expectation->bound;
  double least = isnan (bound->is) ? bound->at_least : bound->is;
  double most = isnan (bound->is) ? bound->at_most : bound->is;
  double last = isnan (most) ? least : most;
  g_autofree char *rows = g_strdup_printf (
    g_dngettext (GETTEXT_PACKAGE, "%.0f row", "%.0f rows", (gulong) last), last);

  if (most == 0)
    /* Translators: follows a table, as in “log of A is empty”. */
    g_string_append (text, _(" is empty"));
  else if (least == most)
    /* Translators: as in “log of A has 2 rows”. */
    g_string_append_printf (text, _(" has %s"), rows);
  else if (isnan (most))
    /* Translators: as in “log of A has at least 2 rows”. */
    g_string_append_printf (text, _(" has at least %s"), rows);
  else if (isnan (least))
    /* Translators: as in “log of A has at most 2 rows”. */
    g_string_append_printf (text, _(" has at most %s"), rows);
  else
    /* Translators: as in “log of A has from 2 to 4 rows”. */
    g_string_append_printf (text, _(" has from %.0f to %s"), least, rows);
}

/* "A", "each of A, B" */
static char *
whose (const QuoJson *value)
{
  g_autofree char *nodes = who (value);

  if (value == NULL || quo_json_kind (value) != QUO_JSON_ARRAY || quo_json_length (value) < 2)
    return g_steal_pointer (&nodes);

  /* Translators: a list of nodes, as in “role of each of A, B is follower”. */
  return g_strdup_printf (_("each of %s"), nodes);
}

static void
append_field (GString              *text,
              const QuoFieldSpec   *field,
              const QuoExpectation *expectation)
{
  g_autofree char *node = whose (quo_json_get (expectation->json, "node"));
  const char *name = quo_declared_name (expectation->id);
  const char *column = quo_reader_text (expectation->json, "column", NULL);

  if (column != NULL)
    /* Translators: a column of a table, as in “term of log[2] of A”. */
    g_string_append_printf (text, _("%s of "), quo_declared_name (column));
  if (expectation->key != NULL)
    {
      g_autofree char *key = shown_text (expectation->key);

      /* Translators: as in “store[x] of S1”. */
      g_string_append_printf (text, _("%s[%s] of %s"), name, key, node);
    }
  else
    /* Translators: as in “role of A” or “mean of read-latency”. */
    g_string_append_printf (text, _("%s of %s"), name, node);
  if (expectation->absent != NULL)
    /* Translators: follows a table row, as in “store[x] of A is absent”. */
    g_string_append (text, quo_json_truth (expectation->absent) ? _(" is absent")
                                                               /* Translators: follows a table row,
                                                                * as in “store[x] of A is
                                                                * present”. */
                                                               : _(" is present"));
  if (expectation->key == NULL && expectation->value == NULL
      && field->shape != QUO_SHAPE_SCALAR)
    append_rows (text, expectation);
  else
    append_bounds (text, expectation, is_named (field, expectation));
  if (expectation->at != QUO_TIME_NEVER)
    {
      g_autofree char *at = time_text (expectation->at);

      /* Translators: a time or a node, as in “role of A is leader at 900 ms”. */
      g_string_append_printf (text, _(" at %s"), at);
    }
}

/* "RequestVote is sent once", "“in-doubt” is noted at least 3 times" */
static void
append_happening (GString              *text,
                  const QuoExpectation *expectation)
{
  const QuoJson *count = quo_json_get (expectation->json, "count");
  const char *message = quo_reader_text (count, "message", _("a message"));
  const char *timer = quo_reader_text (count, "timer", NULL);
  const char *note = quo_reader_text (count, "note", NULL);
  g_autofree char *often = how_often (&expectation->bound);

  switch (expectation->event)
    {
    case QUO_EVENT_SEND:
      /* Translators: as in “RequestVote is sent 3 times”. */
      g_string_append_printf (text, _("%s is sent %s"), message, often);
      break;
    case QUO_EVENT_DELIVER:
      /* Translators: as in “RequestVote is delivered 3 times”. */
      g_string_append_printf (text, _("%s is delivered %s"), message, often);
      break;
    case QUO_EVENT_LOSE:
      /* Translators: as in “RequestVote is lost 3 times”. */
      g_string_append_printf (text, _("%s is lost %s"), message, often);
      break;
    case QUO_EVENT_TIMEOUT:
      if (timer != NULL)
        /* Translators: as in “the timer “election” fires 3 times”. */
        g_string_append_printf (text, _("the timer “%s” fires %s"),
                                quo_declared_name (timer), often);
      else
        /* Translators: as in “a timer fires 3 times”. */
        g_string_append_printf (text, _("a timer fires %s"), often);
      break;
    default:
      /* Translators: an event, as in “crash happens once”. */
      g_string_append_printf (text, _("“%s” occurs %s"),
                              quo_declared_name (
                                note != NULL ? note
                                             : quo_reader_text (count, "event", "note")),
                              often);
      break;
    }
}

/* When it is counted: all the time unless the scenario says otherwise. */
static void
append_stretch (GString              *text,
                const QuoExpectation *expectation)
{
  g_autofree char *after = time_text (expectation->after);
  g_autofree char *before = time_text (expectation->before);

  if (expectation->after > 0 && expectation->before != QUO_TIME_NEVER)
    /* Translators: a time range, as in “RequestVote is sent once between 1 s and 2 s”. */
    g_string_append_printf (text, _(" between %s and %s"), after, before);
  else if (expectation->after > 0)
    g_string_append_printf (text, _(" after %s"), after);
  else if (expectation->before != QUO_TIME_NEVER)
    g_string_append_printf (text, _(" before %s"), before);
}

static void
append_count (GString              *text,
              const QuoExpectation *expectation)
{
  const QuoJson *count = quo_json_get (expectation->json, "count");
  const char *from = quo_reader_text (count, "from", NULL);
  const char *to = quo_reader_text (count, "to", NULL);
  const char *node = quo_reader_text (count, "node", NULL);
  const QuoJson *where = quo_json_get (count, "where");

  append_happening (text, expectation);
  if (from != NULL)
    g_string_append_printf (text, _(" from %s"), from);
  if (to != NULL)
    g_string_append_printf (text, _(" to %s"), to);
  if (node != NULL)
    g_string_append_printf (text, _(" at %s"), node);
  append_stretch (text, expectation);
  for (guint i = 0; i < quo_json_length (where); i++)
    {
      /* Translators: a field and its value, as in “RequestVote is sent once, with term = 2”. */
      g_string_append_printf (text, i == 0 ? _(", with %s = ") : ", %s = ",
                              quo_declared_name (quo_json_key (where, i)));
      append_value (text, quo_json_nth (where, i));
    }
}

static void
append_result (GString              *text,
               const QuoExpectation *expectation)
{
  const QuoJson *json = expectation->json;
  g_autofree char *value = scalar (json, "value", NULL);
  const char *fallback = quo_reader_text (json, "fallback", NULL);
  const char *client = quo_reader_text (json, "client", "");

  if (expectation->status == QUO_RESULT_PENDING)
    {
      g_string_append_printf (text, _("operation %u of %s receives no response"),
                              expectation->nth, client);
      return;
    }
  /* Translators: as in “operation 2 of alice returns ok”. */
  g_string_append_printf (text, _("operation %u of %s returns %s"), expectation->nth,
                          client,
                          quo_declared_name (quo_reader_text (json, "status", "ok")));
  if (value != NULL && value[0] == 0)
    /* Translators: follows a result, as in “operation 2 of alice returns ok”. */
    g_string_append (text, _(", without a value"));
  else if (value != NULL)
    /* Translators: a returned value, as in “operation 2 of alice returns ok, “1””. */
    g_string_append_printf (text, _(", “%s”"), value);
  if (fallback != NULL && strcmp (fallback, "none") == 0)
    /* Translators: follows the result of a read that did not use the client's fallback. */
    g_string_append (text, _(", without falling back"));
  else if (fallback != NULL)
    /* Translators: follows the result of a read and names its source, such as “cache”. */
    g_string_append_printf (text, _(", from the fallback “%s”"),
                            quo_declared_name (fallback));
  if (expectation->has_age && expectation->age < 0)
    /* Translators: follows a value that a fallback read returned, if its staleness is unknown. */
    g_string_append (text, _(", of unknown age"));
  else if (expectation->has_age)
    {
      g_autofree char *age = time_text (expectation->age);

      /* Translators: follows a value that a fallback read returned, and gives its maximum
       * staleness. */
      g_string_append_printf (text, _(", up to %s old"), age);
    }
}

/**
 * quo_scenario_expectation_text:
 * @self: a scenario
 * @nth: one of its expectations
 *
 * Returns: (transfer full): it in a few words: "election-safety holds"
 */
char *
quo_scenario_expectation_text (QuoScenario *self,
                               guint        nth)
{
  /* A model can be judged for one key or one client. */
  static const char * const scopes[] = { "key", "client" };
  const QuoExpectation *expectation;
  g_autoptr (GString) text = NULL;

  g_return_val_if_fail (self != NULL && nth < self->expect->len, NULL);

  expectation = quo_scenario_expectation (self, nth);
  text = g_string_new (NULL);
  switch (expectation->kind)
    {
    case QUO_EXPECT_INVARIANT:
    case QUO_EXPECT_MODEL:
      g_string_printf (text, expectation->is_held ? _("%s holds")
                                                  : _("%s is violated"),
                       quo_expectation_subject_name (expectation));
      for (guint i = 0; i < G_N_ELEMENTS (scopes); i++)
        if (quo_json_get (expectation->json, scopes[i]) != NULL)
          g_string_append_printf (
            text, " (%s)",
            quo_json_get_text (expectation->json, scopes[i]));
      break;
    case QUO_EXPECT_FIELD:
      if (expectation->is_retired)
        return g_strdup (expectation->id);
      append_field (text,
                    &self->protocol->declaration.fields[expectation->what],
                    expectation);
      break;
    case QUO_EXPECT_MEASURE:
      if (quo_json_get (expectation->json, "statistic") != NULL)
        g_string_append_printf (text, _("%s of %s"),
                                quo_declared_name (expectation->statistic),
                                quo_declared_name (expectation->id));
      else
        g_string_append (text, quo_declared_name (expectation->id));
      append_bounds (text, expectation, FALSE);
      break;
    case QUO_EXPECT_COUNT:
      append_count (text, expectation);
      break;
    case QUO_EXPECT_RESULT:
    default:
      append_result (text, expectation);
      break;
    }

  return quo_shorten_text (text->str, SHOWN_LINE);
}

/**
 * quo_expectation_subject_name:
 * @self: an expectation on a model or an invariant
 *
 * Returns: (transfer none): the translated name of that, as the subject of a sentence
 */
const char *
quo_expectation_subject_name (const QuoExpectation *self)
{
  return self->kind == QUO_EXPECT_MODEL ? quo_model_noun ((QuoModel) self->what)
                                        : quo_declared_name (self->id);
}
