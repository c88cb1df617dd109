import assert from 'node:assert/strict';
import { atOnce } from '../../../../../src/log/collections/slices';
import { indexClientLog } from '../../../../../src/log/client/indexing/clientIndex';
import { inferLogClock, readLineStamp } from '../../../../../src/log/client/lines/lineTimes';
import { clientRecord } from '../../../../fixtures/clientLines';

const exception = 'com.amazonaws.cloudhsm.jce.jni.exception.InternalException: it failed';
const morning = clientRecord({ time: '2026-05-04T08:00:00.000Z', level: 'INFO', message: 'up' });
const timeMs = Date.parse('2026-05-04T14:30:00Z');
const morningMs = Date.parse('2026-05-04T08:00:00Z');
const indentJson = (value: unknown): string => JSON.stringify(value, undefined, 4);

/** The times of the rows that have the exception. */
function timesIn(text: string): (number | undefined)[] {
  const log = atOnce(indexClientLog(text));
  const rows = [...log.kinds.keys()].filter((row) => log.text(row).includes('it failed'));
  for (const row of rows) assert.equal(log.times[row], (log.line(row).timeMs ?? NaN) * 1000);
  return rows.map((row) => log.line(row).timeMs);
}

const lines: Readonly<Record<string, string>> = {
  'aws logs tail': `2026-05-04T14:30:00.000000+00:00 app/signer/1 ${exception}`,
  Kubernetes: `2026-05-04T16:30:00.000123456+02:00 stderr F ${exception}`,
  'kubectl logs --prefix': `[pod/signer-1/app] 2026-05-04T14:30:00.000123456Z ${exception}`,
  'Docker Compose': `signer-1  | 2026-05-04T14:30:00.000123456Z ${exception}`,
  'Docker’s JSON': JSON.stringify({ log: `${exception}\n`, time: '2026-05-04T14:30:00.000Z' }),
  logback: `2026-05-04 14:30:00,000 ERROR [main] a.B - no\n${exception}`,
  'logback without a date': `14:30:00.000 [main] ERROR a.B -- no\n${exception}`,
  'logback’s JSON': JSON.stringify({
    '@timestamp': '2026-05-04T16:30:00.000+02:00',
    message: 'no',
    stack_trace: `${exception}\n\tat a.B.c(B.java:1)`,
  }),
  'Spring, in a cause': `2026-05-04T14:30:00.000Z ERROR 1 --- a.B : no\nx.Y: z\n\tat a.B.c(B.java:1)\n\nCaused by: ${exception}`,
  'Python on Lambda': `[ERROR]\t2026-05-04T14:30:00.000Z\t1b2c\t${exception}`,
  'java.util.logging': `May 04, 2026 2:30:00 PM a.B c\nSEVERE: no\n${exception}`,
  Tomcat: `04-May-2026 14:30:00.000 SEVERE [main] no\n\t${exception}`,
  Apache: `[Mon May 04 14:30:00.000123 2026] [ssl:emerg] ${exception}`,
  'Go and nginx': `2026/05/04 14:30:00 ${exception}`,
  logfmt: `time="2026-05-04T14:30:00Z" level=error msg="${exception}"`,
  klog: `E0504 14:30:00.000123 1 a.go:1] ${exception}`,
  zap: JSON.stringify({ level: 'error', ts: timeMs / 1000 + 0.0001, error: exception }),
  'the journal': `May 04 14:30:00 host java[812]: ${exception}`,
  'the journal in ISO': `2026-05-04T16:30:00+0200 host java[812]: ${exception}`,
  'the journal in full': `Mon 2026-05-04 14:30:00 UTC host java[812]: ${exception}`,
  'the journal in summer time': `Mon 2026-05-04 16:30:00 CEST host java[812]: ${exception}`,
  'a logger with a zone’s name': `2026-05-04 07:30:00 PDT ${exception}`,
  'a zone in brackets': `2026-05-04 16:30:00 [CEST] ${exception}`,
  'a zone in parentheses': `2026-05-04 07:30:00.000(PDT) ${exception}`,
  'java.util.logging with a zone': `May 04, 2026 4:30:00 PM CEST ${exception}`,
  'a time of day with a zone': `16:30:00.000 CEST ${exception}`,
  'an Italian journal': `mag 04 14:30:00 host java[812]: ${exception}`,
  'a thread that begins like a zone': `2026-05-04 14:30:00 [EST-worker] ${exception}`,
  'an offset in hours': `2026-05-04 16:30:00+02 ${exception}`,
  'an offset after GMT': `2026-05-04 09:30:00 GMT-5 ${exception}`,
  'an offset after UTC': `2026-05-04 20:00:00 UTC+05:30 ${exception}`,
  'the journal in Unix time': `${timeMs / 1000}.000123 host java[812]: ${exception}`,
  'Log4j’s JSON': JSON.stringify({ instant: { epochSecond: timeMs / 1000 }, message: exception }),
  'Logs Insights’ Markdown': `| 2026-05-04 14:30:00.000 | ${exception} |`,
  'the journal’s JSON': JSON.stringify({
    MESSAGE: exception,
    __REALTIME_TIMESTAMP: `${timeMs}000`,
  }),
  'the AWS CLI’s text': `EVENTS\t${timeMs + 900}\t${exception}\t${timeMs}`,
  'the console’s CSV': `${timeMs},"${exception}"`,
};

