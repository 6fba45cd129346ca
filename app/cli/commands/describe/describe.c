/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A protocol's reference page, made from what it declares. */

#include "cli/cli.h"

#include "base/error.h"
#include "cli/output/columns.h"
#include "cli/commands/describe/algorithm.h"
#include "cli/commands/describe/format.h"
#include "cli/commands/describe/json.h"
#include "scenario/form.h"
#include "run/run.h"
#include "contract/option.h"
#include "contract/remedy-spec.h"
#include "cli/options/models.h"
#include "base/suggest.h"

#define NAME_WIDTH 24

static void
heading (const char *text)
{
  g_print ("\n%s\n", text);
}

static void
entry (const char *name,
       const char *format,
       ...)
{
  g_autofree char *text = NULL;
  va_list args;

  va_start (args, format);
  text = g_strdup_vprintf (format, args);
  va_end (args);
  quo_cli_entry (name, NAME_WIDTH, text);
}

static const char *
text_of (const char *text)
{
  return text != NULL && *text != '\0' ? _(text) : "";
}

static void
describe_roles (const QuoDeclaration *d)
{
  if (d->roles == NULL || d->roles[0].id == NULL)
    return;

  heading (_("States"));
  for (guint i = 0; d->roles[i].id != NULL; i++)
    entry (d->roles[i].id, "%s", text_of (d->roles[i].summary));
  if (d->transitions == NULL)
    return;
  heading (_("Transitions"));
  for (guint i = 0; d->transitions[i].id != NULL; i++)
    quo_cli_item ("  ", "%s → %s: %s", d->roles[d->transitions[i].from].id,
                  d->roles[d->transitions[i].to].id, _(d->transitions[i].id));
}

static char *
column_list (const QuoColumn *columns,
             guint            max)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < quo_columns_count (columns, max); i++)
    g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", columns[i].id);

  return g_string_free (text, FALSE);
}

static void
describe_messages (const QuoDeclaration *d)
{
  if (d->messages == NULL || d->messages[0].id == NULL)
    return;

  heading (_("Messages"));
  for (guint i = 0; d->messages[i].id != NULL; i++)
    {
      g_autofree char *fields = column_list (d->messages[i].fields,
                                             QUO_MAX_MESSAGE_FIELDS);
      g_autofree char *row = column_list (d->messages[i].row, QUO_MAX_COLUMNS);

      entry (d->messages[i].id, "%s", text_of (d->messages[i].summary));
      if (*fields != '\0' || *row != '\0')
        entry ("", "(%s%s%s%s)", fields,
               *row != '\0' ? (*fields != '\0' ? "; [" : "[") : "", row,
               *row != '\0' ? "]…" : "");
    }
}

static void
describe_fields (const QuoDeclaration *d)
{
  static const char * const shapes[] = { "", "log", "map", "vector", "set" };

  if (d->fields == NULL || d->fields[0].id == NULL)
    return;

  heading (_("Node fields"));
  for (guint i = 0; d->fields[i].id != NULL; i++)
    {
      const QuoFieldSpec *f = &d->fields[i];

      entry (f->id, "%s%s%s%s", text_of (f->summary),
             f->storage == QUO_STORAGE_DURABLE ? _(" [on disk]") : "",
             f->shape != QUO_SHAPE_SCALAR ? " " : "", shapes[f->shape]);
    }
}

static void
describe_options (const QuoDeclaration *d)
{
  if (d->options == NULL || d->options[0].id == NULL)
    return;

  heading (_("Options"));
  for (guint i = 0; d->options[i].id != NULL; i++)
    {
      const QuoOptionSpec *o = &d->options[i];
      g_autofree char *allowed = quo_option_allowed (o);

      entry (o->id, "%s", text_of (o->summary));
      /* The summary states a default that depends on the cluster. */
      if (o->summary != NULL && strstr (o->summary, "(default: ") != NULL)
        entry ("", "%s", allowed);
      else
        entry ("", _("%s (default: %s)"), allowed,
               o->initial != NULL && *o->initial != '\0' ? o->initial : _("none"));
    }
}

static void
describe_writes (const QuoDeclaration *d)
{
  if (d->writes == NULL || d->writes[0].id == NULL)
    return;

  heading (_("Durable writes"));
  for (guint i = 0; d->writes[i].id != NULL; i++)
    entry (d->writes[i].id, "%s%s", text_of (d->writes[i].summary),
           d->writes[i].is_forced ? _(" [forced]") : _(" [lazy]"));
}

static void
describe_operations (const QuoDeclaration *d)
{
  g_autoptr (GString) names = g_string_new (NULL);

  for (guint i = 0; i < QUO_N_OPS; i++)
    if ((d->ops & QUO_TAKES (i)) != 0)
      g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "",
                              quo_op_names[i]);
  heading (_("Client operations"));
  g_print ("  %s\n", names->len > 0 ? names->str : _("none"));
}

