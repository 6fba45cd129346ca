# SPDX-License-Identifier: LGPL-2.1-or-later
class Quorate < Formula
  desc "Workbench for consistency in distributed systems"
  homepage "@HOMEPAGE@"
  url "@DOWNLOADS@/quorate-@VERSION@.tar.gz"
  sha256 "@SHA256@"
  license "LGPL-2.1-or-later"

  depends_on "cmark-gfm" => :build
  depends_on "meson" => :build
  depends_on "ninja" => :build
  depends_on "pkgconf" => :build
  depends_on "adwaita-icon-theme"
  depends_on "cairo"
  depends_on "gettext"
  depends_on "giflib"
  depends_on "glib"
  depends_on "graphene"
  depends_on "gtk4"
  depends_on "gtksourceview5"
  depends_on "json-glib"
  depends_on "libpng"
  depends_on "pango"

  uses_from_macos "python" => :build

  def install
    system "meson", "setup", "_build", "-Ddesktop=enabled", "-Dtests=false", *std_meson_args
    system "meson", "compile", "-C", "_build"
    # With a destdir, the caches that all packages share are left to post_install.
    system "meson", "install", "-C", "_build", "--destdir", "/"
  end

  def post_install
    system Formula["glib"].opt_bin/"glib-compile-schemas", HOMEBREW_PREFIX/"share/glib-2.0/schemas"
    system Formula["gtk4"].opt_bin/"gtk4-update-icon-cache", "-f", "-t",
           HOMEBREW_PREFIX/"share/icons/hicolor"
  end

  test do
    system bin/"quorate-cli", "export", "raft-leader-crash", "--view", "sequence", "-o", "run.svg"
    assert_match "RequestVote", (testpath/"run.svg").read
  end
end
