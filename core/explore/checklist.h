/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a sweep or search tests and what it skips, for reports. */

#include <glib.h>

G_BEGIN_DECLS

typedef enum
{
  QUO_CHECKLIST_INVARIANTS, /* ids of the enabled invariants, whether exercised or not */
  QUO_CHECKLIST_TESTED,     /* the other tested expectations */
  QUO_CHECKLIST_FACTS,      /* skipped: facts about one seed */
  QUO_CHECKLIST_SKIPPED,    /* skipped: not a goal of this search */
  QUO_CHECKLIST_UNTESTED,   /* models that no interleaving decided */
  QUO_CHECKLIST_WAIVED,     /* ids of the invariants that the scenario does not guarantee */
  QUO_CHECKLIST_DISABLED,   /* why invariants that the scenario expects are not checked */
  QUO_N_CHECKLIST_GROUPS
} QuoChecklistGroup;

typedef struct
{
  GQueue groups[QUO_N_CHECKLIST_GROUPS]; /* of strings, without duplicates */
} QuoChecklist;

void quo_checklist_add (QuoChecklist *self, QuoChecklistGroup group, const char *text);
void quo_checklist_describe (const QuoChecklist *self, GStrvBuilder *lines);
void quo_checklist_summarize (const QuoChecklist *self, gboolean lists_all, GStrvBuilder *lines);
void quo_checklist_add_for_display (QuoChecklist *self, const QuoChecklist *other);
void quo_checklist_clear (QuoChecklist *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoChecklist, quo_checklist_clear)

G_END_DECLS
