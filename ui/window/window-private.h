/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "document/typed-history.h"
#include "window/action-map.h"
#include "window/advise/guide-page.h"
#include "window/advise/spectrum-page.h"
#include "window/advise/strategy-page.h"
#include "window/run/presentation.h"
#include "window/experiment/experiment-bar.h"
#include "window/experiment/experiment-page.h"
#include "window/history/history-page.h"
#include "window/window.h"

G_BEGIN_DECLS

/* What a window can show, one at a time. */
typedef enum
{
  QUO_PLACE_START,
  QUO_PLACE_PAGE,     /* the open scenario */
  QUO_PLACE_GUIDE,
  QUO_PLACE_STRATEGY, /* the open strategy */
  QUO_PLACE_SPECTRUM, /* what consistency costs */
  QUO_PLACE_EXPERIMENT,    /* an experiment on real servers */
  QUO_PLACE_HISTORY,  /* the typed history */
  QUO_N_PLACES
} QuoPlace;

/* What a window can have open: a scenario, a strategy and a typed history. */
enum
{
  QUO_DRAFT_SCENARIO,
  QUO_DRAFT_STRATEGY,
  QUO_DRAFT_HISTORY,
  QUO_N_DRAFTS
};

struct _QuoWindow
{
  GtkApplicationWindow parent_instance;

  GtkStack *stack;
  QuoStartPage *start_page;
  QuoRunPage *page;
  QuoGuidePage *guide_page;       /* NULL until it is wanted */
  QuoStrategyPage *strategy_page; /* the same */
  QuoSpectrumPage *spectrum_page; /* the same */
  QuoExperimentPage *experiment_page;       /* the same */
  QuoHistoryPage *history_page;   /* the same */
  GtkInfoBar *banner;
  GtkLabel *banner_label;
  GtkWidget *toast;
  GtkLabel *toast_label;
  guint toast_timeout;
  GtkLabel *title_label;
  GtkLabel *subtitle_label;
  GtkWidget *back_button;
  GtkWidget *layout_switcher;
  GtkWidget *sidebar_button;
  GMenuModel *open_menu;
  GMenuModel *overflow_menu; /* the commands that the header bar does not show */
  guint overflow;            /* which those are */
  gboolean is_narrow;
  GtkWidget *open_button;
  GtkWidget *undo_button;
  GtkWidget *redo_button;
  GtkWidget *export_button;
  GMenuModel *recent_menu;
  GMenuModel *export_menu;
  GMenuModel *drawing_menu;
  GMenuModel *experiment_menu;

  GSettings *settings;
  QuoAppearance *appearance;
  QuoDocument *document;
  char *history_path; /* of the file that was asked for last, if it is a history */
  char *opened_path; /* of the file that was asked for last, if it is a ShiViz log */
  QuoPlayer *player;
  QuoDraft *drafts[QUO_N_DRAFTS];
  QuoJournal *journals[QUO_N_DRAFTS];
  GtkWidget *program_banner;
  GtkWidget *disk_banners[QUO_N_DRAFTS];
  QuoExperimentTask *experiment;
  QuoExperimentBar *experiment_bar;
  gboolean has_unseen_experiment;   /* the experiment changed while another page was shown */
  gboolean may_lose_recording; /* the user was warned that it could not be saved */

  guint origins[QUO_N_PLACES];    /* where Back leads: a #QuoPlace + 1, or 0 */
  gboolean is_showing;            /* the next run is to show its verdict ... */
  const char *invariant;          /* ... on this, or NULL: on a consistency model */
  guint32 event;                  /* ... or this event, when it is not 0 */
  char *partial_text;     /* the banner about the partial run that is shown, or NULL */
  gboolean is_fresh;      /* the next run is the first of its file */
  gboolean may_lose[QUO_N_DRAFTS]; /* a person said that changes may be lost */
  QuoPresentation *presentation; /* while there is one */
  GtkNativeDialog *chooser; /* while one is open */
};

/* What a person wants to do once unsaved changes are saved or discarded. */
typedef enum
{
  QUO_INTENT_NOTHING,
  QUO_INTENT_OPEN,
  QUO_INTENT_NEW,
  QUO_INTENT_NEW_STRATEGY,
  QUO_INTENT_CLOSE
} QuoIntentKind;

