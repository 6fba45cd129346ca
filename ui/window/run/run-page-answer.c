/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the canvas shows while the answer is open. */

#include "window/run/run-page-private.h"

#include "document/answer.h"

/* To be called once the page has its document. */
void
quo_run_page_init_answer (QuoRunPage *self)
{
  self->verdict = quo_verdict_bar_new (self->document);
  gtk_box_append (GTK_BOX (self->verdict_box), self->verdict);
}

/* Follows a change of @is_explaining. */
void
quo_run_page_update_answer (QuoRunPage *self)
{
  quo_verdict_bar_set_on_results (QUO_VERDICT_BAR (self->verdict), self->is_explaining);
}
