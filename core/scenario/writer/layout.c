/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Writes an edited scenario in the layout of its file. The old tree and the new one are
 * walked together. Equal values are copied from the old text, and new ones are laid out
 * like their neighbours. A comment moves with its item, and stays if the item is removed.
 */

#include "scenario/writer/writer-private.h"

#include "json/print.h"
#include "json/trivia.h"

#include <string.h>

/* A bound on the search for old items that are equal to new ones. */
#define MAX_COMPARISONS 1000000u

typedef struct
{
  const QuoDeclaration *declaration;
  const char           *text;
  const char           *text_end;
  const QuoJson        *root; /* as it was read */
  QuoLayout             layout;
  gboolean              has_layout; /* only looked for when it is needed */
  gboolean              has_paragraphs;
  GString              *out;
  gsize                 comment_end; /* in @out, of a comment that needs a line break; or 0 */
} Keep;

/* The offsets of an item or member in the old text. */
typedef struct
{
  guint    lead;  /* white space */
  guint    start; /* comments before the item */
  guint    key;   /* or the value, in an array */
  guint    value;
  guint    end;
  guint    next;  /* the comma; @end without one */
  guint    tail;  /* comments on the rest of the line */
  guint    tail_end;
  gboolean is_kept;
  gboolean is_written; /* its comments are */
} Piece;

/* An item or member of the new text: where it was in the old one, or -1. */
typedef struct
{
  int            old;
  const char    *key;
  const QuoJson *value;
  const QuoForm *form;
  guint          after; /* members: which old one it follows, from 1 */
  guint          order; /* among those that follow the same one */
} Part;

static void merge (Keep          *keep,
                   const QuoForm *form,
                   const QuoJson *old,
                   const QuoJson *value);

static guint
skip_space (const char *text,
            guint       at)
{
  return at + (guint) strspn (text + at, " \t\r\n");
}

static guint
skip_string (const char *text,
             guint       at)
{
  for (at++; text[at] != '"'; at++)
    if (text[at] == '\\')
      at++;

  return at + 1;
}

static guint
skip_trivia (const Keep *keep,
             guint       at)
{
  return (guint) (quo_json_skip_trivia (keep->text + at, keep->text_end) - keep->text);
}

/* Skips comments, if nothing else follows them on their line. */
static guint
skip_tail (const Keep *keep,
           guint       at)
{
  for (const char *end = keep->text + at;;)
    {
      const char *next = end + strspn (end, " \t");

      if (*next == '\n' || *next == '\r')
        return (guint) (end - keep->text);
      end = quo_json_skip_comment (next, keep->text_end);
      if (end == next)
        return at;
    }
}

/* Whether the text has a scalar for this object, as in "nodes": 3. */
static gboolean
is_shorthand (const Keep    *keep,
              const QuoJson *old)
{
  return quo_json_kind (old) == QUO_JSON_OBJECT && keep->text[quo_json_span (old).start] != '{';
}

/* Lists the pieces of an array or object of the old text. */
static GArray *
list_pieces (const Keep    *keep,
             const QuoJson *old)
{
  guint n = quo_json_length (old);
  GArray *pieces = g_array_sized_new (FALSE, FALSE, sizeof (Piece), n);
  guint at = skip_tail (keep, quo_json_span (old).start + 1);

  for (guint i = 0; i < n; i++)
    {
      QuoJsonSpan span = quo_json_span (quo_json_nth (old, i));
      guint next = skip_trivia (keep, span.end);
      gboolean has_comma = keep->text[next] == ',';
      Piece piece = { at, skip_space (keep->text, at), skip_trivia (keep, at), span.start,
                      span.end, has_comma ? next : span.end, has_comma ? next + 1 : span.end };

      at = piece.tail_end = skip_tail (keep, piece.tail);
      g_array_append_val (pieces, piece);
    }

  return pieces;
}

static gboolean
has_newline (const char *text,
             guint       start,
             guint       end)
{
  return end > start && memchr (text + start, '\n', end - start) != NULL;
}

