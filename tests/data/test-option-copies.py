#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Texts that repeat an option agree with the program: test-option-copies.py CLI MAN_PAGE SCHEMA."""

import json
import os
import re
import sys
from pathlib import Path

import tap

CLI, MAN_PAGE, SCHEMA = sys.argv[1:]
PAGE = re.sub(r'\\(f[BIR])?', '', Path(MAN_PAGE).read_text(encoding='utf-8'))
REFERENCE = Path(os.environ['QUORATE_DATA_DIR'], 'help/reference/pictures-reference.md')


def completions(*words):
    return [line.split('\t')[0] for line in tap.call(CLI, '--complete', *words, '').splitlines()]


def help_entries(command):
    text = tap.call(CLI, command, '--help')
    return dict(re.findall(r'^  (?:-\w, )?(--[\w-]+)(.*(?:\n {6,}.*)*)', text, re.M))


def man_entries(command):
    """Returns each entry's heading and text."""
    part = re.search(rf'^\.SS "?{command}[ "\n].*?(?=^\.S[SH])', PAGE, re.S | re.M)[0]
    return [entry.split('\n', 1) for entry in part.split('.TP\n')[1:]]


def lists_of_values_are_complete():
    """A text that names several values of an option, other than as examples, names all of them."""
    omissions, lists = [], set()
    for command in completions():
        entries = man_entries(command)
        for option, usage in help_entries(command).items():
            values = set(completions(command, option)) if usage.startswith('=') else set()
            manual = ' '.join(f'{heading} {text}' for heading, text in entries
                              if option in re.findall(r'--[\w-]+', heading))
            for place, text in ('help', usage), ('man page', manual):
                words = re.findall(r'[\w-]+', text)
                if len(values & set(words)) < 2 or 'such as' in ' '.join(words):
                    continue
                lists.add((command, option, place))
                omissions += [(command, option, place, value) for value in values - set(words)]
    tap.same(omissions, [])
    assert {('export', '--hide', 'help'), ('export', '--hide', 'man page')} <= lists, lists


def the_man_page_describes_an_option_once():
    for command in completions():
        headings = [heading for heading, _ in man_entries(command)]
        tap.same([heading for heading in headings if headings.count(heading) > 1], [])


def the_manual_lists_the_parts_of_a_figure():
    sentence = re.search(r'`--hide` takes (.*?)\.', REFERENCE.read_text(encoding='utf-8'), re.S)[1]
    tap.same(re.findall(r'`(\w+)`', sentence), completions('export', '--hide'))


def the_keys_of_a_stored_figure_are_options():
    schema = json.loads(Path(SCHEMA).read_bytes())
    keys = set(schema['$defs']['figure']['properties'])
    assert 'to-scale' in keys, keys
    tap.same({key for key in keys if f'--{key}' not in help_entries('export')},
             {'name', 'captions', 'written-for'})


sys.exit(tap.run('/data/option-copies', [
    lists_of_values_are_complete, the_man_page_describes_an_option_once,
    the_manual_lists_the_parts_of_a_figure, the_keys_of_a_stored_figure_are_options]))
