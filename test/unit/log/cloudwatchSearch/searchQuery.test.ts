import assert from 'node:assert/strict';
import fc from 'fast-check';
import {
  maxFilterPatternLength,
  filterByQuery,
  buildFilterPattern,
  formatSearchQuery,
  type SearchQuery,
} from '../../../../src/log/cloudwatchSearch/searchQuery';
import { classicForm, eventText, newerForm } from '../../../fixtures/sample/eventText';
import { certificateEvents } from '../../../fixtures/sample/certificates';
import { seededRandom } from '../../../fixtures/sample/random';
import { parseFilterPattern } from '../../../endpoint/filterPattern';
import { eventFacts, userNames } from '../../../fixtures/auditLogs';
import { searched, searchedBy } from '../../../fixtures/filters';

const found = (query: SearchQuery, messages: readonly string[]): readonly string[] =>
  filterByQuery(query, messages, (message) => message);

describe('the pattern of a search', () => {
  const rows: readonly (readonly [query: SearchQuery, pattern: string])[] = [
    [{}, ''],
    [{ filter: searchedBy({ opcodes: ['CN_LOGIN'] }) }, '"CN_LOGIN"'],
    [{ filter: searchedBy({ opcodes: ['CN_LOGIN', 'CN_LOGOUT'] }) }, '?"CN_LOGIN" ?"CN_LOGOUT"'],
    [{ filter: searchedBy({ outcomes: ['failure'] }) }, '?"HSM Error" ?"response"'],
    [
      { filter: searchedBy({ outcomes: ['failure'], opcodes: ['CN_LOGIN'] }) },
      '"HSM Error" "CN_LOGIN"',
    ],
    [{ filter: searchedBy({ outcomes: ['success'] }) }, ''],
    [{ filter: searchedBy({ users: ['bob'], keys: [131_079n] }) }, '"bob" "131079"'],
    [{ filter: searchedBy({ users: ['bob', 'eve'], opcodes: ['CN_LOGIN'] }) }, '"CN_LOGIN"'],
    [{ filter: searchedBy({ users: ['LEDGER'] }) }, '?"LEDGER" ?"ledger"'],
    // CloudWatch might misread this name, so it is filtered locally.
    [{ filter: searchedBy({ users: ['a"b'] }) }, ''],
    [{ filter: searchedBy({ users: ['bob', 'a\\b'] }) }, ''],
    [{ filter: searchedBy({ categories: ['login'] }) }, ''],
    [{ filter: searchedBy({ sessions: [0x7014006n] }) }, '"0x7014006"'],
    [
      { filter: searchedBy({ sessions: [0xc008002n], opcodes: ['CN_LOGIN'] }) },
      '"CN_LOGIN" "0xc008002"',
    ],
    [{ filter: searchedBy({ connections: [0x1c05n] }) }, ''],
    [{ where: searched('who:bob outcome:failed opcode:login') }, '"HSM Error" "CN_LOGIN" "bob"'],
    // "led" would miss Ledger.
    [{ where: searched('user:bob,led* opcode:*wrap*') }, ''],
    [{ where: searched('user:led* who:bob') }, '"bob"'],
    [{ filter: searchedBy({ users: ['led*'] }) }, '"led*"'],
    [{ text: 'exist' }, '"exist"'],
    [{ filter: searchedBy({ opcodes: ['CN_LOGIN'] }), pattern: '{ $.a = 1 }' }, '{ $.a = 1 }'],
  ];
  for (const [query, pattern] of rows) {
    it(`is ${pattern || 'none'} for ${formatSearchQuery(query)}`, () => {
      assert.equal(buildFilterPattern(query), pattern);
    });
  }

  it('never exceeds CloudWatch’s length limit', () => {
    const opcodes = Array.from({ length: 200 }, (_, index) => `CN_OPCODE_NUMBER_${index}`);
    assert.equal(buildFilterPattern({ filter: searchedBy({ opcodes }) }), '');
    assert.ok(
      buildFilterPattern({ filter: searchedBy({ opcodes: opcodes.slice(0, 40) }) }).length <=
        maxFilterPatternLength,
    );
  });

  it('matches every event that the search finds, in both log formats @slow', () => {
    const queries = fc.record(
      {
        ofSession: fc.boolean(),
        outcomes: fc.subarray(['success', 'failure', 'unknown'] as const),
        opcodes: fc.subarray(['CN_LOGIN', 'CN_LOGOUT', 'CN_NEW_THING_V9']),
        users: fc.array(userNames, { maxLength: 2 }),
      },
      { requiredKeys: ['ofSession'] },
    );
    let count = 0;
    fc.assert(
      fc.property(
        fc.array(eventFacts, { maxLength: 8 }),
        queries,
        (events, { ofSession, ...fields }) => {
          const session = events[0]?.sessionHandle;
          const filter = searchedBy(
            ofSession && session !== undefined
              ? { ...fields, sessions: [BigInt(session)] }
              : fields,
          );
          const messages = events.flatMap((facts) => [
            eventText(facts, classicForm),
            eventText(facts, newerForm),
          ]);
          const passes = parseFilterPattern(buildFilterPattern({ filter }));
          for (const message of found({ filter }, messages)) {
            count++;
            assert.ok(passes(message), `${buildFilterPattern({ filter })} misses ${message}`);
          }
        },
      ),
      { numRuns: 300 },
    );
    assert.ok(count > 100, `only ${count} events were found`);
  });
});

