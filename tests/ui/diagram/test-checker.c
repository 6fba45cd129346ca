/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "../../core/check/registers.h"
#include "diagram/views/checker/board.h"
#include "fixture.h"
#include "history/classroom/classroom.h"

#include <math.h>
#include <string.h>

static QuoMetrics *metrics;

typedef struct
{
  QuoHistory *history;
  QuoModel model;
  QuoBoard *board;
} Game;

static void
game_clear (Game *game)
{
  g_clear_pointer (&game->board, quo_board_free);
  g_clear_pointer (&game->history, quo_history_unref);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Game, game_clear)

/* A board in the smallest pane. Its model alternates with @round. */
static Game
game_new (guint round, guint n, guint n_clients)
{
  for (;;)
    {
      g_autoptr (QuoHistory) history = random_registers (n, n_clients, 1 + round % 3);
      g_autoptr (QuoRun) run = quo_run_new_from_history (history, "test");
      QuoModel model = round % 2 == 0 ? QUO_MODEL_LINEARIZABLE : QUO_MODEL_SEQUENTIAL;
      QuoBoard *board = quo_board_new (run, model, metrics, NULL);

      if (board == NULL)
        continue;
      quo_board_resize (board, 1024, 330);
      return (Game){ g_steal_pointer (&history), model, board };
    }
}

static double
x_at (const Game *game, guint at)
{
  return quo_board_point (game->board, quo_board_order (game->board)->operations[at]).x;
}

/* The model allows the order, and the picture shows it without a tie. */
static void
assert_sound (const Game *game)
{
  const QuoOperationOrder *order = quo_board_order (game->board);

  g_assert_true (keeps_constraints (game->history, game->model, order));
  for (guint at = 1; at < order->n; at++)
    g_assert_cmpfloat (x_at (game, at) - x_at (game, at - 1), >=, 2.99);
}

static QuoOperationOrder
random_allowed_order (const Game *game)
{
  QuoOperationOrder order = *quo_board_order (game->board);

  for (guint i = 0; i < 400; i++)
    {
      QuoOperationOrder tried = order;

      quo_order_move (&tried, order.operations[g_test_rand_int_range (0, (int) order.n)],
                      (guint) g_test_rand_int_range (0, (int) order.n));
      if (keeps_constraints (game->history, game->model, &tried))
        order = tried;
    }
  return order;
}

static void
drag_to (const Game *game, guint32 operation, double x)
{
  QuoPoint point = quo_board_point (game->board, operation);

  g_assert_cmpuint (quo_board_pick (game->board, roundf (point.x), roundf (point.y)), ==,
                    operation);
  quo_board_select (game->board, operation);
  quo_board_drag (game->board, round (x));
  quo_board_drop (game->board);
  assert_sound (game);
}

/* Moves a point as far left as it goes while it stays after @previous. */
static void
put_after (const Game *game, guint32 operation, guint32 previous, gboolean has_pointer)
{
  const QuoOperationOrder *order = quo_board_order (game->board);
  gboolean is_first = previous == QUO_NO_OPERATION;

  if (has_pointer)
    {
      drag_to (game, operation, is_first ? 0 : quo_board_point (game->board, previous).x + 2);
      return;
    }
  quo_board_select (game->board, operation);
  for (guint n = 0; quo_board_step (game->board, -1); n++)
    g_assert_cmpuint (n, <, 100);
  for (guint n = 0;
       !is_first && quo_order_find (order, operation) < quo_order_find (order, previous)
       && quo_board_step (game->board, 1);
       n++)
    g_assert_cmpuint (n, <, 100);
  assert_sound (game);
}

static void
every_allowed_order_is_reachable (gconstpointer has_pointer)
{
  for (guint round = 0; round < 300; round++)
    {
      g_auto (Game) game = game_new (round, 2 + round % 15, 1 + round / 2 % 8);
      const QuoOperationOrder *order = quo_board_order (game.board);

      for (guint nth = 0; nth < 4; nth++)
        {
          QuoOperationOrder goal = random_allowed_order (&game);

          for (guint pass = 0; memcmp (&goal, order, sizeof goal) != 0; pass++)
            {
              g_assert_cmpuint (pass, <, 16);
              for (guint at = 0; at < goal.n; at++)
                put_after (&game, goal.operations[at],
                           at > 0 ? goal.operations[at - 1] : QUO_NO_OPERATION,
                           has_pointer != NULL);
            }
          quo_board_resize (game.board, nth % 2 == 0 ? 1366 : 1024, 400);
          g_assert_cmpmem (&goal, sizeof goal, order, sizeof goal);
          assert_sound (&game);
        }
    }
}

