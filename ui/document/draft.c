/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/draft.h"

#include "base/gettext.h"
#include "marshallers.h"

typedef struct
{
  const QuoContentKind *kind;
  gpointer content; /* NULL: nothing is open */
  gpointer saved;   /* what the file holds; NULL: nothing */
  QuoDiskFile *disk; /* the file; NULL: none yet */
  GPtrArray *undo;  /* of Step; the last is the next to be taken back */
  GPtrArray *redo;
  char *unapplied_text; /* NULL: none */
  char *source_name; /* of a file that was read but cannot be saved to; or NULL */
  gboolean is_playing; /* see quo_draft_set_playing() */
} QuoDraftPrivate;

typedef struct
{
  const QuoContentKind *kind;
  gpointer content; /* as it was before the step */
  char *name;
  gboolean is_incidental; /* see quo_draft_excuse_edit() */
  gboolean is_play;
} Step;

enum
{
  PROP_KIND = 1,
  PROP_CONTENT,
  PROP_CAN_UNDO,
  PROP_CAN_REDO,
  PROP_IS_MODIFIED,
  PROP_FILE,
  PROP_DISK_STATE,
  PROP_TITLE,
  PROP_UNAPPLIED_TEXT,
  N_PROPS
};

static GParamSpec *props[N_PROPS];
static guint saving_signal;
static guint refuse_signal;
static guint amend_signal;

G_DEFINE_TYPE_WITH_PRIVATE (QuoDraft, quo_draft, G_TYPE_OBJECT)

#define PRIVATE(self) \
  ((QuoDraftPrivate *) quo_draft_get_instance_private (QUO_DRAFT (self)))

static void
step_free (gpointer data)
{
  Step *step = data;

  step->kind->unref (step->content);
  g_free (step->name);
  g_free (step);
}

static void
notify (QuoDraft *self, guint property)
{
  g_object_notify_by_pspec (G_OBJECT (self), props[property]);
}

static void
notify_content (QuoDraft *self)
{
  notify (self, PROP_CONTENT);
  notify (self, PROP_CAN_UNDO);
  notify (self, PROP_CAN_REDO);
  notify (self, PROP_IS_MODIFIED);
  notify (self, PROP_TITLE);
}

/* Either may be NULL. */
static void
replace (QuoDraftPrivate *priv, gpointer *place, gpointer content)
{
  gpointer old = *place;

  *place = content != NULL ? priv->kind->ref (content) : NULL;
  if (old != NULL)
    priv->kind->unref (old);
}

static void
on_disk_changed (QuoDraft *self)
{
  notify (self, PROP_DISK_STATE);
  notify (self, PROP_IS_MODIFIED);
}

static void
set_disk (QuoDraft *self, QuoDiskFile *disk)
{
  QuoDraftPrivate *priv = PRIVATE (self);

  if (priv->disk != NULL)
    g_signal_handlers_disconnect_by_data (priv->disk, self);
  g_set_object (&priv->disk, disk);
  if (disk != NULL)
    g_signal_connect_swapped (disk, "changed", G_CALLBACK (on_disk_changed),
                              self);
}

static void
quo_draft_take_in (QuoDraft *self,
                   const QuoContentKind *kind,
                   gpointer content,
                   gpointer saved,
                   QuoDiskFile *disk)
{
  QuoDraftPrivate *priv = PRIVATE (self);

  g_object_freeze_notify (G_OBJECT (self));
  if (kind != priv->kind)
    {
      replace (priv, &priv->content, NULL);
      replace (priv, &priv->saved, NULL);
      priv->kind = kind;
    }
  replace (priv, &priv->content, content);
  replace (priv, &priv->saved, saved);
  set_disk (self, disk);
  g_clear_pointer (&priv->source_name, g_free);
  g_ptr_array_set_size (priv->undo, 0);
  g_ptr_array_set_size (priv->redo, 0);
  notify (self, PROP_FILE);
  notify (self, PROP_DISK_STATE);
  notify_content (self);
  g_object_thaw_notify (G_OBJECT (self));
}

static void
quo_draft_edited (QuoDraft *self, gboolean matters)
{
}

