// SPDX-License-Identifier: LGPL-2.1-or-later

// build-aux/wasm/pack.py writes the script that defines this.
declare const quorateBundle: Bundle;

// Emscripten gives these to app/web/imports.js.
declare function addToLibrary(functions: object): void;
declare function abort(reason: string): never;
declare function UTF8ToString(address: number): string;
declare const Module: {measureText(font: string, text: string): number};
