/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A small lesson, and ways to open and operate it in the player. */

#include "window/common/shipped.h"
#include "window/learn/caption-bar.h"
#include "window/learn/lesson-pane.h"

#include "fixture.h"
#include "hands.h"
#include "pages.h"

#define MS QUO_MILLISECOND

/* Bob's read reaches West at 1360 ms. Alice's write leaves East shortly after 1060 ms. */
#define LESSON                                                                                   \
  "{'quorate': 1, 'protocol': 'primary-backup', 'until': '2s',"                                  \
  " 'options': {'replication': 'asynchronous', 'reads': 'local', 'fail-over': 'manual'},"        \
  " 'nodes': [{'id': 'East', 'at': [0.3, 0.5]}, {'id': 'West', 'at': [0.7, 0.5]}],"              \
  " 'network': {'latency': '700ms', 'client-latency': '60ms'},"                                  \
  " 'initial': {'@all': {'log': [{'key': 'day', 'value': 'Sat'}]}},"                             \
  " 'clients': [{'id': 'Alice', 'at': 'East'}, {'id': 'Bob', 'at': 'West'}],"                    \
  " 'script': [{'at': '1s', 'do': 'write', 'client': 'Alice', 'key': 'day', 'value': 'Sun'},"    \
  "            {'at': '1300ms', 'do': 'read', 'client': 'Bob', 'key': 'day'}],"                  \
  " 'lesson': {'question': 'Like one?', 'controls': ["                                           \
  "   {'label': 'Delay', 'set': 'network.latency', 'from': '100ms', 'to': '900ms',"              \
  "    'step': '100ms'},"                                                                        \
  "   {'label': 'Reads', 'choices': [{'label': 'Local'},"                                        \
  "                                  {'label': 'Wait', 'set': {'options.reads': 'primary'}}]}]," \
  "  'outcomes': [{'if': [{'client': 'Bob', 'nth': 1, 'value': 'Sat'}], 'text': 'Stale'},"       \
  "               {'if': [{'client': 'Bob', 'nth': 1, 'value': 'Sun'}], 'text': 'Fresh'},"       \
  "               {'text': 'No answer'}]},"                                                      \
  " 'story': [{'from': '1s', 'at': '1060ms', 'text': '[Alice] writes.'},"                        \
  "           {'at': '1120ms', 'text': '[East] confirms.'},"                                     \
  "           {'at': '1290ms', 'text': 'Which day?', 'ask': {'choices': ['Sat', 'Sun'],"         \
  "            'answer': 'Sat', 'until': '1420ms', 'because': '[West] is behind.'}},"            \
  "           {'at': '1800ms', 'text': 'Try it.', 'controls': true}]}"

static const QuoLessonState *state;

static inline gpointer
find_mapped (GtkWidget *root, GType type)
{
  gpointer found = G_TYPE_CHECK_INSTANCE_TYPE (root, type) ? root : NULL;

  if (!gtk_widget_get_mapped (root))
    return NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_mapped (child, type);
  return found;
}

static inline gpointer
find (Fixture *fixture, GType type)
{
  return find_mapped (GTK_WIDGET (fixture->window), type);
}

static inline const char *
caption (Fixture *fixture)
{
  return quo_caption_bar_text (find (fixture, QUO_TYPE_CAPTION_BAR));
}

static inline void
set_motion (const char *motion)
{
  g_settings_set_string (quo_settings_get_default (), "motion", motion);
}

static inline void
open_file (Fixture *fixture, GFile *file)
{
  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  state = quo_lesson_player_state (quo_run_page_lesson (quo_window_page (fixture->window)));
  wait_until_idle (fixture->window);
}

static inline void
open_bundled (Fixture *fixture, const char *name)
{
  g_autoptr (GFile) file = quo_bundled_file (name);

  resize_window (fixture, 1366, 768);
  open_file (fixture, file);
}

/* Opens LESSON, followed by @steps. */
static inline void
open_longer_lesson (Fixture *fixture, const char *steps)
{
  g_autofree char *json = g_strdup_printf ("%.*s%s]}", (int) strlen (LESSON) - 2, LESSON, steps);
  g_autoptr (GFile) file
    = write_file (fixture, "lesson.quorate.json", g_strdelimit (json, "'", '"'));

  resize_window (fixture, 1366, 768);
  open_file (fixture, file);
}

static inline void
open_lesson (Fixture *fixture)
{
  open_longer_lesson (fixture, "");
}

static inline void
click_label (Fixture *fixture, const char *text)
{
  wait_until (hands_find (fixture->window, text) != NULL);
  hands_click (hands_find (fixture->window, text));
}

static inline void
assert_said (Fixture *fixture, const char *part)
{
  g_autofree char *said
    = gtk_test_accessible_check_property (GTK_ACCESSIBLE (
                                            gtk_window_get_focus (GTK_WINDOW (fixture->window))),
                                          GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, "nothing");

  g_assert_nonnull (strstr (said, part));
}

static inline void
wait_for_caption (Fixture *fixture, const char *text)
{
  wait_until (g_str_equal (caption (fixture), text));
}

static inline gboolean
has_shortened_label (GtkWidget *widget)
{
  gboolean has = GTK_IS_LABEL (widget)
                 && pango_layout_is_ellipsized (gtk_label_get_layout (GTK_LABEL (widget)));

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    has |= gtk_widget_get_mapped (child) && has_shortened_label (child);
  return has;
}
