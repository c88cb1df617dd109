import assert from 'node:assert/strict';
import { ambiguousTimeMessage } from '../../../../src/log/time/ambiguousTimes';
import {
  parsePastedUsecs,
  parseInputUsecs,
  type TimeContext,
} from '../../../../src/log/time/timeInput';

/** 2026-03-12T14:30:05.250000Z, the event at the cursor. */
const nearUsecs = Date.UTC(2026, 2, 12, 14, 30, 5, 250) * 1000;
const utc: TimeContext = {
  nearUsecs,
  firstUsecs: Date.UTC(2026, 2, 1) * 1000,
  lastUsecs: Date.UTC(2026, 2, 31) * 1000,
  nowUsecs: Date.UTC(2026, 2, 20, 9) * 1000,
};
const inBerlin: TimeContext = { ...utc, offsetMinutes: () => 60 };

/** 00:30 on the day after 2026-03-29, which has 23 hours in this zone. */
const afterChange: TimeContext = {
  ...utc,
  nowUsecs: Date.UTC(2026, 2, 29, 22, 30) * 1000,
  offsetMinutes: (ms) => (ms < Date.UTC(2026, 2, 29, 1) ? 60 : 120),
};

function iso(usecs: number | undefined): string | undefined {
  if (usecs === undefined) return undefined;
  const micros = String(usecs % 1000).padStart(3, '0');
  return new Date(Math.floor(usecs / 1000)).toISOString().replace('Z', `${micros}Z`);
}

