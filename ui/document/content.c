/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a draft can hold: a scenario, a run without one, or an application's strategy. */

#include "document/draft.h"

#include "base/gettext.h"
#include "document/typed-history.h"
#include "input/loader.h"
#include "record/record.h"

typedef gpointer (*RefFunc) (gpointer content);
typedef void (*UnrefFunc) (gpointer content);
typedef gboolean (*EqualFunc) (gpointer one, gpointer other);
typedef const char *(*TitleFunc) (gpointer content);
typedef char *(*WriteFunc) (gpointer content);
typedef gpointer (*ReadTextFunc) (const char *name,
                                  const char *text,
                                  gsize length,
                                  GError **error);

static gpointer
read_scenario_file (const char *path, gpointer before, GError **error)
{
  return quo_load_scenario (path, error);
}

static gpointer
read_scenario_text (const char *name, const char *text, gsize length, GError **error)
{
  return quo_record_migrate (quo_scenario_new_from_data (name, text, length, error));
}

const QuoContentKind quo_scenario_content = {
  .id = "scenario",
  .suffix = QUO_SCENARIO_SUFFIX,
  .untitled = N_ ("Untitled scenario"),
  .ref = (RefFunc) quo_scenario_ref,
  .unref = (UnrefFunc) quo_scenario_unref,
  .equal = (EqualFunc) quo_scenario_equal,
  .title = (TitleFunc) quo_scenario_title,
  .write = (WriteFunc) quo_scenario_to_json,
  .read_file = read_scenario_file,
  .read_text = read_scenario_text,
};

/* A Mermaid diagram keeps its text, so it can be edited and saved. Other runs cannot. */
static const char *
text_of (QuoRun *run)
{
  return quo_run_evidence (run) != NULL ? quo_run_evidence (run)->text : NULL;
}

static gboolean
run_equal (gpointer one, gpointer other)
{
  return one == other || (text_of (one) != NULL && g_strcmp0 (text_of (one), text_of (other)) == 0);
}

static char *
write_run (gpointer run)
{
  return g_strdup (text_of (run));
}

static gpointer
read_run_file (const char *path, gpointer before, GError **error)
{
  QuoEvidenceOptions options = { .format = QUO_EVIDENCE_MERMAID,
                                 .before = before != NULL ? quo_run_evidence (before) : NULL };
  g_autoptr (QuoLoaded) loaded = quo_load (path, QUO_INPUT_TRACE, &options, error);

  return loaded != NULL ? g_steal_pointer (&loaded->run) : NULL;
}

static gpointer
read_run_text (const char *name, const char *text, gsize length, GError **error)
{
  QuoEvidenceOptions options = { .format = QUO_EVIDENCE_MERMAID };

  return quo_run_new_from_evidence (
    quo_evidence_read (_ ("Mermaid sequence diagram"), text, length, &options, error));
}

const QuoContentKind quo_run_content = {
  /* Journals store diagrams under the same key as scenarios. */
  .id = "scenario",
  .suffix = ".mmd",
  .untitled = N_ ("Mermaid sequence diagram"),
  .ref = (RefFunc) quo_run_ref,
  .unref = (UnrefFunc) quo_run_unref,
  .equal = run_equal,
  .title = (TitleFunc) quo_run_title,
  .write = write_run,
  .read_file = read_run_file,
  .read_text = read_run_text,
};

static gpointer
read_strategy_file (const char *path, gpointer before, GError **error)
{
  return quo_load_strategy (path, error);
}

const QuoContentKind quo_strategy_content = {
  .id = "strategy",
  .suffix = QUO_STRATEGY_SUFFIX,
  .untitled = N_ ("Untitled strategy"),
  .ref = (RefFunc) quo_strategy_ref,
  .unref = (UnrefFunc) quo_strategy_unref,
  .equal = (EqualFunc) quo_strategy_equal,
  .title = (TitleFunc) quo_strategy_title,
  .write = (WriteFunc) quo_strategy_to_json,
  .read_file = read_strategy_file,
  .read_text = (ReadTextFunc) quo_strategy_new_from_data,
};

const QuoContentKind *const quo_content_kinds[]
  = { &quo_scenario_content, &quo_run_content, &quo_strategy_content, &quo_typed_history_content, NULL };