static void
set_once (char       **where,
          gboolean    *is_known,
          const char  *text,
          guint        start,
          guint        end)
{
  if (*is_known || strspn (text + start, " \t\r:") < end - start)
    return;

  g_free (*where);
  *where = g_strndup (text + start, end - start);
  *is_known = TRUE;
}

/* What has been seen of the layout. */
typedef struct
{
  gboolean unit;
  gboolean colon;
  gboolean gap;
  gboolean object_pad; /* an object on one line, and its spaces */
  gboolean items_pad;
  gboolean list_pad;
  gboolean long_object;
  gboolean long_list;
} Seen;

static guint
indent_at (const char *text,
           guint       at)
{
  while (at > 0 && text[at - 1] != '\n')
    at--;

  return (guint) strspn (text + at, " \t");
}

static void
look_at (Keep          *keep,
         Seen          *seen,
         const QuoJson *old)
{
  const char *text = keep->text;
  QuoLayout *layout = &keep->layout;
  gboolean is_list = quo_json_kind (old) == QUO_JSON_ARRAY;
  guint begin = quo_json_span (old).start;
  guint first = skip_trivia (keep, begin + 1);
  const QuoJson *child = quo_json_nth (old, 0);
  guint next = skip_space (text, quo_json_span (child).end);

  if (!is_list)
    set_once (&layout->colon, &seen->colon, text, skip_string (text, first),
              quo_json_span (child).start);

  if (has_newline (text, begin, first))
    {
      guint outer = indent_at (text, begin);
      guint inner = indent_at (text, first);

      if (old != keep->root)
        *(is_list ? &seen->long_list : &seen->long_object) = TRUE;
      if (inner > outer)
        set_once (&layout->unit, &seen->unit, text, first - (inner - outer),
                  first);
      return;
    }

  if (text[next] == ',')
    set_once (&layout->gap, &seen->gap, text, next + 1,
              skip_space (text, next + 1));
  if (!is_list)
    set_once (&layout->object_pad, &seen->object_pad, text, begin + 1, first);
  else if (quo_json_kind (child) == QUO_JSON_OBJECT)
    set_once (&layout->items_pad, &seen->items_pad, text, begin + 1, first);
  else
    set_once (&layout->list_pad, &seen->list_pad, text, begin + 1, first);
}

static void
look_through (Keep          *keep,
              Seen          *seen,
              const QuoJson *old)
{
  if (quo_json_length (old) == 0 || is_shorthand (keep, old)
      || (seen->unit && seen->colon && seen->gap && seen->object_pad
          && seen->items_pad && seen->list_pad))
    return;

  look_at (keep, seen, old);
  for (guint i = 0; i < quo_json_length (old); i++)
    look_through (keep, seen, quo_json_nth (old, i));
}

static const QuoLayout *
find_layout (Keep *keep)
{
  const char *newline = strchr (keep->text, '\n');
  QuoJsonSpan span = quo_json_span (keep->root);
  Seen seen = { 0 };

  if (keep->has_layout)
    return &keep->layout;

  keep->has_layout = TRUE;
  look_through (keep, &seen, keep->root);
  if (seen.object_pad && !seen.items_pad)
    {
      g_free (keep->layout.items_pad);
      keep->layout.items_pad = g_strdup (keep->layout.object_pad);
    }
  keep->layout.newline = newline != NULL && newline > keep->text
                         && newline[-1] == '\r'
                           ? "\r\n"
                           : "\n";
  keep->layout.is_flat = !has_newline (keep->text, span.start, span.end);
  keep->layout.breaks_objects = !seen.object_pad && seen.long_object;
  keep->layout.breaks_lists = !seen.items_pad && !seen.list_pad
                              && seen.long_list;

  return &keep->layout;
}

/* Adds the old text as it stands. */
static void
copy (Keep  *keep,
      guint  start,
      guint  end)
{
  g_string_append_len (keep->out, keep->text + start, (gssize) (end - start));
}

