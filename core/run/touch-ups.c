/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/touch-ups.h"

#include "base/gettext.h"
#include "find/names.h"
#include "run/event-selector.h"
#include "json/members.h"

/* The key that stores QuoMarkRef.name. */
static const char *const name_keys[QUO_N_TOUCH_KINDS]
  = { [QUO_TOUCH_VALUE] = "key", [QUO_TOUCH_MESSAGES] = "name", [QUO_TOUCH_HEADING] = "caption" };

gboolean
quo_mark_ref_equal (const QuoMarkRef *self, const QuoMarkRef *other)
{
  return self->kind == other->kind && self->event == other->event && self->lane == other->lane
         && g_strcmp0 (self->name, other->name) == 0;
}

/* Returns the key that stores QuoTouchUp.text. */
const char *
quo_touch_kind_text_key (QuoTouchKind kind)
{
  return kind >= QUO_TOUCH_REASON ? "text" : "note";
}

static gboolean
is_message_named (QuoRun *run, guint32 event, const char *name)
{
  g_autofree char *own = quo_event_english_name (quo_run_trace (run), event);

  return own != NULL && g_ascii_strcasecmp (own, name) == 0;
}

static gboolean
has_name (const QuoTouchUps *self, const QuoMarkRef *mark)
{
  const QuoJson *story = quo_json_get (quo_scenario_json (self->scenario), "story");

  if (mark->name == NULL || mark->kind == QUO_TOUCH_VALUE)
    return TRUE;
  for (guint i = 0; mark->kind == QUO_TOUCH_HEADING && i < quo_json_length (story); i++)
    if (g_strcmp0 (quo_json_get_text (quo_json_nth (story, i), "text"), mark->name) == 0)
      return TRUE;
  for (guint32 i = 0; mark->kind == QUO_TOUCH_MESSAGES && i < quo_run_n_events (self->run); i++)
    if (is_message_named (self->run, i, mark->name))
      return TRUE;
  return FALSE;
}

static gboolean
is_set (const QuoJson *json, const char *key)
{
  return quo_json_get (json, key) != NULL && quo_json_truth (quo_json_get (json, key));
}

static QuoTouchUp
resolve (const QuoTouchUps *self, const QuoJson *json)
{
  const QuoJson *event = quo_json_get (json, "event"), *offset = quo_json_get (json, "offset");
  const char *lane = quo_json_get_text (json, "lane"), *id = quo_json_get_text (json, "mark");
  QuoTouchKind kind = 0;

  while (kind + 1 < QUO_N_TOUCH_KINDS
         && g_ascii_strcasecmp (quo_form_touch_up.variants[kind].name, id) != 0)
    kind++;

  QuoTouchUp item = {
    .mark = *QUO_MARK_OF_KIND (kind),
    .json = json,
    .is_hidden = is_set (json, "hide"),
    .has_emphasis = quo_json_get (json, "emphasize") != NULL,
    .is_strong = is_set (json, "emphasize"),
    .text = quo_json_get_text (json, quo_touch_kind_text_key (kind)),
    .has_offset = offset != NULL,
  };

  for (guint i = 0; offset != NULL && i < 2; i++)
    item.offset[i] = (float) quo_json_double (quo_json_nth (offset, i));
  if (event != NULL)
    item.mark.event = quo_event_selector_find (self->run, event, &item.n_candidates);
  if (lane != NULL)
    item.mark.lane = (guint) quo_scenario_find (quo_run_scenario (self->run), lane);
  if (name_keys[kind] != NULL)
    item.mark.name = quo_json_get_text (json, name_keys[kind]);
  item.is_lost = (event != NULL && item.mark.event == QUO_NO_EVENT)
                 || (lane != NULL && item.mark.lane == QUO_NO_LANE) || !has_name (self, &item.mark);
  return item;
}

static gboolean
has_same_script (QuoScenario *one, QuoScenario *other)
{
  const QuoJson *own = quo_json_get (quo_scenario_json (one), "script");
  const QuoJson *others = quo_json_get (quo_scenario_json (other), "script");

  return own == others || (own != NULL && others != NULL && quo_json_equal (own, others));
}

/**
 * quo_touch_ups_new:
 * @run: must outlive the result
 * @edited: (nullable): a later version of its scenario, since a touch-up causes no new run. It is
 *   ignored if its script differs, because origins refer to the script.
 *
 * Returns: (transfer full): the touch-ups; none for a run without a scenario
 */
