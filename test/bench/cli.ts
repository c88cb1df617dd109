/**
 * Times the command line on random events against alternative tools. They are the worst case for the
 * index, which is fastest when it can predict the next line.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { defaultColumns } from '../../src/log/export/decodedColumns';
import { type Comparison, printComparisons } from './comparisons';
import { writeCliInputs, type CliInputs } from './fixtures/cliInputs';
import { amount } from './measure';
import { countWords, runBench } from './report';

const size = amount(50_000_000, 100_000);
const smallFiles = amount(5000, 20);

/** An awk one-liner that prints time, sequence, opcode, response and user. */
const awkColumns =
  '/^Time/{if(t)print t"\\t"s"\\t"o"\\t"r"\\t"u;t=$2" "$3;s=o=r=u=""}/^Sequence No/{s=$NF}/^Opcode/{o=$3}/^Response/{r=$0}/^User Name/{u=$NF}END{print t"\\t"s"\\t"o"\\t"r"\\t"u}';

/** A table that needs no replay. */
const withoutSender = defaultColumns.filter((column) => column !== 'by').join();

function comparisons(input: CliInputs): readonly Comparison[] {
  const awk = `awk '${awkColumns}' ${input.log}`;
  const rate = { of: input.large };
  return [
    ...['summary', 'check'].map((command) => ({
      ours: `${command} ${input.large}`,
      theirs: `wc -l ${input.large}`,
    })),
    ...['ndjson', 'csv', 'table'].map((format) => ({
      ours: `decode --format ${format} ${input.large}`,
      rate,
    })),
    { ours: `decode --columns ${withoutSender} ${input.large}`, rate },
    ...['summary', 'check', 'decode --format ndjson', 'decode --format csv', 'decode'].map(
      (command) => ({ ours: `${command} ${input.log}`, theirs: awk }),
    ),
    { ours: `summary ${input.packed}`, theirs: `gzip -dc ${input.packed} | wc -l` },
    { ours: `summary ${input.letters}`, theirs: `cloudhsm-logs summary ${input.log}` },
    {
      ours: `decode --format csv ${input.parts}`,
      theirs: `cloudhsm-logs decode --format csv ${input.log}`,
    },
    ...input.records.map((file) => ({ ours: `summary ${file}`, rate: { of: file } })),
    ...['summary', 'check', 'decode'].map((command) => ({ ours: `${command} ${input.small}` })),
  ];
}

function cliBench(): void {
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    const inputs = writeCliInputs(folder, size, smallFiles);
    const compared = comparisons(inputs);
    printComparisons(
      'Command line',
      `audit.log: ${countWords(inputs.bytes)} bytes, ${countWords(inputs.events)} events; large.*: 20 times as much`,
      compared,
      folder,
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

runBench(cliBench);
