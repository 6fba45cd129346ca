/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Opens each argument as the window does, and prints a line of "model=verdict" words for it. */

#include "common/document.h"
#include "document/document.h"

static void
print_verdicts (const char *path)
{
  g_autoptr (QuoDocument) document = quo_document_new ();
  g_autoptr (GFile) file = g_file_new_for_path (path);
  g_autoptr (GError) error = NULL;

  quo_document_open (document, file, &error);
  g_assert_no_error (error);
  quo_document_wait (document);
  quo_document_wait_for_verdicts (document);

  QuoVerdicts *verdicts = quo_document_verdicts (document);

  for (QuoModel model = 0; verdicts != NULL && model < QUO_N_MODELS; model++)
    {
      const QuoVerdict *verdict = quo_verdicts_get (verdicts, model);

      if (verdict != NULL)
        g_print ("%s=%s ", quo_model_spec (model)->id, quo_verdict_ids[verdict->kind]);
    }
  g_print ("\n");
}

int
main (int argc, char **argv)
{
  for (int i = 1; i < argc; i++)
    print_verdicts (argv[i]);

  return 0;
}
