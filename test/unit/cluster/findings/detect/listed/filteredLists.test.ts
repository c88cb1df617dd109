import { keyList, plainKey, verboseKey } from '../../../../../fixtures/listings';
import { daySeconds } from '../../scenarios/scenario';
import { tableTest } from '../departures/departures';
import {
  findingsOf,
  listing,
  newCluster,
  newKey,
  onEach,
  untestedReason,
  auditScript,
} from '../scripts';

/**
 * Handles below 10 are generated secret keys, and those from 30 are imported. In between, an odd
 * handle is a private key, and the next one is its public key.
 */
function creation(handle: number): readonly string[] {
  if (handle < 10) return newKey(100 * handle, handle);
  if (handle >= 30) return newKey(100 * handle, handle, 'UNWRAP_KEY');
  const lines = newKey(100 * handle, handle, 'GENERATE_KEY_PAIR');
  return handle % 2 === 1 ? lines : lines.slice(1);
}

const edit = (text: string): string =>
  text.replace(/(?<=_PAIR\n(?:.*\n){3}.*: (\d+)\nPublic Key Handle : )0/g, (_, privateHandle) =>
    String(Number(privateHandle) + 1),
  );

/** Whether the keys that a list lacks are reported as gone, or the list is treated as filtered. */
function outcome(
  listed: readonly { 'key-reference': string }[],
  missing: readonly number[],
): string {
  const handles = [...listed.map((key) => Number(key['key-reference'])), ...missing];
  const script = [...newCluster, ...handles.map(creation), onEach('ab', daySeconds)];
  const list = listing(keyList(listed), daySeconds);
  const pages = list.pages.map((page) => ({ ...page, user: 'bob' }));
  const verdict = auditScript(script, { edit, listings: [{ ...list, pages }] });
  if (findingsOf('key-gone', verdict).length > 0) return 'gone';
  return untestedReason('key-gone', verdict).includes('as after --filter')
    ? 'filtered'
    : untestedReason('key-gone', verdict);
}

const plainKeys = (...handles: readonly number[]) =>
  handles.map((handle) => plainKey(handle, `k${handle}`));
const pairMember = (handle: number, type = 'ec') =>
  verboseKey(handle, `k${handle}`, 'bob', {
    'key-type': type,
    class: handle % 2 === 1 ? 'private-key' : 'public-key',
  });

describe('a list that lacks keys', () => {
  tableTest(
    'is treated as filtered if all its keys have the same label',
    (label: string) => outcome([plainKey(1, label), plainKey(2, label)], [3]),
    [
      ['payments', 'filtered'],
      ['', 'gone'],
    ],
  );

  tableTest(
    'is treated as filtered if it has only secret keys and lacks one of another or unknown class',
    (missing: readonly number[]) => outcome(plainKeys(1, 2, 3, 4), missing),
    [
      [[5], 'gone'],
      [[5, 11, 12], 'filtered'],
      [[30], 'filtered'],
    ],
  );

  tableTest(
    'is not treated as filtered if it has keys of several classes',
    (missing: readonly number[]) => outcome(plainKeys(1, 11, 12), missing),
    [
      [[2], 'gone'],
      [[30], 'gone'],
    ],
  );

  tableTest(
    'is treated as filtered if it is verbose and has keys of only one class',
    (listed: readonly number[]) =>
      outcome(
        listed.map((handle) => pairMember(handle)),
        [11, 12, 13, 14].filter((one) => !listed.includes(one)),
      ),
    [
      [[11, 13], 'filtered'],
      [[12, 14], 'filtered'],
      [[11, 14], 'gone'],
    ],
  );

  tableTest(
    'is treated as filtered if it lacks a whole pair, and all its pairs have one type',
    ([type, missing]: readonly [string, number[]]) =>
      outcome([pairMember(11), pairMember(12), pairMember(13, type)], missing),
    [
      [['ec', [14]], 'gone'],
      [['ec', [14, 15, 16]], 'filtered'],
      [['rsa', [14, 15, 16]], 'gone'],
    ],
  );

  tableTest(
    'is not treated as filtered if it has a pair and also a secret key or one of unknown class',
    (listed: readonly number[]) => outcome(plainKeys(11, 12, ...listed), [13, 14]),
    [
      [[], 'filtered'],
      [[1], 'gone'],
      [[30], 'gone'],
    ],
  );
});
