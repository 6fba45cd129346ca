/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The faults of a recording, and the polled state of its nodes. */

#include "evidence/recording/recording-private.h"

#include "base/gettext.h"
#include "contract/parts.h"
#include "trace/text/describe.h"

#include <string.h>

#define POLL_INTERVAL (20 * QUO_MILLISECOND)

static guint32
add (QuoRecordingReader *self, QuoEventKind kind, guint node)
{
  return quo_evidence_add (self->evidence, kind, node, self->time, QUO_NO_EVENT);
}

static void
add_links (QuoRecordingReader *self, QuoLinksChange change, guint32 first, guint32 second)
{
  guint32 item = add (self, QUO_EVENT_LINKS, 0);

  QUO_ITEM (self->evidence, item)->what = (guint8) change;
  QUO_ITEM (self->evidence, item)->texts[0] = first;
  QUO_ITEM (self->evidence, item)->texts[1] = second;
}

/* Returns the groups of the first @n_lanes lanes if @cut is a partition, and 0 otherwise. Every
 * group must have a node, because a recording has no links between clients. */
static guint32
find_groups (QuoRecordingReader *self, const guint8 *cut, guint n_lanes)
{
  char groups[QUO_RECORDED_LANES_MAX + 1] = { 0 };
  char next = '0';

  for (guint lane = 0; lane < n_lanes; lane++)
    {
      int first = g_bit_nth_lsf (~(gulong) cut[lane], -1);

      if (first >= (int) self->n_nodes)
        return 0;
      groups[lane] = (char) (first < (int) lane ? groups[first] : next++);
    }
  for (guint from = 0; from < n_lanes; from++)
    for (guint to = 0; to < self->n_nodes; to++)
      if (((cut[from] >> to) & 1) != (groups[from] != groups[to]))
        return 0;

  return next > '1' ? quo_recording_intern (self, groups) : 0;
}

static gboolean
includes (const guint8 *links, const guint8 *subset)
{
  for (guint lane = 0; lane < QUO_RECORDED_LANES_MAX; lane++)
    if ((subset[lane] & ~links[lane]) != 0)
      return FALSE;

  return TRUE;
}

/* In a trace, a link is down if the latest partition or a single cut affects it. Only a heal ends a
 * partition without starting another, and it also restores the single cuts. */
static void
change_links (QuoRecordingReader *self, const guint8 *cut, guint n_lanes)
{
  static const guint8 none[QUO_RECORDED_LANES_MAX];
  guint32 groups = find_groups (self, cut, n_lanes);

  if (groups != 0 && memcmp (cut, self->partition, sizeof self->partition) != 0)
    {
      add_links (self, QUO_LINKS_PARTITION, groups, 0);
      memcpy (self->partition, cut, sizeof self->partition);
    }
  else if (includes (none, cut) || !includes (cut, self->partition))
    {
      add_links (self, QUO_LINKS_HEAL, 0, 0);
      memset (self->partition, 0, sizeof self->partition);
      memset (self->singles, 0, sizeof self->singles);
    }
  for (guint from = 0; from < self->evidence->lanes->len; from++)
    for (guint to = 0; to < self->n_nodes; to++)
      if (((cut[from] ^ (self->partition[from] | self->singles[from])) >> to) & 1)
        {
          add_links (self, (cut[from] >> to) & 1 ? QUO_LINKS_CUT : QUO_LINKS_RESTORE, from, to);
          self->singles[from] ^= (guint8) (1U << to);
        }
  memcpy (self->cut, cut, sizeof self->cut);
}

static gboolean
read_cut (QuoRecordingReader *self, const QuoJson *links, gboolean is_client, guint8 *cut)
{
  if (links == NULL || !quo_recording_expect (self, links, QUO_JSON_ARRAY))
    return FALSE;
  for (guint i = 0; i < quo_json_length (links); i++)
    {
      const QuoJson *link = quo_json_nth (links, i);
      gboolean is_pair = quo_json_kind (link) == QUO_JSON_ARRAY && quo_json_length (link) == 2;
      int from = is_pair ? quo_recording_lane (self, quo_json_nth (link, 0), is_client) : -1;
      int to = is_pair ? quo_recording_lane (self, quo_json_nth (link, 1), FALSE) : -1;

      if (from < 0 || to < 0 || from == to)
        return quo_input_fail (self->input, quo_json_place (link),
                               is_client ? _ ("expected a link from a client to a node")
                                         : _ ("expected a link between two different nodes"));
      cut[from] |= (guint8) (1U << to);
    }

  return TRUE;
}

