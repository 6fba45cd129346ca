/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Frames from the middle of Raft's runs, in each renderer of the network view. Roles, the sizes of
 * sides, votes, refusals and lost messages are compared with a plain replay of the trace. */

#include "fixture.h"
#include "picture.h"
#include "regression.h"

#include "common/sample.h"
#include "contract/card-part.h"
#include "diagram/shared/staging.h"
#include "diagram/views/network/graph/boxes.h"
#include "trace/flights.h"

#include <string.h>

#define NODES_MAX 12
#define RING_MAX  9

typedef enum
{
  RING,
  CARDS,
  DISCS
} Renderer;

static const char *const renderer_names[] = { "ring", "cards", "discs" };

/* A bit for each node. */
typedef struct
{
  guint voters, learners;
  gboolean is_joint;
} Configuration;

typedef struct
{
  Renderer renderer;
  QuoScene *scene;
  QuoTrace *trace;
  QuoReplay *replay;
  QuoTime time;
  guint n_nodes;
  Configuration known[NODES_MAX]; /* by a crashed node: before its crash */
  QuoPoint centers[NODES_MAX];
  GArray *walls; /* QuoPoint: the two ends of each */
} Frame;

static void
count_found (const Frame *frame, const char *what, guint n)
{
  picture_count_for (renderer_names[frame->renderer], what, n);
}

static gint64
read_field (QuoReplay *replay, guint node, const char *id)
{
  int field = quo_declaration_find_field (quo_trace_declaration (quo_replay_trace (replay)), id);

  return quo_replay_scalar (replay, node, (guint) field);
}

/* Reads "[A B] + [B C] learning [D]". A name with a space is in quotes. */
static Configuration
read_configuration (QuoReplay *replay, guint node)
{
  QuoTrace *trace = quo_replay_trace (replay);
  gint64 members = read_field (replay, node, "members");
  Configuration known = { members == 0 ? (1U << quo_trace_n_nodes (trace)) - 1 : 0 };
  /* The result has the captured words, and also what stands between them. */
  g_auto (GStrv) words
    = g_regex_split_simple ("(?|\"([^\"]*)\"|([^][ ]+))", quo_trace_name (trace, members), 0, 0);
  guint *group = &known.voters;
  char buffer[32];

  for (char **word = words; *word != NULL; word++)
    {
      known.is_joint |= g_str_equal (*word, "+");
      if (g_str_equal (*word, "learning"))
        group = &known.learners;
      for (guint i = 0; i < quo_trace_n_nodes (trace); i++)
        if (g_str_equal (*word, quo_trace_label (trace, i, buffer)))
          *group |= 1U << i;
    }
  return known;
}

static gboolean
has_bit (guint bits, guint node)
{
  return (bits >> node & 1) != 0;
}

static gboolean
is_up (const Frame *frame, guint node)
{
  return quo_replay_life (frame->replay, node) == QUO_LIFE_UP;
}

static const char *
find_role (const Frame *frame, guint node)
{
  const char *role
    = quo_trace_declaration (frame->trace)->roles[read_field (frame->replay, node, "role")].id;

  if (!g_str_equal (role, "follower") || has_bit (frame->known[node].voters, node))
    return role;
  return has_bit (frame->known[node].learners, node) ? "learner" : "not a member";
}

static const char *
message_id (QuoTrace *trace, const QuoEvent *send)
{
  return quo_declaration_message (quo_trace_declaration (trace), send->what)->id;
}

/* The second field of these replies says whether they accept. */
static gboolean
is_answer (QuoTrace *trace, const QuoEvent *send)
{
  static const char *const ids[]
    = { "RequestVoteReply", "PreVoteReply", "AppendEntriesReply", NULL };

  return g_strv_contains (ids, message_id (trace, send));
}

static guint64
node_id (guint node)
{
  return quo_thing_id (QUO_THING_PARTICIPANT, node);
}

static const QuoItem *
item_at (const Frame *frame, guint i)
{
  return quo_scene_item (frame->scene, i);
}

static QuoPoint
center_of (const Frame *frame, guint item)
{
  return quo_box_center (quo_scene_get_bounds (frame->scene, item));
}

static gboolean
is_left (QuoPoint from, QuoPoint to, QuoPoint at)
{
  return (to.x - from.x) * (at.y - from.y) < (to.y - from.y) * (at.x - from.x);
}

