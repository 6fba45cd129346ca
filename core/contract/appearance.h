/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Where the gallery lists a protocol, and how forms present its options. Nothing here affects a run. */

#include <glib.h>

G_BEGIN_DECLS

/* The sections of the gallery. Several protocols may share one. */
typedef enum
{
  QUO_SECTION_OTHER,
  QUO_SECTION_RAFT,
  QUO_SECTION_PAXOS,
  QUO_SECTION_ATOMIC_COMMIT,
  QUO_SECTION_PRIMARY_BACKUP,
  QUO_SECTION_QUORUMS,
  QUO_SECTION_CAUSAL_CONSISTENCY,
  QUO_SECTION_CLOCKS,
  QUO_SECTION_CRDTS,
  QUO_SECTION_GOSSIP,
  QUO_SECTION_FAILURE_DETECTION,
  QUO_SECTION_ELECTIONS,
  QUO_SECTION_CACHES,
  QUO_SECTION_PROGRAMS,
} QuoSection;

/* A chapter of a course has the icon that most of its lessons have. */
typedef enum
{
  QUO_TOPIC_NONE,
  QUO_TOPIC_SPECTRUM,
  QUO_TOPIC_COMMIT,
  QUO_TOPIC_LEADER,
  QUO_TOPIC_CLOCKS,
  QUO_TOPIC_GOSSIP,
  QUO_TOPIC_CONFLICTS,
  QUO_TOPIC_CAUSAL,
  QUO_TOPIC_PRACTICE,
  QUO_N_TOPIC_ICONS
} QuoTopicIcon;

/* An option that a form shows first. */
typedef struct
{
  const char *option;      /* NULL ends a table */
  const char *title;       /* untranslated; NULL for the symbol that begins the option's summary */
  const char *zero;        /* untranslated: what a duration of 0 stands for, or NULL */
  const char *at_most;     /* the option that it must not exceed, or NULL */
  const char *other_nodes; /* if it counts nodes: the option that counts further ones */
  const char *level;       /* the consistency level that replaces it unless that is "number" */
} QuoMainOption;

G_END_DECLS
