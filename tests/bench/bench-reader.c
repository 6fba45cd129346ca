/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Reads register histories of two sizes in each notation. The ratio of the times is 10 if the cost
 * is linear. "bench-reader N" prints a history.edn of N operations instead.
 */

#include "bench.h"
#include "common/history.h"

#include "history/formats/reader.h"

#define N_PROCESSES  10
#define N_OPERATIONS 100000

typedef enum
{
  EDN,
  JSON,
  TEXT,
  LOG,
  AWDIT,
  N_NOTATIONS
} Notation;

static void
append_event (GString *out,
              Notation notation,
              guint index,
              guint process,
              gboolean is_ok,
              guint value)
{
  const char *type = is_ok ? "ok" : "invoke";
  const char *f = process % 2 == 0 ? "write" : "read";
  g_autofree char *text = is_ok || process % 2 == 0 ? g_strdup_printf ("%u", value)
                                                    : g_strdup (notation == JSON ? "null" : "nil");

  if (notation == AWDIT)
    {
      if (is_ok)
        g_string_append_printf (out, "%c 1 %u\n%s\n", f[0], value,
                                process == N_PROCESSES - 1 ? "=====" : "-----");
      return;
    }
  if (notation == LOG)
    g_string_append (out, "2024-01-01 10:00:00,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ");
  if (notation == EDN)
    g_string_append_printf (out,
                            "{:index %u, :time %u000, :type :%s, :process %u, :f :%s, :value %s}\n",
                            index, index, type, process, f, text);
  else if (notation == JSON)
    g_string_append_printf (out,
                            "{\"index\":%u,\"time\":%u000,\"type\":\"%s\",\"process\":%u,"
                            "\"f\":\"%s\",\"value\":%s}\n",
                            index, index, type, process, f, text);
  else
    g_string_append_printf (out, "%u\t:%s\t:%s\t%s\n", process, type, f, text);
}

/* In each round all processes overlap, and each reader sees the write of its neighbour. */
static GString *
generate (Notation notation, guint n_operations)
{
  GString *out = g_string_new (NULL);

  for (guint i = 0; i < n_operations / N_PROCESSES * 2 * N_PROCESSES; i++)
    append_event (out, notation, i, i % N_PROCESSES, i / N_PROCESSES % 2 == 1,
                  i / (2 * N_PROCESSES) * N_PROCESSES + i % N_PROCESSES / 2);

  return out;
}

static double
time_reading (Notation notation, guint n_operations)
{
  g_autoptr (GString) text = generate (notation, n_operations);
  double start = bench_thread ();
  g_autoptr (QuoHistory) history = history_read ("bench", text->str, text->len, NULL, NULL);

  g_assert (history != NULL && quo_history_operations (history)->n == n_operations);

  return bench_thread () - start;
}

int
main (int argc, char **argv)
{
  static const char *const names[]
    = { "history.edn", "JSON Lines", "history.txt", "jepsen.log", "AWDIT" };

  if (argc > 1)
    {
      g_autoptr (GString) text = generate (EDN, (guint) g_ascii_strtoull (argv[1], NULL, 10));

      g_print ("%s", text->str);
      return 0;
    }
  for (Notation notation = 0; notation < N_NOTATIONS; notation++)
    {
      double small = time_reading (notation, N_OPERATIONS);
      g_autofree char *what = g_strdup_printf ("%s, %d operations", names[notation], N_OPERATIONS);

      bench_print (what, small, "s");
      bench_print ("  ten times as many", time_reading (notation, 10 * N_OPERATIONS) / small, "x");
    }

  return 0;
}