static gboolean
are_parted (const Frame *frame, QuoPoint a, QuoPoint b)
{
  const QuoPoint *ends = (const QuoPoint *) (gpointer) frame->walls->data;

  for (guint i = 0; i < frame->walls->len; i += 2)
    if (is_left (ends[i], ends[i + 1], a) != is_left (ends[i], ends[i + 1], b)
        && is_left (a, b, ends[i]) != is_left (a, b, ends[i + 1]))
      return TRUE;
  return FALSE;
}

/* Returns the nearest node, and with @minds_walls the nearest that no wall hides. */
static guint
find_nearest (const Frame *frame, QuoPoint at, gboolean minds_walls)
{
  guint nearest = NODES_MAX;

  for (guint node = 0; node < frame->n_nodes; node++)
    if (!(minds_walls && are_parted (frame, at, frame->centers[node]))
        && (nearest == NODES_MAX
            || quo_point_distance (at, frame->centers[node])
                 < quo_point_distance (at, frame->centers[nearest])))
      nearest = node;
  g_assert_cmpuint (nearest, <, NODES_MAX);
  return nearest;
}

/* Whether @text begins with the role of @node. If another server takes a node without a vote for a
 * voter, either of them may be behind, so it can also be a follower. */
static gboolean
names_role (const Frame *frame, guint node, const char *text)
{
  const char *role = find_role (frame, node);
  gboolean has_no_vote = g_str_equal (role, "learner") || g_str_equal (role, "not a member");

  for (guint other = 0; has_no_vote && other < frame->n_nodes; other++)
    if (has_bit (frame->known[other].voters, node) && g_str_has_prefix (text, "follower"))
      return TRUE;
  return g_str_has_prefix (text, role);
}

static void
check_roles (const Frame *frame)
{
  g_autoptr (GRegex) roles
    = g_regex_new ("^(follower|(pre-)?candidate|leader|learner|not a member)(,|$)", 0, 0, NULL);

  for (guint node = 0; node < frame->n_nodes; node++)
    if (is_up (frame, node))
      {
        const char *label = quo_scene_get_id_label (frame->scene, node_id (node));

        if (!names_role (frame, node, strstr (label, ": ") + strlen (": ")))
          g_error ("node %u is a %s, but is named “%s”", node, find_role (frame, node), label);
      }
  for (guint i = 0; i < quo_scene_get_n_items (frame->scene); i++)
    {
      const char *text = quo_scene_get_text (frame->scene, i);
      guint64 id = quo_scene_get_id (frame->scene, i);

      if (text == NULL || !g_regex_match (roles, text, 0, NULL))
        continue;

      guint node = id != 0 ? (guint) quo_thing_index (id)
                           : find_nearest (frame, center_of (frame, i), FALSE);

      if (!names_role (frame, node, text))
        g_error ("node %u is a %s, but is labelled “%s”", node, find_role (frame, node), text);
      count_found (frame, "spare servers", g_str_has_prefix (text, "not a member"));
      count_found (frame, "learners", g_str_has_prefix (text, "learner"));
    }
}

/* Returns a bit for each vote that @node has in its term, or 0 before it has asked for any. */
static guint
collect_votes (const Frame *frame, guint node)
{
  gint64 term = read_field (frame->replay, node, "term");
  guint votes = 0;
  QuoEvent send;

  for (guint32 i = 0; i < quo_replay_position (frame->replay); i++)
    {
      QuoEventKind kind = quo_trace_kind (frame->trace, i);

      if (quo_trace_node (frame->trace, i) != node
          || (kind != QUO_EVENT_SEND && kind != QUO_EVENT_DELIVER))
        continue;
      quo_trace_read (frame->trace, kind == QUO_EVENT_SEND ? i : quo_trace_cause (frame->trace, i),
                      &send);

      const char *wanted = kind == QUO_EVENT_SEND ? "RequestVote" : "RequestVoteReply";

      if (g_str_equal (message_id (frame->trace, &send), wanted) && send.values[0] == term
          && (kind == QUO_EVENT_SEND || send.values[1] != 0))
        votes |= 1U << send.node;
    }
  return votes & frame->known[node].voters;
}

