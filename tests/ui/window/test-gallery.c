/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The gallery's catalog, index, search and thumbnails. */

#include "window/common/shipped.h"
#include "window/start/card-list.h"
#include "window/start/course.h"
#include "window/start/gallery-search.h"
#include "window/start/gallery-sections.h"
#include "window/start/starters-page.h"

#include "fixture.h"

static QuoGallery *
show_gallery (Fixture *fixture)
{
  quo_window_show_start (fixture->window);
  return quo_start_page_gallery (quo_window_start_page (fixture->window));
}

static guint
count_scenario_files (const char *folder)
{
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  const char *name = NULL;
  guint n = 0;

  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);

      n += g_str_has_suffix (name, ".quorate.json") ? 1 : count_scenario_files (path);
    }
  return n;
}

static void
index_lists_every_scenario (Fixture *fixture, gconstpointer data)
{
  g_autofree char *folder = quo_gallery_folder ();
  QuoGallery *gallery = show_gallery (fixture);
  const QuoGallerySection *section = NULL;
  guint n_files = count_scenario_files (folder);
  guint n_listed = 0;

  for (guint i = 0; (section = quo_gallery_section (i)) != NULL; i++)
    {
      g_autoptr (GPtrArray) items = quo_gallery_section_items (section, gallery);

      if (section->declared != QUO_SECTION_OTHER)
        n_listed += items->len;
    }
  g_assert_cmpuint (n_files, >, 200);
  g_assert_cmpuint (n_listed, ==, n_files);
}

static void
unreadable_files_are_skipped_and_fixes_follow_incidents (Fixture *fixture, gconstpointer data)
{
  static const char *const files[][2] = {
    { "a-prevented.quorate.json", SCENARIO }, { "a.quorate.json", SCENARIO },
    { "b.quorate.json", SCENARIO },           { "cut.quorate.json", "{" },
    { "array.quorate.json", "[]" },           { "unknown.quorate.json", "{\"protocol\": 3}" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (files); i++)
    g_object_unref (write_file (fixture, files[i][0], files[i][1]));

  g_autoptr (GPtrArray) gallery = quo_gallery_new (fixture->folder);
  QuoGalleryItem **items = (QuoGalleryItem **) gallery->pdata;

  /* The fixture has written the fourth. */
  g_assert_cmpuint (gallery->len, ==, 4);
  g_assert_cmpstr (items[0]->title, ==, "Three");
  g_assert_cmpstr (items[0]->name, ==, "a");
  g_assert_cmpstr (items[1]->name, ==, "a-prevented");
  g_assert_cmpstr (items[0]->card, ==, items[1]->card);
  g_assert_cmpstr (items[1]->card, !=, items[2]->card);
}

static void
search_ranks_the_right_scenario_first (Fixture *fixture, gconstpointer data)
{
  static const char *const cases[][2] = {
    { "stale read", "raft-stale-read" },
    { "split brain", "primary-backup-two-primaries" },
    { "Split-Brain", "primary-backup-two-primaries" },
    { "Merkle tree", "gossip-hash-tree" },
    { "hash tree", "gossip-hash-tree" },
    { "joint consensus", "raft-joint-consensus" },
    { "write skew", "two-phase-commit-write-skew" },
    { "long fork", "two-phase-commit-long-fork" },
    { "lost update", "two-phase-commit-lost-update" },
    { "2pc", "course/all-or-nothing" },
    { "raft", "raft-election" },
    { "leader election", "raft-election" },
    { "paxos", "paxos" },
    { "vector clock", "vector-clocks-abc" },
    { "gossip", "gossip-four-nodes" },
    { "crdt", "replicated-counter" },
    { "sequential consistency", "sequential-consistency" },
    { "hinted handoff", "quorum-sloppy" },
    { "fencing token", "incident-lock-held-twice-prevented" },
    { "CAP", "course/cap" },
    { "do two servers behave like one", "course/stale-read" },
    { "raft-split-vote", "raft-split-vote" },
    { "sequence diagram", "start/two-phase-commit" },
    { "raft state transitions", "start/raft" },
    { "vector clock timeline", "start/vector-clocks" },
    { "gossip spread", "start/gossip" },
    { "merkle raft", NULL },
    { "?!", NULL },
  };
  QuoGallery *gallery = show_gallery (fixture);

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GPtrArray) hits = quo_gallery_search (gallery, cases[i][0], FALSE);
      const char *best = hits->len > 0 ? ((QuoGalleryItem *) hits->pdata[0])->name : NULL;

      if (g_strcmp0 (best, cases[i][1]) != 0)
        {
          g_test_message ("“%s” finds %s first", cases[i][0], best != NULL ? best : "nothing");
          g_test_fail ();
        }
    }
}

