/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* global Connection, describePanes, findElement, focusField, followLink, listenToAddress,
   listenToKeys, listenToPanes, listenToPopup, passTab, placePopup, quorateBundle, showControls,
   showPanePart */
/* exported activate, openFile */

// Starts the engine, and applies its updates to the page.

'use strict';

/** A download has begun by then. */
const DOWNLOAD_MS = 60000;

const REDUCED_MOTION = matchMedia('(prefers-reduced-motion: reduce)');

/** @type {Connection} */
let connection;
let hasFinger = matchMedia('(pointer: coarse)').matches;
/** The names of the parts that are shown. @type {Set<string>} */
const shownParts = new Set();

/** @param {Command} command @param {string} [motion] */
function send(command, motion) {
  connection.send(command, motion);
}

/** @param {string} id @param {string} [value] @param {string} [motion] */
function activate(id, value, motion) {
  send({do: 'activate', id, value}, motion);
}

/**
 * One byte more than `maximum` lets the engine refuse the file.
 * @param {File} file
 * @param {number} maximum
 */
async function openFile(file, maximum) {
  const bytes = new Uint8Array(await file.slice(0, maximum + 1).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  send({do: 'open-file', name: file.name, base64});
}

/** @param {{name: string, type: string, text: string}} file */
function download({name, type, text}) {
  const href = URL.createObjectURL(new Blob([text], {type}));
  Object.assign(document.createElement('a'), {href, download: name}).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_MS);
}

/** @param {string} name @param {unknown} value */
function showPart(name, value) {
  const [, kind, pane] = /^(pane|picture|marks)-(\d)$/.exec(name) ?? [];
  shownParts.add(name);
  if (kind !== undefined) {
    showPanePart(kind, Number(pane), value);
  } else if (['screen', 'tone', 'layout', 'pointer'].includes(name)) {
    document.body.dataset[name] = String(value ?? '');
  } else if (name === 'title') {
    findElement('title').textContent = String(value ?? '');
    document.title = value === null ? 'Quorate' : `${value} – Quorate`;
  } else if (name !== 'link' && name !== 'place') {
    showControls(findElement(name), /** @type {Control[] | null} */ (value) ?? []);
  }
}

/**
 * The bar grows with its sentences. So that the diagram does not jump, it shrinks only at rest, and
 * keeps its height while the diagram is pressed.
 * @param {Update} update
 */
function steadyBar({moves, delay, pressed}) {
  const bar = findElement('bar');
  const isAtRest = !moves && delay !== 0 && !pressed;
  const height = isAtRest ? '' : `${bar.getBoundingClientRect().height}px`;
  bar.style.setProperty('--reached', height);
  bar.style.maxHeight = pressed ? height : '';
}

/** @param {Update} update @param {boolean} isCurrent */
function show(update, isCurrent) {
  const {parts} = update;
  const hadFocus = document.activeElement !== document.body;
  steadyBar(update);
  // Another popup must not inherit the fields of this one.
  if (parts.place !== undefined && parts.popup !== undefined) {
    showControls(findElement('popup'), []);
  }
  for (const [name, value] of Object.entries(parts)) {
    showPart(name, value);
  }
  if (parts.place !== undefined) {
    placePopup(parts.place);
  }
  followLink(update, isCurrent);
  // A button that has gone passes the focus on.
  const hasLostFocus = hadFocus && document.activeElement === document.body;
  if (update.focus !== undefined || hasLostFocus) {
    findElement(`pane-${update.focus ?? 0}`).focus({preventScroll: true});
  }
  if (update.tab !== undefined) {
    passTab(update.tab);
  }
  if (parts.notice && findElement('notice').querySelector('[data-focused]') !== null) {
    focusField(findElement('notice'));
  }
  if (update.say !== undefined) {
    findElement('said').replaceChildren(update.say);
  }
  if (update.download !== undefined) {
    download(update.download);
  }
}

function describeMotion() {
  return {do: 'motion', reduced: REDUCED_MOTION.matches};
}

function describeDevice() {
  const {clientWidth: width, clientHeight: height} = document.documentElement;
  return {do: 'device', width, height, finger: hasFinger};
}

function listenToDevice() {
  REDUCED_MOTION.onchange = () => send(describeMotion());
  addEventListener('resize', () => send(describeDevice(), 'device'));
  addEventListener('pointerup', ({pointerType}) => {
    if (hasFinger !== (pointerType !== 'mouse')) {
      hasFinger = !hasFinger;
      send(describeDevice());
    }
  });
}

function reset() {
  shownParts.forEach((name) => showPart(name, null));
  placePopup(null);
  return [describeMotion(), describeDevice(), ...describePanes()];
}

function giveUp() {
  document.body.dataset.screen = 'failed';
}

/** Returns the first of the user's languages that the page has. */
function chooseLanguage() {
  for (const tag of navigator.languages) {
    const names = ['en', ...quorateBundle.languages];
    const found = names.find((name) => name.split('_')[0] === tag.split('-')[0]);
    if (found !== undefined) {
      return found;
    }
  }
  return 'en';
}

/** @param {string} language @returns {Promise<string>} the language that could be loaded */
function loadCatalog(language) {
  return new Promise((resolve) => {
    const script = document.createElement('script');
    script.src = `languages/${language}.js`;
    script.onload = () => resolve(language);
    script.onerror = () => resolve('en');
    document.head.append(script);
  });
}

async function start() {
  const wanted = chooseLanguage();
  const language = wanted === 'en' ? wanted : await loadCatalog(wanted);
  document.documentElement.lang = language.replace('_', '-');
  document.documentElement.dir = language === 'ar' ? 'rtl' : 'ltr';
  connection = new Connection(quorateBundle, language, {show, reset, giveUp});
  listenToPanes();
  listenToKeys();
  listenToPopup();
  listenToDevice();
  listenToAddress();
}

start().catch((error) => {
  console.error(error);
  giveUp();
});
