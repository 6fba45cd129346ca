/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "explore/faults.h"

#include "base/exact.h"
#include "contract/conditions.h"
#include "explore/variant.h"
#include "json/members.h"

#include <string.h>

/* This share of the faults strikes at an event of an earlier run. */
#define AT_MOMENTS .8
/* Such a fault comes at most this long after the event. */
#define SOON (10 * QUO_MILLISECOND)
/* Faults last from a 500th to a third of the time in which they are drawn. */
#define SHORTEST 500
#define LONGEST  3
/* This many moments are drawn in search of one that is a message. */
#define N_TRIES 6

typedef enum
{
  DRAW_CRASH,
  DRAW_PAUSE,
  DRAW_PARTITION,
  DRAW_ISOLATE,
  DRAW_CUT,
  DRAW_LOSS,
  DRAW_DROP,
  DRAW_DUPLICATE,
  DRAW_DELAY,
  DRAW_SKEW,
  DRAW_FIRE,
  DRAW_LOSE_DISK,
  DRAW_COMMAND
} DrawKind;

/* The weight of each kind, and the failure that has to be allowed for it. */
static const struct
{
  DrawKind kind;
  guint    weight;
  guint    failure; /* 0: always */
} kinds[] = {
  { DRAW_CRASH, 6, QUO_FAILURE_CRASH },
  { DRAW_PAUSE, 3, QUO_FAILURE_PAUSE },
  { DRAW_PARTITION, 2, QUO_FAILURE_PARTITION },
  { DRAW_ISOLATE, 2, QUO_FAILURE_PARTITION },
  { DRAW_CUT, 3, QUO_FAILURE_PARTITION },
  { DRAW_LOSS, 1, QUO_FAILURE_LOSS },
  { DRAW_DROP, 3, QUO_FAILURE_LOSS },
  { DRAW_DUPLICATE, 3, QUO_FAILURE_DUPLICATE },
  { DRAW_DELAY, 4, QUO_FAILURE_DELAY },
  { DRAW_SKEW, 2, QUO_FAILURE_SKEW },
  /* Where a message may take any time, a timer may run out before it comes. */
  { DRAW_FIRE, 3, QUO_FAILURE_DELAY },
  { DRAW_LOSE_DISK, 3, QUO_FAILURE_LOSE_DISK },
  { DRAW_COMMAND, 4, 0 },
};

struct _QuoFaults
{
  QuoScenario          *scenario;
  const QuoDeclaration *declaration;
  QuoTolerance          tolerance;
  guint                *nodes;    /* those that faults affect; other indices refer to this list */
  guint                 n_nodes;
  GPtrArray            *commands; /* QuoCommandSpec */
  GPtrArray            *timers;   /* the ids of those that the options allow */
  char                 *leading; /* "@leader", or NULL */
};

/* No client has asked for the value that a command writes. A consistency checker would
 * report it as invented. */
static gboolean
writes_value (const QuoCommandSpec *command)
{
  for (guint i = 0; i < quo_columns_count (command->fields, QUO_MAX_COLUMNS); i++)
    if (strcmp (command->fields[i].id, "value") == 0)
      return TRUE;

  return FALSE;
}

QuoFaults *
quo_faults_new (QuoScenario *scenario,
                QuoTolerance tolerance,
                gboolean     has_models)
{
  QuoFaults *self = g_new0 (QuoFaults, 1);
  const QuoDeclaration *d = &quo_scenario_protocol (scenario)->declaration;
  g_autoptr (QuoSimConfig) config = quo_scenario_config (scenario);

  self->scenario = quo_scenario_ref (scenario);
  self->declaration = d;
  self->tolerance = tolerance;
  self->nodes = g_new (guint, quo_scenario_n_nodes (scenario));
  for (guint i = 0; i < quo_scenario_n_nodes (scenario); i++)
    if (!tolerance.is_confined || !quo_tolerance_is_service (scenario, i))
      self->nodes[self->n_nodes++] = i;
  self->commands = g_ptr_array_new ();
  for (guint i = 0; d->commands != NULL && d->commands[i].id != NULL; i++)
    if (!d->commands[i].is_unsafe && (!has_models || !writes_value (&d->commands[i])))
      g_ptr_array_add (self->commands, (gpointer) &d->commands[i]);
  self->timers = g_ptr_array_new ();
  for (guint i = 0; i < quo_declaration_n_timers (d); i++)
    if (quo_timer_is_possible (config, i))
      g_ptr_array_add (self->timers, (gpointer) d->timers[i].id);
  for (guint i = 0; self->leading == NULL && i < quo_declaration_n_roles (d); i++)
    if (d->roles[i].is_leading)
      self->leading = g_strconcat ("@", d->roles[i].id, NULL);

  return self;
}