static void
search_finds_other_names (Fixture *fixture, gconstpointer data)
{
  static const char *const cases[][3] = {
    /* A query, a match, and an unrelated scenario. */
    { "stale read", "quorum-stale-read", "gossip-hash-tree" },
    { "split brain", "raft-stale-read", "causal-store-conflict" },
    { "eventual consistency", "gossip-64", "raft-election" },
    { "dynamo", "quorum-sloppy", "saga" },
  };
  QuoGallery *gallery = show_gallery (fixture);

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GPtrArray) hits = quo_gallery_search (gallery, cases[i][0], FALSE);

      g_assert_true (g_ptr_array_find (hits, quo_gallery_find (gallery, cases[i][1]), NULL));
      g_assert_false (g_ptr_array_find (hits, quo_gallery_find (gallery, cases[i][2]), NULL));
    }
}

/* Each query must find a scenario among the first eight, or a page. */
static void
search_finds_the_topics_of_a_textbook (Fixture *fixture, gconstpointer data)
{
  static const char *const cases[][2] = {
    { "Consistency Patterns", "course/causal" },
    { "Consistency Spectrum", "course/one-server" },
    { "Strong Consistency", "course/one-server" },
    { "Definition", "course/one-server" },
    { "Characteristics", "course/one-server" },
    { "Implementation Patterns", "course/all-or-nothing" },
    { "Two-Phase Commit (2PC)", "course/all-or-nothing" },
    { "Raft Consensus Algorithm", "course/election" },
    { "Use Cases for Strong Consistency", "course/last-ticket" },
    { "Eventual Consistency", "course/eventual" },
    { "Vector Clocks", "vector-clocks-abc" },
    { "Gossip Protocol", "gossip-four-nodes" },
    { "Conflict Resolution Strategies", "course/keep-both" },
    { "Last Writer Wins (LWW)", "course/last-writer-wins" },
    { "Multi-Value Register", "start/multi-value-register" },
    { "Causal Consistency", "course/causal" },
    { "Implementation", "course/all-or-nothing" },
    { "Consistency Patterns Comparison", "What Consistency Costs" },
    { "Consistency Spectrum", "What Consistency Costs" },
    { "Performance Characteristics", "What Consistency Costs" },
    { "Trade-offs Matrix", "What Consistency Costs" },
    { "Implementation Guidelines", "Help Me Choose" },
    { "Choosing Consistency Patterns", "Help Me Choose" },
    { "E-commerce Platform Example", "strategies/e-commerce" },
    { "Monitoring Consistency", "practice-monitor" },
    { "Consistency Lag Metrics", "course/replication-lag" },
    { "Best Practices", "practice-money" },
    { "Design for Your Use Case", "Help Me Choose" },
    { "Implement Graceful Degradation", "course/degrade" },
    { "Monitor and Alert", "practice-monitor" },
    { "Bank transfer", "practice-money" },
    { "Financial transactions", "strategies/bank" },
    { "Inventory management", "course/last-ticket" },
    { "Authentication", "strategies/sign-in-and-settings" },
    { "Configuration management", "strategies/sign-in-and-settings" },
    { "feature flags", "strategies/sign-in-and-settings" },
    { "DNS", "best-effort-time-to-live" },
    { "CDN", "best-effort-origin-down" },
    { "gaming", "best-effort-newest-wins" },
    { "social media", "practice-feed" },
    { "Real-time collaboration", "practice-editing" },
  };
  QuoGallery *gallery = show_gallery (fixture);
  GtkWidget *start = GTK_WIDGET (quo_window_start_page (fixture->window));
  GtkWidget *entry = find_widget (start, GTK_TYPE_SEARCH_ENTRY);

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      const QuoGalleryItem *item = quo_gallery_find (gallery, cases[i][1]);
      g_autoptr (GPtrArray) hits = quo_gallery_search (gallery, cases[i][0], FALSE);
      guint rank = G_MAXUINT;

      g_test_message ("%s", cases[i][0]);
      if (item != NULL)
        {
          g_ptr_array_find (hits, item, &rank);
          g_assert_cmpuint (rank, <, 8);
          continue;
        }
      gtk_editable_set_text (GTK_EDITABLE (entry), cases[i][0]);
      g_signal_emit_by_name (entry, "search-changed");
      g_assert_true (shows (find_widget (start, QUO_TYPE_CARD_LIST), cases[i][1]));
      g_assert_false (shows (start, "No scenario"));
    }
  gtk_editable_set_text (GTK_EDITABLE (entry), "consistency spectrum");
  g_signal_emit_by_name (entry, "activate");
  wait_until (shows (fixture->window, "Partition duration"));
}

