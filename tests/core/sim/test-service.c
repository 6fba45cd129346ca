/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * What clients do as services do it: they wait before they try again, ask a second node,
 * share a limit and a breaker, and wait in line at nodes that take time. The nodes keep a
 * value each, tell nobody, and behave as the test says. Clients are beside node 0, half a
 * millisecond away; the other nodes are 10 ms away.
 */

#include "sim/sim.h"
#include "trace/text/describe.h"

#include "base/random.h"

#include <string.h>

#define MS QUO_MILLISECOND
#define PATH "/core/sim/service/"
#define N_NODES 3
#define N_CLIENTS 4
#define N_SCHEDULES 1000
#define SERIALS_MAX 256

typedef enum
{
  ANSWERS,
  SILENT,   /* and does nothing */
  FORGETS,  /* does it, and does not say so */
  BUSY,
  SLOW,     /* after 120 ms */
  N_MANNERS
} Manner;

typedef struct
{
  Manner manner[N_NODES];
} Options;

typedef struct
{
  gint64 value;
  QuoOp  late;
} State;

/* What nodes have done, by client and serial: of the present run. */
static gboolean is_done[N_CLIENTS][SERIALS_MAX];

static void
start (QuoNode  *node,
       gpointer  state)
{
}

static void
timeout (QuoNode  *node,
         gpointer  state,
         guint     timer,
         gint64    arg)
{
  const State *self = state;

  quo_node_reply (node, self->late.client, self->late.serial, QUO_STATUS_OK,
                  self->value);
}

static void
request (QuoNode     *node,
         gpointer     state,
         const QuoOp *op)
{
  const Options *options = quo_node_options (node);
  Manner manner = options->manner[quo_node_index (node)];
  State *self = state;

  if (manner == SILENT)
    return;
  if (manner == BUSY)
    {
      quo_node_reply (node, op->client, op->serial, QUO_STATUS_BUSY, 0);
      return;
    }
  if (op->kind == QUO_OP_WRITE)
    {
      self->value = op->value;
      g_assert_cmpint (op->serial, <, SERIALS_MAX);
      is_done[op->client - N_NODES][op->serial] = TRUE;
    }
  if (manner == ANSWERS)
    quo_node_reply (node, op->client, op->serial, QUO_STATUS_OK, self->value);
  if (manner == SLOW)
    {
      self->late = *op;
      quo_node_set_timer (node, 0, 120 * MS);
    }
}

static const QuoTimerSpec timers[] = { { "late", "" }, { NULL } };
static const QuoDeclaration declaration = {
  .id = "desk", .title = "Desk", .timers = timers,
  .options_size = sizeof (Options),
};
static const QuoBehaviour behaviour = {
  .state_size = sizeof (State), .start = start, .restart = start,
  .timeout = timeout, .request = request,
};

static QuoSimConfig *
new_config (void)
{
  QuoSimConfig *config = quo_sim_config_new (&declaration, &behaviour, N_NODES);

  memset (is_done, 0, sizeof is_done);
  config->clients = g_new0 (QuoClientConfig, N_CLIENTS);
  config->n_clients = N_CLIENTS;
  for (guint i = 0; i < N_CLIENTS; i++)
    config->clients[i] = (QuoClientConfig) {
      .n_keys = 1, .stop = QUO_TIME_NEVER, .timeout = 50 * MS, .n_tries_max = 1,
      .is_staying = TRUE,
    };

  return config;
}

static void
share_service (QuoSimConfig           *config,
               const QuoServiceConfig *service)
{
  config->n_services = 1;
  config->services = g_memdup2 (service, sizeof *service);
  for (guint i = 0; i < N_CLIENTS; i++)
    config->clients[i].service = 1;
}

static void
become (QuoSimConfig *config,
        QuoTime       at,
        Manner        first,
        Manner        second,
        Manner        third)
{
  const Options options = { { first, second, third } };

  if (at == 0)
    memcpy (config->options, &options, sizeof options);
  else
    quo_sim_config_add_action (config, QUO_ACTION_SET_OPTION, at)->options
      = g_memdup2 (&options, sizeof options);
}

