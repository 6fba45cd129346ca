/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * An announcement needs GTK 4.14, and a screen reader that listens for it, which Orca 43 does not.
 * The Linux archive brings its own GTK to older desktops, so both are checked at run time.
 */

#include "widget/common/announce.h"

#include <gmodule.h>

#define REGISTRY      "org.a11y.atspi.Registry"
#define REGISTRY_PATH "/org/a11y/atspi/registry"
#define TIMEOUT_MS    500

/* The value of GTK_ACCESSIBLE_ANNOUNCEMENT_PRIORITY_MEDIUM, which older headers lack. */
#define PRIORITY_MEDIUM 1

typedef void AnnounceFunc (GtkAccessible *accessible, const char *text, int priority);

typedef struct
{
  gboolean is_set_up;
  AnnounceFunc *announce; /* NULL in an older GTK */
  GDBusConnection *bus;   /* of accessibility, or NULL */
  gboolean is_stale;      /* the listeners have changed since the next two were set */
  gboolean hears_announcements;
  gboolean follows_focus;
} Announcer;

static AnnounceFunc *
find_function (void)
{
  GModule *program = g_module_open (NULL, G_MODULE_BIND_LAZY);
  AnnounceFunc *announce = NULL;

  if (program == NULL)
    return NULL;
  g_module_symbol (program, "gtk_accessible_announce", (gpointer *) &announce);
  g_module_close (program);
  return announce;
}

static GVariant *
call (GDBusConnection *bus,
      const char *name,
      const char *path,
      const char *method,
      const char *type)
{
  return g_dbus_connection_call_sync (bus, name, path, name, method, NULL, G_VARIANT_TYPE (type),
                                      G_DBUS_CALL_FLAGS_NO_AUTO_START, TIMEOUT_MS, NULL, NULL);
}

/* Returns NULL if the desktop has no accessibility bus. */
static char *
find_address (void)
{
  char *address = g_strdup (g_getenv ("AT_SPI_BUS_ADDRESS"));

  if (address != NULL)
    return address;

  GApplication *application = g_application_get_default ();
  GDBusConnection *session = application != NULL && g_application_get_is_registered (application)
                               ? g_application_get_dbus_connection (application)
                               : NULL;
  g_autoptr (GVariant) reply
    = session != NULL ? call (session, "org.a11y.Bus", "/org/a11y/bus", "GetAddress", "(s)") : NULL;

  if (reply != NULL)
    g_variant_get (reply, "(s)", &address);
  return address;
}

static void
on_listeners_changed (GDBusConnection *bus,
                      const char *sender,
                      const char *path,
                      const char *interface,
                      const char *signal,
                      GVariant *arguments,
                      gpointer user_data)
{
  ((Announcer *) user_data)->is_stale = TRUE;
}

static void
set_up (Announcer *self)
{
  const char *backend = g_getenv ("GTK_A11Y");
  g_autofree char *address
    = backend == NULL || g_str_equal (backend, "atspi") ? find_address () : NULL;

  self->is_set_up = TRUE;
  self->announce = find_function ();
  if (address == NULL)
    return;
  self->bus
    = g_dbus_connection_new_for_address_sync (address,
                                              G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT
                                                | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION,
                                              NULL, NULL, NULL);
  if (self->bus == NULL)
    return;
  self->is_stale = TRUE;
  g_dbus_connection_signal_subscribe (self->bus, REGISTRY, REGISTRY, NULL, REGISTRY_PATH, NULL,
                                      G_DBUS_SIGNAL_FLAGS_NONE, on_listeners_changed, self, NULL);
}

static void
read_listeners (Announcer *self)
{
  g_autoptr (GVariant) reply
    = call (self->bus, REGISTRY, REGISTRY_PATH, "GetRegisteredEvents", "(a(ss))");
  g_autoptr (GVariantIter) events = NULL;
  const char *event = NULL;

  self->is_stale = self->hears_announcements = self->follows_focus = FALSE;
  if (reply == NULL)
    return;
  g_variant_get (reply, "(a(ss))", &events);
  while (g_variant_iter_next (events, "(&s&s)", NULL, &event))
    {
      self->hears_announcements |= g_str_has_prefix (event, "Object:Announcement");
      self->follows_focus |= g_str_has_prefix (event, "Object:StateChanged:Focused");
    }
}

static const Announcer *
get_announcer (void)
{
  static Announcer self;

  if (!self.is_set_up)
    set_up (&self);
  if (self.is_stale)
    read_listeners (&self);
  return &self;
}

gboolean
quo_reader_follows_focus (void)
{
  return get_announcer ()->follows_focus;
}

gboolean
quo_reader_hears_announcements (void)
{
  return get_announcer ()->announce != NULL && get_announcer ()->hears_announcements;
}

/* Call this only if quo_reader_hears_announcements(). */
void
quo_announce (GtkWidget *widget, const char *text)
{
  const Announcer *self = get_announcer ();

  g_return_if_fail (self->announce != NULL);
  self->announce (GTK_ACCESSIBLE (widget), text, PRIORITY_MEDIUM);
}
