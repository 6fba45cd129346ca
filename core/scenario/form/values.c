/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The values and distributions that all parts of a scenario are made of. */

#include "base/gettext.h"
#include "base/time.h"
#include "scenario/form/form-private.h"

#define REQ QUO_KEY_REQUIRED
#define ONE QUO_KEY_ONE_OF

/* Values. */
const QuoForm quo_form_text = {
  .kind = QUO_FORM_STRING, .n_max = 10000, .is_prose = TRUE,
  .expected = N_("a quoted string"),
};
const QuoForm quo_form_name = {
  .kind = QUO_FORM_STRING, .id = "name", .n_min = 1, .n_max = 1000,
  .expected = N_("a name in quotation marks"),
};
const QuoForm quo_form_names = {
  .kind = QUO_FORM_ARRAY, .item = &quo_form_name,
  .expected = N_("an array of names"),
};
const QuoForm quo_form_bool = {
  .kind = QUO_FORM_BOOL, .expected = N_("true or false"),
};
const QuoForm quo_form_fraction = {
  .kind = QUO_FORM_NUMBER, .id = "fraction", .min = 0, .max = 1,
  .expected = N_("a number from 0 to 1"),
  .takes_percent = TRUE,
};
const QuoForm quo_form_count = {
  .kind = QUO_FORM_INT, .id = "count", .min = 0, .max = 0x1p53,
  .expected = N_("a non-negative integer"),
};
const QuoForm quo_form_ordinal = {
  .kind = QUO_FORM_INT, .id = "ordinal", .min = 1, .max = 1e9,
  .expected = N_("an integer from 1 to 1000000000"),
};
const QuoForm quo_form_time = {
  .kind = QUO_FORM_TIME, .id = "time", .min = 0, .max = (double) QUO_TIME_MAX,
  .expected = N_("a non-negative time such as “150ms”"),
};
const QuoForm quo_form_duration = {
  .kind = QUO_FORM_TIME, .id = "duration", .min = 1, .max = (double) QUO_TIME_MAX,
  .expected = N_("a positive duration such as “150ms”"),
};
const QuoForm quo_form_offset = {
  .kind = QUO_FORM_TIME, .id = "offset", .min = -(double) QUO_TIME_MAX,
  .max = (double) QUO_TIME_MAX,
  .expected = N_("a time such as “40ms” or “-40ms”"),
};
const QuoForm quo_form_rate = {
  .kind = QUO_FORM_RATE, .id = "rate", .min = 0, .max = 1e9,
  .expected = N_("a non-negative rate such as “20/s”"),
};
static const QuoForm positive_form = {
  .kind = QUO_FORM_NUMBER, .min = 1e-9, .max = 1e9,
  .expected = N_("a positive number up to 1000000000"),
  .takes_percent = TRUE,
};
static const QuoForm sigma_form = {
  .kind = QUO_FORM_NUMBER, .min = 0, .max = 10,
  .expected = N_("a number from 0 to 10"),
};
static const QuoForm alpha_form = {
  .kind = QUO_FORM_NUMBER, .min = 0.01, .max = 1000,
  .expected = N_("a number from 0.01 to 1000"),
};
static const QuoForm scalar_form = {
  .kind = QUO_FORM_SCALAR, .id = "scalar", .n_max = 1000000,
  .expected = N_("a string, a number, true or false"),
};
static const QuoForm scalars_form = {
  .kind = QUO_FORM_ARRAY, .item = &scalar_form,
  .expected = N_("an array of values"),
};
static const QuoForm * const value_choices[] = {
  &scalar_form, &scalars_form, NULL
};
const QuoForm quo_form_value = {
  .kind = QUO_FORM_CHOICE, .id = "value", .choices = value_choices,
  .expected = N_("a string, a number, true, false or an array of them"),
};
static const QuoForm position_item = {
  .kind = QUO_FORM_NUMBER, .min = 0, .max = 1,
  .expected = N_("a number from 0 to 1"),
};
const QuoForm quo_form_position = {
  .kind = QUO_FORM_ARRAY, .id = "position", .item = &position_item,
  .n_min = 2, .n_max = 2,
  .expected = N_("x and y coordinates, each from 0 to 1"),
};

