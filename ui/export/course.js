/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Remembers which lessons of a course are finished. Some browsers keep a separate storage for each
 * local file, so under file:// the links between the pages carry the list as well. */
'use strict';

(() => {
  const key = 'quorate:' + location.pathname.replace(/[^/]*$/, '');
  const finished = new Set(new URLSearchParams(location.search).getAll('done'));
  const lessons = [...document.querySelectorAll('#chapters a')];

  function synchronize() {
    try {
      const stored = JSON.parse(localStorage.getItem(key) ?? '[]');
      stored.forEach(name => finished.add(name));
      // Writing back what was read could undo another page's write.
      if (finished.size > stored.length)
        localStorage.setItem(key, JSON.stringify([...finished]));
      return location.protocol !== 'file:';
    } catch {
      return false;
    }
  }

  function showProgress() {
    const isDone = link => finished.has(link.dataset.page);
    const count = lessons.filter(isDone).length, open = lessons.find(link => !isDone(link));
    const resume = document.getElementById('resume');
    lessons.forEach(link => link.classList.toggle('done', isDone(link)));
    document.querySelector('progress').value = count;
    document.getElementById('count').textContent = count;
    resume.hidden = !open;
    resume.href = (open ?? resume).href;
    resume.textContent = count > 0 ? resume.dataset.resume : resume.dataset.start;
  }

  function update() {
    const list = synchronize() ? [] : [...finished].map(name => ['done', name]);
    for (const link of document.querySelectorAll('a[data-page]'))
      link.search = new URLSearchParams(list);
    if (lessons.length > 0)
      showProgress();
  }

  /* The address of a step is for sharing, and must not pass the progress on. */
  if (location.search.includes('done='))
    history.replaceState(null, '', location.href.replace(/\?[^#]*/, ''));
  addEventListener('finished', () => {
    finished.add(document.body.dataset.page);
    update();
  });
  addEventListener('pageshow', update);
  update();
})();
