/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* global activate, commitTyping, copyLink, noteTyping, openFile, send */
/* exported showControls, showPicture, findElement */

// Turns the engine's lists of controls into elements. Text is only ever set as text.

'use strict';

/**
 * A control's element, and the function that brings it up to date.
 * @typedef {{element: HTMLElement, show: (control: Control, isNew: boolean) => void}} Widget
 */

/** @param {string} id */
function findElement(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} [properties]
 * @param {Node[]} children
 */
function make(tag, properties = {}, ...children) {
  const element = document.createElement(tag);
  Object.assign(element, properties);
  element.append(...children);
  return element;
}

/**
 * Each picture has a shadow root, so that its style sheet restyles nothing else. The engine has
 * escaped the texts in it.
 * @param {Element} host
 * @param {string} svg
 */
function showPicture(host, svg) {
  const root = host.shadowRoot ?? host.attachShadow({mode: 'open'});
  root.innerHTML = svg;
  root.querySelector('svg')?.setAttribute('style', 'display:block;width:100%;height:100%');
}

/** @param {HTMLElement} element @returns {Widget} */
function withCaption(element) {
  const picture = make('span', {className: 'picture', ariaHidden: 'true'});
  const sign = make('span', {className: 'sign'});
  const label = make('span', {className: 'label', dir: 'auto'});
  const detail = make('span', {className: 'detail', dir: 'auto'});
  element.append(picture, sign, label, detail);
  return {element, show(control) {
    picture.hidden = control.picture === undefined;
    if (control.picture !== undefined) {
      showPicture(picture, control.picture);
    }
    sign.textContent = control.sign ?? '';
    label.textContent = control.label;
    detail.textContent = control.detail ?? '';
    element.ariaPressed = control.pressed === undefined ? null : String(control.pressed);
    element.ariaDisabled = control.disabled ? 'true' : null;
  }};
}

/**
 * @param {HTMLElement} input
 * @param {(control: Control, isNew: boolean) => void} show
 * @returns {Widget}
 */
function withLabel(input, show) {
  const label = make('span', {className: 'label'});
  return {element: make('label', {}, label, input), show(control, isNew) {
    label.textContent = control.label;
    show(control, isNew);
  }};
}

/** @param {Control} first @returns {Widget} */
function buildEntry({id}) {
  const input = make('input', {type: 'text', dir: 'auto', autocomplete: 'off', spellcheck: false});
  input.oninput = () => noteTyping(id, input.value, false);
  input.onchange = () => {
    noteTyping(id, input.value, true);
    activate(id, input.value);
  };
  input.setAttribute('autocapitalize', 'off');
  return withLabel(input, (control, isNew) => {
    input.placeholder = control.hint ?? '';
    input.value = isNew ? control.value ?? '' : input.value;
  });
}

/** @param {Control} first @returns {Widget} */
function buildArea({id}) {
  const area = make('textarea', {dir: 'ltr', wrap: 'off', spellcheck: false});
  area.setAttribute('autocapitalize', 'off');
  area.oninput = () => {
    noteTyping(id, area.value, true);
    activate(id, area.value, id);
  };
  return withLabel(area, (control, isNew) => {
    if (isNew) {
      area.value = control.value ?? '';
    }
  });
}

/** @param {Control} first @returns {Widget} */
function buildChoice({id}) {
  const select = make('select', {onchange: () => activate(id, select.value)});
  return withLabel(select, (control) => {
    const choices = control.choices ?? [];
    select.replaceChildren(...choices.map(({value, label}) => new Option(label, value)));
    select.value = control.value ?? '';
  });
}

/** @param {Control} first @returns {Widget} */
function buildCheck({id}) {
  const box = make('input', {type: 'checkbox', onchange: () => activate(id, String(box.checked))});
  return withLabel(box, (control) => {
    box.checked = control.value === 'true';
  });
}

/** Its value is the chosen values, separated by spaces. @param {Control} first @returns {Widget} */
function buildToggles({id, label, choices = []}) {
  const boxes = choices.map(({value}) => make('input', {type: 'checkbox', value}));
  const labels = boxes.map((box, i) => make('label', {}, box, new Text(choices[i].label)));
  const element = make('fieldset', {}, make('legend', {textContent: label}), ...labels);
  element.onchange = () =>
    activate(id, boxes.filter((box) => box.checked).map((box) => box.value).join(' '));
  return {element, show(control, isNew) {
    for (const box of isNew ? boxes : []) {
      box.checked = (control.value ?? '').split(' ').includes(box.value);
    }
  }};
}