QuoTouchUps *
quo_touch_ups_new (QuoRun *run, QuoScenario *edited)
{
  QuoTouchUps *self = g_new (QuoTouchUps, 1);
  QuoScenario *own = quo_run_scenario (run);

  *self = (QuoTouchUps){ run, NULL, g_array_new (FALSE, FALSE, sizeof (QuoTouchUp)) };
  if (own == NULL)
    return self;
  self->scenario
    = quo_scenario_ref (edited != NULL && has_same_script (own, edited) ? edited : own);

  const QuoJson *list = quo_scenario_touch_ups (self->scenario);

  for (guint i = 0; i < quo_json_length (list); i++)
    {
      QuoTouchUp item = resolve (self, quo_json_nth (list, i));

      g_array_append_val (self->items, item);
    }
  return self;
}

void
quo_touch_ups_free (QuoTouchUps *self)
{
  g_clear_pointer (&self->scenario, quo_scenario_unref);
  g_array_unref (self->items);
  g_free (self);
}

static gboolean
applies (const QuoTouchUps *self, const QuoTouchUp *item, const QuoMarkRef *mark)
{
  QuoMarkRef own = item->mark;

  if (item->is_lost)
    return FALSE;
  if (own.kind == QUO_TOUCH_MESSAGES && mark->kind == QUO_TOUCH_EVENT)
    return is_message_named (self->run, mark->event, own.name);
  if (own.kind == QUO_TOUCH_VALUE && own.name == NULL)
    own.name = mark->name;
  return quo_mark_ref_equal (&own, mark);
}

/* Whether @mark itself is hidden, whatever happens to its lane. */
gboolean
quo_touch_ups_hide (const QuoTouchUps *self, const QuoMarkRef *mark)
{
  for (guint i = 0; i < self->items->len; i++)
    if (QUO_TOUCH_UP (self, i)->is_hidden && applies (self, QUO_TOUCH_UP (self, i), mark))
      return TRUE;
  return FALSE;
}

/* Whether @mark is strong. The last touch-up that says so decides, and without one @usual does. */
gboolean
quo_touch_ups_emphasize (const QuoTouchUps *self, const QuoMarkRef *mark, gboolean usual)
{
  for (guint i = self->items->len; i-- > 0;)
    if (QUO_TOUCH_UP (self, i)->has_emphasis && applies (self, QUO_TOUCH_UP (self, i), mark))
      return QUO_TOUCH_UP (self, i)->is_strong;
  return usual;
}

/* Returns the author's text for @mark, "" if it is hidden, or else @usual. */
const char *
quo_touch_ups_text (const QuoTouchUps *self, const QuoMarkRef *mark, const char *usual)
{
  if (quo_touch_ups_hide (self, mark))
    return "";
  for (guint i = self->items->len; i-- > 0;)
    if (QUO_TOUCH_UP (self, i)->text != NULL && applies (self, QUO_TOUCH_UP (self, i), mark))
      return QUO_TOUCH_UP (self, i)->text;
  return usual;
}

static QuoJson *
encode_mark (QuoRun *run, const QuoMarkRef *mark)
{
  QuoJson *json = quo_json_new_object ();
  char buffer[32];

  quo_json_add_text (json, "mark", quo_form_touch_up.variants[mark->kind].name);
  if (mark->lane != QUO_NO_LANE)
    quo_json_add_text (json, "lane", quo_trace_label (quo_run_trace (run), mark->lane, buffer));
  if (mark->name != NULL)
    quo_json_add_text (json, name_keys[mark->kind], mark->name);
  if (mark->event != QUO_NO_EVENT)
    quo_json_add (json, "event", quo_event_selector_new (run, mark->event));
  return json;
}

/* Sets or removes a key of one item. An item that no longer changes anything is removed. */
static void
change_item (QuoJson **list, guint nth, const char *key, const QuoJson *value)
{
  static const char *const changes[] = { "emphasize", "hide", "note", "text", "offset" };
  g_autoptr (QuoJson) old = *list;
  g_autoptr (QuoJson) item = quo_json_ref (quo_json_nth (old, nth));
  gboolean has_change = FALSE;

  quo_json_replace (&item, key, value != NULL ? quo_json_ref (value) : NULL);
  if (value == NULL && g_str_equal (key, "note"))
    quo_json_replace (&item, "offset", NULL);
  for (guint i = 0; i < G_N_ELEMENTS (changes); i++)
    has_change |= quo_json_get (item, changes[i]) != NULL;
  *list = has_change ? quo_json_with_nth (old, nth, g_steal_pointer (&item))
                     : quo_json_without_nth (old, nth);
}

static QuoScenario *
store (const QuoTouchUps *self, const QuoJson *list, GError **error)
{
  g_autoptr (QuoJson) root = quo_json_ref (quo_scenario_json (self->scenario));

  quo_json_replace (&root, "touch-ups", quo_json_length (list) > 0 ? quo_json_ref (list) : NULL);
  return quo_scenario_with_json (self->scenario, root, error);
}

