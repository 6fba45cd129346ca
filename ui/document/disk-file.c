/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/disk-file.h"

#include "base/digest.h"
#include "base/file.h"
#include "base/gettext.h"
#include "document/pending.h"

#include <glib/gstdio.h>
#include <string.h>

/* Other programs write in several steps, so a changed file is read after this delay, ms. */
#define PATIENCE_MS 200

struct _QuoDiskFile
{
  GObject parent_instance;

  GFile *file;
  char *known; /* as quo_disk_mark() makes it; NULL: there was no file */
  QuoDiskState state;
  GFileMonitor *monitor;
  guint look_source;
};

static guint changed_signal;

G_DEFINE_FINAL_TYPE (QuoDiskFile, quo_disk_file, G_TYPE_OBJECT)

/* Length and digest: a file of another length need not be read. */
static char *
mark_of (const char *text, gsize length)
{
  QuoDigest digest;
  g_autofree char *hex = NULL;

  quo_digest_init (&digest);
  quo_digest_add_bytes (&digest, text, length);
  hex = quo_digest_finish_hex (&digest);
  return g_strdup_printf ("%" G_GSIZE_FORMAT "-%s", length, hex);
}

static char *
mark_on_disk (const char *path)
{
  g_autofree char *text = NULL;
  gsize length = 0;

  if (!g_file_test (path, G_FILE_TEST_IS_REGULAR)
      || !g_file_get_contents (path, &text, &length, NULL))
    return NULL;
  return mark_of (text, length);
}

/**
 * quo_disk_mark:
 * @text: a whole file
 *
 * Returns: (transfer full): a short text that stands for it
 */
char *
quo_disk_mark (const char *text)
{
  g_return_val_if_fail (text != NULL, NULL);
  return mark_of (text, strlen (text));
}

/**
 * quo_disk_compare:
 * @known: (nullable): as quo_disk_mark() makes it; %NULL: there was no file
 *
 * Returns: what has become of @file since it held that
 */
QuoDiskState
quo_disk_compare (GFile *file, const char *known)
{
  g_return_val_if_fail (G_IS_FILE (file), QUO_DISK_GONE);

  g_autofree char *path = g_file_get_path (file);
  g_autofree char *found = NULL;
  GStatBuf status;

  if (path == NULL || g_stat (path, &status) != 0)
    return QUO_DISK_GONE;
  if (known == NULL
      || g_ascii_strtoull (known, NULL, 10) != (guint64) status.st_size)
    return QUO_DISK_CHANGED;
  found = mark_on_disk (path);
  return g_strcmp0 (found, known) == 0 ? QUO_DISK_SAME : QUO_DISK_CHANGED;
}

static void
set_state (QuoDiskFile *self, QuoDiskState state)
{
  if (self->state == state)
    return;
  self->state = state;
  g_signal_emit (self, changed_signal, 0);
}

static gboolean
on_look (gpointer user_data)
{
  QuoDiskFile *self = user_data;

  self->look_source = 0;
  quo_disk_file_look (self);
  return G_SOURCE_REMOVE;
}

static void
on_event (QuoDiskFile *self)
{
  if (self->look_source == 0)
    self->look_source = quo_pending_add_timeout (PATIENCE_MS, on_look, self);
}

/* Watches the target of a symbolic link, which is what other programs write to. */
static void
watch (QuoDiskFile *self)
{
  g_autofree char *path = g_file_get_path (self->file);
  g_autofree char *target = path != NULL ? quo_file_target (path, NULL) : NULL;
  g_autoptr (GFile) file = NULL;

  if (target == NULL)
    return;
  file = g_file_new_for_path (target);
  /* Some file systems have no monitor. Saving checks the file anyway. */
  self->monitor = g_file_monitor_file (file, G_FILE_MONITOR_WATCH_MOVES, NULL,
                                       NULL);
  if (self->monitor != NULL)
    g_signal_connect_swapped (self->monitor, "changed", G_CALLBACK (on_event),
                              self);
}

static void
quo_disk_file_dispose (GObject *object)
{
  QuoDiskFile *self = QUO_DISK_FILE (object);

  g_clear_handle_id (&self->look_source, g_source_remove);
  if (self->monitor != NULL)
    {
      g_signal_handlers_disconnect_by_data (self->monitor, self);
      /* GIO's own thread may hold a reference just now, and must not be the one that
       * ends it. */
      g_file_monitor_cancel (self->monitor);
    }
  g_clear_object (&self->monitor);
  g_clear_object (&self->file);
  g_clear_pointer (&self->known, g_free);
  G_OBJECT_CLASS (quo_disk_file_parent_class)->dispose (object);
}

