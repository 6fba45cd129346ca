/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One of the three facts of a document's answer, with its mark. It follows the document. */

#include "presenter/verdict-text.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

GtkWidget *quo_fact_label_new (QuoDocument *document, QuoAnswerAspect aspect);

/* The texts last until the document notifies "answer". They are NULL if there is no such fact. */
typedef struct
{
  const char *sign;
  const char *tone; /* a CSS class */
  const char *title;
  const char *text;
  const char *brief;
} QuoShownFact;

QuoShownFact quo_shown_fact (QuoDocument *document, QuoAnswerAspect aspect);

G_END_DECLS
