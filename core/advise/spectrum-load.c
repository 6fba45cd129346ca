/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The scenario that all patterns run: its nodes, network, clients and faults. */

#include "advise/spectrum-private.h"

#include "advise/databases.h"
#include "base/gettext.h"
#include "json/members.h"
#include "json/scan.h"

/* Before the cut everything is calm, and latencies are measured; after it a node is
 * down for a while, and then all faults end and every key is read. These times and the
 * timeouts scale with a long round trip. */
#define CUT_AT      (4 * QUO_SECOND)
#define PAUSE       (2 * QUO_SECOND)
#define CALM        (10 * QUO_SECOND)
#define DOWN        (2 * QUO_SECOND)
#define JITTER      0.1
/* Operations a second at each site. */
#define RATE        8.0
#define START       (500 * QUO_MILLISECOND)

/**
 * quo_spectrum_load_init:
 * @self: becomes the default workload
 */
void
quo_spectrum_load_init (QuoSpectrumLoad *self)
{
  *self = (QuoSpectrumLoad) {
    .round_trip = 80 * QUO_MILLISECOND, .loss = 0, .n_nodes = 5,
    .n_regions = 9, .reads = 0.77,
    .n_keys = 12, .cut = 4 * QUO_SECOND
  };
}

/* The sliders and their ranges. */
static const struct
{
  const char *name;
  gsize       offset;
  double      least, most;
  enum { TIME, SHARE, COUNT } kind;
} settings[] = {
  { "round-trip", G_STRUCT_OFFSET (QuoSpectrumLoad, round_trip), QUO_MILLISECOND,
    QUO_SECOND, TIME },
  { "loss", G_STRUCT_OFFSET (QuoSpectrumLoad, loss), 0, 0.5, SHARE },
  { "replicas", G_STRUCT_OFFSET (QuoSpectrumLoad, n_nodes), 3, 9, COUNT },
  { "regions", G_STRUCT_OFFSET (QuoSpectrumLoad, n_regions), 1, 9, COUNT },
  { "reads", G_STRUCT_OFFSET (QuoSpectrumLoad, reads), 0, 1, SHARE },
  { "keys", G_STRUCT_OFFSET (QuoSpectrumLoad, n_keys), 1, 1000, COUNT },
  { "cut", G_STRUCT_OFFSET (QuoSpectrumLoad, cut), QUO_SECOND, QUO_MINUTE, TIME },
};

static gboolean
parse (const char *text,
       gboolean    is_time,
       double     *ret_value)
{
  QuoTime time;
  char *end;

  if (is_time)
    {
      if (!quo_time_parse (text, &time, NULL))
        return FALSE;
      *ret_value = (double) time;
      return TRUE;
    }
  *ret_value = g_ascii_strtod (text, &end);

  return end != text && *end == 0;
}

static char *
format_limit (double   value,
              gboolean is_time)
{
  char buffer[G_ASCII_DTOSTR_BUF_SIZE];

  return is_time ? quo_time_format_short ((QuoTime) value, 3)
                 : g_strdup (g_ascii_dtostr (buffer, sizeof buffer, value));
}

/**
 * quo_spectrum_load_set:
 * @self: what a person moves
 * @setting: "round-trip=80ms", "loss=0.01", "replicas=5", "regions=3",
 *   "reads=0.8", "keys=12" or "cut=4s"
 * @error: return location
 *
 * Returns: whether there is such a setting and the value is in its range
 */
