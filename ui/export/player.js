/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plays the frames of an exported run. Quorate's ui/scene/reel.c says how they are packed. */
'use strict';

const [END, KEEP, JUMP, MOVE, NEW] = [0, 1, 2, 3, 4];
const [reel, controls, button, slider, speed, said] =
  ['reel', 'controls', 'play', 'time', 'speed', 'said'].map(id => document.getElementById(id));
const marks = [...document.querySelectorAll('#marks option')];
const story = [...document.querySelectorAll('#story li')];
const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
const pictures = [];
let position = 0; /* in frames, with a fraction while it plays */
let shown = -1;
let request = 0;  /* for the next picture; 0 while it pauses */

async function inflate(base64) {
  const bytes = Uint8Array.from(atob(base64), letter => letter.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate'));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

function varints(bytes) {
  let at = 0;
  return () => {
    let bits = 0;
    for (let weight = 1, byte = 128; byte >= 128; weight *= 128) {
      byte = bytes[at++];
      bits += (byte & 127) * weight;
    }
    return bits % 2 ? (1 - bits) / 2 : bits / 2;
  };
}

function moved(piece, nextNumber) {
  const speeds = piece.speeds.map(last => last + nextNumber());
  return { shape: piece.shape, speeds, values: piece.values.map((last, i) => last + speeds[i]) };
}

function readFrame(before, shapes, nextStep, nextNumber) {
  const pieces = [];
  for (let cursor = 0; ;) {
    const step = nextStep(), number = nextStep();
    if (step === END)
      return pieces;
    if (step === JUMP) {
      cursor += number;
    } else if (step === NEW) {
      const values = shapes[number].slice(1).map(nextNumber);
      pieces.push({ shape: shapes[number], values, speeds: values.map(() => 0) });
    } else {
      for (const piece of before.slice(cursor, cursor += number))
        pieces.push(step === MOVE ? moved(piece, nextNumber) : piece);
    }
  }
}

function markup({ shape, values }) {
  const sums = [0, 0];
  return shape[0] + values.map((value, i) => (sums[i % 2] += value) / 100 + shape[i + 1]).join('');
}

function show(wanted) {
  position = Math.max(0, Math.min(wanted, pictures.length - 1));
  if (Math.floor(position) === shown)
    return;
  slider.value = shown = Math.floor(position);
  reel.innerHTML = pictures[shown].map(markup).join('');
  slider.setAttribute('aria-valuetext', [...reel.querySelectorAll('text')].pop().textContent);

  const step = marks.findLastIndex(mark => +mark.value <= shown);
  const text = marks[step]?.dataset.text ?? '';
  if (said.textContent !== text)
    said.textContent = text;
  story.forEach((item, i) => item.setAttribute('aria-current', i === step));
}

function pause() {
  cancelAnimationFrame(request);
  request = 0;
  button.textContent = button.dataset.play;
}

function play() {
  let last;
  const advance = now => {
    /* A hidden tab gets no pictures, and goes on where it was. */
    const seconds = Math.min((now - (last ?? now)) / 1000, 0.25);
    last = now;
    request = requestAnimationFrame(advance);
    show(position + seconds * controls.dataset.rate * speed.value);
    if (shown === pictures.length - 1)
      pause();
  };
  if (shown === pictures.length - 1)
    show(0);
  button.textContent = button.dataset.pause;
  request = requestAnimationFrame(advance);
}

function toggle() {
  (request ? pause : play)();
}

function seek(frame) {
  pause();
  show(+frame);
}

function onKey(event) {
  const stride = event.shiftKey ? +controls.dataset.rate : 1;
  const action = {
    ' ': toggle,
    arrowleft: () => seek(shown - stride),
    arrowright: () => seek(shown + stride),
    home: () => seek(0),
    end: () => seek(Infinity),
    n: () => seek(marks.find(mark => +mark.value > shown)?.value ?? Infinity),
    p: () => seek(marks.findLast(mark => +mark.value < shown)?.value ?? 0),
  }[event.key.toLowerCase()];
  const isTaken = event.target === speed || (event.key === ' ' && event.target === button);
  if (!action || isTaken || event.ctrlKey || event.altKey || event.metaKey)
    return;
  event.preventDefault();
  action();
}

async function start() {
  const [text, steps, numbers] =
    await Promise.all(['shapes', 'steps', 'numbers'].map(name => inflate(reel.dataset[name])));
  const shapes = new TextDecoder().decode(text).split('\n').map(line => line.split('\x01'));
  const nextStep = varints(steps), nextNumber = varints(numbers);
  while (pictures.length <= +slider.max)
    pictures.push(readFrame(pictures.at(-1), shapes, nextStep, nextNumber));

  button.addEventListener('click', toggle);
  slider.addEventListener('input', () => seek(slider.value));
  story.forEach((item, i) => item.addEventListener('click', () => seek(marks[i].value)));
  addEventListener('keydown', onKey);
  reducedMotion.addEventListener('change', pause);
  seek(0);
  controls.hidden = false;
  if (!reducedMotion.matches)
    play();
}

start();