/* The ring has a dot for each voter, and a card says "2 of 5". Returns NULL if @node has neither. */
static char *
read_tally (const Frame *frame, guint node)
{
  guint n = 0, n_filled = 0;

  for (guint i = 0; i < quo_scene_get_n_items (frame->scene); i++)
    {
      const QuoItem *item = item_at (frame, i);
      const char *text = quo_scene_get_text (frame->scene, i);

      if (quo_scene_get_id (frame->scene, i) != node_id (node))
        continue;
      if (text != NULL && g_regex_match_simple ("^\\d+ of \\d+$", text, 0, 0))
        return g_strdup (text);
      if (frame->renderer == RING && item->primitive == QUO_PRIMITIVE_ELLIPSE
          && item->style == QUO_STYLE_SOLID)
        {
          n++;
          n_filled += item->paint == QUO_PAINT_FILL;
        }
    }
  return n > 0 ? g_strdup_printf ("%u of %u", n_filled, n) : NULL;
}

static void
check_votes (const Frame *frame, guint node)
{
  if (!is_up (frame, node) || !g_str_equal (find_role (frame, node), "candidate"))
    return;

  guint votes = collect_votes (frame, node);
  g_autofree char *drawn = read_tally (frame, node);
  g_autofree char *expected = g_strdup_printf ("%d of %d", __builtin_popcount (votes),
                                               __builtin_popcount (frame->known[node].voters));

  /* A small card has no rows, and a small disc no dots. */
  if (drawn == NULL)
    return;
  g_assert_cmpstr (drawn, ==, expected);
  count_found (frame, "candidates with another's vote", __builtin_popcount (votes) > 1);
}

/* Returns the label of the side of @node, or NULL if the voters have no common majority. */
static char *
size_side (const Frame *frame, guint node)
{
  guint voters = 0, n = 0, n_crashed = 0;

  for (guint i = 0; i < frame->n_nodes; i++)
    voters |= frame->known[i].voters & 1U << i;
  for (guint i = 0; i < frame->n_nodes; i++)
    {
      if (!has_bit (voters, i))
        continue;
      if (frame->known[i].voters != voters || frame->known[i].is_joint)
        return NULL;
      if (quo_replay_group (frame->replay, i) != quo_replay_group (frame->replay, node))
        continue;
      n++;
      n_crashed += quo_replay_life (frame->replay, i) == QUO_LIFE_DOWN;
    }
  if (n_crashed > 0)
    return g_strdup_printf ("%u of %d (%u crashed)", n, __builtin_popcount (voters), n_crashed);
  return g_strdup_printf ("%u of %d", n, __builtin_popcount (voters));
}

static gboolean
are_on_one_side (const Frame *frame, guint one, guint other)
{
  return quo_replay_group (frame->replay, one) == quo_replay_group (frame->replay, other);
}

static void
check_walls (const Frame *frame)
{
  for (guint one = 0; one < frame->n_nodes; one++)
    for (guint other = 0; other < one; other++)
      {
        /* Between the centres, the line may pass exactly through a corner of the walls. */
        QuoPoint aside = { frame->centers[one].x + 1.3F, frame->centers[one].y + 0.7F };
        gboolean is_parted = are_parted (frame, aside, frame->centers[other]);

        if (!are_on_one_side (frame, one, other))
          g_assert_true (is_parted);
        else if (frame->walls->len <= 2)
          g_assert_false (is_parted);
      }
  count_found (frame, "straight walls", frame->walls->len == 2);
  count_found (frame, "bent walls", frame->walls->len > 2);
}

/* A side of clients has no node that could identify it. */
static void
check_sides (const Frame *frame)
{
  gboolean has_two_sides = FALSE;

  for (guint node = 1; node < frame->n_nodes; node++)
    has_two_sides |= !are_on_one_side (frame, 0, node);
  for (guint i = 0; i < quo_scene_get_n_items (frame->scene) && has_two_sides; i++)
    {
      const char *text = quo_scene_get_text (frame->scene, i);

      if (text == NULL || quo_scene_get_id (frame->scene, i) != 0
          || !g_regex_match_simple ("^\\d+ of \\d+", text, 0, 0))
        continue;

      g_autofree char *size = size_side (frame, find_nearest (frame, center_of (frame, i), TRUE));

      g_assert_cmpstr (text, ==, size);
      count_found (frame, "sides with a crashed voter", strstr (text, "crashed") != NULL);
    }
}

