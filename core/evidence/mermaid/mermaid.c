/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Where the diagram stands in a file of Mermaid or of Markdown. The whole text is kept,
 * and it is the text that is edited and saved. So nothing is lost that is not drawn.
 */

#include "evidence/mermaid/mermaid-private.h"

#include "base/gettext.h"

#include <string.h>

#define BYTES_MAX (8u << 20)
#define KIND "sequenceDiagram"
#define SPACE " \t\r\n"

typedef struct
{
  const char *start;
  const char *kind;  /* its first word, behind front matter and comments */
  const char *end;
  const char *yaml;  /* its front matter; or NULL */
  const char *yaml_end;
} Diagram;

/* Returns: what follows the next @mark, or @end */
static const char *
behind (const char *p,
        const char *end,
        const char *mark)
{
  const char *first = p < end ? memchr (p, *mark, (gsize) (end - p)) : NULL;
  const char *found = first != NULL ? g_strstr_len (first, end - first, mark) : NULL;

  return found != NULL ? found + strlen (mark) : end;
}

static const char *
skip_comments (const char *p,
               const char *end)
{
  while ((p += strspn (p, SPACE)) < end && g_str_has_prefix (p, "%%"))
    p = behind (p, end, p[2] == '{' ? "}%%" : "\n");

  return MIN (p, end);
}

/* Returns: the "---" that closes the front matter @yaml, or @end. It begins a line, and is not
 * indented further than the first entry. */
static const char *
find_fence (const char *yaml,
            const char *end)
{
  const char *first = behind (yaml, end, "\n");
  gsize indent_max = strspn (first, " \t");
  const char *any = g_strstr_len (yaml, end - yaml, "---");

  for (const char *line = first; line < end; line = behind (line, end, "\n"))
    {
      gsize indent = strspn (line, " \t");

      if (indent <= indent_max && strncmp (line + indent, "---", 3) == 0)
        return line + indent;
    }

  return any != NULL ? any : end;
}

static void
add_diagram (GArray     *diagrams,
             const char *start,
             const char *end)
{
  Diagram diagram = { start, skip_comments (start, end), end };

  if (end - diagram.kind >= 3 && g_str_has_prefix (diagram.kind, "---"))
    {
      diagram.yaml = diagram.kind + 3;
      diagram.yaml_end = find_fence (diagram.yaml, end);
      diagram.kind = skip_comments (behind (diagram.yaml_end, end, "---"), end);
    }
  g_array_append_val (diagrams, diagram);
}

/* The elements of class "mermaid" in an HTML page. */
static void
find_elements (GArray     *diagrams,
               const char *text,
               const char *end)
{
  g_autoptr (GRegex) tag = g_regex_new ("<(pre|div)\\s[^<>]*class=[\"']?mermaid\\b[^<>]*>",
                                        G_REGEX_RAW, 0, NULL);
  int start, stop = 0;

  while (text + stop < end)
    {
      g_autoptr (GMatchInfo) match = NULL;
      const char *close;

      if (!g_regex_match_full (tag, text, end - text, stop, 0, &match, NULL))
        break;
      g_match_info_fetch_pos (match, 0, &start, &stop);
      close = g_strstr_len (text + stop, end - text - stop,
                            text[start + 1] == 'p' ? "</pre" : "</div");
      add_diagram (diagrams, text + stop, close != NULL ? close : end);
      stop = (int) ((close != NULL ? close : end) - text);
    }
}

/* The fenced blocks of Mermaid; without any, the whole text. Quarto writes ```{mermaid},
 * and Azure DevOps "::: mermaid". The markers of a block quote are replaced by spaces. */
static GArray *
find_diagrams (char       *text,
               const char *end)
{
  GArray *diagrams = g_array_new (FALSE, FALSE, sizeof (Diagram));
  const char *start = NULL;
  gboolean is_quoted = FALSE;

  for (char *line = text; line < end; line += behind (line, end, "\n") - line)
    {
      gsize indent = strspn (line, " \t>");
      const char *p = line + indent;

      if (start != NULL && is_quoted)
        memset (line, ' ', indent);
      if (strspn (p, "`~:") < 3)
        continue;
      if (start != NULL)
        add_diagram (diagrams, g_steal_pointer (&start), line);
      else if (g_str_has_prefix (p + strspn (p, "`~: {"), "mermaid"))
        {
          start = behind (line, end, "\n");
          is_quoted = memchr (line, '>', indent) != NULL;
        }
    }
  if (start == NULL && diagrams->len == 0 && text[strspn (text, SPACE)] == '<')
    find_elements (diagrams, text, end);
  if (start != NULL || diagrams->len == 0)
    add_diagram (diagrams, start != NULL ? start : text, end);

  return diagrams;
}

