/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The window under a desktop's display settings. A mock of the settings portal runs on a private
 * bus. */

#include "fixture.h"

#define PORTAL_PATH "/org/freedesktop/portal/desktop"
#define INTERFACE   "org.freedesktop.portal.Settings"
#define APPEARANCE  "org.freedesktop.appearance"

/* Of the painted part of a diagram, in device px. */
#define WIDTH  400
#define HEIGHT 200

static GDBusConnection *bus;

/* At first, the desktop asks for high contrast and reduced motion. This runs in the connection's
 * thread, because GTK may wait for the portal. */
static GDBusMessage *
answer_call (GDBusConnection *connection,
             GDBusMessage *message,
             gboolean is_incoming,
             gpointer data)
{
  const char *name_space = NULL, *key = NULL;

  if (!is_incoming || g_strcmp0 (g_dbus_message_get_member (message), "Read") != 0)
    return message;
  g_variant_get (g_dbus_message_get_body (message), "(&s&s)", &name_space, &key);

  g_autoptr (GDBusMessage) reply = g_dbus_message_new_method_reply (message);
  guint32 value = g_str_equal (name_space, APPEARANCE)
                  && (g_str_equal (key, "contrast") || g_str_equal (key, "reduced-motion"));

  g_dbus_message_set_body (reply, g_variant_new_parsed ("(<<%u>>,)", value));
  g_dbus_connection_send_message (connection, reply, G_DBUS_SEND_MESSAGE_FLAGS_NONE, NULL, NULL);
  g_object_unref (message);
  return NULL;
}

static void
start_portal (void)
{
  bus = g_bus_get_sync (G_BUS_TYPE_SESSION, NULL, NULL);
  g_dbus_connection_add_filter (bus, answer_call, NULL, NULL);

  g_autoptr (GVariant) reply
    = g_dbus_connection_call_sync (bus, "org.freedesktop.DBus", "/org/freedesktop/DBus",
                                   "org.freedesktop.DBus", "RequestName",
                                   g_variant_new ("(su)", "org.freedesktop.portal.Desktop", 0),
                                   NULL, G_DBUS_CALL_FLAGS_NONE, -1, NULL, NULL);

  g_assert_nonnull (reply);
}

static void
change (const char *key, guint32 value)
{
  g_assert_true (
    g_dbus_connection_emit_signal (bus, NULL, PORTAL_PATH, INTERFACE, "SettingChanged",
                                   g_variant_new_parsed ("(%s, %s, <%u>)", APPEARANCE, key, value),
                                   NULL));
}

/* Paints the top left of the diagram on a transparent image. */
static cairo_surface_t *
paint_diagram (Fixture *fixture, double scale, double offset)
{
  GtkWidget *view
    = GTK_WIDGET (quo_pane_diagram_view (quo_run_page_pane (quo_window_page (fixture->window), 0)));
  GtkSnapshot *snapshot = gtk_snapshot_new ();
  cairo_surface_t *image = cairo_image_surface_create (CAIRO_FORMAT_ARGB32, WIDTH, HEIGHT);
  cairo_t *cr = cairo_create (image);

  GTK_WIDGET_GET_CLASS (view)->snapshot (view, snapshot);

  g_autoptr (GskRenderNode) node = gtk_snapshot_free_to_node (snapshot);

  cairo_translate (cr, -offset, -offset);
  cairo_scale (cr, scale, scale);
  gsk_render_node_draw (node, cr);
  cairo_destroy (cr);
  cairo_surface_flush (image);
  return image;
}

static guint32
background (Fixture *fixture)
{
  cairo_surface_t *image = paint_diagram (fixture, 1, 0);
  guint32 pixel = *(guint32 *) cairo_image_surface_get_data (image);

  cairo_surface_destroy (image);
  return pixel & 0xffffff;
}

static void
contrast_applies_at_once (Fixture *fixture, gconstpointer data)
{
  wait_until (background (fixture) == 0xffffff);
  change ("contrast", 0);
  wait_until (background (fixture) != 0xffffff);
  change ("contrast", 1);
  change ("color-scheme", 1);
  wait_until (background (fixture) == 0x000000);
  change ("contrast", 7);
  wait_until (background (fixture) != 0x000000);
}

static gboolean
animates (void)
{
  gboolean is_enabled = FALSE;

  g_object_get (gtk_settings_get_default (), "gtk-enable-animations", &is_enabled, NULL);
  return is_enabled;
}

static void
reduced_motion_applies_at_once (Fixture *fixture, gconstpointer data)
{
  GSettings *settings = quo_settings_get_default ();

  g_settings_set_string (settings, "motion", "full");
  wait_until (animates ());
  g_settings_set_string (settings, "motion", "system");
  wait_while (animates ());
  change ("reduced-motion", 0);
  wait_until (animates ());
  change ("reduced-motion", 1);
  wait_while (animates ());
  g_settings_set_string (settings, "motion", "full");
  wait_until (animates ());
  g_settings_set_string (settings, "motion", "reduced");
}

static void
fractional_scales_leave_no_seams (Fixture *fixture, gconstpointer data)
{
  static const double scales[] = { 1.1, 1.25, 4.0 / 3, 1.5, 1.75 };

  for (guint i = 0; i < G_N_ELEMENTS (scales); i++)
    for (int quarter = 0; quarter < 4; quarter++)
      {
        cairo_surface_t *image = paint_diagram (fixture, scales[i], 4 + quarter / 4.0);
        const guint32 *pixels = (const guint32 *) cairo_image_surface_get_data (image);

        for (int k = 0; k < WIDTH * HEIGHT; k++)
          g_assert_cmpuint (pixels[k] >> 24, ==, 255);
        cairo_surface_destroy (image);
      }
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "contrast-applies-at-once", contrast_applies_at_once },
    { "reduced-motion-applies-at-once", reduced_motion_applies_at_once },
    { "fractional-scales-leave-no-seams", fractional_scales_leave_no_seams },
  };

  start_portal ();
  return run_claims (argc, argv, "/ui/window/portal/", claims, G_N_ELEMENTS (claims));
}
