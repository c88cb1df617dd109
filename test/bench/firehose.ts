/**
 * Compares `summary` of subscription records with a pipeline that counts their opcodes.
 * node out/test/bench/firehose.js [BUNDLE_FOLDER]
 */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { subscriptionRecord } from '../fixtures/containers/recordForms';
import { busyRecords } from './fixtures/firehoseArchive';
import { amount, mediansInTurn } from './measure';
import { countsInLines, countsInSummary } from './opcodeCounts';
import { countWords, type Figure, printReport, ratio, runBench, timeFigure } from './report';
import { cliFile, runProcess } from './wholeProcess';

const recordCount = amount(50_000, 20);
const rounds = 3;
const countOpcodes = `jq -r '.logEvents[].message' | grep '^Opcode' | sort | uniq -c`;

interface Delivery {
  readonly what: string;
  write(records: readonly string[]): string | Uint8Array;
  /** Prints the records in the file `input`. */
  readonly unpack: string;
  /** The most time that `summary` should take, as a multiple of the pipeline's. */
  readonly goalRatio: number;
}

function packedLines(wrap: (data: string) => object): Delivery['write'] {
  return (records) =>
    records.map((one) => `${JSON.stringify(wrap(gzipSync(one).toString('base64')))}\n`).join('');
}

const deliveries: readonly Delivery[] = [
  {
    what: 'Firehose, one gzipped file',
    write: (records) => gzipSync(records.join('')),
    unpack: 'gunzip < input',
    goalRatio: 1,
  },
  {
    what: 'Firehose, each record gzipped',
    write: (records) => Buffer.concat(records.map((one) => gzipSync(one))),
    unpack: 'gunzip < input',
    goalRatio: 1.3,
  },
  {
    what: 'Lambda',
    write: packedLines((data) => ({ awslogs: { data } })),
    unpack: 'jq -r .awslogs.data input | base64 -d | gunzip',
    goalRatio: 1.3,
  },
  {
    what: 'Kinesis',
    write: packedLines((data) => ({ Records: [{ kinesis: { partitionKey: '1', data } }] })),
    unpack: `jq -r '.Records[].kinesis.data' input | base64 -d | gunzip`,
    goalRatio: 1.3,
  },
];

function measure(folder: string, { what, unpack, goalRatio }: Delivery, hasJq: boolean): Figure {
  const run = (script: string) => runProcess('sh', ['-c', `cd '${folder}' && ${script}`])!;
  const summary = `'${process.execPath}' '${cliFile}' summary --format json input`;
  const pipeline = `${unpack} | ${countOpcodes}`;
  if (!hasJq) return timeFigure(what, run(summary).ms);
  assert.deepEqual(countsInSummary(run(summary).output), countsInLines(run(pipeline).output));
  const { ours, theirs } = mediansInTurn(
    { ours: () => run(summary).ms, theirs: () => run(pipeline).ms },
    rounds,
  );
  return {
    ...timeFigure(what, ours),
    beside: ratio(ours, 'the pipeline', theirs),
    goal: { words: `ratio ≤ ${goalRatio}`, met: ours <= goalRatio * theirs },
  };
}

runBench(() => {
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    const records = busyRecords(folder, recordCount).map(subscriptionRecord);
    const hasJq = runProcess('jq', ['--version']) !== undefined;
    const figures = deliveries.map((delivery) => {
      writeFileSync(path.join(folder, 'input'), delivery.write(records));
      return measure(folder, delivery, hasJq);
    });
    printReport(
      'Subscription records',
      [
        `\`summary\` of ${countWords(records.length)} records of three events. Whole processes, medians of ${rounds} runs in turn.`,
        hasJq
          ? `The pipeline unpacks them for \`${countOpcodes}\`. Its counts are the same.`
          : 'Not installed here: `jq`.',
      ],
      figures,
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