void
quo_faults_free (QuoFaults *self)
{
  if (self == NULL)
    return;

  g_ptr_array_unref (self->commands);
  g_ptr_array_unref (self->timers);
  g_free (self->nodes);
  g_free (self->leading);
  quo_scenario_unref (self->scenario);
  g_free (self);
}

static guint
below (QuoStream *dice,
       guint      bound)
{
  return (guint) quo_stream_bounded (dice, bound);
}

/* Draws a log-uniform time, because the scale that hurts a protocol is unknown. Whole
 * microseconds keep the script readable. */
static QuoTime
time_between (QuoStream *dice,
              QuoTime    low,
              QuoTime    high)
{
  double span = quo_exact_log ((double) MAX (high, low + 1) / (double) low);
  double time = (double) low * quo_exact_exp (quo_unit (quo_stream_next (dice)) * span);

  return MAX (1, (QuoTime) time / QUO_MICROSECOND) * QUO_MICROSECOND;
}

static QuoTime
lasting (const QuoFaults *self,
         QuoStream       *dice)
{
  return time_between (dice, MAX (self->tolerance.until / SHORTEST, QUO_MICROSECOND),
                       MAX (self->tolerance.until / LONGEST, 2 * QUO_MICROSECOND));
}

static QuoJson *
participant (const QuoFaults *self,
             guint            index)
{
  return quo_variant_name (self->scenario, index < self->n_nodes ? self->nodes[index] : index);
}

/* Picks the ends of the moment's message, or else any two nodes. */
static void
pick_pair (const QuoFaults *self,
           const QuoMoment *moment,
           QuoStream       *dice,
           guint           *ret_from,
           guint           *ret_to)
{
  *ret_from = below (dice, self->n_nodes);
  *ret_to = self->n_nodes > 1 ? (*ret_from + 1 + below (dice, self->n_nodes - 1))
                                % self->n_nodes
                              : 0;
  if (moment == NULL || moment->kind != QUO_EVENT_SEND
      || moment->node >= self->n_nodes || moment->to >= self->n_nodes
      || moment->node == moment->to)
    return;
  *ret_from = moment->node;
  *ret_to = moment->to;
}

/* Prefers the node of the moment, and the receiver of its message. */
static guint
pick_node (const QuoFaults *self,
           const QuoMoment *moment,
           QuoStream       *dice)
{
  guint any = below (dice, self->n_nodes);
  guint which = below (dice, 5);

  if (moment == NULL || which == 4)
    return any;
  if (moment->kind == QUO_EVENT_SEND && which >= 2)
    return moment->to < self->n_nodes ? moment->to : any;

  return moment->node < self->n_nodes ? moment->node : any;
}

static QuoJson *
node_action (const QuoFaults *self,
             const char      *id,
             const QuoMoment *moment,
             QuoTime          at,
             QuoStream       *dice)
{
  QuoJson *action = quo_variant_action (at, id);

  quo_json_add (action, "node", participant (self, pick_node (self, moment, dice)));
  quo_json_add (action, "lasts", quo_json_new_time (lasting (self, dice)));

  return action;
}

