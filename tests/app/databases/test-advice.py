#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The vocabulary, choices and length of the reports of "advise" and "spectrum"."""

import json
import re
import sys
from pathlib import Path

from command import DATA, cli, contains, run_claims
from tap import same

DATABASES = [database['id'] for database
             in json.loads((DATA / 'advise' / 'databases.json').read_bytes())['databases']]
MULTI_LEADER = {'cassandra', 'scylladb', 'dynamodb', 'cosmos-db', 'riak'}
OLD_IDS = re.compile(r'may-be-old|one-by-one|cause-first|any-order|go-on|may-stop|keep-all')


def prose(*words):
    return ' '.join(cli(*words).out.split())


def shop(database):
    report = cli('advise', 'e-commerce', '-d', database, '-fjson').json
    return {data['name']: data for data in report['data']}


def fits_the_terminal(text):
    same([line for line in text.splitlines() if len(line) > 80], [])


def general_terms_are_explained():
    for word, end in (('strong', 'linearizable'), ('causal', 'causal'), ('eventual', 'eventual'),
                      ('weak', 'best-effort')):
        same(cli('advise', word, '-fjson').json['end'], end)
        text = cli('advise', word).out
        assert text.startswith(f'“{word}” is taken to mean'), text
        assert not OLD_IDS.search(text), text
        fits_the_terminal(text)
    for words in ('strong', 'atomic'), ('atomic', 'strong'):
        contains(prose('advise', *words), 'from Linearizable to Strict serializable')
    contains(cli('advise', 'strong', 'weak', status=2).err, 'both models')


def strategy_accepts_general_terms():
    Path('s.strategy.json').write_text(json.dumps({'quorate-strategy': 1, 'title': 'S', 'data': [
        {'name': 'a', 'model': 'strong'}, {'name': 'b', 'model': 'weak'},
        {'name': 'c', 'model': 'strong', 'needs': ['fresh', 'atomic']}]}), encoding='utf-8')
    contains(prose('advise', 's.strategy.json'), 'a: Linearizable', 'b: Best effort',
             'c: Strict serializable', 'a, c: “strong” is taken', 'b: “weak” is taken')


def names_and_ids_are_equivalent():
    same(cli('advise', 'stale-ok', 'single-key', 'causal-order', 'available').out,
         cli('advise', 'may-be-old', 'one-by-one', 'cause-first', 'go-on').out)
    report = cli('advise', 'fresh', '-fjson').json
    same(list(report['answers']), ['together', 'one-by-one'])
    same(report['answer-names'], {'together': 'atomic', 'one-by-one': 'single-key'})
    assert not OLD_IDS.search(cli('advise').out + cli('advise', 'fresch', status=2).err)


def shop_is_short_and_complete(database):
    text = cli('advise', 'e-commerce', '-d', database).out
    assert len(text.split()) <= 500, len(text.split())
    fits_the_terminal(text)
    summaries = re.findall(r'── Recipe \d+ (.*)', text)
    same(len(summaries), len(set(summaries)))
    for name, data in shop(database).items():
        same(len(re.findall(f'^[✓≈✗] {name}: ', text, re.M)), 1)
        for choice in filter(None, (data, data.get('alternative'))):
            contains(text, *(choice[step]['setting'] for step in ('read', 'write', 'failover')
                             if step in choice))
            if choice['lacks']:
                contains(' '.join(text.split()), choice['assessment'])
        same('has not been verified' in text, 'verified' not in data)
        same('alternative' in data,
             database in MULTI_LEADER and name in ('Shopping cart', 'Wish list'))
    contains(prose('advise', 'e-commerce', '-d', database, '--verbose'), 'Failover:', 'Source:')


def cart_stays_writable():
    for database, first, second in (('cassandra', 'local-quorum-set', 'serial-set'),
                                    ('scylladb', 'local-quorum-set', 'serial-set'),
                                    ('riak', 'siblings', 'strict-quorum')):
        cart = shop(database)['Shopping cart']
        same((cart['recipe'], cart['alternative']['recipe']), (first, second))
        contains(cart['assessment'], 'required: causal')
        contains(cart['alternative']['assessment'], 'cannot write')


