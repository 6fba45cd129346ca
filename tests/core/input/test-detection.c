/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "input/loader.h"

#include <string.h>

/* In these texts ' stands for ", and ^ for a filler that is longer than the first look-ahead. */
#define CLUSTER  "'protocol':'raft','nodes':{'count':3}"
#define SCENARIO "{'quorate':1," CLUSTER "}"
#define INVOKE   "'type':'invoke','f':'write','process':0"
#define SPAN                                                 \
  "'resourceSpans':[{'scopeSpans':[{'spans':[{'spanId':'1'," \
  "'startTimeUnixNano':1,'endTimeUnixNano':2}]}]}]"
#define DIAGRAM      "sequenceDiagram\nA->>B: ping\n"
#define FILLER_BYTES 200000

typedef struct
{
  const char *claim;
  const char *text;
  const char *result; /* the format, or a pattern for the error */
  char filler;
} Case;

static const Case cases[] = {
  { "history-with-key-quorate", "{" INVOKE ",'key':'quorate','value':1}", "history" },
  { "history-with-member-quorate", "{'quorate':1," INVOKE ",'value':1}", "history" },
  { "history-with-span-id", "[{" INVOKE ",'value':{'spanID':1}}]", "history" },
  { "history-with-long-first-value", "{'value':'^'," INVOKE "}", "history", 'x' },
  { "history-after-comment", "// run 3\n{" INVOKE ",'value':1}", "history" },
  { "history-of-records", "; a\n(#jepsen.history.Op{:value #{1} :type :invoke :f :read})",
    "history" },
  { "jepsen-log-after-setup", "Starting^INFO jepsen.util - 0 :invoke :read nil", "history", '\n' },
  { "awdit", "=====\nw 1 1\n-----\n", "history" },
  { "scenario-with-late-marker", "{^" CLUSTER ",'quorate':1}", "scenario", ' ' },
  { "scenario-after-comments", "// a {'a':1}\n/*\n" DIAGRAM "^*/" SCENARIO, "scenario", 'x' },
  { "scenario-after-comment-with-cr", "// a\r" SCENARIO, "scenario" },
  { "scenario-that-mentions-formats",
    "{'title':'(?<clock> sequenceDiagram \\'spanID\\': 0 :invoke','quorate':1," CLUSTER "}",
    "scenario" },
  { "strategy", "// a\n{'title':'quorate','data':[],'quorate-strategy':1,}", "strategy" },
  { "spans-after-comment", "# exported\n{" SPAN "}", "spans" },
  { "spans-after-logs", "{'resourceLogs':['^']}\n{" SPAN "}", "spans", 'x' },
  { "shiviz-with-host-quorate", "quorate {'quorate':1}\nstarts\n", "shiviz" },
  { "shiviz-that-mentions-formats", "a {'a':1}\nsequenceDiagram - 0 :invoke\n", "shiviz" },
  { "shiviz-with-bracketed-dates", "[12:00] starts\na {'a':1}\n", "shiviz" },
  { "mermaid-that-mentions-formats", DIAGRAM "B->>A: {'quorate':1} - 0 :invoke", "mermaid" },
  { "mermaid-late-in-markdown", "Text^```mermaid\n" DIAGRAM "```", "mermaid", '\n' },
  { "mermaid-in-quarto", "# T\n```{mermaid}\n" DIAGRAM "```\nText", "mermaid" },
  { "mermaid-in-azure-wiki", "# T\n::: mermaid\n" DIAGRAM ":::\nText", "mermaid" },
  { "mermaid-in-block-quote", "> ```mermaid\n> sequenceDiagram\n> A->>B: a\n> ```\nText",
    "mermaid" },
  { "zipkin", "[[{'traceId':'1','id':'2','timestamp':1}]]", "spans" },
  { "itf", "{'vars':['pc'],'loop':null,'states':[{'pc':1}]}", "tlc" },
  { "tlc-text", "Error: a\nState 1: <Initial predicate>\nx = 1\n", "tlc" },
  { "tlc-list-of-states", "[[1,{'nodes':1}],[2,{'nodes':2}]]", "tlc" },

  { "scenario-without-marker", "{" CLUSTER "}", "f:1:1: *quorate*" },
  { "scenario-without-comma", "{'title':'a' 'quorate':1}", "f:1:14: *" },
  { "scenario-without-brace", "'quorate':1," CLUSTER "}", "f:1:10: *" },
  { "scenario-with-bare-keys", "{quorate: 1}", "f:1:2: *" },
  { "scenario-with-smart-quotes", "{“quorate”: 1}", "f:1:2: *" },
  { "scenario-in-latin-1", "{'quorate':1,\n'title':'\xe9'}", "f:2:10: *UTF-8*" },
  { "history-in-latin-1", "; a\r{" INVOKE ",\r'value':'\xe9'}", "f:3:10: *UTF-8*" },
  { "newer-strategy", "{'new':1,'quorate-strategy':2}", "f:1:29: *newer version*" },

  { "deep-scenario", "{'quorate':^", "f:1:*64*", '[' },
  { "deep-strategy", "{'quorate-strategy':^", "f:1:*64*", '[' },
  { "deep-history", "{" INVOKE ",'value':^", "f:1:*too deeply", '[' },
  { "deep-spans", "{'resourceSpans':[{'resource':^", "f:1:*64*", '[' },
  { "deep-tlc", "{'state':[[1,{'x':^", "f:1:*64*", '[' },
  { "only-brackets", "^", "f:1:*too deeply", '[' },

  { "empty", "", "f: the file is empty" },
  { "blank", "\xef\xbb\xbf \r\n", "f: the file is empty" },
  { "png", "\x89PNG\r\n\x1a\n", "f: this is an image: *" },
  { "svg", "<?xml version='1.0'?>\n<svg>{'a':1}</svg>", "f: this is an SVG image: *" },
  { "html", "<!DOCTYPE html>\n<pre>\n" DIAGRAM, "f: this is an HTML page: *" },
  { "zip", "PK\x03\x04" SCENARIO, "f: this is a ZIP archive: *" },
  { "zstd", "\x28\xb5\x2f\xfd", "f: this is a zstd file: *" },
  { "xz", "\3757zXZ", "f: this is an xz file: *" },
  { "program", "\177ELF\2\1", "f: this is a binary file: *" },
  { "code-block", "```json\n{" SPAN ",'a':{'b':1}}\n```", "f: this is a Markdown code block: *" },
  { "spans-after-headers", "HTTP/1.1 200 OK\n\n{" SPAN "}", "f: *follows other text: *" },
  { "spans-with-trailing-comma", "{" SPAN ",\n}", "f:2:1: a trailing comma *" },
  { "letter", "Dear Bob,\n", "f:1:1: *“Dear”*expected a scenario*" },
  { "other-json", "{'name':'quorate','type':'module'}", "f: this is JSON in an unrecognized*" },
  { "sweep-part", "{'part':1,'parts':2,'of':'a','content':[]}", "f: this is a part *--join" },
  { "zipkin-v1", "[{'traceId':'1','id':'2','binaryAnnotations':[]}]", "f:1:2: *Zipkin v1*" },
  { "zipkin-v1-span", "{'traceId':'1','id':'2','annotations':[{},{'endpoint':{}}]}",
    "f:1:1: *Zipkin v1*" },
  { "console-spans-of-javascript", "{'traceId':'1','id':'2'}", "f: *console exporter: *" },
};

