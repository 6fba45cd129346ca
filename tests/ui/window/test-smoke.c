/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/cells.h"
#include "diagram/pages/registry.h"
#include "widget/common/thumbnail.h"
#include "window/start/new-dialog.h"
#include "window/export/export-dialog.h"
#include "window/panels/inspector.h"
#include "window/preferences.h"
#include "window/window-private.h"

#include <string.h>

#include "export.h"
#include "fixture.h"

static void
every_template_instantiates (Fixture *fixture, gconstpointer data)
{
  const GType types[] = {
    QUO_TYPE_WINDOW,        QUO_TYPE_RUN_PAGE,        QUO_TYPE_START_PAGE,
    QUO_TYPE_INSPECTOR,   QUO_TYPE_TIMELINE_BAR,
    QUO_TYPE_PANE,          QUO_TYPE_CELLS,       QUO_TYPE_THUMBNAIL,
    QUO_TYPE_SCRUBBER,    QUO_TYPE_EXPORT_DIALOG,
    QUO_TYPE_NEW_DIALOG,    QUO_TYPE_PREFERENCES, QUO_TYPE_SIDEBAR,
  };

  for (guint i = 0; i < G_N_ELEMENTS (types); i++)
    {
      GtkWidget *widget = g_object_new (types[i], NULL);

      g_assert_nonnull (widget);
      if (GTK_IS_WINDOW (widget))
        {
          gtk_window_destroy (GTK_WINDOW (widget));
          continue;
        }
      g_object_ref_sink (widget);
      g_object_unref (widget);
    }
}

static void
pictures_are_what_their_formats_say (Fixture *fixture, gconstpointer data)
{
  static const struct
  {
    QuoExportFormat format;
    const char *start;
  } formats[] = {
    { QUO_EXPORT_PNG, "\x89PNG" },
    { QUO_EXPORT_SVG, "<?xml" },
    { QUO_EXPORT_PDF, "%PDF" },
  };

  for (guint pane = 0; pane < 2; pane++)
    for (guint i = 0; i < G_N_ELEMENTS (formats) * 2; i++)
      {
        QuoPictureChoice choice = { .format = formats[i / 2].format,
                                    .scale = 1.5,
                                    .theme = QUO_THEME_DARK,
                                    .is_whole = i % 2 };
        QuoDiagramView *view = quo_pane_diagram_view (
          quo_run_page_pane (quo_window_page (fixture->window), pane));
        g_autoptr (GError) error = NULL;
        g_autoptr (GBytes) bytes
          = export_picture (fixture->document, view, &choice, &error);
        gsize size = 0;
        const char *content = NULL;

        g_assert_no_error (error);
        content = g_bytes_get_data (bytes, &size);
        g_assert_cmpuint (size, >, 500);
        g_assert_cmpmem (content, strlen (formats[i / 2].start),
                         formats[i / 2].start, strlen (formats[i / 2].start));
        if (choice.format == QUO_EXPORT_PNG && !choice.is_whole)
          {
            g_autoptr (GdkTexture) texture
              = gdk_texture_new_from_bytes (bytes, NULL);

            g_assert_cmpint (ABS (gdk_texture_get_width (texture)
                                  - quo_canvas_view (quo_diagram_view_canvas (view))->viewport.width
                                      * 1.5),
                             <=, 1);
          }
      }
}

/* Every kind of thing is told of by the inspector, and none breaks it. */
static void
everything_can_be_selected (Fixture *fixture, gconstpointer data)
{
  QuoTrace *trace = quo_run_trace (quo_document_run (fixture->document));

  quo_document_set_time (fixture->document, QUO_SECOND);
  for (guint i = 0; i < 4; i++)
    {
      quo_document_select (fixture->document,
                           quo_thing_id (QUO_THING_PARTICIPANT, i));
      settle ();
    }
  for (guint i = 0; i < 3; i++)
    quo_document_select (fixture->document, quo_thing_id (QUO_THING_ROLE, i));
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_ACTION, 0));
  quo_document_select (fixture->document,
                       quo_thing_id (QUO_THING_LINK, (guint64) 1 << 28 | 2));
  settle ();
  for (guint32 i = 0; i < quo_trace_length (trace); i += 7)
    {
      quo_document_select_second (fixture->document,
                                  quo_document_selection (fixture->document));
      quo_document_select (fixture->document,
                           quo_thing_id (QUO_THING_EVENT, i));
    }
  settle ();
  g_assert_cmpuint (quo_thing_kind (quo_document_selection (fixture->document)),
                    ==, QUO_THING_EVENT);
}

