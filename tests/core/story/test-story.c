/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Compares the stories of generated scenarios with a plain replay of their traces. */

#include "base/each.h"
#include "cards/values.h"
#include "common/generated.h"
#include "common/levels.h"
#include "contract/meaning.h"
#include "story/figure/story.h"
#include "trace/annotations.h"

static QuoEvent
read_event (const QuoStory *story, guint32 index)
{
  QuoEvent event;

  quo_trace_read (quo_run_trace (story->run), index, &event);
  return event;
}

static gboolean
is_drawn (const QuoStory *story, guint32 event)
{
  return quo_story_lookup (story, event) != NULL;
}

/* Follows the causes of an event back to the step at which its node was set in motion. */
static QuoEvent
find_stimulus (const QuoStory *story, guint32 index)
{
  QuoEvent event = read_event (story, index);

  while (event.kind == QUO_EVENT_SEND || event.kind == QUO_EVENT_NOTE
         || event.kind == QUO_EVENT_SYNC)
    event = read_event (story, event.cause);
  return event;
}

static gboolean
leads (QuoReplay *replay, guint node, guint32 n_events)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_replay_trace (replay));
  guint field = (guint) quo_declaration_find_use (declaration, QUO_USE_ROLE);

  quo_replay_seek (replay, n_events);

  const QuoRoleSpec *role = &declaration->roles[quo_replay_scalar (replay, node, field)];

  return quo_replay_life (replay, node) != QUO_LIFE_DOWN
         && (role->is_leading || role->meaning == QUO_MEANS_LOCK_HELD);
}

/* The fault holds just before the repair or the loss, and just after its own beginning. */
static void
check_fault (const QuoFaultSpan *fault, QuoReplay *replay, guint32 n_events)
{
  quo_replay_seek (replay, n_events);
  if (fault->kind == QUO_FAULT_CRASH)
    g_assert_cmpint (quo_replay_life (replay, fault->node), ==, QUO_LIFE_DOWN);
  if (fault->kind == QUO_FAULT_PAUSE)
    g_assert_cmpint (quo_replay_life (replay, fault->node), ==, QUO_LIFE_PAUSED);
  if ((fault->kind & QUO_FAULTS_BLOCKING) != 0)
    g_assert_true (quo_replay_has_cuts (replay));
}

static void
check_loss (const QuoStory *story, const QuoClaim *claim)
{
  static const guint culprits[QUO_N_LOSSES]
    = { QUO_FAULT_LOSS, QUO_FAULTS_BLOCKING, QUO_FAULT_CRASH, QUO_FAULT_DROP };
  QuoEvent loss = read_event (story, read_event (story, claim->event).peer);

  g_assert_cmpint (loss.kind, ==, QUO_EVENT_LOSE);
  if (claim->fault == NULL)
    return;
  g_assert_cmpuint (claim->fault->kind & culprits[loss.what], !=, 0);
  g_assert_cmpuint (claim->fault->begin, <=, loss.index);
  g_assert_cmpuint (claim->fault->end, >=, claim->event);
}

static void
check_claim (const QuoStory *story, const QuoClaim *claim, QuoReplay *replay)
{
  QuoEvent event = read_event (story, claim->event);

  switch ((int) claim->kind)
    {
    case QUO_CLAIM_FAULT:
      check_fault (claim->fault, replay, claim->event + 1);
      break;
    case QUO_CLAIM_REPAIR:
      check_fault (claim->fault, replay, claim->event);
      if ((claim->fault->kind & QUO_FAULTS_STOPPING) != 0)
        g_assert_true (event.node == claim->fault->node
                       && (event.kind == QUO_EVENT_RESTART || event.kind == QUO_EVENT_RESUME));
      break;
    case QUO_CLAIM_TAKEOVER:
      g_assert_true (leads (replay, event.node, claim->event + 1));
      break;
    case QUO_CLAIM_STEP_DOWN:
      g_assert_true (leads (replay, event.node, claim->event));
      break;
    case QUO_CLAIM_OPERATION:
    case QUO_CLAIM_RESULT:
      g_assert_true (event.kind == QUO_EVENT_INVOKE && event.peer != QUO_NO_EVENT);
      break;
    case QUO_CLAIM_LOSS:
      check_loss (story, claim);
      break;
    case QUO_CLAIM_DELAY:
      g_assert_true (quo_trace_is_delayed (quo_run_trace (story->run), claim->event));
      break;
    default:
      break;
    }
}

static void
check_beats (const QuoStory *story)
{
  guint32 border = story->first;

  quo_each (const QuoStoryBeat, beat, story->beats)
    {
      g_assert_cmpuint (beat->first, ==, border);
      g_assert_cmpuint (beat->end, >, border);
      border = beat->end;
      quo_each (const QuoClaim, claim, beat->claims)
        g_assert_cmpint (claim->kind, ==, QUO_CLAIM_STEP);
    }
  g_assert_true (story->beats->len == 0 || border == story->end);
}