typedef struct
{
  QuoWindow *window;
  QuoIntentKind kind;
  QuoDraft *draft; /* whose changes it would lose */
  GFile *file;     /* to be opened */
  QuoScenario *scenario; /* to be opened, when there is no file */
  QuoTypedHistory *pasted; /* the same */
  const QuoStarter *starter; /* that the new scenario is, or NULL */
  const char *page;      /* of the dialog that offers a new scenario; interned */
  const char *invariant; /* which that scenario is to show, or NULL */
  guint32 event;         /* the same, or 0 */
} QuoIntent;

QuoIntent *quo_intent_new       (QuoWindow     *window,
                                 QuoIntentKind  kind,
                                 GFile         *file);
QuoIntent *quo_intent_ref       (QuoIntent     *self);
void       quo_intent_unref     (gpointer       self);
void       quo_intent_carry_out (QuoIntent     *self);
void       quo_window_request   (QuoWindow     *self,
                                 QuoIntent     *intent);

QuoPlace quo_window_place            (QuoWindow   *self);
void     quo_window_go               (QuoWindow   *self,
                                      QuoPlace     place);
void     quo_window_update_title     (QuoWindow   *self);
QuoDraft *quo_window_draft           (QuoWindow   *self);
void     quo_window_watch_places (QuoWindow  *self);
void     quo_window_watch_course (QuoWindow *self);
gboolean quo_window_open_course      (QuoWindow   *self,
                                      GFile       *file);
gboolean quo_window_is_in_course     (QuoWindow   *self);
char    *quo_window_describe_lesson  (QuoWindow   *self);
void     quo_window_set_up_experiments (QuoWindow  *self);
void     quo_window_update_experiment     (QuoWindow   *self);
gboolean quo_window_may_drop_experiment   (QuoWindow   *self);
gboolean quo_window_check_unapplied_text (QuoWindow *self);
void     quo_window_show_verdict     (QuoWindow   *self);
void     quo_window_export_drawing   (QuoWindow   *self);
gboolean quo_window_save_drawing     (QuoWindow   *self,
                                      const char  *path);

void                  quo_window_watch_panels           (QuoWindow    *self);
void                  quo_window_watch_files       (QuoWindow    *self);
void                  quo_window_export_steps           (QuoWindow    *self,
                                                         const char   *path);
void                  quo_window_export_course          (QuoWindow    *self,
                                                         const char   *folder);
void                  quo_window_save_notation          (QuoWindow    *self,
                                                         const char   *id,
                                                         const char   *path);
void                  quo_window_show_failure           (QuoWindow    *self,
                                                         const GError *error);
void                  quo_window_commit_field           (QuoWindow    *self);
gboolean              quo_window_settle                 (QuoWindow    *self);
void                  quo_window_set_up_header     (QuoWindow    *self);
void                  quo_window_update_header          (QuoWindow    *self);
void                  quo_window_confirm_export         (QuoWindow    *self,
                                                         const char * const *paths);
void                  quo_window_warn_of_export         (QuoWindow    *self,
                                                         const char   *warning);
void                  quo_window_add_speech             (QuoWindow    *self);
void                  quo_window_update_actions         (QuoWindow    *self);
void                  quo_window_fill_recent            (QuoWindow    *self);
void                  quo_window_show_page              (QuoWindow    *self);
void                  quo_window_show_draft             (QuoWindow    *self,
                                                         QuoDraft     *draft);
void                  quo_window_ask_about_changes      (QuoWindow    *self,
                                                         QuoIntent    *intent);
void                  quo_window_save_chosen            (QuoWindow    *self,
                                                         GFile        *file,
                                                         QuoIntent    *intent);
void                  quo_window_keep_journal           (QuoWindow    *self);
void                  quo_window_remember_folder        (QuoWindow    *self,
                                                         GFile        *file);
GtkFileChooserNative *quo_window_make_chooser           (QuoWindow    *self,
                                                         const char   *title,
                                                         const char   *accept,
                                                         const char   *name);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoIntent, quo_intent_unref)

/* window-history.c */
void quo_window_clear_history (QuoWindow *self);
void quo_window_show_history (QuoWindow *self);
void quo_window_open_pasted (QuoWindow *self, QuoTypedHistory *typed);
QuoTypedHistory *quo_window_read_history (GFile *file, const QuoLoader *loader);
QuoTypedHistory *quo_window_read_blank_history (GFile *file);
gboolean quo_window_load_history (QuoWindow *self,
                                  GFile *file,
                                  const QuoLoader *loader,
                                  QuoTypedHistory *typed,
                                  GError **error);

const QuoDiagramClass *quo_window_shown_pair (QuoWindow *self);
QuoScene *quo_window_draw_in_use (QuoWindow *self);

G_END_DECLS