static QuoJson *
partition (const QuoFaults *self,
           QuoTime          at,
           QuoStream       *dice)
{
  QuoJson *action = quo_variant_action (at, "partition");
  QuoJson *groups = quo_json_new_array ();
  QuoJson *sides[2] = { quo_json_new_array (), quo_json_new_array () };
  guint first = below (dice, self->n_nodes);

  /* Each side gets at least one node. */
  for (guint i = 0; i < self->n_nodes; i++)
    quo_json_append (sides[i == first ? 0
                           : i == (first + 1) % self->n_nodes ? 1 : below (dice, 2)],
                     participant (self, i));
  quo_json_append (groups, sides[0]);
  quo_json_append (groups, sides[1]);
  quo_json_add (action, "groups", groups);
  quo_json_add (action, "lasts", quo_json_new_time (lasting (self, dice)));

  return action;
}

static QuoJson *
cut (const QuoFaults *self,
     const QuoMoment *moment,
     QuoTime          at,
     QuoStream       *dice)
{
  QuoJson *action = quo_variant_action (at, "cut");
  guint from;
  guint to;

  pick_pair (self, moment, dice, &from, &to);
  quo_json_add (action, "from", participant (self, from));
  quo_json_add (action, "to", participant (self, to));
  if (quo_toss (dice, .7))
    quo_json_add (action, "one-way", quo_json_new_bool (TRUE));
  quo_json_add (action, "lasts", quo_json_new_time (lasting (self, dice)));

  return action;
}

/* Acts on the moment's message, or else on the next message of a random link. */
static QuoJson *
message_action (const QuoFaults *self,
                const char      *id,
                const QuoMoment *moment,
                QuoTime          at,
                QuoStream       *dice)
{
  gboolean is_known = moment != NULL && moment->kind == QUO_EVENT_SEND;
  QuoJson *action = quo_variant_action (is_known ? moment->time : at, id);
  QuoJson *message = quo_json_new_object ();

  if (is_known)
    {
      quo_json_add_text (message, "kind",
                         quo_declaration_message (self->declaration, moment->what)->id);
      quo_json_add (message, "from", participant (self, moment->node));
      quo_json_add (message, "to", participant (self, moment->to));
    }
  else
    {
      guint from;
      guint to;

      pick_pair (self, NULL, dice, &from, &to);
      quo_json_add (message, "from", participant (self, from));
      quo_json_add (message, "to", participant (self, to));
    }
  quo_json_add (action, "message", message);
  if (strcmp (id, "delay") == 0)
    quo_json_add (action, "by", quo_json_new_time (lasting (self, dice)));

  return action;
}

/* A name may be a key, a value or, where members are changed, some nodes. */
static QuoJson *
any_name (const QuoFaults *self,
          const QuoColumn *column,
          QuoStream       *dice)
{
  static const char * const keys[] = { "x", "y" };
  g_autoptr (GString) text = g_string_new (NULL);

  if (strcmp (column->id, "key") == 0)
    return quo_json_new_string (keys[below (dice, G_N_ELEMENTS (keys))]);
  if (strcmp (column->id, "members") != 0)
    {
      g_string_printf (text, "v%u", below (dice, 1000));
      return quo_json_new_string (text->str);
    }
  for (guint i = 0; i < self->n_nodes; i++)
    if (quo_toss (dice, .6))
      {
        g_autofree char *name = quo_scenario_participant (self->scenario, i);

        g_string_append_printf (text, "%s%s", text->len > 0 ? " " : "", name);
      }

  return quo_json_new_string (text->str);
}

static QuoJson *
command (const QuoFaults *self,
         QuoTime          at,
         QuoStream       *dice)
{
  const QuoCommandSpec *spec =
    self->commands->pdata[below (dice, self->commands->len)];
  QuoJson *action = quo_variant_action (at, spec->id);

  if (self->leading != NULL && quo_toss (dice, .7))
    quo_json_add_text (action, "node", self->leading);
  else
    quo_json_add (action, "node", participant (self, below (dice, self->n_nodes)));
  for (guint i = 0; i < quo_columns_count (spec->fields, QUO_MAX_COLUMNS); i++)
    if (spec->fields[i].type == QUO_TYPE_NODE)
      quo_json_add (action, spec->fields[i].id,
                    participant (self, below (dice, self->n_nodes)));
    else if (spec->fields[i].type == QUO_TYPE_NAME)
      quo_json_add (action, spec->fields[i].id, any_name (self, &spec->fields[i], dice));

  return action;
}

