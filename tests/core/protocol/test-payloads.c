/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The order of a payload's members does not affect what a trace says about a message. */

#include "protocol/protocol.h"
#include "sim/sim.h"
#include "trace/text/describe.h"

typedef struct QUO_PAYLOAD
{
  gint64 number;
  gint64 origin;
} Ping;

typedef struct QUO_PAYLOAD
{
  gint64 origin;
  gint64 number;
} SwappedPing;

static const char *const sources[] = { "nobody", NULL };

/* Both protocols have the same source text, except for the struct. */
#define DEFINE_PROTOCOL(name, Type)                                                               \
  static const QuoMessageSpec name##_message = {                                                  \
    .id = "Ping",                                                                                 \
    .label = "Ping {number} from {origin}",                                                       \
    .summary = "A probe",                                                                         \
    .fields = { QUO_MEMBER (Type, number, "number", QUO_TYPE_INT),                                \
                QUO_MEMBER (Type, origin, "origin", QUO_TYPE_NODE) },                             \
    .row = { QUO_MEMBER (Type, number, "number", QUO_TYPE_INT),                                   \
             QUO_MEMBER (Type, origin, "origin", QUO_TYPE_NODE) },                                \
  };                                                                                              \
                                                                                                  \
  static void name##_start (QuoNode *node, G_GNUC_UNUSED gpointer state)                          \
  {                                                                                               \
    const Type ping = { .number = 1, .origin = 0 };                                               \
    const Type row = { .number = 7, .origin = 1 };                                                \
                                                                                                  \
    if (quo_node_index (node) == 0)                                                               \
      quo_node_send_rows (node, 1, 0, &ping, &row, 1);                                            \
  }                                                                                               \
                                                                                                  \
  static void name##_receive (G_GNUC_UNUSED QuoNode *node, G_GNUC_UNUSED gpointer state,          \
                              const QuoMessage *message)                                          \
  {                                                                                               \
    received = quo_message_as (message, Type)->number + quo_message_rows (message, Type)->number; \
  }                                                                                               \
                                                                                                  \
  static const Variant name = { &name##_message, name##_start, name##_receive }

typedef struct
{
  const QuoMessageSpec *message;
  void (*start) (QuoNode *node, gpointer state);
  void (*receive) (QuoNode *node, gpointer state, const QuoMessage *message);
} Variant;

static gint64 received;

DEFINE_PROTOCOL (plain, Ping);
DEFINE_PROTOCOL (swapped, SwappedPing);

static QuoDeclaration
declare (const QuoMessageSpec *messages)
{
  return (QuoDeclaration){ .id = "pings",
                           .title = "Pings",
                           .summary = "Sends one probe",
                           .family = "strong",
                           .sources = sources,
                           .messages = messages };
}

static void
test_labels (gconstpointer data)
{
  const Variant *variant = data;
  const QuoMessageSpec messages[] = { *variant->message, { NULL } };
  const QuoDeclaration declaration = declare (messages);
  const QuoBehaviour behaviour
    = { .state_size = 8, .start = variant->start, .receive = variant->receive };
  g_autofree char *mistake = quo_declaration_mistake (&declaration);
  g_autoptr (QuoSimConfig) config = quo_sim_config_new (&declaration, &behaviour, 2);
  g_autoptr (QuoSim) sim = quo_sim_new (config);
  g_autoptr (GString) labels = g_string_new (NULL);

  g_assert_null (mistake);
  received = 0;
  quo_sim_run (sim, QUO_SECOND, 0, NULL);
  for (guint32 i = 0; i < quo_trace_length (quo_sim_trace (sim)); i++)
    {
      QuoEvent event;

      quo_trace_read (quo_sim_trace (sim), i, &event);
      if (event.kind == QUO_EVENT_SEND)
        quo_describe_message (quo_sim_trace (sim), &event, labels);
    }
  g_assert_cmpstr (labels->str, ==, "Ping 1 from n1");
  g_assert_cmpint (received, ==, 8);
  g_assert_cmpstr (messages[0].row[0].id, ==, variant == &plain ? "number" : "origin");
}

static void
test_mismatch (void)
{
  static const struct
  {
    QuoMessageSpec message;
    const char *mistake;
  } cases[] = {
    { { .fields = { { "number", QUO_TYPE_INT } } },
      "Ping: \"number\" is not declared with QUO_MEMBER ()" },
    { { .row = { { "number", QUO_TYPE_INT } } },
      "Ping: \"number\" is not declared with QUO_MEMBER ()" },
    { { .fields = { QUO_MEMBER (Ping, number, "number", QUO_TYPE_INT) } },
      "Ping: a member of Ping is not declared" },
    { { .row = { QUO_MEMBER (Ping, origin, "origin", QUO_TYPE_NODE) } },
      "Ping: a member of Ping is not declared" },
    { { .fields = { QUO_MEMBER (Ping, number, "number", QUO_TYPE_INT),
                    QUO_MEMBER (SwappedPing, number, "origin", QUO_TYPE_NODE) } },
      "Ping: \"origin\" is a member of SwappedPing, not of Ping" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      QuoMessageSpec messages[] = { cases[i].message, { NULL } };
      const QuoDeclaration declaration = declare (messages);

      messages[0].id = "Ping";
      messages[0].summary = "A probe";

      g_autofree char *mistake = quo_declaration_mistake (&declaration);

      g_assert_cmpstr (mistake, ==, cases[i].mistake);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_data_func ("/core/protocol/payloads/label-names-the-members", &plain, test_labels);
  g_test_add_data_func ("/core/protocol/payloads/reordering-keeps-the-label", &swapped,
                        test_labels);
  g_test_add_func ("/core/protocol/payloads/mismatched-table-is-refused", test_mismatch);

  return g_test_run ();
}
