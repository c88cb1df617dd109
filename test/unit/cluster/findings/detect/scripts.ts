/** Audits of logs that are written line by line. See `scriptedTexts` for the form of a line. */
import assert from 'node:assert/strict';
import {
  checkAssumptions,
  type Assumption,
  type AssumptionId,
} from '../../../../../src/cluster/findings/detect/assumptions/assumptions';
import { buildVerdict } from '../../../../../src/cluster/findings/findings';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import type { Verdict, VerdictScope } from '../../../../../src/cluster/findings/verdict';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import type { EventRef, RecordLog } from '../../../../../src/cluster/record/recordLog';
import type { NamedListing } from '../../../../../src/log/listings/listing';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { scriptedLogs, scriptedTexts } from '../../../../fixtures/cluster/scriptedLog';
import { namedListings } from '../../../../fixtures/listings';
import { contextOfLogs, atSecond, secondOf, type Scope } from './contexts';
import { markAsParts } from '../../../../fixtures/cluster/partialLogs';

/** In any order. A line such as `100 a RESTART` restarts an HSM before its next event. */
export type Script = readonly (string | readonly string[])[];

export interface ScriptScope extends Scope, Pick<VerdictScope, 'observed' | 'hsmList'> {
  /** Puts all HSMs into one log, in which they cannot be told apart. */
  readonly isMixed?: boolean;
  /** Puts all HSMs into one log in time order, from which they are guessed by their session handles. */
  readonly isGuessed?: boolean;
  /** Changes the text of each log. */
  readonly edit?: (text: string) => string;
}

export function logsOf(script: Script, scope: ScriptScope = {}): (RecordLog & { log: AuditLog })[] {
  const {
    isGuessed = false,
    isMixed = isGuessed,
    edit = isGuessed ? inTimeOrder : undefined,
  } = scope;
  const starts: string[][] = [];
  const restarts = new Map<string, number>();
  for (const line of script.flat().sort((one, other) => parseFloat(one) - parseFloat(other))) {
    const [at, hsm = '', ...fields] = line.split(' ');
    // Events with the same time and sequence number would be taken for duplicates.
    const delay = isMixed ? parseInt(hsm, 16) / 1000 : 0;
    const count = restarts.get(hsm) ?? 0;
    if (fields[0] === 'RESTART') restarts.set(hsm, count + 1);
    else (starts[count] ??= []).push([Number(at) + delay, hsm, ...fields].join(' '));
  }
  const texts = new Map<string, string>();
  starts.forEach((lines, count) => {
    for (const [hsm, text] of scriptedTexts(lines)) {
      const name = isMixed ? 'all' : hsm;
      const renumbered = text.replaceAll('counter : 0x10', `counter : 0x1${count}`);
      // The first byte of their session handles would tell the HSMs apart.
      const own =
        isMixed && !isGuessed ? renumbered.replace(/(?<=Handle : 0x)\w/g, 'a') : renumbered;
      texts.set(name, (texts.get(name) ?? '') + own);
    }
  });
  return Array.from(texts, ([name, text]) => {
    const log = AuditLog.of(edit?.(text) ?? text);
    return { name, streamOf: isMixed ? undefined : () => name, log, table: log.table };
  });
}

function inTimeOrder(text: string): string {
  const timeOf = (event: string): number => Number(/usecs:(\d+)/.exec(event)?.[1]);
  return text
    .split(/(?=^Time:)/m)
    .sort((one, other) => timeOf(one) - timeOf(other))
    .join('');
}

export function contextOfScript(script: Script, scope: ScriptScope = {}) {
  return contextOfLogs(logsOf(script, scope), scope);
}

/** Keeps the order of the lines, so that a clock can go back. */
export function contextInOrder(lines: readonly string[]) {
  return contextOfLogs(scriptedLogs(...lines).map((log) => ({ ...log, streamOf: () => log.name })));
}

export function auditScript(script: Script, scope: ScriptScope = {}): Verdict {
  const logs = markAsParts(logsOf(script, scope), scope.isPart);
  const record = new ClusterRecord(logs, undefined, scope.listings);
  return atOnce(buildVerdict(record, readRules(JSON.stringify(scope.rules ?? {})), scope));
}

/** How well an assumption holds in a log. */
export function measureAssumption(
  id: AssumptionId,
  script: Script,
  scope?: ScriptScope,
): Assumption {
  return (
    atOnce(checkAssumptions(contextOfScript(script, scope))).find((one) => one.id === id) ??
    assert.fail(id)
  );
}

export function findingsOf(id: string, { findings }: Verdict) {
  return findings.filter(({ rule }) => rule.id === id);
}

/** Why a rule was not tested; empty if it was. */
export function untestedReason(id: string, { notTested }: Verdict): string {
  return notTested.find(({ rule }) => rule.id === id)?.reason ?? '';
}

/** The same event on several HSMs: `onEach('ab', 5, '1.1 LOGIN bob')`. */
export function onEach(hsms: string, at: number, event = '0.0 BACKUP_END'): string[] {
  return Array.from(hsms, (hsm) => `${at} ${hsm} ${event}`);
}

export function hsmIdOf(hsm: string): string {
  return `hsm-${hsm.repeat(11)}`;
}

/** The HSM and the second of each event: `a 100`. */
export function eventLabels(
  { facts }: Pick<Verdict, 'facts'>,
  events: readonly (EventRef | undefined)[] = [],
): readonly string[] {
  return events.map((event) =>
    event === undefined
      ? ''
      : `${facts.hsmOf(event).at(-1)} ${secondOf(facts.record.usecsOf(event))}`,
  );
}

/** A listing that was made at an exact second, or else has no date. */
export function listing(text: string, at?: number): NamedListing {
  const time =
    at === undefined ? at : { from: atSecond(at), at: atSecond(at), source: 'given' as const };
  return { ...namedListings({ list: text })[0]!, time };
}

/** CloudTrail events in which the user `operator` deletes an HSM. */
export function hsmDeletion(hsm: string, at: number): NamedListing {
  const record = {
    eventVersion: '1.11',
    eventSource: 'cloudhsm.amazonaws.com',
    eventTime: new Date(atSecond(at) / 1000).toISOString(),
    eventName: 'DeleteHsm',
    userIdentity: { userName: 'operator' },
    requestParameters: { clusterId: 'cluster-detectors22', hsmId: hsmIdOf(hsm) },
  };
  return listing(JSON.stringify({ Records: [record] }));
}

/** Makes `admin` the user that the initialisation of the cluster creates. */
export function withFirstAdmin(text: string): string {
  return text.replace('CN_CRYPTO_OFFICER (2)', 'CN_CRYPTO_PRE_OFFICER (6)');
}

/** HSMs a and b from the first event of their cluster, with bob logged in on connection 1. */
export const newCluster: Script = ['0 a 0.0 INIT_TOKEN', onEach('ab', 10, '1.1 LOGIN bob')];

/** Creates a persistent key on HSM a, which the client copies to b. */
export function newKey(at: number, key: number, opcode = 'GENERATE_KEY', connection = 1): string[] {
  return [
    `${at} a ${connection}.1 ${opcode} ${key}`,
    `${at + 1} a ${connection}.1 EXTRACT_MASKED_OBJECT_USER ${key}`,
    `${at + 2} b ${connection}.1 INSERT_MASKED_OBJECT_USER ${key}`,
  ];
}

/** A rules file with one rule, whose id is `own`. */
export function teamRule(table: string, where: object, more: object = {}): object {
  return { rules: [{ id: 'own', level: 'medium', title: 'Seen', table, where, ...more }] };
}
