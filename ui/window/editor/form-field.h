/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One value of the open scenario, with its name, its help and its range. What is typed is
 * judged at once, and each change is one step of the document's history. */

#include "document/document.h"
#include "presenter/form-words.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_FORM_FIELD (quo_form_field_get_type ())
G_DECLARE_FINAL_TYPE (QuoFormField, quo_form_field, QUO, FORM_FIELD, GtkWidget)

/* (transfer full): @scenario with @text in the place of what the field shows. */
typedef QuoScenario *(*QuoFieldEdit) (QuoScenario  *scenario,
                                      const char   *path,
                                      const char   *text,
                                      GError      **error);
/* (transfer full) (nullable): what the field shows. */
typedef char        *(*QuoFieldRead) (QuoScenario  *scenario,
                                      const char   *path);

/* (transfer full) (nullable): the translated effect of @value, which is NULL if the field has none. */
typedef char        *(*QuoFieldExplain) (QuoScenario *scenario,
                                         const char  *path,
                                         const char  *value);

typedef struct
{
  const char          *path;    /* of the value, a JSON Pointer */
  const char          *title;
  const char          *help;    /* or NULL */
  const QuoForm       *form;    /* what may stand there, or NULL */
  const QuoOptionSpec *option;  /* the same for an option of the protocol, or NULL */
  const char * const  *choices; /* to choose from, or NULL; anything else can be typed */
  const char * const  *titles;  /* of the values of an enum, or NULL: their names */
  const char          *initial; /* what holds without a value, or NULL */
  QuoFieldEdit         edit;    /* or NULL */
  QuoFieldRead         read;    /* or NULL */
  QuoFieldExplain      explain; /* replaces the help; or NULL */
  const char          *hint;    /* in the place of a time of 0, or NULL */
  const char          *label;   /* shown in the place of a long title, or NULL */
  const char          *tooltip; /* of the title, or NULL */
  gboolean             is_brief; /* has its help only as a tooltip */
  gboolean             is_wide; /* stands below its title, and shows few values side by side */
  const char          *unit;    /* if neither @form nor @option gives it; see field-units.h */
  int                  width;   /* of the editor, px; 0: as usual */
} QuoEntrySpec;

GtkWidget  *quo_form_field_new   (QuoDocument        *document,
                                  const QuoEntrySpec *spec);
const char *quo_form_field_path  (QuoFormField       *self);
gboolean    quo_form_field_enter (QuoFormField       *self,
                                  const char         *text);

GtkWidget *quo_form_entry_new (const char *const *choices);

G_END_DECLS