static QuoLoaded *
load (const char *name, const Case *input, const QuoEvidenceOptions *options, GError **error)
{
  g_autoptr (GString) text = g_string_new (input->text);
  g_autofree char *filler = g_strnfill (FILLER_BYTES, input->filler);
  g_autoptr (QuoLoader) loader = NULL;

  /* AddressSanitizer reads the rest of the text for each line, so blank lines are long. */
  for (gsize i = 0; input->filler == '\n' && i < FILLER_BYTES; i += 200)
    memset (filler + i + 1, ' ', 198);
  g_strdelimit (text->str, "'", '"');
  g_string_replace (text, "^", filler, 1);
  loader = quo_loader_new (name, text->str, text->len, options, error);
  return loader != NULL ? quo_loader_read (loader, options, error) : NULL;
}

static void
test_case (gconstpointer data)
{
  static const char *const misleading[] = { "f.quorate.json", "f.mmd", "f.edn.gz" };
  const Case *input = data;
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoLoaded) loaded = load ("f", input, NULL, &error);
  const char *result = loaded != NULL ? loaded->format : error->message;

  if (!g_pattern_match_simple (input->result, result))
    g_test_fail_printf ("expected “%s”, found “%s”", input->result, result);
  for (gsize i = 0; loaded != NULL && i < G_N_ELEMENTS (misleading); i++)
    {
      g_autoptr (QuoLoaded) renamed = load (misleading[i], input, NULL, &error);

      g_assert_no_error (error);
      g_assert_cmpstr (renamed->format, ==, input->result);
    }
}

static void
test_wrong_kind (void)
{
  static const char text[] = "{:type :invoke :f :read}";
  g_autoptr (QuoLoader) loader = quo_loader_new ("f", text, strlen (text), NULL, NULL);
  g_autoptr (GError) error = NULL;

  g_assert_true (quo_loader_require (loader, QUO_INPUT_RUNNABLE, NULL));
  g_assert_false (quo_loader_require (loader, QUO_INPUT_TRACEABLE, &error));
  g_assert_cmpstr (error->message, ==, "f: this is a history, but a scenario or a trace is needed");
}

static void
test_initial_value (void)
{
  static const Case reads[] = {
    { .text = "{:type :invoke :f :read :process 0} {:type :ok :f :read :process 0 :value 7}" },
    { .text = "sequenceDiagram\nNote over A: invoke read key=x\nNote over A: return ok result=7" },
  };
  QuoCheckOptions check;

  quo_check_options_init (&check);
  for (gsize i = 0; i < 2 * G_N_ELEMENTS (reads); i++)
    {
      QuoEvidenceOptions options = { .reading.initial = i % 2 ? "7" : "8" };
      g_autoptr (QuoLoaded) loaded = load ("f", &reads[i / 2], &options, NULL);
      g_autoptr (QuoVerdict) verdict
        = quo_check (quo_run_history (loaded->run), QUO_MODEL_LINEARIZABLE, &check);

      g_assert_cmpint (verdict->kind, ==, i % 2 ? QUO_VERDICT_HOLDS : QUO_VERDICT_VIOLATED);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path = g_strconcat ("/core/input/recognizes/", cases[i].claim, NULL);

      g_test_add_data_func (path, &cases[i], test_case);
    }
  g_test_add_func ("/core/input/wrong-kind-names-both-kinds", test_wrong_kind);
  g_test_add_func ("/core/input/initial-value-reaches-histories-and-traces", test_initial_value);
  return g_test_run ();
}
