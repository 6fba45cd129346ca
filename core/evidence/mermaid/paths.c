/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The histories of a Mermaid diagram with branches. A path takes one branch of each "alt" and
 * "critical", and takes or skips each "opt" and "break". Each path is a group of variants.
 *
 * The branches of "par" are concurrent, which a single order of events cannot always express.
 * So a path has a variant for each interleaving. Only those with the most overlap are needed:
 * a branch's first invocations come first, its last responses come last, and a response is
 * directly followed by the next invocation of its branch.
 */

#include "evidence/mermaid/mermaid-private.h"

#include "base/gettext.h"

#define PATHS_MAX  64
#define ORDERS_MAX 256
#define DEPTH_MAX  64
/* Statements and lanes of all variants together. */
#define WORK_MAX (1u << 20)

/* Enumerates the sequences of choices of a computation that is run repeatedly. */
typedef struct
{
  GArray *digits; /* Digit */
  guint next;
} Odometer;

typedef struct
{
  guint value;
  guint n_values;
} Digit;

typedef struct
{
  guint statement;
  guint call; /* the statement of its invocation, which may be itself */
} Event;

typedef struct
{
  QuoEvidence *evidence;
  const QuoStatement *statements;
  guint n_statements;
  GHashTable *annotations;
  guint *next;     /* for the start of a block or branch: the next branch, or the end */
  guint8 *matters; /* for the start of a block: it contains an operation or a "break" */
  guint *open;     /* by lane: the statement of a pending invocation, from 1 */
  guint8 *is_used; /* by statement: it is an operation on some path */
  gboolean has_loop;
  Odometer path;
  Odometer order;
} Walk;

static guint
choose (Odometer *self, guint n_values)
{
  Digit first = { 0, n_values };

  if (self->next == self->digits->len)
    g_array_append_val (self->digits, first);

  return g_array_index (self->digits, Digit, self->next++).value;
}

/* Returns: FALSE after the last sequence, when the odometer is back at the first */
static gboolean
advance (Odometer *self)
{
  while (self->digits->len > 0)
    {
      Digit *last = &g_array_index (self->digits, Digit, self->digits->len - 1);

      if (++last->value < last->n_values)
        return TRUE;
      g_array_set_size (self->digits, self->digits->len - 1);
    }

  return FALSE;
}

static const QuoMermaidAnnotation *
annotation_of (const Walk *self, guint statement)
{
  return g_hash_table_lookup (self->annotations, GUINT_TO_POINTER (statement));
}

static gboolean
is_operation (const Walk *self, guint statement)
{
  const QuoMermaidAnnotation *annotation = annotation_of (self, statement);

  return annotation != NULL
         && QUO_LANE (self->evidence, self->statements[statement].ends[0])->is_client
         && (annotation->said.is_return || !annotation->said.is_vague);
}

/* Links the branches of each block. Returns: the greatest depth of a block that matters */
static guint
find_blocks (Walk *self)
{
  g_autofree guint *starts = g_new (guint, self->n_statements + 1);
  g_autofree guint *branches = g_new (guint, self->n_statements + 1);
  guint *line = &self->evidence->variants.line;
  guint depth = 0;
  guint depth_max = 0;

  for (guint i = 0; i < self->n_statements; i++)
    {
      const QuoStatement *statement = &self->statements[i];

      if (statement->kind == QUO_STATEMENT_BEGIN)
        {
          depth++;
          starts[depth] = branches[depth] = i;
          self->matters[i] = g_str_equal (statement->word, "break");
        }
      else if (depth > 0 && statement->word == NULL)
        self->matters[starts[depth]] |= (guint8) is_operation (self, i);
      else if (depth > 0)
        branches[depth] = self->next[branches[depth]] = i;
      if (depth == 0 || statement->kind != QUO_STATEMENT_END || !self->matters[starts[depth--]])
        continue;
      statement = &self->statements[starts[depth + 1]];
      depth_max = MAX (depth_max, depth + 1);
      if (depth > 0)
        self->matters[starts[depth]] = TRUE;
      if (g_str_equal (statement->word, "loop"))
        self->has_loop = TRUE;
      else if (*line == 0 || statement->line < *line)
        *line = statement->line;
    }

  return depth_max;
}

/* Moves the next run of invocations or of responses from @branch to @out. */
static void
take_run (const GArray *branch, guint *at, gboolean is_call, GArray *out)
{
  for (; *at < branch->len; (*at)++)
    {
      Event event = g_array_index (branch, Event, *at);

      if ((event.call == event.statement) != is_call)
        break;
      g_array_append_val (out, event);
    }
}