static void
hints_lead_to_an_order_or_the_claim_is_proved (void)
{
  guint n_solved = 0, n_refuted = 0;

  for (guint round = 0; round < 1000; round++)
    {
      g_auto (Game) game = game_new (round, 3 + round % 14, 2 + round % 7);
      const QuoOperationOrder *order = quo_board_order (game.board);
      g_autoptr (QuoScene) scene = quo_scene_new (metrics);
      g_autofree char *claim = quo_board_claim_none (game.board);
      gboolean is_refuted = quo_board_state (game.board) == QUO_BOARD_REFUTED;

      g_assert_cmpint (g_str_has_prefix (claim, "No order fits. "), ==, is_refuted);
      for (guint i = 0; i < 5; i++)
        drag_to (&game, order->operations[i % order->n], g_test_rand_double_range (-50, 1100));
      for (guint i = 0; i <= 2 * order->n; i++)
        g_free (quo_board_hint (game.board));
      assert_sound (&game);
      g_free (quo_board_check (game.board));
      g_assert_cmpint (explains_results (game.history, order), !=, is_refuted);
      g_assert_cmpint (quo_board_state (game.board), ==,
                       is_refuted ? QUO_BOARD_REFUTED : QUO_BOARD_SOLVED);
      g_free (quo_board_reveal (game.board));
      assert_sound (&game);
      g_assert_cmpint (explains_results (game.history, order), !=, is_refuted);
      quo_board_draw (game.board, scene);
      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        {
          QuoBox box = quo_scene_get_bounds (scene, i);

          if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_RECTANGLE)
            g_assert_true (box.x >= 0 && box.x + box.width <= 1024 && box.y + box.height <= 330);
        }
      *(is_refuted ? &n_refuted : &n_solved) += 1;
    }
  g_assert_cmpuint (MIN (n_solved, n_refuted), >, 50);
}

/* Read from left to right, the usual picture of the first exercise is its solution, and so are the
 * columns of the second and the starts of the third. */
static void
an_exercise_does_not_open_solved (void)
{
  static const char *const exercises[] = {
    "all are 5\nP1: R(k)2 W(l)3\nP2: R(k)5 R(l)3 R(k)1\nP3: R(l)5 W(k)2\nP4: R(l)3 W(k)1",
    "P1: W(k)1 W(l)1\nP2: R(k)1 R(l)1",
    "P1: |---Wk1---|\nP2:    |---Rk1---|",
  };

  for (guint i = 0; i < G_N_ELEMENTS (exercises); i++)
    {
      g_autoptr (GString) text = g_string_new (exercises[i]);
      g_auto (Game) game = { quo_classroom_read ("test", text, NULL, NULL) };
      g_autoptr (QuoRun) run = quo_run_new_from_history (game.history, "test");

      game.model
        = quo_history_is_untimed (game.history) ? QUO_MODEL_SEQUENTIAL : QUO_MODEL_LINEARIZABLE;
      game.board = quo_board_new (run, game.model, metrics, NULL);
      assert_sound (&game);
      g_assert_false (explains_results (game.history, quo_board_order (game.board)));
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  metrics = quo_metrics_new (NULL);
  g_test_add_data_func ("/ui/diagram/checker/every-allowed-order-is-reachable-by-pointer", "",
                        every_allowed_order_is_reachable);
  g_test_add_data_func ("/ui/diagram/checker/every-allowed-order-is-reachable-by-keys", NULL,
                        every_allowed_order_is_reachable);
  g_test_add_func ("/ui/diagram/checker/hints-lead-to-an-order-or-the-claim-is-proved",
                   hints_lead_to_an_order_or_the_claim_is_proved);
  g_test_add_func ("/ui/diagram/checker/an-exercise-does-not-open-solved",
                   an_exercise_does_not_open_solved);

  int status = g_test_run ();

  quo_metrics_unref (metrics);
  return status;
}
