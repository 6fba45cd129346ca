/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The statements of a Mermaid sequence diagram. Each one that is drawn takes one tick.
 * Blocks are played once, branch after branch, with a note where each begins and ends.
 * delays.c moves the arrivals of delayed messages, and
 * paths.c derives the histories that are checked.
 */

#include "evidence/mermaid/mermaid-reader-private.h"

#include "base/digits.h"
#include "base/gettext.h"

#include <string.h>

#define SPACE " \t\r"
/* Text that was copied from a web page has these. */
#define NO_BREAK_SPACE "\xc2\xa0"
#define WORD_END "(?![a-z0-9_])"
#define STATEMENT_BYTES_MAX (16u << 10)
/* Whole arrows, then half arrows, then half arrows that point back. */
#define ARROW "(?:\\(\\)[ \\t]*+)?((?:<<)?--?>>|--?[>)]|--?x(?![^:]*->)|--?(?:\\|[\\\\/]|\\\\\\\\|//)" \
              "|(?:[\\\\/]\\||\\\\\\\\|//)--?)(?:[ \\t]*+\\(\\))?"

typedef QuoMermaidReader Reader;
typedef QuoMermaidBlock Block;

static void
say (Reader             *self,
     guint32             item,
     guint               what,
     const char         *text,
     const QuoStatement *statement)
{
  char details[32] = "line=", digits[QUO_DIGITS_SIZE];

  g_strlcat (details, quo_digits (statement->line, digits), sizeof details);
  quo_evidence_say (self->evidence, item, what, text, details);
}

static void
add_note (Reader             *self,
          const QuoStatement *statement)
{
  guint32 note = quo_evidence_add (self->evidence, QUO_EVENT_NOTE, (guint) self->lane,
                                   statement->time, QUO_NO_EVENT);
  g_autofree char *heading = NULL;

  if (statement->word == NULL)
    {
      say (self, note, QUO_NOTED_EVENT, statement->text, statement);
      return;
    }
  heading = g_strdup_printf ("[%s%s%s]", statement->word, *statement->text != '\0' ? " " : "",
                             statement->text);
  say (self, note, QUO_NOTED_DETAIL, heading, statement);
}

/* Completes and keeps @statement. The caller adds the events of a message or a note. */
static void
add_statement (Reader       *self,
               QuoStatement *statement,
               const char   *markup)
{
  GArray *statements = self->evidence->info.statements;
  g_autofree char *numbered = NULL;
  gboolean is_note = statement->kind != QUO_STATEMENT_MESSAGE && statement->word == NULL;
  g_autofree char *words = is_note ? quo_mermaid_note_label (self->evidence, markup)
                                   : quo_mermaid_label (self->evidence, markup);
  char number[G_ASCII_DTOSTR_BUF_SIZE];

  if (statement->kind == QUO_STATEMENT_MESSAGE && self->is_numbered)
    numbered = g_strconcat (g_ascii_formatd (number, sizeof number, "%.12g", self->number), ". ",
                            words, NULL);
  statement->text = quo_evidence_keep (self->evidence, numbered != NULL ? numbered : words);
  if (statement->line == 0)
    statement->line = self->input->place.line;
  statement->time = (statements->len + 1) * QUO_TICK;
  g_array_append_val (statements, *statement);
  g_array_set_size (self->evidence->arrows, statements->len);
  if (statement->word == NULL)
    self->lane = (int) statement->ends[0];
  for (; self->lane >= 0 && self->n_played < statements->len; self->n_played++)
    if (g_array_index (statements, QuoStatement, self->n_played).word != NULL)
      add_note (self, &g_array_index (statements, QuoStatement, self->n_played));
}

/* A dotted line is a reply, and a cross is a loss. @sender is one of the two ends. */
static void
add_message (Reader             *self,
             const QuoStatement *statement,
             guint               sender,
             const char         *arrow)
{
  guint to = statement->ends[1 - sender];
  guint32 send = quo_evidence_send (self->evidence, statement->ends[sender], to,
                                    statement->time, QUO_NO_EVENT);

  say (self, send, strstr (arrow, "--") != NULL ? QUO_SENT_REPLY : QUO_SENT_MESSAGE,
       statement->text, statement);
  quo_mermaid_delays_add_arrival (
    self->delays,
    quo_evidence_add (self->evidence,
                      strpbrk (arrow, "xX") != NULL ? QUO_EVENT_LOSE : QUO_EVENT_DELIVER,
                      to, statement->time + QUO_TICK * 4 / 5, send));
}

