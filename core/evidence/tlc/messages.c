/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Arrows for the messages of a counterexample. The step that puts a message into a pool
 * sends it, and the step that takes it out receives it. Many specifications never take
 * one out. There a step receives a message that its action names. */

#include "evidence/tlc/tlc-private.h"

#include "base/gettext.h"

#include <string.h>

#define RECEIVES "(?i)rcv|recv|receive|handle|deliver"
#define LOSES    "(^|_)(drop|los[es])|Drop|Los[es]"

/* One copy of a message in a pool. */
typedef struct
{
  QuoTlcMessage *message;
  guint32        step;      /* the item that sent it; QUO_NO_EVENT in the first state */
  int            from;      /* lanes, or -1 */
  int            to;
  GSList        *receivers; /* lanes */
} Copy;

struct _QuoTlcNetwork
{
  QuoEvidence *evidence;
  GPtrArray   *states;
  GPtrArray   *pools;   /* names */
  GPtrArray   *staying; /* copies, the oldest first */
  GPtrArray   *added;   /* by the current step */
  GPtrArray   *removed;
  gboolean     has_receipts;
  gboolean     has_arrows;
  gboolean     has_inferred_losses;
};

static void
copy_free (gpointer data)
{
  Copy *self = data;

  quo_tlc_message_unref (self->message);
  g_slist_free (self->receivers);
  g_free (self);
}

/* The processes have their lanes already. */
QuoTlcNetwork *
quo_tlc_network_new (QuoEvidence *evidence,
                     GPtrArray   *states)
{
  const QuoJson *variables = ((QuoTlcState *) states->pdata[0])->variables;
  QuoTlcNetwork *self = g_new0 (QuoTlcNetwork, 1);

  self->evidence = evidence;
  self->states = states;
  self->pools = g_ptr_array_new ();
  self->staying = g_ptr_array_new_with_free_func (copy_free);
  self->added = g_ptr_array_new ();
  self->removed = g_ptr_array_new_with_free_func (copy_free);
  for (guint i = 0; i < quo_json_length (variables); i++)
    if (quo_tlc_is_pool (evidence, states, quo_json_key (variables, i)))
      g_ptr_array_add (self->pools, (char *) quo_json_key (variables, i));

  return self;
}

gboolean
quo_tlc_network_has (QuoTlcNetwork *self,
                     const char    *variable)
{
  return g_ptr_array_find_with_equal_func (self->pools, variable, g_str_equal, NULL);
}

/* Adds @change to the count of @message. Returns: the new count */
static int
count (GHashTable    *counts,
       QuoTlcMessage *message,
       int            change)
{
  int n = GPOINTER_TO_INT (g_hash_table_lookup (counts, message->id)) + change;

  g_hash_table_insert (counts, message->id, GINT_TO_POINTER (n));

  return n;
}

/* Returns: the sender or the recipient that all @copies have, or -1 */
static int
find_common_end (GPtrArray *copies,
                 gboolean   is_sender)
{
  int common = -1;

  for (guint i = 0; i < copies->len; i++)
    {
      const Copy *copy = copies->pdata[i];
      int lane = is_sender ? copy->from : copy->to;

      if (i > 0 && lane != common)
        return -1;
      common = lane;
    }

  return common;
}

/* Finds what the step to the @nth state adds and removes. The oldest copy leaves first.
 * Returns: the lane that acts according to these messages, or -1 */
