/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Meson precompiles a header only for a target that has a source file. */
#include "headers/gtk-pch.h"
