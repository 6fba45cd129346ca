/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/transaction-roles.h"

#include "contract/meaning.h"
#include "contract/table.h"
#include "contract/work-meaning.h"
#include "trace/lookup.h"
#include "trace/scan.h"

typedef struct
{
  guint32 event;
  gint64 transaction;
} ShownTransaction;

typedef struct
{
  guint32 event;
  QuoOtherTransactions others;
} OthersChange;

typedef struct
{
  QuoTable *roles; /* by transaction: the role of its phase */
  gint64 latest;   /* the transaction of the role field */
  int field_role;
  int shown_role;
  gboolean has_roles; /* it is not a node, such as an acceptor, whose role ignores transactions */
  GArray *shown;      /* ShownTransaction */
  GArray *others;     /* OthersChange */
  QuoMap decided;     /* the transactions that the node has decided at @changed_at */
  QuoTime changed_at; /* the latest change of a role */
} TransactionSite;

struct _QuoTransactionRoles
{
  QuoTrace *trace;
  const QuoDeclaration *declaration;
  int role_field, phase_field, latest_field;
  guint n_nodes;
  gint64 lowest, highest;
  TransactionSite *sites;
};

/* Returns NULL unless the protocol declares the phases of its transactions. */
QuoTransactionRoles *
quo_transaction_roles_new (QuoTrace *trace)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  const QuoSemantics *semantics = quo_semantics_of (declaration);

  if (semantics->work == NULL || semantics->work->phases == NULL)
    return NULL;

  QuoTransactionRoles *self = g_new (QuoTransactionRoles, 1);

  *self = (QuoTransactionRoles){
    .trace = trace,
    .declaration = declaration,
    .role_field = quo_declaration_find_use (declaration, QUO_USE_ROLE),
    .phase_field = quo_declaration_find_field (declaration, semantics->work->phases),
    .latest_field = quo_declaration_find_field (declaration, semantics->transaction),
    .n_nodes = quo_trace_n_nodes (trace),
    .lowest = G_MAXINT64,
    .sites = g_new (TransactionSite, quo_trace_n_nodes (trace)),
  };
  g_assert (self->role_field >= 0 && self->phase_field >= 0 && self->latest_field >= 0);

  int initial = (int) declaration->fields[self->role_field].initial;

  for (guint i = 0; i < self->n_nodes; i++)
    self->sites[i] = (TransactionSite){
      .roles = quo_table_new (1),
      .field_role = initial,
      .shown_role = initial,
      .shown = g_array_new (FALSE, FALSE, sizeof (ShownTransaction)),
      .others = g_array_new (FALSE, FALSE, sizeof (OthersChange)),
    };
  return self;
}

void
quo_transaction_roles_free (QuoTransactionRoles *self)
{
  for (guint i = 0; i < self->n_nodes; i++)
    {
      quo_table_free (self->sites[i].roles);
      g_array_unref (self->sites[i].shown);
      g_array_unref (self->sites[i].others);
      quo_map_clear (&self->sites[i].decided);
    }
  g_free (self->sites);
  g_free (self);
}

static void
add_move (GArray *moves, int from, int to)
{
  if (moves != NULL && from != to)
    g_array_append_vals (moves, &(QuoTransactionMove){ from, to }, 1);
}

static gboolean
is_decided (const QuoTransactionRoles *self, gint64 role)
{
  QuoMeaning meaning = self->declaration->roles[role].meaning;

  return meaning == QUO_MEANS_COMMITTED || meaning == QUO_MEANS_ABORTED;
}

/* Returns whether the row changes the role of its transaction. */
static gboolean
read_row (QuoTransactionRoles *self, TransactionSite *site, const QuoChange *row, GArray *moves)
{
  const gint64 *known = quo_table_get (site->roles, row->key);
  int before = known != NULL ? (int) *known : -1;
  gint64 role = quo_semantics_of (self->declaration)->work->role_of_phase[row->columns[0]];
  /* The role field does not record that a transaction begins in the role of the one before. */
  gboolean is_unrecorded = row->key < site->latest || (known == NULL && role == site->field_role);

  self->lowest = MIN (self->lowest, row->key);
  self->highest = MAX (self->highest, row->key);
  quo_table_set (site->roles, row->key, &role);
  site->has_roles |= role == site->field_role;
  if (is_unrecorded && site->has_roles)
    add_move (moves, before, (int) role);
  return before != role;
}

/* Records that @event changes the role of @transaction, which the node knew already if @is_known. */
static void
note_change (QuoTransactionRoles *self, guint32 event, gint64 transaction, gboolean is_known)
{
  TransactionSite *site = &self->sites[quo_trace_node (self->trace, event)];

  if (site->changed_at != quo_trace_time (self->trace, event))
    quo_map_clear (&site->decided);
  site->changed_at = quo_trace_time (self->trace, event);
  if (is_known && is_decided (self, *quo_table_get (site->roles, transaction)))
    quo_map_set (&site->decided, transaction, TRUE);
}

