/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* exported runWorker */

/**
 * Runs the engine. This function's source text becomes a worker, because a page under file:// can
 * start one only from a blob. So it must use nothing else of the page. The first message starts the
 * engine, and each later one is a turn.
 * @param {(settings: object) => Promise<any>} createEngine - from Emscripten
 */
function runWorker(createEngine) {
  'use strict';

  /** @param {string} base64 */
  function unpack(base64) {
    const digits = atob(base64);
    const bytes = new Uint8Array(digits.length);
    for (let i = 0; i < digits.length; i++) {
      bytes[i] = digits.charCodeAt(i);
    }
    // Under file://, WebKit cannot read a blob in a worker.
    const packed = /** @type {ReadableStream} */ (new Response(bytes).body);
    return new Response(packed.pipeThrough(new DecompressionStream('gzip')));
  }

  const ruler = /** @type {OffscreenCanvasRenderingContext2D} */ (
    new OffscreenCanvas(1, 1).getContext('2d'));

  /** @param {string} font @param {string} text */
  function measureText(font, text) {
    ruler.font = font;
    return ruler.measureText(text).width;
  }

  /** @param {{bundle: Bundle, language: string}} settings */
  async function start({bundle, language}) {
    const wasmBinary = await unpack(bundle.module).arrayBuffer();
    const [started, files] = await Promise.all([
      createEngine({wasmBinary, measureText, locateFile: String}), unpack(bundle.files).json()]);
    if (bundle.catalog !== undefined) {
      files[`/locale/${language}/LC_MESSAGES/quorate.mo`] =
        new Uint8Array(await unpack(bundle.catalog).arrayBuffer());
    }
    for (const [path, content] of Object.entries(files)) {
      started.FS.mkdirTree(path.slice(0, path.lastIndexOf('/')));
      started.FS.writeFile(path, content);
    }
    started._quo_web_start(started.stringToNewUTF8(language));
    return started;
  }

  /** @type {Promise<any> | undefined} */
  let starting;

  self.onmessage = async ({data}) => {
    if (starting === undefined) {
      starting = start(data);
      return;
    }
    try {
      const engine = await starting;
      const commands = engine.stringToNewUTF8(data);
      const update = engine.UTF8ToString(engine._quo_web_turn(commands));
      engine._free(commands);
      self.postMessage({update});
    } catch (error) {
      self.postMessage({error: `${error}\n${error instanceof Error ? error.stack : ''}`});
    }
  };
}
