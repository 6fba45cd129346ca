/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/common/settings.h"

#include "identity.h"

#include <glib/gi18n-lib.h>

#define SETTINGS_VERSION 1

struct _QuoSettings
{
  GObject parent_instance;

  GSettings *settings; /* NULL: no schema */
  GHashTable *values;  /* key to GVariant; used without a schema */
  gboolean is_lasting;
};

static guint changed_signal;

G_DEFINE_FINAL_TYPE (QuoSettings, quo_settings, G_TYPE_OBJECT)

/* The schema's defaults, in GVariant's text form. Enumerations are strings. */
static const struct
{
  const char *key;
  const char *value;
} defaults[] = {
  { "settings-version", "0" },
  { "window-width", "1440" },
  { "window-height", "900" },
  { "window-maximized", "false" },
  { "sidebar-width", "220" },
  { "inspector-width", "240" },
  { "split-position", "0.48" },
  { "left-view", "'network'" },
  { "right-view", "'sequence'" },
  { "side-panel-visible", "true" },
  { "inspector-visible", "false" },
  { "theme", "'system'" },
  { "motion", "'system'" },
  { "speed", "0.1" },
  { "tempo", "1.0" },
  { "stop-at-violation", "true" },
  { "completed-lessons", "@as []" },
  { "current-lesson", "''" },
  { "current-lesson-step", "0" },
  { "earlier-lessons", "@as []" },
  { "recent-folder", "''" },
  { "recent-program", "''" },
  { "export-format", "'svg'" },
  { "export-scale", "2.0" },
};

static void
emit_changed (QuoSettings *self, const char *key)
{
  g_signal_emit (self, changed_signal, g_quark_from_string (key), key);
}

static gboolean
has_schema (void)
{
  GSettingsSchemaSource *source = g_settings_schema_source_get_default ();
  g_autoptr (GSettingsSchema) schema
    = source != NULL
        ? g_settings_schema_source_lookup (source, QUO_APPLICATION_ID, TRUE)
        : NULL;

  if (schema == NULL)
    return FALSE;

  /* A schema that an older version left behind may lack a key, and reading one
   * that is not there ends the program. */
  for (guint i = 0; i < G_N_ELEMENTS (defaults); i++)
    if (!g_settings_schema_has_key (schema, defaults[i].key))
      return FALSE;
  return TRUE;
}

/* Copies the valid values stored at @path to the keys that are still unset. */
static void
import_unversioned (GSettings *settings, const char *path)
{
  g_autoptr (GSettings) old = g_settings_new_with_path (QUO_APPLICATION_ID ".Unversioned", path);
  g_autoptr (GSettingsSchema) old_schema = NULL;
  g_autoptr (GSettingsSchema) schema = NULL;
  g_auto (GStrv) names = NULL;

  g_object_get (old, "settings-schema", &old_schema, NULL);
  g_object_get (settings, "settings-schema", &schema, NULL);
  names = g_settings_schema_list_keys (old_schema);
  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autoptr (GSettingsSchemaKey) key = g_settings_schema_get_key (schema, names[i]);
      g_autoptr (GVariant) value = g_settings_get_user_value (old, names[i]);
      g_autoptr (GVariant) current = g_settings_get_user_value (settings, names[i]);

      if (value != NULL && current == NULL && g_settings_schema_key_range_check (key, value))
        g_settings_set_value (settings, names[i], value);
    }
}

/* The old values stay in place, so an earlier release still finds them. */
static void
migrate (GSettings *settings)
{
  /* Newest first. A packager may have built 0.1.0 with the current id. */
  static const char *const paths[]
    = { QUO_APPLICATION_PATH "/", "/org/example/Quorate/", "/io/github/quorate/Quorate/" };
  int version = g_settings_get_int (settings, "settings-version");

  if (version > SETTINGS_VERSION)
    g_message (_ ("The settings were written by a newer version of Quorate (format %d); "
                  "unknown settings are kept but not used"),
               version);
  if (version >= SETTINGS_VERSION)
    return;
  for (guint i = 0; i < G_N_ELEMENTS (paths); i++)
    import_unversioned (settings, paths[i]);
  g_settings_set_int (settings, "settings-version", SETTINGS_VERSION);
}

