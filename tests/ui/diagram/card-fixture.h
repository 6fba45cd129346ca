/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads the cards in a scene of the network view. */

#include "diagram/diagram.h"

#define SEATS_MAX 17

QuoBox find_seat (QuoScene *scene, guint who);
void assert_tidy (QuoScene *scene, guint n_nodes);
gboolean card_has_text (QuoScene *scene, guint node, const char *text);
