/** The file format: schemas/checkpoint-1.schema.json. */
import * as l10n from '@vscode/l10n';
import { tryParseJson } from '../../log/containers/json/parsedJson';
import { indentedJson } from '../../log/export/jsonText';
import { formatHex } from '../../log/text/exactNumber';
import { quoted } from '../../log/text/printable';
import { isoMicroseconds } from '../../log/time/moments';
import { dayUsecs, msToUsecs } from '../../log/time/units';
import {
  type HashedBlock,
  type CheckpointBoot,
  bootNameKey,
  bootKinds,
  type Checkpoint,
  formatDayNumber,
  type SequenceRun,
} from './checkpoint';
import type { Expiry } from '../../log/retention/expiry';

const format = 'cloudhsm-checkpoint/1';

/** The message says what is wrong, and follows the file's name and a colon. */
export class InvalidCheckpoint extends Error {}

/** Whether this is the beginning of a checkpoint, even one whose members a tool has sorted. */
export function beginsCheckpoint(head: string): boolean {
  return /"format"\s*:\s*"cloudhsm-checkpoint\/|^\s*\{\s*"boots"\s*:/.test(head);
}

export function formatCheckpoint({ cluster, made, previous, expiry, boots }: Checkpoint): string {
  const json = {
    format,
    cluster: cluster ?? null,
    made: new Date(made).toISOString(),
    previous: previous ?? null,
    ...(expiry && {
      retention: {
        days: Number.isFinite(expiry.days) ? expiry.days : null,
        before: Number.isFinite(expiry.before) ? new Date(expiry.before).toISOString() : null,
      },
    }),
    boots: boots.map(({ kind, hsm, rebootCounter, blocks }) => ({
      kind,
      hsm: hsm ?? null,
      rebootCounter: rebootCounter ?? null,
      blocks: blocks.map(blockJson),
    })),
  };
  return `${indentedJson(json)}\n`;
}

function blockJson({ day, runs, from, to, events, sha256 }: HashedBlock): object {
  const gaps = runs.slice(1).map(([next], at) => ({
    first: formatHex((runs[at]?.[1] ?? 0) + 1),
    last: formatHex(next - 1),
  }));
  return {
    day: formatDayNumber(day),
    ...(runs.length > 0 && { first: formatHex(runs[0]?.[0]), last: formatHex(runs.at(-1)?.[1]) }),
    ...(gaps.length > 0 && { gaps }),
    from: isoMicroseconds(from),
    to: isoMicroseconds(to),
    events,
    sha256,
  };
}

/** @throws InvalidCheckpoint */
export function parseCheckpoint(text: string): Checkpoint {
  const json = tryParseJson(text);
  if (json === undefined) {
    throw new InvalidCheckpoint(
      beginsCheckpoint(text)
        ? l10n.t('the checkpoint is cut off or is not valid JSON. Use an intact copy of it.')
        : notCheckpoint(),
    );
  }
  const root = new CheckedObject(json, '');
  const given = root.value('format');
  if (typeof given !== 'string' || !given.startsWith('cloudhsm-checkpoint/'))
    throw new InvalidCheckpoint(notCheckpoint());
  if (given !== format) {
    throw new InvalidCheckpoint(
      l10n.t('this version cannot read the format {0}. Update it.', quoted(given, 40)),
    );
  }
  const made = root.date('made');
  const boots = root.list('boots').map(parseBoot);
  if (new Set(boots.map(bootNameKey)).size < boots.length) throw root.invalid('boots');
  return {
    cluster: root.textOrNull('cluster', /./),
    made,
    previous: root.textOrNull('previous', hash),
    ...(root.value('retention') !== undefined && { expiry: parseExpiry(root.object('retention')) }),
    boots,
  };
}

function parseExpiry(retention: CheckedObject): Expiry {
  const days = retention.value('days');
  if (days !== null && !(typeof days === 'number' && Number.isInteger(days) && days > 0))
    throw retention.invalid('days');
  const before = retention.value('before') === null ? -Infinity : retention.date('before');
  return { days: days ?? Infinity, before };
}

