import assert from 'node:assert/strict';
import { readBytes } from '../../../../fixtures/containers/readBytes';
import { cluster, logGroup, sampleEvents } from '../../../../fixtures/containers/storedEvents';

const events = sampleEvents(1, 6).map(({ message, stream }) => ({
  message: message.replace(/(?<=User Name\s*: ).*/, 'a | hsm-zzzzzzzzzzz |'),
  stream,
}));
const collapseSpaces = (text: string): string => text.trim().replace(/\s+/g, ' ');
const query =
  '**CloudWatch Logs Insights**  \nregion: eu-west-1\nquery-string:\n```\nfields @timestamp, @message\n| limit 20\n```\n---\n';
const markdown = '| @timestamp | @message | @logStream | @log |\n| --- | --- | --- | --- |\n';
const rows = (lineBreak: string): string =>
  events
    .map(({ message, stream }) => {
      const cell = message.replaceAll('\n', message.startsWith('{') ? ' ' : lineBreak);
      return `| 2026-06-02 09:02:00.027 | ${cell} | ${stream} | 1:${logGroup} |\n`;
    })
    .join('');

describe('a copied table', () => {
  const ascii = events.map(
    ({ message, stream }) =>
      `| ${stream} | ${logGroup} | ${collapseSpaces(message).padEnd(600)} |\n`,
  );
  for (const [name, text] of Object.entries({
    'its query above it': query + markdown + rows(' '),
    'line breaks in its cells': markdown + rows('\n'),
    'a line break before each message': markdown + rows('\n').replaceAll('| Time', '| \nTime'),
    'HTML line breaks': markdown + rows('<br>'),
    'the line ends of Windows': (query + markdown + rows('\n')).replaceAll('\n', '\r\n'),
    'no header': rows(' '),
    'an ASCII frame': `-----\n| logStreamName | @log |  message  |\n|---|---|---|\n${ascii.join('')}-----`,
  }))
    it(`is read with ${name}, and a user name cannot end a cell`, () => {
      const { records, reading } = readBytes(text);
      assert.deepEqual(
        records.map((one) => [collapseSpaces(one.message), one.stream, one.cluster]),
        events.map(({ message, stream }) => [collapseSpaces(message), stream, cluster]),
      );
      assert.deepEqual([reading.foreign, reading.damaged], [[], []]);
    });

  it('reports a row without an event, and one that is cut off', () => {
    const { reading } = readBytes(`${markdown}| 1 | hello | a | b |\n${rows(' ').slice(0, -90)}`);
    assert.deepEqual([reading.foreignCount, [...reading.damages.keys()]], [1, ['cut']]);
  });
});