/* Only a lesson has generated sentences. They can lie outside the period of an excerpt. */
static void
check_lesson (QuoRun *run)
{
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ .has_all_beats = TRUE });
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);

  quo_each (const QuoStoryBeat, beat, story->beats)
    if (QUO_BEAT_CLAIM (beat, 0)->kind != QUO_CLAIM_STEP)
      check_claim (story, QUO_BEAT_CLAIM (beat, 0), replay);
}

/* Drawn and counted messages add up, and a message between two drawn steps is drawn. */
static void
check_messages (const QuoStory *story)
{
  g_autofree gboolean *is_marked = g_new0 (gboolean, story->end + 1);
  guint n_omitted = 0;

  quo_each (const QuoStoryEvent, drawn, story->events)
    is_marked[find_stimulus (story, drawn->event).index] = TRUE;
  for (guint32 i = story->first; i < story->end; i++)
    {
      QuoEvent event = read_event (story, i);

      n_omitted += event.kind == QUO_EVENT_SEND && !is_drawn (story, i);
      if (event.kind != QUO_EVENT_DELIVER || event.cause < story->first)
        continue;
      if (is_marked[i] && is_marked[find_stimulus (story, event.cause).index])
        g_assert_true (is_drawn (story, event.cause));
      if (read_event (story, event.cause).peer != i)
        g_assert_cmpint (is_drawn (story, i), ==, is_drawn (story, event.cause));
    }
  g_assert_cmpuint (story->omitted.n_periodic + story->omitted.n_other, ==, n_omitted);
}

/* Whether @event gives a key of its node's store another value. */
static gboolean
stores_value (QuoReplay *replay, const QuoEvent *event)
{
  QuoTrace *trace = quo_replay_trace (replay);
  int store = quo_declaration_find_use (quo_trace_declaration (trace), QUO_USE_STORE);
  QuoChangeReader reader;
  QuoChange change;

  quo_trace_changes (trace, event->index, &reader);
  while (quo_change_reader_next (&reader, &change))
    if ((int) change.field == store && change.kind == QUO_CHANGE_ROW)
      {
        quo_replay_seek (replay, quo_trace_step (trace, event->index));

        const QuoTable *table = quo_replay_table (replay, event->node, change.field);
        const gint64 *row = table != NULL ? quo_table_get (table, change.key) : NULL;
        gint64 before = row != NULL ? row[0] : 0;
        guint32 end = event->index + 1;

        /* The same step may restore the value. */
        while (end < quo_trace_length (trace) && quo_trace_step (trace, end) != end)
          end++;
        quo_replay_seek (replay, end);
        table = quo_replay_table (replay, event->node, change.field);
        row = table != NULL ? quo_table_get (table, change.key) : NULL;
        if (before != (row != NULL ? row[0] : 0))
          return TRUE;
      }
  return FALSE;
}

static void
check_whole (const QuoStory *story)
{
  g_autoptr (QuoReplay) replay = quo_run_new_replay (story->run);

  g_assert_true (!story->is_excerpt || story->end - story->first < quo_run_n_events (story->run));
  for (guint32 i = 0; i < quo_run_n_events (story->run); i++)
    {
      QuoEvent event = read_event (story, i), stimulus = find_stimulus (story, i);
      gboolean is_scripted
        = event.cause != QUO_NO_EVENT && read_event (story, event.cause).kind == QUO_EVENT_ACTION;

      if (is_scripted && !quo_trace_is_void (quo_run_trace (story->run), i))
        g_assert_true (i >= story->first && i < story->end);
      if (is_scripted && (event.kind == QUO_EVENT_INVOKE || event.kind == QUO_EVENT_COMMAND))
        g_assert_true (is_drawn (story, i));
      if (event.kind == QUO_EVENT_LOSE && event.what == QUO_LOSS_DROPPED)
        g_assert_true (is_drawn (story, event.cause));
      if (stimulus.kind == QUO_EVENT_DELIVER && stores_value (replay, &event))
        g_assert_true (is_drawn (story, stimulus.cause) && i < story->end);
    }
}

static char *
outline (QuoRun *run)
{
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });
  GString *text = g_string_new (NULL);

  quo_each (const QuoStoryEvent, event, story->events)
    g_string_append_printf (text, "%u/%d ", event->event, (int) event->level);
  quo_each (const QuoStoryBeat, beat, story->beats)
    g_string_append_printf (text, "|%u", beat->end);
  return g_string_free (text, FALSE);
}

