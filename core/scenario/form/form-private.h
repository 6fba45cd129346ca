/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "contract/declaration.h"
#include "json/json.h"
#include "scenario/form.h"

#include <json-glib/json-glib.h>

G_BEGIN_DECLS

/* The form of a declared id, for use at file scope. */
#define QUO_FORM_KEYWORD(set)                                                 \
  (&(const QuoForm) {                                                         \
    .kind = QUO_FORM_STRING, .id = "name", .n_min = 1, .n_max = 1000,         \
    .expected = "a name in quotation marks", .keywords = QUO_KEYWORDS_##set })

extern const QuoForm quo_form_text;
extern const QuoForm quo_form_name;
extern const QuoForm quo_form_names;
extern const QuoForm quo_form_bool;
extern const QuoForm quo_form_fraction;
extern const QuoForm quo_form_count;
extern const QuoForm quo_form_ordinal;
extern const QuoForm quo_form_time;
extern const QuoForm quo_form_duration;
extern const QuoForm quo_form_offset;
extern const QuoForm quo_form_rate;
extern const QuoForm quo_form_value;
extern const QuoForm quo_form_position;
extern const QuoForm quo_form_distribution;

extern const QuoForm quo_form_retry;
extern const QuoForm quo_form_services;
extern const QuoForm quo_form_capacity;
extern const QuoForm quo_form_clients;
extern const QuoForm quo_form_preset;
extern const QuoForm quo_form_experiment;
extern const QuoForm quo_form_script;
extern const QuoForm quo_form_increment;
extern const QuoForm quo_form_selectors;
extern const QuoForm quo_form_chaos;
extern const QuoForm quo_form_story;
extern const QuoForm quo_form_hidden_steps;
extern const QuoForm quo_form_written_for;
extern const QuoForm quo_form_figures;
extern const QuoForm quo_form_expect;
extern const QuoForm quo_form_count_of;
extern const QuoForm quo_form_ask;
extern const QuoForm quo_form_task;
extern const QuoForm quo_form_look_at;
extern const QuoForm quo_form_focus;
extern const QuoForm quo_form_rule;
extern const QuoForm quo_form_parts;
extern const QuoForm quo_form_lesson;
extern const QuoForm quo_form_setting;
extern const QuoForm quo_form_setting_scalar;
extern const QuoForm quo_form_settings;
extern const QuoForm quo_form_course;

const QuoVariant *quo_form_variant (const QuoForm *form,
                                    const QuoJson *object);

/* keywords.c */
int         quo_keyword_index    (gconstpointer         table,
                                  gsize                 width,
                                  const char           *text);
const char *quo_keyword_in_table (gconstpointer         table,
                                  gsize                 width,
                                  const char           *text);
const char *quo_keyword_find     (const QuoDeclaration *declaration,
                                  QuoKeywords           keywords,
                                  const char           *text);

#define QUO_KEYWORD_IN(table, text) quo_keyword_in_table ((table), sizeof *(table), (text))

/* schema-case.c */
void quo_schema_ignore_case (JsonObject *schema,
                             const char *pointer);

G_END_DECLS