const events = [
  { timestamp: morningMs, message: morning },
  { timestamp: timeMs, message: `no\n${exception}` },
  { timestamp: timeMs + 5000, message: 'later' },
];
const sorted = events.map(({ timestamp, message }) => ({ message, timestamp }));
const results = events.map(({ timestamp, message }) => [
  { field: '@timestamp', value: new Date(timestamp).toISOString().replace('T', ' ').slice(0, -1) },
  { field: '@message', value: message },
]);

describe('the time of an application’s line', () => {
  for (const [name, text] of Object.entries(lines)) {
    it(`is that of its record in the format of ${name}`, () => {
      assert.deepEqual(timesIn(`${morning}\n${text}\n`), [timeMs]);
      // Frequent lines are matched instead of decoded.
      assert.deepEqual(new Set(timesIn(`${morning}\n${text}\n`.repeat(150))), new Set([timeMs]));
    });
  }

  for (const [name, list] of Object.entries({
    events,
    'events with sorted members': sorted,
    results,
  })) {
    it(`is that of its event among CloudWatch’s ${name} @slow`, () => {
      const asTerminalOutput = (value: unknown) =>
        `$ aws logs filter-log-events\n${indentJson(value)}`;
      for (const print of [indentJson, asTerminalOutput, JSON.stringify]) {
        const many = new Array<unknown[]>(200).fill(list).flat();
        assert.deepEqual(timesIn(print({ events: many })), new Array(200).fill(timeMs));
      }
    });
  }

  it('is the fetched event’s time, unless the record has its own', () => {
    const log = atOnce(
      indexClientLog(`${morning}\n${exception}`, { eventTimeMs: (line) => timeMs + line }),
    );
    assert.deepEqual([log.line(0).timeMs, log.line(1).timeMs], [morningMs, timeMs + 2]);
  });

  it('is in the zone of the SDK’s records if it has none', () => {
    const record = clientRecord({ time: '2026-05-04T10:00:00.000+02:00' });
    assert.deepEqual(timesIn(`2026-05-04 16:30:00 ${exception}\n${record}`), [timeMs]);
  });

  it('is not read as UTC just because the next word begins with Z', () => {
    const record = clientRecord({ time: '2026-05-04T10:00:00.000+02:00' });
    assert.deepEqual(timesIn(`2026-05-04 16:30:00 Zeebe ${exception}\n${record}`), [timeMs]);
  });

  it('is unknown if its zone’s name has several meanings', () => {
    const times = timesIn(`${morning}\n2026-05-04 14:30:00 CST ${exception}\n`.repeat(150));
    assert.deepEqual(new Set(times), new Set([undefined]));
  });

  it('is on the next day if it has no date and midnight has passed', () => {
    const times = timesIn(`2026-05-03 23:59:00 up\n14:30:00.000 [main] ${exception}`);
    assert.deepEqual(times, [timeMs]);
  });

  it('is not in the future if the log has no year', () => {
    const clock = inferLogClock('', Date.parse('2027-01-02T00:00Z'));
    assert.equal(readLineStamp('May  4 14:30:00 host a[1]: b', clock)?.timeMs, timeMs);
  });

  it('is placed in the last leap year if a log without years has 29 February', () => {
    const lines = ['Feb 28', 'Feb 29', 'Mar  1'].map((day) => `${day} 00:00:02 host a[1]: b`);
    const datesBelow = (head: string) =>
      lines.map((line) => {
        const stamp = readLineStamp(line, inferLogClock(head, Date.parse('2027-06-01')));
        return new Date(stamp?.timeMs ?? 0).toISOString().slice(0, 10);
      });
    assert.deepEqual(datesBelow(lines.join('\n')), ['2024-02-28', '2024-02-29', '2024-03-01']);
    assert.equal(datesBelow('')[1], '2024-02-29');
  });

  it('is not taken from an SDK record above it or from its message', () => {
    assert.deepEqual(timesIn(`${morning}\n${exception} at 2030-01-01 00:00:00`), [undefined]);
  });
});

