/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The notes that say why, and the bracket of a stale interval. */

#include "diagram/sequence/sequence-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/captions/sentences.h"
#include "diagram/lanes/text.h"
#include "diagram/shared/fold-outline.h"
#include "diagram/shared/harm-style.h"

#include <math.h>

/* Px. */
#define POINTER     10.0 /* the shortest */
#define SLIDE       7.0  /* between two places that are tried */
#define SIDESTEP    18.0
#define CLEARANCE   3.0
#define WIDTH_MIN   70.0
#define BRACKET_GAP 16.0 /* from its lifeline */

/* Half the base of a pointer, and the least distance of its middle from a corner, in font sizes. */
#define POINTER_HALF  0.42
#define POINTER_INSET 0.78

/* Zoomed out further, notes would hide the diagram. */
#define ZOOM_MIN 0.5

#define N_SLIDES    14 /* in each direction */
#define N_SIDESTEPS 6
#define N_SAMPLES   10 /* along a pointer */

/* A place costs the length of its pointer in px, and the following. */
#define COST_LEVEL    30.0 /* the event's own label wants that place */
#define COST_LINE     20.0 /* for each line of text */
#define COST_LIFELINE 70.0
#define COST_CROSSING 25.0 /* for each sample of the pointer that is on another mark */
#define COST_COVER    1000.0
#define COST_MAX      100.0 /* a note that costs more asks for room */

/* The search for the place of one note. */
typedef struct
{
  QuoSequenceFrame *frame;
  QuoPoint event;
  double reach; /* of the event's mark across its lifeline */
  double rise;  /* of its chip along the lifeline */
  QuoNoteMark best;
  double cost;
} NoteSearch;

/* Stops counting once the place, which costs @known without obstacles, cannot be the best. */
static double
rate_obstacles (const NoteSearch *search, double known, QuoBox box, QuoPoint base, QuoPoint target)
{
  QuoTrack *track = &search->frame->track;
  QuoBox room = quo_glyph_box (box.x - CLEARANCE, box.y - CLEARANCE, box.width + 2 * CLEARANCE,
                               box.height + 2 * CLEARANCE);
  double cost = quo_track_covers_lane (track, &box) ? COST_LIFELINE : 0;

  if (known + cost >= search->cost)
    return INFINITY;
  if (!quo_labeler_is_free (track->labeler, &room))
    {
      if (search->cost < COST_COVER || !quo_labeler_is_clear (track->labeler, &box))
        return INFINITY;
      cost += COST_COVER;
    }
  for (guint i = 0; i < N_SAMPLES && known + cost < search->cost; i++)
    {
      double share = i / (N_SAMPLES + 1.0);
      double half = fmax ((1 - share) * POINTER_HALF * track->notation.size, 2);
      double x = base.x + share * (target.x - base.x), y = base.y + share * (target.y - base.y);
      QuoBox sample = quo_glyph_box (x - half, y - half, 2 * half, 2 * half);

      if (quo_labeler_is_free (track->labeler, &sample)
          || hypot (x - target.x, y - target.y) < POINTER / 2)
        continue;

      /* Beyond the event's own symbol, a box may be a heading or another note. */
      gboolean covers_box = hypot (x - target.x, y - target.y) > POINTER
                            && !quo_labeler_is_clear (track->labeler, &sample);

      cost += covers_box || quo_track_covers_chip (track, &sample) ? 2 * COST_COVER : COST_CROSSING;
    }
  return cost;
}

static QuoPoint
nearest_point (QuoBox box, QuoPoint to)
{
  return (QuoPoint){ CLAMP (to.x, box.x, box.x + box.width),
                     CLAMP (to.y, box.y, box.y + box.height) };
}

/* Returns the middle of the base of the pointer that quo_mark_note() draws from @box to @target. */
static QuoPoint
find_base (const QuoNotation *notation, QuoBox box, QuoPoint target)
{
  double inset = POINTER_INSET * notation->size;
  QuoPoint outer = nearest_point (box, target);
  QuoPoint inner = nearest_point (quo_glyph_box (box.x + inset, box.y + inset,
                                                 box.width - 2 * inset, box.height - 2 * inset),
                                  target);

  return fabsf (outer.y - target.y) >= fabsf (outer.x - target.x) ? (QuoPoint){ inner.x, outer.y }
                                                                  : (QuoPoint){ outer.x, inner.y };
}

static void
try_place (NoteSearch *search, const char *text, QuoBox box, QuoPoint target)
{
  QuoPoint base = nearest_point (box, target);
  double length = hypotf (base.x - target.x, base.y - target.y);
  double cost = length + COST_LINE * (box.height / search->frame->track.notation.size - 3)
                + (fabsf (base.y - target.y) < POINTER ? COST_LEVEL : 0);

  if (length < POINTER || cost >= search->cost)
    return;
  cost += rate_obstacles (search, cost, box,
                          find_base (&search->frame->track.notation, box, target), target);
  if (cost >= search->cost)
    return;
  search->cost = cost;
  search->best = (QuoNoteMark){ search->best.ink, text, { box.x, box.y }, target };
}

