import assert from 'node:assert/strict';
import { detectContainer } from '../../../../../src/log/containers/containers';
import { runCommand } from '../../../cli/fakeIo';
import { loginOf } from '../../../../extension/auditTexts';
import { readBytes } from '../../../../fixtures/containers/readBytes';

function writeTable(names: readonly string[], separator = ','): string {
  const rows = names.map((name, sequence) => [
    '2026-03-12 03:12:07.140',
    `"${loginOf(name, { sequence }).replaceAll('"', '""')}"`,
  ]);
  return [['@timestamp', '@message'], ...rows].map((row) => `${row.join(separator)}\n`).join('');
}

describe('text in a quoted cell of CSV', () => {
  for (const name of ['\n{"a":1}', '\n[{"a":1}]', '\n{"events":[]}', '\n[["a"]]']) {
    it(`does not choose another form if a user name is ${JSON.stringify(name)}`, () => {
      for (const separator of [',', ';', '\t']) {
        const { container, records } = readBytes(writeTable([name, 'bob', 'eve'], separator));
        assert.deepEqual([container, records.length], ['csv', 3]);
      }
    });
  }

  it('does not choose another form wherever a pipe pauses', () => {
    const table = writeTable(['\n{"a":1}', 'bob', 'eve']);
    for (let end = table.indexOf('\n') + 1; end < table.length; end++)
      assert.equal(detectContainer(table.slice(0, end), true)?.name, 'csv', String(end));
  });

  it('is not reported as unread events in another form', async () => {
    const files = { 'logs/a.csv': writeTable(['\n{"message":"x"}', 'bob']) };
    const { code, stdout, stderr } = await runCommand(['summary', 'logs'], files);
    assert.equal(code, 0, stderr);
    assert.match(stdout, /^Events +2$/m);
  });

  it('is not taken for the mark of a tar file', () => {
    const table = writeTable(['bob']);
    assert.equal(detectContainer(`${table.slice(0, 257)}ustar${table.slice(257)}`)?.name, 'csv');
  });

  it('is not assumed in JSON below a command that looks like a header', () => {
    const row = JSON.stringify({ timestamp: 1_773_285_127_140, message: loginOf('bob') });
    const { container, records } = readBytes(`$ query fields @timestamp, @message\n${row}\n`);
    assert.deepEqual([container, records.length], ['json', 1]);
  });
});