gboolean
quo_spectrum_load_set (QuoSpectrumLoad  *self,
                       const char       *setting,
                       GError          **error)
{
  g_auto (GStrv) sides = g_strsplit (setting, "=", 2);

  for (guint i = 0; i < G_N_ELEMENTS (settings); i++)
    {
      double value;

      if (g_strcmp0 (sides[0], settings[i].name) != 0 || sides[1] == NULL)
        continue;
      if (!parse (sides[1], settings[i].kind == TIME, &value) || !(value >= settings[i].least)
          || !(value <= settings[i].most)
          || (settings[i].kind == COUNT && value != (guint) value))
        {
          g_autofree char *least = format_limit (settings[i].least, settings[i].kind == TIME);
          g_autofree char *most = format_limit (settings[i].most, settings[i].kind == TIME);

          g_set_error (error, QUO_ADVISE_ERROR, QUO_ADVISE_ERROR_INPUT,
                       _("“%s” is out of range: expected a value from %s to %s"), setting, least,
                       most);
          return FALSE;
        }
      if (settings[i].kind == TIME)
        G_STRUCT_MEMBER (QuoTime, self, settings[i].offset) = (QuoTime) value;
      else if (settings[i].kind == SHARE)
        G_STRUCT_MEMBER (double, self, settings[i].offset) = value;
      else
        G_STRUCT_MEMBER (guint, self, settings[i].offset) = (guint) value;
      return TRUE;
    }
  g_set_error (error, QUO_ADVISE_ERROR, QUO_ADVISE_ERROR_INPUT,
               _("unknown setting “%s”; valid settings are round-trip, loss, replicas, "
                 "regions, reads, keys and cut (example: “cut=4s”)"), setting);

  return FALSE;
}

/**
 * quo_spectrum_load_name:
 * @nth: from 0
 *
 * Returns: (transfer none) (nullable): a name that quo_spectrum_load_set() knows, or %NULL
 *   past the last
 */
const char *
quo_spectrum_load_name (guint nth)
{
  return nth < G_N_ELEMENTS (settings) ? settings[nth].name : NULL;
}

/**
 * quo_spectrum_load_knows:
 * @setting: "NAME=VALUE"
 *
 * Returns: whether quo_spectrum_load_set() knows that name
 */
gboolean
quo_spectrum_load_knows (const char *setting)
{
  g_auto (GStrv) sides = g_strsplit (setting, "=", 2);

  for (guint i = 0; i < G_N_ELEMENTS (settings); i++)
    if (g_strcmp0 (sides[0], settings[i].name) == 0)
      return TRUE;

  return FALSE;
}

static QuoTime
scale (const QuoSpectrumLoad *self,
       QuoTime                time)
{
  return quo_spectrum_scale (time, self->round_trip);
}

static guint
count_regions (const QuoSpectrumLoad *self)
{
  return MIN (self->n_regions, self->n_nodes);
}

/* The region of a node, both from 1. Neighbours share one, and none has two nodes more
 * than another. */
static guint
region_of (const QuoSpectrumLoad *self,
           guint                  node)
{
  return (node - 1) * count_regions (self) / self->n_nodes + 1;
}

/* Counts the nodes on the larger side of the cut. That side has the fewest whole
 * regions that hold a majority. If that takes all regions, the cut goes through one. */
static guint
count_large_side (const QuoSpectrumLoad *self)
{
  guint majority = self->n_nodes / 2 + 1, n = majority;

  while (n < self->n_nodes && region_of (self, n) == region_of (self, n + 1))
    n++;

  return n < self->n_nodes ? n : majority;
}

static void
add_time (GString *out,
          QuoTime  time)
{
  g_string_append_printf (out, "\"%" G_GINT64_FORMAT "us\"", time / QUO_MICROSECOND);
}

static void
add_latency (GString           *out,
             const QuoSpectrumLoad *self)
{
  double way = (double) self->round_trip / 2;

  g_string_append (out, "{ \"uniform\": [");
  add_time (out, (QuoTime) (way * (1 - JITTER)));
  g_string_append (out, ", ");
  add_time (out, (QuoTime) (way * (1 + JITTER)));
  g_string_append (out, "] }");
}

