/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Precompiled and included ahead of every source file that does not use GTK. */
#include <gio/gio.h>
#include <math.h>
#include <string.h>