static gboolean
has_call_from (const GArray *branch, guint at)
{
  for (; at < branch->len; at++)
    if (g_array_index (branch, Event, at).call == g_array_index (branch, Event, at).statement)
      return TRUE;

  return FALSE;
}

static void
interleave (Walk *self, GPtrArray *branches, GArray *out)
{
  g_autofree guint *at = g_new0 (guint, branches->len);
  g_autofree guint *ready = g_new0 (guint, branches->len);
  guint n_ready = 0;

  for (guint i = 0; i < branches->len; i++)
    {
      take_run (branches->pdata[i], &at[i], TRUE, out);
      if (has_call_from (branches->pdata[i], at[i]))
        ready[n_ready++] = i;
    }
  while (n_ready > 0)
    {
      guint nth = choose (&self->order, n_ready);
      guint i = ready[nth];

      take_run (branches->pdata[i], &at[i], FALSE, out);
      take_run (branches->pdata[i], &at[i], TRUE, out);
      if (!has_call_from (branches->pdata[i], at[i]))
        ready[nth] = ready[--n_ready];
    }
  for (guint i = 0; i < branches->len; i++)
    take_run (branches->pdata[i], &at[i], FALSE, out);
}

static void walk (Walk *self, guint from, guint to, GArray *out);

/* Returns: whether the statements after the block that begins at @start are reached */
static gboolean
walk_block (Walk *self, guint start, GArray *out) /* NOLINT(misc-no-recursion) */
{
  g_autoptr (GPtrArray) branches = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref);
  const char *word = self->statements[start].word;
  gboolean is_parallel = g_str_equal (word, "par");
  guint n = 0;
  guint chosen = 0;

  for (guint i = start; self->statements[i].kind != QUO_STATEMENT_END; i = self->next[i])
    n++;
  if (n == 1 && !is_parallel && !g_str_equal (word, "loop") && !g_str_equal (word, "critical"))
    chosen = choose (&self->path, 2);
  else if (!is_parallel)
    chosen = choose (&self->path, n);
  for (guint i = start, nth = 0; nth < n; i = self->next[i], nth++)
    if (is_parallel)
      {
        g_ptr_array_add (branches, g_array_new (FALSE, FALSE, sizeof (Event)));
        walk (self, i + 1, self->next[i], branches->pdata[nth]);
      }
    else if (nth == chosen)
      walk (self, i + 1, self->next[i], out);
  interleave (self, branches, out);

  return chosen > 0 || !g_str_equal (word, "break");
}

static void
add_event (Walk *self, guint statement, GArray *out)
{
  const QuoMermaidAnnotation *annotation = annotation_of (self, statement);
  guint *open = &self->open[self->statements[statement].ends[0]];
  Event event = { statement, annotation->said.is_return ? *open - 1 : statement };

  if (annotation->said.is_return && *open == 0)
    return;
  if (!annotation->said.is_return && *open != 0)
    quo_input_fail (self->evidence->input, annotation->place,
                    _ ("this client invokes an operation before its previous operation has "
                       "returned"));
  *open = annotation->said.is_return || annotation->said.texts[QUO_SAID_STATUS] != NULL
            ? 0
            : statement + 1;
  self->is_used[statement] = TRUE;
  g_array_append_val (out, event);
}

static void
walk (Walk *self, guint from, guint to, GArray *out) /* NOLINT(misc-no-recursion) */
{
  for (guint i = from; i < to; i++)
    if (self->statements[i].kind == QUO_STATEMENT_BEGIN)
      {
        if (self->matters[i] && !walk_block (self, i, out))
          return;
        while (self->statements[i].kind != QUO_STATEMENT_END)
          i = self->next[i];
      }
    else if (is_operation (self, i))
      add_event (self, i, out);
}

/* Concurrent operations of one participant belong to separate sessions. */
static int
find_idle_lane (QuoEvidence *variant, guint participant, QuoJsonPlace place)
{
  const char *name = quo_names_get (variant->names, QUO_LANE (variant, participant)->name);
  int lane = (int) participant;

  for (guint n = 1; lane >= 0 && QUO_LANE (variant, lane)->open != QUO_NO_EVENT; n++)
    {
      g_autofree char *key = g_strdup_printf ("%u\n%u", participant, n);

      lane = quo_evidence_lane (variant, key, name, place);
    }

  return lane;
}

