/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Derives faults from the events of Jepsen's nemesis, by the names that its packages use. */

#include "history/origin.h"

#include <string.h>

/* Returns the name of the event that ends a fault of this name, or NULL if it has no duration. */
static char *
name_of_end (const char *name)
{
  if (g_str_has_prefix (name, "start"))
    return g_strconcat ("stop", name + strlen ("start"), NULL);
  if (g_str_has_prefix (name, "kill"))
    return g_strconcat ("start", name + strlen ("kill"), NULL);

  return g_str_has_prefix (name, "pause") ? g_strconcat ("resume", name + strlen ("pause"), NULL)
                                          : NULL;
}

/* Whether an event only undoes a fault. Tests also do so when there is none. */
static gboolean
is_recovery (const char *name, gboolean has_kill)
{
  return g_str_has_prefix (name, "stop") || g_str_has_prefix (name, "resume")
         || (has_kill && g_str_equal (name, "start"));
}

/**
 * quo_history_faults:
 * @self: a history
 *
 * Jepsen records each action of the nemesis twice, when it is invoked and when it completes. A
 * fault lasts from the invocation of its start to the completion of its end.
 *
 * Returns: (transfer full) (element-type QuoNemesisFault): in the order of their starts
 */
GArray *
quo_history_faults (QuoHistory *self)
{
  GArray *faults = g_array_new (FALSE, FALSE, sizeof (QuoNemesisFault));
  /* The name of an end, to the position + 1 of the fault that awaits it. */
  g_autoptr (GHashTable) open = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  guint n;
  const QuoNemesisEvent *events = quo_history_nemesis (self, &n);
  gboolean has_kill = FALSE;

  for (guint i = 0; i < n; i++)
    has_kill |= g_str_equal (events[i].name, "kill");
  for (guint i = 0; i < n; i++)
    {
      QuoNemesisFault fault = { .from = events[i].time };
      const char *name = events[i].name;
      guint ended = GPOINTER_TO_UINT (g_hash_table_lookup (open, name));
      char *end;

      i += i + 1 < n && g_str_equal (events[i + 1].name, name);
      fault.event = &events[i];
      fault.to = events[i].time;
      if (ended > 0)
        {
          g_array_index (faults, QuoNemesisFault, ended - 1).to = fault.to;
          g_hash_table_remove (open, name);
        }
      if (ended > 0 || is_recovery (name, has_kill))
        continue;

      end = name_of_end (name);
      if (end != NULL)
        {
          guint replaced = GPOINTER_TO_UINT (g_hash_table_lookup (open, end));

          if (replaced > 0)
            g_array_index (faults, QuoNemesisFault, replaced - 1).to = fault.from;
          g_hash_table_insert (open, end, GUINT_TO_POINTER (faults->len + 1));
          fault.to = QUO_TIME_NEVER;
        }
      g_array_append_val (faults, fault);
    }

  return faults;
}