static QuoJson *
skew (const QuoFaults *self,
      const QuoMoment *moment,
      QuoTime          at,
      QuoStream       *dice)
{
  QuoJson *action = quo_variant_action (at, "skew");
  QuoTime by = lasting (self, dice);

  quo_json_add (action, "node", participant (self, pick_node (self, moment, dice)));
  quo_json_add (action, "by", quo_json_new_time (quo_toss (dice, .5) ? by : -by));

  return action;
}

static QuoJson *
fire (const QuoFaults *self,
      const QuoMoment *moment,
      QuoTime          at,
      QuoStream       *dice)
{
  QuoJson *action = quo_variant_action (at, "fire");

  quo_json_add (action, "node", participant (self, pick_node (self, moment, dice)));
  quo_json_add_text (action, "timer", self->timers->pdata[below (dice, self->timers->len)]);

  return action;
}

static QuoJson *
loss (const QuoFaults *self,
      QuoTime          at,
      QuoStream       *dice)
{
  QuoJson *action = quo_variant_action (at, "loss");

  quo_json_add (action, "amount", quo_json_new_double ((1 + below (dice, 9)) / 10.0));
  quo_json_add (action, "lasts", quo_json_new_time (lasting (self, dice)));

  return action;
}

/* Whether a fault of this kind can be kept away from clients and services. */
static gboolean
can_confine (const QuoFaults *self,
             DrawKind         kind)
{
  if (kind == DRAW_PARTITION || kind == DRAW_ISOLATE)
    return self->n_nodes == quo_scenario_n_nodes (self->scenario);

  return kind != DRAW_LOSS && kind != DRAW_FIRE;
}

static guint
weight_of (const QuoFaults *self,
           guint            kind)
{
  if (kinds[kind].kind == DRAW_FIRE && self->timers->len == 0)
    return 0;
  if (self->tolerance.is_confined && !can_confine (self, kinds[kind].kind))
    return 0;
  if (kinds[kind].failure == 0)
    return self->commands->len > 0 ? kinds[kind].weight : 0;

  return (self->tolerance.failures & kinds[kind].failure) != 0 ? kinds[kind].weight : 0;
}

static guint
total_weight (const QuoFaults *self)
{
  guint total = 0;

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    total += weight_of (self, i);

  return total;
}

/* Whether there is no fault to draw. */
gboolean
quo_faults_is_empty (const QuoFaults *self)
{
  return total_weight (self) == 0;
}

static DrawKind
pick_kind (const QuoFaults *self,
           QuoStream       *dice)
{
  guint nth = below (dice, total_weight (self));

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      if (nth < weight_of (self, i))
        return kinds[i].kind;
      nth -= weight_of (self, i);
    }

  return DRAW_CRASH;
}

static const QuoMoment *
pick_moment (DrawKind    kind,
             QuoMoments *moments,
             QuoStream  *dice)
{
  gboolean is_message = kind == DRAW_DROP || kind == DRAW_DUPLICATE
                        || kind == DRAW_DELAY;
  const QuoMoment *moment;

  if (moments == NULL || !quo_toss (dice, AT_MOMENTS))
    return NULL;
  moment = quo_moments_pick (moments, quo_stream_next (dice));
  for (guint i = 0; i < N_TRIES && is_message && moment != NULL
                    && moment->kind != QUO_EVENT_SEND; i++)
    moment = quo_moments_pick (moments, quo_stream_next (dice));

  return moment;
}

/* Turns a participant into an index of self->nodes, if it is one of them. */
static gboolean
find_node (const QuoFaults *self,
           guint           *participant)
{
  for (guint i = 0; i < self->n_nodes; i++)
    if (self->nodes[i] == *participant)
      {
        *participant = i;
        return TRUE;
      }

  return FALSE;
}

/* Returns @moment in terms of self->nodes, or NULL if it involves a client or a service.
 * A node calls an unlisted service by sending a message to itself. */
static const QuoMoment *
confine_moment (const QuoFaults *self,
                const QuoMoment *moment,
                QuoMoment       *buffer)
{
  if (moment == NULL || !self->tolerance.is_confined)
    return moment;
  *buffer = *moment;
  if (!find_node (self, &buffer->node)
      || (moment->kind == QUO_EVENT_SEND
          && (moment->to == moment->node || !find_node (self, &buffer->to))))
    return NULL;

  return buffer;
}

