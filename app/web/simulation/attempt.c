/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The bar of an exercise with a goal. It takes the place of the verdict. */

#include "simulation/parts.h"

#include "canvas/menus/thing-menu.h"
#include "document/preview.h"
#include "presenter/attempt-text.h"
#include "presenter/playback-text.h"

#include <glib/gi18n-lib.h>

static gboolean
may_play (gpointer screen)
{
  return ((QuoWebRun *) screen)->stage->animates;
}

static QuoAttemptText
make_text (QuoWebRun *self)
{
  return quo_attempt_text_new (quo_attempt_state_content (self->attempt),
                               quo_document_original_run (self->document), self->stage->has_finger);
}

static void
on_changed (QuoWebRun *self)
{
  g_auto (QuoAttemptText) text = make_text (self);

  quo_web_say (self->stage->update, text.speech);
}

/* To be called once the document has a scenario with a task. */
void
quo_web_attempt_open (QuoWebRun *self)
{
  self->attempt = quo_attempt_state_new (self->document, self->player, may_play, self);
  g_signal_connect_swapped (self->attempt, "changed", G_CALLBACK (on_changed), self);
  quo_player_set_pace (self->player, quo_attempt_state_pace, self->attempt);
  quo_attempt_state_set_active (self->attempt, TRUE);
}

static void
on_button (gpointer screen, GVariant *target, const char *unused)
{
  static const struct
  {
    const char *id;
    void (*press) (QuoAttemptState *state);
  } buttons[] = {
    { "hint", quo_attempt_state_show_hint },   { "solution", quo_attempt_state_show_solution },
    { "previous", quo_attempt_state_go_back }, { "next", quo_attempt_state_go_on },
    { "retry", quo_attempt_state_retry },
  };
  QuoWebRun *self = screen;

  for (guint i = 0; self->attempt != NULL && i < G_N_ELEMENTS (buttons); i++)
    if (g_str_equal (buttons[i].id, g_variant_get_string (target, NULL)))
      buttons[i].press (self->attempt);
}

const QuoWebAction quo_web_attempt_actions[] = {
  { "attempt.press", "s", on_button },
  { NULL },
};

/* Each bold span becomes a text of its own, which its look identifies. With @breaks, the first begins
 * a line. */
static void
add_sentences (QuoWebUpdate *update, const char *look, gboolean breaks, const char *markup)
{
  g_auto (GStrv) spans = g_regex_split_simple ("</?b>", markup, 0, 0);
  const char *start = breaks ? " moment" : " remarks";

  for (guint i = 0; spans[i] != NULL; i++)
    {
      g_autofree char *text = quo_markup_to_text (spans[i]);
      g_autofree char *looks
        = g_strdup_printf ("%s%s%s nth-%u", look, start, i % 2 == 1 ? " strong" : "", i);

      if (*text == '\0')
        continue;
      quo_web_add_text (update, "sentences", looks, text);
      start = "";
    }
}

/* @label has a mnemonic. */
static QuoJson *
add_button (QuoWebUpdate *update, const char *id, const char *label)
{
  g_autofree char *action = g_strconcat ("attempt.press::", id, NULL);
  g_autofree char *text = quo_label_without_mnemonic (label);

  return quo_web_add_button (update, "offers", action, text);
}

/* The page has no next lesson to lead to, so it offers to try again whenever the user has acted. */
static void
write_buttons (QuoWebUpdate *update, const QuoAttemptContent *content)
{
  gboolean goes_on = content->move == QUO_ATTEMPT_NEXT || content->move == QUO_ATTEMPT_SKIP;

  if (content->offers_hint)
    add_button (update, "hint", _ ("_Hint"));
  if (content->offers_solution)
    add_button (update, "solution", _ ("Show a _Solution"));
  if (content->has_acted || (!goes_on && !content->is_dragged))
    add_button (update, "retry", quo_attempt_move_label (QUO_ATTEMPT_RETRY, content->has_acted));
  if (content->is_dragged || content->is_judged)
    return;

  QuoJson *previous = add_button (update, "previous", _ ("_Previous"));

  quo_json_add_text (previous, "look", "symbol back");
  quo_web_control_set (previous, "disabled", content->is_at_start);
  if (goes_on)
    quo_json_add_text (add_button (update, "next",
                                   quo_attempt_move_label (content->move, content->has_acted)),
                       "look", "main");
}

void
quo_web_attempt_write (QuoWebRun *self)
{
  QuoWebUpdate *update = self->stage->update;
  const QuoAttemptContent *content = quo_attempt_state_content (self->attempt);

  if (content == NULL)
    return;

  g_auto (QuoAttemptText) text = make_text (self);

  if (content->is_judged)
    quo_web_set_part (update, "tone",
                      quo_json_new_string (content->is_solved ? "holds" : "undecided"));
  quo_web_add_text (update, "sentences", "headline", quo_scenario_task (content->exercise)->text);
  if (*text.faults != '\0')
    quo_web_add_text (update, "sentences", "remarks count faults", text.faults);
  add_sentences (update, "count", TRUE, text.position);
  add_sentences (update, content->is_solved ? "status solved" : "status", *text.position == '\0',
                 text.status);
  add_sentences (update, "because", FALSE, text.because);
  /* The verdict takes the room of the gestures. */
  if (text.is_help_requested || !content->is_judged)
    add_sentences (update, text.is_help_requested ? "help" : "gestures", TRUE, text.help);
  write_buttons (update, content);
}
