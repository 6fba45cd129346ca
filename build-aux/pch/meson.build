# SPDX-License-Identifier: LGPL-2.1-or-later
# Parsing the headers of GLib and GTK is most of the cost of compiling a file. Meson's c_pch would
# precompile them again for each of several hundred targets, so one target does it, and the others
# use its result through pch[VARIANT]. GCC finds NAME.h.gch on the include path.
pch = {}
pic_flags = host_machine.system () == 'windows' ? [] : ['-fPIC']
# The quick build compiles the widgets without optimization, because their time is spent in GTK.
gtk_flags = is_quick_build ? ['-O0'] : []
foreach name, variant : {
  'glib': {'header': 'glib-pch.h', 'library': gio_dep, 'flags': []},
  'gnu': {'header': 'glib-pch.h', 'library': gio_dep, 'flags': ['-D_GNU_SOURCE']},
  'gtk': {'header': 'gtk-pch.h', 'library': gtk_dep, 'flags': gtk_flags},
}
  library = variant['library']
  pch += {name: declare_dependency ()}
  if not library.found () or not get_option ('b_pch') or cc.get_id () != 'gcc'
    continue
  endif

  # GCC rejects a precompiled header if these flags, or -fPIC, differ between it and its user.
  flags = variant['flags'] + ['-pthread']
  owner = static_library (
    name + '-pch',
    fs.replace_suffix (variant['header'], '.c'),
    c_args: flags,
    c_pch: 'headers' / variant['header'],
    dependencies: library,
    pic: true,
  )
  # As a generated header, this file orders every user after the owner.
  stamp = custom_target (
    output: name + '-pch-stamp.h',
    command: ['touch', '@OUTPUT@'],
    depends: owner,
  )
  pch += {
    name: declare_dependency (
      sources: stamp,
      compile_args: flags + pic_flags + [
        '-I' + owner.full_path () + '.p',
        '-idirafter' + meson.current_source_dir () / 'headers',
        '-fpch-preprocess',
        '-include' + variant['header'],
      ],
      dependencies: library.partial_dependency (compile_args: true, includes: true),
    ),
  }
endforeach