static gpointer
quo_draft_keep (QuoDraft *self)
{
  return PRIVATE (self)->kind->ref (PRIVATE (self)->content);
}

static char *
quo_draft_write (QuoDraft *self)
{
  return PRIVATE (self)->kind->write (PRIVATE (self)->content);
}

static void
quo_draft_get_property (GObject *object,
                        guint id,
                        GValue *value,
                        GParamSpec *pspec)
{
  QuoDraft *self = QUO_DRAFT (object);
  QuoDraftPrivate *priv = PRIVATE (self);

  switch (id)
    {
    case PROP_KIND:
      g_value_set_pointer (value, (gpointer) priv->kind);
      break;
    case PROP_CONTENT:
      g_value_set_pointer (value, priv->content);
      break;
    case PROP_CAN_UNDO:
      g_value_set_boolean (value, priv->undo->len > 0);
      break;
    case PROP_CAN_REDO:
      g_value_set_boolean (value, priv->redo->len > 0);
      break;
    case PROP_IS_MODIFIED:
      g_value_set_boolean (value, quo_draft_is_modified (self));
      break;
    case PROP_FILE:
      g_value_set_object (value, quo_draft_file (self));
      break;
    case PROP_DISK_STATE:
      g_value_set_uint (value, priv->disk != NULL
                                 ? quo_disk_file_state (priv->disk)
                                 : QUO_DISK_SAME);
      break;
    case PROP_TITLE:
      g_value_take_string (value, quo_draft_title (self));
      break;
    case PROP_UNAPPLIED_TEXT:
      g_value_set_string (value, quo_draft_unapplied_text (self));
      break;
    default:
      G_OBJECT_WARN_INVALID_PROPERTY_ID (object, id, pspec);
    }
}

static void
quo_draft_set_property (GObject *object,
                        guint id,
                        const GValue *value,
                        GParamSpec *pspec)
{
  if (id == PROP_KIND)
    PRIVATE (object)->kind = g_value_get_pointer (value);
  else
    G_OBJECT_WARN_INVALID_PROPERTY_ID (object, id, pspec);
}

static void
quo_draft_dispose (GObject *object)
{
  QuoDraftPrivate *priv = PRIVATE (object);

  g_clear_pointer (&priv->undo, g_ptr_array_unref);
  g_clear_pointer (&priv->redo, g_ptr_array_unref);
  g_clear_pointer (&priv->unapplied_text, g_free);
  g_clear_pointer (&priv->source_name, g_free);
  replace (priv, &priv->content, NULL);
  replace (priv, &priv->saved, NULL);
  set_disk (QUO_DRAFT (object), NULL);
  G_OBJECT_CLASS (quo_draft_parent_class)->dispose (object);
}

static void
quo_draft_class_init (QuoDraftClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  const GParamFlags read = G_PARAM_READABLE | G_PARAM_STATIC_STRINGS;

  klass->take_in = quo_draft_take_in;
  klass->edited = quo_draft_edited;
  klass->write = quo_draft_write;
  klass->keep = quo_draft_keep;
  object_class->dispose = quo_draft_dispose;
  object_class->get_property = quo_draft_get_property;
  object_class->set_property = quo_draft_set_property;

  props[PROP_KIND] = g_param_spec_pointer (
    "kind", NULL, NULL,
    G_PARAM_READWRITE | G_PARAM_CONSTRUCT_ONLY | G_PARAM_STATIC_STRINGS);
  props[PROP_CONTENT] = g_param_spec_pointer ("content", NULL, NULL, read);
  props[PROP_CAN_UNDO]
    = g_param_spec_boolean ("can-undo", NULL, NULL, FALSE, read);
  props[PROP_CAN_REDO]
    = g_param_spec_boolean ("can-redo", NULL, NULL, FALSE, read);
  props[PROP_IS_MODIFIED]
    = g_param_spec_boolean ("is-modified", NULL, NULL, FALSE, read);
  props[PROP_FILE]
    = g_param_spec_object ("file", NULL, NULL, G_TYPE_FILE, read);
  props[PROP_DISK_STATE]
    = g_param_spec_uint ("disk-state", NULL, NULL, QUO_DISK_SAME, QUO_DISK_GONE,
                         QUO_DISK_SAME, read);
  props[PROP_TITLE] = g_param_spec_string ("title", NULL, NULL, NULL, read);
  props[PROP_UNAPPLIED_TEXT] = g_param_spec_string ("unapplied-text", NULL, NULL, NULL, read);
  g_object_class_install_properties (object_class, N_PROPS, props);

  /* Its handler gets the content of an edit that matters. It returns TRUE to prevent the edit. */
  refuse_signal = g_signal_new ("refuse", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL,
                                quo_marshal_BOOLEAN__POINTER, G_TYPE_BOOLEAN, 1, G_TYPE_POINTER);
  /* Its handler gets the content of an edit that matters. It returns a new reference to the content
   * that the step should have instead, or NULL. */
  amend_signal = g_signal_new ("amend", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL,
                               quo_marshal_POINTER__POINTER, G_TYPE_POINTER, 1, G_TYPE_POINTER);
  saving_signal
    = g_signal_new ("saving", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0,
                    NULL, NULL, quo_marshal_VOID__OBJECT_STRING, G_TYPE_NONE, 2, G_TYPE_FILE,
                    G_TYPE_STRING | G_SIGNAL_TYPE_STATIC_SCOPE);
}

