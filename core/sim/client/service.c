/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A service: a program that several clients are threads of. It lets only so many of
 * their operations be in flight, and it has a circuit breaker (Nygard, Release It!,
 * 2007): after some failures in a row nothing is asked for a time, then one request goes
 * through, and what becomes of it closes or opens the breaker again.
 *
 * The breaker watches the ordinary requests. Where clients fall back to is not watched,
 * and is asked while it is open.
 */

#include "sim/sim-private.h"

static const QuoServiceConfig *
config_of (const QuoSim *self,
           guint         client)
{
  guint service = self->config->clients[client].service;

  return service > 0 ? &self->config->services[service - 1] : NULL;
}

static QuoService *
service_of (const QuoSim *self,
            guint         client)
{
  guint service = self->config->clients[client].service;

  return service > 0 ? &self->services[service - 1] : NULL;
}

/**
 * quo_services_init:
 * @self: a simulation whose clients are there
 */
void
quo_services_init (QuoSim *self)
{
  self->services = g_new0 (QuoService, MAX (1, self->config->n_services));
  for (guint i = 0; i < self->config->n_services; i++)
    {
      self->services[i].breaker = QUO_BREAKER_CLOSES;
      self->services[i].event = QUO_NO_EVENT;
      g_queue_init (&self->services[i].held);
    }
}

void
quo_services_clear (QuoSim *self)
{
  for (guint i = 0; self->services != NULL && i < self->config->n_services; i++)
    g_queue_clear (&self->services[i].held);
  g_clear_pointer (&self->services, g_free);
}

/**
 * quo_service_enter:
 * @self: a simulation
 * @client: index of a client that begins an operation
 *
 * Returns: whether it may ask now; else its turn comes when others have ended
 */
gboolean
quo_service_enter (QuoSim *self,
                   guint   client)
{
  const QuoServiceConfig *config = config_of (self, client);
  QuoService *service = service_of (self, client);

  if (service == NULL || config->n_in_flight_max == 0)
    return TRUE;
  if (service->n_in_flight < config->n_in_flight_max)
    {
      service->n_in_flight++;
      return TRUE;
    }
  self->clients[client].is_held = TRUE;
  g_queue_push_tail (&service->held, GUINT_TO_POINTER (client));

  return FALSE;
}

static void
change (QuoSim           *self,
        guint             client,
        QuoBreakerChange  what,
        guint32           cause)
{
  QuoService *service = service_of (self, client);
  guint32 event = quo_sim_append (self, QUO_EVENT_BREAKER,
                                  self->clients[client].participant, cause);

  if (what == QUO_BREAKER_OPENS)
    {
      service->opened = self->now;
      service->event = event;
    }
  quo_trace_put (self->trace, what);
  quo_trace_put (self->trace, what == QUO_BREAKER_OPENS
                              ? config_of (self, client)->open_time
                              : self->now - service->opened);
  service->breaker = what;
  service->n_failures = 0;
}

/**
 * quo_service_leave:
 * @self: a simulation
 * @client: index of a client whose operation has ended
 * @cause: its return
 * @ret_next: (out): the client that has waited longest
 *
 * Returns: whether that client was let in, and must ask now
 */
gboolean
quo_service_leave (QuoSim  *self,
                   guint    client,
                   guint32  cause,
                   guint   *ret_next)
{
  const QuoServiceConfig *config = config_of (self, client);
  QuoService *service = service_of (self, client);
  QuoClient *next;

  if (service == NULL)
    return FALSE;
  /* It went another way, and so nobody knows whether the store answers. */
  if (service->breaker == QUO_BREAKER_HALF_OPENS && service->probe == client)
    change (self, client, QUO_BREAKER_OPENS, cause);
  if (config->n_in_flight_max == 0)
    return FALSE;

  if (self->clients[client].is_held)
    {
      self->clients[client].is_held = FALSE;
      g_queue_remove (&service->held, GUINT_TO_POINTER (client));
      return FALSE;
    }
  service->n_in_flight--;
  if (service->held.length == 0)
    return FALSE;

  *ret_next = GPOINTER_TO_UINT (g_queue_pop_head (&service->held));
  next = &self->clients[*ret_next];
  next->is_held = FALSE;
  service->n_in_flight++;
  /* A client that has fallen back to another node keeps its place and does not ask
   * twice. */
  return next->phase == QUO_CLIENT_ASKING;
}

/* Returns: whether its breaker stops it from asking */
gboolean
quo_service_is_open (const QuoSim *self,
                     guint         client)
{
  const QuoService *service = service_of (self, client);

  if (service == NULL || service->breaker == QUO_BREAKER_CLOSES)
    return FALSE;
  if (service->breaker == QUO_BREAKER_HALF_OPENS)
    return service->probe != client;

  return self->now < service->opened + config_of (self, client)->open_time;
}

/**
 * quo_service_opening:
 * @self: a simulation
 * @client: index of a client that its breaker has stopped
 *
 * Returns: the event with which the breaker opened last
 */
guint32
quo_service_opening (const QuoSim *self,
                     guint         client)
{
  return service_of (self, client)->event;
}

/**
 * quo_service_lets_through:
 * @self: a simulation
 * @client: index of a client that is about to ask
 * @cause: why it asks
 *
 * Returns: whether it may; the first one after a time is a trial for all
 */
gboolean
quo_service_lets_through (QuoSim  *self,
                          guint    client,
                          guint32  cause)
{
  QuoService *service = service_of (self, client);

  if (quo_service_is_open (self, client))
    return FALSE;
  if (service != NULL && service->breaker == QUO_BREAKER_OPENS)
    {
      service->probe = client;
      change (self, client, QUO_BREAKER_HALF_OPENS, cause);
    }

  return TRUE;
}

/**
 * quo_service_answered:
 * @self: a simulation
 * @client: index of a client that a node has given an answer
 * @cause: the event that brings it about
 */
void
quo_service_answered (QuoSim  *self,
                      guint    client,
                      guint32  cause)
{
  QuoService *service = service_of (self, client);

  if (service == NULL)
    return;
  service->n_failures = 0;
  if (service->breaker == QUO_BREAKER_HALF_OPENS && service->probe == client)
    change (self, client, QUO_BREAKER_CLOSES, cause);
}

/**
 * quo_service_failed:
 * @self: a simulation
 * @client: index of a client that a node has given no answer
 * @cause: the event that brings it about
 */
void
quo_service_failed (QuoSim  *self,
                    guint    client,
                    guint32  cause)
{
  const QuoServiceConfig *config = config_of (self, client);
  QuoService *service = service_of (self, client);

  if (service == NULL || config->n_failures_max == 0)
    return;
  if (service->breaker == QUO_BREAKER_HALF_OPENS && service->probe == client)
    change (self, client, QUO_BREAKER_OPENS, cause);
  else if (service->breaker == QUO_BREAKER_CLOSES
           && ++service->n_failures >= config->n_failures_max)
    change (self, client, QUO_BREAKER_OPENS, cause);
}
