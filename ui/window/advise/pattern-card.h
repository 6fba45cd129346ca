/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The name of a pattern, which opens with its definition and characteristics. */

#include "advise/spectrum.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

/* What was measured of a pattern, in words. */
typedef struct
{
  char       *figures[QUO_N_COSTS]; /* each with its interval */
  char       *violations[QUO_SPECTRUM_N_MODELS];
  QuoMatch    matches[QUO_N_TEXTBOOK];
  const char *why[QUO_N_TEXTBOOK]; /* to be translated, or NULL */
} QuoPatternFacts;

void       quo_pattern_facts_read (QuoPatternFacts       *self,
                                   QuoSpectrum           *spectrum,
                                   QuoPattern             pattern);
void       quo_pattern_facts_clear (QuoPatternFacts      *self);

#define QUO_TYPE_PATTERN_CARD (quo_pattern_card_get_type ())
G_DECLARE_FINAL_TYPE (QuoPatternCard, quo_pattern_card, QUO, PATTERN_CARD, GtkWidget)

/* Signal: "open-run". */

GtkWidget *quo_pattern_card_new   (QuoPattern             pattern);
void       quo_pattern_card_show  (QuoPatternCard        *self,
                                   const QuoPatternFacts *facts,
                                   QuoScenario           *scenario,
                                   const char            *problem);

G_END_DECLS
