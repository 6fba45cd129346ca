/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/gallery-sections.h"

#include "contract/meaning.h"
#include "protocol/protocol.h"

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
  { QUO_GALLERY_CONSENSUS, N_ ("Raft"), .declared = QUO_SECTION_RAFT },
  { QUO_GALLERY_CONSENSUS, N_ ("Paxos"), .declared = QUO_SECTION_PAXOS },
  { QUO_GALLERY_TRANSACTIONS, N_ ("Atomic commit and sagas"),
    .declared = QUO_SECTION_ATOMIC_COMMIT },
  { QUO_GALLERY_REPLICATION, N_ ("Primary-backup and chain"),
    .declared = QUO_SECTION_PRIMARY_BACKUP },
  { QUO_GALLERY_REPLICATION, N_ ("Quorum replication"), .declared = QUO_SECTION_QUORUMS },
  { QUO_GALLERY_CAUSALITY, N_ ("Causal consistency"), .declared = QUO_SECTION_CAUSAL_CONSISTENCY },
  { QUO_GALLERY_CAUSALITY, N_ ("Clocks and snapshots"), .declared = QUO_SECTION_CLOCKS },
  { QUO_GALLERY_CAUSALITY, N_ ("CRDTs"), .declared = QUO_SECTION_CRDTS },
  { QUO_GALLERY_GOSSIP, N_ ("Gossip"), .declared = QUO_SECTION_GOSSIP },
  { QUO_GALLERY_GOSSIP, N_ ("Failure detection"), .declared = QUO_SECTION_FAILURE_DETECTION },
  { QUO_GALLERY_CONSENSUS, N_ ("Elections and locks"), .declared = QUO_SECTION_ELECTIONS },
  { QUO_GALLERY_REPLICATION, N_ ("Caches and best effort"), .declared = QUO_SECTION_CACHES },
  { QUO_GALLERY_PAPERS, N_ ("Maelstrom programs"), .declared = QUO_SECTION_PROGRAMS },
  { QUO_GALLERY_PAPERS, N_ ("Other protocols"), .declared = QUO_SECTION_OTHER },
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

static QuoSection
find_section (const char *id)
{
  const QuoProtocol *protocol = quo_protocol_find (id);

  return protocol != NULL ? quo_semantics_of (&protocol->declaration)->section : QUO_SECTION_OTHER;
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
  return item->protocol != NULL && find_section (item->protocol) == section->declared;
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
