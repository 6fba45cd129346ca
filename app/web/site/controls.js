/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* global activate, copyLink, openFile */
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
  input.onchange = () => activate(id, input.value);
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
  area.oninput = () => activate(id, area.value, id);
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

/** A pointer that has moved less far along a tick has clicked it, px. */
const TICK_SLACK = 4;

/** A tick has a drop and a menu. @param {Control} first @returns {Widget} */
function buildSlider({id, drop, menu}) {
  const slider = make('input', {type: 'range', min: '0'});
  /** @type {{x: number, value: string} | null} */
  let press = null;
  let hasMoved = false;
  let isStepping = false; // the latest input came from a key or a screen reader
  // A mere touch already changes the value.
  slider.oninput = () => {
    isStepping = press === null;
    if (isStepping || hasMoved || drop === undefined) {
      activate(id, slider.value, id);
    }
  };
  slider.onpointerdown = (event) => {
    press = event.button === 0 ? {x: event.clientX, value: slider.value} : null;
    hasMoved = isStepping = false;
  };
  slider.onpointermove = (event) => {
    hasMoved ||= press !== null && Math.abs(event.clientX - press.x) >= TICK_SLACK;
  };
  slider.onpointerup = slider.onpointercancel = () => {
    if (drop !== undefined && press !== null) {
      slider.value = hasMoved ? slider.value : press.value;
      activate(hasMoved ? drop : menu ?? '', slider.value);
    }
    press = null;
  };
  if (drop !== undefined) {
    /** @param {Event} event */
    const openMenu = (event) => {
      event.preventDefault();
      return press !== null || activate(menu ?? '');
    };
    slider.oncontextmenu = openMenu;
    slider.onkeydown = (event) => event.key !== 'Enter' || openMenu(event);
    slider.onchange = () => !isStepping || activate(drop, slider.value);
  }
  return {element: slider, show(control) {
    slider.ariaLabel = control.label;
    slider.ariaValueText = control.detail ?? '';
    if (press === null) {
      slider.max = String(control.maximum);
      slider.value = control.value ?? '';
    }
  }};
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
  return withCaption(make('button', {onclick: () => input.click()}));
}

/** @param {Control} first @param {string | null} role @returns {Widget} */
function buildButton({id}, role = null) {
  const button = make('button', {type: 'button', role});
  button.onclick = () => button.ariaDisabled === 'true' || activate(id);
  return withCaption(button);
}

/** @type {Record<string, (first: Control) => Widget>} */
const BUILDERS = {
  area: buildArea,
  button: (first) => buildButton(first),
  check: buildCheck,
  choice: buildChoice,
  copy: () => withCaption(make('button', {onclick: copyLink})),
  entry: buildEntry,
  file: buildFileButton,
  item: (first) => buildButton(first, 'menuitem'),
  link: ({id}) => withCaption(make('a', {href: id})),
  slider: buildSlider,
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
