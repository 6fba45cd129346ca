/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The index of the gallery: categories, each of which has sections. Each scenario is in the section
 * of its protocol, and may also be in a collection such as Exercises. */

#include "contract/appearance.h"
#include "window/start/gallery.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_GALLERY_EXERCISES,
  QUO_GALLERY_CONSENSUS,
  QUO_GALLERY_TRANSACTIONS,
  QUO_GALLERY_REPLICATION,
  QUO_GALLERY_CAUSALITY,
  QUO_GALLERY_GOSSIP,
  QUO_GALLERY_DATABASES,
  QUO_GALLERY_PAPERS,
  QUO_GALLERY_N_CATEGORIES
} QuoGalleryCategory;

typedef struct
{
  QuoGalleryCategory category;
  const char *title;       /* untranslated */
  const char *description; /* untranslated; NULL for a protocol section */
  const char *tag;         /* a collection has the items with this tag, */
  const char *prefix;      /* or those whose name begins like this */
  QuoSection declared;     /* any other section has the protocols that declare this */
} QuoGallerySection;

const char *quo_gallery_category_title (QuoGalleryCategory category);
const QuoGallerySection *quo_gallery_section (guint index);
GPtrArray *quo_gallery_section_items (const QuoGallerySection *section, QuoGallery *gallery);

G_END_DECLS
