/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Shows the beats of a lesson one after another. Requires player.js. The page has the words of
 * all beats and outcomes, and each of them names its frames in data-wide and data-narrow. */
'use strict';

const SWIPE_MIN = 50; /* px */
const HOLD_MIN = 1200; /* ms */
const [pane, picture, said, play, previous, next] =
  ['pane', 'picture', 'said', 'play', 'previous', 'next'].map(id => document.getElementById(id));
const all = (selector, root = document) => [...root.querySelectorAll(selector)];
const beats = all('.beat'), onward = document.getElementById('onward');
const change = document.getElementById('change'), ownRun = change?.href;
const narrow = matchMedia('(max-width: 1000px)');
const forward = document.dir === 'rtl' ? -1 : 1;
let current = 0;
let source; /* the beat or outcome in the picture */
let spoken; /* the beat whose words are shown */
let setting; /* the controls' positions, once they have been moved */
let isPlaying = false, hasMoved = false, timer = 0, began = 0;

const layout = () => narrow.matches ? 'narrow' : 'wide';

function clip(of = source) {
  const [first, last, ms, width, height, least] = of.dataset[layout()].split(' ').map(Number);
  return { first, last, ms, width, height, least };
}

function updateButtons() {
  const beat = beats[current], isOver = current === beats.length - 1 && !request;
  const hadFocus = isOver && document.activeElement === next;
  play.textContent = isPlaying ? play.dataset.pause : play.dataset.play;
  previous.ariaDisabled = current === 0;
  next.textContent = beat.dataset.next ?? next.dataset.next;
  next.classList.toggle('main', !beat.classList.contains('question'));
  next.ariaDisabled = isOver;
  if (onward) {
    const wasOnward = document.activeElement === onward;
    next.hidden = isOver;
    onward.hidden = !isOver;
    if (hadFocus || wasOnward)
      (isOver ? onward : next).focus({ preventScroll: true });
  }
  for (const targets of all('.targets'))
    targets.classList.toggle('on', !request && targets.dataset.of === `${current} ${layout()}`);
  document.body.dataset.state = request ? 'moving' : 'held';
}

function showWords(beat) {
  if (beat === spoken)
    return;
  const hadFocus = document.activeElement?.closest('.beat, .targets');
  spoken = beat;
  began = performance.now();
  beats.forEach(other => other.classList.toggle('on', other === beat));
  said.textContent = `${all('#track a')[beat.dataset.step].ariaLabel}. ${beat.innerText}`;
  if (hadFocus)
    (next.hidden ? onward : next).focus({ preventScroll: true });
  /* If a phone has no room for the whole step, the headings give way. */
  if (narrow.matches || pane.getBoundingClientRect().top < 0)
    pane.scrollIntoView();
}

/* Play leaves the time to read, and ends where the student has something to do. */
function hold() {
  const beat = beats[current], isLast = beat === beats.at(-1);
  stop();
  clearTimeout(timer);
  draw(clip().last);
  showWords(beat);
  isPlaying &&= !isLast && !beat.dataset.next && !beat.querySelector('form');
  if (isPlaying) {
    timer = setTimeout(() => go(current + 1, true),
      Math.max(began + Number(beat.dataset.reading) - performance.now(), HOLD_MIN));
  }
  /* Following a link to the last step does not finish the lesson. */
  if (isLast && (hasMoved || beats.length === 1))
    dispatchEvent(new Event('finished'));
  updateButtons();
}

/* The centres of a frame's texts in the pane, by their words and place. */
function locateTexts(frame) {
  draw(frame);
  return new Map(all('text', reel).map(text => {
    const { x, width } = text.getBoundingClientRect(), centre = x + width / 2 + pane.scrollLeft;
    return [text.textContent + ' ' + Math.round(centre), centre];
  }));
}

/* Scrolls a picture that is wider than the screen to the texts that are new in this step. */
function followSubject() {
  if (pane.scrollWidth <= pane.clientWidth + 1)
    return;
  const before = locateTexts(current > 0 ? clip(beats[current - 1]).last : clip().first);
  const added = [...locateTexts(clip().last)].filter(([key]) => !before.has(key))
    .map(([, centre]) => centre).sort((a, b) => a - b);
  if (added.length > 0 || current === 0) {
    pane.scrollTo({
      left: (added[added.length >> 1] ?? 0) - pane.clientWidth / 2,
      behavior: reducedMotion.matches ? 'auto' : 'smooth',
    });
  }
}

/* Change This Run opens the setting that is in the picture. */
function linkRun() {
  const positions = source.closest('[data-positions]')?.dataset.positions;
  if (change)
    change.href = positions ? change.dataset.pattern.replace(/\*(?=[^*]*$)/, positions) : ownRun;
}

function showPicture(element, isAnimated) {
  source = element;
  linkRun();
  const { first, last, ms, width, height, least } = clip();
  picture.setAttribute('viewBox', `0 0 ${width} ${height}`);
  pane.style.setProperty('--width', width);
  pane.style.setProperty('--height', height);
  pane.style.setProperty('--least', least / 100 + 'px');
  reel.setAttribute('aria-label', source.dataset.seen);
  followSubject();
  if (!isAnimated || reducedMotion.matches || first === last)
    return hold();
  clearTimeout(timer);
  draw(first);
  run(last, () => 1000 * (last - first) / ms, () => request || hold());
  updateButtons();
}

/* Returns the outcome of the setting or its open solution, and makes the controls show it. */
function showSetting(form) {
  const positions = setting ?? form.dataset.initial;
  positions.split(' ').forEach((value, i) => {
    const input = form.elements['control-' + i];
    input.value = value;
    if (input.type === 'range') {
      const labels = all('.values > *', input.parentNode);
      labels.forEach((label, k) => label.classList.toggle('on', k === +value));
      input.setAttribute('aria-valuetext', labels[value].textContent);
    }
  });
  for (const outcome of all('.outcome', form))
    outcome.classList.toggle('on', outcome.dataset.setting === positions);
  return form.querySelector('.outcome.on [open]') ?? form.querySelector('.outcome.on');
}

