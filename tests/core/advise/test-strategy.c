/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "advise/strategy.h"
#include "input/loader.h"
#include "common/scenario-fixture.h"

#include <string.h>

#define HEAD "{ \"quorate-strategy\": 1, \"title\": \"T\",\n  \"data\": [\n"

static QuoStrategy *
load (const char *name)
{
  g_autofree char *file = g_strconcat (name, QUO_STRATEGY_SUFFIX, NULL);
  g_autofree char *path = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "strategies",
                                            file, NULL);
  g_autoptr (GError) error = NULL;
  QuoStrategy *self = quo_load_strategy (path, &error);

  g_assert_no_error (error);

  return self;
}

static void
shipped_ones_are_written_as_they_are_read (void)
{
  static const char * const names[] = {
    "e-commerce", "bank", "chat", "sensors", "sign-in-and-settings"
  };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autoptr (QuoStrategy) self = load (names[i]);
      g_autofree char *text = quo_strategy_to_json (self);
      g_autofree char *file = g_strconcat (names[i], QUO_STRATEGY_SUFFIX, NULL);
      g_autofree char *path = g_build_filename (g_getenv ("QUORATE_DATA_DIR"),
                                                "strategies", file, NULL);
      g_autofree char *expected = NULL;

      g_assert_true (g_file_get_contents (path, &expected, NULL, NULL));
      g_assert_cmpstr (text, ==, expected);
      for (guint k = 0; k < quo_strategy_n_kinds (self); k++)
        g_assert_true (quo_strategy_kind (self, k)->is_decided);
    }
}

static void
data_is_looked_up_by_name (void)
{
  g_autoptr (QuoStrategy) self = load ("e-commerce");
  int nth = quo_strategy_look_up (self, "Activity feed");

  g_assert_cmpint (quo_strategy_look_up (self, "Coupons"), ==, -1);
  g_assert_cmpint (nth, >=, 0);
  g_assert_true (quo_strategy_kind (self, (guint) nth)->is_decided);
  g_assert_cmpint (quo_strategy_kind (self, (guint) nth)->end, ==, QUO_END_EVENTUAL);
}

static void
mistakes_are_told_with_their_place (void)
{
  static const struct
  {
    const char *data, *message;
  } cases[] = {
    { "{ \"name\": \"a\", \"needs\": [\"fresch\"] }",
      "s:3:26: /data/0/needs/0: unknown answer “fresch”" },
    { "{ \"name\": \"a\", \"needs\": [\"fresh\", \"may-be-old\"] }",
      "s:3:35: /data/0/needs/1: “fresh” and “may-be-old” answer the same question" },
    { "{ \"name\": \"a\", \"needs\": [\"fresh\", \"one-by-one\"], \"model\": \"eventual\" }",
      "/data/0/model: the requirements imply the model “linearizable”, not “eventual”" },
    { "{ \"name\": \"a\", \"model\": \"eventuel\" }", "did you mean “eventual”?" },
    { "{ \"name\": \"a\" }, { \"name\": \"a\" }", "/data/1/name: duplicate name “a”" },
    { "{ \"name\": \"a\", \"aliases\": [\"b\", 1] }", "s:3:33: /data/0/aliases/1: " },
    { "{ \"nam\": \"a\" }", "s:3:3: /data/0/nam: unknown key “nam”" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = g_strconcat (HEAD, cases[i].data, " ] }", NULL);
      g_autoptr (GError) error = NULL;

      g_assert_null (quo_strategy_new_from_data ("s", text, strlen (text), &error));
      g_assert_error (error, QUO_ADVISE_ERROR, QUO_ADVISE_ERROR_INPUT);
      g_test_message ("%s", error->message);
      g_assert_nonnull (strstr (error->message, cases[i].message));
    }
}

static void
an_edit_leaves_the_old_one_as_it_was (void)
{
  g_autoptr (QuoStrategy) self = load ("chat");
  g_autofree char *before = quo_strategy_to_json (self);
  g_autofree char *after = NULL;
  g_autoptr (QuoStrategy) more = NULL;
  g_autoptr (QuoStrategy) less = NULL;
  QuoAnswers answers;

  quo_answers_for_end (&answers, QUO_END_SEQUENTIAL);
  more = quo_strategy_with_kind (self, 1, "Rooms", NULL, &answers);
  g_assert_cmpstr (quo_strategy_kind (more, 1)->name, ==, "Rooms");
  g_assert_cmpint (quo_strategy_kind (more, 1)->end, ==, QUO_END_SEQUENTIAL);
  g_assert_cmpuint (quo_strategy_n_kinds (more), ==, quo_strategy_n_kinds (self));
  after = quo_strategy_to_json (self);
  g_assert_cmpstr (after, ==, before);

  less = quo_strategy_without_kind (more, 1);
  g_assert_cmpuint (quo_strategy_n_kinds (less), ==, quo_strategy_n_kinds (self) - 1);
}

/* One for all, and another one for what has its own. */
static void
data_is_kept_where_the_strategy_says (void)
{
  g_autofree char *path = data_path ("advise/databases.json");
  g_autoptr (QuoDatabases) databases = quo_databases_new_from_file (path, NULL);
  g_autoptr (QuoStrategy) plain = load ("chat");
  g_autoptr (QuoStrategy) one = quo_strategy_with_database (plain, -1, "mongodb");
  g_autoptr (QuoStrategy) both = quo_strategy_with_database (one, 1, "etcd");
  g_autoptr (QuoStrategy) renamed = NULL;
  g_autoptr (QuoStrategy) read = NULL;
  g_autoptr (QuoStrategy) wrong = quo_strategy_with_database (one, 1, "mongo");
  g_autofree char *text = NULL;
  g_autoptr (GError) error = NULL;
  const QuoDataKind *kind = quo_strategy_kind (both, 1);

  g_assert_null (quo_strategy_find_database (plain, quo_strategy_kind (plain, 0),
                                             databases, &error));
  g_assert_no_error (error);
  renamed = quo_strategy_with_kind (both, 1, "Other", kind->why, &kind->answers);
  text = quo_strategy_to_json (renamed);
  read = quo_strategy_new_from_data ("s", text, strlen (text), &error);
  g_assert_no_error (error);
  g_assert_true (quo_strategy_equal (read, renamed));
  g_assert_false (quo_strategy_equal (read, both));
  g_assert_cmpstr (quo_strategy_find_database (read, quo_strategy_kind (read, 0),
                                               databases, NULL)->id, ==, "mongodb");
  g_assert_cmpstr (quo_strategy_find_database (read, quo_strategy_kind (read, 1),
                                               databases, NULL)->id, ==, "etcd");
  g_assert_null (quo_strategy_find_database (wrong, quo_strategy_kind (wrong, 1),
                                             databases, &error));
  g_assert_error (error, QUO_ADVISE_ERROR, QUO_ADVISE_ERROR_INPUT);
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/advise/strategy/shipped-ones-are-written-as-they-are-read",
                   shipped_ones_are_written_as_they_are_read);
  g_test_add_func ("/core/advise/strategy/data-is-looked-up-by-name", data_is_looked_up_by_name);
  g_test_add_func ("/core/advise/strategy/mistakes-are-told-with-their-place",
                   mistakes_are_told_with_their_place);
  g_test_add_func ("/core/advise/strategy/an-edit-leaves-the-old-one-as-it-was",
                   an_edit_leaves_the_old_one_as_it_was);
  g_test_add_func ("/core/advise/strategy/data-is-kept-where-the-strategy-says",
                   data_is_kept_where_the_strategy_says);

  return g_test_run ();
}
