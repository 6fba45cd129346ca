# SPDX-License-Identifier: LGPL-2.1-or-later
meson.override_find_program (
  'xgettext',
  configure_file (
    input: 'extract.in',
    output: 'extract',
    configuration: {
      'BUILD_ROOT': meson.project_build_root (),
      'MESON': find_program ('meson').full_path (),
      'SOURCE_ROOT': meson.project_source_root (),
    },
  ),
)
# The list is named here too, for quorate-update-po calls xgettext itself.
translations = i18n.gettext (
  'quorate',
  preset: 'glib',
  args: [meson.current_build_dir () / 'data.pot'],
)
catalogs = translations[0]
