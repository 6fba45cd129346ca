/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The legend of the network view, with the most important entries first. */

#include "diagram/views/network/graph/rumor.h"

#include "base/gettext.h"
#include "contract/meaning.h"

static void
add_shading (const QuoPalette *palette, QuoSigns *key)
{
  const QuoDeclaration *declaration = palette->declaration;
  g_autoptr (GString) names = g_string_new (NULL);

  for (int i = 0; i < palette->n_roles; i++)
    if (!declaration->roles[i].is_leading && i != declaration->fields[palette->role].initial)
      g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "",
                              quo_palette_role_id (palette, i));

  g_autofree char *text = g_strdup_printf (_ ("shaded: %s"), names->str);

  if (names->len > 0)
    quo_signs_add (key, QUO_SIGN_NONE, QUO_PEN (0), text);
}

/* Roles are written at the nodes when these are few. Otherwise they stand here. */
static void
add_colours (const QuoNetworkFrame *frame, QuoSigns *key)
{
  const QuoPalette *palette = frame->palette;
  const QuoRoleSpec *roles = palette->declaration->roles;
  gboolean is_pale = palette->knows >= 0 && frame->radius < QUO_NETWORK_NAME_RADIUS;

  if (palette->epoch >= 0)
    {
      g_autofree char *text
        = g_strdup_printf (_ ("colour: %s"),
                           quo_declared_name (palette->declaration->fields[palette->epoch].id));

      quo_signs_add (key, QUO_SIGN_NONE, QUO_PEN (0), text);
      if (frame->self->n_nodes > QUO_NETWORK_ROLES_MAX)
        add_shading (palette, key);
    }
  else if (frame->self->n_nodes > QUO_NETWORK_ROLES_MAX && palette->n_roles > 1)
    {
      for (int i = 0; i < palette->n_roles; i++)
        if (!is_pale || roles[i].tone != QUO_TONE_NEUTRAL)
          quo_signs_add (key, QUO_SIGN_DOT,
                         QUO_PEN (.style = QUO_STYLE_LINK, .paint = QUO_PAINT_FILL,
                                  .tint = quo_palette_tone_tint (roles[i].tone)),
                         quo_palette_role_id (palette, i));
    }
  if (palette->knows >= 0)
    quo_signs_add (key, QUO_SIGN_NONE, QUO_PEN (0),
                   is_pale ? _ ("pale: update not yet received") : _ ("filled: has the update"));
}

static gboolean
may_have (const QuoNetworkFrame *frame, QuoSignShape shape)
{
  return (frame->absent >> shape & 1) == 0;
}

/* What the ring of a deadline field counts down. */
static const char *const ring_names[] = {
  [QUO_DEADLINE_TIMEOUT] = N_ ("time until timeout"),
  [QUO_DEADLINE_ELECTION] = N_ ("election timer"),
  [QUO_DEADLINE_EXPIRY] = N_ ("time until expiry"),
};

void
quo_network_collect_signs (const QuoNetworkFrame *frame, QuoSigns *key)
{
  const QuoPalette *palette = frame->palette;
  gboolean is_large = frame->radius >= QUO_NETWORK_NAME_RADIUS, has_leading = FALSE;

  if (palette->deadline >= 0 && frame->has_names && is_large && may_have (frame, QUO_SIGN_RING)
      && quo_trace_index_longest_wait (frame->self->index) > 0)
    quo_signs_add (key, QUO_SIGN_RING, QUO_PEN (.style = QUO_STYLE_SOLID, .width = 3),
                   _ (ring_names[quo_semantics_of (palette->declaration)->deadline]));
  if (frame->radius >= QUO_NETWORK_FULL_RADIUS && frame->self->n_nodes <= QUO_NETWORK_ROLES_MAX
      && frame->self->rounds == NULL && !frame->self->has_votes
      && may_have (frame, QUO_SIGN_DIAMOND)
      && quo_held_value_has_room (frame->self->trace, &(QuoView){ 0 }))
    quo_signs_add (key, QUO_SIGN_DIAMOND,
                   QUO_PEN (.style = QUO_STYLE_WARN, .paint = QUO_PAINT_FILL),
                   _ ("differs from other replicas"));
  if (frame->self->rounds != NULL)
    quo_rumor_collect_signs (frame, key);
  else
    add_colours (frame, key);
  for (int i = 0; i < palette->n_roles; i++)
    has_leading |= palette->declaration->roles[i].is_leading;
  if (has_leading && may_have (frame, QUO_SIGN_CROWN))
    quo_signs_add (key, QUO_SIGN_CROWN, QUO_PEN (.style = QUO_STYLE_SOLID),
                   frame->self->has_votes ? _ ("leader") : _ ("leading role"));
  if (quo_network_has_rumor_layout (frame->self) && may_have (frame, QUO_SIGN_TAG))
    quo_signs_add (key, QUO_SIGN_TAG, QUO_PEN (.style = QUO_STYLE_AXIS, .paint = QUO_PAINT_FILL),
                   _ ("redundant"));
  else if (is_large && frame->self->rumor == NULL && may_have (frame, QUO_SIGN_TAG))
    {
      quo_signs_add (key, QUO_SIGN_TAG,
                     QUO_PEN (.style = QUO_STYLE_MESSAGE, .paint = QUO_PAINT_FILL), _ ("request"));
      quo_signs_add (key, QUO_SIGN_TAG,
                     QUO_PEN (.style = QUO_STYLE_MESSAGE, .paint = QUO_PAINT_SOFT), _ ("response"));
    }
}
