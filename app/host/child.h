/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The process of one node, with its pipes and its folder. */

#include "extern/step.h"

#include <sys/types.h>

G_BEGIN_DECLS

/* The most bytes that quo_child_drain() reads from a pipe. */
#define QUO_CHILD_READ_MAX (1 << 16)

typedef struct
{
  int      fd;
  GString *pending; /* bytes that are not passed on yet */
} QuoPipe;

typedef struct
{
  pid_t         pid; /* 0: it does not run */
  char        **command;
  char         *folder;
  QuoPipe       in;
  QuoPipe       out;
  QuoPipe       err;
  QuoStepOutput output;     /* of the step at hand */
  gboolean      has_spoken; /* it has written to standard output */
  gpointer      data;       /* the runner's */
} QuoChild;

/* A way to run programs: under virtual time, or on the wall clock. */
typedef struct
{
  void (*start) (QuoChild *child, const QuoStepInput *input);
  /* Lets it run until it rests or ends, and sets the output. */
  void (*step)  (QuoChild *child, const QuoStepInput *input);
  void (*kill)  (QuoChild *child);
} QuoRunner;

extern const QuoRunner quo_wall_clock;

const QuoRunner *quo_tracer_set_up (void);

gboolean quo_child_fork   (QuoChild *self);
void     quo_child_exec   (QuoChild *self) G_GNUC_NORETURN;
gboolean quo_child_feed   (QuoChild *self);
gsize    quo_child_drain  (QuoChild *self);
void     quo_child_ended  (QuoChild *self,
                           int       status);
void     quo_child_stop   (QuoChild *self,
                           QuoFate   fate,
                           guint     code);
void     quo_child_close  (QuoChild *self);
gboolean quo_host_is_left (void);

G_END_DECLS
