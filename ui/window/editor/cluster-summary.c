/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sums a cluster up, from its run and from trials in the background. */

#include "window/editor/cluster-summary.h"

#include "base/quantile.h"
#include "document/job.h"
#include "document/pending.h"
#include "document/wait.h"
#include "explore/meaning.h"
#include "json/members.h"
#include "scenario/program.h"
#include "widget/common/parts.h"
#include "window/editor/form-group.h"
#include "window/editor/form-section.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* Trials wait for a pause in the editing, ms. */
#define TRIAL_DELAY 400

/* A larger cluster is only tried once its row is unfolded. */
#define UNASKED_NODES_MAX 5

typedef struct
{
  QuoDocument *document; /* not owned */
  GtkWidget *group;
  GtkWidget *rows;
  guint timer;
  QuoJob *work;
  guint64 cluster; /* the hash of what is being tried or was tried, or 0 */
} Meaning;

static void
add (GtkWidget *rows, const char *title, const char *value)
{
  GtkWidget *line = quo_box_add (rows, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8));

  gtk_widget_add_css_class (line, "form-fact");
  quo_box_add (line, quo_paragraph_new (title, NULL));
  g_object_set (quo_box_add (line, quo_paragraph_new (value, "muted")), "hexpand", FALSE,
                "width-chars", 10, "xalign", 1.0, "justify", GTK_JUSTIFY_RIGHT, NULL);
}

static void
add_median (GtkWidget *rows, QuoRun *run, const char *id, const char *title)
{
  QuoSamples *samples = NULL;
  const char *unit = NULL;

  if (!quo_run_measure (run, id, &samples, &unit) || quo_samples_get_n (samples) == 0)
    return;

  g_autofree char *value
    = quo_time_format_short (llround (quo_samples_get_quantile (samples, 0.5)), 3);

  add (rows, title, value);
}

static void
update_medians (GtkWidget *rows, QuoDocument *document)
{
  QuoRun *run = quo_document_run (document);

  quo_box_clear (rows);
  if (run == NULL)
    return;
  add_median (rows, run, "write-latency", _ ("Typical write latency"));
  add_median (rows, run, "read-latency", _ ("Typical read latency"));
}

GtkWidget *
quo_cluster_medians_new (QuoDocument *document)
{
  GtkWidget *rows = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  quo_form_follow (rows, document, update_medians);
  return rows;
}

static char *
join (GPtrArray *names)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < names->len; i++)
    g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", (char *) names->pdata[i]);
  return g_string_free (text, FALSE);
}

static char *
may_fail_text (const QuoMeaning *tried, guint n_nodes)
{
  g_autofree char *names = join (tried->indispensable);
  guint n = tried->n_may_fail;

  if (tried->indispensable->len == n_nodes)
    return g_strdup (_ ("Writes tolerate no node failure."));
  if (n == 0)
    return g_strdup_printf (_ ("Writes tolerate the failure of any one node except %s."), names);
  if (tried->is_sampled)
    return g_strdup_printf (ngettext ("Writes tolerate the failure of %u node (sampled).",
                                      "Writes tolerate the failure of %u nodes (sampled).", n), n);
  return g_strdup_printf (ngettext ("Writes tolerate the failure of any %u node.",
                                    "Writes tolerate the failure of any %u nodes.", n), n);
}

static void
add_regions (GtkWidget *rows, GArray *regions)
{
  g_autoptr (GPtrArray) spared = g_ptr_array_new ();

  for (guint i = 0; i < regions->len; i++)
    if (g_array_index (regions, QuoRegionMeaning, i).may_fail)
      g_ptr_array_add (spared, g_array_index (regions, QuoRegionMeaning, i).name);

  g_autofree char *names = join (spared);

  add (rows, _ ("Tolerates region failure"),
       spared->len == 0 ? _ ("no region") : spared->len == regions->len ? _ ("any region") : names);
  for (guint i = 0; i < regions->len; i++)
    {
      const QuoRegionMeaning *region = &g_array_index (regions, QuoRegionMeaning, i);
      g_autofree char *title = g_strdup_printf (_ ("Write latency from %s"), region->name);
      g_autofree char *time = quo_time_format_short (MAX (region->write_time, 0), 3);

      add (rows, title, region->write_time >= 0 ? time : _ ("no response"));
    }
}

static void
show (Meaning *self, const char *sentence)
{
  quo_form_group_show (QUO_FORM_GROUP (self->group), sentence, "", "muted");
}

static void
add_tried (Meaning *self, const QuoMeaning *tried, guint n_nodes)
{
  guint n = tried->n_needed;
  /* "2 of 5" means any two, which is untrue if only some nodes store the key or can lead. */
  g_autofree char *needed = n + tried->n_may_fail == n_nodes
                              ? g_strdup_printf (_ ("%u of %u"), n, n_nodes)
                              : g_strdup_printf (ngettext ("%u node", "%u nodes", n), n);
  g_autofree char *may_fail = may_fail_text (tried, n_nodes);

  show (self, may_fail);
  add (self->rows, _ ("Write quorum"), needed);
  if (tried->regions->len > 1)
    add_regions (self->rows, tried->regions);
}

