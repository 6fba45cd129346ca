/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "common/generated.h"

void regression_add (const char *path, const char *name, GeneratedProperty holds);
