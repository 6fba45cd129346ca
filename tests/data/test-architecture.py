#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The pages for contributors say what the build does."""

import pathlib
import re
import sys

root = pathlib.Path (sys.argv[1])
page = (root / "ARCHITECTURE.md").read_text (encoding="utf-8")
contributing = (root / "CONTRIBUTING.md").read_text (encoding="utf-8")
layers = "".join ((root / top / "README.md").read_text (encoding="utf-8") for top in ("core", "ui"))
rows = re.findall (r"^\| `((?:core|ui)/\w+)` \|.*\|(.*)\|$", layers, re.M)
told = {folder.split ("/")[1]: set (re.findall (r"`(\w+)`", uses))
        for folder, uses in rows}

files = {path.parent.name: path.read_text (encoding="utf-8")
         for top in ("core", "ui") for path in root.glob (top + "/*/meson.build")}
built = {name: set (re.findall (r"(\w+)_dep\b", text)) & files.keys () - {name}
         for name, text in files.items ()}
order = list (told)

window_folders = re.findall (r"\n\| `ui/window/(\w+)`", layers)
window_sees = {name: window_folders[:i + 1] for i, name in enumerate (window_folders)}
tests = root / "tests"
mapped = re.findall (r"`([^`\n]+)`", (tests / "README.md").read_text (encoding="utf-8"))


def decoded_events (path):
  """The variables and members of type QuoEvent whose raw values a file reads."""
  text = path.read_text (encoding="utf-8")
  declarations = re.findall (r"\bQuoEvent\b((?:\s*\*?\w+(?: = \{.*?\})?,?)+)", text)
  return (set (re.findall (r"\w+", " ".join (declarations)))
          & set (re.findall (r"(\w+)(?:\[\w+\])?(?:\.|->)values\[", text)))


claims = {
  "no-view-decodes-the-values-of-an-event":
    [f"{path}: {name}" for path in root.glob ("ui/**/*.[ch]") for name in decoded_events (path)],
  "the-map-of-the-tests-names-what-exists":
    [path for path in mapped if not any (tests.glob (path))],
  "the-map-has-each-folder-and-common-helper":
    [path for path in [*(p.parent for p in tests.glob ("*/meson.build")),
                       *tests.glob ("common/*.h")]
     if path.relative_to (tests).as_posix () not in mapped],
  "a-folder-of-the-window-includes-only-earlier-ones":
    [f"{path} includes {used}" for path in root.glob ("ui/window/*/*.[ch]")
     for used in re.findall (r'#include "window/([^/"]+)', path.read_text (encoding="utf-8"))
     if used not in window_sees.get (path.parent.name, [])],
  "each-layer-uses-what-its-row-says":
    [f"{name} uses {built.get (name)}" for name in built.keys () | told.keys ()
     if built.get (name) != told.get (name)],
  "a-layer-uses-only-earlier-rows":
    [name for i, name in enumerate (order) if told[name] - set (order[:i])],
  "each-file-that-is-named-exists":
    [path for path in re.findall (r"`((?:app|core|data|tests|ui)/[^`]+)`",
                                  page + layers + contributing)
     if not any (root.glob (path.replace ("NAME", "bully")))],
  "the-checklist-has-each-source-file-that-lists-protocols":
    [path for top in ("app", "core", "ui") for path in root.glob (top + "/**/*.[ch]")
     if path.parent.name != "bully" and re.search (r'["_]bully', path.read_text (encoding="utf-8"))
     and f"`{path.relative_to (root).with_suffix ('').as_posix ()}." not in contributing],
}

print (f"1..{len (claims)}")
for number, (claim, wrong) in enumerate (claims.items (), 1):
  for line in wrong:
    print ("#", line)
  print ("not ok" if wrong else "ok", number, "/data/architecture/" + claim)