/* A puzzle that is solved stays so in other steps. */
function onSolution({ target }) {
  const { setting } = target.parentNode.dataset, form = beats[current].querySelector('form');
  for (const same of all(`[data-setting="${setting}"] [data-model="${target.dataset.model}"]`))
    same.open = target.open;
  if (!form?.contains(target))
    return;
  showPicture(showSetting(form), false);
  reveal(target);
}

/* On a small screen, the result may lie below the edge. */
const reveal = element => element.scrollIntoView({ block: 'nearest' });

function onControl({ currentTarget: form }) {
  setting = [...new FormData(form).values()].join(' ');
  isPlaying = false;
  showPicture(showSetting(form), true);
  said.textContent = form.querySelector('.outcomes').innerText;
  reveal(source);
}

function show(index, isAnimated) {
  const beat = beats[index], form = beat.querySelector('form');
  /* Consecutive steps with controls share their setting, unless they start from different ones. */
  if (!form || form.dataset.initial !== beats[current].querySelector('form')?.dataset.initial)
    setting = undefined;
  current = index;
  beat.querySelector('.picked')?.classList.remove('picked');
  all('#track a').forEach((link, step) => {
    link.classList.toggle('on', step <= beat.dataset.step);
    link.ariaCurrent = step === +beat.dataset.step ? 'step' : null;
  });
  showPicture(form ? showSetting(form) : beat, isAnimated && !form);
  /* The sentence of an answer waits for the end of its motion. */
  showWords(request && beat.dataset.link.endsWith('answer') ? beats[index - 1] : beat);
}

function go(index, isAnimated) {
  if (!beats[index])
    return;
  hasMoved = true;
  show(index, isAnimated);
  location.hash = beats[index].dataset.link;
}

const linked = () => Math.max(beats.findIndex(beat => '#' + beat.dataset.link === location.hash), 0);

function goOn() {
  if (request)
    hold();
  else if (beats[current].classList.contains('question'))
    answer();
  else
    go(current + 1, true);
}

function goBack() {
  isPlaying = false;
  go(Math.max(current - 1, 0), false);
}

/* Without a choice, the question is skipped. */
function answer(choice) {
  if (!beats[current].classList.contains('question'))
    return;
  beats[current + 1].dataset.verdict = choice?.dataset.is ?? '';
  all('.picked').forEach(other => other.classList.remove('picked'));
  choice?.classList.add('picked');
  go(current + 1, true);
}

function togglePlay() {
  isPlaying = !isPlaying;
  clearTimeout(timer);
  if (!isPlaying || request)
    updateButtons();
  else if (current === beats.length - 1)
    go(0, true);
  else
    goOn();
}

function onKey(event) {
  const { key, target } = event, choice = all('[data-is]', beats[current])[key - 1];
  const isPress = key === ' ' || key === 'Enter';
  const action = isPress && target.dataset?.is ? () => answer(target)
    : choice ? () => answer(choice)
      : {
        ' ': goOn, pagedown: goOn, n: goOn, pageup: goBack, p: goBack, k: togglePlay,
        arrowright: forward > 0 ? goOn : goBack,
        arrowleft: forward > 0 ? goBack : goOn,
        r: () => showPicture(source, true),
        home: () => go(0, false),
        end: () => go(beats.length - 1, false),
      }[key.toLowerCase()];
  const isTaken = target.matches('input') ? /^(Arrow|Home|End| )/.test(key)
    : isPress && target.matches('button, summary');
  if (!action || isTaken || event.ctrlKey || event.altKey || event.metaKey || event.shiftKey)
    return;
  event.preventDefault();
  action();
}

/* A picture that is zoomed in, or wider than the screen, is dragged instead. */
function watchSwipes() {
  let start;
  pane.addEventListener('touchstart', ({ touches }) => {
    start = touches.length === 1 && pane.scrollWidth <= pane.clientWidth + 1
      && visualViewport.scale < 1.01 && touches[0];
  }, { passive: true });
  pane.addEventListener('touchend', ({ changedTouches: [end] }) => {
    const x = start ? start.clientX - end.clientX : 0;
    if (Math.abs(x) > SWIPE_MIN && Math.abs(x) > 2 * Math.abs(start.clientY - end.clientY))
      (x * forward > 0 ? goOn : goBack)();
  });
}

load(+picture.dataset.frames).then(() => {
  play.addEventListener('click', togglePlay);
  previous.addEventListener('click', goBack);
  next.addEventListener('click', goOn);
  for (const choice of all('[data-is]'))
    choice.addEventListener('click', () => answer(choice));
  for (const form of all('form')) {
    form.addEventListener('input', onControl);
    form.addEventListener('submit', event => event.preventDefault());
    form.addEventListener('toggle', onSolution, true);
  }
  all('#track a').forEach((link, step) => link.addEventListener('click', event => {
    if (event.ctrlKey || event.metaKey || event.shiftKey)
      return;
    event.preventDefault();
    go(beats.findIndex(beat => +beat.dataset.step === step), true);
  }));
  addEventListener('keydown', onKey);
  addEventListener('hashchange', () => {
    if (linked() === current)
      return;
    isPlaying = false;
    show(linked(), false);
  });
  narrow.addEventListener('change', () => showPicture(source, false));
  reducedMotion.addEventListener('change', hold);
  watchSwipes();
  reel.setAttribute('role', 'img');
  show(linked(), true);
});
