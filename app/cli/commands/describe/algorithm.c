/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/commands/describe/algorithm.h"

#include "base/each.h"
#include "cli/output/json.h"
#include "contract/client-fallback-rules.h"
#include "run/algorithm/step.h"

static void
print_condition (const char *lead, const char *needs)
{
  g_autoptr (GString) text = g_string_new (needs);

  g_string_replace (text, " ", C_ ("between conditions", " and "), 0);
  g_string_replace (text, ";", C_ ("between conditions", ", or "), 0);
  /* Translators: a condition on options, such as “leases=true”. */
  quo_cli_item (lead, _ ("Only with %s"), text->str);
}

static void
print_notes (const QuoListingLine *line, guint number)
{
  g_autofree char *lead = g_strdup_printf ("     [%u] ", number);

  if (line->is_merged)
    g_print ("%s%s [%s]\n", lead, line->text, line->id);
  if (line->is_negated)
    /* Translators: the id of a rule, such as “votes-missing”. */
    quo_cli_item (lead, _ ("The id %s names the opposite answer"), line->id);
  if (line->needs != NULL)
    print_condition (lead, line->needs);
  if (line->source != NULL && line->names != NULL)
    quo_cli_item (lead, "%s (%s)", line->source, line->names);
  else if (line->source != NULL || line->names != NULL)
    quo_cli_item (lead, "%s", line->source != NULL ? line->source : line->names);
  quo_each (const QuoLineBug, bug, line->bugs)
    /* Translators: the id of an injectable bug, and the name of a rule. */
    quo_cli_item (lead, _ ("The bug %s switches off “%s”"), bug->id, bug->name);
}

static void
print_listing (const QuoListing *listing)
{
  g_autofree char *lines = quo_listing_to_text (listing, TRUE);
  guint number = 0;

  g_print ("\n%s\n%s", listing->title, lines);
  quo_each (const QuoListingLine, line, listing->lines)
    {
      /* A sub-test has no number of its own. */
      number = MAX (number, line->number);
      print_notes (line, number);
    }
}

void
quo_describe_algorithm (const QuoDeclaration *protocol)
{
  g_autoptr (GPtrArray) listings = quo_algorithm_listings (quo_algorithm_of (protocol), protocol);

  g_print ("%s (%s)\n", _ (protocol->title), protocol->id);
  if (listings->len == 0)
    g_print ("\n%s\n", _ ("This protocol has no listings for its nodes."));
  quo_each_pointer (const QuoListing, listing, listings)
    print_listing (listing);
  if (quo_fallback_algorithm_of (protocol) != NULL)
    g_print ("\n%s\n", _ ("“describe clients --algorithm” prints the rules of the clients."));
}

static void
add_line (JsonBuilder *json, const QuoListingLine *line)
{
  json_builder_begin_object (json);
  if (line->number > 0)
    quo_cli_json_int (json, "number", line->number);
  quo_cli_json_int (json, "depth", line->depth);
  quo_cli_json_text (json, "text", line->text);
  quo_cli_json_text (json, "source", line->source);
  quo_cli_json_text (json, "source-names", line->names);
  quo_cli_json_text (json, "needs", line->needs);
  quo_cli_json_begin_array (json, "faults");
  quo_each (const QuoLineBug, bug, line->bugs)
    json_builder_add_string_value (json, bug->id);
  json_builder_end_array (json);
  quo_cli_json_text (json, "id", line->id);
  quo_cli_json_bool (json, "merged", line->is_merged);
  quo_cli_json_bool (json, "negated", line->is_negated);
  json_builder_end_object (json);
}

static void
add_listings (JsonBuilder *json, const char *name, GPtrArray *listings)
{
  quo_cli_json_begin_array (json, name);
  quo_each_pointer (const QuoListing, listing, listings)
    {
      json_builder_begin_object (json);
      quo_cli_json_text (json, "id", listing->id);
      quo_cli_json_text (json, "title", listing->title);
      quo_cli_json_begin_array (json, "lines");
      quo_each (const QuoListingLine, line, listing->lines)
        add_line (json, line);
      json_builder_end_array (json);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

static void
print_json (const char *id, GPtrArray *listings, GPtrArray *clients)
{
  g_autoptr (JsonBuilder) json = json_builder_new ();

  json_builder_begin_object (json);
  quo_cli_json_text (json, "id", id);
  add_listings (json, "listings", listings);
  add_listings (json, "client-listings", clients);
  json_builder_end_object (json);
  quo_cli_json_print (json);
}

void
quo_describe_algorithm_json (const QuoDeclaration *protocol)
{
  g_autoptr (GPtrArray) listings = quo_algorithm_listings (quo_algorithm_of (protocol), protocol);
  g_autoptr (GPtrArray) clients
    = quo_algorithm_listings (quo_fallback_algorithm_of (protocol), protocol);

  print_json (protocol->id, listings, clients);
}

/* The clients have the same rules under every protocol. */
void
quo_describe_client_algorithm (gboolean is_json)
{
  g_autoptr (GPtrArray) clients = quo_algorithm_listings (&quo_fallback_algorithm, NULL);

  if (is_json)
    {
      print_json ("clients", NULL, clients);
      return;
    }
  g_print ("%s\n", _ ("Clients"));
  quo_each_pointer (const QuoListing, listing, clients)
    print_listing (listing);
}
