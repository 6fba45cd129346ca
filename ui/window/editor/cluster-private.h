/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "window/editor/form-section.h"

G_BEGIN_DECLS

/* The sections of the Scenario panel, each for a part of the scenario. */
GtkWidget *quo_cluster_consistency_section (QuoDocument *document);
GtkWidget *quo_cluster_options_section     (QuoDocument *document);
GtkWidget *quo_cluster_nodes_section       (QuoDocument *document);
GtkWidget *quo_cluster_regions_section     (QuoDocument *document);
GtkWidget *quo_cluster_latency_section     (QuoDocument *document);
GtkWidget *quo_cluster_network_section     (QuoDocument *document);
GtkWidget *quo_cluster_script_section      (QuoDocument *document);
GtkWidget *quo_cluster_title_section       (QuoDocument *document);

/* Sections of what there may be many of. */
typedef enum
{
  QUO_CLUSTER_LINKS,
  QUO_CLUSTER_EXPECTATIONS,
  QUO_CLUSTER_CHAOS,
  QUO_N_CLUSTER_LISTS
} QuoClusterList;

GtkWidget  *quo_cluster_list_section (QuoDocument *document, QuoClusterList list);
GMenuModel *quo_cluster_list_menu    (QuoClusterList list);

/* Each is one edit. The section explains a refusal. */
void       quo_cluster_add_node    (QuoFormSection *nodes);
void       quo_cluster_add_client  (QuoFormSection *nodes, gboolean has_workload);
void       quo_cluster_add_region  (QuoFormSection *regions);
void       quo_cluster_add_item    (QuoFormSection *list, guint kind);

/* The guarantees that the settings lack. */
GtkWidget *quo_cluster_losses_new    (QuoDocument *document);

/* @step as a step of a JSON Pointer. */
char      *quo_cluster_path          (const char *parent, const char *step);
char      *quo_cluster_link_json     (QuoScenario *scenario, guint from, guint to);
char      *quo_cluster_link_title    (QuoScenario *scenario, guint nth);
/* The signature of rows that offer the names of nodes, clients and the protocol's parts. */
char      *quo_cluster_sign_names    (QuoScenario *scenario, gconstpointer unused);

G_END_DECLS
