/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The table of databases (advise/databases.json). A setting is a piece of code or
 * configuration with its guarantees and sources. A recipe combines settings for reading,
 * writing and failover.
 */

#include "check/model.h"
#include "json/json.h"

G_BEGIN_DECLS

#define QUO_ADVISE_ERROR (quo_advise_error_quark ())

typedef enum
{
  QUO_ADVISE_ERROR_INPUT /* a document is wrong; the message has the place */
} QuoAdviseError;

GQuark quo_advise_error_quark (void);

typedef enum
{
  QUO_COVERS_READS        = 1 << 0,
  QUO_COVERS_WRITES       = 1 << 1,
  QUO_COVERS_TRANSACTIONS = 1 << 2
} QuoCovers;

/* The next three go from weakest to strongest. */
typedef enum
{
  QUO_ISOLATES_UNSTATED,
  QUO_ISOLATES_READ_UNCOMMITTED,
  QUO_ISOLATES_READ_COMMITTED,
  QUO_ISOLATES_SNAPSHOT,
  QUO_ISOLATES_SERIALIZABLE,
  QUO_ISOLATES_STRICT_SERIALIZABLE
} QuoIsolates;

/* What happens to an acknowledged write in a failover. */
typedef enum
{
  QUO_DURABILITY_UNSTATED,
  QUO_DURABILITY_MAY_BE_LOST,
  QUO_DURABILITY_BEST_EFFORT,
  QUO_DURABILITY_IN_REGION,
  QUO_DURABILITY_SURVIVES
} QuoDurability;

/* Where operations succeed during a partition between regions. */
typedef enum
{
  QUO_AVAILABLE_UNSTATED,
  QUO_AVAILABLE_WITH_ALL,
  QUO_AVAILABLE_WITH_PRIMARY_QUORUM, /* the primary does not move to the majority side */
  QUO_AVAILABLE_WITH_MAJORITY,
  QUO_AVAILABLE_WITH_PRIMARY,
  QUO_AVAILABLE_EVERYWHERE
} QuoAvailable;

extern const char * const quo_covers_ids[]; /* by bit */
extern const char * const quo_isolates_ids[];
extern const char * const quo_durability_ids[];
extern const char * const quo_available_ids[];

/* A set of single-key models, with bit N for #QuoModel N. */
typedef guint32 QuoModelSet;

typedef struct
{
  QuoModelSet   single_key; /* with all that they imply; 0: unstated */
  QuoIsolates   isolation;
  QuoDurability durability;
  QuoAvailable  availability;
  gboolean      keeps_both; /* of two concurrent updates */
} QuoGuarantees;

/* Whether a real server accepted some code. Acceptance does not prove a guarantee. */
typedef struct
{
  const char *server;   /* "PostgreSQL" */
  const char *verified; /* the version that accepted the code, or NULL */
  const char *needs;    /* the first version that has the feature, or NULL; never with @verified */
} QuoVerification;

typedef struct
{
  const char         *id;
  const char         *language; /* of @setting, as "sql" or "redis.conf" */
  const char         *comment;  /* starts a comment in that language, or NULL */
  const char         *setting;  /* only code or configuration; may have several lines */
  const char         *remark;   /* how it is used, or NULL */
  const char         *version;  /* of the text that was read */
  QuoCovers           covers;
  QuoGuarantees       gives;
  const char         *by_default; /* whether it is the default, with any conditions */
  gboolean            is_default; /* everything that it sets is the default */
  const char         *cost;
  const char         *caveat;
  const char         *title;   /* of the source */
  const char * const *sources; /* ends with NULL */
  QuoVerification     verification;
  const char * const *experiments; /* bundled experiments that use it; ends with NULL */
} QuoSetting;

/* The kind of data that a recipe's code is written for. */
typedef enum
{
  QUO_EXAMPLE_ANY,
  QUO_EXAMPLE_COLLECTION,
  QUO_EXAMPLE_TRANSFER
} QuoExample;

typedef struct
{
  const char       *id;
  const char       *summary;
  QuoExample        example;
  const QuoSetting *read;
  const QuoSetting *write;       /* may be @read */
  const QuoSetting *failover;    /* NULL: there is nothing to configure */
  const QuoSetting *settings[4]; /* each of the three once; ends with NULL */
  QuoGuarantees     gives;       /* the weakest of the settings'; availability is of writes */
  const QuoJson    *simulation;  /* NULL: Quorate has no model of the recipe */
  QuoVerification   verification; /* verified only if one version accepted every setting */
  const char * const *experiments; /* bundled experiments that use its settings; ends with NULL */
} QuoRecipe;

typedef struct
{
  const char       *id;          /* "mongodb" */
  const char       *name;        /* "MongoDB" */
  const char       *advice;      /* the main assumption or limit of its recipes */
  const char       *on_failover; /* what a failover needs besides a recipe's settings */
  guint             n_settings;
  const QuoSetting *settings;
  guint             n_recipes;   /* at least one */
  const QuoRecipe  *recipes;     /* in order of preference */
} QuoDatabase;

typedef struct _QuoDatabases QuoDatabases;

QuoModelSet        quo_model_set_implied       (QuoModel             model);
QuoDatabases      *quo_databases_new_from_file (const char          *path,
                                                GError             **error);
void               quo_databases_free          (QuoDatabases        *self);
guint              quo_databases_n             (const QuoDatabases  *self);
const QuoDatabase *quo_databases_nth           (const QuoDatabases  *self,
                                                guint                nth);
const QuoDatabase *quo_databases_find          (const QuoDatabases  *self,
                                                const char          *id,
                                                GError             **error);
const char        *quo_database_prose          (const char          *text);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoDatabases, quo_databases_free)

G_END_DECLS
