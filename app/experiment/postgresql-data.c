/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "postgresql-data.h"

#include "postgresql-client.h"

typedef struct
{
  char *path;     /* relative to the data directory */
  char *contents; /* NULL for a directory */
  gsize size;
} Entry;

/* The files that initdb created, with each directory before its contents. They take about 10 MB.
 * Keeping them in memory saves a second in every later run and leaves nothing to clean up. */
static GArray *template_entries;

static void
entry_clear (gpointer data)
{
  Entry *entry = data;

  g_free (entry->path);
  g_free (entry->contents);
}

static gboolean
load_directory (GArray *entries, const char *root, const char *directory, GError **error)
{
  g_autofree char *path = g_build_filename (root, directory, NULL);
  g_autoptr (GDir) dir = g_dir_open (path, 0, error);

  if (dir == NULL)
    return FALSE;

  for (const char *name = g_dir_read_name (dir); name != NULL; name = g_dir_read_name (dir))
    {
      g_autofree char *child = g_build_filename (path, name, NULL);
      Entry entry = { 0 };

      if (!g_file_test (child, G_FILE_TEST_IS_DIR)
          && !g_file_get_contents (child, &entry.contents, &entry.size, error))
        return FALSE;
      entry.path = g_build_filename (directory, name, NULL);
      g_array_append_val (entries, entry);
    }

  return TRUE;
}

/* Removes template0 and template1, which hold two thirds of the files and which nothing opens.
 * initdb creates the database "postgres" last, so its directory has the highest number. */
static void
remove_template_databases (QuoExperimentCluster *cluster, const char *root)
{
  g_autofree char *base = g_build_filename (root, "base", NULL);
  g_autoptr (GDir) dir = g_dir_open (base, 0, NULL);
  guint64 highest = 0;
  const char *name;

  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    {
      guint64 oid = g_ascii_strtoull (name, NULL, 10);
      g_autofree char *lower = g_strdup_printf ("%s/%" G_GUINT64_FORMAT, base, MIN (oid, highest));

      quo_experiment_cluster_remove (cluster, lower);
      highest = MAX (oid, highest);
    }
}

static gboolean
load_template (QuoExperimentCluster *cluster, GError **error)
{
  const char *root = quo_experiment_cluster_path (cluster, "template");
  /* Trust is limited to the Unix sockets, which other users cannot reach. */
  const char *argv[] = {
    "initdb",
    "--pgdata",
    root,
    "--username",
    QUO_POSTGRESQL_USER,
    "--auth-local=trust",
    "--auth-host=reject",
    "--no-sync",
    "--no-locale",
    "--encoding=UTF8",
    "--wal-segsize=1",
    NULL,
  };
  g_autoptr (GArray) entries = g_array_new (FALSE, FALSE, sizeof (Entry));

  g_array_set_clear_func (entries, entry_clear);
  if (!quo_experiment_cluster_run (cluster, argv, NULL, error))
    return FALSE;
  remove_template_databases (cluster, root);
  if (!load_directory (entries, root, "", error))
    return FALSE;
  for (guint i = 0; i < entries->len; i++)
    {
      Entry entry = g_array_index (entries, Entry, i);

      if (entry.contents == NULL && !load_directory (entries, root, entry.path, error))
        return FALSE;
    }

  quo_experiment_cluster_remove (cluster, root);
  template_entries = g_steal_pointer (&entries);
  return TRUE;
}

/* Creates an empty database cluster. All such directories are copies of one that was shut down
 * cleanly, so each is a valid base backup of the others. */
gboolean
quo_postgresql_data_create (QuoExperimentCluster *cluster, const char *path, GError **error)
{
  if (template_entries == NULL && !load_template (cluster, error))
    return FALSE;
  if (!quo_experiment_cluster_mkdir (cluster, path, error))
    return FALSE;

  for (guint i = 0; i < template_entries->len; i++)
    {
      const Entry *entry = &g_array_index (template_entries, Entry, i);
      g_autofree char *target = g_build_filename (path, entry->path, NULL);

      if (entry->contents == NULL
            ? !quo_experiment_cluster_mkdir (cluster, target, error)
            : !g_file_set_contents_full (target, entry->contents, (gssize) entry->size,
                                         G_FILE_SET_CONTENTS_NONE, 0600, error))
        return FALSE;
    }

  return TRUE;
}

/* Replaces a data directory with a base backup of a running primary. */
gboolean
quo_postgresql_data_clone (QuoExperimentCluster *cluster,
                           guint primary,
                           const char *path,
                           GError **error)
{
  g_autofree char *port = g_strdup_printf ("%u", QUO_POSTGRESQL_PORT (primary));
  const char *argv[] = {
    "pg_basebackup",
    "--pgdata",
    path,
    "--host",
    quo_experiment_cluster_directory (cluster),
    "--port",
    port,
    "--username",
    QUO_POSTGRESQL_USER,
    "--checkpoint=fast",
    "--wal-method=fetch",
    "--no-manifest",
    "--no-sync",
    NULL,
  };

  quo_experiment_cluster_remove (cluster, path);
  return quo_experiment_cluster_run (cluster, argv, NULL, error);
}
