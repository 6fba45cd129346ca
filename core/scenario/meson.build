# SPDX-License-Identifier: LGPL-2.1-or-later
scenario_sources = files (
  'blame.c',
  'edit.c',
  'error.c',
  'expect.c',
  'facts.c',
  'finding.c',
  'form-check.c',
  'form-script.c',
  'form-service.c',
  'form-story.c',
  'form-values.c',
  'form.c',
  'history.c',
  'imported.c',
  'json-glib.c',
  'layout.c',
  'lifelines.c',
  'limit.c',
  'measure.c',
  'participants.c',
  'path.c',
  'program.c',
  'progress.c',
  'reader-cluster.c',
  'reader-distribution.c',
  'reader-expect.c',
  'reader-initial.c',
  'reader-network.c',
  'reader-script.c',
  'reader-service.c',
  'reader-story.c',
  'reader-topology.c',
  'reader-workload.c',
  'reader.c',
  'record-digest.c',
  'record.c',
  'recorded.c',
  'rename.c',
  'run-read.c',
  'run.c',
  'save.c',
  'scenario.c',
  'schema.c',
  'script-chaos.c',
  'script-workload.c',
  'task.c',
  'told.c',
  'topology.c',
  'units.c',
  'verdicts.c',
  'view.c',
  'why.c',
  'words.c',
  'writer.c',
  'wrong-format.c',
)

scenario_lib = static_library (
  'quo-scenario',
  scenario_sources,
  c_args: [
    include_args['scenario'],
    '-DQUO_VERSION="@0@"'.format (meson.project_version ()),
  ],
  dependencies: [check_dep, evidence_dep, monitor_dep, protocol_dep, json_dep, json_glib_dep],
  implicit_include_directories: false,
)

scenario_dep = declare_dependency (
  link_with: scenario_lib,
  compile_args: include_args['scenario'],
  dependencies: [check_dep, evidence_dep, monitor_dep, protocol_dep, json_dep, json_glib_dep],
)

# The folder data installs what it makes.
generate_schema = executable (
  'generate-schema',
  'generate-schema.c',
  dependencies: scenario_dep,
)

# The folder po asks for the texts that are data.
list_texts = executable (
  'list-texts',
  'list-texts.c',
  dependencies: scenario_dep,
)
