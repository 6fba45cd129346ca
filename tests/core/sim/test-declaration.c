/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* One declaration that is right, and what is said when one thing in it is not. */

#include "contract/option.h"
#include "contract/meaning.h"

#include <string.h>

typedef struct
{
  gint64 number;
} Options;

/* A copy of everything, so that a case can spoil its own. */
typedef struct
{
  QuoRoleSpec       roles[3];
  QuoTransitionSpec transitions[2];
  QuoFieldSpec      fields[3];
  QuoMessageSpec    messages[3];
  QuoNoteSpec       notes[2];
  QuoOptionSpec     options[2];
  QuoMeasureSpec    measures[2];
  QuoDeclaration    all;
} Tables;

static const char * const role_names[] = { "idle", "busy", NULL };
static const char * const sources[] = { "nobody", NULL };

typedef struct QUO_PAYLOAD { gint64 what, turn; } Do;
typedef struct QUO_PAYLOAD { gint64 more; } DoItem;

static const Tables right = {
  .roles = { { "idle", "Does nothing" }, { "busy", "Does something" }, { NULL } },
  .transitions = { { "work", 0, 1 }, { NULL } },
  .fields = {
    { "role", "What it does", QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE,
      { NULL }, { { "role", QUO_TYPE_ENUM, role_names } } },
    { "log", "What it did", QUO_SHAPE_LOG, QUO_STORAGE_DURABLE, QUO_USE_LOG,
      { "index", QUO_TYPE_INT }, { { "what", QUO_TYPE_NAME } } },
    { NULL }
  },
  .messages = {
    { .id = "Do", .label = "Do {what} +{#}", .summary = "Asks for something",
      .epoch = "turn",
      .fields = { QUO_MEMBER (Do, what, "what", QUO_TYPE_NAME),
                  QUO_MEMBER (Do, turn, "turn", QUO_TYPE_INT) },
      .row = { QUO_MEMBER (DoItem, more, "more", QUO_TYPE_NAME) } },
    { .id = "Done", .label = "Done", .summary = "Says so", .is_reply = TRUE },
    { NULL }
  },
  .notes = { { .id = "rests", .label = "rests for {time}", .summary = "It rests",
               .fields = { { "time", QUO_TYPE_DURATION } } }, { NULL } },
  .options = { { "number", "How many", QUO_OPTION_INT, 0, "3", 1, 10 }, { NULL } },
  .measures = { { "work", "ns", "Time at work" }, { NULL } },
};

static char *
mistake_after (void (*spoil) (Tables *tables))
{
  g_autofree Tables *tables = g_memdup2 (&right, sizeof right);

  tables->all = (QuoDeclaration) {
    .id = "worker", .title = "Worker", .summary = "Works", .family = "strong",
    .sources = sources, .ops = QUO_TAKES (QUO_OP_READ),
    .roles = tables->roles, .transitions = tables->transitions,
    .fields = tables->fields, .messages = tables->messages, .notes = tables->notes,
    .options = tables->options, .options_size = sizeof (Options),
    .measures = tables->measures,
  };
  if (spoil != NULL)
    spoil (tables);

  return quo_declaration_mistake (&tables->all);
}

#define SPOIL(name, change) \
  static void name (Tables *t) { change; }

SPOIL (no_names, t->fields[0].columns[0].values = NULL)
SPOIL (few_names, t->roles[1].id = NULL)
SPOIL (no_role, t->transitions[0].to = 2)
SPOIL (two_fields, t->fields[1].id = "role")
SPOIL (no_summary, t->messages[1].summary = NULL)
SPOIL (no_such_value, t->fields[0].initial = 2)
SPOIL (two_columns, t->fields[0].columns[1] = t->fields[1].columns[0])
SPOIL (no_key, t->fields[1].key.type = QUO_TYPE_NONE)
SPOIL (no_type, t->messages[0].fields[0].type = QUO_TYPE_NONE)
SPOIL (no_such_field, t->notes[0].label = "rests for {tme}")
SPOIL (no_colour, t->messages[0].epoch = "term")
SPOIL (no_rows, t->messages[1].label = "Done +{#}")
SPOIL (out_of_range, t->options[0].initial = "11")
SPOIL (out_of_place, t->options[0].offset = 8)
SPOIL (no_values, t->options[0].type = QUO_OPTION_ENUM)
SPOIL (no_unit, t->measures[0].unit = NULL)
static const QuoReplicaSpec by_no_field[] = { { .field = "lag" }, { NULL } };
static const QuoReplicaSpec by_no_column[]
  = { { .field = "log", .only = "when" }, { NULL } };
SPOIL (no_replicated_field, t->all.replicas = by_no_field)
SPOIL (no_replicated_column, t->all.replicas = by_no_column)
SPOIL (no_id, t->all.id = NULL)
static const QuoSemantics wrong_semantics[] = {
  { .about = QUO_ABOUT_LEADER, .timeout = "number" },
  { .about = QUO_ABOUT_FAILURES },
  { .defaults = (const QuoDefaultSpec[]) { { "options.nmber" }, { NULL } } },
  { .guide = (const QuoGuideSpec[]) { { "nmber" }, { NULL } } },
};
SPOIL (no_timeout, t->all.semantics = &wrong_semantics[0])
SPOIL (no_suspicion, t->all.semantics = &wrong_semantics[1])
SPOIL (no_such_default, t->all.semantics = &wrong_semantics[2])
SPOIL (no_such_guide, t->all.semantics = &wrong_semantics[3])
SPOIL (no_subject, t->notes[0].meaning = QUO_MEANS_SUSPECTED)

static const struct
{
  void      (*spoil) (Tables *tables);
  const char *words;
} cases[] = {
  { no_names, "\"role\" is an enumeration without names" },
  { few_names, "role that is not there" },
  { no_role, "role that is not there" },
  { two_fields, "two fields \"role\"" },
  { no_summary, "message \"Done\" does not say what it is" },
  { no_such_value, "begins with a value that has no name" },
  { two_columns, "do not fit its shape" },
  { no_key, "do not fit its shape" },
  { no_type, "Do: a column has no type" },
  { no_such_field, "the label names \"tme\"" },
  { no_colour, "no field \"term\"" },
  { no_rows, "the label names \"#\"" },
  { out_of_range, "the default of an option is not allowed" },
  { out_of_place, "lies outside" },
  { no_values, "option \"number\" is an enumeration without names" },
  { no_unit, "has no unit" },
  { no_replicated_field, "replicas cannot be compared by \"lag\"" },
  { no_replicated_column, "has no column \"when\"" },
  { no_id, "the protocol has no name" },
  { no_timeout, "its outcomes require a timeout" },
  { no_suspicion, "its outcomes require a note of suspicion" },
  { no_such_default, "default \"options.nmber\" has an unknown option" },
  { no_such_guide, "the guide to \"nmber\" has an unknown option" },
  { no_subject, "lacks a field that its meaning requires" },
};

static void
test_right (void)
{
  g_autofree char *mistake = mistake_after (NULL);

  g_assert_cmpstr (mistake, ==, NULL);
}

static void
test_wrong (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *mistake = mistake_after (cases[i].spoil);

      g_assert_nonnull (mistake);
      if (strstr (mistake, cases[i].words) == NULL)
        g_error ("“%s” is not in “%s”", cases[i].words, mistake);
    }
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/sim/declaration/a-sound-one-has-no-mistake", test_right);
  g_test_add_func ("/core/sim/declaration/each-mistake-is-named", test_wrong);

  return g_test_run ();
}
