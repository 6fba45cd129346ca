/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/gallery-sections.h"

#include <glib/gi18n-lib.h>

static const QuoGallerySection sections[] = {
  { QUO_GALLERY_EXERCISES, N_ ("Exercises"),
    N_ ("Inject faults to reach a goal. Each exercise has a hint and a solution."), .tag = "task" },
  { QUO_GALLERY_EXERCISES, N_ ("Playgrounds"),
    N_ ("Open-ended runs in which you can inject your own "
        "faults."),
    .tag = "playground" },
  { QUO_GALLERY_DATABASES, N_ ("Database presets"),
    N_ ("The replication settings of real databases."), .prefix = "presets/" },
  { QUO_GALLERY_DATABASES, N_ ("Real databases"),
    N_ ("Experiments that run on PostgreSQL, etcd, Redis or MongoDB. Each has a recording that "
        "needs no database."),
    .prefix = "experiments/" },
  { QUO_GALLERY_DATABASES, N_ ("Incidents"),
    N_ ("Each incident has two scenarios: the failure, and the same events with "
        "the fix applied."),
    .tag = "incident" },
  { QUO_GALLERY_DATABASES, N_ ("Best practices"),
    N_ ("Choose a model for the data, degrade gracefully, and monitor replication."),
    .tag = "best practice" },
  { QUO_GALLERY_DATABASES, N_ ("Strategies"),
    N_ ("A consistency model and a database for each data set of an application."),
    .prefix = "strategies/" },
  { QUO_GALLERY_PAPERS, N_ ("Papers"), N_ ("Experiments that reproduce published results."),
    .prefix = "papers/" },
  { QUO_GALLERY_CONSENSUS, N_ ("Raft"), .protocols = { "raft" } },
  { QUO_GALLERY_CONSENSUS, N_ ("Paxos"), .protocols = { "paxos", "multi-paxos" } },
  { QUO_GALLERY_TRANSACTIONS, N_ ("Atomic commit and sagas"),
    .protocols = { "two-phase-commit", "three-phase-commit", "paxos-commit", "saga" } },
  { QUO_GALLERY_REPLICATION, N_ ("Primary-backup and chain"),
    .protocols = { "primary-backup", "chain-replication" } },
  { QUO_GALLERY_REPLICATION, N_ ("Quorum replication"), .protocols = { "quorum-store" } },
  { QUO_GALLERY_CAUSALITY, N_ ("Causal consistency"),
    .protocols = { "causal-broadcast", "causal-store" } },
  { QUO_GALLERY_CAUSALITY, N_ ("Clocks and snapshots"),
    .protocols = { "vector-clocks", "chandy-lamport" } },
  { QUO_GALLERY_CAUSALITY, N_ ("CRDTs"), .protocols = { "replicated-register" } },
  { QUO_GALLERY_GOSSIP, N_ ("Gossip"), .protocols = { "gossip" } },
  { QUO_GALLERY_GOSSIP, N_ ("Failure detection"), .protocols = { "swim", "phi-accrual" } },
  { QUO_GALLERY_CONSENSUS, N_ ("Elections and locks"), .protocols = { "bully", "lease-lock" } },
  { QUO_GALLERY_REPLICATION, N_ ("Caches and best effort"), .protocols = { "best-effort" } },
  { QUO_GALLERY_PAPERS, N_ ("Maelstrom programs"), .protocols = { "program" } },
  /* The last section takes the protocols that are not listed above. */
  { QUO_GALLERY_PAPERS, .title = N_ ("Other protocols") },
};

/* Returns the translated title. */
const char *
quo_gallery_category_title (QuoGalleryCategory category)
{
  static const char *const titles[QUO_GALLERY_N_CATEGORIES] = {
    [QUO_GALLERY_EXERCISES] = N_ ("Exercises and playgrounds"),
    [QUO_GALLERY_CONSENSUS] = N_ ("Consensus and elections"),
    [QUO_GALLERY_TRANSACTIONS] = N_ ("Transactions"),
    [QUO_GALLERY_REPLICATION] = N_ ("Replication and caches"),
    [QUO_GALLERY_CAUSALITY] = N_ ("Clocks, causality and CRDTs"),
    [QUO_GALLERY_GOSSIP] = N_ ("Gossip and failure detection"),
    [QUO_GALLERY_DATABASES] = N_ ("Databases and incidents"),
    [QUO_GALLERY_PAPERS] = N_ ("Papers and programs"),
  };

  g_return_val_if_fail (category < QUO_GALLERY_N_CATEGORIES, NULL);
  return _ (titles[category]);
}

/**
 * quo_gallery_section:
 *
 * Returns: (nullable): a section, or %NULL after the last; the collections come first
 */
const QuoGallerySection *
quo_gallery_section (guint index)
{
  return index < G_N_ELEMENTS (sections) ? &sections[index] : NULL;
}

static const QuoGallerySection *
section_of (const char *protocol)
{
  for (guint i = 0; i < G_N_ELEMENTS (sections); i++)
    for (guint j = 0; j < G_N_ELEMENTS (sections[i].protocols); j++)
      if (g_strcmp0 (sections[i].protocols[j], protocol) == 0)
        return &sections[i];
  return &sections[G_N_ELEMENTS (sections) - 1];
}

static gboolean
contains (const QuoGallerySection *section, const QuoGalleryItem *item)
{
  if (item->is_starter)
    return FALSE;
  if (section->tag != NULL)
    return g_strv_contains ((const char *const *) item->tags, section->tag);
  if (section->prefix != NULL)
    return g_str_has_prefix (item->name, section->prefix);
  return item->protocol != NULL && section_of (item->protocol) == section;
}

/**
 * quo_gallery_section_items:
 *
 * Returns: (transfer container): the section's items, in teaching order
 */
GPtrArray *
quo_gallery_section_items (const QuoGallerySection *section, QuoGallery *gallery)
{
  GPtrArray *items = g_ptr_array_new ();

  for (guint i = 0; i < gallery->len; i++)
    if (contains (section, gallery->pdata[i]))
      g_ptr_array_add (items, gallery->pdata[i]);
  return items;
}
