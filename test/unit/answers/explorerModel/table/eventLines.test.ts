import assert from 'node:assert/strict';
import type { ExplorerModel } from '../../../../../src/answers/explorerModel/explorerModel';
import { auditText, certificateText, loginOf } from '../../../../extension/auditTexts';
import { scriptedLogs } from '../../../../fixtures/cluster/scriptedLog';
import {
  eventLinesOf,
  exploredLogs,
  exploredText,
  textOf,
} from '../../../../fixtures/exploredCluster';

/** Logins a minute apart from 09:00. A name that ends in `?` has lost its time. */
function logins(...names: readonly string[]): ExplorerModel {
  return loginsAt(names.map((name, minute) => [name, 60 * minute]));
}

function loginsAt(all: readonly (readonly [name: string, second: number])[]): ExplorerModel {
  const texts = all.map(([name, second], sequence) => {
    const usecs = BigInt(Date.UTC(2026, 2, 2, 9, 0, second)) * 1000n;
    const text = loginOf(name.replace('?', ''), { sequence, usecs });
    return `${name.endsWith('?') ? text.replace(/^Time.*\n/, '') : text}\n\n`;
  });
  return exploredText(texts.join(''));
}

describe('an event without a time in the explorer', () => {
  it('shows no time in its row, its details or its copied text', () => {
    const model = logins('alice', 'bob?');
    assert.deepEqual(
      eventLinesOf(model).map(({ time }) => time),
      ['', '09:00:00'],
    );
    assert.equal(eventLinesOf(model)[0]?.fullTime, 'no time');
    assert.equal(textOf(model.details(1)?.facts[0]?.value), 'no time');
    assert.match(model.copy([1]), /^no time\tbob\t/);
  });

  it('does not give its folded row a start time taken from another event', () => {
    const model = logins('alice', 'bob?', 'bob', 'bob');
    assert.equal(model.copy([1]), '2 March 2026, 09:03:00.000000 UTC\tbob\tLogged in (3×)\thsm-a');
  });
});

describe('the opcodes of a row', () => {
  const opcodesOf = (model: ExplorerModel) => eventLinesOf(model).map(({ opcodes }) => opcodes);
  const withOpcode = (name: string) =>
    opcodesOf(exploredText(auditText({ opcode: { name, code: 0x999 } })));

  it('are those of all its events, each once, and an inner row has its own', () => {
    const lines = ['0 a 1.1 BACKUP_BEGIN', '1 a 1.1 BACKUP_END'];
    const model = exploredLogs(scriptedLogs(...lines));
    const [begin, end] = ['CN_BACKUP_BEGIN: Backup start', 'CN_BACKUP_END: Backup end'];
    assert.deepEqual(opcodesOf(model), [[begin, end]]);
    model.fold(1, true);
    assert.deepEqual(opcodesOf(model).slice(1), [[end], [begin]]);
    assert.deepEqual(opcodesOf(logins('bob', 'bob')), [['CN_LOGIN: User login']]);
  });

  it('do not call a deleted key a session key', () => {
    assert.deepEqual(withOpcode('CN_DESTROY_OBJECT'), [['CN_DESTROY_OBJECT: Delete key']]);
  });

  it('include an unknown one, and the operation of a certificate event', () => {
    assert.deepEqual(withOpcode('CN_NEW_THING'), [['CN_NEW_THING: Unknown opcode']]);
    assert.deepEqual(opcodesOf(exploredText(certificateText)), [
      ['CreateObject: Store certificate'],
    ]);
  });
});

describe('a folded row', () => {
  const repeatTexts = (...seconds: readonly number[]) =>
    eventLinesOf(loginsAt(seconds.map((second) => ['alice', second]))).map(
      ({ repeated }) => repeated?.content,
    );

  it('shows the interval only if the events are evenly spaced throughout', () => {
    assert.deepEqual(repeatTexts(0, 7, 15, 21, 28), ['since 09:00:00, every 7 s']);
    assert.deepEqual(repeatTexts(0, 2, 4, 6, 240, 242, 244), ['since 09:00:00']);
  });

  it('shows no interval if a single pause differs from the others', () => {
    const regular = Array.from({ length: 100 }, (_, round) => round * 120);
    assert.deepEqual(repeatTexts(...regular), ['since 09:00:00, every 2 min']);
    assert.deepEqual(repeatTexts(...regular, 99 * 120 + 20), ['since 09:00:00']);
    assert.deepEqual(repeatTexts(...regular.filter((_, round) => round !== 3)), ['since 09:00:00']);
  });
});