static void
op (QuoSimConfig *config,
    QuoTime       at,
    guint         client,
    QuoOpKind     kind,
    const char   *value)
{
  QuoAction *action = quo_sim_config_add_action (config, QUO_ACTION_OP, at);

  action->client = N_NODES + client;
  action->op = kind;
  action->key = quo_names_intern (config->names, "x");
  action->value = value != NULL ? quo_names_intern (config->names, value) : 0;
}

static QuoSim *
run (QuoSimConfig *config)
{
  QuoSim *sim;

  config->until = QUO_MINUTE;
  sim = quo_sim_new (config);
  quo_sim_run (sim, config->until, 0, NULL);
  quo_sim_finish (sim);

  return sim;
}

/* When events of a kind were, ms, with what is said of them: "31 ok: 1; 52 failed". */
static char *
list (QuoSim       *sim,
      QuoEventKind  kind,
      gboolean      has_words)
{
  QuoTrace *trace = quo_sim_trace (sim);
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEvent event;

      if (quo_trace_kind (trace, i) != kind || quo_trace_node (trace, i) < N_NODES)
        continue;
      quo_trace_read (trace, i, &event);
      g_string_append_printf (text, "%s%g", text->len > 0 ? "; " : "",
                              (double) event.time / MS);
      if (!has_words)
        continue;
      g_string_append_c (text, ' ');
      quo_describe_event (trace, &event, text);
    }

  return g_strdup (text->str);
}

static void
assert_events (QuoSim       *sim,
               QuoEventKind  kind,
               gboolean      has_words,
               const char   *expected)
{
  g_autofree char *found = list (sim, kind, has_words);

  g_assert_cmpstr (found, ==, expected);
}

/* Sent, 10 ms without an answer, and then 20, 40 and twice 70 ms. */
static void
each_wait_is_longer_up_to_the_longest (void)
{
  g_autoptr (QuoSimConfig) config = new_config ();
  g_autoptr (QuoSim) sim = NULL;
  QuoClientConfig *client = &config->clients[0];

  client->timeout = 10 * MS;
  client->n_tries_max = 5;
  client->retry_wait = 20 * MS;
  client->retry_factor = 2;
  client->retry_wait_max = 70 * MS;
  become (config, 0, SILENT, SILENT, SILENT);
  op (config, 0, 0, QUO_OP_READ, NULL);
  sim = run (config);

  assert_events (sim, QUO_EVENT_SEND, FALSE, "0; 30; 80; 160; 240");
  assert_events (sim, QUO_EVENT_RETURN, TRUE, "250 unknown");
}

/* Clients that failed together come back one by one, none later than without chance. */
static void
jitter_spreads_those_who_failed_together (void)
{
  g_autoptr (QuoSimConfig) config = new_config ();
  g_autoptr (QuoSim) sim = NULL;
  g_autofree char *times = NULL;
  g_auto (GStrv) each = NULL;

  for (guint i = 0; i < N_CLIENTS; i++)
    {
      config->clients[i].n_tries_max = 2;
      config->clients[i].retry_wait = config->clients[i].retry_wait_max = 400 * MS;
      config->clients[i].has_jitter = TRUE;
      op (config, 0, i, QUO_OP_READ, NULL);
    }
  become (config, 0, SILENT, SILENT, SILENT);
  sim = run (config);

  times = list (sim, QUO_EVENT_SEND, FALSE);
  each = g_strsplit (times, "; ", -1);
  g_assert_cmpuint (g_strv_length (each), ==, 2 * N_CLIENTS);
  for (guint i = N_CLIENTS; i < 2 * N_CLIENTS; i++)
    {
      double time = g_ascii_strtod (each[i], NULL);

      g_assert_cmpfloat (time, >=, 50);
      g_assert_cmpfloat (time, <, 450);
      g_assert_cmpstr (each[i], !=, each[i - 1]);
    }
}

