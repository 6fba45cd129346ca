/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cli/commands/explore/part.h"
#include "explore/orders.h"
#include "explore/search.h"

G_BEGIN_DECLS

/* The circumstances of a search, and where its result goes. */
typedef struct
{
  QuoScenario *scenario;
  const char *output; /* for the counterexample, or NULL */
  gboolean is_json;
  gboolean has_deadline; /* --time was given */
  gboolean fails_on_anomaly;
  guint n_planned;
  gboolean is_partial;    /* stopped before the planned work was done */
  gboolean is_unverified; /* joined from parts without a version */
  QuoScenario *unchanged; /* (nullable): its own anomaly is mentioned if nothing is found */
} QuoSearchReport;

/* search-anomalies.c */
void quo_search_print_anomalies (const QuoSearchResult *result, JsonBuilder *json);
void quo_search_store_anomalies (const QuoSearchResult *result, JsonBuilder *json);
gboolean quo_search_load_anomalies (const QuoJson *content, guint last, QuoSearchResult *result);

JsonNode *quo_search_part_content (const QuoSearchResult *result);
gboolean quo_search_join (GPtrArray *parts,
                          const QuoSearchPlan *plan,
                          QuoSearchResult *ret_result,
                          GError **error);
QuoExit quo_search_print (const QuoSearchReport *report, const QuoSearchResult *result);
QuoExit
quo_search_print_orders (const QuoSearchReport *report, const QuoOrdersResult *result, guint depth);

G_END_DECLS
