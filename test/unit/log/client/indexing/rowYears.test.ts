import assert from 'node:assert/strict';
import { indexClientLog } from '../../../../../src/log/client/indexing/clientIndex';
import { atOnce } from '../../../../../src/log/collections/slices';

const header = (begin: string, end: string): string =>
  `-- Logs begin at Mon ${begin} 08:14:02 UTC, end at Thu ${end} 23:30:11 UTC. --`;

/** Writes `2023-03-04` as syslog does, without its year, and `=2023-03-04` in full. */
function toLine(day: string): string {
  if (day.startsWith('--')) return day;
  const [, date, month] = new Date(day.replace('=', '')).toUTCString().split(' ');
  const time = day.startsWith('=') ? `${day.slice(1)} 10:00:00` : `${month} ${date} 10:00:00`;
  return `${time} host app[1]: C_Sign failed: CKR_DEVICE_ERROR`;
}

function readDays(lines: readonly string[]): readonly string[] {
  const log = atOnce(indexClientLog(`${lines.join('\n')}\n`, { isInOrder: true }));
  return [...log.times.filter(Number.isFinite)].map((usecs) =>
    new Date(usecs / 1000).toISOString().slice(0, 10),
  );
}

describe('the year of a line that has none', () => {
  const logs: Readonly<Record<string, readonly string[]>> = {
    'in a log of two years': [
      '=2022-06-03',
      '2022-09-14',
      '2023-01-02',
      '2023-06-04',
      '2023-11-30',
      '2024-02-29',
    ],
    'after a pause that a full date ends': [
      '=2022-03-01',
      '2022-03-02',
      '=2023-01-05',
      '2023-01-06',
    ],
    'after a pause, if a full date follows': ['=2022-01-10', '2022-09-14', '=2022-09-15'],
    'after two years of full dates': ['=2021-06-03', '=2022-03-01', '=2022-12-28', '2022-12-29'],
    'at the end of a journal': [header('2022-03-10', '2023-01-01'), '2022-12-30', '2023-01-01'],
    'at the end of a journal of years': [
      header('2020-03-10', '2023-06-02'),
      '2023-05-30',
      '2023-06-01',
    ],
    'at the beginning of a journal of years': [
      header('2020-03-10', '2023-06-02'),
      '2020-03-11',
      '2020-05-30',
    ],
    'throughout a journal of years': [
      header('2022-03-10', '2023-06-20'),
      '2022-06-01',
      '2022-09-14',
      '2023-01-31',
      '2023-06-19',
    ],
    'in a journal with a long pause': [
      header('2022-03-10', '2023-01-01'),
      '2022-03-11',
      '2022-12-30',
    ],
    'in a reversed journal': [
      header('2022-03-10', '2023-01-01'),
      '2023-01-01',
      '2022-10-02',
      '2022-06-01',
      '2022-03-11',
    ],
    'in a reversed excerpt from the first months of a longer journal': [
      header('2022-03-10', '2023-05-20'),
      '2022-05-10',
      '2022-04-11',
      '2022-03-11',
    ],
    'in the logs of two hosts that are joined': [
      '=2022-01-05',
      '=2022-06-01',
      '=2022-11-01',
      '2022-11-02',
      '2022-01-06',
      '=2022-01-06',
    ],
    'after a pause of 18 months that ends in late December': [
      '=2021-06-03',
      '=2022-12-28',
      '2022-12-29',
    ],
    'in a journal that is followed': [
      '-- Journal begins at Thu 2022-03-10 08:14:02 UTC. --',
      '2022-12-30',
    ],
    'in a log that is newest first': ['=2023-01-10', '2022-12-30', '2022-09-14'],
    'in rotated files that are joined newest first': [
      '=2023-01-10',
      '2023-01-11',
      '2022-11-20',
      '2022-11-21',
    ],
    'above the first full date': ['2022-09-14', '2022-12-30', '=2023-01-10'],
    'beside a date of Java’s YYYY': [
      '=2022-11-02',
      '=2023-12-28',
      '2022-12-29',
      '=2023-12-30',
      '2023-01-02',
    ],
    'after one wrong date': ['=2022-03-01', '2022-03-02', '=2023-08-05', '2022-03-03'],
    'after a date in the future': ['=2022-03-01', '=2199-05-05', '2022-05-06'],
  };
  for (const [where, days] of Object.entries(logs)) {
    it(`is right ${where}`, () => {
      const expected = days.flatMap((day) => (day.startsWith('--') ? [] : day.replace('=', '')));
      assert.deepEqual(readDays(days.map(toLine)), expected);
    });
  }

  it('is carried from piece to piece, also through lines that match a pattern', () => {
    const days = Array.from({ length: 6000 }, (_, at) =>
      new Date(Date.UTC(2022, 5, 3 + at / 10)).toISOString().slice(0, 10),
    );
    const lines = days.map((day, at) =>
      toLine(at === 0 ? `=${day}` : day).replace(at % 2 === 0 ? '' : /C_Sign.*/, ''),
    );
    assert.deepEqual(readDays(lines), days);
  });
});
