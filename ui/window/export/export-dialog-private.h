/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "window/export/export-dialog.h"

#include "widget/common/thumbnail.h"
#include "window/export/slide-list.h"

G_BEGIN_DECLS

/* The controls that apply to the present choice. Each is a property that the template binds. */
typedef enum
{
  QUO_EXPORT_HAS_EXTENT,
  QUO_EXPORT_HAS_RANGE,
  QUO_EXPORT_HAS_TIMES,
  QUO_EXPORT_HAS_TITLE,
  QUO_EXPORT_HAS_TEXT_SIZE,
  QUO_EXPORT_HAS_PAGES,
  QUO_EXPORT_HAS_SCALE,
  QUO_EXPORT_HAS_DURATION,
  QUO_EXPORT_HAS_LANGUAGE,
  QUO_EXPORT_HAS_TRANSPARENCY,
  QUO_EXPORT_N_CONTROLS
} QuoExportControl;

struct _QuoExportDialog
{
  GtkWindow parent_instance;

  QuoThumbnail *preview;
  GtkLabel *note;
  GtkLabel *warnings;
  GtkProgressBar *progress;
  GtkDropDown *source;
  GtkDropDown *extent;
  GtkEntry *from;
  GtkEntry *to;
  GtkEntry *times;
  GtkEntry *heading;
  GtkEntry *subheading;
  GtkEntry *text_size;
  GtkFlowBox *parts;
  GtkCheckButton *lifelines;
  GtkCheckButton *selection;
  GtkCheckButton *transparent;
  GtkCheckButton *english;
  GtkDropDown *format;
  GtkDropDown *theme;
  GtkSpinButton *scale;
  GtkEntry *duration;
  GtkWidget *copy_button;
  GtkWidget *export_button;
  GtkWidget *close_button;
  GtkWidget *form;
  GtkWidget *no_slide;

  QuoDocument *document;
  GPtrArray *views;     /* of QuoDiagramView: those on screen; the first is the default */
  QuoDiagramView *view; /* the one for the chosen picture */
  GSettings *settings;
  QuoScenario *scenario; /* owns the texts of @figures; or NULL */
  GArray *figures;       /* of QuoFigureSpec, by row of @source; NULL until the form is filled */
  guint n_figures;       /* the rows that precede the views */
  gboolean suggests_selection; /* the default of that check button for the chosen picture */
  gboolean was_stored;         /* the controls were last set from a stored figure */
  gboolean follows_playhead;   /* see QuoPictureChoice */
  gboolean is_in_steps;        /* likewise */
  guint controls;              /* bits of QuoExportControl */
  QuoShownStep step;           /* the last row of @source, if it has a scene */
  GtkNativeDialog *chooser;

  QuoSlideList *slide_list;      /* NULL unless the dialog is for slides */
  GArray *slides;                /* of QuoExportedSlide: those of the preview, or NULL */
  GtkWidget *history_buttons[2]; /* Undo and Redo */
  guint n_changes[2];            /* that each of them has left */

  guint preview_source;
  gboolean are_parts_stale;
  QuoJob *previewing; /* NULL: no preview is being made */
  QuoJob *probing;    /* NULL: the parts are not being looked for */
  QuoJob *exporting;  /* NULL: no picture is being made */
  QuoJob *copying;    /* NULL: nothing is being copied */
};

void quo_export_form_fill (QuoExportDialog *self);
gboolean quo_export_form_select_view (QuoExportDialog *self, const QuoDiagramClass *klass);
void quo_export_form_select_slides (QuoExportDialog *self);
void quo_export_form_select_gif (QuoExportDialog *self);
void quo_export_form_select_kind (QuoExportDialog *self, gboolean is_animation);
void quo_export_form_add_step (QuoExportDialog *self, gboolean is_selected);
void quo_export_form_show_source (QuoExportDialog *self);
void quo_export_form_offer_parts (QuoExportDialog *self, guint parts);
guint quo_export_form_controls (QuoExportDialog *self);
gboolean quo_export_form_read (QuoExportDialog *self, QuoPictureChoice *ret_choice, GError **error);
const char *quo_export_form_name (QuoExportDialog *self);
const char *quo_export_form_suffix (QuoExportDialog *self);
void quo_export_form_remember (QuoExportDialog *self);

void quo_export_slides_add_list (QuoExportDialog *self);
void quo_export_slides_show (QuoExportDialog *self, const QuoExportResult *result);

void quo_export_dialog_changed (QuoExportDialog *self);
void quo_export_dialog_name_exit (QuoExportDialog *self);
void quo_export_dialog_say (QuoExportDialog *self, const char *text, gboolean is_error);
void quo_export_dialog_show_progress (const QuoProgress *progress, gpointer user_data);
void quo_export_dialog_end_job (QuoExportDialog *self, QuoJob **slot);
void quo_export_dialog_queue_preview (QuoExportDialog *self);
void quo_export_dialog_stop_preview (QuoExportDialog *self);
char *quo_export_dialog_list_warnings (QuoExportDialog *self,
                                       const QuoExportResult *result,
                                       const char *separator);

G_END_DECLS