static gboolean
is_at_wall (const Frame *frame, QuoPoint at)
{
  const QuoPoint *ends = (const QuoPoint *) (gpointer) frame->walls->data;

  for (guint i = 0; i < frame->walls->len; i += 2)
    if (quo_segment_hits (ends[i], ends[i + 1], quo_box_around (at, 16, 16)))
      return TRUE;
  return FALSE;
}

static void
check_loss (const Frame *frame, const QuoEvent *send, QuoPoint cross)
{
  QuoEvent loss = { .index = QUO_NO_EVENT };

  for (guint32 i = send->index; i < quo_replay_position (frame->replay); i++)
    if (quo_trace_kind (frame->trace, i) == QUO_EVENT_LOSE
        && quo_trace_cause (frame->trace, i) == send->index)
      quo_trace_read (frame->trace, i, &loss);
  g_assert_cmpuint (loss.index, !=, QUO_NO_EVENT);
  if (MAX (send->node, send->to) >= frame->n_nodes)
    return;
  if (loss.what == QUO_LOSS_CUT && !are_on_one_side (frame, send->node, send->to))
    {
      g_assert_true (is_at_wall (frame, cross));
      count_found (frame, "losses at a wall", 1);
    }
  if (loss.what == QUO_LOSS_DOWN && send->peer == loss.index)
    {
      g_assert_cmpfloat (quo_point_distance (cross, frame->centers[send->to]), <,
                         quo_point_distance (cross, frame->centers[send->node]));
      count_found (frame, "losses at a crashed node", 1);
    }
}

/* The ring's answers have a tick or a cross. Every other cross marks a loss. */
static void
check_message (const Frame *frame, guint i, const QuoEvent *send)
{
  const QuoItem *item = item_at (frame, i);
  const char *text = quo_scene_get_text (frame->scene, i);
  gboolean is_mark = item->primitive == QUO_PRIMITIVE_MARK;
  gboolean is_token = item->style == QUO_STYLE_TEXT || item->style == QUO_STYLE_INVERSE;

  if (is_mark && item->mark == QUO_MARK_CROSS && !is_token)
    check_loss (frame, send, center_of (frame, i));
  if (!is_answer (frame->trace, send))
    return;

  gboolean is_refusal = send->values[1] == 0;

  if (is_mark && is_token)
    {
      g_assert_cmpint (item->mark, ==, is_refusal ? QUO_MARK_CROSS : QUO_MARK_TICK);
      count_found (frame, is_refusal ? "crosses" : "ticks", 1);
    }
  if (text != NULL && g_regex_match_simple ("granted|ack|refused", text, 0, 0))
    {
      g_assert_cmpint (strstr (text, "refused") != NULL, ==, is_refusal);
      count_found (frame, "refusals", is_refusal);
    }
}

static void
check_messages (const Frame *frame)
{
  QuoEvent send;

  for (guint i = 0; i < quo_scene_get_n_items (frame->scene); i++)
    {
      guint64 id = quo_scene_get_id (frame->scene, i);

      if (id == 0 || quo_thing_kind (id) != QUO_THING_EVENT)
        continue;
      quo_trace_read (frame->trace, (guint32) quo_thing_index (id), &send);
      if (send.kind == QUO_EVENT_SEND)
        check_message (frame, i, &send);
    }
}

/* A lesson and the slides of --steps have cards. */
static QuoScene *
draw (QuoDiagram *diagram, Renderer renderer, QuoTime time, QuoTime end)
{
  guint parts = QUO_CARD_ROLE | QUO_CARD_TERM | QUO_CARD_TALLY;
  QuoStaging staging = { .from = MAX (time - 30 * QUO_MILLISECOND, 0),
                         .to = time,
                         .lesson_to = end,
                         .parts = parts,
                         .all_parts = parts };
  QuoView view = { .viewport = { 1280, 620, .zoom = 1 },
                   .content.lowest = QUO_LEVEL_ROUTINE,
                   .content.hidden = QUO_FIGURE_LEGEND,
                   .interaction.time = time };

  if (renderer == CARDS)
    {
      view.content.staging = &staging;
      view.content.from = staging.from;
      view.content.to = staging.to;
    }
  return fixture_draw (diagram, &view);
}

