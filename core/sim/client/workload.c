/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * What a client asks for by itself: which operation, on which key, with which value,
 * and when. All of it is drawn by the number of the operation, so that what the
 * cluster answers moves no dice.
 */

#include "sim/sim-private.h"

#include "base/exact.h"
#include "contract/parts.h"

/* Draws that came later than the others have a stream of their own: the older ones
 * keep their places in theirs. */
typedef enum
{
  DRAW_FRESH,
  DRAW_THINK,
  N_DRAWS
} LateDraw;

/**
 * quo_client_draw:
 * @self: a simulation
 * @client: index of a client
 * @round: number of its operation
 * @what: is drawn
 *
 * Returns: 64 random bits
 */
guint64
quo_client_draw (QuoSim        *self,
                 guint          client,
                 guint64        round,
                 QuoClientDraw  what)
{
  guint64 key = quo_stream_key (self->config->seed, QUO_STREAM_CLIENT, client, 0);

  return quo_random_at (key, round * QUO_N_CLIENT_DRAWS + what);
}

static guint64
draw_late (QuoSim   *self,
           guint     client,
           guint64   round,
           LateDraw  what)
{
  guint64 key = quo_stream_key (self->config->seed, QUO_STREAM_CLIENT, client, 1);

  return quo_random_at (key, round * N_DRAWS + what);
}

void
quo_workload_plan (QuoSim *self,
                   guint   client,
                   QuoTime from)
{
  const QuoClientConfig *config = quo_sim_client (self, client);
  QuoClient *c = &self->clients[client];
  QuoTime time;

  if (config->n_ops_max > 0 && c->n_ops >= config->n_ops_max)
    return;

  if (config->think != NULL)
    time = from + quo_distribution_sample (config->think,
                                           draw_late (self, client, c->n_ops,
                                                      DRAW_THINK));
  else if (config->is_regular)
    time = from + quo_sim_gap_mean (config->rate);
  else
    time = from + quo_distribution_sample (c->gap,
                                           quo_client_draw (self, client, c->n_ops,
                                                            QUO_DRAW_GAP));
  if (time >= MIN (config->stop, self->config->ending))
    return;

  c->is_planned = TRUE;
  quo_queue_push (self->queue, MAX (time, self->now), client,
                  QUO_DUE (QUO_DUE_CLIENT, 0));
}

/* Zipf's law: the nth key is asked for as often as 1 / n ^ skew says. */
static double *
sum_up_shares (guint  n_keys,
               double skew)
{
  double *shares = g_new (double, n_keys);
  double sum = 0;

  for (guint i = 0; i < n_keys; i++)
    {
      sum += quo_exact_pow (i + 1, -skew);
      shares[i] = sum;
    }

  return shares;
}

/**
 * quo_workload_init:
 * @self: a simulation
 * @client: index of a client that has done nothing yet
 */
void
quo_workload_init (QuoSim *self,
                   guint   client)
{
  const QuoClientConfig *config = quo_sim_client (self, client);
  QuoClient *c = &self->clients[client];

  if (config->rate <= 0 && config->think == NULL)
    return;
  self->has_increments |= config->increments > 0;
  if (config->rate > 0)
    c->gap = quo_distribution_new_exponential (quo_sim_gap_mean (config->rate));
  if (config->skew > 0)
    c->shares = sum_up_shares (MAX (1, config->n_keys), config->skew);
  quo_workload_plan (self, client, config->start);
}

void
quo_workload_clear (QuoClient *client)
{
  g_clear_pointer (&client->gap, quo_distribution_unref);
  quo_map_clear (&client->latest);
  quo_map_clear (&client->added);
  g_clear_pointer (&client->shares, g_free);
}