static void
every_lesson_is_narrated_within_its_run (Fixture *fixture, gconstpointer data)
{
  QuoCourse *course = quo_open_course_get_bundled (NULL)->course;

  for (guint i = 0; i < quo_course_n_entries (course); i++)
    {
      g_autoptr (GFile) file = quo_bundled_file (quo_course_entry (course, i)->name);
      g_autoptr (QuoScenario) scenario = quo_load_scenario (g_file_peek_path (file), NULL);

      g_assert_nonnull (scenario);

      guint n_steps = quo_scenario_n_story (scenario);

      g_assert_cmpuint (n_steps, >=, quo_scenario_task (scenario) != NULL ? 1 : 2);
      /* Otherwise the lesson could not be completed. */
      g_assert_cmpint (quo_scenario_story (scenario, n_steps - 1)->at, <=,
                       quo_scenario_until (scenario));
    }
}

static void
only_visible_thumbnails_are_drawn (Fixture *fixture, gconstpointer data)
{
  GtkWidget *start = GTK_WIDGET (quo_window_start_page (fixture->window));

  show_gallery (fixture);

  QuoCardList *cards = QUO_CARD_LIST (find_widget (start, QUO_TYPE_CARD_LIST));
  GtkWidget *entry = find_widget (start, GTK_TYPE_SEARCH_ENTRY);

  wait_until_idle (fixture->window);
  g_assert_false (quo_card_list_is_drawing (cards));
  g_assert_cmpuint (quo_card_list_n_thumbnails (cards), ==, 0);

  gtk_editable_set_text (GTK_EDITABLE (entry), "write");
  wait_until (quo_card_list_n_thumbnails (cards) > 0 && !quo_card_list_is_drawing (cards));

  guint n_drawn = quo_card_list_n_thumbnails (cards);

  /* There are 40 matches, and a row of at most four cards is more than 150 px high. */
  g_assert_cmpuint (n_drawn, >=, 3);
  g_assert_cmpuint (n_drawn, <=, 4 * ((guint64) gtk_widget_get_height (start) / 150 + 1));

  do_action (fixture, "win.back");
  show_gallery (fixture);
  g_assert_cmpuint (quo_card_list_n_thumbnails (cards), ==, n_drawn);
}

/* Counts the cards that lie entirely within @list. */
static guint
count_whole_cards (GtkWidget *root, GtkWidget *list)
{
  graphene_rect_t box, bounds;
  guint n = 0;

  if (gtk_widget_has_css_class (root, "card"))
    return gtk_widget_get_height (root) > 0 && gtk_widget_compute_bounds (root, list, &box)
           && gtk_widget_compute_bounds (list, list, &bounds)
           && graphene_rect_contains_rect (&bounds, &box);
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    n += count_whole_cards (child, list);
  return n;
}