gboolean
quo_recording_read_links (QuoRecordingReader *self)
{
  const QuoJson *links = quo_recording_get (self, "cut", QUO_JSON_ARRAY);
  const QuoJson *client_links = quo_json_get (self->line, "client-cut");
  guint8 cut[QUO_RECORDED_LANES_MAX] = { 0 };

  if (!read_cut (self, links, FALSE, cut)
      || (client_links != NULL && !read_cut (self, client_links, TRUE, cut)))
    return FALSE;
  if (memcmp (cut, self->cut, sizeof cut) != 0)
    change_links (self, cut, client_links != NULL ? self->evidence->lanes->len : self->n_nodes);

  return TRUE;
}

/* A signal that changes nothing, such as pausing a node that is down, is not an event. */
static void
change_life (QuoRecordingReader *self, guint index, QuoEventKind kind)
{
  QuoRecordedNode *node = &self->nodes[index];

  if (kind == node->fault || (kind == QUO_EVENT_RESUME && node->fault != QUO_EVENT_PAUSE)
      || (kind == QUO_EVENT_PAUSE && node->fault == QUO_EVENT_CRASH))
    return;
  /* Restarting a node that is not down stops it first. */
  if (kind == QUO_EVENT_RESTART && node->fault != QUO_EVENT_CRASH)
    add (self, QUO_EVENT_CRASH, index);
  add (self, kind, index);
  node->fault = kind;
  node->fault_at = self->time;
  if (kind == QUO_EVENT_CRASH || kind == QUO_EVENT_RESTART)
    {
      node->scalars[QUO_RECORDED_ROLE] = QUO_RECORDED_UNKNOWN;
      node->is_current = FALSE;
    }
}

gboolean
quo_recording_read_fault (QuoRecordingReader *self)
{
  static const char *const words[]
    = { "crash", "restart", "pause", "resume", "promote", "latency", "settle", NULL };
  static const QuoEventKind kinds[]
    = { QUO_EVENT_CRASH, QUO_EVENT_RESTART, QUO_EVENT_PAUSE, QUO_EVENT_RESUME, QUO_EVENT_COMMAND };
  int word = quo_recording_word (self, "f", words);

  if (word < 0)
    return FALSE;
  if (word >= (int) G_N_ELEMENTS (kinds))
    {
      /* The latency that precedes everything else is the initial one. */
      gboolean is_change = g_str_equal (words[word], "latency") && self->has_operations;

      for (guint node = 0; is_change && node < self->n_nodes; node++)
        quo_evidence_say (self->evidence, add (self, QUO_EVENT_NOTE, node), QUO_RECORDED_LATENCY,
                          NULL, NULL);
      return TRUE;
    }

  int node = quo_recording_lane (self, quo_recording_get (self, "node", QUO_JSON_STRING), FALSE);

  if (node >= 0 && kinds[word] == QUO_EVENT_COMMAND)
    add (self, QUO_EVENT_COMMAND, (guint) node);
  else if (node >= 0)
    change_life (self, (guint) node, kinds[word]);

  return node >= 0;
}

/* Returns whether the value is new. */
static gboolean
set_scalar (QuoRecordingReader *self, guint32 item, guint field, gint64 value)
{
  QuoRecordedNode *node = &self->nodes[QUO_ITEM (self->evidence, item)->lane];

  if (value < 0 || value == node->scalars[field])
    return FALSE;
  node->scalars[field] = value;
  quo_evidence_set (self->evidence, item, field, 0, value);

  return TRUE;
}

static void
append_role (QuoRecordingReader *self, const QuoRecordedNode *node, GString *label)
{
  const QuoDeclaration *declaration
    = &quo_recording_protocol (self->evidence->info.recording->database)->declaration;

  g_string_append_printf (label, "%s, %s %" G_GINT64_FORMAT,
                          quo_declared_name (
                            declaration->roles[node->scalars[QUO_RECORDED_ROLE]].id),
                          quo_declared_name (declaration->fields[QUO_RECORDED_EPOCH].id),
                          node->scalars[QUO_RECORDED_EPOCH]);
}

/* Labels the poll @item with its new role and with the values that have changed. */
static gboolean
set_values (QuoRecordingReader *self, guint32 item, const QuoJson *object, gboolean has_new_role)
{
  QuoEvidence *evidence = self->evidence;
  QuoRecordedNode *node = &self->nodes[QUO_ITEM (evidence, item)->lane];
  g_autoptr (GString) label = g_string_new (NULL);
  guint32 values[QUO_RECORDED_KEYS_MAX] = { 0 };

  for (guint i = 0; i < quo_json_length (object); i++)
    {
      int key = quo_recording_key (self, quo_json_key (object, i), quo_json_key_place (object, i));

      if (key < 0 || !quo_recording_value (self, quo_json_nth (object, i), &values[key]))
        return FALSE;
    }
  if (has_new_role && node->scalars[QUO_RECORDED_ROLE] != QUO_RECORDED_UNKNOWN)
    append_role (self, node, label);
  for (guint key = 0; key < self->n_keys; key++)
    if (values[key] != node->values[key])
      {
        node->values[key] = values[key];
        quo_evidence_set (evidence, item, QUO_RECORDED_STORE, self->keys[key], values[key]);
        quo_parts_add_answer (label, quo_names_get (evidence->names, self->keys[key]),
                              quo_names_get (evidence->names, values[key]));
      }
  quo_evidence_say (evidence, item, label->len > 0 ? QUO_RECORDED_CHANGE : QUO_RECORDED_POLL,
                    label->str, NULL);

  return TRUE;
}

