/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Registers the protocol of core/protocol/README.md, as a line in
 * protocol_names would. */

#include "common/registry.h"
#include "protocol/protocol.h"

extern const QuoProtocol quo_mirror;

__attribute__ ((constructor)) static void
add_protocol (void)
{
  protocol_add (&quo_mirror);
}
