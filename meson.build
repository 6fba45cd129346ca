# SPDX-License-Identifier: LGPL-2.1-or-later
project (
  'quorate',
  'c',
  version: '0.9.0',
  license: 'LGPL-2.1-or-later',
  meson_version: '>= 1.0',
  default_options: [
    'b_ndebug=false',
    'c_std=gnu17',
    'debug=false',
    'optimization=1',
    'warning_level=2',
  ],
)

cc = meson.get_compiler ('c')
is_web = host_machine.system () == 'emscripten'

# No contraction: a fused multiply-add would round once where other machines
# round twice, and the same scenario must give the same bytes everywhere.
add_project_arguments (
  cc.get_supported_arguments (
    '-ffp-contract=off',
    is_web ? [] : '-fno-semantic-interposition',
    '-fno-strict-aliasing',
    '-Wno-unused-parameter',
    '-Wno-missing-field-initializers',
    '-Wshadow',
    '-Wstrict-prototypes',
    '-Wmissing-prototypes',
    '-Wpointer-arith',
    '-Wvla',
    '-Werror=implicit-function-declaration',
    '-Werror=incompatible-pointer-types',
    '-Werror=int-conversion',
    '-Werror=return-type',
  ),
  '-DG_LOG_DOMAIN="quorate"',
  '-DGETTEXT_PACKAGE="quorate"',
  '-DGLIB_VERSION_MIN_REQUIRED=GLIB_VERSION_2_72',
  '-DGLIB_VERSION_MAX_ALLOWED=GLIB_VERSION_2_72',
  '-DGDK_VERSION_MIN_REQUIRED=GDK_VERSION_4_8',
  '-DGDK_VERSION_MAX_ALLOWED=GDK_VERSION_4_8',
  language: 'c',
)

# The linker of LLVM 19 may take a static function in an unused member of an archive for the C
# library's function of that name, such as send(). So the page links every member.
if is_web
  add_project_link_arguments ('-Wl,--whole-archive', language: 'c')
endif

# -O1 compiles much faster than -O2. -g1 gives the reports of sanitizers their line numbers.
is_quick_build = get_option ('optimization') == '1' and not get_option ('debug')
if is_quick_build and get_option ('b_sanitize') != 'none'
  add_project_arguments ('-g1', language: 'c')
endif

glib_dep = dependency ('glib-2.0', version: '>= 2.72')
gobject_dep = dependency ('gobject-2.0')
gio_dep = dependency ('gio-2.0')
gmodule_dep = dependency ('gmodule-no-export-2.0')
json_glib_dep = dependency ('json-glib-1.0', version: '>= 1.6')
math_dep = cc.find_library ('m', required: false)

# The oldest GTK of a supported distribution. Only ui/widget, ui/window and the
# desktop program may name it.
gtk_dep = dependency (
  'gtk4',
  version: '>= 4.8',
  required: get_option ('desktop'),
)
desktop_enabled = gtk_dep.found ()
sourceview_dep = dependency (
  'gtksourceview-5',
  version: '>= 5.4',
  required: get_option ('sourceview').disable_auto_if (not desktop_enabled),
)

# giflib has no pkg-config file of its own.
gif_dep = cc.find_library ('gif', has_headers: 'gif_lib.h', required: get_option ('gif'))

fs = import ('fs')

identity = import ('keyval').load ('data/identity.conf')
app_id = identity['APP_ID']
identity += {
  'APP_PATH': '/' + app_id.replace ('.', '/').replace ('-', '_'),
  'DEVELOPER_ID': fs.stem (app_id).to_lower (),
  'VERSION': meson.project_version (),
}

# A folder's headers are reached through an include root that holds that folder
# alone, so a layer that does not name a dependency cannot include its headers.
# The root is relative, because an assertion in a header embeds the header's path.
include_args = {}
link_headers = ['ln', '-sfn']
if build_machine.system () == 'windows'
  link_headers = find_program ('build-aux/forward-headers')
endif
foreach name, path : {
  'base': 'core/base',
  'history': 'core/history',
  'check': 'core/check',
  'clock': 'core/clock',
  'json': 'core/json',
  'crdt': 'core/crdt',
  'extern': 'core/extern',
  'contract': 'core/contract',
  'trace': 'core/trace',
  'engine': 'core/sim',
  'results': 'core/sim/results',
  'find': 'core/find',
  'protocol': 'core/protocol',
  'evidence': 'core/evidence',
  'monitor': 'core/monitor',
  'scenario': 'core/scenario',
  'run': 'core/run',
  'exercise': 'core/exercise',
  'record': 'core/record',
  'cards': 'core/cards',
  'answer': 'core/answer',
  'story': 'core/story',
  'experiment': 'core/experiment',
  'explore': 'core/explore',
  'advise': 'core/advise',
  'input': 'core/input',
  'scene': 'ui/scene',
  'diagram': 'ui/diagram',
  'export': 'ui/export',
  'document': 'ui/document',
  'canvas': 'ui/canvas',
  'presenter': 'ui/presenter',
  'widget': 'ui/widget',
  'window': 'ui/window',
}
  spelling = path.replace ('core/', '').replace ('ui/', '')
  link = meson.project_build_root () / 'include' / name / spelling
  run_command ('mkdir', '-p', fs.parent (link), check: true)
  run_command (link_headers, meson.project_source_root () / path, link, check: true)
  include_args += {name: ['-Iinclude' / name]}
endforeach

subdir ('build-aux/pch')
subdir ('core')
subdir ('ui')
subdir ('app/web')
if is_web
  subdir_done ()
endif
subdir ('data')
subdir ('app')
subdir ('po')

# The command line with everything that it loads or starts, and then all that is installed.
cli_targets = [quorate_cli, get_variable ('quorate_host', []), get_variable ('quorate_lab', [])]
cli_targets += [catalogs, manual, scenario_schema]
product_targets = cli_targets
if desktop_enabled
  product_targets += [quorate, compiled_settings_schema, desktop_file, metainfo_file]
endif
alias_target ('product', product_targets)

if get_option ('tests')
  subdir ('tests')
endif

summary (
  {
    'desktop': desktop_enabled,
    'gif': gif_dep.found (),
    'tests': get_option ('tests'),
  },
  bool_yn: true,
)
