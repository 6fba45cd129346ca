/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The participants of a Mermaid sequence diagram: their declarations and activations. */

#include "evidence/mermaid/mermaid-reader-private.h"

#include "base/gettext.h"

#include <string.h>

/* An arrow ends at the activations that are open at it, or that begin directly after it. */
void
quo_mermaid_count_activations (QuoMermaidReader *self)
{
  for (guint i = 0; i < 2 && self->evidence->arrows->len > 0; i++)
    {
      guint lane = LAST (self->evidence->info.statements, QuoStatement)->ends[i];
      guint *n = &LAST (self->evidence->arrows, QuoMermaidArrow)->n_active[i];

      *n = MAX (*n, self->active[lane].length);
    }
}

gboolean
quo_mermaid_activate (QuoMermaidReader *self, int lane, int change, const char *p)
{
  if (lane < 0)
    return FALSE;
  if (change < 0 && self->active[lane].length == 0)
    return quo_input_fail (self->input, place_of (self, p),
                           _ ("cannot deactivate a participant that is not active"));

  GQueue *active = &self->active[lane];

  if (change < 0)
    DECORATION (self, GPOINTER_TO_UINT (g_queue_pop_tail (active)))->to
      = self->evidence->info.statements->len;
  else
    {
      g_queue_push_tail (active, GUINT_TO_POINTER (self->evidence->decorations->len));
      decorate (self, QUO_DECORATION_ACTIVATION, "activate", lane)->depth = active->length - 1;
    }
  quo_mermaid_count_activations (self);
  quo_evidence_set (self->evidence, QUO_LANE (self->evidence, lane)->last, QUO_KEPT_ACTIVITY, 0,
                    change);

  return TRUE;
}

static int
add_lane (QuoMermaidReader *self, const char *id, const char *p)
{
  g_autofree char *name = quo_mermaid_label (self->evidence, id);
  int lane = quo_evidence_lane (self->evidence, id, name, place_of (self, p));

  for (guint i = 0; lane >= 0 && i < self->early->len;)
    {
      const QuoDecoration *early = &g_array_index (self->early, QuoDecoration, i++);

      if (!g_str_equal (early->text, id))
        continue;
      quo_mermaid_activate (self, lane, 1, p);
      LAST (self->evidence->decorations, QuoDecoration)->from = early->from;
      LAST (self->evidence->decorations, QuoDecoration)->line = early->line;
      g_array_remove_index (self->early, --i);
    }

  return lane;
}

static gboolean
is_name (const char *id)
{
  return *id != '\0' && strpbrk (id, "<>:,") == NULL && !quo_mermaid_is_comment (id);
}

/* Returns: the lane that the @length bytes at @p name, or -1 with an error */
int
quo_mermaid_find_lane (QuoMermaidReader *self, const char *p, gsize length)
{
  g_autofree char *id = g_strstrip (g_strndup (p, length));
  int lane = quo_evidence_find_lane (self->evidence, id);

  if (lane >= 0)
    return lane;
  if (is_name (id))
    return add_lane (self, id, p);
  quo_input_fail (self->input, place_of (self, p), _ ("expected the name of a participant"));

  return -1;
}

/* Returns: the type that the declaration @match, with its YAML @data, gives its participant */
static const char *
find_type (QuoMermaidReader *self, const GMatchInfo *match, const char *data)
{
  static const char *const types[]
    = { "participant", "actor",       "boundary", "control", "entity",
        "database",    "collections", "queue",    NULL };
  g_autofree char *actor = g_match_info_fetch_named (match, "actor");
  g_autofree char *type = data != NULL ? quo_mermaid_yaml_get (data, TRUE, "type") : NULL;

  if (type != NULL && g_strv_contains (types, type))
    return quo_evidence_keep (self->evidence, type);
  if (type != NULL)
    quo_mermaid_ignore (self->evidence, self->input->place.line, type);

  return types[*actor != '\0'];
}