/* Returns the transaction whose role @event has changed last, or 0. */
static gint64
read_changes (QuoTransactionRoles *self, TransactionSite *site, guint32 event, GArray *moves)
{
  guint32 fields = quo_field_bit (self->role_field) | quo_field_bit (self->phase_field)
                   | quo_field_bit (self->latest_field);
  QuoChangeReader reader;
  QuoChange change;
  gint64 changed = 0;

  quo_trace_changes (self->trace, event, &reader);
  while (quo_change_reader_next_of (&reader, fields, &change))
    if ((int) change.field == self->latest_field)
      site->latest = change.value;
    else if ((int) change.field == self->role_field)
      {
        add_move (moves, site->field_role, (int) change.value);
        site->field_role = (int) change.value;
        site->has_roles |= site->latest != 0;
        changed = site->latest;
      }
    else if (change.kind != QUO_CHANGE_ROW)
      quo_table_remove (site->roles, change.key);
    else
      {
        gboolean is_known = quo_table_get (site->roles, change.key) != NULL;

        if (!read_row (self, site, &change, moves))
          continue;
        note_change (self, event, change.key, is_known);
        changed = change.key;
      }
  return changed;
}

static gint64
choose_shown (const QuoTransactionRoles *self, const TransactionSite *site, gint64 wanted)
{
  const gint64 *role = quo_table_get (site->roles, wanted);
  gint64 other = 0;

  if (role == NULL || !site->has_roles)
    return site->latest;
  for (guint i = 0; is_decided (self, *role) && i < quo_table_n_rows (site->roles); i++)
    if (!is_decided (self, *quo_table_nth (site->roles, i, &other)))
      return other;
  return wanted;
}

static QuoOtherTransactions
list_others (const QuoTransactionRoles *self, const TransactionSite *site, gint64 shown)
{
  QuoOtherTransactions others = { 0 };

  for (guint i = 0; site->has_roles && !others.has_more && i < quo_table_n_rows (site->roles); i++)
    {
      QuoTransactionRole other = { 0 };

      other.role = (int) *quo_table_nth (site->roles, i, &other.transaction);
      if (other.transaction == site->latest)
        other.role = site->field_role;
      other.is_decided = is_decided (self, other.role);
      if (other.transaction == shown
          || (other.is_decided && !quo_map_contains (&site->decided, other.transaction)))
        continue;
      others.has_more = others.n == QUO_OTHER_TRANSACTIONS_MAX;
      if (!others.has_more)
        others.at[others.n++] = other;
    }
  return others;
}

/* Returns whether @event changes the transactions of its node besides @shown. */
static gboolean
update_others (QuoTransactionRoles *self, guint32 event, gint64 shown)
{
  guint node = quo_trace_node (self->trace, event);
  OthersChange now = { event, list_others (self, &self->sites[node], shown) };
  QuoOtherTransactions before = quo_transaction_roles_others_at (self, node, event);
  gboolean is_same = now.others.n == before.n && now.others.has_more == before.has_more;

  for (guint i = 0; is_same && i < before.n; i++)
    is_same = now.others.at[i].transaction == before.at[i].transaction
              && now.others.at[i].role == before.at[i].role;
  if (!is_same)
    g_array_append_val (self->sites[node].others, now);
  return !is_same;
}

/* Reads the next event of a node, and appends each QuoTransactionMove to @moves unless that is NULL.
 * Returns whether the node now shows another role or transaction, or others beside it. */
gboolean
quo_transaction_roles_read (QuoTransactionRoles *self, guint32 event, GArray *moves)
{
  guint node = quo_trace_node (self->trace, event);

  g_assert (node < self->n_nodes);

  TransactionSite *site = &self->sites[node];
  gint64 before
    = site->shown->len > 0
        ? g_array_index (site->shown, ShownTransaction, site->shown->len - 1).transaction
        : 0;
  int role_before = site->shown_role;
  gboolean is_crash = quo_trace_kind (self->trace, event) == QUO_EVENT_CRASH;

  if (is_crash)
    {
      quo_table_clear (site->roles);
      site->latest = 0;
      site->field_role = (int) self->declaration->fields[self->role_field].initial;
    }

  gint64 changed = read_changes (self, site, event, moves);
  ShownTransaction now = { event, choose_shown (self, site, changed != 0 ? changed : before) };

  site->shown_role = now.transaction == site->latest
                       ? site->field_role
                       : (int) *quo_table_get (site->roles, now.transaction);
  if (now.transaction != before)
    g_array_append_val (site->shown, now);

  gboolean has_new_others
    = (changed != 0 || is_crash) && update_others (self, event, now.transaction);

  return has_new_others || site->shown_role != role_before
         || (now.transaction != before && before != 0 && site->has_roles);
}

int
quo_transaction_roles_role (const QuoTransactionRoles *self, guint node)
{
  return self->sites[node].shown_role;
}

gint64
quo_transaction_roles_shown_at (const QuoTransactionRoles *self, guint node, guint32 n_events)
{
  GArray *shown = self->sites[node].shown;
  guint n = quo_count_before (shown->data, shown->len, sizeof (ShownTransaction), n_events);

  return n > 0 ? g_array_index (shown, ShownTransaction, n - 1).transaction : 0;
}

QuoOtherTransactions
quo_transaction_roles_others_at (const QuoTransactionRoles *self, guint node, guint32 n_events)
{
  GArray *changes = self->sites[node].others;
  guint n = quo_count_before (changes->data, changes->len, sizeof (OthersChange), n_events);

  return n > 0 ? g_array_index (changes, OthersChange, n - 1).others : (QuoOtherTransactions){ 0 };
}

gint64
quo_transaction_roles_last_of_several (const QuoTransactionRoles *self)
{
  return self->lowest < self->highest ? self->highest : 0;
}
