/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "directory.h"
#include "relay.h"
#include "streams.h"

#define OTHER_USER 65533

/* Node 0 has called node 1 through the relay. */
typedef struct
{
  QuoExperimentRelay *relay;
  char *directory;
  char *front_path;
  char *target_path;
  QuoExperimentAddress front;
  int reservation;
  int identity; /* the node that an unknown caller turns out to be */
  int listener;
  int ends[2];
} Fixture;

static int
identify (gpointer data, QuoExperimentOwner owner)
{
  Fixture *f = data;

  return g_atomic_int_get (&f->identity);
}

static int
dial_target (gpointer data, guint node, QuoExperimentAddress target)
{
  return quo_experiment_dial (target, NO_DEADLINE, NULL);
}

/* The front is a TCP port if @uses_tcp is not NULL. */
static void
set_up (Fixture *f, gconstpointer uses_tcp)
{
  static const QuoExperimentRelayFuncs funcs = { identify, dial_target };
  g_autoptr (GError) error = NULL;
  QuoExperimentAddress target = { 0 };

  f->directory = quo_experiment_directory_create (&error);
  g_assert_no_error (error);
  target.path = f->target_path = g_build_filename (f->directory, "target", NULL);
  f->front.port = quo_experiment_reserve_port (&f->reservation, &error);
  if (uses_tcp == NULL)
    f->front.path = f->front_path = g_build_filename (f->directory, "front", NULL);
  f->listener = quo_experiment_listen (target, &error);
  f->relay = quo_experiment_relay_new (&funcs, f);
  quo_experiment_relay_listen (f->relay, f->front, QUO_EXPERIMENT_ANY_CALLER, 1, target, &error);
  g_assert_no_error (error);
  f->ends[0] = dial (f->front);
  f->ends[1] = accept_one (f->listener);
}

static void
tear_down (Fixture *f, gconstpointer data)
{
  quo_experiment_relay_free (f->relay);
  close (f->ends[0]);
  close (f->ends[1]);
  close (f->listener);
  close (f->reservation);
  quo_experiment_directory_remove (f->directory);
  g_free (f->directory);
  g_free (f->front_path);
  g_free (f->target_path);
}

/* Sends two bytes in turn from one end. The relay has then looked at the other end too. */
static void
assert_flows (Fixture *f, guint from)
{
  for (guint i = 0; i < 2; i++)
    {
      put (f->ends[from], '.');
      g_assert_cmpint (take (f->ends[1 - from]), ==, '.');
    }
}

static void
test_cut_follows_bytes (Fixture *f, gconstpointer data)
{
  for (guint from = 0; from < 2; from++)
    {
      guint to = 1 - from;

      quo_experiment_relay_set_cut (f->relay,
                                    QUO_EXPERIMENT_LINK (from, to) | QUO_EXPERIMENT_LINK (to, 2));
      put (f->ends[from], 'x');
      assert_flows (f, to);
      g_assert_false (is_readable (f->ends[to], 0));
      quo_experiment_relay_set_cut (f->relay, 0);
      g_assert_cmpint (take (f->ends[to]), ==, 'x');
    }
}

static void
test_cut_holds_end (Fixture *f, gconstpointer data)
{
  quo_experiment_relay_set_cut (f->relay, QUO_EXPERIMENT_LINK (0, 1));
  put (f->ends[0], 'x');
  shutdown (f->ends[0], SHUT_WR);
  assert_flows (f, 1);
  g_assert_false (is_readable (f->ends[1], 0));
  quo_experiment_relay_set_cut (f->relay, 0);
  g_assert_cmpint (take (f->ends[1]), ==, 'x');
  g_assert_cmpint (take (f->ends[1]), ==, -1);
}

static void
test_queue_is_bounded (Fixture *f, gconstpointer data)
{
  enum
  {
    PERIOD = 251
  };
  guchar bytes[PERIOD * 100];
  gsize n_sent = 0;
  gssize length;

  for (gsize i = 0; i < sizeof bytes; i++)
    bytes[i] = (guchar) (i % PERIOD);
  quo_experiment_relay_set_cut (f->relay, QUO_EXPERIMENT_LINK (0, 1));
  for (guint n_stalls = 0; n_stalls < 10;)
    {
      length = write (f->ends[0], bytes + n_sent % PERIOD, sizeof bytes - PERIOD);
      n_sent += (gsize) MAX (length, 0);
      n_stalls = length > 0 ? 0 : n_stalls + 1;
      g_assert_cmpuint (n_sent, <, (gsize) 4 * QUO_EXPERIMENT_RELAY_QUEUE_BYTES_MAX);
      assert_flows (f, 1);
    }
  g_assert_cmpuint (n_sent, >, QUO_EXPERIMENT_RELAY_QUEUE_BYTES_MAX / 2);

  quo_experiment_relay_set_cut (f->relay, 0);
  for (gsize n_received = 0; n_received < n_sent; n_received += (gsize) length)
    {
      guchar received[sizeof bytes - PERIOD];

      g_assert_true (is_readable (f->ends[1], -1));
      length = read (f->ends[1], received, sizeof received);
      g_assert_cmpint (length, >, 0);
      g_assert_cmpmem (received, length, bytes + n_received % PERIOD, length);
    }
}