static void
try_text (NoteSearch *search, const char *text)
{
  QuoPoint size = quo_mark_note_size (&search->frame->track.notation, text), at = search->event;
  /* Without a free place, the search goes on beyond a wide chip. */
  int n_further = (int) (search->reach / SIDESTEP);

  for (int out = 0; out < N_SIDESTEPS + (search->cost >= COST_COVER ? n_further : 0); out++)
    for (int down = -N_SLIDES; down <= N_SLIDES; down++)
      for (int side = -1; side <= 1; side += 2)
        {
          double x = at.x + side * (2 * QUO_SEQUENCE_STRIP + out * SIDESTEP + size.x / 2);

          try_place (search, text,
                     quo_glyph_box (x - size.x / 2, at.y + down * SLIDE - size.y / 2, size.x,
                                    size.y),
                     quo_glyph_point (at.x + side * search->reach,
                                      at.y + CLAMP (down * SLIDE, -search->rise, search->rise)));
        }
}

/* A symbol can move the chip of a step into the pointer's way. The note may then point at the chip. */
static void
try_chip (NoteSearch *search, guint32 event, const char *text)
{
  const QuoBox *chip = quo_track_chip_of_step (&search->frame->track, event);
  NoteSearch moved = *search;

  if (chip == NULL)
    return;
  moved.event = (QuoPoint){ chip->x + chip->width / 2, chip->y + chip->height / 2 };
  moved.reach = chip->width / 2 + 1;
  moved.rise = chip->height / 2;
  try_text (&moved, text);
  search->best = moved.best;
  search->cost = moved.cost;
}

/* Returns @text in two lines of similar lengths. */
static char *
break_in_two (const QuoNotation *notation, const char *text)
{
  QuoPoint line = quo_mark_text_size (notation, QUO_FONT_BODY, text);

  for (guint tenths = 5; tenths < 10; tenths++)
    {
      g_autofree char *lines
        = quo_mark_wrap_words (notation, QUO_FONT_BODY, text,
                               fmax (line.x * 0.11 * tenths, WIDTH_MIN), line.x);

      if (quo_mark_text_size (notation, QUO_FONT_BODY, lines).y < 2.5 * line.y)
        return g_steal_pointer (&lines);
    }
  return g_strdup (text);
}

/* Finds what the note points at. Returns FALSE if that is not in sight. */
static gboolean
find_target (NoteSearch *search, const QuoStoryReason *reason)
{
  QuoSequenceFrame *frame = search->frame;
  QuoTrack *track = &frame->track;
  QuoArrow arrow;

  if (reason->event < frame->first || !quo_track_sees (track, reason->node)
      || !quo_fold_shows_step (frame->rows.fold, quo_event_moment (track->trace, reason->event)))
    return FALSE;

  double y = quo_sequence_y (frame, reason->event);
  const QuoLaneChip *chip = quo_track_chip_at (track, reason->node, y);

  search->rise = chip != NULL ? chip->length / 2 : 0;
  search->event = quo_glyph_point (quo_track_across (track, reason->node), y);
  search->reach = quo_track_reach (track, reason->node, reason->event, y) + 1;
  if (quo_trace_kind (track->trace, reason->event) == QUO_EVENT_LOSE
      && quo_track_arrow (track, quo_trace_cause (track->trace, reason->event), &arrow))
    {
      search->event = arrow.mark.to;
      search->reach = QUO_SEQUENCE_STRIP;
      search->rise = 0;
    }
  return y >= frame->head && y < frame->view->height;
}

static QuoNoteMark
move_note (QuoNoteMark note, float dx, float dy)
{
  note.corner = (QuoPoint){ note.corner.x + dx, note.corner.y + dy };
  note.target = (QuoPoint){ note.target.x + dx, note.target.y + dy };
  return note;
}

/* Returns the cost above which a note asks for room. Like a label, it may cover lines in the end. */
static double
tolerated_cost (QuoTrial trial)
{
  if (trial == QUO_TRIAL_IDEAL)
    return COST_MAX;
  return trial == QUO_TRIAL_STRICT ? COST_COVER : 2 * COST_COVER;
}