static void
quo_disk_file_class_init (QuoDiskFileClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_disk_file_dispose;
  changed_signal
    = g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0,
                    NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
quo_disk_file_init (QuoDiskFile *self)
{
}

/**
 * quo_disk_file_new:
 * @file: need not be there
 * @known: (nullable): what quo_disk_file_known() said when the document last saw the
 *   file; %NULL: the document is about to read it
 *
 * Returns: (transfer full): the file, watched from now on
 */
QuoDiskFile *
quo_disk_file_new (GFile *file, const char *known)
{
  g_return_val_if_fail (G_IS_FILE (file), NULL);

  QuoDiskFile *self = g_object_new (QUO_TYPE_DISK_FILE, NULL);
  g_autofree char *path = g_file_get_path (file);

  self->file = g_object_ref (file);
  if (path != NULL)
    quo_file_tidy (path);
  watch (self);
  if (known != NULL)
    self->known = g_strdup (known);
  else
    quo_disk_file_accept (self);
  self->state = quo_disk_compare (file, self->known);
  return self;
}

/**
 * quo_disk_file_file:
 *
 * Returns: (transfer none): where it is
 */
GFile *
quo_disk_file_file (QuoDiskFile *self)
{
  g_return_val_if_fail (QUO_IS_DISK_FILE (self), NULL);
  return self->file;
}

/**
 * quo_disk_file_known:
 *
 * Returns: (transfer none) (nullable): the mark of what the file held when the
 *   document last read or wrote it; %NULL when it was not there
 */
const char *
quo_disk_file_known (QuoDiskFile *self)
{
  g_return_val_if_fail (QUO_IS_DISK_FILE (self), NULL);
  return self->known;
}

/**
 * quo_disk_file_state:
 *
 * Returns: what was found when the file was last looked at
 */
QuoDiskState
quo_disk_file_state (QuoDiskFile *self)
{
  g_return_val_if_fail (QUO_IS_DISK_FILE (self), QUO_DISK_GONE);
  return self->state;
}

/**
 * quo_disk_file_look:
 *
 * Returns: how the file is now
 */
QuoDiskState
quo_disk_file_look (QuoDiskFile *self)
{
  g_return_val_if_fail (QUO_IS_DISK_FILE (self), QUO_DISK_GONE);

  set_state (self, quo_disk_compare (self->file, self->known));
  return self->state;
}

/**
 * quo_disk_file_accept:
 *
 * Takes what the file holds now as known: the document is about to read it, or a
 * person said that it may be overwritten. What is written to it later is news again.
 */
void
quo_disk_file_accept (QuoDiskFile *self)
{
  g_return_if_fail (QUO_IS_DISK_FILE (self));

  g_autofree char *path = g_file_get_path (self->file);

  g_clear_pointer (&self->known, g_free);
  if (path != NULL)
    self->known = mark_on_disk (path);
  quo_disk_file_look (self);
}

/**
 * quo_disk_file_write:
 * @text: what the file shall hold
 * @error: %G_IO_ERROR_WRONG_ETAG when another program has written to the file; else
 *   a %G_FILE_ERROR. Without the file's name.
 *
 * Replaces the file as quo_file_replace() does. One that is gone is made again.
 */
gboolean
quo_disk_file_write (QuoDiskFile *self, const char *text, GError **error)
{
  g_return_val_if_fail (QUO_IS_DISK_FILE (self), FALSE);
  g_return_val_if_fail (text != NULL, FALSE);

  g_autofree char *path = g_file_get_path (self->file);

  if (path == NULL)
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED,
                           _ ("only local files can be written"));
      return FALSE;
    }
  if (quo_disk_file_look (self) == QUO_DISK_CHANGED)
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_WRONG_ETAG,
                           _ ("the file was modified by another program"));
      return FALSE;
    }
  if (!quo_file_replace (path, text, strlen (text), error))
    return FALSE;

  g_free (self->known);
  self->known = quo_disk_mark (text);
  set_state (self, QUO_DISK_SAME);
  return TRUE;
}

static char *
identity_of (GFile *file)
{
  g_autoptr (GFileInfo) info
    = g_file_query_info (file, G_FILE_ATTRIBUTE_ID_FILE, G_FILE_QUERY_INFO_NONE, NULL, NULL);

  return info != NULL ? g_file_info_get_attribute_as_string (info, G_FILE_ATTRIBUTE_ID_FILE) : NULL;
}

/**
 * quo_disk_is_same:
 * @one: (nullable): a file
 * @other: another
 *
 * Returns: whether both name one file, directly or through links
 */
gboolean
quo_disk_is_same (GFile *one, GFile *other)
{
  if (one == NULL)
    return FALSE;

  g_autofree char *id = identity_of (one);
  g_autofree char *other_id = identity_of (other);

  return g_file_equal (one, other) || (id != NULL && g_strcmp0 (id, other_id) == 0);
}

/* Returns the name of @file without its folder, in UTF-8 whatever bytes it has on the disk. */
char *
quo_disk_display_name (GFile *file)
{
  g_autofree char *name = g_file_get_basename (file);

  return g_filename_display_name (name);
}
