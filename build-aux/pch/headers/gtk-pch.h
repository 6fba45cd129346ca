/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Precompiled and included ahead of every source file that uses GTK. */
#include <gtk/gtk.h>
#include <math.h>
#include <string.h>
