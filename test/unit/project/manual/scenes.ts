/** What each page assumes that its reader has. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import {
  keyListFile,
  readSampleStreams,
  readSampleTrail,
  sampleClusterName,
  userListFile,
} from '../../../../src/sources/sample/sampleFiles';
import { dayMs } from '../../../../src/log/time/units';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';
import type { StoredTrailEvent } from '../../../endpoint/surroundings';
import { kmsCall } from '../../../fixtures/listings';
import { fillWithRecipes, readingTimeMs, refusedClientLog } from '../../../fixtures/manualScenes';
import { linesOf, readPage } from './examples';
import type { Reader } from './reader';

/** The cluster from which `exported/` is downloaded. */
export const cluster = 'cluster-likphkxygsn';
export const download = `cloudhsm-logs summary ${cluster} --cache exported`;

const streams = readSampleStreams().filter(({ kind }) => kind === 'hsm');
const [first, second] = streams.map(({ events }) => events) as [StoredEvent[], StoredEvent[]];

const toRawLog = (events: readonly StoredEvent[]): string =>
  events.map(({ message }) => `${message}\n\n`).join('');

/** The format of an export task. */
const toExport = (events: readonly StoredEvent[]): Buffer =>
  gzipSync(
    events.map((one) => `${new Date(one.timestamp).toISOString()} ${one.message}\n`).join(''),
  );

/** The CloudHSM CLI's commands, which are played on a simulated cluster. */
function drill(): readonly string[] {
  const [, commands] = /^```text\n(login [^`]*)^```/m.exec(readPage('docs/recipes.md')) ?? [];
  assert.ok(commands !== undefined, 'the recipes have no drill');
  return linesOf(commands);
}

function saveFiles(reader: Reader): void {
  const failures = first.filter(({ message }) => message.includes('HSM Error'));
  const files = {
    'hsm-a.log': toRawLog(first),
    'hsm-b.log': toRawLog(second),
    'hsm-a4tzqk7wnme.log': toRawLog(first),
    '000000.gz': toExport(first),
    'export.json': JSON.stringify({ events: failures }),
    'cloudhsm-pkcs11.log': refusedClientLog(),
    '/opt/cloudhsm/run/cloudhsm-pkcs11.log': refusedClientLog(),
    'keys-payments_app-2026-04-17.json': gunzipSync(readFileSync(keyListFile)),
    'users-2026-04-17.json': gunzipSync(readFileSync(userListFile)),
    ...Object.fromEntries(
      streams.map((one) => [`archive/${one.name}/000000.gz`, toExport(one.events)]),
    ),
  };
  for (const [file, content] of Object.entries(files)) reader.save(file, content);
}

/** The sample's calls, a shared backup, and a KMS key whose material could not be deleted. */
function trail(): readonly StoredTrailEvent[] {
  const calls = JSON.stringify(readSampleTrail()).replaceAll(sampleClusterName, cluster);
  const createdMs = Date.UTC(2026, 2, 31, 9, 40, 21);
  const failure = { deletionStatus: 'FAILURE' };
  return [
    ...(JSON.parse(calls) as StoredTrailEvent[]),
    {
      eventID: 'share',
      eventTime: '2026-04-01T10:00:00Z',
      eventSource: 'ram.amazonaws.com',
      eventName: 'CreateResourceShare',
      userIdentity: { userName: 'mallory' },
      requestParameters: {
        resourceArns: [
          `arn:aws:cloudhsm:us-east-1:123456789012:backup/${/backup-\w{11}/.exec(calls)![0]}`,
        ],
        principals: ['444455556666'],
      },
    },
    kmsCall('CreateKey', 1, createdMs, cluster),
    kmsCall('DeleteKey', 1, createdMs + 60_000, cluster, failure),
  ];
}

async function prepareRecipes(reader: Reader): Promise<void> {
  // The log group of a cluster that CloudHSM does not list would be reported as a copy.
  for (const id of new Set(readPage('docs/recipes.md').match(/\bcluster-\w+/g)))
    reader.endpoint.surroundings.clusters.push({
      ClusterId: id,
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      CreateTimestamp: new Date(0),
      Hsms: [],
    });
  fillWithRecipes(reader.endpoint, drill());
  reader.save('cloudhsm-rules.json', '{}');
  await prepareQuarter(reader);
}

/** A cluster with a retention of 30 days, a cache, and a checkpoint of 1 April. */
async function prepareQuarter(reader: Reader): Promise<void> {
  const { store } = reader.endpoint;
  const id = 'cluster-treasury234';
  const logGroup = `/aws/cloudhsm/${id}`;
  const nightMs = Date.UTC(2026, 3, 1, 3);
  const deliver = (from: number, to: number): void => {
    for (const { name, events } of streams) {
      const own = events.filter(({ timestamp }) => timestamp >= from && timestamp < to);
      if (own.length > 0) store.seed(logGroup, name, own);
    }
  };
  deliver(0, nightMs);
  const group = store.group(logGroup);
  group.retentionInDays = 30;
  await reader.run(`cloudhsm-logs checkpoint ${id} -o april.json`, { nowMs: () => nightMs });
  deliver(nightMs, Infinity);
  await reader.run(`cloudhsm-logs summary ${id} --cache /var/lib/cloudhsm/cache`);
  for (const { events } of group.streams.values()) events.expire(readingTimeMs - 30 * dayMs);
}

/** Except in the recipes, each cluster that the page names has the sample's log. */
export async function prepareScene(page: string, reader: Reader): Promise<void> {
  saveFiles(reader);
  if (page === 'docs/recipes.md') return prepareRecipes(reader);
  const text = readPage(page);
  const isExported = text.includes('exported/') && !text.includes(download);
  const { store, surroundings } = reader.endpoint;
  for (const id of new Set([cluster, ...(text.match(/\bcluster-\w+/g) ?? [])]))
    for (const { name, events } of streams) store.seed(`/aws/cloudhsm/${id}`, name, events);
  surroundings.trail.push(...trail());
  if (isExported) await reader.run(download);
}