/* Distributions. */
static const QuoForm pair_form = {
  .kind = QUO_FORM_ARRAY, .item = &quo_form_time, .n_min = 2, .n_max = 2,
  .expected = N_("a minimum and a maximum time"),
};
static const QuoKey normal_keys[] = {
  { "mean", &quo_form_time, REQ, N_("mean of the distribution before negative samples are clamped "
                                    "to 0") },
  { "deviation", &quo_form_time, REQ, N_("the standard deviation") },
  { NULL }
};
static const QuoForm normal_form = {
  .kind = QUO_FORM_OBJECT, .keys = normal_keys,
  .expected = N_("an object with “mean” and “deviation”"),
};
static const QuoKey log_normal_keys[] = {
  { "median", &quo_form_time, ONE, N_("median of the distribution") },
  { "mean", &quo_form_time, ONE, N_("mean of the distribution (not of its logarithm)") },
  { "sigma", &sigma_form, REQ, N_("standard deviation of the logarithm") },
  { NULL }
};
static const QuoForm log_normal_form = {
  .kind = QUO_FORM_OBJECT, .keys = log_normal_keys,
  .expected = N_("an object with “median” or “mean”, and “sigma”"),
};
static const QuoKey exponential_keys[] = {
  { "mean", &quo_form_time, REQ, N_("mean, the reciprocal of the rate") },
  { NULL }
};
static const QuoForm exponential_form = {
  .kind = QUO_FORM_OBJECT, .keys = exponential_keys,
  .expected = N_("an object with “mean”"),
};
static const QuoKey pareto_keys[] = {
  { "minimum", &quo_form_time, REQ, N_("minimum time (the scale parameter)") },
  { "alpha", &alpha_form, REQ, N_("shape parameter; at 1 or below, the mean is infinite") },
  { NULL }
};
static const QuoForm pareto_form = {
  .kind = QUO_FORM_OBJECT, .keys = pareto_keys,
  .expected = N_("an object with “minimum” and “alpha”"),
};
static const QuoForm point_item = {
  .kind = QUO_FORM_SCALAR,
  .expected = N_("a cumulative probability from 0 to 1, followed by a time"),
  .takes_percent = TRUE,
  .takes_time = TRUE,
};
static const QuoForm point_form = {
  .kind = QUO_FORM_ARRAY, .item = &point_item, .n_min = 2, .n_max = 2,
  .expected = N_("a pair such as [0.5, \"10ms\"]"),
};
static const QuoForm empirical_form = {
  .kind = QUO_FORM_ARRAY, .item = &point_form, .n_min = 1, .n_max = 4096,
  .expected = N_("an array of pairs such as [0.5, \"10ms\"]"),
};
static const QuoForm mixture_form;
static const QuoForm shifted_form;

#define DISTRIBUTION_KEYS \
  { "constant", &quo_form_time, ONE, N_("a constant time") }, \
  { "uniform", &pair_form, ONE, N_("uniform distribution over [minimum, maximum]") }, \
  { "normal", &normal_form, ONE, N_("normal distribution; negative samples are clamped to 0") }, \
  { "log-normal", &log_normal_form, ONE, N_("log-normal distribution") }, \
  { "exponential", &exponential_form, ONE, \
    N_("exponential distribution, like the intervals between Poisson arrivals") }, \
  { "pareto", &pareto_form, ONE, N_("Pareto distribution (heavy-tailed)") }, \
  { "mixture", &mixture_form, ONE, N_("weighted mixture of distributions") }, \
  { "empirical", &empirical_form, ONE, \
    N_("empirical distribution, interpolated linearly between [cumulative probability, " \
       "time] points") }, \
  { "shifted", &shifted_form, ONE, N_("a distribution shifted by a constant time") }

static const QuoKey distribution_keys[] = {
  DISTRIBUTION_KEYS,
  { NULL }
};
static const QuoForm distribution_object = {
  .kind = QUO_FORM_OBJECT, .keys = distribution_keys,
  .expected = N_("a distribution such as {\"exponential\": {\"mean\": \"10ms\"}}"),
};
static const QuoKey part_keys[] = {
  { "weight", &positive_form, REQ, N_("relative weight of this component") },
  DISTRIBUTION_KEYS,
  { NULL }
};
static const QuoForm part_form = {
  .kind = QUO_FORM_OBJECT, .id = "mixture-part", .keys = part_keys,
  .expected = N_("an object with “weight” and a distribution"),
};
static const QuoForm mixture_form = {
  .kind = QUO_FORM_ARRAY, .item = &part_form, .n_min = 1, .n_max = 8,
  .expected = N_("an array of up to 8 objects with “weight” and a distribution"),
};
static const QuoKey shifted_keys[] = {
  { "by", &quo_form_time, REQ, N_("constant added to every sample") },
  DISTRIBUTION_KEYS,
  { NULL }
};
static const QuoForm shifted_form = {
  .kind = QUO_FORM_OBJECT, .id = "shifted", .keys = shifted_keys,
  .expected = N_("an object with “by” and a distribution"),
};
static const QuoForm * const distribution_choices[] = {
  &quo_form_time, &distribution_object, NULL
};
const QuoForm quo_form_distribution = {
  .kind = QUO_FORM_CHOICE, .id = "distribution",
  .choices = distribution_choices,
  .expected = N_("a time such as “150ms” or a distribution such as "
                 "{\"uniform\": [\"1ms\", \"5ms\"]}"),
};
