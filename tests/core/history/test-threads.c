/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/history.h"
#include "history/formats/reader.h"
#include "history/formats/threads.h"

#include <string.h>

static void
add_event (GString *out, guint process, const char *type)
{
  g_string_append_printf (out, "{:process %u, :type :%s, :f :write, :value 1}\n", process, type);
}

static QuoHistory *
read_text (const char *text)
{
  g_autoptr (GError) error = NULL;
  QuoHistory *history = history_read ("f.edn", text, strlen (text), NULL, &error);

  g_assert_no_error (error);
  return history;
}

/* Random schedules of Jepsen's interpreter: a thread takes its next process after an "info". */
static void
renumbered_process_keeps_its_thread (void)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (1);

  for (guint n_threads = 1; n_threads <= 12; n_threads++)
    {
      g_autoptr (GString) text = g_string_new (NULL);
      guint process[12];
      gboolean is_busy[12] = { FALSE };

      for (guint i = 0; i < n_threads; i++)
        process[i] = i;
      for (guint step = 0; step < 400; step++)
        {
          guint thread = (guint) g_rand_int_range (random, 0, (gint32) n_threads);
          gboolean crashes = is_busy[thread] && g_rand_int_range (random, 0, 4) == 0;

          add_event (text, process[thread], crashes ? "info" : is_busy[thread] ? "ok" : "invoke");
          is_busy[thread] = !is_busy[thread];
          process[thread] += crashes ? n_threads : 0;
        }

      g_autoptr (QuoHistory) history = read_text (text->str);
      g_autoptr (QuoHistory) selection = quo_history_select (history, &(guint32){ 0 }, 1);

      g_assert_cmpuint (quo_history_n_processes (history), >, n_threads);
      for (guint32 i = 0; i < quo_history_n_processes (history); i++)
        {
          guint64 number = g_ascii_strtoull (quo_history_process_label (history, i), NULL, 10);
          g_autofree char *label = quo_history_thread_label (history, i);
          g_autofree char *expected = g_strdup_printf ("thread %u", (guint) (number % n_threads));

          g_assert_cmpstr (label, ==, expected);
          g_assert_cmpstr (quo_history_process_label (history, quo_history_thread (selection, i)),
                           ==, expected + strlen ("thread "));
        }
    }
}

static void
independent_clients_keep_their_lanes (void)
{
  /* A digit is a process. It invokes (<), succeeds (>) or times out (?). */
  static const char *const schedules[] = { "0<0>1<1>2<2>3<3>", "0<0?1<1>", "0<1<2<0?1?2>" };

  for (guint i = 0; i < G_N_ELEMENTS (schedules); i++)
    {
      g_autoptr (GString) text = g_string_new (NULL);

      for (const char *p = schedules[i]; *p != '\0'; p += 2)
        add_event (text, (guint) (*p - '0'), p[1] == '<' ? "invoke" : p[1] == '>' ? "ok" : "info");

      g_autoptr (QuoHistory) history = read_text (text->str);

      for (guint32 k = 0; k < quo_history_n_processes (history); k++)
        {
          g_autofree char *label = quo_history_thread_label (history, k);

          g_assert_cmpuint (quo_history_thread (history, k), ==, k);
          g_assert_cmpstr (label, ==, quo_history_process_label (history, k));
        }
    }
}

static void
a_minority_may_be_renumbered_after_a_failure (void)
{
  for (guint n_failed = 1; n_failed <= 3; n_failed++)
    {
      g_autoptr (GString) text = g_string_new (NULL);

      for (guint i = 0; i < 5; i++)
        add_event (text, i, "invoke");
      for (guint i = 0; i < 5; i++)
        add_event (text, i, i < n_failed ? "fail" : "info");
      for (guint i = 5; i < 10; i++)
        add_event (text, i, "invoke");

      g_autoptr (QuoHistory) history = read_text (text->str);

      g_assert_cmpuint (quo_history_thread (history, 5), ==, n_failed < 3 ? 0 : 5);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/history/threads/renumbered-process-keeps-its-thread",
                   renumbered_process_keeps_its_thread);
  g_test_add_func ("/core/history/threads/independent-clients-keep-their-lanes",
                   independent_clients_keep_their_lanes);
  g_test_add_func ("/core/history/threads/a-minority-may-be-renumbered-after-a-failure",
                   a_minority_may_be_renumbered_after_a_failure);

  return g_test_run ();
}