static void
quo_draft_init (QuoDraft *self)
{
  QuoDraftPrivate *priv = PRIVATE (self);

  priv->undo = g_ptr_array_new_with_free_func (step_free);
  priv->redo = g_ptr_array_new_with_free_func (step_free);
}

/**
 * quo_draft_new:
 * @kind: what it will hold
 *
 * Returns: (transfer full): a draft in which nothing is open yet
 */
QuoDraft *
quo_draft_new (const QuoContentKind *kind)
{
  g_return_val_if_fail (kind != NULL, NULL);
  return g_object_new (QUO_TYPE_DRAFT, "kind", kind, NULL);
}

const QuoContentKind *
quo_draft_kind (QuoDraft *self)
{
  g_return_val_if_fail (QUO_IS_DRAFT (self), NULL);
  return PRIVATE (self)->kind;
}

/**
 * quo_draft_content:
 *
 * Returns: (transfer none) (nullable): what is open, as it is now
 */
gpointer
quo_draft_content (QuoDraft *self)
{
  g_return_val_if_fail (QUO_IS_DRAFT (self), NULL);
  return PRIVATE (self)->content;
}

/**
 * quo_draft_file:
 *
 * Returns: (transfer none) (nullable): the file that Save writes to
 */
GFile *
quo_draft_file (QuoDraft *self)
{
  g_return_val_if_fail (QUO_IS_DRAFT (self), NULL);

  QuoDiskFile *disk = PRIVATE (self)->disk;

  return disk != NULL ? quo_disk_file_file (disk) : NULL;
}

/**
 * quo_draft_disk_file:
 *
 * Returns: (transfer none) (nullable): what is known of that file
 */
QuoDiskFile *
quo_draft_disk_file (QuoDraft *self)
{
  g_return_val_if_fail (QUO_IS_DRAFT (self), NULL);
  return PRIVATE (self)->disk;
}

/* Returns the name of the file that was opened or imported, or NULL. */
static char *
find_file_name (QuoDraftPrivate *priv)
{
  return priv->disk != NULL ? quo_disk_display_name (quo_disk_file_file (priv->disk))
                            : g_strdup (priv->source_name);
}

/**
 * quo_draft_title:
 *
 * Returns: (transfer full): what it is called, or its file
 */
char *
quo_draft_title (QuoDraft *self)
{
  g_return_val_if_fail (QUO_IS_DRAFT (self), NULL);

  QuoDraftPrivate *priv = PRIVATE (self);
  const char *title
    = priv->content != NULL ? priv->kind->title (priv->content) : NULL;

  if (title != NULL && *title != '\0')
    return g_strdup (title);

  char *file_name = find_file_name (priv);

  return file_name != NULL ? file_name : g_strdup (_ (priv->kind->untitled));
}

static gboolean
remove_suffix (char *name, const char *suffix)
{
  if (suffix == NULL || !g_str_has_suffix (name, suffix) || g_str_equal (name, suffix))
    return FALSE;
  name[strlen (name) - strlen (suffix)] = '\0';
  return TRUE;
}

