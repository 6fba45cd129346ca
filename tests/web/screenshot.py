# SPDX-License-Identifier: LGPL-2.1-or-later
"""Takes the manual's picture of the page. It needs pngquant."""

import subprocess

import reference
from page import visit

PICTURE = reference.SOURCE / 'data/screenshots/web-page.png'

with visit() as page:
    page.load('start/raft')
    page.choose('Show Me')
    assert 'C replaced A as leader' in page.headline()
    page.screenshot(PICTURE)
subprocess.run(['pngquant', '--nofs', '--strip', '--force', '--output', PICTURE, PICTURE],
               check=True)
print(PICTURE)