/* Finds the walls and the nodes. The first item of a node has its shape. */
static void
read_scene (Frame *frame)
{
  g_array_set_size (frame->walls, 0);
  for (guint i = quo_scene_get_n_items (frame->scene); i-- > 0;)
    {
      const QuoItem *item = item_at (frame, i);
      guint64 id = quo_scene_get_id (frame->scene, i);

      if (item->primitive == QUO_PRIMITIVE_POLYLINE
          && g_str_has_prefix (quo_scene_string (frame->scene, item->title), "partitioned"))
        g_array_append_vals (frame->walls, quo_scene_points (frame->scene, item), 2);
      if (item->group != 0 && id >= node_id (0) && id < node_id (frame->n_nodes))
        frame->centers[quo_thing_index (id)] = center_of (frame, i);
    }
}

static void
check_frame (Frame *frame)
{
  g_test_message ("%s at %" G_GINT64_FORMAT " ns", renderer_names[frame->renderer], frame->time);
  read_scene (frame);
  check_roles (frame);
  check_walls (frame);
  check_sides (frame);
  check_messages (frame);
  for (guint node = 0; node < frame->n_nodes; node++)
    check_votes (frame, node);
}

static void
advance (Frame *frame, QuoTime time)
{
  guint32 end = quo_trace_find (frame->trace, time);

  frame->time = time;
  for (guint32 i = quo_replay_position (frame->replay); i < end; i++)
    {
      guint node = quo_trace_node (frame->trace, i);

      quo_replay_seek (frame->replay, i + 1);
      if (node < frame->n_nodes && quo_replay_life (frame->replay, node) != QUO_LIFE_DOWN)
        frame->known[node] = read_configuration (frame->replay, node);
    }
}

/* Lists the times just after each loss, each answer that is not an acknowledgement, and each fault. */
static GArray *
list_times (QuoTrace *trace)
{
  GArray *times = g_array_new (FALSE, FALSE, sizeof (QuoTime));
  QuoTime last = -1;
  QuoEvent event;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      quo_trace_read (trace, i, &event);

      gboolean is_message = event.kind == QUO_EVENT_SEND || event.kind == QUO_EVENT_DELIVER;
      gboolean is_vote = is_message && strstr (message_id (trace, &event), "VoteReply") != NULL;
      gboolean is_refusal
        = event.kind == QUO_EVENT_SEND && is_answer (trace, &event) && event.values[1] == 0;
      gboolean is_fault = event.kind == QUO_EVENT_LOSE || event.kind == QUO_EVENT_LINKS;

      if ((!is_vote && !is_refusal && !is_fault) || event.time < last)
        continue;
      last = event.time + 1;
      g_array_append_val (times, last);
    }
  return times;
}

static void
check_run (QuoRun *run, guint n_frames)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (QuoReplay) replay = quo_replay_new (trace);
  g_autoptr (GArray) walls = g_array_new (FALSE, FALSE, sizeof (QuoPoint));
  g_autoptr (GArray) times = list_times (trace);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  Frame frame
    = { .trace = trace, .replay = replay, .n_nodes = quo_trace_n_nodes (trace), .walls = walls };
  gboolean is_small = frame.n_nodes <= RING_MAX;

  g_assert_cmpuint (frame.n_nodes, <=, NODES_MAX);
  n_frames = MIN (n_frames, times->len);
  for (guint i = 0; i < n_frames; i++)
    {
      advance (&frame, g_array_index (times, QuoTime, (guint64) i * times->len / n_frames));
      for (frame.renderer = is_small ? RING : DISCS; frame.renderer <= (is_small ? CARDS : DISCS);
           frame.renderer++)
        {
          g_autoptr (QuoScene) scene
            = draw (diagram, frame.renderer, frame.time, quo_run_end (run));

          frame.scene = scene;
          check_frame (&frame);
        }
    }
}

static void
agrees_with_replay (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);

  check_run (run, sample_size (8, 30));
}

static void
bundled_agrees_with_replay (gconstpointer name)
{
  g_autoptr (QuoRun) run = fixture_shipped (name);

  check_run (run, sample_size (16, 100));
}

/* Five of the servers vote, and n6 learns. n1 leads until it crashes, as does a spare server. n5 then
 * stands with a log that is behind. */