static void
every_view_can_be_shown (Fixture *fixture, gconstpointer data)
{
  QuoRun *run = quo_document_run (fixture->document);
  const QuoDiagramClass *const *classes = quo_diagram_classes ();
  QuoPane *pane = quo_run_page_pane (quo_window_page (fixture->window), 1);

  quo_document_set_time (fixture->document, QUO_SECOND);
  for (guint i = 0; classes[i] != NULL; i++)
    {
      QuoDiagramView *view = quo_pane_diagram_view (pane);

      quo_pane_set_view (pane, classes[i]->id);
      if (!classes[i]->is_offered (run))
        {
          g_assert_true (quo_canvas_diagram_class (quo_diagram_view_canvas (view)) != classes[i]);
          continue;
        }
      g_assert_true (quo_canvas_diagram_class (quo_diagram_view_canvas (view)) == classes[i]);
      g_assert_cmpuint (quo_scene_get_n_items (quo_canvas_scene (quo_diagram_view_canvas (view))),
                        >, 0);
      quo_canvas_zoom_by (quo_diagram_view_canvas (view), 2);
      quo_canvas_zoom_by (quo_diagram_view_canvas (view), 0.1);
      quo_canvas_fit (quo_diagram_view_canvas (view));
      settle ();
    }
}

static void
theme_changes_at_once (Fixture *fixture, gconstpointer data)
{
  GSettings *settings = quo_settings_get_default ();
  gboolean is_dark = FALSE;

  g_settings_set_string (settings, "theme", "dark");
  settle ();
  g_object_get (gtk_settings_get_default (),
                "gtk-application-prefer-dark-theme", &is_dark, NULL);
  g_assert_true (is_dark);
  g_settings_set_string (settings, "theme", "light");
  settle ();
  g_object_get (gtk_settings_get_default (),
                "gtk-application-prefer-dark-theme", &is_dark, NULL);
  g_assert_false (is_dark);

  g_setenv ("GTK_THEME", "Adwaita:dark", TRUE);
  g_settings_set_string (settings, "theme", "system");
  settle ();
  g_object_get (gtk_settings_get_default (),
                "gtk-application-prefer-dark-theme", &is_dark, NULL);
  g_assert_true (is_dark);
  g_unsetenv ("GTK_THEME");
  g_settings_set_string (settings, "theme", "light");
}

/* A view that was chosen with another protocol has nothing to show of this run. */
static void
view_that_is_not_offered_gives_way (Fixture *fixture, gconstpointer data)
{
  QuoPane *pane = quo_run_page_pane (quo_window_page (fixture->window), 1);
  const QuoDiagramClass * const *classes = quo_diagram_classes ();

  for (guint i = 0; classes[i] != NULL; i++)
    {
      g_autoptr (QuoScenario) scenario
        = quo_scenario_ref (quo_document_scenario (fixture->document));
      QuoDiagramView *view = quo_pane_diagram_view (pane);

      quo_document_set_scenario (fixture->document, scenario, NULL);
      quo_pane_set_view (pane, classes[i]->id);
      quo_document_wait (fixture->document);
      g_assert_nonnull (quo_canvas_diagram (quo_diagram_view_canvas (view)));
      g_assert_true (quo_canvas_diagram_class (quo_diagram_view_canvas (view))
                       ->is_offered (quo_document_run (fixture->document)));
    }
}

static gboolean
has_text (GtkWidget *widget)
{
  if (GTK_IS_LABEL (widget))
    return *gtk_label_get_text (GTK_LABEL (widget)) != '\0';
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (has_text (child))
      return TRUE;
  return FALSE;
}

/* What has the focus is the button within: “Format: PNG”. */
static gboolean
says_what_is_chosen (GtkDropDown *self)
{
  GtkWidget *button = gtk_widget_get_first_child (GTK_WIDGET (self));
  gpointer item = gtk_drop_down_get_selected_item (self);
  /* GTK gives the name away when asked for something else. */
  g_autofree char *name = gtk_test_accessible_check_property (
    GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, "\001");
  const char *chosen = name != NULL ? strstr (name, ": ") : NULL;

  return chosen != NULL && chosen != name
         && (!GTK_IS_STRING_OBJECT (item)
             || g_str_equal (chosen + 2, gtk_string_object_get_string (item)));
}

/* A control without a name is read out as "button". What stands around others,
 * a box or a list, needs none to be told of. */
