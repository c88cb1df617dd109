import assert from 'node:assert/strict';
import {
  convertTypedTime,
  parseCellInteger,
} from '../../../../../src/log/containers/fields/spreadsheetValues';

describe('values that a spreadsheet has written', () => {
  it('are read as integers in any notation that loses no digit', () => {
    for (const [text, number] of [
      ['262152', '262152'],
      ['262152.0', '262152'],
      ['262,152', '262152'],
      ['2.490.398', '2490398'],
      ['262\u00a0152', '262152'],
      ['1.31079E+05', '131079'],
      ['0E+00', '0'],
      ['\uff17', '7'],
      ['18446744073709551615', '18446744073709551615'],
    ] as const) {
      assert.equal(parseCellInteger(text), number, text);
    }
    for (const text of ['1.000', '2.4904E+06', '7.5', 'n/a', '#VALUE!', '', '-1', '1,23,456']) {
      assert.equal(parseCellInteger(text), undefined, text);
    }
  });

  it('are read as times unless the date or the zone is ambiguous', () => {
    for (const [text, time] of [
      ['2026/3/2 9:21:33', '03/02/26 09:21:33'],
      ['02.03.2026 09:21:33,472', '03/02/26 09:21:33.472'],
      ['Mar 2, 2026 9:21 PM', '03/02/26 21:21'],
      ['26/03/2026 09:21', '03/26/26 09:21'],
      ['2026-03-02 00:21:33 +01:00', '03/01/26 23:21:33'],
      ['2026-07-02 10:00:00.123456 CEST', '07/02/26 08:00:00.123456'],
      ['Thu Jul 2 10:00:00 ACST 2026', '07/02/26 00:30:00'],
      ['2026-07-02 10:00:00 +0800 CST', '07/02/26 02:00:00'],
      ['2026-07-02 10:00:00 CST', undefined],
      ['12/03/2026 09:21', undefined],
      ['2026-03-02', undefined],
    ] as const) {
      assert.equal(convertTypedTime(text, true), time, text);
    }
    assert.equal(convertTypedTime('2026/3/2 9:21:33', false), undefined);
    assert.equal(convertTypedTime('2026/3/2 9:21:33 CET', false), '03/02/26 08:21:33');
  });
});
