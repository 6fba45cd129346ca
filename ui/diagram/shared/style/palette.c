/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/shared/style/palette.h"

#include "base/gettext.h"
#include "contract/display-names.h"
#include "trace/text/contents.h"
#include "trace/text/describe.h"

/**
 * quo_palette_term_tint:
 * @self: from the index of the run
 * @epoch: a term or a ballot
 *
 * Epochs take the first five tints. The others are kept for writers (writers.h).
 *
 * Returns: a tint; neutral before the first epoch
 */
guint
quo_palette_term_tint (const QuoPalette *self,
                       gint64            epoch)
{
  if (epoch <= 0)
    return QUO_TINT_NEUTRAL;
  return 1 + quo_field_uses_epoch_class (self, epoch);
}

/**
 * quo_palette_tone_tint:
 *
 * A role such as "aborted" is not a wrong result, so its tint is not red.
 *
 * Returns: the tint for what has @tone where a tint is wanted and not a style
 */
guint
quo_palette_tone_tint (QuoTone tone)
{
  switch (tone)
    {
    case QUO_TONE_INFO:
      return 2;
    case QUO_TONE_GOOD:
      return 4;
    case QUO_TONE_WARN:
      return 1;
    case QUO_TONE_BAD:
      return 3;
    case QUO_TONE_NEUTRAL:
    default:
      return QUO_TINT_NEUTRAL;
    }
}

/**
 * quo_palette_node_tint:
 * @role: index of a role, or anything when there are none
 * @epoch: the node's epoch, or anything when there are none
 *
 * Returns: the tint by epoch where the protocol has one, else by the role's tone
 */
guint
quo_palette_node_tint (const QuoPalette *self,
                       gint64            role,
                       gint64            epoch)
{
  if (self->epoch >= 0)
    return quo_palette_term_tint (self, epoch);
  if (self->role >= 0 && role >= 0 && role < self->n_roles)
    return quo_palette_tone_tint (self->declaration->roles[role].tone);
  return QUO_TINT_NEUTRAL;
}

/**
 * quo_palette_message_tint:
 * @send: a message, as its send or its delivery has it
 *
 * Returns: the tint by the epoch that the message carries, if it does
 */
guint
quo_palette_message_tint (const QuoPalette *self,
                          const QuoEvent   *send)
{
  return quo_palette_term_tint (self, quo_message_epoch (self->declaration, send));
}

/**
 * quo_palette_tone_style:
 *
 * Returns: the style of a text or a mark with @tone
 */
QuoStyle
quo_palette_tone_style (QuoTone tone)
{
  switch (tone)
    {
    case QUO_TONE_INFO:
      return QUO_STYLE_INFO;
    case QUO_TONE_GOOD:
      return QUO_STYLE_GOOD;
    case QUO_TONE_WARN:
      return QUO_STYLE_WARN;
    case QUO_TONE_BAD:
      return QUO_STYLE_BAD;
    case QUO_TONE_NEUTRAL:
    default:
      return QUO_STYLE_TEXT;
    }
}

/**
 * quo_palette_is_leading:
 *
 * Returns: whether a node in @role is drawn as one that leads
 */
gboolean
quo_palette_is_leading (const QuoPalette *self,
                        gint64            role)
{
  return self->role >= 0 && role >= 0 && role < self->n_roles &&
         self->declaration->roles[role].is_leading;
}

/**
 * quo_palette_role_id:
 *
 * Returns: (nullable): the name of @role for a person, NULL when the protocol has no roles
 */
const char *
quo_palette_role_id (const QuoPalette *self,
                     gint64            role)
{
  if (self->role < 0 || role < 0 || role >= self->n_roles)
    return NULL;

  const char * const *labels = self->declaration->fields[self->role].columns[0].labels;

  return labels != NULL ? _(labels[role]) : quo_display_name (self->declaration->roles[role].id);
}

/**
 * quo_palette_stamp_text:
 * @stamp: (nullable): rows by participant, each with its count
 * @out: gets "{A:2,B:1}"
 */
void
quo_palette_stamp_text (QuoTrace       *trace,
                        const QuoTable *stamp,
                        GString        *out)
{
  guint n = stamp != NULL ? quo_table_n_rows (stamp) : 0;

  g_string_append_c (out, '{');
  for (guint i = 0; i < n; i++)
    {
      gint64 key;
      char buffer[32];
      const gint64 *columns = quo_table_nth (stamp, i, &key);
      g_string_append_printf (out, "%s%s:%" G_GINT64_FORMAT, i > 0 ? "," : "",
                              quo_trace_label (trace, (guint) key, buffer), columns[0]);
    }
  g_string_append_c (out, '}');
}

/**
 * quo_palette_epoch_text:
 * @out: gets "term 2"; nothing when the protocol has no epochs
 */
void
quo_palette_epoch_text (const QuoPalette *self,
                        QuoTrace         *trace,
                        gint64            epoch,
                        GString          *out)
{
  if (self->epoch < 0)
    return;
  const QuoFieldSpec *field = &self->declaration->fields[self->epoch];
  g_string_append (out, quo_declared_name (field->id));
  g_string_append_c (out, ' ');
  quo_describe_value (trace, &field->columns[0], epoch, out);
}
