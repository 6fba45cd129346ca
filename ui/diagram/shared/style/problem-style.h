/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "answer/problems.h"
#include "scene/scene.h"

G_BEGIN_DECLS

/* Red marks only a wrong result: neither a warning nor a cause. */
static inline QuoStyle
quo_problem_style (const QuoProblem *problem)
{
  return problem->is_violation ? QUO_STYLE_BAD : QUO_STYLE_WARN;
}

G_END_DECLS
