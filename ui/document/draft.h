/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * What is open and edited: its content, the history of its edits, and its file. The
 * content is immutable and reference-counted; an edit puts another one in its place.
 */

#include "document/disk-file.h"

G_BEGIN_DECLS

/* What a draft can hold. */
typedef struct
{
  const char *id;       /* by which a journal knows it */
  const char *suffix;   /* of its files */
  const char *untitled; /* to be translated */
  gpointer    (*ref)       (gpointer      content);
  void        (*unref)     (gpointer      content);
  gboolean    (*equal)     (gpointer      one,
                            gpointer      other);
  const char *(*title)     (gpointer      content);
  char       *(*write)     (gpointer      content);
  gpointer    (*read_file) (const char   *path,
                            gpointer      before, /* what it reloads, or NULL */
                            GError      **error);
  gpointer    (*read_text) (const char   *name,
                            const char   *text,
                            gsize         length,
                            GError      **error);
} QuoContentKind;

extern const QuoContentKind quo_scenario_content;
extern const QuoContentKind quo_run_content; /* a QuoRun without a scenario */
extern const QuoContentKind quo_strategy_content;
/* All of them; ends with NULL. */
extern const QuoContentKind * const quo_content_kinds[];

#define QUO_TYPE_DRAFT (quo_draft_get_type ())
G_DECLARE_DERIVABLE_TYPE (QuoDraft, quo_draft, QUO, DRAFT, GObject)

struct _QuoDraftClass
{
  GObjectClass parent_class;

  /* Puts @content in the place of what was open; @saved is what @disk holds, or NULL. */
  void  (*take_in) (QuoDraft    *self,
                    const QuoContentKind *kind,
                    gpointer     content,
                    gpointer     saved,
                    QuoDiskFile *disk);
  /* After an edit, undo or redo; @matters: what follows from the content may differ. */
  void  (*edited)  (QuoDraft    *self,
                    gboolean     matters);
  /* What is written to a file. */
  char *(*write)   (QuoDraft    *self);
  /* (transfer full): the content with all that recovery needs. */
  gpointer (*keep) (QuoDraft    *self);
};

/*
 * Properties, all with notify: "content" (pointer), "can-undo", "can-redo",
 * "is-modified", "file" (GFile or NULL), "disk-state" (uint, a QuoDiskState), "title"
 * and "unapplied-text" (strings). Signal: "saving" (GFile *, the mark of what will be in
 * it), just before the file is written.
 */

QuoDraft             *quo_draft_new         (const QuoContentKind *kind);
const QuoContentKind *quo_draft_kind        (QuoDraft             *self);
gpointer              quo_draft_content     (QuoDraft             *self);
GFile                *quo_draft_file        (QuoDraft             *self);
QuoDiskFile          *quo_draft_disk_file   (QuoDraft             *self);
char                 *quo_draft_title       (QuoDraft             *self);
char                 *quo_draft_stem        (QuoDraft             *self);

void                  quo_draft_import      (QuoDraft             *self,
                                             const QuoContentKind *kind,
                                             gpointer              content,
                                             GFile                *source);
void                  quo_draft_set         (QuoDraft             *self,
                                             const QuoContentKind *kind,
                                             gpointer              content,
                                             GFile                *file);
gboolean              quo_draft_open        (QuoDraft             *self,
                                             const QuoContentKind *kind,
                                             GFile                *file,
                                             GError              **error);
gboolean              quo_draft_reload      (QuoDraft             *self,
                                             GError              **error);
void                  quo_draft_restore     (QuoDraft             *self,
                                             const QuoContentKind *kind,
                                             gpointer              content,
                                             GFile                *file,
                                             const char           *known);
gboolean              quo_draft_save        (QuoDraft             *self,
                                             GFile                *file,
                                             GError              **error);

/* Edits: each is one step of the history. */
void                  quo_draft_edit        (QuoDraft             *self,
                                             gpointer              content,
                                             const char           *name,
                                             gboolean              matters);
void                  quo_draft_return_to   (QuoDraft             *self,
                                             gpointer              content);
void quo_draft_continue_edit (QuoDraft *self, gpointer content);
gpointer quo_draft_undo_content (QuoDraft *self);
void quo_draft_set_undo_content (QuoDraft *self, gpointer content);
void quo_draft_excuse_edit (QuoDraft *self);
void quo_draft_set_playing (QuoDraft *self, gboolean is_playing);
void                  quo_draft_undo        (QuoDraft             *self);
void                  quo_draft_redo        (QuoDraft             *self);
const char           *quo_draft_undo_name   (QuoDraft             *self);
const char           *quo_draft_redo_name   (QuoDraft             *self);
gboolean              quo_draft_is_modified (QuoDraft             *self);

const char           *quo_draft_unapplied_text     (QuoDraft      *self);
void                  quo_draft_set_unapplied_text (QuoDraft      *self,
                                                    const char    *text);

G_END_DECLS
