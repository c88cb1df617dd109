import assert from 'node:assert/strict';
import { trailRecords as sampleRecords } from '../../../../generators/sample/trailStory';
import type { JsonMembers } from '../../../../src/log/containers/json/parsedJson';
import { AccountPolicies } from '../../../../src/log/retention/accountPolicies';
import { formatKeptRecord } from '../../../../src/log/trail/keptRecord';
import { retentionDaysOf, retentionPolicyOf } from '../../../../src/log/trail/retentionCall';
import {
  affectedLogOf,
  auditedName,
  parameterOf,
  parseTrailEvent,
  type TrailEvent,
} from '../../../../src/log/trail/trailEvent';
import { parseTrailEvents } from '../../../../src/log/trail/trailRecords';
import { listVariedCalls, secrets } from '../../../fixtures/variedCalls';

const cluster = 'cluster-abcdefghijk';
const varied: readonly JsonMembers[] = listVariedCalls(cluster, Date.UTC(2026, 2, 1));

/** What an audit asks of a call. */
function readCall(call: TrailEvent) {
  const { agent: _, targets: __, parameters, errorMessage, identity, ...rest } = call;
  return {
    ...rest,
    identity: { ...identity, mfa: undefined },
    hasParameters: parameters.length > 0,
    namesProtection: errorMessage && /deletion protection/i.test(errorMessage),
    log: affectedLogOf(call),
    protection: parameterOf(call, 'deletionProtectionEnabled'),
    retention: [retentionPolicyOf(call), retentionDaysOf(call)],
    applies: new AccountPolicies([call], {
      logGroup: `/aws/cloudhsm/${cluster}`,
      readings: [],
    }).findCall(call),
  };
}

function renameMembers(value: unknown, rename: (name: string) => string): unknown {
  if (Array.isArray(value)) return value.map((item) => renameMembers(item, rename));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, own]) => [rename(name), renameMembers(own, rename)]),
  );
}

/** The forms in which tools save a record. */
const forms: Readonly<Record<string, (record: JsonMembers) => unknown>> = {
  'as CloudTrail writes it': (record) => record,
  'with names in lower case': (record) => renameMembers(record, (name) => name.toLowerCase()),
  'with underscores in its names': (record) =>
    renameMembers(record, (name) => name.replace(/[A-Z]+/g, '_$&')),
  'with its objects as text': (record) =>
    Object.fromEntries(
      Object.entries(record).map(([name, own]) => [
        name,
        typeof own === 'object' ? JSON.stringify(own) : own,
      ]),
    ),
  'without its parameters': (record) => ({ ...record, requestParameters: undefined }),
};

describe('the stored part of a CloudTrail record', () => {
  for (const [form, convert] of Object.entries(forms)) {
    it(`tells an audit the same as the whole record ${form}`, () => {
      const sample = sampleRecords().filter((record) => auditedName(record));
      assert.ok(sample.length > 0);
      for (const record of [...sample, ...varied].map((one) => convert(one) as JsonMembers)) {
        const { events } = parseTrailEvents(formatKeptRecord(record));
        assert.deepEqual(events.map(readCall), [readCall(parseTrailEvent(record))]);
      }
    });

    it(`has no key id, user agent, tag or password of a record ${form}`, () => {
      const records = varied.map((one) => convert(one) as JsonMembers);
      const listSecrets = (text: string) => secrets.filter((secret) => text.includes(secret));
      assert.deepEqual(listSecrets(JSON.stringify(records)), secrets);
      for (const kept of records.map((record) => formatKeptRecord(record)))
        assert.deepEqual(listSecrets(kept), [], kept);
    });
  }

  it('drops an object in place of any text that is kept', () => {
    const hidden = { userAgent: 'janes-laptop' };
    const replaceLeaves = (value: unknown): unknown =>
      typeof value === 'object' && value !== null
        ? Object.fromEntries(Object.entries(value).map(([name, own]) => [name, replaceLeaves(own)]))
        : hidden;
    for (const record of varied)
      assert.doesNotMatch(formatKeptRecord(replaceLeaves(record) as JsonMembers), /janes-laptop/);
  });

  it('masks an access key id in a parameter and in a quoted message', () => {
    const keyId = 'AKIAMADEUPKEYID00001';
    const record = { ...varied[0], requestParameters: { policyName: keyId }, errorMessage: keyId };
    assert.equal(formatKeptRecord(record).match(/\[access key id\]/g)?.length, 2);
  });

  it('has the name of the caller unchanged, on which the id of an incident depends', () => {
    const arn = 'arn:aws:sts::111122223333:assumed-role/Admin/AKIAMADEUPKEYID00001';
    const { events } = parseTrailEvents(formatKeptRecord({ ...varied[0], userIdentity: { arn } }));
    assert.equal(events[0]?.who, 'Admin/AKIAMADEUPKEYID00001');
  });

  it('is the same when it is stored again', () => {
    for (const kept of varied.map((record) => formatKeptRecord(record)))
      assert.equal(formatKeptRecord(JSON.parse(kept) as JsonMembers), kept);
  });
});