/* Returns a QuoOpKind, or QUO_N_OPS for an increment. */
static guint
draw_kind (const QuoClientConfig *config,
           guint64                bits)
{
  double sum = config->increments;
  double place;
  guint last = 0;

  for (guint i = 0; i < QUO_N_OPS; i++)
    sum += config->mix[i];
  if (sum <= 0)
    return quo_chance (bits, config->reads) ? QUO_OP_READ : QUO_OP_WRITE;

  place = quo_unit (bits) * sum;
  for (guint i = 0; i < QUO_N_OPS; i++)
    {
      if (config->mix[i] <= 0)
        continue;
      last = i;
      if (place < config->mix[i])
        return i;
      place -= config->mix[i];
    }

  return config->increments > 0 ? QUO_N_OPS : last;
}

static guint
draw_key (const QuoClientConfig *config,
          const QuoClient       *client,
          guint64                bits)
{
  guint n = MAX (1, config->n_keys);
  double place;
  guint low = 0;
  guint high = n - 1;

  if (client->shares == NULL)
    return (guint) quo_bounded (bits, n);

  place = quo_unit (bits) * client->shares[n - 1];
  while (low < high)
    {
      guint middle = low + (high - low) / 2;

      if (client->shares[middle] > place)
        high = middle;
      else
        low = middle + 1;
    }

  return low;
}

/* Keys are x, y, z and then k4, k5, ..., unless the scenario names them. */
static gint64
key_name (QuoSim *self,
          guint   key)
{
  static const char * const few[] = { "x", "y", "z" };
  gint64 name = quo_map_get (&self->key_names, key);
  char text[32];

  if (name != 0)
    return name;

  g_snprintf (text, sizeof text, "k%u", key + 1);

  const char *usual = key < G_N_ELEMENTS (few) ? few[key] : text;
  const char *own = self->config->key_names != NULL
                      ? g_hash_table_lookup (self->config->key_names, usual) : NULL;

  name = quo_names_intern (self->config->names, own != NULL ? own : usual);
  quo_map_set (&self->key_names, key, name);

  return name;
}

/* Nobody asks for this key but the one operation, and the ending. */
static gint64
fresh_key (QuoSim  *self,
           guint    client,
           guint64  round)
{
  char buffer[32];
  const char *label = quo_trace_label (self->trace, self->clients[client].participant,
                                       buffer);
  g_autofree char *key = g_strdup_printf ("%s/%" G_GUINT64_FORMAT, label, round + 1);

  return quo_names_intern (self->config->names, key);
}

/* A written value names its writer and is never written twice, so that a reader's
 * answer says which write it saw. What is added is a number that nobody else adds:
 * counters take it as an amount, and sets as an element. If any workload has increments,
 * written values are numbers too, a million apart. */
static gint64
new_value (QuoSim    *self,
           guint      client,
           QuoOpKind  kind)
{
  QuoClient *c = &self->clients[client];
  g_autofree char *value = NULL;
  char buffer[32];

  c->n_values++;
  if (kind == QUO_OP_ADD || self->has_increments)
    value = g_strdup_printf ("%" G_GUINT64_FORMAT "%s",
                             (c->n_values - 1) * self->config->n_clients + client + 1,
                             kind == QUO_OP_ADD ? "" : "000000");
  else
    value = g_strdup_printf ("%s.%" G_GUINT64_FORMAT,
                             quo_trace_label (self->trace, c->participant, buffer),
                             c->n_values);

  return quo_names_intern (self->config->names, value);
}

/* Two or three keys are read, and one or two written: enough for every anomaly. */
static gint64
new_parts (QuoSim  *self,
           guint    client,
           guint64  round)
{
  const QuoClientConfig *config = quo_sim_client (self, client);
  guint64 stream = quo_stream_key (self->config->seed, QUO_STREAM_CLIENT, client, 2);
  guint n = 3 + (guint) quo_bounded (quo_random_at (stream, round * 8), 3);
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < n; i++)
    {
      guint key = draw_key (config, &self->clients[client],
                            quo_random_at (stream, round * 8 + i + 1));
      const char *name = quo_names_get (self->config->names,
                                        (guint32) key_name (self, key));

      g_string_append (text, i > 0 ? ", " : "");
      g_string_append (text, i < (n + 1) / 2 ? "read " : "write ");
      quo_parts_append_word (text, name);
      if (i >= (n + 1) / 2)
        {
          gint64 value = new_value (self, client, QUO_OP_WRITE);

          g_string_append_c (text, ' ');
          quo_parts_append_word (text, quo_names_get (self->config->names, (guint32) value));
        }
    }

  return quo_names_intern (self->config->names, text->str);
}