static void
a_laptop_shows_nine_scenarios (Fixture *fixture, gconstpointer data)
{
  GtkWidget *start = GTK_WIDGET (quo_window_start_page (fixture->window));

  gtk_window_set_default_size (GTK_WINDOW (fixture->window), 1366, 768);
  wait_for_size (fixture);
  show_gallery (fixture);

  GtkWidget *list = find_widget (start, QUO_TYPE_CARD_LIST);

  gtk_editable_set_text (GTK_EDITABLE (find_widget (start, GTK_TYPE_SEARCH_ENTRY)), "raft");
  wait_until (count_whole_cards (list, list) > 0);
  wait_until_idle (fixture->window);
  g_assert_cmpuint (count_whole_cards (list, list), >=, 9);
}

static void
search_falls_back_to_some_of_the_words (Fixture *fixture, gconstpointer data)
{
  GtkWidget *start = GTK_WIDGET (quo_window_start_page (fixture->window));
  QuoGallery *gallery = show_gallery (fixture);

  gtk_editable_set_text (GTK_EDITABLE (find_widget (start, GTK_TYPE_SEARCH_ENTRY)), "merkle xyzzy");
  wait_until (shows (start, "These match some of them"));
  g_assert_true (shows (start, quo_gallery_find (gallery, "gossip-hash-tree")->title));
}

static void
sections_are_one_tab_stop (Fixture *fixture, gconstpointer data)
{
  GtkWidget *window = GTK_WIDGET (fixture->window);

  show_gallery (fixture);
  settle ();
  /* The recent files follow the sections. */
  gtk_widget_set_visible (gtk_widget_get_next_sibling (gtk_widget_get_parent (
                            find_widget (GTK_WIDGET (quo_window_start_page (fixture->window)),
                                         GTK_TYPE_LIST_BOX))),
                          FALSE);
  quo_start_page_search (quo_window_start_page (fixture->window));
  for (guint is_back = FALSE; is_back <= TRUE; is_back++)
    {
      GtkDirectionType direction = is_back ? GTK_DIR_TAB_BACKWARD : GTK_DIR_TAB_FORWARD;

      g_signal_emit_by_name (window, "move-focus", direction);

      GtkWidget *row = gtk_window_get_focus (GTK_WINDOW (window));

      g_assert_true (GTK_IS_LIST_BOX_ROW (row));
      g_assert_cmpint (gtk_list_box_row_get_index (GTK_LIST_BOX_ROW (row)), ==, 0);
      g_signal_emit_by_name (window, "move-focus", direction);
      g_assert_nonnull (
        gtk_widget_get_ancestor (gtk_window_get_focus (GTK_WINDOW (window)),
                                 is_back ? GTK_TYPE_SEARCH_ENTRY : QUO_TYPE_STARTERS_PAGE));
      g_assert_true (gtk_list_box_row_is_selected (GTK_LIST_BOX_ROW (row)));
    }
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "index-lists-every-scenario", index_lists_every_scenario },
    { "unreadable-files-are-skipped-and-fixes-follow-incidents",
      unreadable_files_are_skipped_and_fixes_follow_incidents },
    { "search-ranks-the-right-scenario-first", search_ranks_the_right_scenario_first },
    { "search-finds-other-names", search_finds_other_names },
    { "search-finds-the-topics-of-a-textbook", search_finds_the_topics_of_a_textbook, AS_USER },
    { "every-lesson-is-narrated-within-its-run", every_lesson_is_narrated_within_its_run },
    { "search-falls-back-to-some-of-the-words", search_falls_back_to_some_of_the_words },
    { "sections-are-one-tab-stop", sections_are_one_tab_stop },
    { "a-laptop-shows-nine-scenarios", a_laptop_shows_nine_scenarios },
    { "only-visible-thumbnails-are-drawn", only_visible_thumbnails_are_drawn, FULL_ONLY },
  };

  return run_claims (argc, argv, "/ui/window/gallery/", claims, G_N_ELEMENTS (claims));
}
