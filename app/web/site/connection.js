/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* global runWorker */
/* exported Connection */

'use strict';

/** Takes turns with the engine, and starts it again if it traps or hangs. */
class Connection {
  /** A turn that takes longer has hung. */
  static PATIENCE_MS = 10000;

  /** @type {Worker} */ #worker;
  /** @type {Command[]} */ #queue = [];
  #isWaiting = false;
  #timer = 0;
  #frame = 0;

  /** @type {string | null} the latest link */ #link = null;
  /** @type {string | null} the latest whose work was finished */ #safeLink = null;
  /** @type {string[] | null} those that are left to try after a failure */ #attempts = null;

  /**
   * @param {Bundle} bundle
   * @param {string} language
   * @param {object} page
   * @param {(update: Update, isCurrent: boolean) => void} page.show - no command is waiting
   * @param {() => Command[]} page.reset - forgets all parts, and returns what an engine must know
   * @param {() => void} page.giveUp
   */
  constructor(bundle, language, page) {
    const code = `${bundle.loader};(${runWorker})(createEngine);`;
    this.script = URL.createObjectURL(new Blob([code], {type: 'text/javascript'}));
    this.settings = {bundle, language};
    this.page = page;
    this.#worker = this.#start();
  }

  #start() {
    const worker = new Worker(this.script);
    worker.onmessage = ({data}) => this.#receive(data);
    worker.onerror = () => this.#recover('trap');
    worker.postMessage(this.settings);
    this.#isWaiting = false;
    this.#queue = this.page.reset();
    return worker;
  }

  /** @param {string} fragment @param {Command[]} edits - are made before it is shown */
  open(fragment, edits) {
    this.#link = fragment;
    this.#safeLink = this.#attempts = null;
    this.#queue.push({do: 'open-link', fragment}, ...edits);
    if (!this.#isWaiting) {
      this.#takeTurn();
    }
  }

  /**
   * While the engine is busy, only the latest position of a pointer or a slider is kept.
   * @param {Command} command
   * @param {string} [motion] - names what is moving
   */
  send(command, motion) {
    if (motion !== undefined && this.#queue.at(-1)?.motion === motion) {
      this.#queue.pop();
    }
    this.#queue.push({...command, motion});
    if (!this.#isWaiting) {
      this.#takeTurn();
    }
  }

  #takeTurn() {
    clearTimeout(this.#timer);
    cancelAnimationFrame(this.#frame);
    this.#isWaiting = true;
    this.#timer = setTimeout(() => this.#recover('timeout'), Connection.PATIENCE_MS);
    this.#worker.postMessage(JSON.stringify(this.#queue.splice(0)));
  }

  /** @param {{update?: string, error?: string}} reply */
  #receive(reply) {
    if (reply.update === undefined) {
      console.error(reply.error);
      this.#recover('trap');
      return;
    }
    clearTimeout(this.#timer);
    const update = /** @type {Update} */ (JSON.parse(reply.update));
    this.#link = update.parts.link === undefined ? this.#link : update.parts.link;
    if (update.delay !== 0) {
      this.#safeLink = this.#link;
      this.#attempts = null;
    }
    this.page.show(update, this.#queue.length === 0);
    this.#isWaiting = false;
    if (this.#queue.length > 0 || update.delay === 0) {
      this.#takeTurn();
    } else if (update.moves) {
      this.#frame = requestAnimationFrame(() => this.#takeTurn());
    } else if (update.delay > 0) {
      this.#timer = setTimeout(() => this.#takeTurn(), update.delay);
    }
  }

  /**
   * Tries the latest link, unless that has hung, and then the one before the latest edit.
   * @param {'trap' | 'timeout'} failure
   */
  #recover(failure) {
    const links = [failure === 'trap' ? this.#link : null, this.#safeLink];
    const hasTriedAll = this.#attempts !== null && this.#link === null;
    clearTimeout(this.#timer);
    this.#worker.terminate();
    if (hasTriedAll) {
      this.#isWaiting = true;
      this.page.giveUp();
      return;
    }
    this.#attempts ??= [...new Set(links)].filter((link) => link !== null);
    this.#link = this.#attempts.shift() ?? null;
    this.#worker = this.#start();
    this.send({do: 'open-link', fragment: this.#link ?? undefined, failure});
  }
}
