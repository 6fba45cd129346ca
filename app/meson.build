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
  'cli/commands/advise/advise.c',
  'cli/commands/advise/recipe.c',
  'cli/commands/advise/settings.c',
  'cli/commands/advise/spectrum.c',
  'cli/commands/advise/summary.c',
  'cli/commands/check/answers.c',
  'cli/commands/check/check.c',
  'cli/commands/check/exercise.c',
  'cli/commands/check/limits.c',
  'cli/commands/check/summary.c',
  'cli/commands/check/workload-verdict.c',
  'cli/commands/describe/algorithm.c',
  'cli/commands/describe/complete.c',
  'cli/commands/describe/describe.c',
  'cli/commands/describe/format.c',
  'cli/commands/describe/json.c',
  'cli/commands/describe/list.c',
  'cli/commands/describe/validate.c',
  'cli/commands/explore/part.c',
  'cli/commands/explore/script.c',
  'cli/commands/explore/search-anomalies.c',
  'cli/commands/explore/search-part.c',
  'cli/commands/explore/search-print.c',
  'cli/commands/explore/search.c',
  'cli/commands/explore/sweep-anomalies.c',
  'cli/commands/explore/sweep-part.c',
  'cli/commands/explore/sweep-print.c',
  'cli/commands/explore/sweep-rows.c',
  'cli/commands/explore/sweep.c',
  'cli/commands/export/convert.c',
  'cli/commands/export/export.c',
  'cli/commands/export/selection.c',
  'cli/commands/export/site.c',
  'cli/commands/export/views.c',
  'cli/commands/export/worksheet.c',
  'cli/commands/homework/grade.c',
  'cli/commands/homework/handout.c',
  'cli/commands/homework/marks-print.c',
  'cli/commands/homework/submission.c',
  'cli/commands/homework/table.c',
  'cli/commands/maelstrom/nemesis.c',
  'cli/commands/maelstrom/options.c',
  'cli/commands/maelstrom/scenario.c',
  'cli/commands/maelstrom/test.c',
  'cli/commands/run/controls.c',
  'cli/commands/run/monitor-metrics.c',
  'cli/commands/run/monitor.c',
  'cli/commands/run/run.c',
  'cli/commands/run/summary.c',
  'cli/commands/run/why.c',
  'cli/commands/try/list.c',
  'cli/commands/try/print.c',
  'cli/commands/try/try.c',
  'cli/main.c',
  'cli/options/arguments.c',
  'cli/options/help.c',
  'cli/options/links.c',
  'cli/options/models.c',
  'cli/options/options.c',
  'cli/options/overrides.c',
  'cli/options/program.c',
  'cli/options/reading.c',
  'cli/options/scenarios.c',
  'cli/output/columns.c',
  'cli/output/destination.c',
  'cli/output/interrupt.c',
  'cli/output/json.c',
  'cli/output/junit.c',
  'cli/output/memory-guard.c',
  'cli/output/output.c',
  'cli/output/progress-line.c',
  'cli/output/shell.c',
  'cli/output/warnings.c',
  'cli/report/answer-json.c',
  'cli/report/answer-print.c',
  'cli/report/batch.c',
  'cli/report/bug-report.c',
  'cli/report/explanation.c',
  'cli/report/outcomes.c',
  'cli/report/picture.c',
  'cli/report/program-stderr.c',
  'cli/report/result.c',
  'cli/report/totals.c',
  'cli/report/what-if.c',
  'shipped.c',
  app_resources,
  c_args: [app_args, include_args['engine']],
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
