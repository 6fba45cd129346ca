# SPDX-License-Identifier: LGPL-2.1-or-later
id: "@APP_ID@"
runtime: org.gnome.Platform
runtime-version: "49"
sdk: org.gnome.Sdk
command: quorate

# There is neither network nor home folder. Files and the browser are reached through
# portals.
finish-args:
  - --device=dri
  - --share=ipc
  - --socket=fallback-x11
  - --socket=wayland

cleanup:
  - /share/bash-completion
  - /share/fish
  - /share/man
  - /share/zsh

modules:
  # Only needed to build the manual.
  - name: cmark-gfm
    buildsystem: cmake-ninja
    builddir: true
    config-opts:
      - -DCMAKE_POLICY_VERSION_MINIMUM=3.5
      - -DCMARK_TESTS=OFF
    cleanup:
      - "*"
    sources:
      - type: git
        url: https://github.com/github/cmark-gfm.git
        tag: 0.29.0.gfm.13
        commit: 587a12bb54d95ac37241377e6ddc93ea0e45439b

  - name: quorate
    buildsystem: meson
    config-opts:
      - -Ddesktop=enabled
      - -Doptimization=2
      - -Dtests=false
      # The sandbox cannot start the host's database servers.
      - -Detcd=disabled
      - -Dmongodb=disabled
      - -Dpostgresql=disabled
      - -Dredis=disabled
    sources:
      - type: archive
        path: ../quorate-@VERSION@.tar.gz
        sha256: "@SHA256@"
