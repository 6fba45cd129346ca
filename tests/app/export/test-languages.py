#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""An export has one language. No claim fails because a real catalog lacks a translation.

Argument: list-texts.
"""

import functools
import gettext
import html
import json
import os
import re
import sys
import tempfile
from pathlib import Path

import catalogs
import generator
import pixels
import tap
from command import DATA, cli, run_claims, write_variant

LIST_TEXTS = os.path.abspath(sys.argv[1])
LANGUAGES = re.sub('#.*', '', (catalogs.SOURCE / 'po/LINGUAS').read_text()).split()
LESSONS = sorted(f'course/{path.name.split(".")[0]}'
                 for path in (DATA / 'scenarios/course').glob('*.quorate.json'))
GALLERY = sorted(path.name.split('.')[0] for path in (DATA / 'scenarios').glob('*.quorate.json')
                 if not re.search('00|-64', path.name))
FIGURE = ('--format=svg',)
PAGE = ('--steps', '--format=html')
UNITS = {'ms', 'ns', 'min'}
# A message keeps its name only if that is an identifier, such as PREPARE or AppendEntries, or
# comes from the published description of its protocol. Any other name is translated.
IDENTIFIER = '.[A-Z]'
PUBLISHED_NAMES = {'Prepare', 'Promise', 'Accept', 'Accepted', 'Push', 'Pull',
                   'Election', 'Answer', 'Halt', 'Coordinator'}
LOANWORDS = {'de': {'Digest', 'Hint', 'Marker'}}


def messages():
    return catalogs.template(LIST_TEXTS)


def speaking(language):
    return {**os.environ, 'LANGUAGE': language}


def export(name, options, environment):
    return cli('export', name, *options, '-o', '-', env=environment).bytes


@functools.cache
def english(name, options):
    return export(name, options, speaking('en'))


def own_texts(name):
    return [key for key, entry in messages().items()
            if f'data/scenarios/{name}.quorate.json' in entry.files]


def translated(environment):
    """Returns the environment, or skips the claim if the C library ignores it."""
    if export('never-heals.json', FIGURE, environment) == english('never-heals.json', FIGURE):
        raise tap.Skip('this C library translates nothing in the locale C.UTF-8')
    return environment


@functools.cache
def real(language):
    return translated(speaking(language))


@functools.cache
def cyrillic(*omitted, also=None):
    """Has exactly what po/coverage requires of every language, and the scenario “also”."""
    keys = [key for key, entry in messages().items()
            if catalogs.COVERAGE['is_required']('ru', entry.files)]
    keys = dict.fromkeys(keys + (own_texts(also) if also is not None else []))
    return translated(catalogs.install(tempfile.mkdtemp(dir='.'),
                                       [key for key in keys if key not in omitted]))


def assert_english_on_request(name, options, language):
    chosen = export(name, (*options, '--english'), real(language))
    assert chosen == english(name, options), (name, options, language)


def generated_scenarios_are_english_on_request():
    def holds(case):
        language = ('de', 'zh_CN', 'ar')[case.seed % 3]
        assert_english_on_request(case.path, FIGURE, language)
        assert export(case.path, FIGURE, real(language)) != english(case.path, FIGURE)

    generator.check(holds, n_sample=3, n_full=21)


def bundled_scenarios_are_english_on_request(language):
    for name in LESSONS[LANGUAGES.index(language)::tap.sample_size(50, 15)]:
        for options in FIGURE, PAGE:
            assert_english_on_request(name, options, language)
    for options in tap.sample([('--format=png',), ('--animate', *FIGURE), ('--steps', *FIGURE),
                               *((f'--view={view}', *FIGURE) for view in (
                                   'algorithm', 'sequence', 'history', 'network', 'logs'))], 4):
        assert_english_on_request('raft-stale-read', options, language)


def imported_files_are_english_on_request():
    Path('h.edn').write_text('0 :invoke :write 1\n0 :ok :write 1\n'
                             '1 :invoke :read nil\n1 :ok :read nil\n')
    Path('d.mmd').write_text('sequenceDiagram\n  A->>B: get\n  B--xA: 1\n')
    for name in 'h.edn', 'd.mmd':
        assert_english_on_request(name, FIGURE, 'de')


def untranslated_gallery_is_english():
    for name in GALLERY[::tap.sample_size(80, 16)]:
        assert export(name, FIGURE, cyrillic()) == english(name, FIGURE), name


def one_missing_text_makes_a_scenario_english():
    name = 'course/election'
    assert export(name, PAGE, cyrillic()) != english(name, PAGE)
    shortest = min(own_texts(name), key=lambda key: len(key[1]))
    for omitted in shortest, own_texts(name)[0]:
        for options in FIGURE, PAGE:
            assert export(name, options, cyrillic(omitted)) == english(name, options), omitted


def own_texts_do_not_make_a_scenario_english():
    name = 'raft-stale-read'
    path = DATA / f'scenarios/{name}.quorate.json'
    story = json.loads(path.read_bytes())['story']
    write_variant('copy.json', path, title='Mine',
                  story=story + [{'at': story[-1]['at'], 'text': 'My own caption.'}])
    write_variant('own.json', path, title='Mine', summary='', conclusion='', figures=[],
                  story=[{'at': story[-1]['at'], 'text': 'My own caption.'}])
    assert export(name, FIGURE, cyrillic()) == english(name, FIGURE)
    assert export('copy.json', FIGURE, cyrillic()) != english('copy.json', FIGURE)
    assert export('own.json', FIGURE, cyrillic()) != english('own.json', FIGURE)


def texts_of(document):
    markup = re.sub(r'<(script|style|metadata)\b.*?</\1>', '', document.decode(), flags=re.DOTALL)
    texts = re.findall('>([^<]+)<', markup) + re.findall('(?:aria-label|title)="([^"]*)"', markup)
    return [html.unescape(text) for text in texts]


def strings(value):
    """Leaves out the verbs of actions, which must be translated."""
    if isinstance(value, dict):
        value = [each for key, each in value.items() if key not in ('do', 'op')]
    if isinstance(value, list):
        return [text for each in value for text in strings(each)]
    return [value] if isinstance(value, str) else []


def names_and_values(scenario):
    given = [scenario.get(key) for key in ('nodes', 'clients', 'initial', 'script', 'workload')]
    given.append(scenario.get('task', {}).get('solution'))
    return set(re.findall('[A-Za-z]+', ' '.join(strings(given))))


def typed_settings(protocol):
    """Matches an option, which a caveat or a cause names as the user would type it, or an action
    that did not happen."""
    ids = [option['id'] for option in generator.describe(protocol)['options']]
    return '|'.join([rf'“({"|".join(ids)})” \w+ “[a-z0-9-]+”', r'\(“[a-z-]+”:',
                     *(each for each in ids if '-' in each)])


def assert_wholly_translated(name, scenario, exports=(FIGURE, PAGE)):
    """A word remains if it is not marked, or if po/coverage does not require its file."""
    allowed = names_and_values(scenario)
    for options in exports:
        texts = [re.sub(typed_settings(scenario['protocol']), '', text)
                 for text in texts_of(export(name, options, cyrillic()))]
        left = {word: text for text in texts for word in re.findall('[A-Za-z]{2,}', text)
                if word not in allowed | UNITS and not re.search(IDENTIFIER, word)
                and not ('…' in text and any(word in each for each in allowed))}
        assert not left, (options, left)


def required_texts_translate_a_lesson_wholly(name):
    scenario = json.loads((DATA / f'scenarios/{name}.quorate.json').read_bytes())
    assert_wholly_translated(name, scenario)


def required_texts_translate_generated_scenarios_wholly():
    def holds(case):
        page = cli('export', case.path, *PAGE, '-o', '-', status=(0, 1))
        has_steps = 'The run has no steps' not in page.err
        assert_wholly_translated(case.path, case.scenario,
                                 (FIGURE, PAGE) if has_steps else (FIGURE,))

    generator.check(holds, n_sample=2, n_full=63)


def write_script(protocol, actions, **keys):
    scenario = {'quorate': 1, 'protocol': protocol, 'until': '3s', 'nodes': ['A', 'B', 'C'],
                'clients': [{'id': 'alice', 'at': 'A'}],
                'script': [{'at': f'{1000 + 200 * i}ms', **action}
                           for i, action in enumerate(actions)], **keys}
    Path('script.json').write_text(json.dumps(scenario))
    return 'script.json', scenario


def operation(verb, **keys):
    return {'do': verb, 'client': 'alice', 'key': 'x', **keys}


def in_views(*views):
    return [(f'--view={view}', *FIGURE) for view in views]


def log_entries_are_translated(protocol):
    """The second compare-and-set fails."""
    actions = [operation('write', value=1),
               *2 * [operation('compare-and-set', value=2, expected=1)], operation('read')]
    if protocol == 'raft':
        actions = [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'}, *actions,
                   {'do': 'add-learner', 'node': 'A', 'server': 'C'}]
    assert_wholly_translated(*write_script(protocol, actions),
                             [PAGE, *in_views('figure', 'sequence', 'network', 'logs', 'history')])


def values_in_log_entries_stay(protocol):
    values = 'a if b', '] learning [', 'no-op', 'if', 'why?'
    name, _ = write_script(protocol,
                           [operation('write', key='read', value=each) for each in values])
    shown = re.sub('["\']', '', '\n'.join(texts_of(export(name, *in_views('logs'), cyrillic()))))
    for value in values:
        assert f'read = {value}' in shown, (value, shown)


def an_unnamed_key_is_translated():
    update = {'do': 'update', 'node': 'A', 'value': '1234567890' * 3}
    send = {'do': 'send', 'node': 'A', 'to': 'B'}
    assert_wholly_translated(*write_script('vector-clocks', [update, send], clients=[]))


def a_missing_message_is_translated():
    drop = {'do': 'drop', 'message': {'kind': 'NothingNew'}}
    assert_wholly_translated(*write_script('replicated-register', [drop]), in_views('sequence'))


def operations_of_histories_are_translated():
    for verbs in ('add', 'remove'), ('increment', 'decrement'), ('enqueue', 'dequeue'), ('append',):
        Path('h.edn').write_text(''.join(
            f'{{:process 0, :type :{kind}, :f :{verb}, :key "x", :value 1}}\n'
            for verb in verbs for kind in ('invoke', 'ok')))
        for environment, words in (speaking('en'), set(verbs)), (cyrillic(), set()):
            texts = texts_of(export('h.edn', *in_views('history'), environment))
            bars = ' '.join(text for text in texts if re.search(r'\bx\b', text))
            found = set(re.findall('[a-z]{2,}', bars))
            assert bars and (found > words if words else not found), bars


def labels_of_the_monitor_fit(language):
    for name in 'raft-stale-read', 'primary-backup-lost-write', 'never-heals.json':
        Path('m.png').write_bytes(export(name, ('--view=monitor', '--format=png'), real(language)))
        left_margins = {row[:3 * 3] for row in pixels.rows('m.png')}
        assert len(left_margins) == 1, name


def write_decisions(protocol):
    """Alice commits the value “aborted”, and Bob's transaction is vetoed."""
    Path('decisions.json').write_text(json.dumps({
        'quorate': 1, 'title': 'T', 'protocol': protocol, 'until': '3s', 'nodes': ['A', 'B', 'C'],
        'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'A'}],
        'script': [{'at': '10ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 'aborted'},
                   {'at': '1s', 'do': 'refuse', 'node': 'B'},
                   {'at': '1100ms', 'do': 'write', 'client': 'bob', 'key': 'x', 'value': '2'}]}))
    return 'decisions.json'


def decisions_are_translated_and_values_are_not(protocol):
    name = write_decisions(protocol)
    events = cli('run', name, '--events=all', env=real('fr')).out
    assert 'échec\u00a0: annulé' in events and 'ok\u00a0: validé' in events, events
    for view in 'figure', 'sequence':
        shown = ' '.join(texts_of(export(name, (f'--view={view}', *FIGURE), real('fr'))))
        assert 'annulé' in shown, view
        assert not re.search(r'committed|(?<!=\s)(?<!=)aborted', shown), (view, shown)
    assert 'x = aborted' in events
    digests = [json.loads(cli('run', name, '-f', 'json', env=speaking(language)).out)['digest']
               for language in ('en', 'fr')]
    tap.same(*digests)


def only_published_names_of_messages_stay(language):
    catalog = gettext.translation('quorate', os.environ['QUORATE_LOCALE_DIR'], [language])
    catalog.add_fallback(type('Missing', (), {'pgettext': lambda *_: None})())
    heads = {text: head[0] for context, text, _ in messages()
             if context == 'message' and (head := re.match('[A-Z][a-z]+(?= |$)', text))}
    assert {'Read', 'Acquire'} | PUBLISHED_NAMES <= set(heads.values())
    for text, head in heads.items():
        translation = catalog.pgettext('message', text)
        is_kept = head in PUBLISHED_NAMES | LOANWORDS.get(language, set())
        if translation is not None and head != 'Merkle':
            assert (head in re.findall(r'\w+', translation)) == is_kept, (text, translation)


def french_figures_have_a_space_before_a_colon():
    def holds(case):
        for text in texts_of(export(case.path, FIGURE, real('fr'))):
            # A numbered record, such as “1: actif”, is a value.
            assert not re.search(r'\S: ', re.sub(r'\b\d+: ', '', text)), text

    generator.check(holds, n_sample=7, n_full=42)


def german_words_are_not_broken():
    words = set(re.findall(r'[^\W\d_]+', (catalogs.SOURCE / 'po/de.po').read_text('utf-8')))

    def assert_whole(name):
        for view in 'figure', 'sequence', 'space-time':
            document = export(name, (f'--view={view}', *FIGURE), real('de')).decode()
            lines = re.findall('>([^<]*)</text>', document)
            for first, second in zip(lines, lines[1:]):
                start, end = re.search(r'\w*$', first)[0], re.match(r'\w*', second)[0]
                assert not start or start in words or start + end not in words, (view, start, end)

    Path('stale.json').write_text(json.dumps({
        'quorate': 1, 'title': 'T', 'protocol': 'primary-backup', 'until': '200ms',
        'options': {'replication': 'asynchronous', 'reads': 'local'}, 'nodes': ['A', 'B', 'C'],
        'network': {'latency': '60ms', 'client-latency': '5ms'},
        'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'C'}],
        'script': [{'at': '70ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': '1'},
                   {'at': '100ms', 'do': 'read', 'client': 'bob', 'key': 'x'}],
        'expect': [{'model': 'linearizable'}]}))
    assert_whole('stale.json')
    generator.check(lambda case: assert_whole(case.path), n_sample=3, n_full=42)


def arabic_reports_have_no_escapes():
    def holds(case):
        assert '\\u' not in cli('run', case.path, '--verbose', env=real('ar'),
                                status=(0, 1, 3, 4)).out

    generator.check(holds, n_sample=14, n_full=42)


def an_arabic_outcome_begins_at_the_right():
    catalog = gettext.translation('quorate', os.environ['QUORATE_LOCALE_DIR'], ['ar'])
    Path('wrote.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'best-effort', 'nodes': ['A', 'B'], 'until': '900ms',
        'clients': [{'id': 'alice', 'at': 'A'}],
        'script': [{'at': '10ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 'tea'}]}))
    for language, verb in ('en', 'wrote'), ('ar', catalog.gettext('wrote')):
        environment = real(language) if language == 'ar' else speaking(language)
        document = export('wrote.json', ('--view=network', '--at=800ms', *FIGURE), environment)
        texts = re.findall('<text[^>]* x="(.*?)" y="(.*?)".*?>([^<]*)</text>', document.decode())
        (x, y), = ((float(x), float(y)) for x, y, text in texts if verb in text)
        value, = (float(x) for x, row, text in texts if text == 'tea' and abs(float(row) - y) < 3)
        assert (value < x) == (language == 'ar'), (language, x, value)


def the_label_of_a_transaction_is_one_phrase():
    Path('keys.json').write_text(json.dumps({
        'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': ['A', 'B'], 'until': '900ms',
        'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'A'}],
        'network': {'client-latency': '100ms'},
        'script': [{'at': '10ms', 'do': 'transaction', 'client': client, 'key': 't', 'value': parts}
                   for client, parts in (('alice', 'read x, read y, write x 1'),
                                         ('bob', 'read z'))]}))
    for language, labels in (('en', {'read x, y; write', 'read z'}),
                             ('de', {'liest „x“, „y“; schreibt', 'liest „z“'}),
                             ('ja', {'「x」、「y」を読み、書く', '「z」を読む'})):
        environment = speaking(language) if language == 'en' else real(language)
        document = export('keys.json', ('--view=network', '--at=60ms', *FIGURE), environment)
        tap.same(labels - set(re.findall('>([^<]*)</text>', document.decode())), set())


def a_lesson_is_translated_wholly_or_not_at_all(language):
    catalog = gettext.translation('quorate', os.environ['QUORATE_LOCALE_DIR'], [language])
    catalog.add_fallback(type('Missing', (), {'pgettext': lambda *_: None})())
    for name in LESSONS[LANGUAGES.index(language)::tap.sample_size(50, 15)]:
        texts = [json.loads(f'"{text}"') for _, text, _ in own_texts(name)]
        is_translated = all(catalog.pgettext('scenario', text) for text in texts)
        page = export(name, PAGE, real(language))
        assert (page != english(name, PAGE)) == is_translated, name
        for text in texts if is_translated else ():
            assert len(text) < 30 or text not in html.unescape(page.decode()), (name, text)


if __name__ == '__main__':
    sys.exit(run_claims('/app/languages', [
        generated_scenarios_are_english_on_request,
        *((bundled_scenarios_are_english_on_request, each) for each in ('de', 'zh_CN', 'ar')),
        imported_files_are_english_on_request, untranslated_gallery_is_english,
        one_missing_text_makes_a_scenario_english, own_texts_do_not_make_a_scenario_english,
        *((required_texts_translate_a_lesson_wholly, name) for name in tap.sample(LESSONS, 11)),
        required_texts_translate_generated_scenarios_wholly,
        *((log_entries_are_translated, each) for each in ('raft', 'multi-paxos', 'primary-backup')),
        *((values_in_log_entries_stay, each) for each in ('raft', 'multi-paxos')),
        an_unnamed_key_is_translated, a_missing_message_is_translated,
        operations_of_histories_are_translated,
        *((labels_of_the_monitor_fit, language) for language in tap.sample(LANGUAGES, 4)),
        *((decisions_are_translated_and_values_are_not, protocol)
          for protocol in ('two-phase-commit', 'three-phase-commit', 'paxos-commit')),
        *((only_published_names_of_messages_stay, language) for language in LANGUAGES),
        french_figures_have_a_space_before_a_colon, german_words_are_not_broken,
        arabic_reports_have_no_escapes, an_arabic_outcome_begins_at_the_right,
        the_label_of_a_transaction_is_one_phrase,
        *((a_lesson_is_translated_wholly_or_not_at_all, language) for language in LANGUAGES)]))