static char *
kind_of (const Diagram *diagram)
{
  gsize length = MIN (strcspn (diagram->kind, SPACE ";%#"), 40);

  return g_strndup (diagram->kind, MIN (length, (gsize) (diagram->end - diagram->kind)));
}

/* Returns: (nullable): the text of the last Markdown heading from @line to @end, or else @heading.
 * @fence: (inout): the fence of the open code block, in which "#" begins a comment */
static const char *
find_heading (const char  *line,
              const char  *end,
              const char  *heading,
              const char **fence)
{
  for (const char *above = NULL; line < end; line = behind (line, end, "\n"))
    {
      const char *p = line + strspn (line, " \t>");
      gsize n_marks = strspn (p, (const char[]) { *p, '\0' });
      gboolean is_alone = p[n_marks + strspn (p + n_marks, " \t\r")] == '\n';
      gboolean is_prose = *fence == NULL && p - line < 4;

      if ((*p == '`' || *p == '~') && n_marks >= 3)
        *fence = *fence == NULL ? p : **fence == *p && is_alone ? NULL : *fence;
      else if (is_prose && *p == '#' && p[n_marks] == ' ')
        heading = p + n_marks;
      else if (is_prose && (*p == '=' || *p == '-') && is_alone && above != NULL)
        heading = above;
      above = is_prose && strchr ("#-*=|\r\n", *p) == NULL ? p : NULL;
    }

  return heading;
}

/* Every block has a number, but only sequence diagrams have names and are offered. */
static void
list_sections (QuoEvidence *evidence,
               const char  *text,
               GArray      *diagrams)
{
  const char *heading = NULL, *fence = NULL;

  for (guint i = 0; i < MIN (diagrams->len, QUO_SECTIONS_MAX); i++)
    {
      const Diagram *diagram = &g_array_index (diagrams, Diagram, i);
      g_autofree char *kind = kind_of (diagram);
      g_autofree char *name = NULL;

      heading = find_heading (i > 0 ? diagram[-1].end : text, diagram->start, heading, &fence);
      name = heading != NULL ? g_strndup (heading, strcspn (heading, "\n")) : g_strdup (kind);
      if (g_str_equal (kind, KIND))
        quo_evidence_section (evidence, g_strstrip (name));
      else
        g_ptr_array_add (evidence->info.sections, NULL);
    }
}

static gboolean
refuse (QuoInput   *input,
        const char *kind)
{
  const char *advice = "";

  if (*kind == '\0')
    return quo_input_fail (input, input->place, _("“%s” is missing"), KIND);
  if (g_str_has_prefix (kind, "stateDiagram"))
    advice = _("The States view of a scenario shows the state machine of its protocol.");
  else if (g_str_equal (kind, "graph") || g_str_equal (kind, "flowchart"))
    advice = _("The Models view shows how consistency models relate, the Space-Time view shows "
               "logical clocks and causality, and Help Me Choose recommends a model.");

  return quo_input_fail (input, input->place,
                         _("only Mermaid sequence diagrams are supported: expected "
                           "“sequenceDiagram”, found “%s”.%s%s"),
                         kind, *advice != '\0' ? " " : "", advice);
}

static void
read_front_matter (QuoEvidence   *evidence,
                   const Diagram *diagram)
{
  if (diagram->yaml == NULL)
    return;

  g_autofree char *yaml = g_strndup (diagram->yaml, (gsize) (diagram->yaml_end - diagram->yaml));
  g_autofree char *title = quo_mermaid_yaml_get (yaml, yaml[strspn (yaml, SPACE)] == '{', "title");

  if (title == NULL)
    return;
  g_free (evidence->info.title);
  evidence->info.title = g_strdelimit (quo_mermaid_front_matter_label (title), "\n", ' ');
}

/* Counts the bytes that both have in common at the start and at the end. */
static gsize
measure_likeness (const Diagram *diagram,
                  const char    *text,
                  gsize          length)
{
  gsize most = MIN (length, (gsize) (diagram->end - diagram->start));
  gsize head = 0, tail = 0;

  while (head < most && diagram->start[head] == text[head])
    head++;
  while (tail < most && *(diagram->end - 1 - tail) == text[length - 1 - tail])
    tail++;

  return head + tail;
}

