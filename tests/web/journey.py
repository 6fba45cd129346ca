# SPDX-License-Identifier: LGPL-2.1-or-later
"""One journey for the browsers that are driven by the commands of WebDriver."""

import abc
import time

import reference
import tap
from chains import MARKS
from documents import STUCK
from page import PATIENCE_S, local, served

PLACES = {'server': served, 'file': local}
RIGHT_BUTTON = 2
REST_S = 1


def wait_for(condition, what):
    deadline = time.monotonic() + PATIENCE_S
    while not (value := condition()):
        assert time.monotonic() < deadline, f'{what} did not come'
        time.sleep(0.05)
    return value


class Driven(abc.ABC):
    @abc.abstractmethod
    def navigate(self, address):
        """Returns when the page has loaded."""

    @abc.abstractmethod
    def value(self, expression):
        """Evaluates JavaScript in the page."""

    @abc.abstractmethod
    def perform(self, actions):
        """Takes WebDriver's list of input sources."""

    def find_at_rest(self, element):
        """A diagram is laid out again when the engine learns its size."""
        expression = f'{element}?.getBoundingClientRect().toJSON()'
        box = self.value(expression)
        time.sleep(REST_S)
        return box if box == self.value(expression) else None

    def click(self, element, button=0):
        box = wait_for(lambda: self.find_at_rest(element), element)
        move = {'type': 'pointerMove', 'x': round(box['x'] + box['width'] / 2),
                'y': round(box['y'] + box['height'] / 2)}
        press = [{'type': kind, 'button': button} for kind in ('pointerDown', 'pointerUp')]
        self.perform([{'type': 'pointer', 'id': 'mouse', 'actions': [move, *press]}])

    def choose(self, label):
        self.click('[...document.querySelectorAll("a, button")].findLast((each) =>'
                   f'(each.querySelector(".label") ?? each).textContent === {label!r})')

    def await_sentence(self, words):
        sentences = 'document.getElementById("sentences").textContent'
        try:
            wait_for(lambda: words in self.value(sentences), words)
        except AssertionError as error:
            raise AssertionError(f'{error}: {self.value(sentences)}') from None


def make_and_link_a_crash(browser, place):
    browser.navigate(PLACES[place]())
    browser.choose('Sequence diagram')
    browser.await_sentence('choose Crash')
    wait_for(lambda: browser.value('document.getElementById("marks-0").shadowRoot !== null'),
             'the suggestion’s ring')
    browser.click(MARKS % 'rect' + '.at(-1)', RIGHT_BUTTON)
    browser.choose('Crash')
    browser.await_sentence(STUCK)
    wait_for(lambda: 'data=' in browser.value('location.hash'), 'the link')
    address = browser.value('location.href')
    run = reference.report_on_text(reference.decode(address))
    browser.choose('Show Me')
    browser.await_sentence('T1 aborted')
    browser.choose('Undo')
    browser.await_sentence(STUCK)
    browser.navigate('about:blank')
    browser.navigate(address)
    for sentence in reference.headline(run).split('. '):
        browser.await_sentence(sentence)
    tap.same(browser.value('document.getElementById("notice").textContent'), '')
