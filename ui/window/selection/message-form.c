/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/selection/message-form.h"

#include "canvas/clock-text.h"
#include "document/script.h"
#include "presenter/field-units.h"
#include "run/index.h"
#include "trace/flights.h"
#include "trace/text/describe.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/common/sidebar-parts.h"
#include "window/faults/action-field.h"
#include "window/faults/action-form.h"

#include <glib/gi18n-lib.h>

struct _QuoMessageForm
{
  GtkBox parent_instance;

  GtkWidget *name, *route, *times;
  QuoActionField *delay, *arrival;

  QuoDocument *document;
  QuoRun *run; /* of @flight, or NULL */
  QuoFlight flight;
  QuoTime wanted; /* an arrival that was entered during a rerun, or -1 */
};

G_DEFINE_FINAL_TYPE (QuoMessageForm, quo_message_form, GTK_TYPE_BOX)

static void
arrive_at (QuoMessageForm *self, QuoActionField *field, QuoTime time)
{
  if (self->run == NULL)
    return;
  if (self->run != quo_document_run (self->document) || quo_document_is_running (self->document))
    {
      self->wanted = time;
      quo_action_field_revert (field);
      return;
    }

  g_autofree char *when = quo_time_format_short (time, 6);
  g_autofree char *name = g_strdup_printf (_ ("Change %s to %s"), _ ("Arrival"), when);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) next
    = quo_script_with_arrival (quo_document_scenario (self->document), self->run, self->flight.send,
                               time, NULL, &error);

  if (error != NULL)
    {
      quo_action_field_refuse (field, error->domain == QUO_SCENARIO_ERROR
                                        ? quo_scenario_error_words (error)
                                        : error->message);
      return;
    }
  quo_action_field_revert (field);
  if (next == NULL)
    return;
  quo_document_edit (self->document, next, name, TRUE);
  quo_say (GTK_WIDGET (self), name);
}

static void
on_entered (QuoActionField *field, QuoMessageForm *self)
{
  g_autofree char *text = g_strstrip (quo_action_field_changed_text (field));
  g_autoptr (GError) error = NULL;
  QuoTime time = 0;

  if (quo_time_parse (text, &time, &error))
    arrive_at (self, field, field == self->delay ? self->flight.sent + time : time);
  else
    quo_action_field_refuse (field, error->message);
}

static void
on_stepped (QuoActionField *field, int direction, QuoMessageForm *self)
{
  QuoTime from = MIN (self->flight.ended, quo_document_end (self->document));

  arrive_at (self, field, MAX (quo_time_step (self->document, from, direction), self->flight.sent));
}

static void
show_time (QuoMessageForm *self, QuoActionField *field, QuoTime origin)
{
  gboolean has_ended = self->flight.fate != QUO_FLIGHT_PENDING;
  g_autofree char *text = quo_time_format (has_ended ? self->flight.ended - origin : 0);

  quo_action_field_set_text (field, has_ended ? text : "");
}

static void
fill (QuoMessageForm *self)
{
  const QuoFlight *flight = &self->flight;
  QuoTrace *trace = quo_run_trace (self->run);
  g_autoptr (GString) name = g_string_new (NULL);
  g_autofree char *sent = quo_clock_text_rounded (self->document, flight->sent);
  char from[32], to[32];
  g_autofree char *route
    = g_strdup_printf (_ ("From %s to %s, sent at %s"), quo_trace_label (trace, flight->from, from),
                       quo_trace_label (trace, flight->to, to), sent);
  QuoEvent send;

  quo_trace_read (trace, flight->send, &send);
  quo_describe_message (trace, &send, name);
  gtk_label_set_text (GTK_LABEL (self->name), name->str);
  gtk_label_set_text (GTK_LABEL (self->route), route);
  show_time (self, self->delay, flight->sent);
  show_time (self, self->arrival, 0);
  /* At another time, a message may miss the crash or the partition that has lost it. */
  quo_sidebar_set_part_visible (self->times, flight->fate != QUO_FLIGHT_LOST
                                               || flight->loss == QUO_LOSS_DOWN
                                               || flight->loss == QUO_LOSS_CUT);
}

static gboolean
is_same_message (const QuoFlight *one, const QuoFlight *other)
{
  return one->sent == other->sent && one->from == other->from && one->to == other->to
         && one->message == other->message;
}

/* @send is an event of the document's run, or QUO_NO_EVENT to hide the form. */
void
quo_message_form_show (QuoMessageForm *self, guint32 send)
{
  QuoRun *run = quo_document_run (self->document);
  QuoFlight flight = { .sent = -1 };
  gboolean is_shown = send != QUO_NO_EVENT && quo_trace_flight (quo_run_index (run), send, &flight);
  gboolean is_same = is_same_message (&flight, &self->flight);
  QuoTime wanted = is_same ? self->wanted : -1;

  if (!is_same && self->run != NULL)
    {
      quo_action_field_revert (self->delay);
      quo_action_field_revert (self->arrival);
    }
  g_clear_pointer (&self->run, quo_run_unref);
  self->flight = flight;
  self->wanted = -1;
  quo_sidebar_set_part_visible (GTK_WIDGET (self), is_shown);
  if (!is_shown)
    return;
  self->run = quo_run_ref (run);
  fill (self);
  if (wanted >= 0)
    arrive_at (self, self->arrival, wanted);
}

/* Returns FALSE if no message is shown whose delay can be changed. */
gboolean
quo_message_form_focus_delay (QuoMessageForm *self)
{
  return gtk_widget_is_visible (self->times) && quo_action_field_focus (self->delay);
}

static void
quo_message_form_dispose (GObject *object)
{
  g_clear_pointer (&QUO_MESSAGE_FORM (object)->run, quo_run_unref);
  g_clear_object (&QUO_MESSAGE_FORM (object)->document);
  G_OBJECT_CLASS (quo_message_form_parent_class)->dispose (object);
}

static void
quo_message_form_class_init (QuoMessageFormClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_message_form_dispose;
}

static QuoActionField *
add_field (QuoMessageForm *self, QuoActionFieldKind kind, const char *key, const char *title)
{
  QuoActionField *field = quo_action_field_new (kind, key, title);

  quo_action_field_set_unit (field, QUO_TIME_UNIT);
  quo_box_add (self->times, GTK_WIDGET (field));
  g_signal_connect (field, "entered", G_CALLBACK (on_entered), self);
  g_signal_connect (field, "stepped", G_CALLBACK (on_stepped), self);
  return field;
}

static void
quo_message_form_init (QuoMessageForm *self)
{
  self->wanted = -1;
  self->name = quo_box_add (GTK_WIDGET (self), quo_paragraph_new ("", "subject"));
  self->route = quo_box_add (GTK_WIDGET (self), quo_paragraph_new ("", "muted"));
  self->times = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_VERTICAL, 6));
  self->delay = add_field (self, QUO_ACTION_FIELD_TEXT, "delay", C_ ("noun", "Delay"));
  self->arrival = add_field (self, QUO_ACTION_FIELD_STEPS, "arrival", _ ("Arrival"));
  quo_label_wrap (self->name, 3);
}

QuoMessageForm *
quo_message_form_new (QuoDocument *document)
{
  QuoMessageForm *self = g_object_new (quo_message_form_get_type (), "orientation",
                                       GTK_ORIENTATION_VERTICAL, "spacing", 6, NULL);

  self->document = g_object_ref (document);
  return self;
}