/* Who is told to come again does not wait for the time-out. */
static void
a_busy_node_is_asked_again_after_the_wait (void)
{
  g_autoptr (QuoSimConfig) config = new_config ();
  g_autoptr (QuoSim) sim = NULL;

  config->clients[0].n_tries_max = 2;
  config->clients[0].retry_wait = config->clients[0].retry_wait_max = 10 * MS;
  become (config, 0, BUSY, SILENT, SILENT);
  op (config, 0, 0, QUO_OP_WRITE, "1");
  sim = run (config);

  assert_events (sim, QUO_EVENT_SEND, FALSE, "0; 11");
  /* Nobody has begun it, which is known. */
  assert_events (sim, QUO_EVENT_RETURN, TRUE, "12 failed");
}

static void
a_slow_read_is_answered_by_the_second_node (void)
{
  g_autoptr (QuoSimConfig) config = new_config ();
  g_autoptr (QuoSim) sim = NULL;

  config->clients[0].hedge_after = 15 * MS;
  config->clients[0].timeout = 200 * MS;
  become (config, 0, SLOW, ANSWERS, SILENT);
  op (config, 0, 0, QUO_OP_READ, NULL);
  op (config, 300 * MS, 0, QUO_OP_WRITE, "1");
  sim = run (config);

  /* The write is sent once, and to the first node again. */
  assert_events (sim, QUO_EVENT_SEND, FALSE, "0; 15; 300");
  assert_events (sim, QUO_EVENT_RETURN, TRUE, "35 ok: (empty) (hedge, n2); 421 ok: 1");
}

/* A second node that has nothing to say leaves it to the first one. */
static void
the_first_node_may_still_answer (void)
{
  g_autoptr (QuoSimConfig) config = new_config ();
  g_autoptr (QuoSim) sim = NULL;

  config->clients[0].hedge_after = 15 * MS;
  config->clients[0].timeout = 200 * MS;
  become (config, 0, SLOW, BUSY, SILENT);
  op (config, 0, 0, QUO_OP_READ, NULL);
  sim = run (config);

  assert_events (sim, QUO_EVENT_RETURN, TRUE, "121 ok: (empty)");
}

/* Two clients fail at 50 ms and open it. At 150 ms one request goes through, in vain; at
 * 300 ms the next one, which is answered. */
static void
a_breaker_opens_tries_and_closes (void)
{
  g_autoptr (QuoSimConfig) config = new_config ();
  g_autoptr (QuoSim) sim = NULL;

  share_service (config, &(QuoServiceConfig) { 0, 2, 100 * MS });
  become (config, 0, SILENT, SILENT, SILENT);
  op (config, 0, 0, QUO_OP_WRITE, "1");
  op (config, 0, 1, QUO_OP_WRITE, "2");
  op (config, 60 * MS, 2, QUO_OP_WRITE, "3");
  op (config, 150 * MS, 0, QUO_OP_WRITE, "4");
  op (config, 160 * MS, 1, QUO_OP_WRITE, "5");
  become (config, 250 * MS, ANSWERS, ANSWERS, ANSWERS);
  op (config, 300 * MS, 0, QUO_OP_WRITE, "6");
  op (config, 310 * MS, 1, QUO_OP_WRITE, "7");
  sim = run (config);

  assert_events (sim, QUO_EVENT_SEND, FALSE, "0; 0; 150; 300; 310");
  assert_events (sim, QUO_EVENT_BREAKER, TRUE,
                 "50 circuit breaker opens: requests are blocked for 100 ms; "
                 "150 circuit breaker is half-open: one trial request is allowed; "
                 "200 circuit breaker opens: requests are blocked for 100 ms; "
                 "300 circuit breaker is half-open: one trial request is allowed; "
                 "301 circuit breaker closes after 101 ms");
  assert_events (sim, QUO_EVENT_RETURN, TRUE,
                 "50 unknown; 50 unknown; 60.1 failed: breaker open; "
                 "160.1 failed: breaker open; 200 unknown; 301 ok: 6; 311 ok: 7");
}

