/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Takes turns with the page's engine, as its JavaScript does. */

#include "engine.h"

#include <json-glib/json-glib.h>

typedef struct
{
  QuoWebEngine *engine;
  JsonObject *parts; /* as the latest updates have left them */
} Browser;

Browser *browser_new (const char *fragment);
void browser_free (Browser *self);
/* @format makes one command, in which "`" stands for a quotation mark. */
void browser_send (Browser *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
void browser_activate (Browser *self, const char *id, const char *value);
/* Returns NULL unless the part is a string. */
const char *browser_part (Browser *self, const char *name);
/* Returns NULL if @region is empty. */
JsonArray *browser_controls (Browser *self, const char *region);
/* Joins the labels in @region with "|". */
char *browser_read (Browser *self, const char *region);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Browser, browser_free)
