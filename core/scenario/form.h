/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * What a scenario file may say, as data. The reader validates with these tables,
 * the writer takes its order of keys from them and the JSON Schema is made of
 * them, so the three cannot drift apart.
 */

#include <glib.h>

G_BEGIN_DECLS

typedef enum
{
  QUO_FORM_STRING,    /* n_min .. n_max characters */
  QUO_FORM_BOOL,
  QUO_FORM_INT,       /* a whole number, min .. max */
  QUO_FORM_NUMBER,    /* min .. max */
  QUO_FORM_TIME,      /* "150ms", min .. max in nanoseconds */
  QUO_FORM_RATE,      /* "20/s", min .. max a second */
  QUO_FORM_SIZE,      /* "1GiB" or a number of bytes */
  QUO_FORM_BANDWIDTH, /* "10MB/s" */
  QUO_FORM_ENUM,      /* one of values */
  QUO_FORM_ARRAY,     /* n_min .. n_max of item */
  QUO_FORM_MAP,       /* an object with any keys, its values like item */
  QUO_FORM_OBJECT,    /* keys */
  QUO_FORM_VARIANT,   /* an object with the keys of one of variants */
  QUO_FORM_CHOICE,    /* one of choices, which JSON's types tell apart */
  QUO_FORM_OPTIONS,   /* an object with the protocol's options */
  QUO_FORM_FIELDS,    /* an object with the protocol's durable fields */
  QUO_FORM_SCALAR     /* a string of up to n_max characters, a number, a truth value */
} QuoFormKind;

typedef enum
{
  QUO_KEY_OPTIONAL,
  QUO_KEY_REQUIRED,
  QUO_KEY_ONE_OF,     /* exactly one of the keys that say so */
  QUO_KEY_AT_MOST_ONE /* not two of the keys that say so */
} QuoKeyPresence;

/* The declared ids that a string, or the keys of a map, are taken from. */
typedef enum
{
  QUO_KEYWORDS_NONE, /* the user's own text, whose letter case matters */
  QUO_KEYWORDS_PROTOCOL,
  QUO_KEYWORDS_FAULT,
  QUO_KEYWORDS_OPTION,
  QUO_KEYWORDS_MESSAGE,
  QUO_KEYWORDS_TIMER,
  QUO_KEYWORDS_NOTE,
  QUO_KEYWORDS_WRITE,
  QUO_KEYWORDS_FIELD,
  QUO_KEYWORDS_INVARIANT,
  QUO_KEYWORDS_MEASURE,
  QUO_KEYWORDS_MODEL,
  QUO_KEYWORDS_ACTION,
  QUO_KEYWORDS_SELECTOR /* after an "@"; other text is the name of a node */
} QuoKeywords;

typedef struct _QuoForm QuoForm;

/* Tables end with a NULL name. Their order is the writer's. Summaries stand in the schema,
 * which is in English, and translated in the window's forms. */
typedef struct
{
  const char     *name;
  const QuoForm  *form;
  QuoKeyPresence  presence;
  const char     *summary;
} QuoKey;

typedef struct
{
  const char   *name;
  const QuoKey *keys;
  gboolean      has_fields; /* and the protocol's durable fields */
  const char   *summary;
} QuoVariant;

struct _QuoForm
{
  QuoFormKind            kind;
  const char            *id;       /* in the schema; NULL: written in place */
  const char            *expected; /* "a time such as “150ms”" */
  double                 min;
  double                 max;
  guint                  n_min;
  guint                  n_max;    /* 0: no limit */
  const char * const    *values;
  const QuoForm         *item;
  const QuoKey          *keys;
  const QuoVariant      *variants;
  const char            *tag;      /* the key whose value names the variant;
                                    * NULL: the variant's name is a key of it */
  gboolean               has_commands; /* and the protocol's commands */
  gboolean               is_prose; /* a person reads it: translated where it is shown */
  const QuoForm * const *choices;  /* ends with NULL */
  QuoKeywords            keywords;
  gboolean               has_shorthand; /* the value of the first key may stand for the object */
  gboolean               takes_percent; /* "5%" may stand for 0.05 */
  gboolean               takes_time;    /* of a scalar: a string is a time */
  gboolean               is_generated;  /* Quorate replaces it as a whole, and it may be huge */
};

extern const QuoForm quo_form_scenario;
extern const QuoForm quo_form_action;
/* What decides how a run goes, each of it optional. */
extern const QuoForm quo_form_other_run;

/* The keys of an action that is a protocol's own command, but for its fields. */
extern const QuoKey  quo_command_keys[];

#define QUO_SCENARIO_FORMAT 1

#define QUO_MAX_NODES   2000000
#define QUO_MAX_CLIENTS 10000
#define QUO_MAX_ACTIONS 100000

G_END_DECLS