/* Ends the line of the last comment, so that the next token is not commented out. */
static void
end_comment (Keep *keep)
{
  GString *out = keep->out;

  if (keep->comment_end > 0 && strpbrk (out->str + keep->comment_end, "\r\n") == NULL)
    {
      const char *line = g_strrstr_len (out->str, (gssize) out->len, "\n");
      g_autofree char *indent = line != NULL ? g_strndup (line + 1, strspn (line + 1, " \t"))
                                             : g_strdup ("");

      g_string_truncate (out, keep->comment_end);
      g_string_append_printf (out, "%s%s", find_layout (keep)->newline, indent);
    }
  keep->comment_end = 0;
}

static void
copy_comment (Keep  *keep,
              guint  start,
              guint  end)
{
  if (start == end)
    return;
  end_comment (keep);
  copy (keep, start, end);
  keep->comment_end = keep->out->len;
}

/* Returns the offset of the first comment from @at on, or @end. */
static guint
find_comment (const Keep *keep,
              guint       at,
              guint       end)
{
  while (at < end && keep->text[at] != '/')
    at = keep->text[at] == '"' ? skip_string (keep->text, at) : at + 1;

  return at;
}

/* Copies only the comments of old text that is removed, each on its own line. */
static void
rescue_comments (Keep  *keep,
                 guint  start,
                 guint  end)
{
  for (guint at = find_comment (keep, start, end); at < end; at = find_comment (keep, start, end))
    {
      start = (guint) (quo_json_skip_comment (keep->text + at, keep->text_end) - keep->text);
      copy_comment (keep, at, start);
    }
}

/* Writes @value as a shorthand if @model was one and @value has no other key. */
static gboolean
add_shorthand (Keep          *keep,
               const QuoJson *model,
               const QuoJson *value)
{
  if (!is_shorthand (keep, model) || quo_json_length (value) != 1
      || quo_json_get (value, quo_json_key (model, 0)) == NULL)
    return FALSE;
  quo_json_print (keep->out, quo_json_nth (value, 0));

  return TRUE;
}

/* Copies the white space before an item from its last line break on, so that empty
 * lines are not repeated. */
static void
copy_last_line (Keep        *keep,
                const Piece *piece)
{
  guint start = piece->lead;

  for (guint i = piece->lead; i < piece->start; i++)
    if (keep->text[i] == '\n')
      start = i > piece->lead && keep->text[i - 1] == '\r' ? i - 1 : i;

  copy (keep, start, piece->start);
}

/* Adds the white space after a comma for an item that had no comma before it. It is
 * copied from a neighbour. */
static void
add_lead (Keep         *keep,
          const GArray *pieces,
          const GArray *parts,
          guint         nth)
{
  const Piece *first = &g_array_index (pieces, Piece, 0);
  const Part *before = &g_array_index (parts, Part, nth - 1);
  const Part *after = nth + 1 < parts->len
                        ? &g_array_index (parts, Part, nth + 1)
                        : before;
  int neighbour = before->old > 0 ? before->old : after->old;

  if (neighbour <= 0 && pieces->len > 1)
    neighbour = 1;
  if (neighbour > 0)
    copy_last_line (keep, &g_array_index (pieces, Piece, neighbour));
  else if (has_newline (keep->text, first->lead, first->start))
    copy_last_line (keep, first);
  else
    g_string_append (keep->out, find_layout (keep)->gap);
}

/* Returns the layout of an old item, if that is of the same kind as @value. */
static QuoLines
lines_of (const Keep    *keep,
          const QuoJson *old,
          int            nth,
          const QuoJson *value)
{
  const QuoJson *item = nth >= 0 ? quo_json_nth (old, (guint) nth) : NULL;
  QuoJsonSpan span;

  if (item == NULL || quo_json_length (item) == 0
      || quo_json_kind (item) != quo_json_kind (value))
    return QUO_LINES_AS_FITS;

  span = quo_json_span (item);

  return has_newline (keep->text, span.start, span.end) ? QUO_LINES_MANY
                                                        : QUO_LINES_ONE;
}

/* A new item is on one line or on many, like its nearest neighbour. Removed items count
 * last, so that removing one does not change the layout of another. */
