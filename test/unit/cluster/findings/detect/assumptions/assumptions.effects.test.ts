import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import {
  checkAssumptions,
  formatAssumptions,
  type Assumption,
  type AssumptionId,
} from '../../../../../../src/cluster/findings/detect/assumptions/assumptions';
import { runDetectors } from '../../../../../../src/cluster/findings/detect/detection';
import { atOnce } from '../../../../../../src/log/collections/slices';
import { finding, row } from '../../madeUpFindings';
import { daySeconds, times } from '../../scenarios/scenario';
import { tableTest } from '../departures/departures';
import { contextOfScript, onEach, type Script, measureAssumption } from '../scripts';

const login = onEach('ab', 0, '1.1 LOGIN bob');

describe('a failed assumption', () => {
  const isExplained = (id: AssumptionId, rule: string, script: Script): boolean => {
    const context = contextOfScript(script);
    const one =
      atOnce(runDetectors(context)).find((found) => found.rule.id === rule) ?? assert.fail(rule);
    return measureAssumption(id, script).explains(one, context);
  };

  tableTest(
    'explains an unknown command only if more than three users send it',
    (senders: number) =>
      isExplained(
        'known-opcodes',
        'unknown-command',
        times(senders, (at) => [
          `${at} a ${at + 1}.1 LOGIN user${at}`,
          `${100 + at * 10} a ${at + 1}.1 MADE_UP`,
        ]),
      ),
    [
      [3, false],
      [4, true],
    ],
  );

  tableTest(
    'about unreadable handles explains work on keys only if that is routine for its sender',
    ([opcode, days]: readonly [string, number[]]) =>
      isExplained('readable-key-handles', 'key-exported', [
        login,
        '50 a 1.1 WRAP_KEY 7',
        days.map((day) => `${day * daySeconds} a 1.1 ${opcode} 7`),
      ]),
    [
      [['WRAP_KEY', [1, 4, 8]], true],
      [['WRAP_KEY', [1]], false],
      [['UNWRAP_KEY', [1, 4, 8]], false],
    ],
  );

  it('about key handles accounts for key-inserted and for HSMs that differ in keys, but not only in users', () => {
    const users = ['admin', 'bob'];
    const all = [
      finding('key-inserted', [row(1, { users })]),
      finding('hsms-differ', [row(1, { users, keys: ['7'] })]),
      finding('hsms-differ', [row(1, { users }), row(2, { users: ['bob'] })]),
    ];
    for (const id of ['readable-key-handles', 'equal-key-handles'] as const)
      assert.deepEqual(
        all.map((one) => measureAssumption(id, [login]).explains(one, contextOfScript([login]))),
        [true, true, false],
      );
  });

  it('is marked as mild only if it is about unknown commands or the first byte of a session handle', () => {
    const all = atOnce(checkAssumptions(contextOfScript([login])));
    assert.deepEqual(
      all.flatMap(({ id, isMild }) => (isMild ? id : [])),
      ['known-opcodes', 'one-partition'],
    );
  });

  it('can explain only the findings of rules that depend on it', () => {
    const copies = 'masked-copy-out key-not-copied key-inserted';
    const lists = 'key-not-logged deleted-key-listed key-gone';
    const all = atOnce(checkAssumptions(contextOfScript([login])));
    assert.deepEqual(Object.fromEntries(all.map(({ id, rules }) => [id, rules.join(' ')])), {
      'known-opcodes': 'unknown-command',
      'commands-follow-logins': 'long-login user-without-quorum',
      'logouts-match-logins': 'long-login user-without-quorum',
      'one-partition': '',
      'approval-tokens': 'user-without-quorum',
      'readable-key-handles': `hsms-differ key-created key-imported key-exported key-shared key-modified key-deleted ${copies} ${lists}`,
      'equal-key-handles': `hsms-differ key-deleted ${copies} ${lists}`,
      'logged-copies': copies,
      'end-markers': 'hsm-silent',
      'rare-gaps': 'events-missing',
    });
  });
});

describe('the summary of the assumptions', () => {
  tableTest(
    'counts them by result, and names those that fail',
    (results: readonly Assumption['result'][]) =>
      formatAssumptions(
        results.map((result, at) => ({
          ...measureAssumption('rare-gaps', [login]),
          result,
          claim: `claim ${at} is true`,
        })),
      ),
    [
      [
        ['not-seen', 'not-seen'],
        'This log confirms none of the 15 assumptions about how HSMs log. It has too little evidence for 2. No log can test the other 13.',
      ],
      [
        ['holds', 'holds'],
        'This log confirms 2 of the 15 assumptions about how HSMs log. No log can test the other 13.',
      ],
      [
        ['holds', 'holds', 'not-seen'],
        'This log confirms 2 of the 16 assumptions about how HSMs log. It has too little evidence for 1. No log can test the other 13.',
      ],
      [
        ['holds', 'fails'],
        'This log confirms 1 of the 15 assumptions about how HSMs log. It contradicts 1 (that claim 1 is true). No log can test the other 13.',
      ],
      [
        ['fails', 'holds', 'fails'],
        'This log confirms 1 of the 16 assumptions about how HSMs log. It contradicts 2 (that claim 0 is true, that claim 2 is true). No log can test the other 13.',
      ],
    ],
  );

  it('gives the same number of untestable assumptions as the manual lists', () => {
    const [, section = ''] = readFileSync('docs/assumptions.md', 'utf8').split(
      '## What no log can test',
    );
    const rows = section.split('\n## ')[0]!.match(/^\|/gm)!.length - 2;
    assert.match(formatAssumptions([]), new RegExp(`the other ${rows}[.]`));
  });
});
