/** Times the command line end to end on client logs. */
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { clientLogLines, containerLines } from '../fixtures/clientLines';
import { requestRecords } from '../fixtures/requestRecords';
import { printComparisons, type Comparison } from './comparisons';
import { takeLines, writeLargeClientLog, type Lines } from './fixtures/clientLog';
import { amount } from './measure';
import { countWords, runBench } from './report';
import { runProcess } from './wholeProcess';

const size = amount(50_000_000, 50_000);
const largeTimes = 20;
const smallFiles = amount(5000, 10);
const smallLines = 20;
const formats = ['ndjson', 'csv', 'table'];

const take = (log: Lines): string[] => takeLines(log, size);

function largeLog(file: string, log: Lines): Comparison[] {
  writeLargeClientLog(file, log, largeTimes * size);
  const theirs = `wc -l ${file}`;
  return [
    { ours: `summary ${file}`, theirs },
    ...formats.map((format) => ({
      ours: `decode --format ${format} ${file}`,
      theirs,
      rate: { of: file },
    })),
  ];
}

function compressedLog(file: string): Comparison {
  runProcess('gzip', ['-k', file]);
  return { ours: `summary ${file}.gz`, theirs: `gzip -dc ${file}.gz | wc -l` };
}

/** About 400 MB each, as Docker and `aws logs filter-log-events` write them. */
function jsonLogs(name: string, lines: readonly string[]): Comparison[] {
  const timeOf = (at: number): number => Date.UTC(2026, 2, 12) + 7 * at;
  const docker = lines
    .map((log, at) => `${JSON.stringify({ log, stream: 'stdout', time: new Date(timeOf(at)) })}\n`)
    .join('');
  const events = lines.map((line, at) => ({
    logStreamName: 'ecs/signer/0f3a9c1b22d84e55',
    timestamp: timeOf(at),
    message: line.trimEnd(),
    ingestionTime: timeOf(at) + 900,
    eventId: String(7919 * at).padStart(56, '3'),
  }));
  const page = `${JSON.stringify({ events }, undefined, 4)}\n`;
  const writeRepeated = (file: string, text: string, times: number): Comparison => {
    for (let copy = 0; copy < times; copy++) appendFileSync(file, text);
    return { ours: `summary ${file}`, rate: { of: file } };
  };
  return [
    writeRepeated(`${name}-docker.log`, docker, 5),
    writeRepeated(`${name}-cloudwatch.json`, page, 3),
  ];
}

/** An application's records with a bearer token in each, beside the same without one. */
function requestLogs(folder: string): Comparison[] {
  const write = (tokenCount: number): string => {
    const file = path.join(folder, `requests-${tokenCount}-tokens.log`);
    writeFileSync(file, take(requestRecords(tokenCount)).join(''));
    return file;
  };
  const theirs = `cloudhsm-logs summary ${write(0)}`;
  return [1, 200].map((tokenCount) => ({ ours: `summary ${write(tokenCount)}`, theirs }));
}

function smallerLogs(folder: string, lines: readonly string[]): Comparison[] {
  const write = (name: string, some: readonly string[]): string => {
    writeFileSync(path.join(folder, name), some.join(''));
    return path.join(folder, name);
  };
  const log = write('debug.log', lines);
  const halves = [0, 1].map((half) =>
    write(
      `half-${half}.log`,
      lines.filter((_, at) => at % 2 === half),
    ),
  );
  const letters = write(
    'letters.log',
    lines.map((line) => line.replace('app:', 'größe:')),
  );
  mkdirSync(path.join(folder, 'small'));
  for (let file = 0; file < smallFiles; file++)
    write(`small/${file}.log`, lines.slice(file * smallLines, (file + 1) * smallLines));
  const theirs = `awk '{print $1, $2, $3, $4, $5}' ${log}`;
  return [
    { ours: `summary ${log}`, theirs },
    ...formats.map((format) => ({
      ours: `decode --format ${format} ${log}`,
      theirs,
    })),
    { ours: `explain - < ${log}`, theirs: `cloudhsm-logs summary ${log}` },
    { ours: `summary ${letters}`, theirs: `cloudhsm-logs summary ${log}` },
    {
      ours: `decode --format csv ${halves.join(' ')}`,
      theirs: `cloudhsm-logs decode --format csv ${log}`,
    },
    { ours: `summary ${folder}/small`, theirs: `wc -l ${folder}/small/*` },
  ];
}

runBench(() => {
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    const large = path.join(folder, 'large-debug.log');
    printComparisons(
      'Client logs',
      `debug.log: ${countWords(size)} bytes; large-*: ${largeTimes} times as much; small: ${countWords(smallFiles)} files of ${smallLines} lines`,
      [
        ...largeLog(large, clientLogLines(1)),
        ...largeLog(path.join(folder, 'large-container.log'), containerLines(1)),
        compressedLog(large),
        ...jsonLogs(path.join(folder, 'debug'), take(clientLogLines(1))),
        ...jsonLogs(path.join(folder, 'container'), take(containerLines(1))),
        ...requestLogs(folder),
        ...smallerLogs(folder, take(clientLogLines(1))),
      ],
      folder,
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
