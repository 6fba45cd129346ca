# SPDX-License-Identifier: LGPL-2.1-or-later
# What a test needs to run programs. They stand for a person's own, so they are built
# without sanitizers.
node_programs = []
if not has_host
  subdir_done ()
endif

node_programs += quorate_host
foreach name : host_machine.system () == 'linux' ? ['negligent', 'node', 'probe'] : ['negligent', 'node']
  node_programs += executable (
    name,
    name + '.c',
    dependencies: threads_dep,
    # Like a Go program, the probe makes system calls from low addresses.
    link_args: name == 'probe' ? ['-no-pie'] : [],
    override_options: ['b_sanitize=none', 'b_coverage=false'],
  )
endforeach

test (
  'extern',
  executable ('test-extern', 'test-extern.c', dependencies: extern_dep),
  depends: node_programs,
  suite: 'extern',
  env: test_env,
  protocol: 'tap',
  timeout: test_timeout,
)

test (
  'tsc',
  executable ('test-extern-tsc', 'test-tsc.c', dependencies: extern_dep),
  suite: 'extern',
  env: test_env,
  protocol: 'tap',
  timeout: test_timeout,
)