static void
describe_rest (const QuoDeclaration *d)
{
  if (d->timers != NULL && d->timers[0].id != NULL)
    {
      heading (_("Timers"));
      for (guint i = 0; d->timers[i].id != NULL; i++)
        entry (d->timers[i].id, "%s", text_of (d->timers[i].summary));
    }
  if (d->commands != NULL && d->commands[0].id != NULL)
    {
      heading (_("Protocol-specific script actions"));
      for (guint i = 0; d->commands[i].id != NULL; i++)
        {
          g_autofree char *fields = column_list (d->commands[i].fields,
                                                 QUO_MAX_COLUMNS);

          entry (d->commands[i].id, "%s%s%s%s", text_of (d->commands[i].summary),
                 *fields != '\0' ? " (" : "", fields, *fields != '\0' ? ")" : "");
        }
    }
  if (d->invariants != NULL && d->invariants[0].id != NULL)
    {
      heading (_("Invariants, checked after every step"));
      for (guint i = 0; d->invariants[i].id != NULL; i++)
        entry (d->invariants[i].id, "%s", text_of (d->invariants[i].summary));
    }
  if (d->faults != NULL && d->faults[0].id != NULL)
    {
      heading (_("Bugs that a scenario can inject"));
      for (guint i = 0; d->faults[i].id != NULL; i++)
        entry (d->faults[i].id, "%s", text_of (d->faults[i].summary));
    }
  if (d->measures != NULL && d->measures[0].id != NULL)
    {
      heading (_("Metrics"));
      for (guint i = 0; d->measures[i].id != NULL; i++)
        entry (d->measures[i].id, "%s [%s]", text_of (d->measures[i].summary),
               d->measures[i].unit);
    }
}

static void
describe_general_measures (void)
{
  const QuoMeasureSpec *measures = quo_run_general_measures ();

  heading (_("Metrics common to all protocols"));
  for (guint i = 0; measures[i].id != NULL; i++)
    entry (measures[i].id, "%s [%s]", _(measures[i].summary), measures[i].unit);
}

static const QuoForm *
form_of_key (const QuoForm *object,
             const char    *name)
{
  for (const QuoKey *key = object->keys; key->name != NULL; key++)
    if (g_str_equal (key->name, name))
      return key->form;

  g_assert_not_reached ();
}

/* The keys are those that the reader knows; the names of what a workload writes are
 * the engine's. */
static void
describe_clients (void)
{
  const QuoForm *clients = form_of_key (&quo_form_scenario, "clients");
  const QuoForm *workload = form_of_key (clients->item, "workload");
  static const char * const known[] = { "id", "at", "workload", NULL };

  heading (_("Clients"));
  quo_cli_wrap (_("A client performs the operations in the script. A workload generates "
                  "further reads and writes:"), 2);
  for (const QuoKey *key = workload->keys; key->name != NULL; key++)
    {
      g_autofree char *name = g_strconcat ("workload.", key->name, NULL);

      entry (name, "%s", _(key->summary));
    }
  quo_cli_wrap (_("Workload keys are named x, y, z, k4, k5 and so on. Each written value is "
                  "the client's name and a sequence number, such as alice.1."), 2);
  quo_cli_wrap (_("Timeouts, retries and failover:"), 2);
  for (const QuoKey *key = clients->item->keys; key->name != NULL; key++)
    if (!g_strv_contains (known, key->name))
      entry (key->name, "%s", _(key->summary));
}

/* What a search draws from, unless it is told otherwise. */
static void
describe_failures (const QuoDeclaration *d)
{
  g_autoptr (GString) names = g_string_new (NULL);

  if (d->survives == 0)
    return;
  for (guint i = 0; quo_failure_ids[i] != NULL; i++)
    if ((d->survives >> i & 1) != 0)
      g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "",
                              quo_failure_ids[i]);
  heading (_("Tolerated faults"));
  quo_cli_wrap (names->str, 2);
}

static void
describe_remedies (const QuoDeclaration *d)
{
  g_autoptr (GPtrArray) remedies = quo_declaration_remedies (d);

  if (remedies->len > 0)
    heading (_("Remedies, offered if they help in a rerun"));
  for (guint i = 0; i < remedies->len; i++)
    {
      const QuoRemedySpec *spec = remedies->pdata[i];

      /* Translators: a remedy and its trade-off. */
      entry (spec->id, _("Try %s; however, %s"), _(spec->title), _(spec->trade_off));
    }
}

static void
describe (const QuoProtocol *protocol)
{
  const QuoDeclaration *d = &protocol->declaration;

  g_print ("%s (%s)\n\n", _(d->title), d->id);
  if (d->summary != NULL)
    quo_cli_wrap (_(d->summary), 0);
  if (d->n_nodes_max > 0)
    g_print (_("\nMaximum number of nodes: %u\n"), d->n_nodes_max);
  describe_roles (d);
  describe_messages (d);
  describe_fields (d);
  describe_options (d);
  describe_writes (d);
  describe_operations (d);
  describe_rest (d);
  describe_failures (d);
  describe_remedies (d);
  describe_general_measures ();
  if (protocol->behaviour.request != NULL)
    describe_clients ();
  if (d->sources == NULL)
    return;
  heading (_("Sources"));
  for (guint i = 0; d->sources[i] != NULL; i++)
    quo_cli_item ("  - ", "%s", d->sources[i]);
}

