# SPDX-License-Identifier: LGPL-2.1-or-later
# Hundreds of test programs would each link their own copy of the layers. Below tests/, a layer's
# dependency instead names a shared library that contains it, and a precompiled header. The
# programs that are installed stay linked statically.
groups = [
  [
    'core',
    'glib',
    [
      'base', 'json', 'history', 'check', 'clock', 'crdt', 'extern', 'contract', 'trace', 'sim',
      'find', 'monitor', 'protocol', 'evidence', 'scenario', 'run', 'exercise', 'record', 'cards',
      'answer', 'story', 'experiment', 'explore', 'advise', 'input',
    ],
    [gio_dep, json_glib_dep, math_dep, threads_dep],
  ],
  [
    'drawing',
    'glib',
    ['scene', 'diagram', 'export', 'document', 'canvas', 'presenter'],
    [cairo_pdf_dep, gif_dep, png_dep, text_dep],
  ],
]
if desktop_enabled
  groups += [['window', 'gtk', ['widget', 'window'], [gtk_dep, gmodule_dep, sourceview_link_dep]]]
endif

# Where it is installed, gold links these programs in a quarter of the time.
quick_linker = get_option ('b_sanitize') == 'none' ? ['-fuse-ld=gold'] : []
quick_linker = cc.get_supported_link_arguments (quick_linker)

shared_layers = []
system_deps = []
# A test sees the headers of all earlier layers. partial_dependency () would select them exactly, but
# it copies a layer once for each path that leads to it, which makes Meson slow.
headers = []
foreach group : groups
  objects = []
  foreach layer : group[2]
    objects += get_variable (layer + '_lib').extract_all_objects (recursive: true)
  endforeach
  system_deps += group[3]
  shared_layers += shared_library (
    'quorate-' + group[0],
    objects: objects,
    link_with: shared_layers,
    link_args: cc.get_supported_link_arguments ('-Wl,-Bsymbolic-functions'),
    dependencies: system_deps,
  )
  foreach layer : group[2]
    headers += include_args[layer == 'sim' ? 'engine' : layer]
    set_variable (
      layer + '_dep',
      declare_dependency (
        compile_args: headers,
        include_directories: '..',
        link_args: quick_linker,
        link_with: shared_layers,
        dependencies: [pch[group[1]], system_deps],
      ),
    )
  endforeach
endforeach