static void
quo_settings_dispose (GObject *object)
{
  QuoSettings *self = QUO_SETTINGS (object);

  g_clear_object (&self->settings);
  g_clear_pointer (&self->values, g_hash_table_unref);
  G_OBJECT_CLASS (quo_settings_parent_class)->dispose (object);
}

static void
quo_settings_class_init (QuoSettingsClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_settings_dispose;
  changed_signal = g_signal_new ("changed", G_TYPE_FROM_CLASS (klass),
                                 G_SIGNAL_RUN_LAST | G_SIGNAL_DETAILED, 0, NULL,
                                 NULL, NULL, G_TYPE_NONE, 1, G_TYPE_STRING);
}

/* dconf writes through the session bus. Without one, it reverts every change a moment later. */
static gboolean
can_store (GSettings *settings)
{
  g_autoptr (GObject) backend = NULL;

  g_object_get (settings, "backend", &backend, NULL);
  if (!g_str_equal (G_OBJECT_TYPE_NAME (backend), "DConfSettingsBackend"))
    return TRUE;

  g_autoptr (GDBusConnection) bus = g_bus_get_sync (G_BUS_TYPE_SESSION, NULL, NULL);

  return bus != NULL;
}

static void
quo_settings_init (QuoSettings *self)
{
  if (has_schema ())
    {
      self->settings = g_settings_new (QUO_APPLICATION_ID);
      self->is_lasting = can_store (self->settings);
      /* Delayed changes stay in memory, and the stored values can still be read. */
      if (!self->is_lasting)
        g_settings_delay (self->settings);
      migrate (self->settings);
      g_signal_connect_swapped (self->settings, "changed",
                                G_CALLBACK (emit_changed), self);
      return;
    }
  self->values = g_hash_table_new_full (g_str_hash, g_str_equal, NULL,
                                        (GDestroyNotify) g_variant_unref);
  for (guint i = 0; i < G_N_ELEMENTS (defaults); i++)
    g_hash_table_insert (self->values, (gpointer) defaults[i].key,
                         g_variant_parse (NULL, defaults[i].value, NULL, NULL,
                                          NULL));
}

/**
 * quo_settings_get_default:
 *
 * Returns: (transfer none): the settings of this person
 */
QuoSettings *
quo_settings_get_default (void)
{
  static QuoSettings *settings = NULL;

  if (settings == NULL)
    settings = g_object_new (QUO_TYPE_SETTINGS, NULL);
  return settings;
}

/**
 * quo_settings_is_lasting:
 *
 * Returns: whether what is set outlives the program
 */
gboolean
quo_settings_is_lasting (QuoSettings *self)
{
  g_return_val_if_fail (QUO_IS_SETTINGS (self), FALSE);
  return self->is_lasting;
}

static GVariant *
get_value (QuoSettings *self, const char *key)
{
  if (self->settings != NULL)
    return g_settings_get_value (self->settings, key);
  return g_variant_ref (g_hash_table_lookup (self->values, key));
}

static gboolean
is_in_range (GSettings *settings, const char *name, GVariant *value)
{
  g_autoptr (GSettingsSchema) schema = NULL;
  g_autoptr (GSettingsSchemaKey) key = NULL;

  g_object_get (settings, "settings-schema", &schema, NULL);
  key = g_settings_schema_get_key (schema, name);
  return g_settings_schema_key_range_check (key, value);
}

