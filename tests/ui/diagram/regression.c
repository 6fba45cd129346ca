/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Generated scenarios that are kept as files, because a new option changes what a seed generates. */

#include "regression.h"

typedef struct
{
  const char *name;
  GeneratedProperty holds;
} Regression;

static void
check_file (gconstpointer data)
{
  const Regression *self = data;
  g_autofree char *file = g_strconcat (self->name, ".quorate.json", NULL);
  g_autofree char *path = g_test_build_filename (G_TEST_DIST, "ui/diagram/figures", file, NULL);
  g_autofree char *text = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
  self->holds (0, text);
}

/* Adds the case @path for figures/NAME.quorate.json. @name must be static. */
void
regression_add (const char *path, const char *name, GeneratedProperty holds)
{
  Regression self = { name, holds };

  g_test_add_data_func_full (path, g_memdup2 (&self, sizeof self), check_file, g_free);
}
