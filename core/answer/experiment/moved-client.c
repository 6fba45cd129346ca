/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/experiment/moved-client.h"

#include "base/each.h"
#include "base/gettext.h"
#include "contract/meaning.h"
#include "run/index.h"
#include "trace/scan.h"

static guint
site_of (QuoRun *run, const QuoTraceCall *call)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));
  guint node = quo_trace_server (quo_run_trace (run), call);
  gboolean has_regions
    = quo_semantics_of (config->declaration)->has_data_centres && config->network.n_regions > 0;

  return has_regions ? config->network.region_of[node] : node;
}

/* Finds the latest operation before @later that its client did at another site. */
static gboolean
find_earlier_site (QuoRun *run, const QuoTraceCall *later, QuoTraceCall *ret_earlier)
{
  gboolean is_found = FALSE;

  quo_each_call (call, quo_run_trace (run), 0)
    {
      if (call.call >= later->call)
        break;

      gboolean is_served = call.client == later->client && call.status == QUO_STATUS_OK
                           && quo_trace_server (quo_run_trace (run), &call) != call.client;

      if (is_served && site_of (run, &call) != site_of (run, later))
        {
          *ret_earlier = call;
          is_found = TRUE;
        }
    }
  return is_found;
}

static gboolean
has_other_site (QuoRun *run, const QuoFinding *finding, guint client, guint site)
{
  QuoTraceCall call;

  quo_each (const guint32, event, finding->evidence)
    if (quo_trace_call (quo_run_index (run), *event, &call) && call.client == client
        && call.status == QUO_STATUS_OK && site_of (run, &call) != site)
      return TRUE;
  return FALSE;
}

/* A causal protocol orders only what one site has seen. Returns a sentence if a client has
 * operations at two sites in @violation, or else NULL. */
char *
quo_run_describe_moved_client (QuoRun *run, const QuoFinding *violation)
{
  const QuoSemantics *semantics = quo_semantics_of (quo_trace_declaration (quo_run_trace (run)));
  QuoTraceCall later, earlier;
  char buffers[3][32];

  if (!semantics->is_causal || violation->kind != &quo_kind_model)
    return NULL;
  for (guint i = violation->evidence->len + 1; i-- > 0;)
    {
      guint32 event = i < violation->evidence->len ? g_array_index (violation->evidence, guint32, i)
                                                   : violation->event;
      gboolean has_moved = event != QUO_NO_EVENT
                           && quo_trace_call (quo_run_index (run), event, &later)
                           && later.status == QUO_STATUS_OK
                           && has_other_site (run, violation, later.client, site_of (run, &later))
                           && find_earlier_site (run, &later, &earlier);

      if (!has_moved)
        continue;
      return g_strdup_printf (
        semantics->has_data_centres
          ? _ ("%s changed data centre, from that of %s to that of %s, but causality is kept only "
               "for a client that stays with one")
          : _ (
            "%s moved from %s to %s, but causality is kept only for a client that stays with one "
            "node"),
        quo_trace_label (quo_run_trace (run), later.client, buffers[0]),
        quo_trace_label (quo_run_trace (run), quo_trace_server (quo_run_trace (run), &earlier),
                         buffers[1]),
        quo_trace_label (quo_run_trace (run), quo_trace_server (quo_run_trace (run), &later),
                         buffers[2]));
    }
  return NULL;
}