static void
add_network (GString           *out,
             const QuoSpectrumLoad *self)
{
  g_string_append (out, "\"network\": { \"latency\": ");
  add_latency (out, self);
  g_string_append (out, ", \"topology\": { \"complete\": {}, \"regions\": {");
  for (guint i = 1; i <= count_regions (self); i++)
    {
      g_string_append_printf (out, "%s \"r%u\": { \"r%u\": \"1ms\"", i > 1 ? "," : "", i,
                              i);
      for (guint j = i + 1; j <= count_regions (self); j++)
        {
          g_string_append_printf (out, ", \"r%u\": ", j);
          add_latency (out, self);
        }
      g_string_append (out, " }");
    }
  g_string_append (out, " } } },\n");
}

/* A client tries once, because it would issue no other operation while it retries. */
static void
add_client (GString               *out,
            const QuoSpectrumLoad *self,
            char                   name,
            guint                  site,
            double                 rate,
            double                 reads)
{
  char shares[2][G_ASCII_DTOSTR_BUF_SIZE];

  if (rate <= 0)
    return;
  g_string_append_printf (
    out, "%s\n  { \"id\": \"%c%u\", \"at\": \"S%u\", \"tries\": 1, "
    "\"workload\": { \"rate\": \"%s/s\", \"reads\": %s, \"keys\": %u, \"start\": ",
    out->str[out->len - 1] == '[' ? "" : ",", name, site, site,
    g_ascii_formatd (shares[0], sizeof shares[0], "%.3f", rate),
    g_ascii_formatd (shares[1], sizeof shares[1], "%.3f", reads), self->n_keys);
  add_time (out, scale (self, START));
  g_string_append (out, " }, \"timeout\": ");
  add_time (out, scale (self, QUO_SECOND));
  g_string_append (out, " }");
}

/* Clients sit at the first node, at the last of the larger side (unless that is S2),
 * and at the last of all. Half of the reads have a client of their own, so that a
 * waiting write does not hide them. The other client reads what it wrote. */
static void
add_clients (GString               *out,
             const QuoSpectrumLoad *self)
{
  guint sites[] = { 1, count_large_side (self), self->n_nodes };
  double alone = RATE * self->reads / 2;

  g_string_append (out, "\"clients\": [");
  for (guint s = 0; s < G_N_ELEMENTS (sites); s++)
    if (sites[s] != 2)
      {
        add_client (out, self, 'a', sites[s], alone, 1);
        add_client (out, self, 'b', sites[s], RATE - alone, alone / (RATE - alone));
      }
  g_string_append (out, " ],\n");
}

static void
add_faults (GString           *out,
            const QuoSpectrumLoad *self)
{
  QuoTime pause = scale (self, PAUSE), down = scale (self, DOWN);
  QuoTime crash = scale (self, CUT_AT + self->cut) + pause;
  QuoTime wait = 3 * pause;

  if (self->cut == 0)
    {
      g_string_append (out, "\"until\": ");
      add_time (out, scale (self, CALM));
      g_string_append (out, ",\n");
      return;
    }

  g_string_append (out, "\"script\": [\n  { \"at\": ");
  add_time (out, scale (self, CUT_AT));
  g_string_append (out, ", \"do\": \"partition\", \"groups\": [[");
  for (guint i = 1; i <= self->n_nodes; i++)
    g_string_append_printf (out, "%s\"S%u\"",
                            i == 1 ? "" : i == count_large_side (self) + 1 ? "], [" : ", ", i);
  g_string_append (out, "]], \"lasts\": ");
  add_time (out, scale (self, self->cut));
  g_string_append (out, " },\n  { \"at\": ");
  add_time (out, crash);
  g_string_append (out, ", \"do\": \"crash\", \"node\": \"S2\", \"lasts\": ");
  add_time (out, down);
  g_string_append (out, " } ],\n\"ending\": { \"at\": ");
  add_time (out, crash + down + pause / 2);
  g_string_append (out, ", \"wait\": ");
  add_time (out, wait);
  g_string_append (out, " },\n\"until\": ");
  add_time (out, crash + down + wait + 2 * pause);
  g_string_append (out, ",\n");
}

