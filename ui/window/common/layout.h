/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Investigate or Learn. */
typedef enum
{
  QUO_LAYOUT_SCENARIO,
  QUO_LAYOUT_LEARN,
  QUO_N_LAYOUTS
} QuoLayout;