static QuoLines
lines_beside (Keep          *keep,
              const QuoJson *old,
              const GArray  *parts,
              guint          nth)
{
  const QuoJson *value = g_array_index (parts, Part, nth).value;
  QuoLines lines = QUO_LINES_AS_FITS;

  for (guint distance = 1; distance < parts->len; distance++)
    for (int side = -1; side <= 1; side += 2)
      {
        gint64 at = (gint64) nth + side * (gint64) distance;

        if (at < 0 || at >= parts->len)
          continue;
        lines = lines_of (keep, old, g_array_index (parts, Part, at).old, value);
        if (lines != QUO_LINES_AS_FITS)
          return lines;
      }
  for (guint i = 0; i < quo_json_length (old) && lines == QUO_LINES_AS_FITS; i++)
    lines = lines_of (keep, old, (int) i, value);

  return lines;
}

static void
add_new (Keep          *keep,
         const QuoForm *form,
         const QuoJson *old,
         const GArray  *parts,
         guint          nth)
{
  const Part *part = &g_array_index (parts, Part, nth);
  const QuoLayout *layout = find_layout (keep);
  QuoLines lines = QUO_LINES_AS_FITS;

  if (part->key != NULL)
    {
      quo_json_print_string (keep->out, part->key);
      g_string_append (keep->out, layout->colon);
    }
  else if (add_shorthand (keep, quo_json_nth (old, 0), part->value))
    return;
  else
    lines = lines_beside (keep, old, parts, nth);
  /* A value in a container of one line stays on that line. */
  if (form != &quo_form_scenario
      && !has_newline (keep->text, quo_json_span (old).start,
                       quo_json_span (old).end))
    lines = QUO_LINES_ONE;

  quo_writer_add (keep->declaration, layout, part->form, part->value, lines,
                  keep->out);
}

static void
add_space_before (Keep          *keep,
                  const QuoForm *form,
                  const GArray  *pieces,
                  const GArray  *parts,
                  guint          nth)
{
  const Part *part = &g_array_index (parts, Part, nth);
  const Piece *piece = &g_array_index (pieces, Piece, MAX (part->old, 0));

  if (nth == 0)
    {
      piece = &g_array_index (pieces, Piece, 0);
      copy (keep, piece->lead, piece->start);
    }
  else if (part->old > 0)
    {
      int before = g_array_index (parts, Part, nth - 1).old;

      /* A paragraph keeps its empty line when its first key goes. */
      for (int i = before + 1; form == &quo_form_scenario && before >= 0 && i < part->old;
           i++)
        {
          const Piece *gone = &g_array_index (pieces, Piece, i);

          if (gone->start - gone->lead > piece->start - piece->lead)
            piece = gone;
        }
      copy (keep, piece->lead, piece->start);
    }
  else
    {
      if (form == &quo_form_scenario && keep->has_paragraphs
          && part->old < 0 && quo_writer_begins_paragraph (part->key))
        g_string_append (keep->out, find_layout (keep)->newline);
      add_lead (keep, pieces, parts, nth);
    }
}

/* Keeps the comments of the removed pieces that directly precede the @nth. */
static void
rescue_removed (Keep         *keep,
                const GArray *pieces,
                guint         nth)
{
  guint first = nth;

  while (first > 0 && !g_array_index (pieces, Piece, first - 1).is_kept)
    first--;
  if (first == nth)
    return;

  const Piece *piece = &g_array_index (pieces, Piece, first);
  guint end = g_array_index (pieces, Piece, nth - 1).tail_end;

  if (nth == pieces->len && find_comment (keep, piece->start, end) < end)
    copy_last_line (keep, piece);
  rescue_comments (keep, piece->start, end);
}

/* Writes a part that the old text has. A duplicate of it does not repeat its comments. */
static void
add_old (Keep          *keep,
         const QuoJson *old,
         const GArray  *pieces,
         const Part    *part,
         gboolean       has_comma)
{
  Piece *piece = &g_array_index (pieces, Piece, part->old);
  guint start = piece->key;

  if (!piece->is_written)
    {
      rescue_removed (keep, pieces, (guint) part->old);
      end_comment (keep);
      copy (keep, piece->start, piece->key);
    }
  if (part->key != NULL && strcmp (part->key, quo_json_key (old, (guint) part->old)) != 0)
    {
      quo_json_print_string (keep->out, part->key);
      start = skip_string (keep->text, start);
    }
  copy (keep, start, piece->value);
  merge (keep, part->form, quo_json_nth (old, (guint) part->old), part->value);
  if (has_comma || find_comment (keep, piece->end, piece->next) < piece->next)
    copy (keep, piece->end, piece->next);
  if (has_comma)
    g_string_append_c (keep->out, ',');
  if (!piece->is_written)
    copy_comment (keep, piece->tail, piece->tail_end);
  piece->is_written = TRUE;
}