static gboolean
add_variant (Walk *self, guint group)
{
  g_autoptr (GArray) events = g_array_new (FALSE, FALSE, sizeof (Event));
  g_autofree int *lane_of_call = g_new0 (int, self->n_statements);
  GArray *variants = self->evidence->variants.items;
  QuoEvidence *variant = quo_evidence_add_variant (self->evidence, group);
  GArray *origins = g_array_new (FALSE, FALSE, sizeof (QuoTime));

  g_array_index (variants, QuoTraceVariant, variants->len - 1).origins = origins;
  for (guint i = 0; i < self->evidence->lanes->len; i++)
    self->open[i] = 0;
  self->path.next = self->order.next = 0;
  walk (self, 0, self->n_statements, events);
  for (guint i = 0; i < events->len && variant->input->error == NULL; i++)
    {
      Event event = g_array_index (events, Event, i);
      const QuoMermaidAnnotation *annotation = annotation_of (self, event.statement);
      const QuoStatement *statement = &self->statements[event.statement];
      int *lane = &lane_of_call[event.call];

      if (event.call == event.statement)
        *lane = find_idle_lane (variant, statement->ends[0], annotation->place) + 1;
      if (*lane == 0)
        return quo_input_fail (variant->input, annotation->place,
                               _ ("this response is concurrent with its invocation"));
      g_array_append_vals (origins, &statement->time, 1);
      quo_evidence_operate (variant, &annotation->said, (guint) *lane - 1, i * QUO_TICK,
                            i * QUO_TICK, annotation->place);
    }

  return variant->input->error == NULL;
}

static gboolean
add_variants (Walk *self)
{
  QuoTraceVariants *variants = &self->evidence->variants;
  guint n_max = WORK_MAX / (self->n_statements + self->evidence->lanes->len);
  guint group = 0;

  do
    {
      guint n_orders = 0;
      gboolean has_more;

      g_array_set_size (self->order.digits, 0);
      do
        {
          if (!add_variant (self, group))
            return FALSE;
          has_more = advance (&self->order);
        }
      while (has_more && ++n_orders < ORDERS_MAX
             && variants->items->len < MIN (n_max, 4 * ORDERS_MAX));
      variants->lacks_orders |= has_more;
      variants->lacks_groups = advance (&self->path);
    }
  while (variants->lacks_groups && ++group < PATHS_MAX && variants->items->len < n_max);

  /* A response that has an invocation on no path. */
  for (guint i = 0; i < self->n_statements && !variants->lacks_groups; i++)
    if (is_operation (self, i) && !self->is_used[i]
        && annotation_of (self, i)->said.problem == NULL)
      {
        QuoLane *lane = QUO_LANE (self->evidence, self->statements[i].ends[0]);

        lane->stray_return = annotation_of (self, i)->place;
        lane->stray_file = self->evidence->input->name;
        break;
      }

  return TRUE;
}

/* @annotations: QuoMermaidAnnotation, by the index of its statement */
gboolean
quo_mermaid_add_paths (QuoEvidence *evidence, GHashTable *annotations)
{
  GArray *statements = evidence->info.statements;
  g_autofree guint *next = g_new0 (guint, statements->len + 1);
  g_autofree guint8 *matters = g_new0 (guint8, statements->len + 1);
  g_autofree guint8 *is_used = g_new0 (guint8, statements->len + 1);
  g_autofree guint *open = g_new0 (guint, evidence->lanes->len + 1);
  g_autoptr (GArray) path = g_array_new (FALSE, FALSE, sizeof (Digit));
  g_autoptr (GArray) order = g_array_new (FALSE, FALSE, sizeof (Digit));
  Walk self = { evidence,
                (const QuoStatement *) statements->data,
                statements->len,
                annotations,
                next,
                matters,
                open,
                is_used,
                FALSE,
                { path, 0 },
                { order, 0 } };
  gboolean has_operations = FALSE;

  for (guint i = 0; i < evidence->lanes->len; i++)
    has_operations |= QUO_LANE (evidence, i)->is_client;
  if (!has_operations)
    return TRUE;
  if (find_blocks (&self) > DEPTH_MAX)
    return quo_input_fail (evidence->input, QUO_NOWHERE,
                           _ ("operations may be nested in at most %u blocks"), DEPTH_MAX);
  if (self.has_loop)
    quo_evidence_remark (evidence, _ ("Each loop is checked as a single iteration."));
  if (!add_variants (&self))
    return FALSE;
  if (evidence->variants.line == 0)
    return TRUE;
  evidence->variants.doubt = QUO_DOUBT_BRANCHES;
  quo_evidence_remark (evidence, _ ("All branches are drawn in sequence. Verdicts treat “par” "
                                    "branches as concurrent, and other branches as alternatives."));
  evidence->doubt_remark = evidence->info.remarks->pdata[evidence->info.remarks->len - 1];

  return TRUE;
}