/**
 * quo_draft_stem:
 *
 * Returns: (transfer full): what the name of an exported file begins with. This is the title,
 *   which loses its suffixes if it is the name of the draft's file.
 */
char *
quo_draft_stem (QuoDraft *self)
{
  g_return_val_if_fail (QUO_IS_DRAFT (self), NULL);

  g_autofree char *file_name = find_file_name (PRIVATE (self));
  char *stem = quo_draft_title (self);

  if (g_strcmp0 (stem, file_name) != 0)
    return stem;
  remove_suffix (stem, ".gz");
  if (!remove_suffix (stem, PRIVATE (self)->kind->suffix))
    remove_suffix (stem, strrchr (stem, '.'));
  return stem;
}

/**
 * quo_draft_import:
 * @content: (transfer none): takes the place of what was open
 * @source: the file that it was read from, which cannot be saved to
 *
 * Like quo_draft_set() without a file. The name of @source is the default title.
 */
void
quo_draft_import (QuoDraft *self, const QuoContentKind *kind, gpointer content, GFile *source)
{
  g_return_if_fail (QUO_IS_DRAFT (self) && G_IS_FILE (source));

  quo_draft_set (self, kind, content, NULL);
  PRIVATE (self)->source_name = quo_disk_display_name (source);
  notify (self, PROP_TITLE);
}

/**
 * quo_draft_set:
 * @content: (transfer none): takes the place of what was open
 * @file: (nullable): the file that holds it; %NULL for what was not saved
 *
 * The history of edits starts anew.
 */
void
quo_draft_set (QuoDraft *self, const QuoContentKind *kind, gpointer content, GFile *file)
{
  g_return_if_fail (QUO_IS_DRAFT (self));
  g_return_if_fail (content != NULL);

  g_autoptr (QuoDiskFile) disk
    = file != NULL ? quo_disk_file_new (file, NULL) : NULL;

  QUO_DRAFT_GET_CLASS (self)->take_in (self, kind, content, content, disk);
}

/**
 * quo_draft_open:
 * @file: to be read; must have a local path
 * @error: the kind's own, with the place in the file
 *
 * Puts what the file holds in the place of what was open. A file that cannot be read
 * leaves everything as it was.
 */
gboolean
quo_draft_open (QuoDraft *self, const QuoContentKind *kind, GFile *file, GError **error)
{
  g_return_val_if_fail (QUO_IS_DRAFT (self), FALSE);
  g_return_val_if_fail (G_IS_FILE (file), FALSE);

  g_autofree char *path = g_file_get_path (file);
  g_autoptr (QuoDiskFile) disk = NULL;
  gpointer content = NULL;

  g_return_val_if_fail (path != NULL, FALSE);

  /* The file is marked before it is read, so that a write in between shows as a change. */
  disk = quo_disk_file_new (file, NULL);
  content = kind->read_file (path, NULL, error);
  if (content == NULL)
    return FALSE;
  QUO_DRAFT_GET_CLASS (self)->take_in (self, kind, content, content, disk);
  kind->unref (content);
  return TRUE;
}

/**
 * quo_draft_restore:
 * @content: (transfer none): what was open when the program ended
 * @file: (nullable): the file that it belonged to
 * @known: (nullable): what quo_disk_file_known() said of @file then
 *
 * As quo_draft_set(), for content with changes that are not in the file.
 */
void
quo_draft_restore (QuoDraft *self,
                   const QuoContentKind *kind,
                   gpointer content,
                   GFile *file,
                   const char *known)
{
  g_return_if_fail (QUO_IS_DRAFT (self));
  g_return_if_fail (content != NULL);

  g_autoptr (QuoDiskFile) disk
    = file != NULL ? quo_disk_file_new (file, known) : NULL;

  QUO_DRAFT_GET_CLASS (self)->take_in (self, kind, content, NULL, disk);
}

/**
 * quo_draft_reload:
 * @error: the kind's own, with the place in the file
 *
 * Reads the file again. It is one step of the history: undo brings back what was
 * there before. When the file cannot be read, everything stays as it was.
 */