static void
make_increment (QuoSim        *self,
                QuoIncrement   increment,
                QuoClientTask *task)
{
  if (increment != QUO_INCREMENT_TRANSACTION)
    {
      task->increment = increment;
      task->amount = 1;
      return;
    }

  QuoNames *names = self->config->names;
  g_autofree char *text = quo_parts_increment (quo_names_get (names, (guint32) task->op.key), 1);

  task->op.kind = QUO_OP_TRANSACTION;
  task->op.value = quo_names_intern (names, text);
}

/* Draws the next operation of a client. */
QuoClientTask
quo_workload_draw (QuoSim *self,
                   guint   client)
{
  const QuoClientConfig *config = quo_sim_client (self, client);
  QuoClient *c = &self->clients[client];
  guint64 round = c->n_ops++;
  QuoClientTask task = { .node = QUO_NO_NODE, .cause = QUO_NO_EVENT };
  QuoOp *op = &task.op;
  guint kind = draw_kind (config, quo_client_draw (self, client, round, QUO_DRAW_KIND));

  c->is_planned = FALSE;
  op->kind = kind < QUO_N_OPS ? (QuoOpKind) kind : QUO_OP_READ;
  if (config->fresh > 0
      && quo_chance (draw_late (self, client, round, DRAW_FRESH), config->fresh))
    op->key = fresh_key (self, client, round);
  else
    op->key = key_name (self, draw_key (config, c,
                                        quo_client_draw (self, client, round,
                                                         QUO_DRAW_KEY)));
  if (kind == QUO_N_OPS)
    make_increment (self, config->increment, &task);
  else if (op->kind == QUO_OP_REMOVE)
    op->value = quo_map_get (&c->added, op->key);
  else if (op->kind == QUO_OP_TRANSACTION
           && (self->declaration->ops & QUO_TAKES_PARTS) != 0)
    op->value = new_parts (self, client, round);
  else if (op->kind != QUO_OP_READ)
    op->value = new_value (self, client, op->kind);
  /* What it knows when the operation begins, which may be later. */
  task.expects_latest = op->kind == QUO_OP_CAS;

  return task;
}

/**
 * quo_workload_ended:
 * @self: a simulation
 * @client: index of a client whose operation has ended
 * @status: how
 * @value: (interned): what it returned
 */
void
quo_workload_ended (QuoSim    *self,
                    guint      client,
                    QuoStatus  status,
                    gint64     value)
{
  const QuoClientConfig *config = quo_sim_client (self, client);
  QuoClient *c = &self->clients[client];

  if (status == QUO_STATUS_OK && config->mix[QUO_OP_CAS] > 0)
    {
      if (c->op.kind == QUO_OP_READ)
        quo_map_set (&c->latest, c->op.key, value);
      else if (c->op.kind == QUO_OP_WRITE || c->op.kind == QUO_OP_CAS)
        quo_map_set (&c->latest, c->op.key, c->op.value);
    }
  if (status == QUO_STATUS_OK && config->mix[QUO_OP_REMOVE] > 0
      && c->op.kind == QUO_OP_ADD)
    quo_map_set (&c->added, c->op.key, c->op.value);
  if (config->think != NULL && !c->is_planned && c->tasks.length == 0)
    quo_workload_plan (self, client, self->now);
}

/**
 * quo_sim_gap_mean:
 * @rate: how often a second, above 0
 *
 * Returns: the mean time between two, from 1 ns to %QUO_TIME_MAX
 */
QuoTime
quo_sim_gap_mean (double rate)
{
  double gap = (double) QUO_SECOND / rate;

  return gap < (double) QUO_TIME_MAX ? MAX (1, (QuoTime) gap) : QUO_TIME_MAX;
}
