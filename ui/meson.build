# SPDX-License-Identifier: LGPL-2.1-or-later
# In order: each folder sees only those above it.
subdir ('scene')
subdir ('diagram')
if not is_web
  subdir ('export')
endif
subdir ('document')
subdir ('canvas')
subdir ('presenter')
if desktop_enabled
  subdir ('widget')
  subdir ('window')
endif
