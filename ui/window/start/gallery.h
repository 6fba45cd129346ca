/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The catalog of bundled scenarios and strategies. Listing them simulates nothing. */

#include <gio/gio.h>

G_BEGIN_DECLS

typedef struct
{
  char *name; /* "raft-election", "papers/swim-load" */
  GFile *file;
  char *title;          /* translated */
  char *summary;        /* translated */
  char *question;       /* of a lesson, translated; or "" */
  char *original_text;  /* the untranslated title and summary */
  const char *protocol; /* its id; NULL for a strategy */
  const char *kind;     /* the protocol's title or "Strategy", translated */
  GStrv tags;
  guint n_steps; /* of its narration */
  gboolean is_exercise;
  gboolean is_starter; /* it opens as a new scenario */
  const char *view;    /* the id of its protocol's first tab; NULL for a strategy */
  char *card;          /* variants of a scenario have the same card */
  guint rank;          /* in teaching order */
} QuoGalleryItem;

/* Of QuoGalleryItem, in teaching order. */
typedef GPtrArray QuoGallery;

QuoGallery *quo_gallery_new (const char *folder);
const QuoGalleryItem *quo_gallery_find (QuoGallery *self, const char *name);

G_END_DECLS
