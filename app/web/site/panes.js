/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* global findElement, send, showPicture */
/* exported describePanes, listenToKeys, listenToPanes, passTab, showPanePart */

// Hands the input of the two diagrams to the engine, and shows their pictures.

'use strict';

const PANES = [findElement('pane-0'), findElement('pane-1')];

/** A wheel may count lines instead of pixels. */
const LINE_PX = 16;

/** With Control or Command, all other keys are the browser's. */
const PRIMARY_KEYS = /^([kszy[\]]|Arrow.*)$/i;
const FUNCTION_KEYS = /^F(?!2$|10$)\d+$/;
/** Its plain arrow keys are those of any slider. */
const TICK_KEYS = /^(o|Enter|Delete|Backspace|F2|F10|ContextMenu)$/i;

/** A pinch on a touchpad arrives as a wheel with Control, but without that key. */
let isControlHeld = false;

/** A key of a layout without Latin letters has that of its place. @param {KeyboardEvent} event */
function readKey({key, code}) {
  return /\P{ASCII}/u.test(key) && /^Key[A-Z]$/.test(code) ? code[3].toLowerCase() : key;
}

/** @param {MouseEvent | KeyboardEvent} event */
function readModifiers(event) {
  return {shift: event.shiftKey, primary: event.ctrlKey || event.metaKey, alt: event.altKey};
}

/** @param {number} pane @param {MouseEvent} event */
function describePointer(pane, event) {
  const box = PANES[pane].getBoundingClientRect();
  return {do: event.type, pane, x: event.clientX - box.x, y: event.clientY - box.y,
    button: event.button, time: event.timeStamp, ...readModifiers(event)};
}

/** @param {number} pane */
function describeSize(pane) {
  return {do: 'resize', pane, width: PANES[pane].clientWidth, height: PANES[pane].clientHeight};
}

function describePanes() {
  return PANES.map((_, pane) => describeSize(pane));
}

/** @param {number} pane @param {PointerEvent} event */
function onPointer(pane, event) {
  const isSecondary = event.button > 1;
  if (event.type === 'pointerdown' && !isSecondary) {
    PANES[pane].setPointerCapture(event.pointerId);
  }
  if (!isSecondary) {
    const touch = event.pointerType !== 'mouse';
    send({...describePointer(pane, event), pointer: event.pointerId, touch},
      event.type === 'pointermove' ? `pointer ${pane} ${event.pointerId}` : undefined);
  }
}

function listenToPanes() {
  PANES.forEach((element, pane) => {
    element.onpointerdown = element.onpointermove = element.onpointerup = element.onpointercancel =
      element.onpointerleave = (event) => onPointer(pane, event);
    element.oncontextmenu = (event) => {
      event.preventDefault();
      send(describePointer(pane, event));
    };
    // The finger that has opened a menu must not also choose the item that appears under it.
    element.addEventListener('touchend', (event) => {
      if (event.cancelable && document.querySelector('dialog[open]') !== null) {
        event.preventDefault();
      }
    });
    element.addEventListener('wheel', (event) => {
      const unit = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : LINE_PX;
      event.preventDefault();
      send({...describePointer(pane, event), dx: event.deltaX * unit, dy: event.deltaY * unit,
        pinch: event.ctrlKey && !isControlHeld && unit === 1});
    }, {passive: false});
    element.onfocus = () => send({do: 'focus', pane, visible: element.matches(':focus-visible')});
    element.onblur = () => send({do: 'blur', pane});
    element.onkeyup = (event) => send({do: 'modifiers', pane, ...readModifiers(event)});
    new ResizeObserver(() => send(describeSize(pane), `size ${pane}`)).observe(element);
  });
}

/**
 * The engine answers later, so this decides which keys are its own. A diagram gets all that a
 * browser can spare. A text field keeps its keys, and a control those without a modifier.
 * @param {KeyboardEvent} event
 * @param {boolean} isInPane
 */
function isEngineKey(event, isInPane) {
  const target = /** @type {HTMLElement} */ (event.target);
  if (event.altKey || target.closest('dialog, textarea, [type=text]') !== null) {
    return false;
  }
  if (event.ctrlKey || event.metaKey) {
    return PRIMARY_KEYS.test(readKey(event));
  }
  if (event.key === 'Escape' || (target.matches('.tick') && TICK_KEYS.test(readKey(event)))) {
    return true;
  }
  const isPlayback = target === document.body && document.body.dataset.screen === 'run'
    && /^( |ArrowLeft|ArrowRight)$/.test(event.key);
  return isPlayback || (isInPane && !FUNCTION_KEYS.test(event.key));
}

function listenToKeys() {
  document.onkeyup = window.onblur = (/** @type {Event} */ event) => {
    isControlHeld = event instanceof KeyboardEvent && event.ctrlKey;
  };
  document.onkeydown = (event) => {
    const control = /** @type {HTMLElement} */ (event.target).dataset.id;
    isControlHeld = event.ctrlKey;
    const pane = PANES.findIndex((element) => element === event.target);
    if (pane >= 0 && event.key === 'Shift') {
      send({do: 'modifiers', pane, ...readModifiers(event)});
    } else if (isEngineKey(event, pane >= 0)) {
      event.preventDefault();
      send({do: 'key', pane, control, key: readKey(event), ...readModifiers(event)});
    }
  };
}

/** Moves the focus out of a diagram. @param {number} direction */
function passTab(direction) {
  const all = /** @type {NodeListOf<HTMLElement>} */ (
    document.querySelectorAll('a, button, input, select, textarea, [tabindex]'));
  const stops = [...all].filter((element) => element.offsetParent !== null);
  const current = stops.findIndex((element) => element === document.activeElement);
  stops.at((current + direction) % stops.length)?.focus();
}

/**
 * @param {string} kind - pane, picture or marks
 * @param {number} pane
 * @param {unknown} value
 */
function showPanePart(kind, pane, value) {
  const element = PANES[pane];
  if (kind !== 'pane') {
    showPicture(findElement(`${kind}-${pane}`), String(value ?? ''));
    return;
  }
  const state = /** @type {PaneState | null} */ (value);
  findElement(`view-${pane}`).hidden = state === null;
  element.ariaLabel = state?.label ?? null;
  element.setAttribute('aria-description', state?.description ?? '');
  element.style.cursor = state?.cursor ?? '';
  element.title = state?.tip ?? '';
  element.dataset.note = state?.note ?? '';
  element.classList.toggle('low-note', state?.isNoteLow === true);
}
