/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The servers in these tests are copies of the test program. */

#include "cluster-private.h"
#include "directory.h"
#include "streams.h"

typedef struct
{
  QuoExperimentDatabase database;
  QuoExperimentPlan plan;
  char *directory;
  QuoExperimentCluster *cluster;
  QuoExperimentAddress address;
} Fixture;

static const char *programs[2];

/* Sends one byte to each caller. */
G_GNUC_NORETURN static void
serve (const char *port)
{
  QuoExperimentAddress address = { .port = (guint16) g_ascii_strtoull (port, NULL, 10) };
  g_autoptr (GError) error = NULL;
  int listener = quo_experiment_listen (address, &error);

  if (listener < 0)
    {
      g_printerr ("%s\n", error->message);
      _exit (1);
    }
  for (;;)
    put (accept_one (listener), 'x');
}

static void
set_up (Fixture *f, gconstpointer data)
{
  g_autoptr (GError) error = NULL;

  f->database = (QuoExperimentDatabase){ .programs = programs, .package = "none" };
  f->plan = (QuoExperimentPlan){ .database = &f->database, .n_nodes = 2 };
  f->directory = quo_experiment_directory_create (&error);
  g_assert_no_error (error);
  f->cluster = quo_experiment_cluster_new (&f->plan, f->directory, &error);
  g_assert_no_error (error);
  f->address.port = quo_experiment_cluster_port (f->cluster, &error);
  g_assert_no_error (error);
}

static void
tear_down (Fixture *f, gconstpointer data)
{
  quo_experiment_cluster_free (f->cluster);
  g_assert_no_errno (chdir ("/"));
  quo_experiment_directory_remove (f->directory);
  g_assert_false (g_file_test (f->directory, G_FILE_TEST_EXISTS));
  g_free (f->directory);
}

static gboolean
is_serving (QuoExperimentCluster *cluster, gpointer data, GError **error)
{
  const QuoExperimentAddress *address = data;
  int fd = quo_experiment_cluster_connect (cluster, 0, *address, NO_DEADLINE, error);

  if (fd < 0)
    return FALSE;
  g_assert_cmpint (take (fd), ==, 'x');
  close (fd);
  return TRUE;
}

static gboolean
start_server (Fixture *f, GError **error)
{
  g_autofree char *port = g_strdup_printf ("%u", f->address.port);
  const char *argv[] = { programs[0], "--serve", port, NULL };

  return quo_experiment_cluster_spawn (f->cluster, 0, "n0", argv, error)
         && quo_experiment_cluster_wait (f->cluster, is_serving, &f->address, 600, "the server",
                                         error);
}

static void
test_own_server (Fixture *f, gconstpointer data)
{
  g_autoptr (GError) error = NULL;

  start_server (f, &error);
  g_assert_no_error (error);
  g_assert_cmpint (quo_experiment_cluster_connect (f->cluster, 1, f->address, NO_DEADLINE, NULL), <,
                   0);
  quo_experiment_cluster_crash (f->cluster, 0);
  g_assert_false (is_serving (f->cluster, &f->address, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_CONNECTION_REFUSED);
}

static void
test_foreign_listener (Fixture *f, gconstpointer data)
{
  g_autoptr (GError) error = NULL;
  int listener = quo_experiment_listen (f->address, &error);

  g_assert_no_error (error);
  g_assert_false (start_server (f, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_ADDRESS_IN_USE);
  g_assert_false (is_readable (listener, 0));
  close (listener);
}

static void
test_relay_refuses_outsider (Fixture *f, gconstpointer data)
{
  g_autoptr (GError) error = NULL;
  QuoExperimentAddress open = { .port = quo_experiment_cluster_port (f->cluster, NULL) };
  QuoExperimentAddress closed = { .port = quo_experiment_cluster_port (f->cluster, NULL) };
  int callers[2];

  start_server (f, &error);
  quo_experiment_cluster_relay (f->cluster, open, 1, 0, f->address, &error);
  quo_experiment_cluster_relay (f->cluster, closed, QUO_EXPERIMENT_ANY_CALLER, 0, f->address,
                                &error);
  g_assert_no_error (error);
  callers[0] = dial (open);
  callers[1] = dial (closed);
  g_assert_cmpint (take (callers[0]), ==, 'x');
  g_assert_cmpint (take (callers[1]), ==, -1);
  close (callers[0]);
  close (callers[1]);
}

static void
test_ports (Fixture *f, gconstpointer data)
{
  static const guint16 defaults[] = { 2379, 2380, 5432, 6379, 16379, 26379, 27017, 27018, 27019 };
  g_autoptr (GHashTable) taken = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < G_N_ELEMENTS (defaults); i++)
    g_hash_table_add (taken, GUINT_TO_POINTER (defaults[i]));
  for (guint i = 0; i < 400; i++)
    {
      guint port = quo_experiment_cluster_port (f->cluster, NULL);

      g_assert_cmpuint (port, >, 16379);
      g_assert_cmpuint (port, <, 26379);
      g_assert_true (g_hash_table_add (taken, GUINT_TO_POINTER (port)));
    }
}

int
main (int argc, char **argv)
{
  if (argc == 3 && g_str_equal (argv[1], "--serve"))
    serve (argv[2]);

  g_autofree char *path = g_file_read_link ("/proc/self/exe", NULL);
  g_autofree char *directory = g_path_get_dirname (path);
  g_autofree char *name = g_path_get_basename (path);

  programs[0] = name;
  g_setenv ("QUORATE_SERVER_PATH", directory, TRUE);
  g_test_init (&argc, &argv, NULL);
  g_test_add ("/app/experiment/cluster/connects-only-to-the-server-of-the-node", Fixture, NULL,
              set_up, test_own_server, tear_down);
  g_test_add ("/app/experiment/cluster/never-connects-to-a-foreign-listener", Fixture, NULL, set_up,
              test_foreign_listener, tear_down);
  g_test_add ("/app/experiment/cluster/relay-refuses-a-process-outside-the-cluster", Fixture, NULL,
              set_up, test_relay_refuses_outsider, tear_down);
  g_test_add ("/app/experiment/cluster/ports-are-distinct-and-not-defaults", Fixture, NULL, set_up,
              test_ports, tear_down);
  return g_test_run ();
}
