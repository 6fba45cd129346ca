/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * These loops visit the elements of an array in order, each as a pointer to @Type:
 *
 *   quo_each (const Read, read, self->reads)
 *     answer (node, read);
 *
 * The array must not grow meanwhile, because its elements would move. break and
 * continue work as in any loop.
 */

#include <glib.h>

/* @array is a GArray of @Type, or NULL. */
#define quo_each(Type, item, array) \
  for (Type *item = (array) != NULL ? (Type *) (array)->data : NULL; \
       item != NULL && item < (Type *) (array)->data + (array)->len; item++)

/* @array is a GPtrArray of pointers to @Type, or NULL. */
#define quo_each_pointer(Type, item, array) \
  for (Type **item##_at = (array) != NULL ? (Type **) (array)->pdata : NULL, *item; \
       item##_at != NULL && item##_at < (Type **) (array)->pdata + (array)->len \
       && (item = *item##_at, TRUE); item##_at++)