static gpointer
try_crashes (QuoJob *work, gpointer scenario, GError **error)
{
  return quo_meaning_new (scenario, quo_job_cancel_flag (work));
}

static void
on_tried (gpointer result, const GError *error, gpointer user_data)
{
  Meaning *self = user_data;
  g_autoptr (QuoMeaning) tried = result;
  QuoScenario *scenario = quo_document_scenario (self->document);
  gboolean is_cancelled = quo_job_is_cancelled (self->work);

  g_clear_pointer (&self->work, quo_job_stop);
  if (is_cancelled)
    {
      self->cluster = 0;
      quo_form_group_close (QUO_FORM_GROUP (self->group));
      show (self, _ ("Find the tolerated failures"));
      return;
    }
  if (tried != NULL && scenario != NULL)
    {
      add_tried (self, tried, quo_scenario_n_nodes (scenario));
      return;
    }
  show (self, _ ("The tolerated failures are unknown."));
  quo_box_add (self->rows,
               quo_paragraph_new (_ ("The trial writes failed even without a crash, or reached the "
                                     "event limit."), "form-note"));
}

static gboolean
start (gpointer data)
{
  Meaning *self = data;
  QuoScenario *scenario = quo_document_scenario (self->document);

  self->timer = 0;
  if (scenario == NULL)
    return G_SOURCE_REMOVE;
  self->work
    = quo_job_start (try_crashes, quo_scenario_ref (scenario), (GDestroyNotify) quo_scenario_unref,
                     (GDestroyNotify) quo_meaning_free, on_tried, self);
  quo_document_await_job (self->document, self->work, _ ("Finding the tolerated failures…"));
  return G_SOURCE_REMOVE;
}

/* Trials are made only while somebody can see what comes of them. */
static void
stop (Meaning *self)
{
  if (self->timer != 0 || self->work != NULL)
    self->cluster = 0;
  g_clear_handle_id (&self->timer, g_source_remove);
  g_clear_pointer (&self->work, quo_job_stop);
}

/* The trials have their own script and clients, so most edits of a sketch need no new ones. */
static guint64
hash_cluster (QuoScenario *scenario)
{
  static const char *const keys[]
    = { "protocol", "options", "fault", "nodes", "network", "disk", "initial", "seed" };
  guint64 hash = 1;

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      const QuoJson *value = quo_json_get (quo_scenario_json (scenario), keys[i]);

      hash = hash * 31 + (value != NULL ? quo_json_hash (value) : 0);
    }
  /* A long run gives the trials more time to settle. */
  return hash * 31 + (guint64) (quo_scenario_until (scenario) / QUO_SECOND);
}

static void
update_tolerance (GtkWidget *box, QuoDocument *document)
{
  Meaning *self = g_object_get_data (G_OBJECT (box), "quo-meaning");
  QuoScenario *scenario = quo_document_scenario (document);
  guint n_nodes = quo_scenario_n_nodes (scenario);
  gboolean has_updates
    = (quo_scenario_protocol (scenario)->declaration.ops & ~QUO_TAKES (QUO_OP_READ)) != 0;
  gboolean applies
    = has_updates && n_nodes <= QUO_MEANING_NODES_MAX && !quo_scenario_has_programs (scenario);
  gboolean is_wanted = n_nodes <= UNASKED_NODES_MAX || gtk_widget_get_visible (self->rows);

  gtk_widget_set_visible (self->group, applies);
  if (applies && hash_cluster (scenario) == self->cluster)
    return;
  stop (self);
  self->cluster = 0;
  quo_box_clear (self->rows);
  if (!is_wanted)
    show (self, _ ("Find the tolerated failures"));
  if (!applies || !is_wanted)
    return;
  show (self, _ ("Finding the tolerated failures…"));
  self->cluster = hash_cluster (scenario);
  self->timer = quo_pending_add_timeout (TRIAL_DELAY, start, self);
}

static void
on_unfolded (Meaning *self)
{
  if (quo_document_scenario (self->document) != NULL)
    update_tolerance (gtk_widget_get_parent (self->group), self->document);
}

GtkWidget *
quo_cluster_tolerance_new (QuoDocument *document)
{
  Meaning *self = g_new0 (Meaning, 1);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  self->document = document;
  self->rows = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  self->group = quo_box_add (box, quo_form_group_new (self->rows));
  gtk_widget_add_css_class (self->group, "form-tolerance");
  g_object_set_data_full (G_OBJECT (box), "quo-meaning", self, g_free);
  g_signal_connect_swapped (self->rows, "show", G_CALLBACK (on_unfolded), self);
  g_signal_connect_swapped (box, "unmap", G_CALLBACK (stop), self);
  quo_form_follow (box, document, update_tolerance);
  return box;
}
