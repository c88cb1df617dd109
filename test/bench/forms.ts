/**
 * Compares the processor time for a busy cluster with tabs, CRLF and both layouts with that for spaces.
 * node out/test/bench/forms.js [BUNDLE_FOLDER [ROW…]], where ROW is the start of a row's title, such as `decode`
 */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { buildDecodedView } from '../../src/answers/decoded/viewBuilder';
import type { NamedLog } from '../../src/answers/input/namedLog';
import { defaultColumns } from '../../src/log/export/decodedColumns';
import { atOnce } from '../../src/log/collections/slices';
import { AuditLog } from '../../src/log/table/auditLog';
import { type ExportFormat, exportSteps } from '../../src/answers/export/exportedEvents';
import { mixedForms, printedForms } from '../fixtures/printedForms';
import { writeBusyCluster } from './fixtures/busyYear';
import { amount, isTrial, mediansInTurn } from './measure';
import { countWords, printTable, runBench, timeWords } from './report';
import { cliFile, runProcess } from './wholeProcess';

const bytes = amount(100e6, 1e5);
/** Show as Text and the exports decode every event. */
const editorBytes = amount(5e6, 1e5);
const rounds = 3;
const maxRatio = 1.3;

const forms = {
  Spaces: [printedForms.spaces],
  Tabs: [printedForms.tabs],
  'Tabs, CRLF': [printedForms['tabs and CRLF']],
  'Classic layout': [printedForms['the classic layout with tabs']],
  Mixed: mixedForms,
};
const commands = [
  'summary',
  'check',
  'decode --format ndjson',
  'decode --format csv',
  'decode --format table',
  'decode --who --format csv',
  'count --by who',
  'state',
  'life --user archive_app',
  'audit',
  'checkpoint',
];

const requestedRows = process.argv.slice(3);
/** A trial leaves out most commands, because each starts five processes. */
const chosenRows =
  isTrial && requestedRows.length === 0 ? ['verify', 'Open', 'Export as CSV'] : requestedRows;

/** Works on a folder of logs and returns the processor time, in ms. */
type TimedTask = (folder: string) => number;

function command(args: readonly string[]): TimedTask {
  // `check` and `audit` exit with 1 if they have findings.
  const script = '{ "$@" > /dev/null || [ $? = 1 ]; } && times';
  return (folder) => {
    const line = [process.execPath, cliFile, ...args, folder];
    const ofChildren = runProcess('sh', ['-c', script, 'sh', ...line])!.output.split('\n')[1]!;
    return [...ofChildren.matchAll(/(\d+)m([\d.]+)s/g)].reduce(
      (ms, [, minutes, seconds]) => ms + 60_000 * Number(minutes) + 1000 * Number(seconds),
      0,
    );
  };
}

function verify(folder: string): number {
  const saved = `${folder}.json`;
  if (!existsSync(saved)) {
    writeFileSync(saved, runProcess(process.execPath, [cliFile, 'checkpoint', folder])!.output);
  }
  return command(['verify', '--against', saved])(folder);
}

/** Includes reading and indexing the logs. */
function inEditor(work: (logs: readonly NamedLog[]) => unknown): TimedTask {
  return (folder) => {
    const before = process.cpuUsage();
    work(
      readdirSync(folder).map((name) => {
        return { name, log: AuditLog.of(readFileSync(path.join(folder, name), 'utf8')) };
      }),
    );
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1000;
  };
}

function exportTask(format: ExportFormat): TimedTask {
  return inEditor((logs) => {
    const files = logs.map(({ name = '' }) => ({ file: name }));
    const events = logs.flatMap(({ log: { length } }, log) =>
      Array.from({ length }, (_, row) => ({ log, row })),
    );
    atOnce(exportSteps({ sources: files, logs, events }, format, () => undefined));
  });
}

const asText = inEditor((logs) =>
  atOnce(buildDecodedView({ logs, columns: defaultColumns, maxCharacters: Infinity })),
);

/** Writes the cluster in each form, and returns a table row for each chosen task. */
function rowsOf(
  scratch: string,
  size: number,
  all: Readonly<Record<string, TimedTask>>,
): readonly (readonly string[])[] {
  const tasks = Object.entries(all).filter(
    ([what]) => chosenRows.length === 0 || chosenRows.some((start) => what.startsWith(start)),
  );
  if (tasks.length === 0) return [];
  const folders = Object.values(forms).map((form) => {
    const folder = path.join(mkdtempSync(path.join(scratch, 'form-')), 'cluster');
    writeBusyCluster(folder, size, form);
    return folder;
  });
  return tasks.map(([what, task]) => {
    const runs = Object.fromEntries(
      folders.map((formFolder) => [formFolder, () => task(formFolder)]),
    );
    const [spaces = NaN, ...others] = Object.values(mediansInTurn(runs, rounds));
    const isMet = others.every((ms) => ms <= maxRatio * spaces);
    return [
      `${what}, ${countWords(size / 1e6)} MB`,
      timeWords(spaces),
      ...others.map((ms) => (ms / spaces).toFixed(2)),
      isMet ? 'met' : '**not met**',
    ];
  });
}

runBench(() => {
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    const rows = [
      ...rowsOf(folder, bytes, {
        ...Object.fromEntries(
          commands.map((commandLine) => [commandLine, command(commandLine.split(' '))]),
        ),
        verify,
      }),
      ...rowsOf(folder, editorBytes, {
        'Show as Text': asText,
        'Export as JSON lines': exportTask('ndjson'),
        'Export as CSV': exportTask('csv'),
      }),
    ];
    console.log('## Tabs, line ends and layouts\n');
    console.log(`Processor time, and its ratio to spaces; medians of ${rounds} runs in turn.\n`);
    printTable(['What', ...Object.keys(forms), `At most ${maxRatio}`], rows);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
