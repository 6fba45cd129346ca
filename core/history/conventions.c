/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "history/conventions.h"

#include "base/gettext.h"

static const QuoConventionSpec specs[QUO_N_CONVENTIONS] = {
  { "workload", N_ ("Workload"), N_ ("Histories: data type of every key (default: detected)"),
    "register|set|counter|list|text|queue|lock|unordered-queue|bank|kafka" },
  { "independent-keys", N_ ("Independent keys"),
    N_ ("Histories: whether values are [key value] pairs (default: detected)"), "no|yes" },
  { "nil-reads", N_ ("Nil reads"),
    N_ ("Histories: what a nil result of a register read means (default: “empty” for text logs "
        "and timed records, otherwise “unknown”)"),
    "unknown|empty" },
  { "failed-cas", N_ ("Failed compare-and-set"),
    N_ ("Histories: what it means if a compare-and-set fails without an error (default: “mismatch” "
        "for text logs, otherwise “ignored”)"),
    "ignored|mismatch" },
  { "lock-owners", N_ ("Lock owners"),
    N_ ("Histories: whether a lock can be released only by its holder (default: no)"), "no|yes" },
  { "negative-balances", N_ ("Negative balances"),
    N_ ("Histories: whether bank accounts may be overdrawn (default: no)"), "no|yes" },
  { "repeated-elements", N_ ("Repeated elements"),
    N_ ("Histories: what it is if a read of a set lists an element twice (default: warning)"),
    "warning|violation" },
};

/* The names of workloads in Jepsen, Maelstrom and elle-cli. */
static const struct
{
  const char *name;
  QuoWorkload workload;
} aliases[] = {
  { "cas-register", QUO_WORKLOAD_REGISTER }, { "rw-register", QUO_WORKLOAD_REGISTER },
  { "lin-kv", QUO_WORKLOAD_REGISTER },       { "long-fork", QUO_WORKLOAD_REGISTER },
  { "set-full", QUO_WORKLOAD_SET },          { "g-set", QUO_WORKLOAD_SET },
  { "g-counter", QUO_WORKLOAD_COUNTER },     { "pn-counter", QUO_WORKLOAD_COUNTER },
  { "list-append", QUO_WORKLOAD_LIST },      { "mutex", QUO_WORKLOAD_LOCK },
  { "broadcast", QUO_WORKLOAD_SET },         { "unique-ids", QUO_WORKLOAD_REGISTER },
};

/**
 * quo_convention_spec:
 * @convention: a convention
 *
 * Returns: (transfer none): its names and choices
 */
const QuoConventionSpec *
quo_convention_spec (QuoConvention convention)
{
  g_return_val_if_fail ((guint) convention < QUO_N_CONVENTIONS, NULL);

  return &specs[convention];
}

/**
 * quo_convention_parse:
 * @convention: a convention
 * @text: the name of one of its choices
 *
 * Returns: the number of the choice, from 1; 0 if it has no such choice
 */
guint
quo_convention_parse (QuoConvention convention, const char *text)
{
  g_auto (GStrv) choices = g_strsplit (quo_convention_spec (convention)->choices, "|", -1);

  for (guint i = 0; choices[i] != NULL; i++)
    if (g_str_equal (choices[i], text))
      return i + 1;
  for (guint i = 0; convention == QUO_CONVENTION_WORKLOAD && i < G_N_ELEMENTS (aliases); i++)
    if (g_str_equal (aliases[i].name, text))
      return aliases[i].workload;

  return 0;
}