int
quo_tlc_network_compare (QuoTlcNetwork *self,
                         guint          nth)
{
  g_autoptr (GPtrArray) messages = g_ptr_array_new_with_free_func (quo_tlc_message_unref);
  g_autoptr (GHashTable) surplus = g_hash_table_new (g_str_hash, g_str_equal);
  gsize n_before;
  g_autofree Copy **before = (Copy **) g_ptr_array_steal (self->staying, &n_before);

  for (guint i = 0; i < self->pools->len; i++)
    quo_tlc_collect (self->evidence, self->states, nth, self->pools->pdata[i], messages);
  for (gsize i = 0; i < n_before; i++)
    count (surplus, before[i]->message, 1);
  for (guint i = 0; i < messages->len; i++)
    {
      QuoTlcMessage *message = messages->pdata[i];

      for (guint k = 0; k < message->n_copies; k++)
        if (count (surplus, message, -1) < 0)
          {
            Copy copy = { g_rc_box_acquire (message), QUO_NO_EVENT, message->from, message->to };

            g_ptr_array_add (self->added, g_memdup2 (&copy, sizeof copy));
          }
    }
  for (gsize i = 0; i < n_before; i++)
    g_ptr_array_add (count (surplus, before[i]->message, -1) >= 0 ? self->removed
                                                                  : self->staying, before[i]);
  if (self->removed->len > 0)
    return find_common_end (self->removed, FALSE);

  return find_common_end (self->added, TRUE);
}

/* Returns: the item; QUO_NO_EVENT unless the two ends are known. They may be the same only
 *   if the message names its sender as its recipient. */
static guint32
add_send (QuoTlcNetwork *self,
          const Copy    *copy,
          int            to)
{
  QuoTime time = copy->step != QUO_NO_EVENT ? QUO_ITEM (self->evidence, copy->step)->time : 0;
  guint32 send;

  if (copy->from < 0 || to < 0 || (to == copy->from && to != copy->message->to))
    return QUO_NO_EVENT;
  send = quo_evidence_send (self->evidence, (guint) copy->from, (guint) to, time, copy->step);
  quo_evidence_say (self->evidence, send, QUO_SENT_MESSAGE, copy->message->label,
                    copy->message->id);
  self->has_arrows = TRUE;

  return send;
}

static gboolean
is_argument (const Copy        *copy,
             const QuoTlcState *state)
{
  const QuoJson *argument;

  for (guint i = 0; (argument = quo_tlc_argument (state, i)) != NULL; i++)
    if (quo_json_length (argument) > 0 && quo_tlc_message_is (copy->message, argument))
      return TRUE;

  return FALSE;
}

/* An action such as RcvPrepared(r) names the kind of a message, and its two ends. */
static gboolean
fits_action (QuoTlcNetwork    *self,
             const Copy       *copy,
             const QuoTlcStep *step)
{
  g_autofree char *name = g_ascii_strdown (step->name, -1);
  const QuoJson *argument;

  for (guint i = 0; (argument = quo_tlc_argument (step->state, i)) != NULL; i++)
    {
      int lane = quo_evidence_find_lane (self->evidence, quo_json_text (argument));

      if (lane >= 0 && lane != step->lane && lane != copy->from)
        return FALSE;
    }

  return copy->message->kind != NULL && strstr (name, copy->message->kind) != NULL
         && g_slist_find (copy->receivers, GINT_TO_POINTER (step->lane)) == NULL;
}

/* Returns: (nullable): the message that @step reads and leaves, if only one fits */
static Copy *
find_read (QuoTlcNetwork    *self,
           const QuoTlcStep *step,
           gboolean          receives)
{
  Copy *found = NULL;
  guint n_found = 0;

  for (guint i = 0; i < self->staying->len; i++)
    {
      Copy *copy = self->staying->pdata[i];

      if (copy->from == step->lane || (copy->to >= 0 && copy->to != step->lane))
        continue;
      if (is_argument (copy, step->state))
        return copy;
      if (receives && fits_action (self, copy, step))
        {
          found = copy;
          n_found++;
        }
    }

  return n_found == 1 ? found : NULL;
}

static guint32
arrive (QuoTlcNetwork    *self,
        Copy             *copy,
        const QuoTlcStep *step,
        gboolean          is_lost)
{
  int to = is_lost || copy->to >= 0 ? copy->to : step->lane;
  guint32 send = add_send (self, copy, to);

  self->has_receipts = TRUE;
  copy->receivers = g_slist_prepend (copy->receivers, GINT_TO_POINTER (to));
  if (send == QUO_NO_EVENT)
    return QUO_NO_EVENT;
  if (!is_lost)
    return quo_evidence_deliver (self->evidence, send, step->time);
  quo_evidence_add (self->evidence, QUO_EVENT_LOSE, (guint) to, step->time, send);

  return QUO_NO_EVENT;
}

