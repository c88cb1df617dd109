import { formatHex } from '../../../log/text/exactNumber';
import { msToUsecs } from '../../../log/time/units';
import { formatDayNumber } from '../../checkpoints/checkpoint';
import { uncomparedReason } from '../../checkpoints/checkpointTest';
import { joinComparedRanges } from '../../checkpoints/ranges';
import { toGapState } from '../../record/clusterState';
import { listBackupEvents, hsmsInPeriod } from '../periodFacts';
import { gapColumns, hsmColumns } from '../stateTables';
import { forms, type ReportTable, type TableFacts } from './tableFacts';

/** What was read, which HSMs wrote it, and what is missing. */
export function buildLogTables({
  facts,
  files,
  after,
  citations,
}: TableFacts): readonly ReportTable[] {
  const { record, fromUsecs, endUsecs } = facts;
  const names = new Set(hsmsInPeriod(facts).map(({ name }) => name));
  const noStart = new Set(record.gaps.flatMap(({ hsm, isBeginning }) => (isBeginning ? hsm : [])));
  for (const { name, numbers } of record.hsms) if (numbers === 'none') noStart.add(name);
  return [
    {
      name: 'files',
      columns: forms('name', 'events', 'bytes', 'sha256', 'unread'),
      rows: files.map((file) => ({ ...file })),
    },
    {
      name: 'hsms',
      columns: { ...hsmColumns(), ...forms('begins') },
      rows: after.hsms
        .filter(({ name }) => names.has(name))
        .map((hsm) => ({ ...hsm, begins: !noStart.has(hsm.name) })),
    },
    {
      name: 'gaps',
      columns: { ...gapColumns(), ...forms('evidence') },
      rows: facts
        .gapsBetween(fromUsecs, endUsecs)
        .map((gap) => citations.cite(toGapState(gap), [gap.after, gap.before])),
    },
  ];
}

export function buildBackupTable({ verdict, citations }: TableFacts): ReportTable {
  return {
    name: 'backups',
    columns: forms('time', 'change', 'hsm', 'evidence'),
    rows: listBackupEvents(verdict).map((row) => citations.cite(row, [row.event])),
  };
}

export function buildListingTable({ facts, after }: TableFacts): ReportTable {
  const { listings } = facts.record.names;
  return {
    name: 'listings',
    columns: forms('name', 'sha256', 'time', 'timeFrom', 'matched', 'living', 'applied', 'partial'),
    rows: after.listings.map((one, at) => ({
      ...one,
      name: one.file,
      time: one.at,
      sha256: listings[at]?.sha256,
    })),
  };
}

/** The result of the comparison, which has no row if there was none, and its ranges. */
export function buildCheckpointTables({ checkpoint }: TableFacts): readonly ReportTable[] {
  const rows = [checkpoint ?? []].flat().map((test) => {
    const { name, sha256, madeAtMs, result, events } = test;
    const reason = uncomparedReason(test) ?? null;
    return { name, sha256, made: msToUsecs(madeAtMs), result, events: events.same, reason };
  });
  const ranges = joinComparedRanges(checkpoint?.ranges ?? []).map(({ first, last, events }) => ({
    verdict: first.verdict,
    hsm: first.boot.hsm,
    rebootCounter: first.boot.rebootCounter,
    firstDay: formatDayNumber(first.day),
    lastDay: formatDayNumber(last.day),
    first: formatHex(first.sequences?.[0]),
    last: formatHex(last.sequences?.[1]),
    events,
  }));
  return [
    {
      name: 'checkpoint',
      columns: forms('name', 'sha256', 'made', 'result', 'events', 'reason'),
      rows,
    },
    {
      name: 'checkpointRanges',
      columns: {
        ...forms('verdict', 'hsm', 'rebootCounter', 'firstDay', 'lastDay', 'first'),
        last: {},
        ...forms('events'),
      },
      rows: ranges,
    },
  ];
}