static void
list_models (void)
{
  for (int i = 0; i < QUO_N_MODELS; i++)
    g_print ("%-20s  %s\n", quo_model_spec ((QuoModel) i)->id,
             _(quo_model_spec ((QuoModel) i)->title));
}

static void
describe_model (const QuoModelSpec *spec)
{
  static const char * const availabilities[] = {
    N_("some nodes are unavailable during a partition"),
    N_("sticky available: clients that stay with one node are served during a partition"),
    N_("totally available: every node responds during a partition"),
  };

  g_print ("%s (%s)\n\n", _(spec->title), spec->id);
  quo_cli_wrap (_(spec->summary), 0);
  heading (_("Availability"));
  quo_cli_wrap (_(availabilities[spec->availability]), 2);
  if (spec->n_implied > 0)
    heading (_("Implies"));
  for (guint i = 0; i < spec->n_implied; i++)
    entry (quo_model_spec (spec->implied[i])->id, "%s",
           _(quo_model_spec (spec->implied[i])->title));
  heading (_("Sources"));
  quo_cli_wrap (spec->source, 2);
}

static QuoExit
unknown_protocol (const char *id)
{
  const QuoProtocol * const *all = quo_protocols ();
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();
  g_autofree char *names = NULL;

  for (guint i = 0; all[i] != NULL; i++)
    g_ptr_array_add (ids, (gpointer) all[i]->declaration.id);
  g_ptr_array_add (ids, NULL);
  names = g_strjoinv (", ", (char **) ids->pdata);

  const char *guess = quo_suggest_name (id, (const char * const *) ids->pdata);

  if (guess != NULL)
    return quo_cli_usage (_("unknown protocol “%s”; did you mean “%s”?"), id, guess);

  return quo_cli_usage (_("unknown protocol “%s”; available protocols: %s"), id, names);
}

static void
list_protocols (void)
{
  for (const QuoProtocol * const *p = quo_protocols (); *p != NULL; p++)
    g_print ("%-20s  %s\n", (*p)->declaration.id, text_of ((*p)->declaration.title));
}

QuoExit
quo_command_describe (int    argc,
                      char **argv)
{
  static const char * const formats[] = { "text", "json", NULL };
  g_autofree char *refusal = NULL;
  const QuoProtocol *protocol;
  g_autofree char *format_name = NULL;
  gboolean wants_algorithm = FALSE;
  const GOptionEntry entries[] = {
    { "format", 'f', 0, G_OPTION_ARG_STRING, &format_name,
      N_("Output format (default: text)"), "text|json" },
    { "algorithm", 0, 0, G_OPTION_ARG_NONE, &wants_algorithm,
      N_("Print the protocol's rules, as one listing for each handler"), NULL },
    { NULL }
  };
  guint format;
  QuoExit status;

  if (!quo_cli_parse ("describe [PROTOCOL]", entries, &argc, &argv, &status)
      || !quo_cli_format (format_name, formats, &format))
    return status;
  if (argc > 2)
    return quo_cli_usage ("%s", _("“describe” accepts at most one protocol"));
  if (wants_algorithm && argc == 1)
    return quo_cli_usage ("%s", _("--algorithm requires a protocol, such as “raft”"));
  if (wants_algorithm && g_str_equal (argv[1], "clients"))
    {
      quo_describe_client_algorithm (format != 0);
      return QUO_EXIT_OK;
    }
  if (wants_algorithm && quo_protocol_find (argv[1]) == NULL)
    return unknown_protocol (argv[1]);

  gboolean is_json = format != 0;

  if (wants_algorithm)
    (is_json ? quo_describe_algorithm_json : quo_describe_algorithm) (
      &quo_protocol_find (argv[1])->declaration);
  else if (argc == 1)
    (is_json ? quo_describe_protocols_json : list_protocols) ();
  else if (g_str_equal (argv[1], "models"))
    (is_json ? quo_describe_models_json : list_models) ();
  else if (quo_cli_is_strong (argv[1]) || quo_model_find (argv[1]) >= 0)
    (is_json ? quo_describe_model_json : describe_model) (
      quo_model_spec (quo_cli_model (argv[1], QUO_MODEL_LINEARIZABLE)));
  else if ((refusal = quo_model_explain_refusal (argv[1])) != NULL)
    return quo_cli_usage ("%s", refusal);
  else if ((protocol = quo_protocol_find (argv[1])) == NULL)
    return quo_describe_format (argv[1], is_json) ? QUO_EXIT_OK : unknown_protocol (argv[1]);
  else if (is_json)
    quo_describe_protocol_json (&protocol->declaration);
  else
    describe (protocol);

  return QUO_EXIT_OK;
}