static void
set_value (QuoSettings *self, const char *key, GVariant *value)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (value);
  g_autoptr (GVariant) old = get_value (self, key);
  gpointer known = NULL;

  if (g_variant_equal (old, owned))
    return;
  if (self->settings != NULL)
    {
      /* A panel can be narrower or wider than the schema allows. Its previous size is kept. */
      if (is_in_range (self->settings, key, owned))
        g_settings_set_value (self->settings, key, owned);
      return;
    }
  if (!g_hash_table_lookup_extended (self->values, key, &known, NULL))
    return;
  g_hash_table_insert (self->values, known, g_steal_pointer (&owned));
  emit_changed (self, key);
}

/**
 * quo_settings_get_int:
 * @key: a key of the schema
 */
int
quo_settings_get_int (QuoSettings *self, const char *key)
{
  g_return_val_if_fail (QUO_IS_SETTINGS (self), 0);

  g_autoptr (GVariant) value = get_value (self, key);

  return g_variant_get_int32 (value);
}

/**
 * quo_settings_set_int:
 * @key: a key of the schema
 */
void
quo_settings_set_int (QuoSettings *self, const char *key, int value)
{
  g_return_if_fail (QUO_IS_SETTINGS (self));
  set_value (self, key, g_variant_new_int32 (value));
}

/**
 * quo_settings_get_boolean:
 * @key: a key of the schema
 */
gboolean
quo_settings_get_boolean (QuoSettings *self, const char *key)
{
  g_return_val_if_fail (QUO_IS_SETTINGS (self), FALSE);

  g_autoptr (GVariant) value = get_value (self, key);

  return g_variant_get_boolean (value);
}

/**
 * quo_settings_set_boolean:
 * @key: a key of the schema
 */
void
quo_settings_set_boolean (QuoSettings *self, const char *key, gboolean value)
{
  g_return_if_fail (QUO_IS_SETTINGS (self));
  set_value (self, key, g_variant_new_boolean (value));
}

/**
 * quo_settings_get_double:
 * @key: a key of the schema
 */
double
quo_settings_get_double (QuoSettings *self, const char *key)
{
  g_return_val_if_fail (QUO_IS_SETTINGS (self), 0);

  g_autoptr (GVariant) value = get_value (self, key);

  return g_variant_get_double (value);
}

/**
 * quo_settings_set_double:
 * @key: a key of the schema
 */
void
quo_settings_set_double (QuoSettings *self, const char *key, double value)
{
  g_return_if_fail (QUO_IS_SETTINGS (self));
  set_value (self, key, g_variant_new_double (value));
}

/**
 * quo_settings_get_string:
 * @key: a key of the schema; of an enumeration the nick is returned
 *
 * Returns: (transfer full): the value
 */
char *
quo_settings_get_string (QuoSettings *self, const char *key)
{
  g_return_val_if_fail (QUO_IS_SETTINGS (self), NULL);

  g_autoptr (GVariant) value = get_value (self, key);

  return g_variant_dup_string (value, NULL);
}

/**
 * quo_settings_set_string:
 * @key: a key of the schema
 * @value: of an enumeration one of its nicks
 */
void
quo_settings_set_string (QuoSettings *self, const char *key, const char *value)
{
  g_return_if_fail (QUO_IS_SETTINGS (self));
  set_value (self, key, g_variant_new_string (value));
}

/**
 * quo_settings_get_strv:
 * @key: a key of the schema
 *
 * Returns: (transfer full): the value
 */
GStrv
quo_settings_get_strv (QuoSettings *self, const char *key)
{
  g_return_val_if_fail (QUO_IS_SETTINGS (self), NULL);

  g_autoptr (GVariant) value = get_value (self, key);

  return g_variant_dup_strv (value, NULL);
}

/**
 * quo_settings_set_strv:
 * @key: a key of the schema
 */
void
quo_settings_set_strv (QuoSettings *self, const char *key, const char *const *value)
{
  g_return_if_fail (QUO_IS_SETTINGS (self));
  set_value (self, key, g_variant_new_strv (value, -1));
}
