# SPDX-License-Identifier: LGPL-2.1-or-later
subdir ('observe')
subdir ('wording')
subdir ('experiment')

answer_lib = static_library (
  'quo-answer',
  'anchor.c',
  'answer.c',
  'cause.c',
  'caveats-base.c',
  'caveats-defaults.c',
  'caveats-luck.c',
  'caveats-races.c',
  'caveats.c',
  'concurrency.c',
  'finding.c',
  'harm-order.c',
  'lookup.c',
  'missed-faults.c',
  'outstanding.c',
  'problems.c',
  'reaction.c',
  'reason.c',
  'subject.c',
  'violation-alerts.c',
  'warnings.c',
  'why.c',
  control_sources,
  data_sources,
  observe_sources,
  wording_sources,
  answer_experiment_sources,
  c_args: [include_args['answer'], include_args['engine']],
  dependencies: [cards_dep, record_dep, pch['glib']],
  implicit_include_directories: false,
)

answer_dep = declare_dependency (
  link_with: answer_lib,
  compile_args: include_args['answer'],
  dependencies: [cards_dep, record_dep],
)
