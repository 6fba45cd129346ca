/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The way through the guide as a picture, for a design document. */

#include "advise/guide.h"
#include "scene/scene.h"

G_BEGIN_DECLS

/* Ids of what can be pointed at: an answer to a question, and an end. */
#define QUO_GUIDE_PATH_ANSWER_ID(question, answer) \
  ((G_GUINT64_CONSTANT (1) << 32) | (guint64) (question) << 8 | (answer))
#define QUO_GUIDE_PATH_END_ID(end) ((G_GUINT64_CONSTANT (2) << 32) | (guint64) (end))

void quo_guide_path_draw (const QuoAnswers *answers,
                          QuoScene         *scene);

G_END_DECLS