describe('the zone in the header of journalctl', () => {
  const header = (begin: string, end = begin): string =>
    `-- Logs begin at Mon 2026-04-06 08:00:01 ${begin}, end at Tue 2026-05-05 10:00:00 ${end}. --`;
  const line = (time: string): string => `May 04 ${time} host java[812]: ${exception}\n`;

  for (const [zone, time] of [
    ['CEST', '16:30:00'],
    ['PDT', '07:30:00'],
    ['-03', '11:30:00'],
    ['+0545', '20:15:00'],
    ['UTC', '14:30:00'],
  ] as const) {
    it(`is that of the lines if both ends name ${zone}`, () => {
      const times = timesIn(`${header(zone)}\n${line(time).repeat(150)}`);
      assert.deepEqual(new Set(times), new Set([timeMs]));
    });
  }

  it('is read in the wording of later versions, in colour and below a prompt', () => {
    const later = header('CEST').replace('Logs begin', 'Journal begins').replace('end ', 'ends ');
    for (const top of [later, `\x1b[0;38;5;245m${later}\x1b[0m`, `$ journalctl -u app\r\n${later}`])
      assert.deepEqual(timesIn(`${top}\n${line('16:30:00')}`), [timeMs], top);
  });

  for (const [when, top] of Object.entries({
    'its ends name two zones': header('CET', 'CEST'),
    'it has no end': '-- Journal begins at Mon 2026-04-06 08:00:01 CEST. --',
    'its name has several meanings': header('IST'),
    'its name is that of both Los Angeles and Manila': header('PST'),
    'its name is that of both Chicago and Havana': header('CDT'),
    'its name is unknown': header('WITA'),
    'another header names another': `${header('CEST')}\n${header('PDT')}`,
    'the header is part of a message': `2026-05-01 08:00:00 user ${header('CEST')}`,
  })) {
    it(`is not used if ${when}`, () => {
      assert.deepEqual(timesIn(`${top}\n${line('14:30:00')}`), [timeMs]);
    });
  }

  it('gives way to the offset in the SDK’s records', () => {
    const record = clientRecord({ time: '2026-05-04T10:00:00.000+02:00' });
    const text = `${header('CET')}\nMay 04 10:00:00 host java[812]: ${record}\n${line('16:30:00')}`;
    assert.deepEqual(timesIn(text), [timeMs]);
  });

  it('leaves a line of New Year’s night in the right year', () => {
    const top = header('JST').replace('2026-04-06', '2025-12-01').replace('05-05', '01-01');
    const times = timesIn(`${top}\n${line('00:30:00').replace('May 04', 'Jan 01')}`);
    assert.deepEqual(times, [Date.parse('2025-12-31T15:30Z')]);
  });

  it('is read with its dates if a web page has made its spaces no-break ones', () => {
    const top = header('CEST').replaceAll('2026', '2023').replaceAll(' ', '\u00a0');
    assert.deepEqual(timesIn(`${top}\n${line('16:30:00')}`), [Date.parse('2023-05-04T14:30Z')]);
  });
});
