/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plays "Be the Checker" on imported histories with the real pointer and keyboard. */

#include "pages.h"
#include "widget/checker.h"

#define CALL(process, f, value) "{:process " #process " :type :invoke :f :" #f " :value " #value "}"
#define END(process, type, f, value) \
  "{:process " #process " :type :" #type " :f :" #f " :value " #value "}"

static GtkWindow *
open_checker (Fixture *fixture, const char *edn)
{
  g_autofree char *text = g_strconcat ("{:quorate-history 1 :initial 0}", edn, NULL);
  g_autoptr (GFile) file = write_file (fixture, "history.edn", text);

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
  do_action (fixture, "win.be-the-checker");

  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if (l->data != fixture->window && find_widget (l->data, QUO_TYPE_CHECKER) != NULL)
      {
        hands_rest (l->data);
        return l->data;
      }
  return NULL;
}

static void
drag (GtkWindow *window, guint32 operation, double x)
{
  GtkWidget *checker = find_widget (GTK_WIDGET (window), QUO_TYPE_CHECKER);
  QuoPoint point = quo_board_point (quo_checker_board (QUO_CHECKER (checker)), operation);

  g_assert_cmpint (gtk_widget_get_width (checker), <=, 1366);
  hands_drag (checker, point.x, point.y, x, point.y + 10);
  hands_release (checker);
}

static void
press (GtkWindow *window, const char *label, const char *answer)
{
  hands_click (find_button (GTK_WIDGET (window), label));
  g_assert_true (shows (window, answer));
}

static void
a_stale_read_fits_only_outside_its_bar (Fixture *fixture, gconstpointer data)
{
  resize_window (fixture, 1024, 600);

  GtkWindow *window = open_checker (fixture, CALL (0, write, 1) END (0, ok, write, 1)
                                               CALL (1, read, nil) END (1, ok, read, 0));

  g_assert_nonnull (window);
  drag (window, 1, 5);
  g_assert_true (shows (window, "0 of 1 read fits"));
  press (window, "_Check", "does not fit: the value at its point is 1, not 0");
  press (window, "No _Order Fits", "No order fits.");
  press (window, "Sequential", "Points may leave their bars");
  press (window, "No _Order Fits", "found an order");
  drag (window, 1, 5);
  g_assert_true (shows (window, "1 of 1 read fits"));
  press (window, "_Check", "the history is sequentially consistent");
  drag (window, 1, 1000);
  g_assert_true (shows (window, "0 of 1 read fits"));
  g_assert_false (shows (window, "This order explains"));
  g_assert_true (shows (window, "Points may leave their bars"));
  gtk_window_destroy (window);
}

static void
keys_move_and_leave_out_points (Fixture *fixture, gconstpointer data)
{
  GtkWindow *window = open_checker (fixture, CALL (0, write, 1) END (0, info, write, 1)
                                               CALL (1, read, nil) END (1, ok, read, 0));

  hands_press (window, "Tab Delete");
  g_assert_true (shows (window, "1 of 1 read fits"));
  press (window, "Put _Back", "0 of 1 read fits");
  press (window, "_Hint", "In one order that fits");
  g_assert_true (shows (window, "1 of 1 read fits"));
  gtk_window_destroy (window);

  window = open_checker (fixture, CALL (0, write, 1) CALL (1, read, nil) END (0, ok, write, 1)
                                    END (1, ok, read, 0));
  hands_press (window, "Tab Right Return");
  g_assert_true (shows (window, "does not fit"));
  hands_press (window, "shift+Tab Right");
  g_assert_false (shows (window, "does not fit"));
  hands_press (window, "Return");
  g_assert_true (shows (window, "the history is linearizable"));
  gtk_window_destroy (window);
}

static void
an_unsuitable_history_gets_a_reason (Fixture *fixture, gconstpointer data)
{
  g_assert_null (open_checker (fixture, CALL (0, enqueue, 1) END (0, ok, enqueue, 1)));
  g_assert_true (shows (fixture->window, "is not a read, write, delete or compare-and-set"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-stale-read-fits-only-outside-its-bar", a_stale_read_fits_only_outside_its_bar },
    { "keys-move-and-leave-out-points", keys_move_and_leave_out_points },
    { "an-unsuitable-history-gets-a-reason", an_unsuitable_history_gets_a_reason },
  };

  if (!has_xdotool ())
    return 0;
  return run_claims (argc, argv, "/ui/window/checker/", claims, G_N_ELEMENTS (claims));
}