static void
note_misplaced_annotation (Reader     *self,
                           const char *markup)
{
  g_auto (QuoSaid) said = { 0 };

  markup += strspn (markup, SPACE);
  if (self->misplaced.line == 0 && quo_said_parse (&said, markup) && !said.is_return
      && !said.is_vague && strchr (markup, '=') != NULL)
    self->misplaced = place_of (self, markup);
}

static gboolean count_statement (Reader           *self,
                                 QuoStatementKind  kind);

/* @written is @arrow with its central connections. */
static void
shape_arrow (Reader     *self,
             const char *arrow,
             const char *written)
{
  QuoMermaidArrow *shape = LAST (self->evidence->arrows, QuoMermaidArrow);
  gboolean is_reversed = g_str_has_suffix (arrow, "-");

  if (strpbrk (arrow, "/\\") != NULL)
    shape->barbs = ((strchr (arrow, '/') != NULL) == is_reversed ? QUO_BARB_TOP : QUO_BARB_BOTTOM)
                   | (strchr (arrow, '|') != NULL ? QUO_BARB_FILLED : 0);
  else if (!g_str_has_suffix (arrow, "->"))
    shape->barbs = strchr (arrow, ')') != NULL ? QUO_BARB_TOP | QUO_BARB_BOTTOM : QUO_BARB_ALL;
  shape->is_two_way = arrow[0] == '<';
  shape->is_central[is_reversed] = written[0] == '(';
  shape->is_central[!is_reversed] = g_str_has_suffix (written, "()");
  quo_mermaid_count_activations (self);
  if (shape->barbs != QUO_BARB_ALL || !g_str_equal (arrow, written))
    decorate (self, QUO_DECORATION_ARROW, written, 0);
}

static gboolean
read_message (Reader *self)
{
  const char *p = self->statement;
  const char *colon = p + strcspn (p, ":");
  g_autoptr (GMatchInfo) match = NULL;
  g_autofree char *arrow = NULL, *written = NULL;
  QuoStatement statement;
  const char *sign, *name;
  int start, end, from, to;

  /* The two usual arrows need no regular expression. */
  start = (int) strcspn (p, "-</\\(:");
  end = start + (p[start] == '-' && p[start + 1] == '-' ? 4 : 3);
  if ((strncmp (p + end - 3, "->>", 3) != 0 || p[end + strspn (p + end, SPACE)] == '(')
      && !g_regex_match_full (self->arrow, p, colon - p, 0, 0, &match, NULL))
    return quo_input_fail (self->input, self->input->place,
                           _("expected a message such as “A->>B: text”, or a keyword such as "
                             "“participant”, “Note” or “loop”"));
  if (match != NULL)
    g_match_info_fetch_pos (match, 0, &start, &end);
  written = g_strndup (p + start, (gsize) (end - start));
  arrow = match != NULL ? g_match_info_fetch (match, 1) : g_strdup (written);
  sign = p + end + strspn (p + end, SPACE);
  name = sign + (*sign == '+' || *sign == '-');
  if ((from = quo_mermaid_find_lane (self, p, (gsize) start)) < 0
      || (to = quo_mermaid_find_lane (self, name, (gsize) (colon - name))) < 0)
    return FALSE;
  if (*colon != ':')
    return quo_input_fail (self->input, place_of (self, colon), _("expected “%c”"), ':');

  statement = (QuoStatement) { QUO_STATEMENT_MESSAGE, .ends = { (guint) from, (guint) to } };
  if (g_str_has_suffix (arrow, "-"))
    statement = (QuoStatement) { QUO_STATEMENT_MESSAGE, .ends = { (guint) to, (guint) from } };
  add_statement (self, &statement, colon + 1);
  note_misplaced_annotation (self, colon + 1);
  shape_arrow (self, arrow, written);
  add_message (self, &statement, 0, arrow);
  if (arrow[0] == '<')
    add_message (self, &statement, 1, arrow);
  self->number += self->increment;

  return (name == sign
          || quo_mermaid_activate (self, *sign == '+' ? to : from, *sign == '+' ? 1 : -1, sign))
         && count_statement (self, QUO_STATEMENT_MESSAGE);
}

