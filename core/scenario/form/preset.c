/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The form of "preset", which relates a scenario to a real database. */

#include "scenario/form/form-private.h"

#include "base/gettext.h"

static const QuoForm code_form = {
  .kind = QUO_FORM_STRING,
  .n_min = 1,
  .n_max = 1000,
  .expected = N_ ("a quoted string"),
};
static const QuoForm real_form = {
  .kind = QUO_FORM_MAP,
  .item = &code_form,
  .expected = N_ ("an object of database settings"),
};
static const QuoForm sentences_form = {
  .kind = QUO_FORM_ARRAY,
  .item = &quo_form_text,
  .n_min = 1,
  .n_max = 100,
  .expected = N_ ("an array of sentences"),
};
static const QuoKey setting_keys[] = {
  { "name", &code_form, QUO_KEY_REQUIRED,
    N_ ("name of the setting in the vendor's "
        "documentation") },
  { "equivalent", &code_form, QUO_KEY_REQUIRED, N_ ("the scenario keys that model the setting") },
  { "setting", &code_form, QUO_KEY_OPTIONAL,
    N_ ("row of the cluster form that offers this entry") },
  { "value", &code_form, QUO_KEY_OPTIONAL,
    N_ ("value that the entry adds to its row (default: the row edits the equivalent option)") },
  { "summary", &quo_form_text, QUO_KEY_OPTIONAL, N_ ("effect of the value, in one line") },
  { "guarantees", &sentences_form, QUO_KEY_OPTIONAL,
    N_ ("what the value guarantees; an edit names those that the new value lacks") },
  { "real", &real_form, QUO_KEY_OPTIONAL,
    N_ ("changes to the settings of “experiment” when the value is chosen") },
  { NULL },
};
static const QuoForm setting_form = {
  .kind = QUO_FORM_OBJECT,
  .id = "setting",
  .keys = setting_keys,
  .expected = N_ ("an object with “name” and “equivalent”"),
};
static const QuoForm settings_form = {
  .kind = QUO_FORM_ARRAY,
  .item = &setting_form,
  .n_min = 1,
  .n_max = 100,
  .expected = N_ ("an array of database settings"),
};
static const QuoKey preset_keys[] = {
  { "database", &code_form, QUO_KEY_OPTIONAL, N_ ("name of the database") },
  { "settings", &settings_form, QUO_KEY_REQUIRED,
    N_ ("the database's settings and their equivalents") },
  { "not-modelled", &sentences_form, QUO_KEY_REQUIRED,
    N_ ("behaviour of the database that the scenario does not model") },
  { NULL },
};
const QuoForm quo_form_preset = {
  .kind = QUO_FORM_OBJECT,
  .id = "preset",
  .keys = preset_keys,
  .expected = N_ ("an object with “settings” and “not-modelled”"),
};
