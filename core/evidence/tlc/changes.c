/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Describes the part of a variable that a step has changed: "ledger.reserve = 4". */

#include "evidence/tlc/tlc-private.h"

#include "base/gettext.h"

#include <string.h>

/* A set or sequence of at most this many characters is shown whole. */
#define WHOLE_MAX 24
/* Further changes of one variable are counted. */
#define CHANGES_MAX 4

typedef struct
{
  GString *path;
  GString *text;
  guint n;
} Changes;

/* Returns where the change is written, or NULL if it is only counted. */
static GString *
begin_change (Changes *self)
{
  return self->n++ < CHANGES_MAX ? g_string_append (self->text, self->n > 1 ? ", " : "") : NULL;
}

static void
add_value (Changes *self, const QuoJson *value)
{
  GString *out = begin_change (self);

  if (out == NULL)
    return;
  g_string_append_printf (out, "%s = ", self->path->str);
  quo_tlc_append (out, value);
}

static gboolean
is_identifier (const char *key)
{
  return g_ascii_isalpha (*key)
         && key[strspn (key, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "_")] == '\0';
}

static void
enter (Changes *self, const char *key)
{
  g_string_append_printf (self->path, is_identifier (key) ? ".%s" : "[%s]", key);
}

static void compare (Changes *self, const QuoJson *before, const QuoJson *after);

static void
compare_members (Changes *self, /* NOLINT(misc-no-recursion) */
                 const QuoJson *before,
                 const QuoJson *after)
{
  g_autoptr (GHashTable) left = g_hash_table_new (g_str_hash, g_str_equal);
  gsize length = self->path->len;

  for (guint i = 0; i < quo_json_length (before); i++)
    g_hash_table_insert (left, (char *) quo_json_key (before, i), quo_json_nth (before, i));
  for (guint i = 0; i < quo_json_length (after); i++)
    {
      enter (self, quo_json_key (after, i));
      compare (self, g_hash_table_lookup (left, quo_json_key (after, i)), quo_json_nth (after, i));
      g_hash_table_remove (left, quo_json_key (after, i));
      g_string_truncate (self->path, length);
    }
  for (guint i = 0; i < quo_json_length (before); i++)
    if (g_hash_table_contains (left, quo_json_key (before, i)) && begin_change (self) != NULL)
      {
        enter (self, quo_json_key (before, i));
        /* Translators: %s is a member of a record or function, such as “locks.a”. */
        g_string_append_printf (self->text, _ ("%s removed"), self->path->str);
        g_string_truncate (self->path, length);
      }
}

/* Adds the elements of @some that @others lacks. Both are bags. */
static void
add_difference (Changes *self, const QuoJson *some, const QuoJson *others, gboolean is_gain)
{
  g_autoptr (GHashTable) counts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < quo_json_length (others); i++)
    {
      char *element = quo_tlc_identity (quo_json_nth (others, i));
      guint n = GPOINTER_TO_UINT (g_hash_table_lookup (counts, element));

      g_hash_table_insert (counts, element, GUINT_TO_POINTER (n + 1));
    }
  for (guint i = 0; i < quo_json_length (some); i++)
    {
      g_autofree char *element = quo_tlc_identity (quo_json_nth (some, i));
      guint n = GPOINTER_TO_UINT (g_hash_table_lookup (counts, element));

      if (n > 0)
        g_hash_table_insert (counts, g_steal_pointer (&element), GUINT_TO_POINTER (n - 1));
      else if (begin_change (self) != NULL)
        /* Translators: a set or sequence, then one of its elements. */
        g_string_append_printf (self->text, is_gain ? _ ("%s gains %s") : _ ("%s loses %s"),
                                self->path->str, element);
    }
}

/* Whether two sequences differ in a few places, and not by a shift of their elements. */
static gboolean
differ_in_place (const QuoJson *before, const QuoJson *after)
{
  guint n = quo_json_length (after), n_changed = 0;

  if (quo_tlc_is_set (after) || n != quo_json_length (before))
    return FALSE;
  for (guint i = 0; i < n; i++)
    n_changed += !quo_tlc_equal (quo_json_nth (before, i), quo_json_nth (after, i));
  return n_changed <= MAX (n / 2, 1);
}

static void
compare_elements (Changes *self, /* NOLINT(misc-no-recursion) */
                  const QuoJson *before,
                  const QuoJson *after)
{
  gsize length = self->path->len;
  guint n_before = self->n;

  if (differ_in_place (before, after))
    for (guint i = 0; i < quo_json_length (after); i++)
      {
        g_string_append_printf (self->path, "[%u]", i + 1);
        compare (self, quo_json_nth (before, i), quo_json_nth (after, i));
        g_string_truncate (self->path, length);
      }
  else
    {
      add_difference (self, after, before, TRUE);
      add_difference (self, before, after, FALSE);
    }
  /* Only the order has changed. */
  if (self->n == n_before)
    add_value (self, after);
}

static gboolean
is_short (const QuoJson *value)
{
  g_autofree char *text = quo_tlc_identity (value);

  return g_utf8_strlen (text, -1) <= WHOLE_MAX;
}

static gboolean
shares_a_key (const QuoJson *before, const QuoJson *after)
{
  for (guint i = 0; i < MIN (quo_json_length (after), CHANGES_MAX); i++)
    if (quo_json_get (before, quo_json_key (after, i)) != NULL)
      return TRUE;
  return quo_json_length (after) > CHANGES_MAX;
}

static void
compare (Changes *self, const QuoJson *before, const QuoJson *after) /* NOLINT(misc-no-recursion) */
{
  if (before != NULL && quo_tlc_equal (before, after))
    return;

  gboolean is_alike = before != NULL && quo_json_kind (before) == quo_json_kind (after);

  if (is_alike && quo_json_kind (after) == QUO_JSON_OBJECT && shares_a_key (before, after))
    compare_members (self, before, after);
  else if (is_alike && quo_json_kind (after) == QUO_JSON_ARRAY && !is_short (after))
    compare_elements (self, before, after);
  else
    add_value (self, after);
}

/* @before: (nullable): differs from @after */
char *
quo_tlc_describe_change (const char *name, const QuoJson *before, const QuoJson *after)
{
  g_autoptr (GString) path = g_string_new (name);
  g_autoptr (GString) text = g_string_new (NULL);
  Changes changes = { path, text, 0 };

  compare (&changes, before, after);
  if (changes.n <= CHANGES_MAX)
    return g_strdup (text->str);

  guint n_more = changes.n - CHANGES_MAX;

  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s and %u more", "%s and %u more", n_more),
                          text->str, n_more);
}