/** @param {Control} first @returns {Widget} */
function buildSlider({id}) {
  const slider = make('input', {type: 'range', min: '0'});
  let isPressed = false;
  slider.oninput = () => activate(id, slider.value, id);
  slider.onpointerdown = slider.onpointerup = slider.onpointercancel = ({type}) => {
    isPressed = type === 'pointerdown';
  };
  return {element: slider, show(control) {
    slider.ariaLabel = control.label;
    slider.ariaValueText = control.detail ?? '';
    if (!isPressed) {
      slider.max = String(control.maximum);
      slider.value = control.value ?? '';
    }
    if (control.focused) {
      slider.focus({preventScroll: true});
    }
  }};
}

/** It covers the ticks, and its padding lies beyond the timeline's ends. @returns {Widget} */
function buildStrip() {
  const strip = make('div');
  /** @param {PointerEvent} event */
  const report = (event) => {
    const box = strip.getBoundingClientRect();
    const inset = parseFloat(getComputedStyle(strip).paddingLeft);
    if (event.type === 'pointerdown') {
      strip.setPointerCapture(event.pointerId);
    }
    send({do: event.type, ticks: true, x: event.clientX - box.x - inset,
      width: box.width - 2 * inset, touch: event.pointerType !== 'mouse'},
    event.type === 'pointermove' ? 'ticks' : undefined);
  };
  strip.onpointerdown = strip.onpointermove = strip.onpointerup = strip.onpointercancel = report;
  strip.oncontextmenu = () => false;
  // Otherwise a browser keeps the first pixels of a finger's movement to itself.
  strip.addEventListener('touchstart', (event) => event.preventDefault(), {passive: false});
  return {element: strip, show() {}};
}

/** @param {Control} first @returns {Widget} */
function buildFileButton({maximum = 0}) {
  const input = make('input', {type: 'file'});
  input.onchange = async () => {
    for (const file of input.files ?? []) {
      await openFile(file, maximum);
    }
    input.value = '';
  };
  return buildButton(() => input.click());
}

/** @param {() => void} act @returns {Widget} */
function buildButton(act) {
  const button = make('button', {type: 'button'});
  button.onclick = () => {
    if (button.ariaDisabled !== 'true') {
      commitTyping();
      act();
    }
  };
  return withCaption(button);
}

/** @type {Record<string, (first: Control) => Widget>} */
const BUILDERS = {
  area: buildArea,
  button: ({id}) => buildButton(() => activate(id)),
  check: buildCheck,
  choice: buildChoice,
  copy: () => buildButton(copyLink),
  entry: buildEntry,
  file: buildFileButton,
  link: ({id}) => withCaption(make('a', {href: id})),
  slider: buildSlider,
  strip: buildStrip,
  text() {
    const element = make('span', {dir: 'auto'});
    return {element, show(control) {
      element.textContent = control.label;
    }};
  },
  toggles: buildToggles,
};

/** @type {WeakMap<Element, {widget: Widget, control: Control}>} */
const shownControls = new WeakMap();

/** @param {Element | undefined} old @param {Control} control */
function showControl(old, control) {
  const shown = old === undefined ? undefined : shownControls.get(old);
  const widget = shown?.widget ?? BUILDERS[control.kind](control);
  if (JSON.stringify(shown?.control) !== JSON.stringify(control)) {
    const isNew = shown === undefined || shown.control.value !== control.value
      || shown.control.serial !== control.serial;
    widget.element.className = `${control.kind} ${control.look ?? ''}`;
    widget.element.title = control.tip ?? '';
    widget.element.dataset.id = control.id;
    widget.element.toggleAttribute('data-focused', control.focused === true);
    widget.show(control, isNew);
    shownControls.set(widget.element, {widget, control});
  }
  return widget.element;
}

/**
 * An element that stays is not moved, so that it keeps the focus.
 * @param {HTMLElement} region
 * @param {Control[]} controls
 */
function showControls(region, controls) {
  const old = new Map([...region.children].map((element) => {
    const control = shownControls.get(element)?.control;
    return [`${control?.kind} ${control?.id}`, element];
  }));
  const elements = controls.map((control) => {
    const key = `${control.kind} ${control.id}`;
    const element = showControl(old.get(key), control);
    old.delete(key);
    return element;
  });
  old.forEach((element) => element.remove());
  elements.forEach((element, i) => {
    if (region.children[i] !== element) {
      region.insertBefore(element, region.children[i] ?? null);
    }
  });
}