/* A cache answers while the breaker is open, and says how old its answer may be. */
static void
an_open_breaker_leads_to_the_fallback (void)
{
  g_autoptr (QuoSimConfig) config = new_config ();
  g_autoptr (QuoSim) sim = NULL;

  share_service (config, &(QuoServiceConfig) { 0, 1, QUO_SECOND });
  config->clients[0].fallback = QUO_FALLBACK_CACHE;
  config->clients[0].falls_back_on_failure = TRUE;
  op (config, 0, 0, QUO_OP_WRITE, "1");
  become (config, 10 * MS, SILENT, SILENT, SILENT);
  op (config, 100 * MS, 1, QUO_OP_READ, NULL);
  op (config, 200 * MS, 0, QUO_OP_READ, NULL);
  sim = run (config);

  assert_events (sim, QUO_EVENT_RETURN, TRUE,
                 "1 ok: 1; 150 unknown; 200.1 ok: 1 (cache, up to 200.1 ms old)");
}

/* One after the other, in the order in which they came. */
static void
only_so_many_are_in_flight (void)
{
  g_autoptr (QuoSimConfig) config = new_config ();
  g_autoptr (QuoSim) sim = NULL;

  share_service (config, &(QuoServiceConfig) { .n_in_flight_max = 1 });
  for (guint i = 0; i < N_CLIENTS; i++)
    op (config, (QuoTime) i * MS / 10, i, QUO_OP_READ, NULL);
  sim = run (config);

  assert_events (sim, QUO_EVENT_SEND, FALSE, "0; 1; 2; 3");
  assert_events (sim, QUO_EVENT_RETURN, TRUE,
                 "1 ok: (empty); 2 ok: (empty); 3 ok: (empty); 4 ok: (empty)");
}

/* 5 ms each, and half a millisecond there and back. */
static void
a_node_works_on_one_request_after_the_other (void)
{
  g_autoptr (QuoSimConfig) config = new_config ();
  g_autoptr (QuoSim) sim = NULL;

  config->capacity.request = quo_distribution_new_constant (5 * MS);
  for (guint i = 0; i < N_CLIENTS; i++)
    op (config, 0, i, QUO_OP_READ, NULL);
  sim = run (config);

  assert_events (sim, QUO_EVENT_RETURN, TRUE,
                 "6 ok: (empty); 11 ok: (empty); 16 ok: (empty); 21 ok: (empty)");
}

/* One is worked on, one waits, and two are sent away. */
static void
a_full_line_sends_clients_away (void)
{
  g_autoptr (QuoSimConfig) config = new_config ();
  g_autoptr (QuoSim) sim = NULL;

  config->capacity.request = quo_distribution_new_constant (5 * MS);
  config->capacity.n_waiting_max = 1;
  for (guint i = 0; i < N_CLIENTS; i++)
    op (config, 0, i, QUO_OP_READ, NULL);
  sim = run (config);

  assert_events (sim, QUO_EVENT_RETURN, TRUE,
                 "6 ok: (empty); 11 ok: (empty); 50 failed; 50 failed");
}

/* Who stood in line is not served by the node that comes back. */
static void
a_crash_empties_the_line (void)
{
  g_autoptr (QuoSimConfig) config = new_config ();
  g_autoptr (QuoSim) sim = NULL;
  QuoAction *crash = NULL;

  config->capacity.request = quo_distribution_new_constant (5 * MS);
  for (guint i = 0; i < N_CLIENTS; i++)
    op (config, 0, i, QUO_OP_WRITE, "1");
  crash = quo_sim_config_add_action (config, QUO_ACTION_CRASH, 7 * MS);
  crash->node.kind = QUO_SELECT_NODE;
  crash->lasts = MS;
  op (config, 20 * MS, 0, QUO_OP_WRITE, "2");
  sim = run (config);

  assert_events (sim, QUO_EVENT_RETURN, TRUE,
                 "6 ok: 1; 26 ok: 2; 50 unknown; 50 unknown; 50 unknown");
  g_assert_cmpuint (quo_sim_figure (sim, QUO_FIGURE_LOST), ==, 3);
}

/* Told that it failed, a client may rely on it: nobody has done it. */
static guint
assert_truthful (QuoSim *sim)
{
  QuoTrace *trace = quo_sim_trace (sim);
  guint n_failed = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEvent event;

      if (quo_trace_kind (trace, i) != QUO_EVENT_RETURN)
        continue;
      quo_trace_read (trace, i, &event);
      if (event.what != QUO_STATUS_FAILED)
        continue;
      n_failed++;
      g_assert_false (is_done[event.node - N_NODES][event.values[0]]);
    }

  return n_failed;
}

