/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The workloads echo and unique-ids. They change no object, so the engine knows their
 * operations as transactions in a form of the protocol's own. */

#include "protocol/program/canonical.h"

#include "base/gettext.h"

static void
ask_for (Asking     *self,
         const char *type,
         gint64      value)
{
  self->op->kind = QUO_OP_TRANSACTION;
  self->op->key = quo_cluster_intern (self->cluster, type);
  self->op->value = value;
  quo_json_add_text (self->body, "type", type);
}

static void
ask_echo (Asking *self)
{
  const char *given = quo_cluster_text (self->cluster, self->op->value);

  if (self->is_generated)
    {
      g_autofree char *text = g_strdup_printf ("Please echo %u",
                                               (guint) quo_asking_draw (self, 128));

      ask_for (self, "echo", quo_cluster_intern (self->cluster, text));
    }
  else
    ask_for (self, "echo", quo_asking_value (self, given, self->number));
  quo_json_add_text (self->body, "echo",
                     quo_cluster_text (self->cluster, self->op->value));
}

static gboolean
hear_echo (Hearing *self)
{
  g_autofree char *sent = quo_json_to_line (quo_json_get (self->request, "echo"));
  g_autofree char *got = quo_json_to_line (quo_json_get (self->body, "echo"));
  g_autofree char *payload = quo_body_plain (quo_json_get (self->body, "echo"));

  self->answer->value = quo_cluster_intern (self->cluster, payload);
  if (!g_str_equal (sent, got))
    quo_hearing_reject (self, INVARIANT_SAME_PAYLOAD, _("the payload is %s instead of %s"),
                                                      got, sent);

  return TRUE;
}

/* Maelstrom requires the payload in every response, so an error is a violation. */
static void
end_echo (Hearing *self)
{
  if (g_str_equal (quo_body_text (self->body, "type"), "error"))
    quo_hearing_reject (self, INVARIANT_SAME_PAYLOAD, _("expected the payload, found %s"),
                        quo_cluster_text (self->cluster, self->answer->body));
}

static void
ask_id (Asking *self)
{
  ask_for (self, "generate", 0);
}

static gboolean
hear_id (Hearing *self)
{
  QuoResult *answer = self->answer;
  g_autofree char *id = quo_json_to_line (quo_json_get (self->body, "id"));
  g_autofree char *canonical = quo_canonical_json (self->cluster, quo_json_get (self->body, "id"));
  const gint64 *first;
  gint64 key;

  if (quo_json_get (self->body, "id") == NULL)
    return FALSE;
  answer->value = quo_cluster_intern (self->cluster, id);
  key = quo_cluster_intern (self->cluster, canonical);
  first = quo_map_find (&self->clients->ids, key);
  if (first != NULL)
    quo_hearing_reject (self, INVARIANT_UNIQUE_IDS,
                        _("the ID %s was already issued to %s (msg_id %u)"), id,
                        quo_cluster_label (self->cluster, (guint) (*first >> 32)),
                        (guint) *first);
  else
    quo_map_set (&self->clients->ids, key, quo_map_pair (answer->op.client, answer->op.serial));

  return TRUE;
}

const Workload quo_program_echo = { ask_echo, hear_echo, end_echo };
const Workload quo_program_unique_ids = { ask_id, hear_id };