/* Chooses the first sequence diagram, or the one that was shown @before. That keeps its
 * number unless diagrams were added or removed.
 * Returns: its number from 1, or 0 when there is none */
static guint
choose_diagram (GArray                *diagrams,
                const QuoEvidenceInfo *before)
{
  const char *shown = before != NULL ? before->diagram : "";
  gsize length = strlen (shown);
  gsize most = 0;
  guint best = 0;

  if (before != NULL && before->sections->len == diagrams->len)
    return before->options.section;
  for (guint i = 0; i < diagrams->len; i++)
    {
      const Diagram *diagram = &g_array_index (diagrams, Diagram, i);
      g_autofree char *kind = kind_of (diagram);
      gsize likeness = measure_likeness (diagram, shown, length);

      if (g_str_equal (kind, KIND) && (best == 0 || likeness > most))
        {
          best = i + 1;
          most = likeness;
        }
    }

  return best;
}

/* Keeps the text verbatim for saving, and leaves a copy for parsing in the window. */
static gboolean
read_text (QuoEvidence *evidence)
{
  QuoInput *input = evidence->input;

  input->mode = QUO_TEXT_VERBATIM;
  if (quo_input_need (input, BYTES_MAX + 1) > BYTES_MAX)
    return quo_input_fail (input, QUO_NOWHERE, _("a Mermaid file must not exceed %u MiB"),
                           BYTES_MAX >> 20);
  evidence->info.text = g_strdup (input->window->str);
  input->at = quo_text_bom_length (input->window->str, input->window->len);
  for (char *p = input->window->str; (p = strchr (p, '\r')) != NULL; p++)
    if (p[1] != '\n')
      *p = '\n';

  return input->error == NULL;
}

/* Returns: (transfer none) (element-type QuoDecoration): in the order in which they begin */
GArray *
quo_mermaid_decorations (const QuoEvidenceInfo *info)
{
  return ((const QuoEvidence *) info)->decorations;
}

/* Returns: (nullable): why notes that were meant as annotations are read as plain text */
const GError *
quo_mermaid_annotation_error (const QuoEvidenceInfo *info)
{
  return ((const QuoEvidence *) info)->annotation_error;
}

const QuoMermaidArrow *
quo_mermaid_arrow (const QuoEvidenceInfo *info,
                   guint                  statement)
{
  return &g_array_index (((const QuoEvidence *) info)->arrows, QuoMermaidArrow, statement);
}

gboolean
quo_mermaid_read (QuoEvidence *evidence)
{
  QuoInput *input = evidence->input;
  guint *section = &evidence->info.options.section;
  g_autoptr (GArray) diagrams = NULL;
  g_autofree char *kind = NULL;
  const Diagram *chosen;
  char *text;

  if (!read_text (evidence))
    return FALSE;
  text = input->window->str + input->at;
  diagrams = find_diagrams (text, text + strlen (text));
  list_sections (evidence, text, diagrams);
  if (*section == 0)
    *section = choose_diagram (diagrams, evidence->info.options.before);
  if (!quo_evidence_has_section (evidence, diagrams->len))
    return FALSE;

  chosen = &g_array_index (diagrams, Diagram, MAX (*section, 1) - 1);
  kind = kind_of (chosen);
  for (const char *line = chosen->start; line < chosen->kind; line = behind (line, chosen->kind, "\n"))
    if (line[strspn (line, " \t")] == '%' && quo_mermaid_is_directive (line + strspn (line, " \t")))
      return quo_mermaid_refuse_delay (input, quo_input_place (input, line));
    else if (evidence->n_cosmetic > QUO_MERMAID_IGNORED_MAX)
      continue;
    else if (g_str_has_prefix (line + strspn (line, " \t"), "%%{"))
      quo_mermaid_ignore (evidence, quo_input_place (input, line).line, "%%{…}%%");
    else if (g_str_has_prefix (line + strspn (line, " \t"), "config:"))
      quo_mermaid_ignore (evidence, quo_input_place (input, line).line, "config");
  quo_input_skip (input, (gsize) (chosen->kind - text));
  if (!g_str_equal (kind, KIND))
    return refuse (input, kind);
  quo_input_skip (input, strlen (KIND));
  read_front_matter (evidence, chosen);
  evidence->info.diagram = chosen->start == text
                           ? g_strdup (evidence->info.text)
                           : g_strndup (chosen->start, (gsize) (chosen->end - chosen->start));

  return quo_mermaid_read_statements (evidence, chosen->end);
}
