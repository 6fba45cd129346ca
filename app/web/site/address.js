/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* global activate, connection */
/* exported commitTyping, copyLink, followLink, listenToAddress, noteTyping */

// Keeps the engine's link in the address, and copies it.

'use strict';

/** Browsers refuse more frequent changes of the address. */
const ADDRESS_INTERVAL_MS = 350;
const STORAGE_KEY = 'quorate:left';

/** @type {string | null} the fragment that the address should have */
let link = null;
let addressTimer = 0;
/** The fragment that the address had before its latest change. */
let formerHash = '';
/** Identifies the entry of the browser's history that is open. */
let entry = 0;
/** @type {{id: string, value: string, isSent: boolean} | null} text that the link lacks so far */
let typing = null;
/** @type {(copies: boolean) => void} */
let onCopyAnswer = () => {};

function makeAddress() {
  return location.href.split('#')[0] + (link ? `#${link}` : '');
}

/** It also marks the entry. Doing so earlier would make the browser work on a huge link again. */
function updateAddress() {
  const isCurrent = location.hash.slice(1) === link && history.state === entry;
  if (addressTimer !== 0 || link === null || isCurrent) {
    return;
  }
  formerHash = location.hash;
  history.replaceState(entry, '', makeAddress());
  addressTimer = setTimeout(() => {
    addressTimer = 0;
    updateAddress();
  }, ADDRESS_INTERVAL_MS);
}

/** @param {Update} update @param {boolean} isCurrent - it answers every command so far */
function followLink(update, isCurrent) {
  link = update.parts.link === undefined ? link : update.parts.link;
  typing = isCurrent && typing?.isSent ? null : typing;
  if (update.navigates) {
    entry = Math.random();
    history.pushState(entry, '', makeAddress());
  }
  // Otherwise the address may have changed already, and its event be on its way.
  if (update.parts.link !== undefined) {
    updateAddress();
  }
  if (update.copies !== undefined) {
    onCopyAnswer(update.copies);
  }
}

/** @param {string} id @param {string} value @param {boolean} isSent - to the engine */
function noteTyping(id, value, isSent) {
  typing = {id, value, isSent};
}

/** A field reports its text when it is left, but in Safari a tapped button takes no focus. */
function commitTyping() {
  if (typing?.isSent === false && document.activeElement instanceof HTMLInputElement) {
    document.activeElement.blur();
  }
}

/** Safari lets a page write only during the click, so the clipboard gets a promise. */
async function copyLink() {
  /** @type {Promise<boolean>} */
  const answer = new Promise((resolve) => {
    onCopyAnswer = resolve;
  });
  const text = answer.then((copies) => (copies ? makeAddress() : Promise.reject(new RangeError())));
  let outcome = 'page.link-copied';
  activate('page.copy-link');
  try {
    if (typeof ClipboardItem === 'undefined') {
      await navigator.clipboard.writeText(await text);
    } else {
      const blob = text.then((address) => new Blob([address], {type: 'text/plain'}));
      const item = new ClipboardItem({'text/plain': blob});
      await Promise.all([blob, navigator.clipboard.write([item])]);
    }
  } catch {
    outcome = 'page.link-refused';
  }
  if (await answer) {
    activate(outcome, await text);
  }
}

/**
 * The address lags behind the user, and cannot be changed once it is left. So the tab's storage
 * keeps the latest link and the typed text, for a reload or a return. Returns what it had before.
 * @param {object | null} left - null leaves the storage as it is
 */
function exchangeLeft(left) {
  try {
    const before = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? 'null');
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(left ?? before));
    return before;
  } catch {
    return null;
  }
}

function leave() {
  return exchangeLeft(link === null ? null : {entry, link, typing, formerHash});
}

/** @param {boolean} isReload */
function openAddress(isReload) {
  const left = leave();
  // A reload that overtakes a change of the address gets the former one, without the entry's mark.
  const hasOvertaken = isReload && history.state === null && left?.formerHash === location.hash;
  const isReturn = hasOvertaken || left?.entry === history.state;
  const kept = isReturn ? left : {link: location.hash.slice(1)};
  link = typing = null;
  entry = history.state ?? Math.random();
  connection.open(kept.link, kept.typing ? [{do: 'activate', ...kept.typing}] : []);
}

function listenToAddress() {
  const [load] = performance.getEntriesByType('navigation');
  addEventListener('hashchange', () => openAddress(false));
  addEventListener('pagehide', leave);
  openAddress(/** @type {PerformanceNavigationTiming | undefined} */ (load)?.type === 'reload');
}