static void
cluster_agrees_with_replay (gconstpointer data)
{
  guint n_nodes = GPOINTER_TO_UINT (data);
  g_autofree char *json = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'raft', 'nodes': %u, 'until': '1100ms', 'options': {'members':"
    " 'n1 n2 n3 n4 n5', 'heartbeat-interval': '100ms', 'election-timeout': '1s'},"
    " 'network': {'latency': {'uniform': ['10ms', '25ms']}},"
    " 'clients': [{'id': 'alice', 'at': 'n1'}], 'script': ["
    " {'at': '1ms', 'do': 'fire', 'node': 'n1', 'timer': 'election'},"
    " {'at': '150ms', 'do': 'add-learner', 'node': 'n1', 'server': 'n6'},"
    " {'at': '400ms', 'do': 'partition', 'groups': [['n1', 'n2', 'n3']]},"
    " {'at': '420ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 7},"
    " {'at': '550ms', 'do': 'crash', 'node': 'n1'}, {'at': '550ms', 'do': 'crash', 'node': 'n7'},"
    " {'at': '600ms', 'do': 'fire', 'node': 'n4', 'timer': 'election'},"
    " {'at': '700ms', 'do': 'partition', 'groups': [['n4', 'n6']]},"
    " {'at': '750ms', 'do': 'fire', 'node': 'n5', 'timer': 'election'}]}",
    n_nodes);
  g_autoptr (QuoRun) run = fixture_run (json);

  check_run (run, G_MAXUINT);
}

/* A, B, C and D vote, and D and the spare server E are cut off. A crash changes no size. While A
 * removes D, there is no single majority. Afterwards D has no vote, although it cannot know that. */
static void
sides_have_sizes_while_the_voters_agree (void)
{
  static const struct
  {
    QuoTime ms;
    const char *sizes[2];
  } cases[] = { { 250, { "3 of 4", "1 of 4" } },
                { 350, { "3 of 4", "1 of 4" } },
                { 601, { NULL } },
                { 900, { "3 of 3", "0 of 3" } },
                { 450, { "3 of 4 (1 crashed)", "1 of 4" } } };
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'raft', 'nodes': ['A', 'B', 'C', 'D', 'E'], 'until': '1s',"
    " 'options': {'members': 'A B C D', 'election-timeout': '2s'}, 'script': ["
    " {'at': '1ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},"
    " {'at': '200ms', 'do': 'partition', 'groups': [['A', 'B', 'C']]},"
    " {'at': '300ms', 'do': 'crash', 'node': 'E'},"
    " {'at': '400ms', 'do': 'crash', 'node': 'B'}, {'at': '500ms', 'do': 'restart', 'node': 'B'},"
    " {'at': '600ms', 'do': 'change-members', 'node': 'A', 'members': 'A B C'}]}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    for (Renderer renderer = RING; renderer <= CARDS; renderer++)
      {
        g_autoptr (QuoScene) scene
          = draw (diagram, renderer, cases[i].ms * QUO_MILLISECOND, quo_run_end (run));
        g_autofree char *text = quo_scene_to_text (scene);
        guint n = cases[i].sizes[0] != NULL ? 2 : 0;

        g_assert_cmpuint (fixture_count (text, "^text .*\"\\d of \\d"), ==, n);
        for (guint k = 0; k < n; k++)
          fixture_find_text (scene, cases[i].sizes[k]);
      }
}

/* Of many discs, a client stands on the side of its nodes. */
static void
a_client_stays_on_its_side (void)
{
  for (guint home = 1; home <= 10; home++)
    {
      g_autofree char *json = g_strdup_printf (
        "{'quorate': 1, 'protocol': 'raft', 'nodes': 10, 'until': '10ms', 'clients': [{'id':"
        " 'alice', 'at': 'n%u'}], 'script': [{'at': '1ms', 'do': 'partition', 'groups':"
        " [['n1', 'n2', 'n3', 'n4']]}]}",
        home);
      g_autoptr (QuoRun) run = fixture_run (json);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
      g_autoptr (QuoScene) scene = draw (diagram, DISCS, quo_run_end (run), quo_run_end (run));
      g_autoptr (GArray) walls = g_array_new (FALSE, FALSE, sizeof (QuoPoint));
      Frame frame = { DISCS, scene, .n_nodes = 10, .walls = walls };

      read_scene (&frame);
      g_assert_cmpuint (walls->len, ==, 2);
      g_assert_false (are_parted (&frame, quo_box_center (fixture_find_text (scene, "alice")),
                                  frame.centers[home - 1]));
    }
}

