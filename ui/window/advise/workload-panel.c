/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/advise/workload-panel.h"

#include "widget/common/names.h"
#include "widget/common/parts.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define VALUES_MAX 11
/* With a scenario, each slider has this extra position, which changes nothing. */
#define AS_WRITTEN -1

typedef enum
{
  MILLISECONDS,
  SHARE,
  COUNT
} Unit;

/* Each slider steps through a short list of values. */
static const struct
{
  const char *group;  /* begins a group, or NULL */
  const char *name;   /* as quo_spectrum_load_set() knows it */
  const char *title;
  Unit unit;
  guint n_values;
  double values[VALUES_MAX];
  guint usual;        /* index of what it is at first */
} controls[] = {
  { N_ ("Network"), "round-trip", N_ ("Round trip"), MILLISECONDS, 11,
    { 1, 2, 5, 10, 20, 40, 80, 120, 160, 240, 400 }, 6 },
  { NULL, "loss", N_ ("Loss"), SHARE, 8,
    { 0, 0.001, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2 }, 0 },
  { N_ ("Cluster"), "replicas", N_ ("Replicas"), COUNT, 7, { 3, 4, 5, 6, 7, 8, 9 }, 2 },
  { NULL, "regions", N_ ("Regions"), COUNT, 9, { 1, 2, 3, 4, 5, 6, 7, 8, 9 }, 4 },
  { N_ ("Workload"), "reads", N_ ("Reads"), SHARE, 7,
    { 0, 0.25, 0.5, 0.77, 0.9, 0.95, 1 }, 3 },
  { NULL, "keys", N_ ("Keys"), COUNT, 6, { 1, 3, 12, 40, 100, 400 }, 2 },
  { N_ ("Fault"), "cut", N_ ("Partition duration"), MILLISECONDS, 6,
    { 1000, 2000, 4000, 8000, 15000, 30000 }, 2 },
};

struct _QuoWorkloadPanel
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkWidget *scales[G_N_ELEMENTS (controls)];
  GtkWidget *values[G_N_ELEMENTS (controls)];
};

static guint changed_signal;

G_DEFINE_FINAL_TYPE (QuoWorkloadPanel, quo_workload_panel, GTK_TYPE_WIDGET)

static gboolean
is_as_written (QuoWorkloadPanel *self, guint nth)
{
  return gtk_range_get_value (GTK_RANGE (self->scales[nth])) < 0;
}

static double
value_of (QuoWorkloadPanel *self, guint nth)
{
  guint index = (guint) gtk_range_get_value (GTK_RANGE (self->scales[nth]));

  return controls[nth].values[MIN (index, controls[nth].n_values - 1)];
}

static char *
format (Unit unit, double value)
{
  switch (unit)
    {
    case MILLISECONDS:
      return quo_time_format_short ((QuoTime) (value * QUO_MILLISECOND), 3);
    case SHARE:
      return g_strdup_printf ("%.3g %%", 100 * value);
    case COUNT:
    default:
      return g_strdup_printf ("%.0f", value);
    }
}

static void
show_value (QuoWorkloadPanel *self, guint nth)
{
  g_autofree char *text = is_as_written (self, nth)
                            ? g_strdup (_ ("from scenario"))
                            : format (controls[nth].unit, value_of (self, nth));

  gtk_label_set_text (GTK_LABEL (self->values[nth]), text);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->scales[nth]),
                                  GTK_ACCESSIBLE_PROPERTY_VALUE_TEXT, text, -1);
}

static void
on_value (QuoWorkloadPanel *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (controls); i++)
    show_value (self, i);
  g_signal_emit (self, changed_signal, 0);
}

static void
quo_workload_panel_dispose (GObject *object)
{
  g_clear_pointer (&QUO_WORKLOAD_PANEL (object)->box, gtk_widget_unparent);
  G_OBJECT_CLASS (quo_workload_panel_parent_class)->dispose (object);
}

static void
quo_workload_panel_class_init (QuoWorkloadPanelClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_workload_panel_dispose;
  changed_signal
    = g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL,
                    NULL, NULL, G_TYPE_NONE, 0);
  gtk_widget_class_set_layout_manager_type (widget_class, GTK_TYPE_BIN_LAYOUT);
  gtk_widget_class_set_css_name (widget_class, "loadpanel");
}

