/* SPDX-License-Identifier: LGPL-2.1-or-later */

// The functions that the engine imports. Emscripten reads this file when it links.

/* global addToLibrary, abort, Module, UTF8ToString */

addToLibrary({
  /** @type {(font: number, text: number) => number} */
  quo_browser_measure_text: (font, text) =>
    Module['measureText'](UTF8ToString(font), UTF8ToString(text)),

  // GLib names these functions, which Emscripten lacks and the page never reaches.
  res_query: () => abort('res_query'),
  posix_spawnp: () => abort('posix_spawnp'),
  pthread_getname_np: () => abort('pthread_getname_np'),
  pthread_getaffinity_np: () => abort('pthread_getaffinity_np'),
  __sched_cpucount: () => abort('__sched_cpucount'),
});