/* Writes @parts in the place of @old, which is not empty. */
static void
add_parts (Keep          *keep,
           const QuoForm *form,
           const QuoJson *old,
           const GArray  *pieces,
           const GArray  *parts)
{
  const Piece *last = &g_array_index (pieces, Piece, pieces->len - 1);
  QuoJsonSpan span = quo_json_span (old);
  guint footer = skip_space (keep->text, last->tail_end);

  for (guint i = 0; i < parts->len; i++)
    if (g_array_index (parts, Part, i).old >= 0)
      g_array_index (pieces, Piece, g_array_index (parts, Part, i).old).is_kept = TRUE;

  copy (keep, span.start, span.start + 1);
  copy_comment (keep, span.start + 1, g_array_index (pieces, Piece, 0).lead);
  for (guint i = 0; i < parts->len; i++)
    {
      const Part *part = &g_array_index (parts, Part, i);
      gboolean has_comma = i + 1 < parts->len || last->tail > last->next;

      add_space_before (keep, form, pieces, parts, i);
      end_comment (keep);
      if (part->old >= 0)
        add_old (keep, old, pieces, part, has_comma);
      else
        {
          add_new (keep, form, old, parts, i);
          g_string_append (keep->out, has_comma ? "," : "");
        }
    }
  rescue_removed (keep, pieces, pieces->len);
  copy (keep, last->tail_end, footer);
  end_comment (keep);
  copy (keep, footer, span.end);
}

/* Returns the index of an old item that equals @value, or -1. */
static int
find_equal (const QuoJson *old,
            const QuoJson *value)
{
  for (guint i = 0; i < quo_json_length (old); i++)
    if (quo_json_equal (quo_json_nth (old, i), value))
      return (int) i;

  return -1;
}

/* An edited item keeps the span of the one that it was made of. */
static GArray *
match_items (const QuoForm *form,
             const QuoJson *old,
             const QuoJson *value)
{
  guint n = quo_json_length (value);
  guint n_old = quo_json_length (old);
  guint n_searches = MAX_COMPARISONS / n_old;
  GArray *parts = g_array_sized_new (FALSE, FALSE, sizeof (Part), n);
  g_autoptr (GHashTable) by_start = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < n_old; i++)
    g_hash_table_insert (by_start,
                         GUINT_TO_POINTER (quo_json_span (quo_json_nth (old, i)).start),
                         GUINT_TO_POINTER (i + 1));
  for (guint i = 0; i < n; i++)
    {
      const QuoJson *item = quo_json_nth (value, i);
      gpointer start = GUINT_TO_POINTER (quo_json_span (item).start);
      Part part = { (int) GPOINTER_TO_UINT (g_hash_table_lookup (by_start, start))
                      - 1,
                    NULL, item, quo_writer_item_form (form) };

      /* The item may have been removed and added again, or be a copy. */
      if (part.old < 0 && n_searches > 0)
        {
          part.old = find_equal (old, item);
          n_searches--;
        }
      g_array_append_val (parts, part);
    }

  return parts;
}

static int
compare_parts (gconstpointer a,
               gconstpointer b)
{
  const Part *one = a;
  const Part *other = b;

  if (one->after != other->after)
    return one->after < other->after ? -1 : 1;

  return one->order < other->order ? -1 : one->order > other->order;
}

/* Returns the position, from 1, that a renamed member had, or 0. Its value has kept its
 * span. */
static guint
find_renamed (const QuoJson *old,
              const QuoJson *value,
              const QuoJson *member)
{
  guint start = quo_json_span (member).start;

  for (guint i = 0; start > 0 && i < quo_json_length (old); i++)
    if (quo_json_span (quo_json_nth (old, i)).start == start)
      return quo_json_get (value, quo_json_key (old, i)) == NULL ? i + 1 : 0;

  return 0;
}