/* Adds the arrows that end in @step. A message is lost when the action says so, when another
 * process takes it and its recipient does not change, or when it leaves a shared pool without
 * any effect.
 * Returns: the last delivery to the process that acts, or QUO_NO_EVENT */
guint32
quo_tlc_network_receive (QuoTlcNetwork    *self,
                         const QuoTlcStep *step)
{
  gboolean receives = g_regex_match_simple (RECEIVES, step->name, G_REGEX_RAW, 0);
  gboolean loses = g_regex_match_simple (LOSES, step->name, G_REGEX_RAW, 0);
  gboolean is_idle = !receives && !step->has_effect && self->added->len == 0;
  Copy *read = self->removed->len == 0 ? find_read (self, step, receives) : NULL;
  guint32 delivery = read != NULL ? arrive (self, read, step, loses) : QUO_NO_EVENT;

  for (guint i = 0; i < self->removed->len; i++)
    {
      Copy *copy = self->removed->pdata[i];
      gboolean is_for_other = copy->to >= 0 && copy->to != step->lane;
      gboolean seems_lost
        = is_for_other ? !g_hash_table_contains (step->changed, GINT_TO_POINTER (copy->to))
                       : is_idle && copy->message->owners[0] < 0;
      guint32 arrival = arrive (self, copy, step, loses || seems_lost);

      self->has_inferred_losses |= seems_lost && !loses && copy->from >= 0 && copy->to >= 0;
      if (!is_for_other && arrival != QUO_NO_EVENT)
        delivery = arrival;
    }
  g_ptr_array_set_size (self->removed, 0);

  return delivery;
}

/* The item @step sends what was added. It is QUO_NO_EVENT for the first state. A message
 * in the inbox or the channel of another process is for that process. */
void
quo_tlc_network_send (QuoTlcNetwork *self,
                      guint32        step,
                      gboolean       is_global)
{
  for (guint i = 0; i < self->added->len; i++)
    {
      Copy *copy = self->added->pdata[i];
      const int *owners = copy->message->owners;

      copy->step = step;
      if (step != QUO_NO_EVENT && (!is_global || copy->from < 0))
        copy->from = QUO_ITEM (self->evidence, step)->lane;
      if (copy->to < 0)
        copy->to = owners[owners[0] == copy->from];
      g_ptr_array_add (self->staying, copy);
    }
  g_ptr_array_set_size (self->added, 0);
}

/* Adds the messages that no step has received, and frees @self. */
void
quo_tlc_network_finish (QuoTlcNetwork *self)
{
  for (guint i = 0; i < self->staying->len; i++)
    {
      const Copy *copy = self->staying->pdata[i];
      guint32 send = add_send (self, copy, copy->receivers == NULL ? copy->to : -1);

      if (send != QUO_NO_EVENT && !self->has_receipts)
        quo_evidence_deliver (self->evidence, send,
                              QUO_ITEM (self->evidence, send)->time + QUO_TICK / 2);
    }
  if (self->has_arrows)
    quo_evidence_remark (self->evidence, "%s",
                         self->has_receipts
                         ? _("Messages are inferred from how the variables change.")
                         : _("The trace does not record when messages are received, so each "
                             "arrow ends at the earliest possible point of receipt."));
  if (self->has_inferred_losses)
    quo_evidence_remark (self->evidence, "%s",
                         _("A message that is removed without changing its recipient is drawn as "
                           "lost. The recipient may instead have ignored it."));
  g_ptr_array_unref (self->removed);
  g_ptr_array_unref (self->added);
  g_ptr_array_unref (self->staying);
  g_ptr_array_unref (self->pools);
  g_free (self);
}