/* Moves and shortens @fault, which it takes, to fit the period of the tolerance. */
static QuoJson *
confine_period (const QuoFaults *self,
                QuoJson         *fault)
{
  const char *key = quo_json_get (fault, "lasts") != NULL ? "lasts" : "by";
  QuoTime end = self->tolerance.until / QUO_MICROSECOND * QUO_MICROSECOND;
  QuoTime at = quo_json_get_time (fault, "at", 0);

  if (!self->tolerance.is_confined)
    return fault;
  at = MAX (MIN (at, end - QUO_MICROSECOND), self->tolerance.from);
  quo_json_replace (&fault, "at", quo_json_new_time (at));
  if (quo_json_get_time (fault, key, 0) > MAX (end - at, 0))
    quo_json_replace (&fault, key, quo_json_new_time (MAX (end - at, QUO_MICROSECOND)));

  return fault;
}

static QuoJson *
make_fault (const QuoFaults *self,
            DrawKind         kind,
            const QuoMoment *moment,
            QuoTime          at,
            QuoStream       *dice)
{
  switch (kind)
    {
    case DRAW_PAUSE:
      return node_action (self, "pause", moment, at, dice);
    case DRAW_PARTITION:
      return partition (self, at, dice);
    case DRAW_ISOLATE:
      return node_action (self, "isolate", moment, at, dice);
    case DRAW_CUT:
      return cut (self, moment, at, dice);
    case DRAW_LOSS:
      return loss (self, at, dice);
    case DRAW_DROP:
      return message_action (self, "drop", moment, at, dice);
    case DRAW_DUPLICATE:
      return message_action (self, "duplicate", moment, at, dice);
    case DRAW_DELAY:
      return message_action (self, "delay", moment, at, dice);
    case DRAW_SKEW:
      return skew (self, moment, at, dice);
    case DRAW_FIRE:
      return fire (self, moment, at, dice);
    case DRAW_LOSE_DISK:
      return node_action (self, "lose-disk", moment, at, dice);
    case DRAW_COMMAND:
      return command (self, at, dice);
    case DRAW_CRASH:
    default:
      return node_action (self, "crash", moment, at, dice);
    }
}

/* Returns a fault, or a command of the protocol. With @moments, most are aimed at one
 * of them. @self must not be empty. */
QuoJson *
quo_faults_draw (const QuoFaults *self,
                 QuoMoments      *moments,
                 QuoStream       *dice)
{
  DrawKind kind = pick_kind (self, dice);
  QuoMoment buffer;
  const QuoMoment *moment = confine_moment (self, pick_moment (kind, moments, dice), &buffer);
  QuoTime at = (QuoTime) quo_stream_bounded (dice, (guint64) MAX (self->tolerance.until, 1))
               / QUO_MICROSECOND * QUO_MICROSECOND;

  if (moment != NULL)
    at = moment->time + (quo_toss (dice, .3) ? 0 : time_between (dice, QUO_MICROSECOND,
                                                            SOON));

  return confine_period (self, make_fault (self, kind, moment, at, dice));
}

/* Returns the fault a little earlier or later, or with another duration. */
QuoJson *
quo_faults_change (const QuoFaults *self,
                   const QuoJson   *fault,
                   QuoStream       *dice)
{
  gboolean has_length = quo_json_get (fault, "lasts") != NULL;
  const char *key = has_length && quo_toss (dice, .4) ? "lasts" : "at";
  QuoTime time = quo_json_get_time (fault, key, 0);

  if (strcmp (key, "lasts") == 0)
    time = lasting (self, dice);
  else
    {
      QuoTime by = time_between (dice, QUO_MICROSECOND, MAX (self->tolerance.until / 8, 2000));

      time += quo_toss (dice, .5) ? by : -by;
      time = CLAMP (time, 0, self->tolerance.until);
    }

  return confine_period (self, quo_json_with (fault, key, quo_json_new_time (time)));
}
