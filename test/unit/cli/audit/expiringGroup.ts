/** A log group with a retention of 10 days, whose clock a test moves. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { dayMs, hourMs } from '../../../../src/log/time/units';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import type { SeedEvent } from '../../../endpoint/store';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { type AwsFiles, makeAwsFiles } from '../../sources/cloudwatch/awsFiles';
import { type Outcome, runOnDisk } from '../fakeIo';

export const hsms = ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb', 'hsm-ccccccccccc'] as const;

/** Day 0 is 1 March 2026. */
const timeOfDay = (day: number): number => Date.UTC(2026, 2, 1) + day * dayMs;

/** A login at 06:00 and at 18:00, for 40 days. */
function loginsOf(hsm: number): SeedEvent[] {
  return Array.from({ length: 80 }, (_, sequence) => {
    const timestamp = timeOfDay(sequence / 2) + 6 * hourMs + hsm;
    const date = new Date(timestamp)
      .toISOString()
      .replace(/^..(..)-(..)-(..)T(.*)Z/, '$2/$3/$1 $4000');
    const lines = [
      `Time: ${date}, usecs:${timestamp}000`,
      `Sequence No : 0x${sequence.toString(16)}`,
      `Reboot counter : 0x${hsm + 1}`,
      'Command Type(hex) : CN_MGMT_CMD (0x0)',
      'Opcode : CN_LOGIN (0xd)',
      'Session Handle : 0x1004001',
      'Response : 0:HSM Return: SUCCESS',
      'Log type : MGMT_USER_DETAILS_LOG (2)',
      'User Name : signer',
      'User Type : CN_CRYPTO_USER (1)',
    ];
    return { timestamp, message: `${lines.join('\n')}\n` };
  });
}

export class ExpiringGroup {
  /** All events by stream, including expired and future ones. `goTo` stores those of its time. */
  readonly streams = new Map<string, SeedEvent[]>(hsms.map((hsm, at) => [hsm, loginsOf(at)]));
  retentionDays = 10;
  /** Whether a stream is created with its first event, instead of on day 0. */
  createsStreamsLate = false;

  private constructor(
    readonly endpoint: Endpoint,
    private readonly awsFiles: AwsFiles,
    private readonly folder: TemporaryFolder,
    private readonly realNow: () => number,
  ) {}

  static async start(): Promise<ExpiringGroup> {
    const awsFiles = await makeAwsFiles();
    const endpoint = await startEndpoint({ pageLimits: { events: 25 } });
    awsFiles.setEnvironment({
      AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE',
      AWS_SECRET_ACCESS_KEY: 'secret',
      AWS_EC2_METADATA_DISABLED: 'true',
      AWS_REGION: 'us-east-1',
      AWS_ENDPOINT_URL: endpoint.url,
    });
    return new ExpiringGroup(endpoint, awsFiles, await temporaryFolder('expiring'), Date.now);
  }

  async stop(): Promise<void> {
    Date.now = this.realNow;
    await Promise.all([this.endpoint.stop(), this.awsFiles.remove(), this.folder.remove()]);
  }

  pathOf(...names: readonly string[]): string {
    return path.join(this.folder.path, ...names);
  }

  /** Sets the clock to the start of a day, and stores the events that CloudWatch has then. */
  goTo(day: number, oldestDay = day - this.retentionDays): void {
    const offsetMs = timeOfDay(day) - performance.now();
    Date.now = () => Math.floor(offsetMs + performance.now());
    const { store } = this.endpoint;
    for (const [name, events] of this.streams) {
      store.seed(logGroup, name, []);
      const group = store.group(logGroup);
      store.deleteStream(logGroup, name);
      const createdMs = this.createsStreamsLate ? events[0]!.timestamp : timeOfDay(0);
      const stream = store.createStream(group, name, createdMs);
      store.append(
        group,
        stream,
        events.filter(({ timestamp }) => timestamp < timeOfDay(day)),
      );
      stream.events.expire(timeOfDay(oldestDay));
      group.retentionInDays = this.retentionDays;
    }
  }

  /** Gives the first login of a day another user. */
  edit(hsm: string, day: number): void {
    const events = this.streams.get(hsm)!;
    const { timestamp, message } = events[2 * day]!;
    events[2 * day] = { timestamp, message: message.replace('signer', 'singer') };
  }

  /** Removes the days [from, to). */
  remove(hsm: string, from: number, to: number): void {
    const isKept = ({ timestamp }: SeedEvent) =>
      timestamp < timeOfDay(from) || timestamp >= timeOfDay(to);
    this.streams.set(hsm, this.streams.get(hsm)!.filter(isKept));
  }

  restore(): void {
    for (const [at, hsm] of hsms.entries()) this.streams.set(hsm, loginsOf(at));
  }

  /** Renews `checkpoint.json` on each of these days. */
  async writeCheckpoints(...days: readonly number[]): Promise<void> {
    const file = this.pathOf('checkpoint.json');
    for (const [at, day] of days.entries()) {
      this.goTo(day);
      const previous = at === 0 ? [] : ['--previous', file];
      const outcome = await runOnDisk(['checkpoint', logGroup, ...previous]);
      assertDone(outcome);
      writeFileSync(file, outcome.stdout);
    }
  }

  async fillCache(days: readonly number[], ...args: readonly string[]): Promise<void> {
    for (const day of days) {
      this.goTo(day);
      assertDone(await runOnDisk(['summary', logGroup, '--cache', this.pathOf('cache'), ...args]));
    }
  }

  /** Saves the events before a day as one file for each HSM, and returns their folder. */
  saveFiles(day: number): string {
    mkdirSync(this.pathOf('files'));
    for (const [name, events] of this.streams) {
      const own = events.filter(({ timestamp }) => timestamp < timeOfDay(day));
      const text = own.map(({ message }) => `${message}\n`).join('');
      writeFileSync(this.pathOf('files', `${name}.log`), text);
    }
    return this.pathOf('files');
  }

  /** Audits the log group against the checkpoint. */
  audit(...args: readonly string[]): Promise<Outcome> {
    const checkpoint = ['--checkpoint', this.pathOf('checkpoint.json')];
    return runOnDisk(['audit', logGroup, '--no-cloudtrail', ...checkpoint, ...args]);
  }

  auditWithCache(...args: readonly string[]): Promise<Outcome> {
    return this.audit('--cache', this.pathOf('cache'), ...args);
  }
}

function assertDone({ code, stderr }: Outcome): void {
  assert.equal(code, 0, stderr);
}
