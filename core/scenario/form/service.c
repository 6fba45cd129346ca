/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The keys of retries, of the services that clients belong to, and of the capacity of
 * nodes. */

#include "scenario/form/form-private.h"

#include "base/gettext.h"

#define OPT QUO_KEY_OPTIONAL
#define REQ QUO_KEY_REQUIRED

static const QuoForm factor_form = {
  .kind = QUO_FORM_NUMBER, .min = 1, .max = 1000,
  .expected = N_("a number from 1 to 1000"),
};
static const QuoKey retry_keys[] = {
  { "wait", &quo_form_duration, REQ, N_("delay before the first retry") },
  { "factor", &factor_form, OPT, N_("backoff multiplier for each further retry (default: 2)") },
  { "at-most", &quo_form_duration, OPT, N_("maximum delay between attempts (default: 10s)") },
  { "jitter", &quo_form_bool, OPT,
    N_("wait a random time up to the backoff delay, so that clients do not retry in "
       "lockstep (default: true)") },
  { NULL }
};
const QuoForm quo_form_retry = {
  .kind = QUO_FORM_OBJECT, .id = "retry", .keys = retry_keys,
  .expected = N_("an object such as {\"wait\": \"50ms\"}"),
};

static const QuoForm number_form = {
  .kind = QUO_FORM_INT, .min = 1, .max = 1000000,
  .expected = N_("an integer from 1 to 1000000"),
};
static const QuoKey breaker_keys[] = {
  { "failures", &number_form, REQ,
    N_("number of consecutive failures, across all clients, that opens the circuit breaker") },
  { "open", &quo_form_duration, REQ,
    N_("how long the circuit breaker stays open before it allows one trial request") },
  { NULL }
};
static const QuoForm breaker_form = {
  .kind = QUO_FORM_OBJECT, .id = "breaker", .keys = breaker_keys,
  .expected = N_("an object with “failures” and “open”"),
};
static const QuoKey service_keys[] = {
  { "in-flight", &number_form, OPT, N_("maximum concurrent operations; the rest are queued") },
  { "breaker", &breaker_form, OPT, N_("circuit breaker that blocks requests after failures") },
  { NULL }
};
static const QuoForm service_form = {
  .kind = QUO_FORM_OBJECT, .id = "service", .keys = service_keys,
  .expected = N_("an object with “in-flight” and “breaker”"),
};
const QuoForm quo_form_services = {
  .kind = QUO_FORM_MAP, .item = &service_form, .n_max = 1000,
  .expected = N_("an object of services"),
};

static const QuoKey capacity_keys[] = {
  { "request", &quo_form_distribution, REQ,
    N_("time that a node needs to process one client request. A node processes one request at a "
       "time, including requests whose clients have timed out") },
  { "waiting", &number_form, OPT,
    N_("maximum queue length per node; further requests are rejected (default: unlimited)") },
  { NULL }
};
const QuoForm quo_form_capacity = {
  .kind = QUO_FORM_OBJECT, .id = "capacity", .keys = capacity_keys,
  .expected = N_("an object with “request” and “waiting”"),
};