/* Only a declaration with a label changes a participant that exists already. */
static void
declare (QuoMermaidReader *self, const GMatchInfo *match, int lane, gboolean is_new)
{
  g_autofree char *data = g_match_info_fetch_named (match, "data");
  g_autofree char *label = g_match_info_fetch_named (match, "label");
  g_autofree char *alias = data != NULL ? quo_mermaid_yaml_get (data, TRUE, "alias") : NULL;
  const char *markup = label != NULL && *label != '\0' ? label : alias;

  if (!is_new && markup == NULL)
    return;

  QuoDecoration *own
    = decorate (self, QUO_DECORATION_PARTICIPANT, find_type (self, match, data), lane);

  if (markup != NULL)
    {
      g_autofree char *name = quo_mermaid_label (self->evidence, markup);

      QUO_LANE (self->evidence, lane)->name = quo_evidence_name (self->evidence, name);
      own->text = quo_evidence_keep (self->evidence, name);
    }
}

gboolean
quo_mermaid_read_participant (QuoMermaidReader *self, const char *word, const char *rest)
{
  g_autoptr (GMatchInfo) match = NULL;
  guint n_lanes = self->evidence->lanes->len;
  int start = 0, end = 0, lane;

  if (g_regex_match (self->declaration, self->statement, 0, &match))
    g_match_info_fetch_named_pos (match, "id", &start, &end);
  lane = quo_mermaid_find_lane (self, start > 0 ? self->statement + start : rest,
                                (gsize) (end - start));
  if (lane < 0)
    return FALSE;
  declare (self, match, lane, (guint) lane == n_lanes);
  if (g_str_equal (word, "create"))
    decorate (self, QUO_DECORATION_CREATE, word, lane);
  if (innermost (self) != NULL && g_str_equal (innermost (self)->word, "box"))
    {
      QuoDecoration *box = DECORATION (self, innermost (self)->decoration);

      box->first = MIN (box->first, (guint) lane);
      box->last = MAX (box->last, (guint) lane);
    }

  return TRUE;
}

/* The participant may first appear in the next message, so it is looked up at the end. */
gboolean
quo_mermaid_read_destroy (QuoMermaidReader *self, const char *word, const char *rest)
{
  decorate (self, QUO_DECORATION_DESTROY, word, -1)->text
    = quo_evidence_keep (self->evidence, rest);

  return TRUE;
}

/* An activation does not declare its participant, so it may have to wait for it. */
gboolean
quo_mermaid_read_activation (QuoMermaidReader *self, const char *word, const char *rest)
{
  gboolean is_start = word[0] == 'a';
  gboolean is_early = is_name (rest) && quo_evidence_find_lane (self->evidence, rest) < 0;

  if (is_early && is_start && self->early->len < QUO_LANES_MAX)
    {
      QuoDecoration early = { .text = quo_evidence_keep (self->evidence, rest),
                              .line = self->input->place.line,
                              .from = self->evidence->info.statements->len };

      g_array_append_val (self->early, early);
      return TRUE;
    }
  for (guint i = self->early->len; is_early && !is_start && i-- > 0;)
    if (g_str_equal (g_array_index (self->early, QuoDecoration, i).text, rest))
      {
        quo_mermaid_ignore (self->evidence, g_array_index (self->early, QuoDecoration, i).line,
                            "activate");
        g_array_remove_index (self->early, i);
        return TRUE;
      }

  return quo_mermaid_activate (self, quo_mermaid_find_lane (self, rest, strlen (rest)),
                               is_start ? 1 : -1, rest);
}

/* A menu is not drawn, but it declares its participant. */
gboolean
quo_mermaid_read_menu (QuoMermaidReader *self, const char *word, const char *rest)
{
  gsize length = strcspn (rest, "<>:,");

  quo_mermaid_ignore (self->evidence, self->input->place.line, word);

  return length == 0 || rest[length] != ':' || quo_mermaid_find_lane (self, rest, length) >= 0;
}