/* A and B of the three voters stay together. */
static void
spare_servers_are_not_counted (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);

  for (Renderer renderer = RING; renderer <= CARDS; renderer++)
    {
      g_autoptr (QuoScene) scene
        = draw (diagram, renderer, 450 * QUO_MILLISECOND, quo_run_end (run));
      g_autofree char *text = quo_scene_to_text (scene);

      g_assert_cmpuint (fixture_count (text, "^text .*\"2 of 3\""), ==, 1);
      g_assert_cmpuint (fixture_count (text, "^text .*\"1 of 3\""), ==, 1);
      g_assert_cmpuint (fixture_count (text, "^ *text .*\"not a member"), ==, 2);
    }
  check_run (run, G_MAXUINT);
}

/* Each frame changes one thing that the seats depend on: the sides, a client's side, the size of the
 * pane, the medium, or a node's place. A new diagram has no earlier seats. */
static void
clients_follow_the_layout (void)
{
  static const struct
  {
    QuoTime ms;
    double width;
    gboolean is_picture;
    double dragged_to; /* the x of n2, or 0 */
  } frames[] = { { 50, 1060 }, { 150, 1060 },     { 250, 1060 },        { 50, 1060 },
                 { 50, 560 },  { 50, 560, TRUE }, { 50, 560, TRUE, 60 } };
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'raft', 'nodes': 7, 'until': '300ms', 'clients': [{'id': 'alice',"
    " 'at': 'n1'}, {'id': 'a-client-with-a-long-name', 'at': 'n2'}, {'id': 'carol', 'at': 'n2'}],"
    " 'script': [{'at': '100ms', 'do': 'partition', 'groups': [['n2']]},"
    " {'at': '200ms', 'do': 'partition', 'groups': [['n2', 'alice']]}]}");
  g_autoptr (QuoDiagram) used = fixture_diagram ("network", run);

  for (guint i = 0; i < G_N_ELEMENTS (frames); i++)
    {
      g_autoptr (QuoDiagram) fresh = fixture_diagram ("network", run);
      QuoView view = { .viewport = { frames[i].width, 520, .zoom = 1 },
                       .content.is_picture = frames[i].is_picture,
                       .interaction = { frames[i].ms * QUO_MILLISECOND, .is_moving = TRUE } };
      double x = 0, y = 0;

      for (guint k = 0; k < 2 && frames[i].dragged_to > 0; k++)
        g_assert_true (quo_diagram_drag (k == 0 ? used : fresh, &view, node_id (1),
                                         frames[i].dragged_to, 60, &x, &y));

      g_autofree char *drawn = fixture_draw_text (used, &view);
      g_autofree char *expected = fixture_draw_text (fresh, &view);

      g_assert_cmpstr (drawn, ==, expected);
    }
}

int
main (int argc, char **argv)
{
  static const char *const bundled[][2] = { { "start", "../start/raft" },
                                            { "starter", "../starters/raft" },
                                            { "joint-consensus", "raft-joint-consensus" } };

  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (bundled); i++)
    {
      g_autofree char *path = g_strconcat ("/mid-run/agrees-with-the-replay/", bundled[i][0], NULL);

      g_test_add_data_func (path, bundled[i][1], bundled_agrees_with_replay);
    }
  g_test_add_data_func ("/mid-run/agrees-with-the-replay/seven-nodes", GUINT_TO_POINTER (7),
                        cluster_agrees_with_replay);
  g_test_add_data_func ("/mid-run/agrees-with-the-replay/ten-nodes", GUINT_TO_POINTER (10),
                        cluster_agrees_with_replay);
  generated_add_protocol_cases ("/mid-run/agrees-with-the-replay/generated", "raft", 5, 60,
                                agrees_with_replay);
  regression_add ("/mid-run/spare-servers-are-not-counted/ring", "spare-servers",
                  spare_servers_are_not_counted);
  regression_add ("/mid-run/spare-servers-are-not-counted/dragged", "spare-servers-dragged",
                  spare_servers_are_not_counted);
  g_test_add_func ("/mid-run/clients-follow-the-layout", clients_follow_the_layout);
  g_test_add_func ("/mid-run/a-client-stays-on-its-side", a_client_stays_on_its_side);
  g_test_add_func ("/mid-run/sides-have-sizes-while-the-voters-agree",
                   sides_have_sizes_while_the_voters_agree);
  return picture_run_tests ();
}