describe('a search', () => {
  const event = (name: string, code: number): string =>
    eventText({
      usecs: 1_773_285_127_140_812n,
      sequence: 1,
      rebootCounter: 1,
      commandType: { name: 'CN_MGMT_CMD', code: 0 },
      opcode: { name: 'CN_LOGIN', code: 0xd },
      sessionHandle: 0x7014006,
      response: { code, verdict: code === 0 ? 'return' : 'error', text: 'x' },
      logType: { name: 'MGMT_USER_DETAILS_LOG', code: 2 },
      details: { kind: 'user', user: { name, type: { name: 'CN_CRYPTO_USER', code: 1 } } },
    });

  it('drops events that match the pattern but not the fields', () => {
    const messages = [event('bob', 1), event('bobby', 1), event('bob', 0), event('CN_LOGOUT', 1)];
    assert.deepEqual(found({ filter: searchedBy({ users: ['bob'] }) }, messages), [
      messages[0],
      messages[2],
    ]);
    assert.deepEqual(found({ filter: searchedBy({ opcodes: ['CN_LOGOUT'] }) }, messages), []);
    assert.deepEqual(
      found({ filter: searchedBy({ users: ['bob'], outcomes: ['failure'] }) }, messages),
      [messages[0]],
    );
    assert.deepEqual(found({ text: 'bobb' }, messages), [messages[1]]);
  });

  it('treats * as a wildcard, except in quotes', () => {
    const names = ['ledger', 'LEDGER_2', 'led', 'sled', 'led*', '***'];
    const messages = names.map((name) => event(name, 0));
    const named = (search: string): string =>
      found({ where: searched(search) }, messages)
        .map((message) => names[messages.indexOf(message)])
        .join(' ');
    assert.equal(named('user:led*'), 'ledger LEDGER_2 led led*');
    assert.equal(named('who:*led'), 'led sled');
    assert.equal(named('-user:l*r*,*d'), 'led* ***');
    assert.equal(named('user:"led*"'), 'led*');
    assert.equal(named('edg*2'), 'LEDGER_2');
    assert.equal(named('**'), '***');
    assert.equal(named('user:sled opcode:log* what:l*n'), 'sled');
    assert.equal(named('opcode:ogin*'), '');
  });

  it('finds a name that looks like an address, and nothing for an impossible key', () => {
    const messages = [event('//x', 1), event('bob', 1)];
    assert.deepEqual(found({ filter: searchedBy({ users: ['//x'] }) }, messages), [messages[0]]);
    assert.deepEqual(found({ filter: searchedBy({ keys: [-1n] }) }, messages), []);
  });

  it('finds certificate events that failed', () => {
    const query: SearchQuery = { filter: searchedBy({ outcomes: ['failure'] }) };
    const certificates = certificateEvents(seededRandom(1)).map(({ message }) => message);
    const failed = certificates.filter((message) => message.includes('MaxObjectsReached'));
    assert.equal(failed.length, 1);
    assert.deepEqual(found(query, [event('bob', 0), ...certificates]), failed);
    assert.ok(failed.every(parseFilterPattern(buildFilterPattern(query))));
  });

  it('is described in printable text', () => {
    assert.equal(
      formatSearchQuery({
        filter: searchedBy({ outcomes: ['failure'], users: ['b\u202eob'] }),
        text: 'x\ny',
      }),
      'is:failed user:"b\\u{202e}ob", text "x\\ny"',
    );
  });
});
