# SPDX-License-Identifier: LGPL-2.1-or-later
preset_resources = import ('gnome').compile_resources (
  'preset-resources',
  'presets.gresource.xml',
  source_dir: '../../data/scenarios/presets',
  c_name: 'quo_presets',
)

experiment_lib = static_library (
  'quo-experiment',
  'anomalies-instances.c',
  'anomalies.c',
  'databases.c',
  'plan-latency.c',
  'plan-leaders.c',
  'plan-operations.c',
  'plan-options.c',
  'plan-prediction.c',
  'plan-refusals.c',
  'plan-steps.c',
  'plan-walk.c',
  'plan.c',
  'planner.c',
  'process.c',
  'responses.c',
  'result.c',
  'session.c',
  'summary.c',
  preset_resources,
  c_args: [
    include_args['experiment'],
    include_args['engine'],
    '-I' + meson.current_build_dir (),
    '-DQUO_EXPERIMENT_PATH="@0@"'.format (host_dir / 'quorate-lab'),
  ],
  dependencies: [answer_dep, pch['glib']],
  implicit_include_directories: false,
)

experiment_dep = declare_dependency (
  link_with: experiment_lib,
  compile_args: include_args['experiment'],
  dependencies: [answer_dep],
)