/**
 * quo_touch_ups_set:
 * @self: of a scenario
 * @key: "emphasize", "hide", "note", "text" or "offset"
 * @value: (nullable): %NULL removes the key
 * @error: a %QUO_SCENARIO_ERROR
 *
 * Returns: (transfer full) (nullable): the scenario with that change to @mark
 */
QuoScenario *
quo_touch_ups_set (const QuoTouchUps *self,
                   const QuoMarkRef *mark,
                   const char *key,
                   const QuoJson *value,
                   GError **error)
{
  g_return_val_if_fail (self->scenario != NULL, NULL);

  const QuoJson *old = quo_scenario_touch_ups (self->scenario);
  g_autoptr (QuoJson) list = old != NULL ? quo_json_ref (old) : quo_json_new_array ();

  /* If the file has several items for one mark, only the last keeps the key. */
  for (guint i = quo_json_length (old); i-- > 0;)
    if (!QUO_TOUCH_UP (self, i)->is_lost
        && quo_mark_ref_equal (&QUO_TOUCH_UP (self, i)->mark, mark))
      change_item (&list, i, key, g_steal_pointer (&value));
  if (value == NULL)
    return store (self, list, error);

  g_autoptr (QuoJson) item = encode_mark (self->run, mark);
  g_autoptr (QuoJson) longer
    = quo_json_with_inserted (list, quo_json_length (list),
                              quo_json_with (item, key, quo_json_ref (value)));

  return store (self, longer, error);
}

/* Returns a new scenario in which no mark of the run is hidden. There must be a stored touch-up. */
QuoScenario *
quo_touch_ups_show_all (const QuoTouchUps *self)
{
  g_autoptr (QuoJson) list = quo_json_ref (quo_scenario_touch_ups (self->scenario));

  for (guint i = quo_json_length (list); i-- > 0;)
    if (QUO_TOUCH_UP (self, i)->is_hidden && !QUO_TOUCH_UP (self, i)->is_lost)
      change_item (&list, i, "hide", NULL);
  return store (self, list, NULL);
}

/* Returns a new scenario without the stored touch-up @nth. */
QuoScenario *
quo_touch_ups_remove (const QuoTouchUps *self, guint nth)
{
  g_autoptr (QuoJson) list = quo_json_without_nth (quo_scenario_touch_ups (self->scenario), nth);

  return store (self, list, NULL);
}

/* Returns a name for the mark of a stored touch-up, such as "Lane warehouse". */
char *
quo_touch_up_describe (const QuoTouchUp *self)
{
  const char *lane = quo_json_get_text (self->json, "lane"), *name = self->mark.name;

  switch ((int) self->mark.kind)
    {
    case QUO_TOUCH_VALUE:
      return name != NULL ? g_strdup_printf (_ ("Value of %s at %s"), name, lane)
                          : g_strdup_printf (_ ("Value at %s"), lane);
    case QUO_TOUCH_STATE:
      return g_strdup_printf (_ ("State of %s"), lane);
    case QUO_TOUCH_INTERVAL:
      return lane != NULL ? g_strdup_printf (_ ("Stale interval at %s"), lane)
                          : g_strdup (_ ("Time without a leader"));
    case QUO_TOUCH_LANE:
      return g_strdup_printf (_ ("Lane %s"), lane);
    case QUO_TOUCH_MESSAGES:
      return g_strdup_printf (_ ("Every %s"), name);
    case QUO_TOUCH_REASON:
      return g_strdup_printf (_ ("Note at %s"), lane);
    case QUO_TOUCH_HEADING:
      return name != NULL ? g_strdup_printf (_ ("Heading “%s”"), name) : g_strdup (_ ("Heading"));
    case QUO_TOUCH_TITLE:
      return g_strdup (_ ("Title"));
    case QUO_TOUCH_SUBTITLE:
      return g_strdup (_ ("Subtitle"));
    default:
      return quo_event_selector_describe (quo_json_get (self->json, "event"));
    }
}

/* Returns why a lost or undrawn touch-up has no effect. */
char *
quo_touch_up_describe_loss (const QuoTouchUp *self)
{
  g_autofree char *mark = quo_touch_up_describe (self);
  g_autofree char *what = self->text != NULL ? g_strdup_printf (_ ("The text “%s”"), self->text)
                                             : g_strdup (_ ("A touch-up"));

  if (self->is_undrawn)
    return g_strdup_printf (_ ("%s is not drawn, because its mark is not in this figure: %s"), what,
                            mark);
  if (self->mark.event == QUO_NO_EVENT && self->n_candidates > 0)
    return g_strdup_printf (_ ("%s is not applied, because its mark cannot be identified: %s "
                               "(matching events: %u)"),
                            what, mark, self->n_candidates);
  return g_strdup_printf (_ ("%s is not applied, because its mark is not in this run: %s"), what,
                          mark);
}