static guint
count_nameless (GtkWidget *widget)
{
  guint n_nameless = 0;
  gboolean is_control
    = GTK_IS_BUTTON (widget) || GTK_IS_RANGE (widget)
      || GTK_IS_DROP_DOWN (widget) || GTK_IS_ENTRY (widget)
      || GTK_IS_SEARCH_ENTRY (widget) || GTK_IS_SPIN_BUTTON (widget)
      || GTK_IS_LIST_BOX (widget) || QUO_IS_DIAGRAM_VIEW (widget)
      || QUO_IS_SCRUBBER (widget) || QUO_IS_THUMBNAIL (widget);
  /* Parts of GTK's own controls, which tell of them in their place. */
  gboolean is_part
    = gtk_widget_get_ancestor (gtk_widget_get_parent (widget) != NULL
                                 ? gtk_widget_get_parent (widget)
                                 : widget,
                               GTK_TYPE_DROP_DOWN)
        != NULL
      || (GTK_IS_TOGGLE_BUTTON (widget)
          && gtk_widget_get_ancestor (widget, GTK_TYPE_COMBO_BOX) != NULL)
      || GTK_IS_SCROLLBAR (gtk_widget_get_parent (widget))
      || GTK_IS_SCROLLBAR (widget)
      || gtk_widget_get_ancestor (widget, GTK_TYPE_WINDOW_CONTROLS) != NULL
      || gtk_widget_get_ancestor (widget, GTK_TYPE_INFO_BAR) != NULL
      || GTK_IS_MENU_BUTTON (gtk_widget_get_parent (widget))
      || GTK_IS_POPOVER (widget)
      /* Screen readers are not told of it: in newer versions of GTK, the buttons
       * of a GtkSpinButton. */
      || gtk_accessible_get_accessible_role (GTK_ACCESSIBLE (widget))
           == GTK_ACCESSIBLE_ROLE_NONE;

  if (GTK_IS_POPOVER (widget))
    return 0;
  if (GTK_IS_DROP_DOWN (widget) && !says_what_is_chosen (GTK_DROP_DOWN (widget)))
    {
      g_test_message ("a drop-down in %s does not say what is chosen",
                      G_OBJECT_TYPE_NAME (gtk_widget_get_parent (widget)));
      n_nameless++;
    }
  if (is_control && !is_part
      && !gtk_test_accessible_has_property (GTK_ACCESSIBLE (widget),
                                            GTK_ACCESSIBLE_PROPERTY_LABEL)
      && !gtk_test_accessible_has_relation (GTK_ACCESSIBLE (widget),
                                            GTK_ACCESSIBLE_RELATION_LABELLED_BY)
      && !(GTK_IS_LIST_BOX (widget) && has_text (widget)))
    {
      g_test_message ("%s in %s has no name", G_OBJECT_TYPE_NAME (widget),
                      G_OBJECT_TYPE_NAME (gtk_widget_get_parent (widget)));
      n_nameless++;
    }
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    n_nameless += count_nameless (child);
  return n_nameless;
}

static void
every_control_that_helps_to_choose_has_a_name (Fixture *fixture, gconstpointer data)
{
  do_action (fixture, "win.guide");
  quo_questionnaire_go_to (quo_guide_page_questionnaire (fixture->window->guide_page),
                           QUO_END_QUORUM);
  settle ();
  g_assert_cmpuint (count_nameless (GTK_WIDGET (fixture->window)), ==, 0);
  do_action (fixture, "win.add-to-strategy");
  settle ();
  g_assert_cmpuint (count_nameless (GTK_WIDGET (fixture->window)), ==, 0);
}

static void
every_control_of_the_form_has_a_name (Fixture *fixture, gconstpointer data)
{
  QuoRunPage *page = quo_window_page (fixture->window);

  quo_run_page_show_form (page, NULL);
  settle ();
  g_assert_cmpuint (count_nameless (GTK_WIDGET (page)), ==, 0);
  go_to_page (fixture, "results");
  wait_until_idle (fixture->window);
  g_assert_cmpuint (count_nameless (GTK_WIDGET (page)), ==, 0);
  quo_run_page_show_form (page, "text");
  settle ();
  g_assert_cmpuint (count_nameless (GTK_WIDGET (page)), ==, 0);
}

