# SPDX-License-Identifier: LGPL-2.1-or-later
app_args = [
  '-DQUORATE_VERSION="@0@"'.format (meson.project_version ()),
  '-DQUORATE_LOCALE_DIR="@0@"'.format (
    get_option ('prefix') / get_option ('localedir'),
  ),
]

# places.c reads this file, so that the programs need not contain these paths.
configure_file (
  input: 'quorate-uninstalled.in',
  output: 'quorate-uninstalled',
  configuration: {'BUILD': meson.project_build_root (), 'SOURCE': meson.project_source_root ()},
)

places_args = app_args + [
  '-DQUO_BINDIR="@0@"'.format (get_option ('bindir')),
  '-DQUO_DATADIR="@0@"'.format (get_option ('datadir')),
  '-DQUO_LIBEXECDIR="@0@"'.format (get_option ('libexecdir')),
  '-DQUO_LOCALEDIR="@0@"'.format (get_option ('localedir')),
]
places_lib = static_library ('quo-places', 'places.c', c_args: places_args, dependencies: gio_dep)

app_resources = []
if host_machine.system () == 'windows'
  parts = meson.project_version ().split ('.')
  app_resources = import ('windows').compile_resources (
    'windows.rc',
    args: ['-DMAJOR=' + parts[0], '-DMINOR=' + parts[1], '-DMICRO=' + parts[2]],
    depend_files: ['windows.ico', 'windows.manifest'],
  )
endif

if has_host
  subdir ('host')
endif

if host_machine.system () == 'linux'
  subdir ('experiment')
endif

quorate_cli = executable (
  'quorate-cli',
  'cli/advise-recipe.c',
  'cli/advise-settings.c',
  'cli/advise-summary.c',
  'cli/advise.c',
  'cli/answer-json.c',
  'cli/answer-print.c',
  'cli/anomaly.c',
  'cli/arguments.c',
  'cli/batch.c',
  'cli/bug-report.c',
  'cli/check-answers.c',
  'cli/check-exercise.c',
  'cli/check-limits.c',
  'cli/check-summary.c',
  'cli/check.c',
  'cli/columns.c',
  'cli/complete.c',
  'cli/controls.c',
  'cli/convert.c',
  'cli/describe-algorithm.c',
  'cli/describe-format.c',
  'cli/describe-json.c',
  'cli/describe.c',
  'cli/destination.c',
  'cli/explanation.c',
  'cli/export-site.c',
  'cli/export-worksheet.c',
  'cli/export.c',
  'cli/help.c',
  'cli/interrupt.c',
  'cli/json.c',
  'cli/junit.c',
  'cli/list.c',
  'cli/maelstrom-nemesis.c',
  'cli/maelstrom-options.c',
  'cli/maelstrom-scenario.c',
  'cli/main.c',
  'cli/memory-guard.c',
  'cli/models.c',
  'cli/monitor-metrics.c',
  'cli/monitor.c',
  'cli/options.c',
  'cli/outcomes.c',
  'cli/output.c',
  'cli/overrides.c',
  'cli/grade.c',
  'cli/handout.c',
  'cli/links.c',
  'cli/part.c',
  'cli/picture.c',
  'cli/program-stderr.c',
  'cli/program.c',
  'cli/progress-line.c',
  'cli/reading.c',
  'cli/run-summary.c',
  'cli/run-why.c',
  'cli/run.c',
  'cli/scenarios.c',
  'cli/shell.c',
  'cli/script.c',
  'cli/search-anomalies.c',
  'cli/search-part.c',
  'cli/search-print.c',
  'cli/search.c',
  'cli/spectrum.c',
  'cli/sweep-anomalies.c',
  'cli/sweep-part.c',
  'cli/sweep-print.c',
  'cli/sweep-rows.c',
  'cli/sweep.c',
  'cli/test.c',
  'cli/totals.c',
  'cli/try-list.c',
  'cli/try-print.c',
  'cli/try.c',
  'cli/validate.c',
  'cli/views.c',
  'cli/warnings.c',
  'cli/what-if.c',
  'cli/workload-verdict.c',
  'shipped.c',
  app_resources,
  c_args: app_args,
  dependencies: [advise_dep, experiment_dep, export_dep, gio_dep, input_dep, pch['glib']],
  link_with: places_lib,
  install: true,
)

if desktop_enabled
  icons = custom_target (
    output: 'icons.c',
    command: [files ('../data/icons/embed.py'), find_program ('glib-compile-resources'), '@OUTPUT@'],
    depend_files: '../data/icons/hicolor/scalable/apps/quorate.svg',
  )
  quorate = executable (
    'quorate',
    'main.c',
    'shipped.c',
    app_resources,
    compiled_settings_schema,
    icons,
    c_args: app_args,
    dependencies: [window_dep, pch['gtk']],
    link_with: places_lib,
    win_subsystem: 'windows',
    install: true,
  )
endif
