/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "protocol/protocol.h"

#define QUO_PROTOCOLS_MAX 64

/* The built-in protocols come first. The list ends with NULL. */
extern const QuoProtocol *quo_registry[QUO_PROTOCOLS_MAX + 1];