/* Gives the scenario a title full of technical words, and its participants long names. */
static void
check_independent_of_words (QuoRun *run)
{
  g_autoptr (QuoScenario) scenario
    = quo_scenario_with_value (quo_run_scenario (run), "title",
                               "Read repair, renewals, heartbeats, votes and atomicity", NULL);
  g_autoptr (QuoRun) other = scenario_run (scenario);
  QuoTrace *trace = quo_run_trace (other);
  /* This option lists the voters by their names, which must therefore stay. */
  g_autofree char *members = quo_scenario_value_text (scenario, "/options/members");
  guint first = members != NULL ? quo_trace_n_nodes (trace) : 0;

  for (guint i = first; i < quo_trace_n_nodes (trace) + quo_trace_n_clients (trace); i++)
    {
      g_autofree char *name = g_strdup_printf ("a-participant-with-a-very-long-name-%u", 99 - i);

      quo_trace_set_label (trace, i, name);
    }

  g_autofree char *expected = outline (run), *found = outline (other);

  g_assert_cmpstr (found, ==, expected);
}

static void
check_whole_with_caption (const char *text, QuoTime at)
{
  g_autofree char *captioned
    = g_strdup_printf ("{\"story\": [{\"at\": \"%dms\", \"text\": \"Look.\"}], %s",
                       (int) (at / QUO_MILLISECOND), text + 1);
  g_autoptr (QuoScenario) scenario = scenario_parse (captioned);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });

  check_beats (story);
  check_whole (story);
}

/* Each value that a lane shows has the message with which another node sent it. */
static void
check_values_have_arrows (const QuoStory *story)
{
  g_autoptr (QuoCards) cards = quo_cards_new (story->run);
  g_autoptr (GArray) changes = quo_cards_changes (cards, (const char *const *) story->keys,
                                                  story->first, story->end, G_MAXUINT);

  quo_each (const QuoValueChange, change, changes)
    {
      QuoEvent stimulus = find_stimulus (story, change->event);

      if (quo_story_skips_change (story, change->event))
        g_assert_false (story->is_short);
      else if (stimulus.kind == QUO_EVENT_DELIVER && stimulus.index >= story->first
               && stimulus.cause >= story->first
               && read_event (story, stimulus.cause).node
                    < quo_trace_n_nodes (quo_run_trace (story->run)))
        g_assert_true (is_drawn (story, stimulus.cause));
    }
}

static void
story_agrees_with_replay (guint seed, const char *text)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (text);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  QuoTime fifth = quo_run_end (run) / 5;
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });
  g_autoptr (QuoStory) part
    = quo_story_new (run, &(QuoStoryRequest){ fifth * (seed % 5), fifth * (seed % 5 + 1) });
  const QuoFinding *finding = quo_run_answer (run)->main;
  guint32 decisive
    = story->is_short || quo_finding_is_bad (finding) ? finding->event : QUO_NO_EVENT;

  check_beats (story);
  check_beats (part);
  check_lesson (run);
  check_messages (story);
  check_messages (part);
  if (story->is_short)
    check_whole (story);
  if (story->is_short)
    check_whole_with_caption (text, fifth * (seed % 4 + 1));
  if (story->keys[0] != NULL)
    check_values_have_arrows (story);
  g_assert_true (decisive == QUO_NO_EVENT || (decisive >= story->first && decisive < story->end));
  check_independent_of_words (run);
}

static QuoRun *
run_narrated (const char *words, const char *decisive)
{
  g_autoptr (GString) script = g_string_new (ELECT), steps = g_string_new (NULL);

  for (guint i = 1; i <= 12; i++)
    {
      g_string_append_printf (script,
                              ", { 'at': '%us', 'do': 'write', 'client': 'alice', 'value': %u }", i,
                              i);
      g_string_append_printf (steps, "%s{ 'at': '%u.5s', 'text': '%s', 'decisive': %s }",
                              i > 1 ? ", " : "", i, i % 2 == 0 ? words : "Next.",
                              i == 10 ? decisive : "false");
    }

  g_autofree char *text = g_strdup_printf (RAFT ("'until': '13s', 'conclusion': '%s'," ALICE
                                                 "'script': [%s], 'story': [%s],"),
                                           words, script->str, steps->str);

  return run_text (text);
}

static void
narration_counts_but_not_its_words (void)
{
  g_autoptr (QuoRun) plain = run_narrated ("So it is.", "false");
  g_autoptr (QuoRun) wordy = run_narrated ("Then B answers the heartbeats for alice.", "false");
  g_autoptr (QuoRun) marked = run_narrated ("So it is.", "true");
  g_autoptr (QuoStory) story = quo_story_new (marked, &(QuoStoryRequest){ 0 });
  g_autofree char *expected = outline (plain), *found = outline (wordy);
  const QuoStoryBeat *beat = QUO_STORY_BEAT (story, story->decisive);

  g_assert_cmpstr (found, ==, expected);
  g_assert_true (story->is_excerpt);
  g_assert_cmpuint (QUO_BEAT_CLAIM (beat, beat->claims->len - 1)->step, ==, 9);
}

