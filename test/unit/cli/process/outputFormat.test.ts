import assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as path from 'node:path';
import { cliCommands } from '../../../../src/cli/commands';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { chooseFormatByName } from '../../../../src/cli/process/outputFormat';
import { loginText } from '../../../fixtures/loginText';
import { temporaryFolder } from '../../../host/temporaryFolder';
import { runOnDisk } from '../fakeIo';

describe('the format of --output', () => {
  for (const [line, file, format, note] of [
    ['audit a', 'q1.html', 'html'],
    ['audit a', 'Q1.HTM', 'html'],
    ['audit a', 'q1.sarif.json', 'sarif'],
    ['audit logs', 'logs/q1.md', 'md'],
    ['decode a', 'a.jsonl', 'ndjson'],
    ['decode logs', 'logs.csv', 'csv'],
    ['count a --by user', 'a.json', 'json'],
    ['decode a --format ndjson', 'a.csv', 'ndjson'],
    ['decode a', 'a.txt', undefined],
    ['audit a', 'q1.pdf', undefined, /plain text\. For a PDF, .*\.html/],
    ['decode a', 'a.xlsx', undefined, /For a spreadsheet, use --format csv/],
    ['decode a', 'a.json', undefined, /add --format ndjson/],
    ['summary a', 'a.csv', undefined, /writes no csv; --format is one of: text, json/],
    ['fetch a', 'a.csv', undefined, /raw events\. For csv, add --format csv/],
    ['fetch a', 'a.json', undefined, /raw events\. .* add --format cloudwatch\.$/],
    ['fetch a', 'a.jsonl', undefined, /raw events\. .* add --format cloudwatch\.$/],
    ['decode a --local', 'a.csv', undefined, /cannot be csv: --local is for text/],
    ['decode logs', 'logs/old/a.csv', undefined, /the next run would read it/],
    ['decode .', 'a.ndjson', undefined, /the next run would read it/],
  ] as const) {
    it(`is ${format ?? 'the default'} for “${line} -o ${file}”`, () => {
      const parsed = parseCommandLine(line.split(' '), cliCommands);
      assert.ok(parsed.kind === 'run');
      const chosen = chooseFormatByName(file, parsed.command, parsed.args);
      assert.equal(chosen.args.values.format, format);
      assert.match(chosen.note ?? '', note ?? /^$/);
    });
  }

  it('stays the same if a pattern also names the empty file that an earlier run left', async () => {
    const folder = await temporaryFolder('format');
    try {
      const log = path.join(folder.path, 'a.log');
      const output = path.join(folder.path, 'all.csv');
      fs.writeFileSync(log, loginText({ sequence: 1 }));
      const formatAfter = (earlier: string) => {
        fs.writeFileSync(output, earlier);
        const parsed = parseCommandLine(['decode', log, output], cliCommands);
        assert.ok(parsed.kind === 'run');
        return chooseFormatByName(output, parsed.command, parsed.args).args.values.format;
      };
      assert.deepEqual([formatAfter(''), formatAfter('a table\n')], ['csv', undefined]);
    } finally {
      await folder.remove();
    }
  });

  it('writes CSV beside an input folder, and can be rerun with its output inside that folder @slow', async () => {
    const folder = await temporaryFolder('format');
    try {
      const logs = path.join(folder.path, 'logs');
      fs.mkdirSync(logs);
      fs.writeFileSync(path.join(logs, 'a.log'), loginText({ sequence: 1 }));
      const write = async (file: string): Promise<string> => {
        assert.equal((await runOnDisk(['decode', logs, '-o', file])).code, 0);
        return fs.readFileSync(file, 'utf8');
      };
      assert.match(await write(`${logs}.csv`), /^kind,time,/);
      fs.writeFileSync(path.join(logs, 'b.log'), loginText({ sequence: 2 }));
      for (const _run of [1, 2]) {
        const expanded = fs.readdirSync(logs).map((name) => path.join(logs, name));
        assert.equal(
          (await runOnDisk(['decode', ...expanded, '-o', path.join(logs, 'all.csv')])).code,
          0,
        );
      }
      const inside = path.join(logs, 'events.csv');
      assert.equal(await write(inside), await write(inside));
    } finally {
      await folder.remove();
    }
  });
});