/* Old members keep their order. A new one follows the old member that precedes it in
 * the writer's order. */
static GArray *
match_members (Keep          *keep,
               const QuoForm *form,
               const QuoJson *old,
               const QuoJson *value)
{
  g_autoptr (GArray) sorted = quo_writer_members (keep->declaration, form, value);
  g_autoptr (GHashTable) places = g_hash_table_new (g_str_hash, g_str_equal);
  GArray *parts = g_array_sized_new (FALSE, FALSE, sizeof (Part), sorted->len);
  guint after = 0;

  for (guint i = 0; i < quo_json_length (old); i++)
    g_hash_table_insert (places, (char *) quo_json_key (old, i),
                         GUINT_TO_POINTER (i + 1));
  for (guint i = 0; i < sorted->len; i++)
    {
      const QuoMember *member = &g_array_index (sorted, QuoMember, i);
      guint place = GPOINTER_TO_UINT (g_hash_table_lookup (places, member->key));

      if (place == 0)
        place = find_renamed (old, value, member->value);
      Part part = { (int) place - 1, member->key, member->value, member->form };

      if (place > 0)
        after = place;
      part.after = after;
      part.order = place > 0 ? 0 : i + 1;
      g_array_append_val (parts, part);
    }
  g_array_sort (parts, compare_parts);

  return parts;
}

/* Adds @value in the place of @old: its text where nothing changed. */
static void
merge (Keep          *keep,
       const QuoForm *form,
       const QuoJson *old,
       const QuoJson *value)
{
  QuoJsonSpan span = quo_json_span (old);
  QuoJsonKind kind = quo_json_kind (value);

  if (quo_json_equal (old, value))
    {
      copy (keep, span.start, span.end);
      return;
    }
  if (add_shorthand (keep, old, value))
    return;
  if (kind != quo_json_kind (old) || quo_json_length (old) == 0
      || quo_json_length (value) == 0 || is_shorthand (keep, old)
      || (form != NULL && form->is_generated))
    {
      rescue_comments (keep, span.start, span.end);
      end_comment (keep);
      quo_writer_add (keep->declaration, find_layout (keep), form, value,
                      QUO_LINES_AS_FITS, keep->out);
      return;
    }

  form = quo_writer_choose (form, value);

  g_autoptr (GArray) pieces = list_pieces (keep, old);
  g_autoptr (GArray) parts = kind == QUO_JSON_ARRAY
                               ? match_items (form, old, value)
                               : match_members (keep, form, old, value);

  add_parts (keep, form, old, pieces, parts);
}

/* Whether empty lines divide the text. */
static gboolean
has_paragraphs (const Keep *keep)
{
  const char *text = keep->text;
  g_autoptr (GArray) pieces = list_pieces (keep, keep->root);

  for (guint i = 1; i < pieces->len; i++)
    {
      const Piece *piece = &g_array_index (pieces, Piece, i);
      const char *line = memchr (text + piece->lead, '\n',
                                 piece->start - piece->lead);

      if (line != NULL
          && has_newline (text, (guint) (line + 1 - text), piece->start))
        return TRUE;
    }

  return FALSE;
}

/* Returns the text of a scenario that has a source. */
char *
quo_layout_keep (QuoScenario *self)
{
  const QuoSource *source = self->source;
  QuoJsonSpan span = quo_json_span (source->root);
  Keep keep = {
    .declaration = &self->protocol->declaration,
    .text = source->text,
    .root = source->root,
    .text_end = source->text + source->length,
    .out = g_string_sized_new (source->length + 1),
  };

  keep.has_paragraphs = has_paragraphs (&keep);
  quo_layout_init (&keep.layout);
  copy (&keep, 0, span.start);
  merge (&keep, &quo_form_scenario, source->root, self->root);
  copy (&keep, span.end, (guint) source->length);
  quo_layout_clear (&keep.layout);

  return g_string_free (keep.out, FALSE);
}