static void
twenty_actions_are_short (void)
{
  for (guint n = 20; n <= 21; n++)
    {
      g_autofree char *text = g_strdup_printf (
        RAFT ("'until': '%u.5s'," ALICE
              "'script': [{ 'at': '1s', 'every': '1s', 'do': 'read', 'client': 'alice' }],"),
        n);
      g_autoptr (QuoRun) run = run_text (text);
      g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });

      g_assert_cmpint (story->is_short, ==, n == 20);
      g_assert_cmpint (story->is_excerpt, ==, n > 20);
      if (story->is_short)
        check_whole (story);
    }
}

/* A replica adopts one value and then another, with no action in between. */
static void
overwrite_is_news (void)
{
  g_autoptr (QuoRun) run = run_text (
    "{ 'quorate': 1, 'protocol': 'replicated-register', 'nodes': ['A', 'B', 'C', 'D'], 'until': "
    "'3s',"
    "  'options': { 'type': 'last-writer-wins' },"
    "  'clients': [{ 'id': 'a', 'at': 'A' }, { 'id': 'b', 'at': 'B' }, { 'id': 'c', 'at': 'C' }],"
    "  'script': [{ 'at': '1ms', 'do': 'write', 'client': 'a', 'value': 1 },"
    "             { 'at': '2ms', 'do': 'write', 'client': 'b', 'value': 2 },"
    "             { 'at': '3ms', 'do': 'write', 'client': 'c', 'value': 3 }] }");
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  QuoStory story = { .run = run };
  guint n_changes = 0;

  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    {
      QuoEvent event = read_event (&story, i);

      if (!stores_value (replay, &event))
        continue;
      g_assert_cmpint (quo_relevance_level (quo_run_relevance (run),
                                            find_stimulus (&story, i).cause),
                       ==, QUO_LEVEL_SUBJECT);
      n_changes++;
    }
  /* Three writes and one update of each of the three losers would be six. */
  g_assert_cmpuint (n_changes, >, 6);
}

/* A view keeps its story while the run grows, and the run then drops its own answer. */
static void
finding_outlives_growth (void)
{
  g_autoptr (QuoRun) whole = run_text (
    RAFT ("'until': '5s'," ALICE "'script': [{ 'at': '1s', 'do': 'crash', 'node': '@leader' }],"));
  g_autoptr (QuoRun) run = quo_run_new (quo_run_scenario (whole), 3 * QUO_SECOND, NULL, NULL, NULL);
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });

  g_assert_nonnull (story->finding);

  g_autofree char *sentence = g_strdup (story->finding->sentence);

  g_assert_true (quo_run_extend (run, 4 * QUO_SECOND, G_MAXUINT32));
  g_assert_cmpstr (story->finding->sentence, ==, sentence);
}

/* A's own heartbeats to B have nothing to do with its suspicion, whenever B crashes. */
static void
suspicion_shows_the_last_heartbeat (void)
{
  for (guint crash_ms = 250; crash_ms < 900; crash_ms += 40)
    {
      g_autofree char *text
        = g_strdup_printf ("{ 'quorate': 1, 'protocol': 'phi-accrual', 'nodes': ['A', 'B'],"
                           "  'until': '3s', 'network': { 'latency': '20ms' },"
                           "  'script': [{ 'at': '%ums', 'do': 'crash', 'node': 'B' }] }",
                           crash_ms);
      g_autoptr (QuoRun) run = run_text (text);
      g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });
      guint32 last_of_b = QUO_NO_EVENT;

      for (guint32 i = 0; i < quo_run_n_events (run); i++)
        {
          QuoEvent event = read_event (story, i);

          if (event.kind == QUO_EVENT_SEND && event.node == 1)
            last_of_b = i;
          if (event.kind == QUO_EVENT_SEND && event.node == 0)
            g_assert_false (is_drawn (story, i));
        }
      g_assert_true (is_drawn (story, last_of_b));
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/story/narration-counts-but-not-its-words", narration_counts_but_not_its_words);
  g_test_add_func ("/story/twenty-actions-are-short", twenty_actions_are_short);
  g_test_add_func ("/story/overwrite-is-news", overwrite_is_news);
  g_test_add_func ("/story/finding-outlives-growth", finding_outlives_growth);
  g_test_add_func ("/story/suspicion-shows-the-last-heartbeat", suspicion_shows_the_last_heartbeat);
  generated_add_saved ("/story/range-without-events", "5087", story_agrees_with_replay);
  generated_add_cases ("/story/agrees-with-replay", 42, 420, story_agrees_with_replay);
  return g_test_run ();
}