const readings: readonly (readonly [typed: string, read: string, context?: TimeContext])[] = [
  ['2026-03-12T03:12:07.140812Z', '2026-03-12T03:12:07.140812Z'],
  ['2026-03-12T03:12:07.14+01:00', '2026-03-12T02:12:07.140000Z'],
  ['2026-03-12 03:12:07 -0530', '2026-03-12T08:42:07.000000Z'],
  ['2026-03-12T03:12-04:00', '2026-03-12T07:12:00.000000Z'],
  ['2026-03-12T03:12+02', '2026-03-12T01:12:00.000000Z'],
  ['2026-03-12 03:12', '2026-03-12T03:12:00.000000Z'],
  ['2026-03-12 03:12 local', '2026-03-12T02:12:00.000000Z', inBerlin],
  ['2026-03-12 03:12 UTC', '2026-03-12T03:12:00.000000Z', inBerlin],
  ['2026-03-12', '2026-03-12T00:00:00.000000Z'],
  ['“2026-03-12”', '2026-03-12T00:00:00.000000Z'],
  ['\u200e13.\u200e03.\u200e2026 \u200f\u200e03:12', '2026-03-13T03:12:00.000000Z'],
  ['  "2026-03-12T03:12:07Z", ', '2026-03-12T03:12:07.000000Z'],
  ['2026-03-12T03:12:07.1234567Z', '2026-03-12T03:12:07.123456Z'],
  ['03/12/26 03:12:07.140812', '2026-03-12T03:12:07.140812Z'],
  ['03/12/26 03:12:07.140812', '2026-03-12T03:12:07.140812Z', inBerlin],
  ['Time: 03/12/26 03:12:07.140812, usecs:1773285127140812', '2026-03-12T03:12:07.140812Z'],
  ['usecs:1773285127140812', '2026-03-12T03:12:07.140812Z'],
  ['1773285127', '2026-03-12T03:12:07.000000Z'],
  ['1773285127.140812', '2026-03-12T03:12:07.140812Z'],
  ['@1773285127', '2026-03-12T03:12:07.000000Z'],
  ['1773285127140', '2026-03-12T03:12:07.140000Z'],
  ['1773285127140812', '2026-03-12T03:12:07.140812Z'],
  ['03:12', '2026-03-12T03:12:00.000000Z'],
  ['3:12:07.5', '2026-03-12T03:12:07.500000Z'],
  ['03:12 local', '2026-03-12T02:12:00.000000Z', inBerlin],
  ['03:12Z', '2026-03-12T03:12:00.000000Z', inBerlin],
  ['00:10 Local ', '2026-03-11T23:10:00.000000Z', inBerlin],
  ['-2h', '2026-03-12T12:30:05.250000Z'],
  ['+1d 30m', '2026-03-13T15:00:05.250000Z'],
  ['- 90 s', '2026-03-12T14:28:35.250000Z'],
  ['+250ms', '2026-03-12T14:30:05.500000Z'],
  ['-1.5h', '2026-03-12T13:00:05.250000Z'],
  ['start', '2026-03-01T00:00:00.000000Z'],
  ['END', '2026-03-31T00:00:00.000000Z'],
  // from other tools
  ['1773285127140812345', '2026-03-12T03:12:07.140812Z'],
  ['"timestamp": 1773285127140,', '2026-03-12T03:12:07.140000Z'],
  ['@timestamp 2026-03-12 03:12:07.140', '2026-03-12T03:12:07.140000Z'],
  ['2026-03-12 03:12:07 (UTC+01:00)', '2026-03-12T02:12:07.000000Z'],
  ['2026-03-12 03:12 UTC+1', '2026-03-12T02:12:00.000000Z'],
  ['20260312T031207Z', '2026-03-12T03:12:07.000000Z'],
  ['2026/03/12 03:12:07', '2026-03-12T03:12:07.000000Z'],
  ['12.03.2026 03:12', '2026-03-12T03:12:00.000000Z'],
  ['3/13/2026, 3:12:07\u202fPM', '2026-03-13T15:12:07.000000Z'],
  ['13/3/2026 03:12 local', '2026-03-13T02:12:00.000000Z', inBerlin],
  ['3/3/2026, 3:12:07 a. m.', '2026-03-03T03:12:07.000000Z'],
  ['26-03-12', '2026-03-12T00:00:00.000000Z'],
  ['12.03.26', '2026-03-12T00:00:00.000000Z'],
  ['12. 3. 2026 3:12', '2026-03-12T03:12:00.000000Z'],
  ['12.3.2026 klo 3.12.07', '2026-03-12T03:12:07.000000Z'],
  ['12.03. 15 Uhr', '2026-03-12T15:00:00.000000Z'],
  ['20260312031207', '2026-03-12T03:12:07.000000Z'],
  ['20260312031207140', '2026-03-12T03:12:07.140000Z'],
  ['202603120312', '2026-03-12T03:12:00.000000Z'],
  ['20260312-031207', '2026-03-12T03:12:07.000000Z'],
  ['2026-03-12 03:12:07 (UTC)', '2026-03-12T03:12:07.000000Z', inBerlin],
  ['2026-03-12 03:12:07.140812 +0000 UTC', '2026-03-12T03:12:07.140812Z'],
  ['2026-03-12 03:12:07.140812345 +0100 CET', '2026-03-12T02:12:07.140812Z'],
  ['2026-03-12T03:12:07-05:00[America/New_York]', '2026-03-12T08:12:07.000000Z'],
  ['2026-03-12 03:12:07-05', '2026-03-12T08:12:07.000000Z'],
  ['2026–03–12 03:12', '2026-03-12T03:12:00.000000Z'],
  ['2026‑03‑12\u00a003:12', '2026-03-12T03:12:00.000000Z'],
  ['２０２６－０３－１２　０３：１２', '2026-03-12T03:12:00.000000Z'],
  ['Thu 2026-03-12 03:12:07 UTC', '2026-03-12T03:12:07.000000Z'],
  ['Thu Mar 12 03:12:07 AM UTC 2026', '2026-03-12T03:12:07.000000Z'],
  ['Thu, 12 Mar 2026 03:12:07 +0100 (CET)', '2026-03-12T02:12:07.000000Z'],
  ['March 12, 2026, 03:12:07 (UTC+01:00)', '2026-03-12T02:12:07.000000Z'],
  [
    'Thu Mar 12 2026 03:12:07 GMT+0100 (Mitteleuropäische Normalzeit)',
    '2026-03-12T02:12:07.000000Z',
  ],
  ['12-Mar-26', '2026-03-12T00:00:00.000000Z'],
  ['12/Mar/26 3:12 AM', '2026-03-12T03:12:00.000000Z'],
  ['Mar-26', '2026-03-01T00:00:00.000000Z'],
  // with the month in other languages
  ['12. März 2026', '2026-03-12T00:00:00.000000Z'],
  ['Donnerstag, den 12. März 2026 um 03:12 Uhr', '2026-03-12T03:12:00.000000Z'],
  ['Do 12. Mär 03:12:07 UTC 2026', '2026-03-12T03:12:07.000000Z'],
  ['12. Mrz 26', '2026-03-12T00:00:00.000000Z'],
  ['9. Dez. 2025', '2025-12-09T00:00:00.000000Z'],
  ['jeudi 12 mars 2026 à 3h12', '2026-03-12T03:12:00.000000Z'],
  ['mar. 10 mars 2026 03:12:07', '2026-03-10T03:12:07.000000Z'],
  ['1er févr. 2026', '2026-02-01T00:00:00.000000Z'],
  ['15 août 2025', '2025-08-15T00:00:00.000000Z'],
  ['12 de marzo de 2026, 3:12', '2026-03-12T03:12:00.000000Z'],
  ['mar, 10 mar 2026 03:12:07 +0100', '2026-03-10T02:12:07.000000Z'],
  ['9 dic 2025', '2025-12-09T00:00:00.000000Z'],
  ['2026年3月12日', '2026-03-12T00:00:00.000000Z'],
  ['2026年3月12日(木) 15時12分07秒', '2026-03-12T15:12:07.000000Z'],
  ['2026年 3月 12日 木曜日 03:12:07 UTC', '2026-03-12T03:12:07.000000Z'],
  ['2026年3月12日 PM 3:12', '2026-03-12T15:12:00.000000Z'],
  ['2026. 3. 12. 3:12', '2026-03-12T03:12:00.000000Z'],
  ['12 mars 2026 à 15 h 12 min 07 s', '2026-03-12T15:12:07.000000Z'],
  ['quinta-feira, 12 de março de 2026 às 15:12', '2026-03-12T15:12:00.000000Z'],
  ['2026年3月12日 午後3:12', '2026-03-12T15:12:00.000000Z'],
  ['Mar 12 03:12:07', '2026-03-12T03:12:07.000000Z'],
  ['Dec  9 23:59:07', '2025-12-09T23:59:07.000000Z'],
  ['Thu, 12 Mar 2026 03:12:07 GMT', '2026-03-12T03:12:07.000000Z'],
  ['Thu Mar 12 03:12:07 UTC 2026', '2026-03-12T03:12:07.000000Z', inBerlin],
  [
    'Thu Mar 12 2026 03:12:07 GMT+0100 (Central European Standard Time)',
    '2026-03-12T02:12:07.000000Z',
  ],
  ['[12/Mar/2026:03:12:07 +0000]', '2026-03-12T03:12:07.000000Z'],
  ['12-Mar-2026 03:12', '2026-03-12T03:12:00.000000Z'],
  ['Mar 12, 2026 @ 03:12:07.140', '2026-03-12T03:12:07.140000Z'],
  ['2026-03-12T03', '2026-03-12T03:00:00.000000Z'],
  ['2026-03-12 03', '2026-03-12T03:00:00.000000Z'],
  ['2026-03-12T03+01:00', '2026-03-12T02:00:00.000000Z'],
  // as people write it
  ['March 12, 2026 at 3:12 a.m.', '2026-03-12T03:12:00.000000Z'],
  ['the 12th of March', '2026-03-12T00:00:00.000000Z'],
  ['3am', '2026-03-12T03:00:00.000000Z'],
  ['12:30 AM', '2026-03-12T00:30:00.000000Z'],
  ['- 5 minutes', '2026-03-12T14:25:05.250000Z'],
  ['+1w 2 hrs', '2026-03-19T16:30:05.250000Z'],
  ['-1 month', '2026-02-12T14:30:05.250000Z'],
  ['+1mo', '2026-04-12T14:30:05.250000Z'],
  ['-1 year', '2025-03-12T14:30:05.250000Z'],
  ['−2h', '2026-03-12T12:30:05.250000Z'],
  ['-1,5 h', '2026-03-12T13:00:05.250000Z'],
  ['-PT3H', '2026-03-12T11:30:05.250000Z'],
  ['-P1M', '2026-02-12T14:30:05.250000Z'],
  ['now', '2026-03-20T09:00:00.000000Z'],
  ['now-2h', '2026-03-20T07:00:00.000000Z'],
  ['now – 1d 2h', '2026-03-19T07:00:00.000000Z'],
  ['an hour ago', '2026-03-20T08:00:00.000000Z'],
  ['1 month ago', '2026-02-20T09:00:00.000000Z'],
  ['24:00', '2026-03-13T00:00:00.000000Z'],
  ['1 hour 5 min ago', '2026-03-20T07:55:00.000000Z'],
  ['yesterday 03:12', '2026-03-19T03:12:00.000000Z'],
  ['today at 3:12 am', '2026-03-20T03:12:00.000000Z'],
];