gboolean
quo_draft_reload (QuoDraft *self, GError **error)
{
  g_return_val_if_fail (QUO_IS_DRAFT (self), FALSE);

  QuoDraftPrivate *priv = PRIVATE (self);

  g_return_val_if_fail (priv->disk != NULL, FALSE);

  GFile *file = quo_disk_file_file (priv->disk);
  g_autofree char *path = g_file_get_path (file);
  g_autoptr (QuoDiskFile) disk = quo_disk_file_new (file, NULL);
  gpointer content = priv->kind->read_file (path, priv->content, error);

  if (content == NULL)
    return FALSE;
  replace (priv, &priv->saved, content);
  set_disk (self, disk);
  quo_draft_edit (self, content, _ ("Reload"), TRUE);
  notify (self, PROP_DISK_STATE);
  priv->kind->unref (content);
  return TRUE;
}

/**
 * quo_draft_save:
 * @file: where to; becomes the draft's file
 * @error: %G_IO_ERROR_WRONG_ETAG when it is the draft's file already and another
 *   program has written to it since; else %G_IO_ERROR_FAILED
 *
 * Writes the content. When that fails, the file that was there is as it was and the
 * draft still belongs to its old one.
 */
gboolean
quo_draft_save (QuoDraft *self, GFile *file, GError **error)
{
  g_return_val_if_fail (QUO_IS_DRAFT (self), FALSE);
  g_return_val_if_fail (G_IS_FILE (file), FALSE);

  QuoDraftPrivate *priv = PRIVATE (self);

  g_return_val_if_fail (priv->content != NULL, FALSE);

  gboolean is_own
    = priv->disk != NULL && g_file_equal (quo_disk_file_file (priv->disk), file);
  g_autoptr (QuoDiskFile) disk
    = is_own ? g_object_ref (priv->disk) : quo_disk_file_new (file, NULL);
  g_autofree char *text = QUO_DRAFT_GET_CLASS (self)->write (self);
  g_autofree char *mark = quo_disk_mark (text);
  g_autofree char *name = g_file_get_parse_name (file);
  g_autoptr (GError) inner = NULL;

  g_signal_emit (self, saving_signal, 0, file, mark);
  if (!quo_disk_file_write (disk, text, &inner))
    {
      g_set_error (error, G_IO_ERROR,
                   g_error_matches (inner, G_IO_ERROR, G_IO_ERROR_WRONG_ETAG)
                     ? G_IO_ERROR_WRONG_ETAG
                     : G_IO_ERROR_FAILED,
                   _ ("%s: cannot write the file: %s"), name, inner->message);
      return FALSE;
    }

  replace (priv, &priv->saved, priv->content);
  set_disk (self, disk);
  notify (self, PROP_FILE);
  notify (self, PROP_DISK_STATE);
  notify (self, PROP_IS_MODIFIED);
  notify (self, PROP_TITLE);
  return TRUE;
}

static void
push_step (QuoDraft *self, GPtrArray *steps, const char *name)
{
  QuoDraftPrivate *priv = PRIVATE (self);
  Step *step = g_new0 (Step, 1);

  step->kind = priv->kind;
  step->content = priv->kind->ref (priv->content);
  step->name = g_strdup (name);
  step->is_play = priv->is_playing;
  g_ptr_array_add (steps, step);
}

/* One step through the history. */
static void
move_step (QuoDraft *self, GPtrArray *from, GPtrArray *to)
{
  QuoDraftPrivate *priv = PRIVATE (self);
  Step *step = g_ptr_array_index (from, from->len - 1);

  push_step (self, to, step->name);
  ((Step *) g_ptr_array_index (to, to->len - 1))->is_incidental = step->is_incidental;
  ((Step *) g_ptr_array_index (to, to->len - 1))->is_play = step->is_play;
  replace (priv, &priv->content, step->content);
  g_ptr_array_set_size (from, from->len - 1);
}

static gboolean
has_content (GPtrArray *steps, gpointer content)
{
  for (guint i = 0; i < steps->len; i++)
    if (((Step *) g_ptr_array_index (steps, i))->content == content)
      return TRUE;
  return FALSE;
}