static void
quo_workload_panel_init (QuoWorkloadPanel *self)
{
  self->box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  gtk_widget_set_parent (self->box, GTK_WIDGET (self));
  for (guint i = 0; i < G_N_ELEMENTS (controls); i++)
    {
      GtkWidget *row = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8);
      GtkWidget *title = quo_label_new (_ (controls[i].title), NULL);
      GtkWidget *scale = gtk_scale_new_with_range (GTK_ORIENTATION_HORIZONTAL, 0,
                                                   controls[i].n_values - 1, 1);

      if (controls[i].group != NULL)
        quo_box_add (self->box, quo_label_new (_ (controls[i].group), "caption-heading"));
      quo_box_add (self->box, row);
      quo_box_add (row, title);
      gtk_widget_set_hexpand (title, TRUE);
      self->values[i] = quo_box_add (row, quo_label_new (NULL, "strong"));
      self->scales[i] = quo_box_add (self->box, scale);
      quo_set_name (scale, _ (controls[i].title));
      gtk_range_set_increments (GTK_RANGE (scale), 1, 1);
      gtk_range_set_round_digits (GTK_RANGE (scale), 0);
      gtk_range_set_value (GTK_RANGE (scale), controls[i].usual);
      show_value (self, i);
      g_signal_connect_swapped (scale, "value-changed", G_CALLBACK (on_value), self);
    }
}

/**
 * quo_workload_panel_new:
 *
 * Returns: (transfer floating): sliders that stand at the usual workload
 */
GtkWidget *
quo_workload_panel_new (void)
{
  return g_object_new (QUO_TYPE_WORKLOAD_PANEL, NULL);
}

/**
 * quo_workload_panel_reset:
 * @is_for_scenario: whether the sliders change a scenario; else they make the workload
 *
 * Puts all sliders where they stand at first.
 */
void
quo_workload_panel_reset (QuoWorkloadPanel *self, gboolean is_for_scenario)
{
  g_return_if_fail (QUO_IS_WORKLOAD_PANEL (self));

  for (guint i = 0; i < G_N_ELEMENTS (controls); i++)
    {
      GtkRange *range = GTK_RANGE (self->scales[i]);

      gtk_range_set_range (range, is_for_scenario ? AS_WRITTEN : 0, controls[i].n_values - 1);
      gtk_range_set_value (range, is_for_scenario ? AS_WRITTEN : (int) controls[i].usual);
    }
}

/**
 * quo_workload_panel_settings:
 *
 * Returns: (transfer full): the values of the sliders that have one, as
 *   quo_spectrum_load_set() takes them
 */
GStrv
quo_workload_panel_settings (QuoWorkloadPanel *self)
{
  g_return_val_if_fail (QUO_IS_WORKLOAD_PANEL (self), NULL);

  GStrv settings = g_new0 (char *, G_N_ELEMENTS (controls) + 1);
  char value[G_ASCII_DTOSTR_BUF_SIZE];

  for (guint i = 0, n = 0; i < G_N_ELEMENTS (controls); i++)
    if (!is_as_written (self, i))
      settings[n++] = g_strdup_printf (
        "%s=%s%s", controls[i].name, g_ascii_dtostr (value, sizeof value, value_of (self, i)),
        controls[i].unit == MILLISECONDS ? "ms" : "");
  return settings;
}

/**
 * quo_workload_panel_get:
 * @ret_load: (out): the workload that the sliders show
 */
void
quo_workload_panel_get (QuoWorkloadPanel *self, QuoSpectrumLoad *ret_load)
{
  g_return_if_fail (QUO_IS_WORKLOAD_PANEL (self));

  g_auto (GStrv) settings = quo_workload_panel_settings (self);

  quo_spectrum_load_init (ret_load);
  for (guint i = 0; settings[i] != NULL; i++)
    if (!quo_spectrum_load_set (ret_load, settings[i], NULL))
      g_warn_if_reached ();
}

/**
 * quo_workload_panel_scale:
 * @name: "round-trip", "loss", "replicas", "regions", "reads", "keys" or "cut"
 *
 * Returns: (transfer none) (nullable): the slider
 */
GtkWidget *
quo_workload_panel_scale (QuoWorkloadPanel *self, const char *name)
{
  g_return_val_if_fail (QUO_IS_WORKLOAD_PANEL (self), NULL);

  for (guint i = 0; i < G_N_ELEMENTS (controls); i++)
    if (strcmp (controls[i].name, name) == 0)
      return self->scales[i];
  return NULL;
}
