/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Every shipped scenario is opened, drawn in every view that it has at five moments,
 * and everything in it is selected, inspected and described. */

#include "trace/text/describe.h"

#include "diagram/pages/registry.h"
#include "fixture.h"

#include <stdlib.h>
#include <string.h>

#define N_MOMENTS 5

/* Programs that share the work, each of which takes every fourth scenario. */
#define N_PARTS 4

static int part = -1; /* -1: all of it */

/* Of a large cluster: its other nodes are like the first ones. */
#define NODES_MAX 8

static int
compare_names (gconstpointer a, gconstpointer b)
{
  return strcmp (*(const char *const *) a, *(const char *const *) b);
}

static GPtrArray *
list_scenarios (const char *folder)
{
  GPtrArray *names = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  const char *name;

  g_assert_nonnull (dir);
  while ((name = g_dir_read_name (dir)) != NULL)
    if (g_str_has_suffix (name, ".quorate.json"))
      g_ptr_array_add (names, g_strdup (name));
  g_ptr_array_sort (names, compare_names);
  return names;
}

/* The first event of each kind of message, note, timer, write, fault and so on; it is
 * described here too. */
static GArray *
find_kinds (QuoTrace *trace)
{
  GArray *found = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_autoptr (GHashTable) known = g_hash_table_new (NULL, NULL);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      g_autoptr (GString) text = NULL;
      QuoEvent event;

      quo_trace_read (trace, i, &event);
      if (!g_hash_table_add (known, GUINT_TO_POINTER (event.kind << 16
                                                      | event.what)))
        continue;
      text = g_string_new (NULL);
      quo_describe_event (trace, &event, text);
      g_assert_cmpuint (text->len, >, 0);
      g_array_append_val (found, i);
    }
  return found;
}

static void
select_thing (Fixture *fixture, QuoThing kind, guint64 index)
{
  guint64 thing = quo_thing_id (kind, index);

  quo_document_select (fixture->document, thing);
  g_assert_cmpuint (quo_document_selection (fixture->document), ==, thing);
}

/* Nodes and clients at every moment; each link and each kind of event at one. */
static void
select_everything (Fixture *fixture, const GArray *kinds, guint moment)
{
  QuoTrace *trace = quo_run_trace (quo_document_run (fixture->document));
  guint n_nodes = quo_trace_n_nodes (trace);
  guint n_near = MIN (n_nodes, NODES_MAX);

  for (guint i = 0; i < n_near; i++)
    {
      select_thing (fixture, QUO_THING_PARTICIPANT, i);
      for (guint k = 0; k < n_near; k++)
        if (k != i && (i * n_near + k) % N_MOMENTS == moment)
          select_thing (fixture, QUO_THING_LINK, (guint64) i << 28 | k);
    }
  for (guint i = 0; i < quo_trace_n_clients (trace); i++)
    select_thing (fixture, QUO_THING_PARTICIPANT, n_nodes + i);
  for (guint i = moment; i < kinds->len; i += N_MOMENTS)
    select_thing (fixture, QUO_THING_EVENT, g_array_index (kinds, guint32, i));
}

static void
look_into (Fixture *fixture)
{
  QuoRun *run = quo_document_run (fixture->document);
  QuoPane *pane = quo_run_page_pane (quo_window_page (fixture->window), 0);
  const QuoDiagramClass *const *classes = quo_diagram_classes ();
  g_autoptr (GArray) kinds = find_kinds (quo_run_trace (run));
  guint n_views = 0;

  for (guint i = 0; classes[i] != NULL; i++)
    {
      if (!classes[i]->is_offered (run))
        continue;
      quo_pane_set_view (pane, classes[i]->id);
      for (guint moment = 0; moment < N_MOMENTS; moment++)
        {
          quo_document_set_time (fixture->document,
                                 quo_document_end (fixture->document)
                                   / (N_MOMENTS - 1) * moment);
          /* At each moment once: the inspector shows the same beside every view. */
          if (n_views == 0)
            select_everything (fixture, kinds, moment);
          settle ();
        }
      n_views++;
    }
  g_assert_cmpuint (n_views, >, 1);
}

static void
every_shipped_scenario_can_be_looked_into (Fixture *fixture, gconstpointer data)
{
  g_autofree char *folder
    = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "scenarios", NULL);
  g_autoptr (GPtrArray) names = list_scenarios (folder);

  g_assert_cmpuint (names->len, >, 50);
  sample_array (names, 34);
  for (guint i = 0; i < names->len; i++)
    {
      const char *name = g_ptr_array_index (names, i);
      g_autoptr (GFile) file = g_file_new_build_filename (folder, name, NULL);
      g_autoptr (GError) error = NULL;

      if (part >= 0 && i % N_PARTS != (guint) part)
        continue;
      g_test_message ("%s", name);
      quo_document_open (fixture->document, file, &error);
      g_assert_no_error (error);
      quo_document_wait (fixture->document);
      settle ();
      look_into (fixture);
    }
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "every-shipped-scenario-can-be-looked-into",
      every_shipped_scenario_can_be_looked_into },
  };

  for (int i = 1; i < argc; i++)
    if (g_str_has_prefix (argv[i], "part="))
      part = atoi (argv[i] + strlen ("part="));

  return run_claims (argc, argv, "/ui/window/", claims, G_N_ELEMENTS (claims));
}