/**
 * quo_draft_return_to:
 * @content: what was open at some time
 *
 * Goes back, or forward, to it. What was left can be had again by redo or undo.
 */
void
quo_draft_return_to (QuoDraft *self, gpointer content)
{
  g_return_if_fail (QUO_IS_DRAFT (self));
  g_return_if_fail (content != NULL);

  QuoDraftPrivate *priv = PRIVATE (self);
  const QuoContentKind *kind = priv->kind;
  gpointer kept = kind->ref (content);

  if (has_content (priv->undo, kept))
    while (priv->content != kept)
      move_step (self, priv->undo, priv->redo);
  else if (has_content (priv->redo, kept))
    while (priv->content != kept)
      move_step (self, priv->redo, priv->undo);
  else if (priv->content != kept)
    {
      /* An edit that came after an undo has left it out of the history. */
      push_step (self, priv->undo, _ ("Cancel"));
      g_ptr_array_set_size (priv->redo, 0);
      replace (priv, &priv->content, kept);
    }
  notify_content (self);
  kind->unref (kept);
}

/**
 * quo_draft_edit:
 * @content: (transfer none): what the draft is from now on
 * @name: what the step does, for the undo menu: "Crash A"
 * @matters: whether the edit can change what follows from the content, as a run does
 *
 * Takes one step, which undo takes back.
 */
void
quo_draft_edit (QuoDraft *self,
                gpointer content,
                const char *name,
                gboolean matters)
{
  g_return_if_fail (QUO_IS_DRAFT (self));
  g_return_if_fail (content != NULL);

  QuoDraftPrivate *priv = PRIVATE (self);

  g_return_if_fail (priv->content != NULL);

  gpointer amended = NULL;
  gboolean is_refused = FALSE;

  if (matters)
    g_signal_emit (self, refuse_signal, 0, content, &is_refused);
  if (is_refused)
    return;
  if (matters && content != priv->saved)
    g_signal_emit (self, amend_signal, 0, content, &amended);
  push_step (self, priv->undo, name);
  g_ptr_array_set_size (priv->redo, 0);
  replace (priv, &priv->content, amended != NULL ? amended : content);
  replace (priv, &amended, NULL);
  notify_content (self);
  QUO_DRAFT_GET_CLASS (self)->edited (self, matters);
}

/**
 * quo_draft_continue_edit:
 * @content: (transfer none): what the draft is from now on
 *
 * Extends the latest step, as typing does. What was saved remains a step of its own.
 */
void
quo_draft_continue_edit (QuoDraft *self, gpointer content)
{
  g_return_if_fail (QUO_IS_DRAFT (self) && PRIVATE (self)->undo->len > 0);

  QuoDraftPrivate *priv = PRIVATE (self);

  if (priv->content == priv->saved)
    push_step (self, priv->undo, quo_draft_undo_name (self));
  replace (priv, &priv->content, content);
  notify_content (self);
  QUO_DRAFT_GET_CLASS (self)->edited (self, TRUE);
}

/* Returns the content that Undo would restore, or NULL. */
gpointer
quo_draft_undo_content (QuoDraft *self)
{
  GPtrArray *undo = PRIVATE (self)->undo;

  return undo->len > 0 ? ((Step *) g_ptr_array_index (undo, undo->len - 1))->content : NULL;
}

/* Lets Undo restore @content instead, which is of the same kind. */
void
quo_draft_set_undo_content (QuoDraft *self, gpointer content)
{
  GPtrArray *undo = PRIVATE (self)->undo;

  g_return_if_fail (undo->len > 0);
  replace (PRIVATE (self), &((Step *) g_ptr_array_index (undo, undo->len - 1))->content, content);
}

/**
 * quo_draft_excuse_edit:
 *
 * Declares the latest edit incidental, such as moving a node of a lesson. In a draft without a
 * file, such edits alone are not worth saving.
 */
void
quo_draft_excuse_edit (QuoDraft *self)
{
  g_return_if_fail (QUO_IS_DRAFT (self) && PRIVATE (self)->undo->len > 0);

  GPtrArray *undo = PRIVATE (self)->undo;

  ((Step *) g_ptr_array_index (undo, undo->len - 1))->is_incidental = TRUE;
  notify (self, PROP_IS_MODIFIED);
}

