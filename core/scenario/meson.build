# SPDX-License-Identifier: LGPL-2.1-or-later
# The public headers and the scenario itself are in this folder. Below it:
#
#   form    tables of the keys that a file may have, and their JSON Schema
#   reader  from a JSON tree to the engine's configuration, a file for each key
#   writer  from the tree to text, in the layout that the file had
#   edit    changes, each of which makes a new scenario
#   lint    warnings about keys and actions that have no effect
#   text    scenarios in sentences for people
#   tools   programs that the build runs
scenario_sources = files (
  'controls.c',
  'course.c',
  'edit/automatic-until.c',
  'edit/edit.c',
  'edit/graph.c',
  'edit/initial-log.c',
  'edit/json-glib.c',
  'edit/lesson.c',
  'edit/message-origin.c',
  'edit/option.c',
  'edit/path.c',
  'edit/preset.c',
  'edit/rename-key.c',
  'edit/rename.c',
  'edit/script-chaos.c',
  'edit/script-workload.c',
  'edit/settings.c',
  'facts.c',
  'figure-parts.c',
  'figure-size.c',
  'figures.c',
  'focus.c',
  'form/canonical.c',
  'form/experiment.c',
  'form/figures.c',
  'form/form.c',
  'form/keywords.c',
  'form/lesson.c',
  'form/preset.c',
  'form/schema-case.c',
  'form/schema.c',
  'form/script.c',
  'form/service.c',
  'form/story.c',
  'form/touch-ups.c',
  'form/values.c',
  'form/view.c',
  'language-choice.c',
  'language.c',
  'lesson.c',
  'lint/clients.c',
  'lint/cluster.c',
  'lint/expectations.c',
  'lint/faults.c',
  'lint/lesson.c',
  'lint/lint.c',
  'lint/report.c',
  'lint/warnings.c',
  'link.c',
  'load.c',
  'main-options.c',
  'measures.c',
  'message-origin.c',
  'migrate.c',
  'named-rule.c',
  'origin.c',
  'participants.c',
  'program.c',
  'reader/check.c',
  'reader/cluster.c',
  'reader/distribution.c',
  'reader/error.c',
  'reader/expect.c',
  'reader/experiment.c',
  'reader/figures.c',
  'reader/initial.c',
  'reader/inputs.c',
  'reader/key-names.c',
  'reader/lesson.c',
  'reader/network.c',
  'reader/operation.c',
  'reader/reader.c',
  'reader/recovery.c',
  'reader/remedy.c',
  'reader/routing.c',
  'reader/script.c',
  'reader/service.c',
  'reader/story.c',
  'reader/topology.c',
  'reader/units.c',
  'reader/version.c',
  'reader/workload.c',
  'recording-format.c',
  'rich-text.c',
  'scenario.c',
  'search.c',
  'slow-settings.c',
  'starter.c',
  'task.c',
  'text/action-sentence.c',
  'text/preset.c',
  'text/removed.c',
  'text/summary.c',
  'text/words.c',
  'topology.c',
  'writer/layout.c',
  'writer/save.c',
  'writer/writer.c',
)

scenario_lib = static_library (
  'quo-scenario',
  scenario_sources,
  c_args: [
    include_args['scenario'],
    '-DQUO_VERSION="@0@"'.format (meson.project_version ()),
  ],
  dependencies: [
    check_dep, find_dep, monitor_dep, protocol_dep, json_dep, json_glib_dep, pch['glib'],
  ],
  implicit_include_directories: false,
)

scenario_dep = declare_dependency (
  link_with: scenario_lib,
  compile_args: include_args['scenario'],
  dependencies: [check_dep, find_dep, monitor_dep, protocol_dep, json_dep, json_glib_dep],
)

# The folder data installs what it makes.
generate_schema = executable (
  'generate-schema',
  'tools/generate-schema.c',
  dependencies: scenario_dep,
)

# The folder po asks for the texts that are data.
list_texts = executable (
  'list-texts',
  'tools/list-texts.c',
  dependencies: scenario_dep,
)
