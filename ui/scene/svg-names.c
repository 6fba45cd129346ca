/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* All SVG files that are inlined in one web page share their classes and IDs. These names are
 * therefore derived from content: a class from its rules, and an ID from its whole file. */

#include "scene/svg-names.h"

#include <string.h>

#define HASH_PRIME G_GUINT64_CONSTANT (0x100000001b3)

/**
 * quo_svg_digest:
 * @ret_digest: (out): 36 bits of a hash of @text, as small letters and digits
 *
 * The hash is FNV-1a, but takes eight bytes at a time, because @text may be a whole file.
 */
void
quo_svg_digest (const char *text, char ret_digest[QUO_SVG_DIGEST_SIZE])
{
  guint64 hash = G_GUINT64_CONSTANT (0xcbf29ce484222325), word = 0;

  for (gsize rest = strlen (text); rest >= sizeof word; rest -= sizeof word, text += sizeof word)
    {
      memcpy (&word, text, sizeof word);
      hash = (hash ^ GUINT64_FROM_LE (word)) * HASH_PRIME;
      /* Multiplying carries a difference only upwards. */
      hash ^= hash >> 32;
    }
  for (; *text != '\0'; text++)
    hash = (hash ^ (guchar) *text) * HASH_PRIME;
  for (guint i = 0; i + 1 < QUO_SVG_DIGEST_SIZE; i++, hash /= 36)
    ret_digest[i] = "0123456789abcdefghijklmnopqrstuvwxyz"[hash % 36];
  ret_digest[QUO_SVG_DIGEST_SIZE - 1] = '\0';
}

/* Whether the attribute that ends before the equals sign @sign is @name, with its leading space. */
static inline gboolean
is_attribute (const char *markup, const char *sign, const char *name)
{
  gsize length = strlen (name);

  /* A file has very many attributes, and their last letter rules out most. */
  return (gsize) (sign - markup) >= length && sign[-1] == name[length - 1]
         && memcmp (sign - length, name, length) == 0;
}

/* Returns where the value after @sign may have an ID or a reference to one, or NULL. Texts cannot
 * match, because their quotation marks are escaped. */
static const char *
find_id (const char *markup, const char *sign)
{
  if (sign[1] != '"')
    return NULL;

  const char *value = sign + 2;

  if (is_attribute (markup, sign, " id") || is_attribute (markup, sign, " list"))
    return value;
  /* Each animation begins relative to an ID, and that of the whole loop also at 0 s. */
  if (is_attribute (markup, sign, " begin"))
    return g_str_has_prefix (value, "0s;") ? value + strlen ("0s;") : value;
  return *value == 'u' && g_str_has_prefix (value, "url(#") ? value + strlen ("url(#") : NULL;
}

/* Returns the offsets at which IDs end, in ascending order. */
static GArray *
find_id_ends (const GString *out, gsize start)
{
  GArray *ends = g_array_new (FALSE, FALSE, sizeof (gsize));
  const char *markup = out->str + start;

  for (const char *at = markup; (at = strchr (at, '=')) != NULL; at++)
    {
      const char *id = find_id (markup, at);

      if (id != NULL && g_ascii_isalpha (*id))
        {
          gsize end = (gsize) (id - out->str) + strcspn (id, "\").");

          g_array_append_val (ends, end);
        }
    }
  return ends;
}

/**
 * quo_svg_make_ids_unique:
 * @out: has the markup of one file, without scripts, from offset @start on
 *
 * Appends an underscore and the digest of the markup to each ID and to each reference.
 */
void
quo_svg_make_ids_unique (GString *out, gsize start)
{
  g_return_if_fail (out != NULL && start <= out->len);

  g_autoptr (GArray) ends = find_id_ends (out, start);
  const gsize length = QUO_SVG_DIGEST_SIZE;
  char suffix[1 + QUO_SVG_DIGEST_SIZE] = "_";
  gsize unmoved = out->len;

  if (ends->len == 0)
    return;
  quo_svg_digest (out->str + start, suffix + 1);
  /* The file may be large, so it grows in place, from its end. */
  g_string_set_size (out, out->len + ends->len * length);
  for (gsize i = ends->len; i-- > 0;)
    {
      gsize end = g_array_index (ends, gsize, i);

      memmove (out->str + end + (i + 1) * length, out->str + end, unmoved - end);
      memcpy (out->str + end + i * length, suffix, length);
      unmoved = end;
    }
}
