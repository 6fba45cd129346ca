/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The keys of "touch-ups". Names are not checked here: a touch-up may outlive what it names. */

#include "scenario/touch-ups.h"

#include "base/gettext.h"
#include "scenario/form/form-private.h"

#define OPT QUO_KEY_OPTIONAL
#define REQ QUO_KEY_REQUIRED

static const QuoKey event_keys[] = {
  { "type", &quo_form_name, OPT,
    N_ ("type of the event, such as “deliver”, “invoke” or “crash” (default: “send”)") },
  { "kind", &quo_form_name, OPT, N_ ("its message type, operation or timer (default: any)") },
  { "from", &quo_form_name, OPT, N_ ("sender of the message (default: any)") },
  { "to", &quo_form_name, OPT, N_ ("receiver of the message (default: any)") },
  { "node", &quo_form_name, OPT, N_ ("node or client at which that event occurs") },
  { "at", &quo_form_time, OPT, N_ ("exact time of the event (default: any)") },
  { "origin", &quo_form_origin, OPT, N_ ("chain of causes that identifies the event") },
  { "nth", &quo_form_ordinal, OPT, N_ ("which of the matching events (default: the only one)") },
  { "of", &quo_form_ordinal, OPT, N_ ("how many events must match") },
  { NULL },
};
static const QuoForm event_form = {
  .kind = QUO_FORM_OBJECT,
  .id = "touched-event",
  .keys = event_keys,
  .expected = N_ ("an object with “kind”, “from”, “to” and “nth”"),
};
static const QuoForm distance_form = {
  .kind = QUO_FORM_NUMBER,
  .min = -QUO_TOUCH_UP_OFFSET_MAX,
  .max = QUO_TOUCH_UP_OFFSET_MAX,
  .expected = N_ ("a number of pixels from -10000 to 10000"),
};
static const QuoForm offset_form = {
  .kind = QUO_FORM_ARRAY,
  .item = &distance_form,
  .n_min = 2,
  .n_max = 2,
  .expected = N_ ("an array of two distances, x and y"),
};
static const QuoForm words_form = {
  .kind = QUO_FORM_STRING,
  .n_min = 1,
  .n_max = QUO_TOUCH_UP_TEXT_MAX,
  .expected = N_ ("a text of 1 to 1000 characters"),
};

/* clang-format off */
#define MARK      { "mark", &quo_form_name, REQ, N_ ("kind of mark to change") }
#define EVENT(is) { "event", &event_form, is, N_ ("event at which the mark begins") }
#define LANE      { "lane", &quo_form_name, REQ, N_ ("node or client that has the mark") }
#define EMPHASIZE { "emphasize", &quo_form_bool, OPT, N_ ("whether the mark is heavy or filled") }
#define HIDE      { "hide", &quo_form_bool, OPT, N_ ("whether to leave the mark out") }
#define NOTE      { "note", &words_form, OPT, N_ ("text of a note that points at the mark") }
#define WORDING   { "text", &words_form, OPT, N_ ("text to print instead") }
#define OFFSET    { "offset", &offset_form, OPT, N_ ("position of the note relative to its mark") }
#define CHANGES   EMPHASIZE, HIDE, NOTE, OFFSET
#define KEYS(...) (const QuoKey[]){ MARK, __VA_ARGS__, { NULL } }

static const QuoVariant variants[QUO_N_TOUCH_KINDS + 1] = {
  [QUO_TOUCH_EVENT] = {
    "event", KEYS (EVENT (REQ), CHANGES),
    .summary = N_ ("a message, an operation, a network fault or another event") },
  [QUO_TOUCH_VALUE] = {
    "value",
    KEYS (LANE, { "key", &quo_form_name, OPT, N_ ("key of the value (default: any)") },
          EVENT (OPT), CHANGES),
    .summary = N_ ("a stored value; without “event”, the starting value") },
  [QUO_TOUCH_STATE] = {
    "state", KEYS (LANE, EVENT (OPT), CHANGES),
    .summary = N_ ("a role or an outage; without “event”, the first one") },
  [QUO_TOUCH_INTERVAL] = {
    "interval",
    KEYS ({ "lane", &quo_form_name, OPT, N_ ("node or client that has the mark") },
          EVENT (REQ), CHANGES),
    .summary = N_ ("the time with a stale value, or without a leader") },
  [QUO_TOUCH_LANE] = { "lane", KEYS (LANE, CHANGES), .summary = N_ ("a whole lane") },
  [QUO_TOUCH_MESSAGES] = {
    "messages",
    KEYS ({ "name", &quo_form_name, REQ, N_ ("printed name, in English") }, EMPHASIZE, HIDE),
    .summary = N_ ("all messages with one name") },
  [QUO_TOUCH_REASON] = {
    "reason", KEYS (LANE, EVENT (REQ), HIDE, WORDING, OFFSET), .summary = N_ ("a generated note") },
  [QUO_TOUCH_HEADING] = {
    "heading",
    KEYS ({ "caption", &quo_form_text, QUO_KEY_ONE_OF, N_ ("text of its narration step") },
          EVENT (QUO_KEY_ONE_OF), HIDE, WORDING),
    .summary = N_ ("the heading of a narration step or a phase") },
  [QUO_TOUCH_TITLE] = { "title", KEYS (HIDE, WORDING), .summary = N_ ("the title") },
  [QUO_TOUCH_SUBTITLE] = {
    "subtitle", KEYS (HIDE, WORDING), .summary = N_ ("sentence below the title") },
};
/* clang-format on */

const QuoForm quo_form_touch_up = {
  .kind = QUO_FORM_VARIANT,
  .id = "touch-up",
  .variants = variants,
  .tag = "mark",
  .expected = N_ ("a touch-up with “mark”"),
};
const QuoForm quo_form_touch_ups = {
  .kind = QUO_FORM_ARRAY,
  .item = &quo_form_touch_up,
  .n_max = 1000,
  .expected = N_ ("an array of touch-ups"),
};