static void
annotation_free (gpointer data)
{
  quo_said_clear (&((QuoMermaidAnnotation *) data)->said);
  g_free (data);
}

/* After a block with branches, invocations and responses need not alternate in the text.
 * They are then matched on each path through the diagram. */
static gboolean
add_note_or_operation (Reader             *self,
                       const QuoStatement *statement,
                       const char         *markup,
                       QuoJsonPlace        place)
{
  QuoEvidence *evidence = self->evidence;
  QuoLane *lane = QUO_LANE (evidence, statement->ends[0]);
  QuoJsonPlace stray_return = lane->stray_return;
  QuoSaid said = { 0 };

  /* An entity code as the first character keeps a note from being an annotation. */
  if (!evidence->ignores_annotations && markup[strspn (markup, SPACE)] != '#'
      && quo_said_parse (&said, statement->text))
    {
      evidence->has_annotations = TRUE;
      evidence->has_fields |= strchr (statement->text, '=') != NULL;
      g_hash_table_insert (self->annotations,
                           GUINT_TO_POINTER (evidence->info.statements->len - 1),
                           g_memdup2 (&(QuoMermaidAnnotation) { said, place },
                                      sizeof (QuoMermaidAnnotation)));
      if (self->n_branching > 0 && !said.is_return && !said.is_vague)
        lane->open = QUO_NO_EVENT;
      if (quo_evidence_is_operation (evidence, &said, statement->ends[0], place))
        return quo_evidence_operate (evidence, &said, statement->ends[0], statement->time,
                                     statement->time, place);
      if (self->n_branching > 0)
        lane->stray_return = stray_return;
    }
  add_note (self, statement);

  return TRUE;
}

/* Lets delayed messages arrive, and adds the responses that waited for them. */
static gboolean
count_statement (Reader           *self,
                 QuoStatementKind  kind)
{
  QuoMermaidResponse response;

  if (self->input->error != NULL || !quo_mermaid_delays_count (self->delays, kind))
    return FALSE;
  while (quo_mermaid_delays_release (self->delays, &response))
    {
      g_autofree char *markup = response.markup;

      quo_evidence_remark (self->evidence, _("Warning: line %u: the response is moved to the "
                                             "arrival of its message."), response.place.line);
      response.statement.line = response.place.line;
      add_statement (self, &response.statement, markup);
      if (!add_note_or_operation (self, &response.statement, markup, response.place))
        return FALSE;
    }

  return TRUE;
}

/* A note over two participants is an event of the first. */
static gboolean
read_note (Reader     *self,
           const char *word,
           const char *rest)
{
  g_autoptr (GMatchInfo) match = NULL;
  g_autofree char *text = NULL;
  QuoStatement statement;
  int start, end, lane, last;
  const char *other;

  if (!g_regex_match (self->note, rest, 0, &match))
    return quo_input_fail (self->input, place_of (self, rest),
                           _("expected a note such as “Note over A: text”, “Note left of A: "
                             "text” or “Note right of A: text”"));
  g_match_info_fetch_pos (match, 1, &start, &end);
  other = rest + start + strcspn (rest + start, ",:");
  lane = quo_mermaid_find_lane (self, rest + start, (gsize) (other - rest - start));
  last = *other == ',' ? quo_mermaid_find_lane (self, other + 1, strcspn (other + 1, ":"))
                       : lane;
  if (lane < 0 || last < 0)
    return FALSE;
  statement = (QuoStatement) { QUO_STATEMENT_NOTE_OVER, .ends = { (guint) lane, (guint) last } };
  if (g_ascii_tolower (*rest) != 'o')
    statement.kind = g_ascii_tolower (*rest) == 'l' ? QUO_STATEMENT_NOTE_LEFT
                                                    : QUO_STATEMENT_NOTE_RIGHT;
  text = quo_mermaid_note_label (NULL, rest + end + 1);
  if (!self->evidence->ignores_annotations
      && quo_mermaid_delays_hold (self->delays, &statement, text, rest + end + 1))
    return count_statement (self, statement.kind);
  add_statement (self, &statement, rest + end + 1);

  return add_note_or_operation (self, &statement, rest + end + 1, self->input->place)
         && count_statement (self, statement.kind);
}

