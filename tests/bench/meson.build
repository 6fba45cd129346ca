# SPDX-License-Identifier: LGPL-2.1-or-later
# Each prints its figures; meson test --benchmark -v shows them.
foreach name, deps : {
  'check': [story_dep],
  'edit': [document_dep],
  'evidence': [input_dep],
  'frame': [diagram_dep],
  'gossip': [test_common],
  'history': [diagram_dep],
  'moments': [input_dep, story_dep],
  'monitor': [story_dep],
  'operations': [story_dep],
  'queue': [sim_dep],
  'quorum': [test_common],
  'raft': [protocol_dep],
  'reader': [history_dep],
  'relevance': [story_dep],
  'scene': [scene_dep],
  'swim': [protocol_dep],
  'transactions': [check_dep],
  'what-if': [explore_dep],
}
  benchmark (
    name,
    executable ('bench-' + name, 'bench-' + name + '.c', dependencies: deps),
    env: test_env,
    timeout: bench_timeout,
  )
endforeach

if has_host
  benchmark (
    'program',
    executable ('bench-program', 'bench-program.c', dependencies: test_common),
    depends: node_programs,
    env: test_env,
    timeout: bench_timeout,
  )
endif

if desktop_enabled
  foreach name : ['playback', 'typing', 'window']
    program = executable (
      'bench-' + name,
      'bench-' + name + '.c',
      dependencies: [window_test_dep, math_dep],
    )
    benchmark (name, program, env: test_env, timeout: bench_timeout)
    if name == 'playback'
      benchmark ('starters', program, args: '--starters', env: test_env, timeout: bench_timeout)
    endif
  endforeach
  bench_waits = executable (
    'bench-window-waits',
    'bench-window-waits.c',
    dependencies: [window_test_dep],
  )
  foreach name, args : {
    'window-waits': files ('gossip100.quorate.json', 'raft9.quorate.json'),
    'play-on': ['--play-on', files ('../../data/starters/raft.quorate.json')],
  }
    benchmark (name, bench_waits, args: args, env: test_env, timeout: bench_timeout)
  endforeach
  bench_start = executable (
    'bench-start',
    'bench-start.c',
    dependencies: [window_test_dep],
  )
  foreach name, args : {'start': [], 'spectrum': ['spectrum']}
    benchmark (name, bench_start, args: args, env: test_env, timeout: bench_timeout)
  endforeach
  benchmark (
    'start-page',
    executable ('bench-start-page', 'bench-start-page.c', dependencies: [window_test_dep]),
    env: test_env,
    timeout: bench_timeout,
  )
endif

foreach name : ['answer', 'experiments', 'figure', 'files', 'grade', 'memory', 'mscgen', 'scaling',
                'site', 'traces', 'what-if-bundled'] \
               + (gif_dep.found () ? ['gif', 'slides', 'tasks', 'waits'] : [])
  benchmark (
    name,
    find_program ('bench-' + name + '.py'),
    args: [quorate_cli],
    env: test_env,
    timeout: bench_timeout,
  )
endforeach