static void
every_control_has_a_name (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = quo_pane_diagram_view (
    quo_run_page_pane (quo_window_page (fixture->window), 0));
  GtkWidget *dialogs[3] = { NULL };

  quo_document_set_time (fixture->document, QUO_SECOND);
  quo_document_select (fixture->document,
                       quo_thing_id (QUO_THING_PARTICIPANT, 0));
  settle ();
  wait_until_idle (fixture->window);
  g_assert_cmpuint (count_nameless (GTK_WIDGET (fixture->window)), ==, 0);
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.edit-action", "u", 0);
  wait_until_idle (fixture->window);
  g_assert_cmpuint (count_nameless (GTK_WIDGET (fixture->window)), ==, 0);
  dialogs[1] = GTK_WIDGET (
    quo_export_dialog_present (GTK_WINDOW (fixture->window), fixture->document,
                               view, quo_settings_get_default ()));
  dialogs[2] = GTK_WIDGET (
    quo_new_dialog_present (GTK_WINDOW (fixture->window), fixture->document, "protocols"));
  dialogs[0] = quo_preferences_new (GTK_WINDOW (fixture->window),
                                    quo_settings_get_default ());
  settle ();
  g_assert_cmpuint (count_nameless (GTK_WIDGET (fixture->window)), ==, 0);
  for (guint i = 0; i < G_N_ELEMENTS (dialogs); i++)
    {
      g_assert_cmpuint (count_nameless (dialogs[i]), ==, 0);
      gtk_window_destroy (GTK_WINDOW (dialogs[i]));
    }
}

/* The first node of what a view draws: a corner, in which nothing moves. */
static GskRenderNode *
still_layer (Fixture *fixture, QuoTime time)
{
  GtkWidget *view = GTK_WIDGET (quo_pane_diagram_view (
    quo_run_page_pane (quo_window_page (fixture->window), 0)));
  GtkSnapshot *snapshot = gtk_snapshot_new ();
  GskRenderNode *node = NULL;
  GskRenderNode *first = NULL;

  quo_document_set_time (fixture->document, time);
  settle ();
  GTK_WIDGET_GET_CLASS (view)->snapshot (view, snapshot);
  node = gtk_snapshot_free_to_node (snapshot);
  g_assert_cmpint (gsk_render_node_get_node_type (node), ==,
                   GSK_CONTAINER_NODE);
  first = gsk_render_node_ref (gsk_container_node_get_child (node, 0));
  gsk_render_node_unref (node);
  return first;
}

/* A frame while it plays has to be drawn anew where something moves, and only
 * there. The first few frames may still find the window its size. */
static void
still_layer_outlives_a_frame (Fixture *fixture, gconstpointer data)
{
  guint n_same = 0;

  for (guint i = 0; i < 200 && n_same < 10; i++)
    {
      g_autoptr (GskRenderNode) first
        = still_layer (fixture, QUO_SECOND + 2 * i * QUO_MILLISECOND);
      g_autoptr (GskRenderNode) second
        = still_layer (fixture, QUO_SECOND + (2 * i + 1) * QUO_MILLISECOND);

      n_same = first == second ? n_same + 1 : 0;
    }
  g_assert_cmpuint (n_same, ==, 10);
}

/* The fixture also sees whether the pane is freed with its window. */
static void
hidden_pane_hands_over_the_focus (Fixture *fixture, gconstpointer data)
{
  QuoRunPage *page = quo_window_page (fixture->window);
  QuoPane *left = quo_run_page_pane (page, 0);
  QuoPane *right = quo_run_page_pane (page, 1);

  for (guint i = 0; i < 2; i++)
    {
      gtk_widget_grab_focus (GTK_WIDGET (quo_pane_diagram_view (right)));
      quo_run_page_toggle_only (page, 1);
      g_assert_true (gtk_widget_is_focus (GTK_WIDGET (quo_pane_diagram_view (left))));
      quo_run_page_toggle_only (page, 1);
    }
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "every-template-instantiates", every_template_instantiates, FULL_ONLY },
    { "pictures-are-what-their-formats-say",
      pictures_are_what_their_formats_say, FULL_ONLY },
    { "everything-can-be-selected", everything_can_be_selected },
    { "hidden-pane-hands-over-the-focus", hidden_pane_hands_over_the_focus },
    { "every-view-can-be-shown", every_view_can_be_shown },
    { "view-that-is-not-offered-gives-way",
      view_that_is_not_offered_gives_way },
    { "every-control-of-the-form-has-a-name", every_control_of_the_form_has_a_name, FULL_ONLY },
    { "every-control-has-a-name-and-says-what-is-chosen", every_control_has_a_name },
    { "every-control-that-helps-to-choose-has-a-name",
      every_control_that_helps_to_choose_has_a_name, FULL_ONLY },
    { "theme-changes-at-once", theme_changes_at_once, FULL_ONLY },
    { "still-layer-outlives-a-frame", still_layer_outlives_a_frame },
  };

  return run_claims (argc, argv, "/ui/window/look/", claims,
                     G_N_ELEMENTS (claims));
}