/* These two blocks have no events. */
static gboolean
is_decoration (const char *word)
{
  return g_str_equal (word, "rect") || g_str_equal (word, "box");
}

static gboolean
read_block (Reader     *self,
            const char *word,
            const char *rest)
{
  Block block = { word, self->input->place, self->evidence->decorations->len };
  g_autofree char *text = g_strdelimit (quo_mermaid_label (NULL, rest), "\n", ' ');

  if (is_decoration (word))
    decorate (self, word[0] == 'b' ? QUO_DECORATION_BOX : QUO_DECORATION_RECT, word, -1)->text =
      quo_evidence_keep (self->evidence, text);
  g_array_append_val (self->blocks, block);
  if (is_decoration (word))
    return TRUE;
  self->n_branching += !g_str_equal (word, "loop");
  if (g_str_equal (word, "par_over"))
    word = "par";
  add_statement (self, &(QuoStatement) { QUO_STATEMENT_BEGIN, word }, rest);

  return count_statement (self, QUO_STATEMENT_BEGIN);
}

static gboolean
read_branch (Reader     *self,
             const char *word,
             const char *rest)
{
  const char *owner = g_str_equal (word, "else") ? "alt"
                      : g_str_equal (word, "and") ? "par" : "critical";

  if (innermost (self) == NULL || !g_str_has_prefix (innermost (self)->word, owner))
    return quo_input_fail (self->input, self->input->place,
                           _("“%s” is allowed only inside “%s” blocks"), word, owner);
  add_statement (self, &(QuoStatement) { QUO_STATEMENT_BRANCH, word }, rest);

  return count_statement (self, QUO_STATEMENT_BRANCH);
}

/* Returns: the offset of an arrow before the first colon of @text, or -1 */
static int
find_arrow (Reader     *self,
            const char *text)
{
  const char *colon = strchr (text, ':');
  g_autoptr (GMatchInfo) match = NULL;
  int start = -1;

  if (colon != NULL && g_regex_match_full (self->arrow, text, colon - text, 0, 0, &match, NULL))
    g_match_info_fetch_pos (match, 0, &start, NULL);

  return start;
}

static gboolean
read_end (Reader     *self,
          const char *word,
          const char *rest)
{
  if (innermost (self) == NULL)
    return quo_input_fail (self->input, self->input->place, _("no block is open here"));
  if (is_decoration (innermost (self)->word))
    DECORATION (self, innermost (self)->decoration)->to = self->evidence->info.statements->len;
  else
    {
      add_statement (self, &(QuoStatement) { QUO_STATEMENT_END, word }, innermost (self)->word);
      if (!count_statement (self, QUO_STATEMENT_END))
        return FALSE;
    }
  g_array_set_size (self->blocks, self->blocks->len - 1);
  /* The next statement needs no separator. Other text is a remark, as in "end loop". */
  if (quo_mermaid_has_keyword (rest, "end") || find_arrow (self, rest) > 0
      || (quo_mermaid_has_keyword (rest, "note") && strchr (rest, ':') != NULL))
    self->length = strlen (word);
  else if (*rest != '\0')
    quo_mermaid_ignore (self->evidence, self->input->place.line, rest);

  return TRUE;
}

static gboolean
read_autonumber (Reader     *self,
                 const char *word,
                 const char *rest)
{
  double numbers[2] = { 0, 1 };
  guint n = 0;

  self->is_numbered = g_ascii_strcasecmp (rest, "off") != 0;
  for (char *end; n < 2 && g_ascii_isdigit (rest[*rest == '.']); rest = end + strspn (end, SPACE))
    numbers[n++] = g_ascii_strtod (rest, &end);
  /* A zero leaves the value as it is. */
  if (numbers[0] > 0)
    self->number = numbers[0];
  if (n > 0 && numbers[1] > 0)
    self->increment = numbers[1];
  if (self->is_numbered && *rest != '\0')
    quo_mermaid_ignore (self->evidence, self->input->place.line, rest);

  return TRUE;
}

static gboolean
read_title (Reader     *self,
            const char *word,
            const char *rest)
{
  rest += self->statement[strlen (word)] == ':';
  g_free (self->evidence->info.title);
  self->evidence->info.title = g_strdelimit (quo_mermaid_label (self->evidence, rest), "\n", ' ');

  return TRUE;
}