/* Replaces @note. It has no text if there is no room. */
static void
place_note (NoteSearch search, const QuoStoryReason *reason, QuoNoteMark *note)
{
  QuoSequenceFrame *frame = search.frame;
  const QuoNotation *notation = &frame->track.notation;
  double room = frame->spacing - 4 * QUO_SEQUENCE_STRIP - 1.4 * notation->size;
  g_autofree char *bound = quo_figure_bind_values (reason->text);
  g_autofree char *wide = break_in_two (notation, bound);

  try_text (&search, wide);
  for (guint i = 0; i < 2 && search.cost > (i == 0 ? COST_LEVEL : COST_MAX); i++)
    {
      double width = i == 0 ? fmax (room, WIDTH_MIN) : WIDTH_MIN * notation->size / 10;
      g_autofree char *narrow
        = quo_mark_wrap_words (notation, QUO_FONT_BODY, bound, width, 2 * WIDTH_MIN);

      try_text (&search, g_string_chunk_insert (frame->track.texts, narrow));
    }
  if (search.cost >= 2 * COST_COVER && search.best.text != NULL)
    try_chip (&search, reason->event, search.best.text);
  if (frame->cramped != NULL && search.cost > tolerated_cost (frame->trial))
    g_array_append_val (frame->cramped, search.best.ink.id);
  g_free ((char *) note->text);
  *note = move_note (search.best, -search.event.x, -search.event.y);
  note->text = g_strdup (note->text);
}

static void
draw_reason (QuoSequenceFrame *frame, const QuoStoryReason *reason, QuoNoteMark *note)
{
  const QuoNotation *notation = &frame->track.notation;
  NoteSearch search
    = { frame, .best.ink.id = quo_thing_id (QUO_THING_EVENT, reason->event), .cost = INFINITY };

  if (!find_target (&search, reason))
    return;
  if (!frame->self->has_fixed_notes)
    place_note (search, reason, note);
  search.best = move_note (*note, search.event.x, search.event.y);
  if (search.best.text == NULL)
    {
      g_autofree char *warning = g_strdup_printf (_ ("There is no room for “%s”."), reason->text);

      quo_scene_add_omission (frame->scene, warning);
      return;
    }

  QuoPoint size = quo_mark_note_size (notation, search.best.text), tip = search.best.target;
  QuoBox box = { search.best.corner.x, search.best.corner.y, size.x, size.y };
  QuoPoint base = find_base (notation, box, tip);

  quo_labeler_block (frame->self->labeler, &box);
  quo_labeler_block_line (frame->self->labeler, base.x, base.y, tip.x, tip.y, CLEARANCE);
  if (reason->event < frame->track.n_past)
    quo_mark_note (notation, &search.best);
}

/* Draws the notes. They avoid all marks, and the labels avoid them. */
void
quo_sequence_draw_reasons (QuoSequenceFrame *frame)
{
  const QuoSequenceExplanation *explanation = frame->self->explanation;

  if (explanation == NULL || !frame->track.has_labels || quo_view_zoom (frame->view) < ZOOM_MIN
      || !quo_sequence_explains (frame->view))
    return;

  QuoNoteMark *note = frame->self->notes;

  g_assert (explanation->reasons == NULL || explanation->reasons->len <= QUO_REASONS_MAX);
  quo_each (const QuoStoryReason, reason, explanation->reasons)
    draw_reason (frame, reason, note++);
}

void
quo_sequence_draw_stale_interval (QuoSequenceFrame *frame)
{
  const QuoEmphasis *emphasis = quo_sequence_emphasis (frame->self);
  const QuoStaleInterval *stale = emphasis != NULL ? quo_emphasis_stale_interval (emphasis) : NULL;
  QuoTrack *track = &frame->track;

  if (stale == NULL || !track->has_labels || !quo_track_sees (track, stale->node))
    return;

  double from = quo_sequence_y (frame, stale->first);
  double to = stale->last != QUO_NO_EVENT ? quo_sequence_y (frame, stale->last) : INFINITY;
  double x = quo_track_across (track, stale->node), end = fmin (frame->bottom, track->stop);
  QuoStyle style = quo_story_harm_style (frame->self->explanation->story);
  QuoIntervalMark mark = { .ink.style = style,
                           .across = x + BRACKET_GAP,
                           .from = fmax (from, track->start),
                           .to = fmin (to, end),
                           .is_open_before = from<track->start, .is_open_after = to> end };
  QuoLabel label
    = { .text = stale->text, .style = style, .font = track->font, .is_optional = TRUE };

  if (mark.to <= mark.from)
    return;
  quo_mark_interval (&track->notation, &mark);
  quo_labeler_block_line (track->labeler, mark.across, mark.from, mark.across, mark.to, 1);

  /* Its length is unknown until it ends. */
  if (MIN (stale->last, track->n_known - 1) >= track->n_past)
    return;

  /* The label takes the first of these places that is free. */
  static const double shares[] = { 0.5, 0.3, 0.7, 0.1, 0.9 };

  for (guint i = 0; i < G_N_ELEMENTS (shares); i++)
    {
      double y = mark.from + shares[i] * (mark.to - mark.from);

      quo_track_label (track, QUO_PRIORITY_SHORTENED, label, quo_glyph_point (mark.across, y),
                       CLEARANCE);
      quo_labeler_group (track->labeler, quo_track_group (track, "stale"), 0);
    }
}