/* Returns the tree of a scenario that lacks only its protocol. */
QuoJson *
quo_spectrum_load_to_json (const QuoSpectrumLoad *self)
{
  g_autoptr (GString) out =
    g_string_new ("{ \"quorate\": 1, \"title\": \"What consistency costs\", \"seed\": 1,\n");
  QuoJson *scenario;

  g_return_val_if_fail (self != NULL && self->n_nodes >= 3, NULL);

  g_string_append (out, "\"nodes\": [");
  for (guint i = 1; i <= self->n_nodes; i++)
    g_string_append_printf (out, "%s { \"id\": \"S%u\", \"region\": \"r%u\" }",
                            i > 1 ? "," : "", i, region_of (self, i));
  g_string_append (out, " ],\n");
  add_network (out, self);
  g_string_append (out, "\"disk\": { \"sync\": \"2ms\" },\n");
  add_clients (out, self);
  add_faults (out, self);
  g_string_append (out, "\"protocol\": \"\" }\n");

  scenario = quo_json_scan ("spectrum", out->str, out->len, NULL);
  quo_spectrum_set_loss (&scenario, self->loss);
  quo_spectrum_add_final_readers (&scenario);

  return scenario;
}

static gboolean
has_roamer (const QuoSpectrumLoad *self)
{
  return self->reads > 0 && self->reads < 1;
}

static void
add_roamer_operation (QuoJson    **scenario,
                      QuoTime      at,
                      gboolean     is_write,
                      guint        node)
{
  g_autofree char *id = g_strdup_printf ("S%u", node);
  QuoJson *action = quo_json_new_object ();

  quo_json_add (action, "at", quo_json_new_time (at));
  quo_json_add_text (action, "do", is_write ? "write" : "read");
  quo_json_add_text (action, "client", QUO_SPECTRUM_ROAMER);
  quo_json_add_text (action, "node", id);
  quo_json_add_text (action, "key", "profile");
  quo_json_add_text (action, "value", is_write ? "edited" : NULL);
  quo_json_replace (scenario, "script",
                    quo_json_with_inserted (quo_json_get (*scenario, "script"), G_MAXUINT, action));
}

/* Adds a client that moves between the first and the last node until the faults begin, as one
 * behind a load balancer does. While all clients stay at one replica, a store that exchanges whole
 * states cannot be told from a causal one. It also writes during the partition, and reads on the
 * other side as soon as that heals: it could not otherwise outrun eager replication. */
void
quo_spectrum_add_roamer (QuoJson               **scenario,
                         const QuoSpectrumLoad  *load)
{
  g_autoptr (GString) out = g_string_new (NULL);
  QuoTime cut = scale (load, load->cut), heal = scale (load, CUT_AT) + cut;

  if (!has_roamer (load))
    return;

  g_string_printf (out, "{ \"id\": \"" QUO_SPECTRUM_ROAMER "\", \"at\": \"S1\", \"tries\": 1, "
                   "\"roaming\": [\"S1\", \"S%u\"], \"timeout\": ", load->n_nodes);
  add_time (out, scale (load, QUO_SECOND));
  g_string_append (out, ", \"workload\": { \"think\": \"50ms\", \"reads\": 0.7, \"keys\": 1, "
                   "\"start\": ");
  add_time (out, scale (load, START));
  g_string_append (out, ", \"stop\": ");
  add_time (out, scale (load, CUT_AT - QUO_SECOND));
  g_string_append (out, " } }");
  quo_json_replace (scenario, "clients",
                    quo_json_with_inserted (quo_json_get (*scenario, "clients"), G_MAXUINT,
                                            quo_json_scan ("spectrum", out->str, out->len, NULL)));
  if (load->cut == 0)
    return;
  add_roamer_operation (scenario, heal - cut * 3 / 4, TRUE, 1);
  add_roamer_operation (scenario, heal - cut / 2, FALSE, 1);
  add_roamer_operation (scenario, heal + QUO_MILLISECOND, FALSE, load->n_nodes);
}