/* Whether a statement that begins with a keyword is a message from a participant whose name begins
 * so. @after follows the keyword. Only free text can have an arrow in it, as in "alt[a->b: c]". */
static gboolean
is_message (Reader     *self,
            const char *after,
            gboolean    takes_text)
{
  const char *rest = after + strspn (after, SPACE);
  int arrow = find_arrow (self, rest);
  gboolean is_in_brackets = strchr ("([{", *rest) != NULL && (int) strcspn (rest, ")]}") > arrow;

  return arrow == 0 || (arrow > 0 && !is_in_brackets && (rest == after || !takes_text));
}

static gboolean
read_statement (Reader *self)
{
  /* Those without a function are not drawn. */
  static const struct
  {
    const char *word;
    gboolean  (*read) (Reader *self, const char *word, const char *rest);
  } words[] = {
    { "participant", quo_mermaid_read_participant }, { "actor", quo_mermaid_read_participant },
    { "create", quo_mermaid_read_participant }, { "note", read_note },
    { "activate", quo_mermaid_read_activation }, { "deactivate", quo_mermaid_read_activation },
    { "loop", read_block }, { "alt", read_block }, { "opt", read_block },
    { "par", read_block }, { "par_over", read_block }, { "critical", read_block },
    { "break", read_block }, { "rect", read_block }, { "box", read_block },
    { "else", read_branch }, { "and", read_branch }, { "option", read_branch },
    { "end", read_end }, { "autonumber", read_autonumber }, { "title", read_title },
    { "destroy", quo_mermaid_read_destroy },
    { "link", quo_mermaid_read_menu }, { "links", quo_mermaid_read_menu },
    { "properties", quo_mermaid_read_menu }, { "details", quo_mermaid_read_menu },
    { "accTitle" }, { "accDescr" },
  };
  const char *p = self->statement;

  /* Mermaid takes the rest of a line for text, even after "%%". */
  for (const char *mark = p; (mark = strstr (mark, "%%")) != NULL; mark += strspn (mark, "%"))
    if (quo_mermaid_is_directive (mark))
      return quo_mermaid_refuse_delay (self->input, place_of (self, mark));
  self->evidence->info.n_kept = ++self->evidence->info.n_records;
  for (guint i = 0; i < G_N_ELEMENTS (words); i++)
    if (quo_mermaid_has_keyword (p, words[i].word))
      {
        const char *after = p + strlen (words[i].word);
        gboolean is_title = words[i].read == read_title && g_ascii_isspace (*after);
        gboolean takes_text = words[i].read != quo_mermaid_read_menu
                              && words[i].read != quo_mermaid_read_destroy;

        if (!is_title && is_message (self, after, takes_text))
          break;
        if (words[i].read != NULL)
          return words[i].read (self, words[i].word, after + strspn (after, SPACE));
        quo_mermaid_ignore (self->evidence, self->input->place.line, words[i].word);
        return TRUE;
      }

  return read_message (self);
}

/* Two tabs stand for a no-break space, so that every byte keeps its place. */
static char *
copy_statement (const char *text,
                gsize       length)
{
  char *copy = g_strndup (text, length);

  for (char *space = copy; (space = strstr (space, NO_BREAK_SPACE)) != NULL;)
    memset (space, '\t', strlen (NO_BREAK_SPACE));

  return g_strchomp (copy);
}

/* The statement that failed follows a semicolon on its line, so it was probably meant as text. */
static gboolean
blame_semicolon (QuoInput *input)
{
  g_autoptr (GError) cause = g_steal_pointer (&input->error);

  g_set_error (&input->error, cause->domain, cause->code,
               _("%s. The semicolon before this text ends a statement; write “#59;” for a "
                 "semicolon within a text"), cause->message);

  return FALSE;
}

