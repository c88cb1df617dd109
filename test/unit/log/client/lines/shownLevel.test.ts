import assert from 'node:assert/strict';
import { decodeClientLine } from '../../../../../src/log/client/lines/decodeClientLine';
import { shownLevel } from '../../../../../src/log/client/lines/shownLevel';
import { clientRecord } from '../../../../fixtures/clientLines';
import { runCommand } from '../../../cli/fakeIo';

const record = (level: string | number, msg = 'Saved'): string =>
  JSON.stringify({ level, time: 1772442300000, msg });

describe('the level that is shown for a line', () => {
  for (const [shown, levels] of Object.entries({
    TRACE: [10, 'trace', 'Verbose', 'FINEST', 'silly'],
    DEBUG: [20, 7, 'debug', 'DBG', 'FINE'],
    INFO: [30, 6, 'info', 'Information', 'NOTICE'],
    WARN: [40, 'warn', 'Warning', 'W'],
    ERROR: [50, 'error', 'ERR', 'SEVERE'],
    FATAL: [60, 'fatal', 'Critical', 'EMERGENCY', 'dpanic', 'alert'],
  })) {
    it(`is ${shown} for a record with ${levels.join(', ')}`, () => {
      for (const level of levels) assert.equal(shownLevel(decodeClientLine(record(level))), shown);
    });
  }

  it('is none for a word that only begins like a level', () => {
    for (const level of ['easy', 'important', 'constructor'])
      assert.equal(shownLevel(decodeClientLine(record(level))), undefined);
  });

  it('is the client’s own for a line that a record with another level holds', () => {
    const line = decodeClientLine(record('error', clientRecord({ level: 'INFO' })));
    assert.equal(shownLevel(line), 'INFO');
  });

  it('is in each row of a long log in every format, and makes no failure @slow', async () => {
    const failure = record(40, 'C_Sign failed: CKR_DEVICE_ERROR');
    const files = { 'app.log': `${failure}\n${`${record(30)}\n${record(50)}\n`.repeat(500)}` };
    const decode = async (...args: readonly string[]): Promise<string> =>
      (await runCommand(['decode', 'app.log', ...args], files)).stdout;
    for (const [format, level, first] of [
      ['table', /(?<=Z +)\w+/g, 'FAILED'],
      ['ndjson', /(?<="level":")\w+/g, 'WARN'],
      ['csv', /(?<=,"\{""level"":"")\w+/g, 'WARN'],
    ] as const) {
      const levels = (await decode('--format', format)).match(level)?.join().toUpperCase();
      assert.equal(levels, first + ',INFO,ERROR'.repeat(500), format);
    }
    assert.match(await decode('--format=ndjson', '--where=is:failed'), /^.*CKR_DEVICE_ERROR.*\n$/);
  });
});