/* The minority side raises its epoch during the partition, and deposes the leader when it rejoins.
 * Leadership returns to S2 before the crash, because S2 is the node without local clients. */
void
quo_spectrum_add_failback (QuoJson               **scenario,
                           const QuoSpectrumLoad  *load)
{
  QuoJson *action;

  if (load->cut == 0)
    return;

  action = quo_json_new_object ();
  quo_json_add (action, "at", quo_json_new_time (scale (load, CUT_AT + load->cut + PAUSE / 4)));
  /* An attempt fails if S2 lacks a write that is still in flight. */
  quo_json_add (action, "every", quo_json_new_time (scale (load, PAUSE / 10)));
  quo_json_add (action, "until",
                quo_json_new_time (scale (load, CUT_AT + load->cut + PAUSE * 3 / 5)));
  quo_json_add_text (action, "do", QUO_SPECTRUM_FAILBACK);
  quo_json_add_text (action, "node", "S2");
  quo_json_replace (scenario, "script",
                    quo_json_with_inserted (quo_json_get (*scenario, "script"), G_MAXUINT, action));
}

/* Returns a translated paragraph. */
char *
quo_spectrum_load_describe (const QuoSpectrumLoad *self,
                            gboolean               is_brief)
{
  g_autofree char *round_trip = quo_time_format_short (self->round_trip, 3);
  g_autofree char *cut = quo_time_format_short (scale (self, self->cut), 3);
  g_autofree char *down = quo_time_format_short (scale (self, DOWN), 3);
  g_autofree char *timeout = quo_time_format_short (scale (self, QUO_SECOND), 3);
  g_autofree char *text = g_strdup_printf (
    _("Workload: replicas: %u; regions: %u; round trip between regions: %s; loss between "
      "replicas: %g %%; operations per site: %g/s; reads: %g %%; keys: %u; client timeout: %s. "
      "A minority is partitioned for %s, and then one node is down for %s. For the Strong and "
      "Sequential patterns, availability while the node is down is measured only in runs in "
      "which the leader crashed."),
    self->n_nodes, count_regions (self), round_trip, 100 * self->loss, RATE, 100 * self->reads,
    self->n_keys, timeout, cut, down);
  guint last = count_large_side (self);

  if (is_brief)
    {
      g_free (text);
      text = g_strdup_printf (_("Workload: replicas: %u; regions: %u; round trip: %s; loss: %g %%; "
                                "reads: %g %%; partition: %s; one node down: %s."),
                              self->n_nodes, count_regions (self), round_trip, 100 * self->loss,
                              100 * self->reads, cut, down);
    }
  else if (scale (self, self->cut) != self->cut)
    {
      g_autofree char *start = g_steal_pointer (&text);

      text = g_strconcat (start, " ", _("Because the round trip is long, the timeout and the "
                                        "durations of both faults are scaled in proportion to "
                                        "it."), NULL);
    }

  if (self->cut > 0 && count_regions (self) > 1
      && region_of (self, last) == region_of (self, last + 1))
    {
      g_autofree char *start = g_steal_pointer (&text);

      text = g_strconcat (start, " ", _("The partition divides a region. The Causal "
                                        "pattern shards the keys across the nodes of each "
                                        "region, so some keys are unreachable in that "
                                        "region."), NULL);
    }

  if (self->loss > 0)
    {
      g_autofree char *start = g_steal_pointer (&text);

      text = g_strconcat (start, " ", _("Message loss can cause a failover before the partition "
                                        "begins. In the Sequential pattern, a write needs only the "
                                        "primary and one backup. If both nodes are on the minority "
                                        "side, that side can accept writes."), NULL);
    }

  if (is_brief || !has_roamer (self))
    return g_steal_pointer (&text);

  return g_strconcat (text, " ", _("An additional client moves between replicas. Its operations "
                                   "are checked for violations, but do not count towards latency, "
                                   "availability or staleness. The client does not move in the "
                                   "Sequential and Causal patterns, which require sticky "
                                   "sessions."), NULL);
}