static gboolean
read_all (Reader     *self,
          const char *end)
{
  GArray *statements = self->evidence->info.statements;
  QuoInput *input = self->input;

  for (;;)
    {
      g_autofree char *statement = NULL;
      const char *gap = quo_input_text (input);
      gsize length = strspn (gap, SPACE "\n;");
      gboolean follows_semicolon = *gap == ';' && strspn (gap, " \t;") == length;

      quo_input_skip (input, length);
      if (quo_input_text (input) >= end)
        break;
      if (strncmp (quo_input_text (input), NO_BREAK_SPACE, strlen (NO_BREAK_SPACE)) == 0)
        {
          quo_input_skip (input, strlen (NO_BREAK_SPACE));
          continue;
        }
      self->length = length = (gsize) (quo_mermaid_find_statement_end (quo_input_text (input), end)
                                       - quo_input_text (input));
      if (length > STATEMENT_BYTES_MAX)
        return quo_input_fail (input, input->place, _("this line is longer than %u KiB"),
                               STATEMENT_BYTES_MAX >> 10);
      self->statement = statement = copy_statement (quo_input_text (input), length);
      if (*statement == '%' ? !quo_mermaid_delays_read (self->delays, statement)
                            : *statement != '#' && !read_statement (self))
        return follows_semicolon && blame_semicolon (input);
      if (g_str_has_prefix (statement, "%%{") || *gap == '#')
        quo_mermaid_ignore (self->evidence, input->place.line, *gap == '#' ? "#…" : "%%{…}%%");
      quo_input_skip (input, self->length);
    }
  for (guint i = 0; i < self->early->len; i++)
    quo_mermaid_ignore (self->evidence, g_array_index (self->early, QuoDecoration, i).line,
                        "activate");
  for (self->lane = 0; self->evidence->lanes->len > 0 && self->n_played < statements->len;)
    add_note (self, &g_array_index (statements, QuoStatement, self->n_played++));
  g_array_set_size (statements, self->n_played);
  if (innermost (self) != NULL)
    return quo_input_fail (input, innermost (self)->place, _("this “%s” has no matching “end”"),
                           innermost (self)->word);

  return quo_mermaid_delays_finish (self->delays);
}

static GRegex *
compile (const char *pattern)
{
  return g_regex_new (pattern, G_REGEX_CASELESS | G_REGEX_RAW | G_REGEX_DOTALL, 0, NULL);
}

/* Reads from the input's place up to @end. All of it is in the window, and is UTF-8. */
gboolean
quo_mermaid_read_statements (QuoEvidence *evidence,
                             const char  *end)
{
  g_autoptr (GRegex) arrow = compile (ARROW);
  g_autoptr (GRegex) note = compile ("^(?:over|(?:left|right)[ \\t]+of)" WORD_END "([^:]*):");
  g_autoptr (GRegex) declaration =
    compile ("^(?:create[ \\t]++)?(?:participant|(?<actor>actor))" WORD_END "[ \\t]*+(?<id>.+?)"
             "(?:@\\{(?<data>[^}]*+)\\})?(?:[ \\t]++as[ \\t](?<label>.*))?\\z");
  g_autoptr (GArray) early = g_array_new (FALSE, FALSE, sizeof (QuoDecoration));
  g_autoptr (GArray) blocks = g_array_new (FALSE, FALSE, sizeof (Block));
  g_autofree GQueue *active = g_new0 (GQueue, QUO_LANES_MAX);
  g_autoptr (GHashTable) annotations = g_hash_table_new_full (NULL, NULL, NULL, annotation_free);
  g_autoptr (QuoMermaidDelays) delays = quo_mermaid_delays_new (evidence, annotations);
  Reader reader = { evidence, evidence->input, arrow, declaration, note, blocks,
                    annotations, 0, active, .lane = -1, .number = 1, .increment = 1,
                    .delays = delays, .early = early };

  evidence->info.step = QUO_TICK;
  gboolean is_read = read_all (&reader, end);

  for (guint i = 0; i < evidence->lanes->len; i++)
    g_queue_clear (&active[i]);
  if (!is_read)
    return FALSE;
  quo_mermaid_finish_decorations (evidence);
  /* A verdict on the notes alone would silently lack an operation. */
  for (guint i = 0; reader.misplaced.line > 0 && i < evidence->lanes->len; i++)
    if (QUO_LANE (evidence, i)->is_client)
      return quo_input_fail (evidence->input, reader.misplaced, _("malformed operation: %s"),
                             _("an annotation belongs in a note, not in a message"));

  return quo_mermaid_add_paths (evidence, annotations);
}