/* Nodes that behave as they like, a network that loses and doubles, clients that do
 * everything at once. */
static void
no_write_that_failed_took_effect (void)
{
  guint n_failed = 0;

  for (guint64 seed = 1; seed <= N_SCHEDULES; seed++)
    {
      g_autoptr (QuoSimConfig) config = new_config ();
      g_autoptr (QuoSim) sim = NULL;

      config->seed = seed;
      config->network.base.loss = 0.1;
      config->network.base.duplicate = 0.1;
      share_service (config, &(QuoServiceConfig) { seed % 4, (guint) (seed / 4 % 4), 90 * MS });
      if (seed % 3 == 0)
        config->capacity = (QuoCapacityConfig) { quo_distribution_new_constant (9 * MS), 1 };
      for (guint i = 0; i < N_CLIENTS; i++)
        {
          QuoClientConfig *client = &config->clients[i];

          client->n_tries_max = 1 + (guint) seed % 3;
          client->retry_wait = client->retry_wait_max = (QuoTime) (seed % 2) * 20 * MS;
          client->hedge_after = 20 * MS;
          client->is_staying = seed % 5 == 0;
          for (guint j = 0; j < 20; j++)
            op (config, (QuoTime) (40 * j + i) * MS, i,
                j % 3 == 0 ? QUO_OP_READ : QUO_OP_WRITE, "1");
        }
      for (guint i = 0; i < 10; i++)
        {
          Manner manner[N_NODES];

          for (guint n = 0; n < N_NODES; n++)
            manner[n] = (Manner) (quo_random_at (seed, N_NODES * i + n) % N_MANNERS);
          become (config, (QuoTime) i * 80 * MS, manner[0], manner[1], manner[2]);
        }
      sim = run (config);
      n_failed += assert_truthful (sim);
      /* Nobody is left in a line that does not move. */
      g_assert_cmpuint (quo_sim_figure (sim, QUO_FIGURE_OPS_OK)
                        + quo_sim_figure (sim, QUO_FIGURE_OPS_FAILED)
                        + quo_sim_figure (sim, QUO_FIGURE_OPS_UNKNOWN), ==, 20 * N_CLIENTS);
    }

  g_test_message ("%u operations failed", n_failed);
  g_assert_cmpuint (n_failed, >, N_SCHEDULES);
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func (PATH "retry/each-wait-is-longer-up-to-the-longest",
                   each_wait_is_longer_up_to_the_longest);
  g_test_add_func (PATH "retry/jitter-spreads-those-who-failed-together",
                   jitter_spreads_those_who_failed_together);
  g_test_add_func (PATH "retry/a-busy-node-is-asked-again-after-the-wait",
                   a_busy_node_is_asked_again_after_the_wait);
  g_test_add_func (PATH "hedge/a-slow-read-is-answered-by-the-second-node",
                   a_slow_read_is_answered_by_the_second_node);
  g_test_add_func (PATH "hedge/the-first-node-may-still-answer",
                   the_first_node_may_still_answer);
  g_test_add_func (PATH "breaker/opens-tries-and-closes", a_breaker_opens_tries_and_closes);
  g_test_add_func (PATH "breaker/leads-to-the-fallback",
                   an_open_breaker_leads_to_the_fallback);
  g_test_add_func (PATH "in-flight/only-so-many", only_so_many_are_in_flight);
  g_test_add_func (PATH "capacity/one-request-after-the-other",
                   a_node_works_on_one_request_after_the_other);
  g_test_add_func (PATH "capacity/a-full-line-sends-clients-away",
                   a_full_line_sends_clients_away);
  g_test_add_func (PATH "capacity/a-crash-empties-the-line", a_crash_empties_the_line);
  g_test_add_func (PATH "no-write-that-failed-took-effect",
                   no_write_that_failed_took_effect);

  return g_test_run ();
}