function notCheckpoint(): string {
  return l10n.t('it is not a checkpoint. Use a file that “cloudhsm-logs checkpoint” wrote.');
}

const hash = /^[0-9a-f]{64}$/;
const hex = /^0x(?:0|[1-9a-f][0-9a-f]*)$/;

function parseBoot(boot: CheckedObject): CheckpointBoot {
  const kind = bootKinds.find((one) => one === boot.value('kind'));
  if (kind === undefined) throw boot.invalid('kind');
  const blocks = boot.list('blocks').map((block) => parseBlock(block, kind === 'numbered'));
  return {
    kind,
    hsm: boot.textOrNull('hsm', /[^]/),
    rebootCounter: boot.textOrNull('rebootCounter', hex),
    blocks: blocks.sort((one, other) => one.day - other.day),
  };
}

function parseBlock(block: CheckedObject, isNumbered: boolean): HashedBlock {
  const from = block.time('from');
  const to = block.time('to');
  const day = Math.floor(from / dayUsecs);
  if (block.value('day') !== formatDayNumber(day)) throw block.invalid('day');
  if (to < from || to >= (day + 1) * dayUsecs) throw block.invalid('to');
  const runs = isNumbered ? parseRuns(block) : [];
  const numbers = runs.reduce((sum, [first, last]) => sum + last - first + 1, 0);
  const events = block.value('events');
  if (typeof events !== 'number' || !Number.isSafeInteger(events) || events < Math.max(1, numbers))
    throw block.invalid('events');
  return { day, runs, from, to, events, sha256: block.text('sha256', hash) };
}

function parseRuns(block: CheckedObject): readonly SequenceRun[] {
  const runs: SequenceRun[] = [];
  let first = block.sequence('first');
  for (const gap of block.value('gaps') === undefined ? [] : block.list('gaps')) {
    const start = gap.sequence('first');
    const end = gap.sequence('last');
    if (start <= first || end < start) throw block.invalid('gaps');
    runs.push([first, start - 1]);
    first = end + 1;
  }
  const last = block.sequence('last');
  if (last < first) throw block.invalid('last');
  return [...runs, [first, last]];
}

/** A JSON object whose members are checked as they are read. */
class CheckedObject {
  constructor(
    private readonly json: unknown,
    private readonly path: string,
  ) {}

  value(name: string): unknown {
    return (Object(this.json) as Record<string, unknown>)[name];
  }

  text(name: string, pattern: RegExp): string {
    const value = this.value(name);
    if (typeof value !== 'string' || !pattern.test(value)) throw this.invalid(name);
    return value;
  }

  textOrNull(name: string, pattern: RegExp): string | undefined {
    return this.value(name) === null ? undefined : this.text(name, pattern);
  }

  sequence(name: string): number {
    const number = Number(this.text(name, hex));
    if (!Number.isSafeInteger(number)) throw this.invalid(name);
    return number;
  }

  /** Unix ms. */
  date(name: string): number {
    const time = Date.parse(this.text(name, /^\d{4}-\d\d-\d\dT[\d:.]+Z$/));
    if (Number.isNaN(time)) throw this.invalid(name);
    return time;
  }

  object(name: string): CheckedObject {
    return new CheckedObject(this.value(name), `${this.path}${name}.`);
  }

  /** Unix µs. */
  time(name: string): number {
    const text = this.text(name, /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z$/);
    const usecs = msToUsecs(Date.parse(`${text.slice(0, 19)}Z`)) + Number(text.slice(20, 26));
    if (!Number.isSafeInteger(usecs)) throw this.invalid(name);
    return usecs;
  }

  list(name: string): readonly CheckedObject[] {
    const value = this.value(name);
    if (!Array.isArray(value)) throw this.invalid(name);
    return value.map((item, at) => new CheckedObject(item, `${this.path}${name}[${at}].`));
  }

  invalid(name: string): InvalidCheckpoint {
    return new InvalidCheckpoint(
      l10n.t(
        'the checkpoint is damaged: {0} is missing or invalid. Use an intact copy of it.',
        this.path + name,
      ),
    );
  }
}
