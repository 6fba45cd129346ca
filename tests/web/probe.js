// SPDX-License-Identifier: LGPL-2.1-or-later

// Runs before the page. It watches the page's turns with its engine, and finds things on screen.

'use strict';

const probe = {
  worker: null,
  nWaiting: 0,
  isActive: true, // the engine has asked for another turn
  turns: [], // {began, replied, shown, commands, hasPicture, isDone}, in ms
  spoken: [],
  longestTask: 0, // of the page's own thread, in ms

  isIdle() {
    return this.nWaiting === 0 && !this.isActive;
  },

  /** Resolves to the text that an action would download. Browsers limit the rate of downloads. */
  takeDownload(action) {
    return new Promise((resolve) => {
      const original = window.download;
      window.download = (file) => {
        window.download = original;
        resolve(file.text);
      };
      window.activate(action);
    });
  },

  /** Returns the middles of the texts in a pane's layer that are `text`, from the top. */
  findTexts(layer, text) {
    const all = [...document.getElementById(layer).shadowRoot?.querySelectorAll('text') ?? []];
    return all.filter((each) => each.lastChild?.textContent === text).map((each) => {
      const box = each.getBoundingClientRect();
      return [box.x + box.width / 2, box.y + box.height / 2];
    }).sort((one, other) => one[1] - other[1]);
  },

  /** Returns the texts that an ancestor or the window cuts off. One may lie below the window only
   * if the page `scrolls`. */
  findCutOff(selector, scrolls) {
    const contains = (outer, box) => box.left >= outer.left - 1 && box.right <= outer.right + 1
      && box.top >= outer.top - 1 && box.bottom <= outer.bottom + 1;
    const {clientWidth, clientHeight} = document.documentElement;
    const sight = new DOMRect(0, 0, clientWidth, scrolls ? Infinity : clientHeight);
    const isWhole = (element) => {
      const range = document.createRange();
      const frames = [sight];
      range.selectNodeContents(element);
      for (let each = element; each !== document.body; each = each.parentElement) {
        if (getComputedStyle(each).overflow !== 'visible') {
          frames.push(each.getBoundingClientRect());
        }
      }
      const lines = [...range.getClientRects()];
      return lines.length > 0 && lines.every((box) => frames.every((one) => contains(one, box)));
    };
    const all = [...document.querySelectorAll(selector)].filter((each) => each.textContent !== '');
    return all.filter((each) => !isWhole(each)).map((each) => each.textContent);
  },

  /** Returns the visible control whose label is `label`, or begins with it if it ends in "*". */
  findControl(label) {
    const matches = (text) =>
      label.endsWith('*') ? text.startsWith(label.slice(0, -1)) : text === label;
    const scope = document.querySelector('dialog[open]') ?? document;
    return [...scope.querySelectorAll('[data-id], #home')].find((each) =>
      !each.matches('.text') && each.getClientRects().length > 0
      && matches(each.ariaLabel ?? (each.querySelector('.label') ?? each).textContent));
  },
};

new PerformanceObserver((list) => {
  const durations = list.getEntries().map((each) => each.duration);
  probe.longestTask = Math.max(probe.longestTask, ...durations);
}).observe({type: 'longtask'});

window.Worker = class extends Worker {
  constructor(address) {
    super(address);
    probe.worker = this;
    probe.nWaiting = 0;
    probe.isActive = true;
    this.addEventListener('message', ({data}) => {
      const turn = probe.turns.at(-1);
      const update = JSON.parse(data.update ?? '{"parts": {}, "delay": 0}');
      probe.nWaiting--;
      probe.isActive = update.moves || update.delay >= 0;
      probe.spoken.push(...update.say === undefined ? [] : [update.say]);
      turn.hasPicture = Object.keys(update.parts).some((name) => name.startsWith('picture'));
      turn.isDone = update.delay !== 0;
      turn.replied = performance.now();
    });
  }

  /** A turn is shown once the page has applied it and laid it out. */
  set onmessage(handler) {
    super.onmessage = (event) => {
      const turn = probe.turns.at(-1);
      const began = performance.now();
      handler(event);
      document.body.getBoundingClientRect();
      turn.shown = turn.replied + performance.now() - began;
    };
  }

  postMessage(message) {
    if (typeof message === 'string') {
      probe.nWaiting++;
      const commands = JSON.parse(message).map((each) => each.do);
      probe.turns.push({began: performance.now(), commands});
    }
    super.postMessage(message);
  }
};
