import assert from 'node:assert/strict';
import { sampleEvents, type StoredEvent } from '../../../fixtures/containers/storedEvents';
import { schemaFaults } from '../../../fixtures/reportSchema';
import { type Content, type Outcome, runCommand } from '../fakeIo';

export type Files = Readonly<Record<string, Content>>;

export const [hsmA, hsmB] = ['hsm-a4tzqk7wnme', 'hsm-b6jx3rfdhyu'];

/** The first days of the sample. */
export const events = sampleEvents(1, 45);

/** A raw file for each stream. */
export function rawFiles(some: readonly StoredEvent[], folder = 'logs'): Files {
  const files: Record<string, string> = {};
  for (const { stream, message } of some) {
    const name = `${folder}/${stream}.log`;
    files[name] = `${files[name] ?? ''}${message}\n\n`;
  }
  return files;
}

export function isEvent({ stream, message }: StoredEvent, hsm: string, sequence: number): boolean {
  return stream === hsm && message.includes(`Sequence No : 0x${sequence.toString(16)}\n`);
}

export function withEditedEvent(hsm: string, sequence: number, from: string | RegExp, to: string) {
  return events.map((event) =>
    isEvent(event, hsm, sequence) ? { ...event, message: event.message.replace(from, to) } : event,
  );
}

/** The events without those of the first HSM from `first` to `last`. */
export function withoutEvents(first: number, last = first): readonly StoredEvent[] {
  const numbers = Array.from({ length: last - first + 1 }, (_, at) => first + at);
  return events.filter((event) => !numbers.some((number) => isEvent(event, hsmA, number)));
}

export async function checkpointOf(files: Files): Promise<string> {
  const { code, stdout, stderr } = await runCommand(['checkpoint', ...Object.keys(files)], files);
  assert.equal(code, 0, stderr);
  assert.deepEqual(schemaFaults('checkpoint', stdout), []);
  return stdout;
}

export interface SavedBoot {
  readonly hsm: string | null;
  readonly blocks: readonly { day: string; events: number; sha256: string }[];
}

export function bootsIn(checkpoint: string): readonly SavedBoot[] {
  return (JSON.parse(checkpoint) as { boots: SavedBoot[] }).boots;
}

/** The exit code, then each range of a JSON report that is not `same`. */
export function verdictsIn({ code, stdout, stderr }: Outcome): readonly (number | string)[] {
  assert.notEqual(stdout, '', stderr);
  assert.deepEqual(schemaFaults('verify', stdout), []);
  const { ranges } = JSON.parse(stdout) as { ranges: Record<string, string | undefined>[] };
  const lines = ranges
    .filter(({ verdict }) => verdict !== 'same')
    .map(({ verdict, reason, kind, hsm = kind, day, first, last }) =>
      [verdict, reason, hsm?.slice(0, 5), day?.slice(5), first, last].filter(Boolean).join(' '),
    );
  return [code, ...lines];
}

/** @param against a checkpoint, or the events of a copy */
export function runVerify(
  files: Files,
  against: string | Uint8Array | readonly StoredEvent[],
  ...args: readonly string[]
): Promise<Outcome> {
  const isCopy = typeof against !== 'string' && !(against instanceof Uint8Array);
  const reference = isCopy ? rawFiles(against, 'saved') : { saved: against };
  return runCommand(['verify', ...Object.keys(files), '--against', 'saved', ...args], {
    ...files,
    ...reference,
  });
}

export async function verifyRanges(...[files, against, ...args]: Parameters<typeof runVerify>) {
  return verdictsIn(await runVerify(files, against, '--format', 'json', ...args));
}