/**
 * quo_draft_set_playing:
 * @is_playing: whether the following edits are moves in a playground or an exercise
 *
 * Such edits can be undone and saved, but they alone do not make the draft modified.
 */
void
quo_draft_set_playing (QuoDraft *self, gboolean is_playing)
{
  g_return_if_fail (QUO_IS_DRAFT (self));
  PRIVATE (self)->is_playing = is_playing;
}

static void
travel (QuoDraft *self, GPtrArray *from, GPtrArray *to)
{
  if (from->len == 0)
    return;

  move_step (self, from, to);
  notify_content (self);
  QUO_DRAFT_GET_CLASS (self)->edited (self, TRUE);
}

/**
 * quo_draft_undo:
 *
 * Takes the last step back; nothing when there is none.
 */
void
quo_draft_undo (QuoDraft *self)
{
  g_return_if_fail (QUO_IS_DRAFT (self));
  travel (self, PRIVATE (self)->undo, PRIVATE (self)->redo);
}

/**
 * quo_draft_redo:
 *
 * Takes the step again that was taken back last; nothing when there is none.
 */
void
quo_draft_redo (QuoDraft *self)
{
  g_return_if_fail (QUO_IS_DRAFT (self));
  travel (self, PRIVATE (self)->redo, PRIVATE (self)->undo);
}

static const char *
last_name (GPtrArray *steps)
{
  return steps->len > 0
           ? ((Step *) g_ptr_array_index (steps, steps->len - 1))->name
           : NULL;
}

/**
 * quo_draft_undo_name:
 *
 * Returns: (transfer none) (nullable): what undo would take back
 */
const char *
quo_draft_undo_name (QuoDraft *self)
{
  g_return_val_if_fail (QUO_IS_DRAFT (self), NULL);
  return last_name (PRIVATE (self)->undo);
}

/**
 * quo_draft_redo_name:
 *
 * Returns: (transfer none) (nullable): what redo would do again
 */
const char *
quo_draft_redo_name (QuoDraft *self)
{
  g_return_val_if_fail (QUO_IS_DRAFT (self), NULL);
  return last_name (PRIVATE (self)->redo);
}

/**
 * quo_draft_is_modified:
 *
 * Returns: whether closing the draft would lose something: the content differs from
 *   what was read or written last, or its file is no longer there
 */
gboolean
quo_draft_is_modified (QuoDraft *self)
{
  g_return_val_if_fail (QUO_IS_DRAFT (self), FALSE);

  QuoDraftPrivate *priv = PRIVATE (self);

  if (priv->content == NULL)
    return FALSE;
  if (priv->disk != NULL && quo_disk_file_state (priv->disk) == QUO_DISK_GONE)
    return TRUE;

  gpointer content = priv->content;

  for (guint i = priv->undo->len; content != priv->saved && i-- > 0;)
    {
      const Step *step = g_ptr_array_index (priv->undo, i);

      if (!step->is_play && !(step->is_incidental && priv->disk == NULL))
        break;
      content = step->content;
    }
  return content != priv->saved
         && (priv->saved == NULL || !priv->kind->equal (content, priv->saved));
}

/**
 * quo_draft_unapplied_text:
 *
 * Returns: (transfer none) (nullable): source text that was edited but not yet applied
 */
const char *
quo_draft_unapplied_text (QuoDraft *self)
{
  g_return_val_if_fail (QUO_IS_DRAFT (self), NULL);
  return PRIVATE (self)->unapplied_text;
}

/**
 * quo_draft_set_unapplied_text:
 * @text: (nullable): the whole text of the editor, which need not be valid; %NULL once it has
 *   been applied or discarded
 */
void
quo_draft_set_unapplied_text (QuoDraft *self, const char *text)
{
  g_return_if_fail (QUO_IS_DRAFT (self));

  QuoDraftPrivate *priv = PRIVATE (self);

  if (g_strcmp0 (priv->unapplied_text, text) == 0)
    return;
  g_free (priv->unapplied_text);
  priv->unapplied_text = g_strdup (text);
  notify (self, PROP_UNAPPLIED_TEXT);
}
