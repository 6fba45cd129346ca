/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* global activate, findElement */
/* exported focusField, listenToPopup, placePopup */

// The dialog that holds the engine's menu or form.

'use strict';

const POPUP = /** @type {HTMLDialogElement} */ (findElement('dialog'));

/** Between the popup and both its anchor and the window's edge, px. */
const POPUP_MARGIN = 4;

/** Where the user has last acted, in the window. */
let anchor = {x: 0, y: 0};
/** @type {Place | null} */
let shownPlace = null;

/** @param {Element} region */
function focusField(region) {
  const field = region.querySelector('[data-focused] :is(input, select)')
    ?? region.querySelector('input, select, button');
  if (field instanceof HTMLElement) {
    field.focus();
  }
  if (field instanceof HTMLInputElement) {
    field.select();
  }
}

function keepPopupInSight() {
  const {width, height} = POPUP.getBoundingClientRect();
  const limit = (/** @type {number} */ start, /** @type {number} */ room) =>
    `${Math.max(Math.min(start + POPUP_MARGIN, room - POPUP_MARGIN), POPUP_MARGIN)}px`;
  POPUP.style.left = limit(anchor.x, innerWidth - width);
  POPUP.style.top = limit(anchor.y, innerHeight - height);
}

/** To be called after the popup's controls are shown. @param {Place | null} place */
function placePopup(place) {
  const isAnother = place?.serial !== shownPlace?.serial || place?.depth !== shownPlace?.depth;
  shownPlace = place;
  if (place === null) {
    POPUP.close();
    return;
  }
  if (place.pane >= 0) {
    const box = findElement(`pane-${place.pane}`).getBoundingClientRect();
    anchor = {x: box.x + place.x, y: box.y + place.y};
  }
  findElement('popup').role = place.depth > 0 ? 'menu' : 'group';
  for (const button of POPUP.querySelectorAll('button')) {
    button.role = place.depth > 0 ? 'menuitem' : null;
  }
  if (!POPUP.open) {
    POPUP.showModal();
  }
  keepPopupInSight();
  if (isAnother) {
    focusField(POPUP);
  }
}

/** @param {KeyboardEvent} event */
function onMenuKey(event) {
  const items = [...POPUP.querySelectorAll('button')];
  const current = items.findIndex((item) => item === document.activeElement);
  /** @type {Record<string, number>} */
  const targets = {ArrowDown: (current + 1) % items.length, ArrowUp: current - 1, Home: 0, End: -1};
  if (event.key in targets) {
    event.preventDefault();
    items.at(targets[event.key])?.focus();
  } else if (event.key === 'ArrowLeft') {
    activate('popup.back');
  } else if (event.key === 'ArrowRight' && items[current]?.matches('.submenu')) {
    items[current].click();
  }
}

/**
 * Enter applies the form. Its field reports a change only when it is left.
 * @param {KeyboardEvent} event
 */
function onFormKey(event) {
  if (event.key === 'Enter' && !event.isComposing && event.target instanceof HTMLInputElement) {
    event.preventDefault();
    event.target.blur();
    event.target.focus();
    activate('popup.apply');
  }
}

/** @param {Event} event */
function noteAnchor(event) {
  const {target} = event;
  const control = target instanceof Element ? target.closest('button, input, .strip') : null;
  if (control === null || POPUP.open) {
    return;
  }
  const box = control.getBoundingClientRect();
  const isSlider = control instanceof HTMLInputElement && control.type === 'range';
  const share = isSlider ? Number(control.value) / Number(control.max) : 0;
  const isOnStrip = event instanceof PointerEvent && control.matches('.strip');
  anchor = {x: isOnStrip ? event.clientX : box.left + share * box.width, y: box.bottom};
}

function listenToPopup() {
  document.addEventListener('pointerdown', noteAnchor, true);
  document.addEventListener('keydown', noteAnchor, true);
  POPUP.onkeydown = (event) => (shownPlace?.depth ? onMenuKey : onFormKey)(event);
  POPUP.oncontextmenu = (event) => event.target instanceof HTMLInputElement;
  // The dialog has no area of its own, so only its backdrop can be the target.
  POPUP.onpointerdown = (event) => event.target !== POPUP || activate('popup.close');
  POPUP.oncancel = () => activate('popup.close');
  new ResizeObserver(keepPopupInSight).observe(POPUP);
}