/* Returns -1 if the member is missing, or after an error. */
static gint64
read_optional (QuoRecordingReader *self, const char *key, gint64 max)
{
  return quo_json_get (self->line, key) != NULL ? quo_recording_number (self, key, max) : -1;
}

/* A position may use all 64 bits, as a MongoDB timestamp does. It is only displayed. */
static gint64
read_position (QuoRecordingReader *self)
{
  guint64 position;

  return quo_json_uint (quo_json_get (self->line, "position"), &position)
           ? (gint64) MIN (position, G_MAXINT64)
           : read_optional (self, "position", G_MAXINT64);
}

static void
set_poll_times (QuoEvidence *evidence, guint32 item, QuoTime asked, QuoTime unchanged)
{
  const QuoAssignment times[] = { { .value = asked }, { .value = unchanged } };

  QUO_ITEM (evidence, item)->texts[1] = evidence->settings->len;
  g_array_append_vals (evidence->settings, times, G_N_ELEMENTS (times));
}

gboolean
quo_recording_read_sample (QuoRecordingReader *self)
{
  static const char *const roles[] = { "unknown", "backup", "primary", NULL };
  QuoEvidence *evidence = self->evidence;
  int lane = quo_recording_lane (self, quo_recording_get (self, "node", QUO_JSON_STRING), FALSE);
  int role = quo_recording_word (self, "role", roles);
  QuoTime asked = quo_recording_number (self, "asked", self->time);
  QuoTime unchanged = read_optional (self, "unchanged", asked);
  gint64 epoch = read_optional (self, "epoch", G_MAXINT64);
  gint64 position = read_position (self);
  const QuoJson *values = quo_json_get (self->line, "values");

  if (self->input->error != NULL
      || (values != NULL && !quo_recording_expect (self, values, QUO_JSON_OBJECT)))
    return FALSE;

  QuoRecordedNode *node = &self->nodes[lane];

  /* A server may answer before its restart is recorded. */
  if (node->fault == QUO_EVENT_CRASH && values != NULL && asked > node->fault_at)
    change_life (self, (guint) lane, QUO_EVENT_RESTART);

  /* The polls that precede the script give the initial state. */
  gboolean is_initial = asked == 0 && unchanged < 0 && self->time < QUO_MILLISECOND
                        && QUO_ITEM (evidence, QUO_LANE (evidence, lane)->last)->time == 0;
  guint32 item = quo_evidence_add (evidence, QUO_EVENT_NOTE, (guint) lane,
                                   is_initial ? 0 : self->time, QUO_NO_EVENT);

  /* An answer may arrive after the crash that followed it. */
  gboolean has_new_role
    = node->fault != QUO_EVENT_CRASH && set_scalar (self, item, QUO_RECORDED_ROLE, role);

  has_new_role |= set_scalar (self, item, QUO_RECORDED_EPOCH, epoch);
  set_scalar (self, item, QUO_RECORDED_POSITION, position);
  if (values == NULL)
    quo_evidence_say (evidence, item, QUO_RECORDED_NO_ANSWER, NULL, NULL);
  else if (!set_values (self, item, values, has_new_role))
    return FALSE;
  set_poll_times (evidence, item, asked, MAX (unchanged, 0));
  node->is_current = values != NULL && node->fault != QUO_EVENT_CRASH && asked >= node->written_at;

  return TRUE;
}

/* An interrupted run lacks the samples that end a complete run. Every change is recorded, so the
 * last polls before the interruption found none, unless a sample of a write was still due. */
void
quo_recording_close_polls (QuoRecordingReader *self)
{
  for (guint i = 0; i < self->n_nodes; i++)
    if (self->nodes[i].is_current && self->nodes[i].fault != QUO_EVENT_PAUSE)
      {
        guint32 item = add (self, QUO_EVENT_NOTE, i);

        quo_evidence_say (self->evidence, item, QUO_RECORDED_POLL, "", NULL);
        set_poll_times (self->evidence, item, MAX (self->time - POLL_INTERVAL, 0), 0);
      }
}