/** Pasted lines and the times in them. */
const pastedLines: readonly (readonly [line: string, read: string])[] = [
  ['2026-03-12T03:12:07.140000+01:00 hsm-lkpphkxygsn Time: 03/1', '2026-03-12T02:12:07.140000Z'],
  ['[2026-03-12 03:12:07,140] CN_LOGIN failed', '2026-03-12T03:12:07.140000Z'],
  ['  Time: 03/12/26 03:12:07.140812, use', '2026-03-12T03:12:07.140812Z'],
  ['Mar 12 03:12:07 bastion sshd[99]: Failed password', '2026-03-12T03:12:07.000000Z'],
  ['12 events at 2026-03-12 03:12:07 UTC of user admin', '2026-03-12T03:12:07.000000Z'],
];

describe('the parser of a typed time', () => {
  for (const [typed, expected] of [
    ['yesterday local', '2026-03-28T23:00:00.000000Z'],
    ['yesterday 01:59 local', '2026-03-29T00:59:00.000000Z'],
    ['yesterday 03:12 local', '2026-03-29T01:12:00.000000Z'],
    ['2026-03-29 01:30 local', '2026-03-29T00:30:00.000000Z'],
    ['2026-03-29 03:00 local', '2026-03-29T01:00:00.000000Z'],
  ] as const) {
    it(`reads "${typed}" on the day after the clocks went forward as ${expected}`, () => {
      assert.equal(iso(parseInputUsecs(typed, afterChange)), expected);
    });
  }

  for (const [typed, expected, context = utc] of readings) {
    it(`reads "${typed}"${context === utc ? '' : ' on a clock an hour ahead'} as ${expected}`, () => {
      assert.equal(iso(parseInputUsecs(typed, context)), expected);
    });
  }

  it('reads a time correctly or not at all, in any language and date style', () => {
    const styles = ['full', 'long', 'medium', 'short'] as const;
    const times = [Date.UTC(2026, 2, 12, 15, 12, 7), Date.UTC(2025, 10, 5, 0, 12, 7)];
    let parsedCount = 0;
    for (const language of 'en en-GB de fr fr-CA es es-MX ja ko zh it pt nl sv fi pl th'.split(
      ' ',
    )) {
      for (const dateStyle of styles) {
        const styled = { dateStyle, timeStyle: 'medium', timeZone: 'UTC' } as const;
        const format = new Intl.DateTimeFormat(language, styled);
        for (const time of times) {
          const typed = format.format(time);
          const usecs = parseInputUsecs(typed, utc);
          assert.ok(usecs === undefined || usecs === time * 1000, typed);
          if (usecs !== undefined) parsedCount++;
        }
      }
    }
    assert.ok(parsedCount > 0);
  });

  it('puts a time without a date on the day that is nearest to the log', () => {
    const at = (day: number, hour: number, minute: number): number =>
      Date.UTC(2026, 2, day, hour, minute) * 1000;
    const afternoon = {
      nearUsecs: at(12, 14, 30),
      firstUsecs: at(12, 14, 0),
      lastUsecs: at(12, 15, 0),
    };
    assert.equal(parseInputUsecs('16:00', afternoon), at(12, 16, 0));
    const night = { nearUsecs: at(13, 0, 5), firstUsecs: at(12, 23, 55), lastUsecs: at(13, 0, 10) };
    assert.equal(parseInputUsecs('23:50', night), at(12, 23, 50));
  });

  for (const typed of [
    '',
    'tomorrow',
    '3 parsecs ago',
    '25:00',
    '13:00 PM',
    '31 Feb 2026',
    '12 Mar 13 Mar',
    '12 Mar 2026 03:12 CET',
    '2026-03-12 03:12 (PST)',
    '03:60',
    '2026-13-01',
    '2026-02-30',
    '13/45/26',
    '2h',
    '-2 parsecs',
    '12345',
    '1'.repeat(40),
    '2026-03-12T03:12:07Z and more',
    // ambiguous
    '12/03/2026',
    '3/12/2026, 3:12 AM',
    '12-03-26',
    '03/12/26 03:12',
    '18/03/26',
    '-1M',
    '03:00-04:00',
    '2026-03-12 03:00-04:00',
    'Thu 03:12',
    'mar',
    '12 Mar 20 Apr',
    '12 marraskuuta 2026', // November in Finnish
    '1h30',
    '2026-03-12 03:12 +25:00',
  ]) {
    it(`does not guess what "${typed.slice(0, 30)}" means`, () => {
      assert.equal(parseInputUsecs(typed, utc), undefined);
    });
  }
});

