#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the manual and the contributors' guides show works as it is written there.

Arguments: quorate-cli, and a build of it with the protocol of core/protocol/README.md.
"""

import base64
import contextlib
import html
import json
import os
import re
import sys
import tempfile
from pathlib import Path

import tap
from browser import Browser, find_chromium

PROGRAM, TUTORIAL_PROGRAM = map(Path, sys.argv[1:])
DATA = Path(os.environ['QUORATE_DATA_DIR'])
BUILT = Path(os.environ['QUORATE_HELP_DIR'])
PAGES = sorted(path.stem.replace('README', 'index') for path in DATA.glob('help/**/*.md'))
EXAMPLES = sorted(path.name for path in DATA.glob('help/examples/*.quorate.json'))
PROTOCOL_GUIDE = 'core/protocol/README.md'
CONTRIBUTORS_GUIDES = ['ARCHITECTURE.md', *sorted(
    path.relative_to(DATA.parent).as_posix() for top in ('app', 'build-aux', 'core', 'po', 'ui')
    for path in (DATA.parent / top).rglob('README.md') if 'node_modules' not in path.parts)]
FOUR_DIAGRAMS = ['view-sequence', 'view-states', 'view-space-time', 'view-spread']
KEYS_THAT_QUORATE_WRITES = ('scenario.saved-with.', 'anchor.cause', 'anchor.unchecked', 'cause.',
                            'origin.', 'scenario.written-for', 'figure.written-for',
                            'step.written-for', 'task.given')
TERMS = {'stale read': 'raft-stale-read', 'split brain': 'primary-backup-two-primaries',
         'Merkle tree': 'gossip-hash-tree', 'joint consensus': 'raft-joint-consensus',
         'write skew': 'two-phase-commit-write-skew'}


def read(page):
    if page in CONTRIBUTORS_GUIDES:
        return tap.call('cmark-gfm', '-e', 'table', '--full-info-string', DATA.parent / page)
    return (BUILT / f'{page}.html').read_text(encoding='utf-8')


def blocks(page, kind):
    found = re.findall(f'<pre><code [^>]*"{kind}">(.*?)</code></pre>', read(page), re.DOTALL)
    return [html.unescape(block) for block in found]


def in_checkout(script, program=PROGRAM):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, 'data').symlink_to(DATA)
        Path(folder, 'bin').mkdir()
        Path(folder, 'bin/quorate-cli').symlink_to(program)
        return tap.call('sh', '-exc', script, cwd=folder,
                        env={**os.environ, 'PATH': f'{folder}/bin:{os.environ["PATH"]}'})


def script_of(page, kinds):
    """The script writes the "file=NAME" blocks, and runs "commands" and "exit=STATUS" blocks."""
    script = ''
    for kind, value, text in re.findall(f'data-meta="({kinds})=?(.*?)">(.*?)</code>',
                                        read(page), re.DOTALL):
        text = html.unescape(text)
        script += {'commands': text,
                   'file': f"cat > {value} << 'END'\n{text}END\n",
                   'exit': f'status=0; ({text}) || status=$?; test $status = {value}\n'}[kind]
    return script


def run_scenario_file(path):
    scenario = json.loads(path.read_bytes())
    # An exercise begins unsolved.
    tap.call(PROGRAM, 'run', '--events', 'none', path, status=3 if 'task' in scenario else 0)
    if 'controls' in scenario.get('lesson', {}):
        tap.call(PROGRAM, 'run', '--controls', path)


def scenario_runs_as_expected(page, number):
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, 'example.quorate.json')
        path.write_text(blocks(page, 'scenario')[number - 1], encoding='utf-8')
        run_scenario_file(path)


def example_runs_as_expected(name):
    run_scenario_file(DATA / 'help/examples' / name)


def commands_succeed(page):
    script = script_of(page, 'commands|file|exit')
    assert script
    output = in_checkout(script,
                         program=TUTORIAL_PROGRAM if page == PROTOCOL_GUIDE else PROGRAM)
    tap.same([part for block in blocks(page, 'output') for part in block.split('…')
              if part.strip() not in output], [])


def search(browser, query):
    """Types into the search field, and returns the links of the results."""
    browser.open(BUILT / 'first-steps.html')
    browser.click('input')
    browser.ask('Input.insertText', text=query)
    browser.ask('Input.dispatchKeyEvent', type='keyDown', key='Enter', text='\r')
    while len(browser.seen('Page.loadEventFired')) < 2:
        browser.read()
    assert query in browser.value('document.querySelector("main p").innerText')
    return browser.value(
        '[...document.querySelectorAll("main a")].map(a => a.getAttribute("href"))')


def search_finds_standard_terms():
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as profile, \
            contextlib.closing(Browser(find_chromium(), profile)) as browser:
        for term in [*TERMS, 'Split-Brain']:
            tap.same(search(browser, term)[0], 'glossary.html#' + term.lower().replace(' ', '-'))
        assert 'scenario-clients.html#retries-and-timeouts' in search(browser, 'jitter backoff')
        tap.same(search(browser, '<b>absent</b> ('), [])


def glossary_names_a_scenario_for_each_term():
    entries = dict(re.findall(r'<h3.*?>(.*?)</h3>\n<p>(.*?)</p>', read('glossary'), re.DOTALL))
    for term, scenario in TERMS.items():
        assert f'<code>{scenario}</code>' in entries[term.capitalize()], term


def index_lists_every_page():
    listed = re.findall(r'<li><a href="([\w-]+)\.html"', read('index'))
    tap.same(sorted(['index', *listed]), PAGES)
    assert len(set(PAGES)) == len(PAGES), 'two folders have a page of the same name'


def index_says_what_each_page_is_for():
    tap.same(re.findall(r'<li><a href="([\w-]+)\.html">[^<]*</a>(?!: \w)', read('index')), [])


def pages_are_readable_without_cmark():
    with tempfile.TemporaryDirectory() as folder:
        tap.call(sys.executable, '-B', DATA / 'help/assemble.py', folder)
        tap.same({path.stem for path in Path(folder).glob('*.html')}, {'search', *PAGES})
        assert '### Split brain' in Path(folder, 'glossary.html').read_text(encoding='utf-8')


def every_key_has_an_example():
    text = read('scenario-keys')
    assert text.count('<li><a href=') + text.count('Example: ') > 300
    lacking = [f'{part}.{key}'
               for part, keys in re.findall(r'<h2 id="(.*?)"(.*?)(?=<h2)', text, re.DOTALL)
               for key, rest in re.findall(r'<li><code>(.*?)</code>(.*)', keys)
               if rest.removesuffix('</li>').rpartition('Example: ')[2] not in EXAMPLES]
    tap.same([key for key in lacking if not key.startswith(KEYS_THAT_QUORATE_WRITES)], [])


def guides():
    return [*FOUR_DIAGRAMS, *(path.stem for path in DATA.glob('help/guides/*.md')),
            'first-steps', 'window', 'first-scenario', 'course', 'sharing', 'real-databases',
            'gossip-glomers']


def manual_starts_with_the_four_diagrams():
    tap.same(re.findall(r'<li><a href="([\w-]+)\.html"', read('index'))[:4], FOUR_DIAGRAMS)
    for page in FOUR_DIAGRAMS:
        tap.same(re.findall(r'<h2 id="(.*?)"', read(page))[:3], ['watch', 'change', 'export'])


def every_guide_opens_with_a_picture():
    tap.same([page for page in guides()
              if not re.search(r'</h1>\n<p><img src="data:image/[^"]+" alt="\w', read(page))], [])


def every_model_has_a_picture_of_a_violation():
    for model in json.loads(tap.call(PROGRAM, 'describe', 'models', '-f', 'json'))['models']:
        name = model['id']
        tap.call(PROGRAM, 'check', DATA / f'help/examples/{name}.jsonl', '--initial', '0',
                 '--model', name, status=3)
        picture = (DATA / f'screenshots/model-{name}.svg').read_bytes()
        assert base64.b64encode(picture).decode() in read('models'), name


def pictures_stay_small():
    sizes = {path.name: path.stat().st_size for path in DATA.glob('screenshots/*')}
    assert max(sizes.values()) < 500_000 and sum(sizes.values()) < 2_500_000, sizes


def every_view_has_a_page():
    views = re.findall(r'^\S+', tap.call(PROGRAM, '--complete', 'export', '--view', ''), re.M)
    pairs = [view for view in views if '+' in view]
    tap.same({page for page in PAGES if page.startswith('view-')},
             {'view-' + view for view in views if view not in ('stores', 'models', *pairs)})
    tap.same([pair for pair in pairs if f'--view {pair}' not in read('views')], [])
    assert 'id="stores-view"' in read('view-logs') and 'id="models-view"' in read('view-history')


def links_lead_somewhere():
    for page in PAGES:
        for target, anchor in set(re.findall(r'<a\s+href="([^":#]*)(?:#([^"]*))?"', read(page))):
            text = read(target.removesuffix('.html') or page)
            assert not anchor or f'id="{anchor}"' in text, (page, target, anchor)


def prose(path):
    return re.sub(r'(`+).*?\1', '', path.read_text(encoding='utf-8'), flags=re.DOTALL)


def links_in_the_sources_lead_somewhere():
    tap.same([(path.name, target) for path in DATA.glob('help/**/*.md')
              for target in re.findall(r'\]\(([^)#:]+)[)#]', prose(path))
              if not (path.parent / target).exists()], [])


def code_is_that_of_a_tested_protocol():
    source = ''.join(path.read_text(encoding='utf-8')
                     for name in ('bully', 'paxos', 'two-phase-commit')
                     for path in DATA.parent.glob(f'core/protocol/{name}/*.[ch]'))
    excerpts = blocks(PROTOCOL_GUIDE, 'language-c')
    assert excerpts
    tap.same([excerpt for excerpt in excerpts if excerpt not in source], [])


tap.run('/app/manual', [
    every_key_has_an_example, every_view_has_a_page, links_lead_somewhere,
    links_in_the_sources_lead_somewhere, code_is_that_of_a_tested_protocol,
    *tap.full_only(search_finds_standard_terms), glossary_names_a_scenario_for_each_term,
    every_guide_opens_with_a_picture, manual_starts_with_the_four_diagrams, pictures_stay_small,
    every_model_has_a_picture_of_a_violation,
    index_lists_every_page, index_says_what_each_page_is_for, pages_are_readable_without_cmark,
    *((scenario_runs_as_expected, page, number + 1)
      for page in PAGES + CONTRIBUTORS_GUIDES
      for number in range(len(blocks(page, 'scenario')))),
    *((example_runs_as_expected, name) for name in EXAMPLES),
    *((commands_succeed, page) for page in PAGES + CONTRIBUTORS_GUIDES
      # test-tutorial.py follows the tutorial.
      if blocks(page, r'(?:commands|exit=\d)') and page != 'gossip-glomers'
      and (page != 'command-line' or tap.IS_FULL)),
])