def payments_need_serializability():
    same({database for database in DATABASES if not shop(database)['Payments']['lacks']},
         {'postgresql', 'mysql', 'cockroachdb', 'dynamodb', 'etcd', 'zookeeper', 'consul',
          'spanner', 'yugabytedb', 'foundationdb'})
    contains(prose('advise', 'e-commerce', '-d', 'consul'), 'not as a general database')


def cache_may_lose_writes():
    text = cli('advise', 'e-commerce', '--data', 'Recommendations', '-d', 'redis').out
    assert '\nSET k 2\n' in text and '\nWAIT' not in text and '✗' not in text, text


def caveats_belong_to_their_step():
    assert 'power failure' not in prose('advise', 'strong', '-d', 'scylladb')
    contains(prose('advise', 'eventual', '-d', 'scylladb'), 'power failure')
    contains(prose('advise', 'strong', '-d', 'mysql'), 'Read cost:', 'Write cost:',
             'Replication caveats: BEFORE_ON_PRIMARY_FAILOVER')
    contains(prose('advise', '--settings'), 'KIP-890 may help', 'before it reaches the LSN')


def spectrum_is_short():
    for words in ([], ['--set=loss=0.3', '--set=replicas=4', '--set=regions=2'],
                  ['--set=round-trip=1s'], ['postgresql']):
        text = cli('spectrum', '--seeds=2', *words).out
        assert len(text.splitlines()) <= 30 and text.startswith('The median'), text
        fits_the_terminal(text)
        contains(text, 'Raft', 'Primary-backup', 'COPS', 'Gossip')
    contains(' '.join(text.split()), 'routing by role are ignored')


def spectrum_explains_its_order():
    words = 'spectrum', '--seeds=5'
    patterns = cli(*words, '-fjson').json['patterns']
    assert patterns['eventual']['old']['mean'] > patterns['weak']['old']['mean']
    contains(prose(*words), 'Eventual has more stale reads than Weak')
    # One run of a few reads is no evidence of a cause.
    text = prose('spectrum', 'two-phase-commit', '--seeds=1')
    contains(text, 'Eventual has more stale reads', 'within the margin of error')
    assert 'Gossip delays' not in text, text
    assert 'more stale reads' not in prose('spectrum', '--seeds=1', '--set=reads=0')
    contains(prose('spectrum', 'practice-degrade-own-write', '--seeds=1'), 'voids a guarantee')


def data_is_found_by_any_spelling():
    models = {'user_accounts': 'linearizable', 'payment_transactions': 'serializable',
              'inventory_counts': 'serializable', 'product_reviews': 'eventual',
              'user_activity_feed': 'eventual', 'recommendation_cache': 'best-effort',
              'shopping_cart': 'causal-merged', 'wishlist': 'causal-merged'}
    found = set()
    for name, model in models.items():
        for spelling in name, name.upper().replace('_', ' '), name.title().replace('_', ''):
            result = cli('advise', 'e-commerce', '--data', spelling, '-fjson')
            [data] = result.json['data']
            same((data['model'], data['decided'], result.err), (model, True, ''))
            found.add(data['name'])
    same(len(found), len(models))


def unknown_or_ambiguous_data_lists_the_known_names():
    data = [{'name': 'Größe', 'model': 'causal'}, {'name': 'log-in', 'model': 'linearizable'},
            {'name': 'login', 'model': 'eventual'}]
    Path('s.strategy.json').write_text(json.dumps({'quorate-strategy': 1, 'title': 's',
                                                   'data': data}))
    for name, model in {'GRÖSSE': 'causal', 'log-in': 'linearizable', 'login': 'eventual'}.items():
        same(cli('advise', 's.strategy.json', '--data', name, '-fjson').json['data'][0]['model'],
             model)
    for name in 'LOGIN', 'log', '_':
        contains(cli('advise', 's.strategy.json', '--data', name, status=2).err,
                 'Größe, log-in, login')


if __name__ == '__main__':
    sys.exit(run_claims('/app/advice', [
        general_terms_are_explained, strategy_accepts_general_terms, names_and_ids_are_equivalent,
        *((shop_is_short_and_complete, database) for database in DATABASES),
        cart_stays_writable, payments_need_serializability, cache_may_lose_writes,
        caveats_belong_to_their_step, spectrum_is_short, spectrum_explains_its_order,
        data_is_found_by_any_spelling, unknown_or_ambiguous_data_lists_the_known_names,
    ]))