describe('a line that a person pastes', () => {
  for (const [line, expected] of pastedLines) {
    it(`yields the time ${expected} from “${line}”`, () => {
      assert.equal(iso(parsePastedUsecs(line, utc)), expected);
      assert.equal(parseInputUsecs(line, utc), undefined, 'it is no time by itself');
    });
  }

  it('has no time if a zone abbreviation would change its meaning', () => {
    assert.equal(parsePastedUsecs('2026-03-12T03:12:07.140812 pst', utc), undefined);
    assert.ok(parsePastedUsecs('2026-03-12 03:12:07 the HSM EST', utc) !== undefined);
  });

  it('has no time if it lacks a complete date and time, however long it is', () => {
    for (const line of [
      'nothing',
      '2026-03-12 and 03:12',
      '1 '.repeat(50_000),
      '12 Mar '.repeat(9000),
    ])
      assert.equal(parsePastedUsecs(line, utc), undefined);
  });
});

describe('the warning about an ambiguous time', () => {
  for (const [typed, message] of [
    ['12/03/2026', '"12/03/2026" can be 2026-12-03 or 2026-03-12.'],
    ['3/12/2026, 3:12 AM', '"3/12/2026" can be 2026-03-12 or 2026-12-03.'],
    ['12-03-26 03:12', '"12-03-26" can be 2026-12-03 or 2026-03-12.'],
    ['18/03/26', '"18/03/26" can be 2026-03-18 or 2018-03-26.'],
    ['12/03 03:12', '"12/03" does not say which number is the month.'],
    ['01/03/2026 to 13/03/2026', '"01/03/2026" can be 2026-01-03 or 2026-03-01.'],
    ['1M', '"1M" can be minutes or months. Write 1min or 1mo.'],
    ['46093,1334', '"46093,1334" is how a spreadsheet counts days'],
    ['1.77329E+12', '"1.77329E+12" is how a spreadsheet counts days or rounds'],
    ['2026-03-12 03:12 –05:00', '"03:12 -05:00" can be a range or a time with an offset.'],
    ['2026-03-12 03:12:07 CET', 'CET is not supported:'],
    ['3/13/2026, 3:12:07 AM (EST)', 'EST is not supported:'],
    ['Thu Mar 12 03:12:07 CET 2026', 'CET is not supported:'],
    ['03:12 PDT.', 'PDT is not supported:'],
  ] as const) {
    it(`is given for "${typed}"`, () => {
      assert.equal(ambiguousTimeMessage(typed)?.slice(0, message.length), message);
    });
  }

  it('is not given for an unambiguous or invalid time', () => {
    for (const typed of [
      '2026-03-12 03:12:07 UTC',
      '13/03/2026',
      '03/12/26 03:12:07 to 03/11/26 03:12:07',
      '03/03/26',
      '3:12 AM',
      '12 Mar 2026',
      '15m',
      '2026-03-12 03:12:07 INFO user EST logged in',
      '2026-03-12 03:12:07 host 7 EST',
      'EST',
      'soon',
    ]) {
      assert.equal(ambiguousTimeMessage(typed), undefined, typed);
    }
  });
});
