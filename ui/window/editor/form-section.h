/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The rows of a part of a form. They are made when they first show, and anew only when other
 * things stand there. A field that is typed into keeps the focus. */

#include "presenter/form-choices.h"
#include "window/editor/form-field.h"

G_BEGIN_DECLS

#define QUO_TYPE_FORM_SECTION (quo_form_section_get_type ())
G_DECLARE_FINAL_TYPE (QuoFormSection, quo_form_section, QUO, FORM_SECTION, GtkWidget)

typedef struct
{
  const char *id;    /* by which win.edit-part finds it, or NULL */
  const char *title; /* its accessible name, to be translated */
  /* (transfer full): what the rows depend on, but for the values in them. May be NULL. */
  char *(*sign) (QuoScenario *scenario, gconstpointer data);
  void (*fill) (QuoFormSection *self, gconstpointer data);
  gconstpointer data;
  /* (transfer full): @scenario with the item that the fields edit, which the file may not list
   * yet. May be NULL. */
  QuoScenario *(*prepare) (QuoScenario *scenario, gconstpointer data, GError **error);
} QuoSectionSpec;

typedef void (*QuoFormRowFunc) (QuoFormSection *section, guint nth, gconstpointer data);
typedef void (*QuoFormUpdate) (GtkWidget *widget, QuoDocument *document);

GtkWidget *quo_form_section_new (QuoDocument *document, const QuoSectionSpec *spec);
const char *quo_form_section_id (QuoFormSection *self);
QuoDocument *quo_form_section_document (QuoFormSection *self);
QuoScenario *quo_form_section_scenario (QuoFormSection *self);
QuoFormSection *quo_form_section_of (GtkWidget *widget);
void quo_form_section_update (QuoFormSection *self);
void quo_form_section_turn_to (QuoFormSection *self, guint nth);
gboolean
quo_form_section_edit (QuoFormSection *self, QuoScenario *next, GError *error, const char *name);

/* For the function that fills a section. */
GtkWidget *quo_form_section_add (QuoFormSection *self, GtkWidget *row);
void quo_form_section_add_field (QuoFormSection *self, const QuoEntrySpec *spec);
void quo_form_section_add_key (QuoFormSection *self, const char *path, const char *title);
void quo_form_section_add_keys (QuoFormSection *self, const char *path, const char *const *hidden);
GtkWidget *quo_form_section_add_button (QuoFormSection *self, const char *label, GCallback clicked);
void quo_form_section_add_folded (QuoFormSection *self, const QuoSectionSpec *spec);
void quo_form_section_add_page (QuoFormSection *self, guint n, guint n_per_page,
                                QuoFormRowFunc add_row, gconstpointer data);

QuoScenario *quo_form_prepare (GtkWidget *field, QuoDocument *document, GError **error);
void quo_form_follow (GtkWidget *widget, QuoDocument *document, QuoFormUpdate update);
GtkWidget *quo_form_icon_button (const char *icon, const char *name);

G_END_DECLS