static void
test_latency (Fixture *f, gconstpointer data)
{
  gint64 began = g_get_monotonic_time ();

  quo_experiment_relay_set_latency (f->relay, 0, 1, 100 * QUO_MILLISECOND);
  put (f->ends[0], 'a');
  assert_flows (f, 1);
  quo_experiment_relay_set_latency (f->relay, 0, 1, 0);
  put (f->ends[0], 'b');
  g_assert_cmpint (take (f->ends[1]), ==, 'a');
  g_assert_cmpint (g_get_monotonic_time () - began, >=, 100000);
  g_assert_cmpint (take (f->ends[1]), ==, 'b');

  /* A relay that slept for each chunk would block the other direction. */
  quo_experiment_relay_set_latency (f->relay, 1, 0, QUO_DAY);
  put (f->ends[1], 'c');
  assert_flows (f, 0);
  g_assert_false (is_readable (f->ends[0], 0));
}

static void
test_self_link (Fixture *f, gconstpointer data)
{
  int caller;
  int callee;

  g_atomic_int_set (&f->identity, 1);
  quo_experiment_relay_set_cut (f->relay, G_MAXUINT32);
  caller = dial (f->front);
  callee = accept_one (f->listener);
  put (caller, 'x');
  g_assert_cmpint (take (callee), ==, 'x');
  close (caller);
  close (callee);
}

static void
test_target_down (Fixture *f, gconstpointer data)
{
  int caller;

  unlink (f->target_path);
  caller = dial (f->front);
  g_assert_cmpint (take (caller), ==, -1);
  close (caller);
}

static void
test_unknown_caller (Fixture *f, gconstpointer data)
{
  int caller;

  g_atomic_int_set (&f->identity, -1);
  caller = dial (f->front);
  g_assert_cmpint (take (caller), ==, -1);
  g_assert_false (is_readable (f->listener, 0));
  close (caller);
}

static void
test_other_user (Fixture *f, gconstpointer data)
{
  int caller;

  if (seteuid (OTHER_USER) != 0)
    {
      g_test_skip ("Only root can act as another user");
      return;
    }
  /* The socket keeps the user that created it. */
  caller = socket (AF_INET, SOCK_STREAM, 0);
  g_assert_no_errno (seteuid (getuid ()));

  g_autoptr (GSocketAddress) address
    = g_inet_socket_address_new_from_string (QUO_EXPERIMENT_HOST, f->front.port);
  struct sockaddr native;

  g_assert_true (g_socket_address_to_native (address, &native, sizeof native, NULL));
  g_assert_no_errno (connect (caller, &native, sizeof native));
  g_assert_cmpint (take (caller), ==, -1);
  g_assert_false (is_readable (f->listener, 0));
  close (caller);
}

int
main (int argc, char **argv)
{
  static const struct
  {
    const char *name;
    void (*function) (Fixture *, gconstpointer);
    const char *uses_tcp;
  } cases[] = {
    { "cut-follows-the-bytes/unix", test_cut_follows_bytes },
    { "cut-follows-the-bytes/tcp", test_cut_follows_bytes, "tcp" },
    { "cut-holds-the-end-of-the-stream", test_cut_holds_end },
    { "queue-is-bounded-and-loses-nothing", test_queue_is_bounded },
    { "latency-keeps-order-and-delays-one-direction", test_latency },
    { "node-always-reaches-itself", test_self_link },
    { "caller-sees-that-the-target-is-down", test_target_down },
    { "unknown-caller-is-refused", test_unknown_caller, "tcp" },
    { "other-user-is-refused", test_other_user, "tcp" },
  };

  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path = g_strconcat ("/app/experiment/relay/", cases[i].name, NULL);

      g_test_add (path, Fixture, cases[i].uses_tcp, set_up, cases[i].function, tear_down);
    }
  return g_test_run ();
}
