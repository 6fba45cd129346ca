/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The script's actions in the order of their times, as rows that select them. */

#include "window/editor/cluster-private.h"

#include "document/preview.h"
#include "scenario/action-sentence.h"
#include "widget/common/parts.h"
#include "window/common/sidebar-parts.h"
#include "json/members.h"

#include <glib/gi18n-lib.h>

#define ROWS_MAX 10

static int
compare_times (gconstpointer a, gconstpointer b, gpointer scenario)
{
  QuoTime first = quo_scenario_action_time (scenario, *(const guint *) a);
  QuoTime second = quo_scenario_action_time (scenario, *(const guint *) b);

  return (first > second) - (first < second);
}

static void
on_clicked (GtkWidget *row)
{
  QuoScenario *scenario = quo_form_section_scenario (quo_form_section_of (row));
  guint nth = quo_get_index (row);

  if (nth >= quo_scenario_n_actions (scenario))
    return;
  gtk_widget_activate_action (row, "win.seek", "x", quo_scenario_action_time (scenario, nth));
  quo_document_show_future (quo_form_section_document (quo_form_section_of (row)));
  gtk_widget_activate_action (row, "win.select", "t", quo_thing_id (QUO_THING_ACTION, nth));
}

/* The times at which a row's action is the last one so far. */
typedef struct
{
  QuoTime from, to;
} ScriptRowSpan;

static void
mark_if_current (GtkWidget *row)
{
  const ScriptRowSpan *span = g_object_get_data (G_OBJECT (row), "quo-span");

  if (!gtk_widget_get_mapped (row))
    return;

  QuoTime now = quo_document_time (quo_form_section_document (quo_form_section_of (row)));
  gboolean is_current = span->from <= now && now < span->to;

  if (is_current != gtk_widget_has_css_class (row, "now"))
    quo_set_css_class (row, "now", is_current);
}

static void
add_action (QuoFormSection *self, guint place, gconstpointer data)
{
  const guint *order = data;
  QuoScenario *scenario = quo_form_section_scenario (self);
  guint nth = order[place];
  ScriptRowSpan span = { quo_scenario_action_time (scenario, nth), QUO_TIME_NEVER };
  gboolean is_off = quo_scenario_action_is_off (scenario, nth);
  g_autofree char *text = quo_scenario_action_sentence (scenario, nth);
  g_autofree char *when = quo_time_format_rounded (span.from);
  GtkWidget *row = quo_sidebar_row_new (text, is_off ? _ ("disabled") : when, NULL);

  if (place + 1 < quo_scenario_n_actions (scenario))
    span.to = quo_scenario_action_time (scenario, order[place + 1]);
  g_object_set_data_full (G_OBJECT (row), "quo-span", g_memdup2 (&span, sizeof span), g_free);
  g_signal_connect (row, "map", G_CALLBACK (mark_if_current), NULL);
  g_signal_connect_object (quo_form_section_document (self), "notify::time",
                           G_CALLBACK (mark_if_current), row, G_CONNECT_SWAPPED);
  quo_set_css_class (row, "disabled-action", is_off);
  quo_set_index (row, nth);
  gtk_widget_set_tooltip_text (row, text);
  g_signal_connect (row, "clicked", G_CALLBACK (on_clicked), NULL);
  quo_form_section_add (self, row);
}

static char *
sign (QuoScenario *scenario, gconstpointer data)
{
  const QuoJson *script = quo_json_get (quo_scenario_json (scenario), "script");

  /* The seed decides the actions' random times. */
  return g_strdup_printf ("%s %" G_GUINT64_FORMAT " %" G_GUINT64_FORMAT " %d",
                          quo_scenario_protocol (scenario)->declaration.id,
                          quo_scenario_seed (scenario), script != NULL ? quo_json_hash (script) : 0,
                          quo_scenario_has_chaos (scenario));
}

static void
fill (QuoFormSection *self, gconstpointer data)
{
  QuoScenario *scenario = quo_form_section_scenario (self);
  guint n = quo_scenario_n_actions (scenario);
  g_autoptr (GArray) order = g_array_sized_new (FALSE, FALSE, sizeof (guint), n);

  for (guint i = 0; i < n; i++)
    g_array_append_val (order, i);
  g_array_sort_with_data (order, compare_times, scenario);
  quo_form_section_add_page (self, n, ROWS_MAX, add_action, order->data);
  if (n == 0 && !quo_scenario_has_chaos (scenario))
    quo_form_section_add (self, quo_paragraph_new (_ ("The script has no actions."), "form-note"));
}

/* A long script opens at the last action so far. */
static void
turn_to_now (QuoFormSection *self)
{
  QuoScenario *scenario = quo_form_section_scenario (self);
  QuoTime now = quo_document_time (quo_form_section_document (self));
  guint n_past = 0;

  for (guint i = 0; scenario != NULL && i < quo_scenario_n_actions (scenario); i++)
    n_past += quo_scenario_action_time (scenario, i) <= now ? 1 : 0;
  quo_form_section_turn_to (self, (MAX (n_past, 1) - 1) / ROWS_MAX * ROWS_MAX);
}

GtkWidget *
quo_cluster_script_section (QuoDocument *document)
{
  GtkWidget *self
    = quo_form_section_new (document, &(QuoSectionSpec){ "script", N_ ("Script"), sign, fill });

  g_signal_connect (self, "map", G_CALLBACK (turn_to_now), NULL);
  return self;
}
