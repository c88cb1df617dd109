import assert from 'node:assert/strict';
import {
  type BlindCause,
  type BlindStretch,
  BlindStretches,
} from '../../../../src/cluster/record/blindStretches';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { AuditLog } from '../../../../src/log/table/auditLog';
import {
  scriptedLogs,
  scriptedTexts,
  scriptStartUsecs,
} from '../../../fixtures/cluster/scriptedLog';

const a = { name: 'hsm-aaaaaaaaaaa' };
const b = { name: 'hsm-bbbbbbbbbbb' };
const hourUsecs = (hour: number): number => scriptStartUsecs + hour * 3600e6;

/** A login on each of two HSMs in each of ten hours. */
const logins = Array.from({ length: 10 }, (_, hour) =>
  ['a', 'b'].map((hsm) => `${hour * 3600} ${hsm} ${hour + 1}.1 LOGIN bob`),
).flat();

function stretch(cause: BlindCause, from: number, to: number, hsm?: string): BlindStretch {
  return { cause, from: hourUsecs(from), to: hourUsecs(to), hsm };
}

function blindOf(stretches: readonly BlindStretch[], lines = logins) {
  return new BlindStretches(new ClusterRecord(scriptedLogs(...lines)), stretches);
}

describe('the blind stretches of a log', () => {
  it('are none if it is whole', () => {
    assert.equal(blindOf([]).whyUnproven(), undefined);
    assert.equal(blindOf([]).provenSinceUsecs(Infinity), -Infinity);
  });

  it('include all the time of an HSM without sequence numbers, for which another can stand in', () => {
    const logs = Array.from(scriptedTexts(logins), ([name, text]) => ({
      name,
      table: AuditLog.of(name === a.name ? text.replaceAll(/^Sequence No.*\n/gm, '') : text).table,
    }));
    const { blind } = new ClusterRecord(logs);
    assert.equal(blind.whyUnproven(), 'no-sequence');
    assert.equal(blind.whyUnproven(-Infinity, Infinity, [b]), undefined);
    assert.equal(blind.whyUnproven(-Infinity, Infinity, 'any HSM'), undefined);
  });

  it('excuse only their own time and HSM', () => {
    const blind = blindOf([stretch('no-sequence', 2, 4, a.name)]);
    assert.equal(blind.whyUnproven(hourUsecs(3), hourUsecs(5), [a]), 'no-sequence');
    assert.equal(blind.whyUnproven(hourUsecs(3), hourUsecs(5), [b]), undefined);
    assert.equal(blind.whyUnproven(hourUsecs(0), hourUsecs(1)), undefined);
    assert.equal(blind.whyUnproven(hourUsecs(4), hourUsecs(9)), undefined);
    assert.equal(blind.provenSinceUsecs(hourUsecs(9)), hourUsecs(4));
  });

  it('are holes only where events are known to be left out', () => {
    const hasHole = (cause: BlindCause, hsm = a) =>
      blindOf([stretch(cause, 2, 4, a.name)]).hasHole(hourUsecs(3), hourUsecs(5), [hsm]);
    assert.deepEqual([hasHole('unread'), hasHole('lapse')], [true, true]);
    assert.deepEqual([hasHole('no-sequence'), hasHole('unread-file')], [false, false]);
    assert.equal(hasHole('lapse', b), false);
  });

  it('leave no HSM as a witness only while all are blind', () => {
    const blind = blindOf([
      stretch('no-sequence', 1, 4, a.name),
      stretch('no-sequence', 3, 6, b.name),
    ]);
    assert.equal(blind.whyUnproven(hourUsecs(0), hourUsecs(2), 'any HSM'), undefined);
    assert.equal(blind.whyUnproven(hourUsecs(0), hourUsecs(9), 'any HSM'), 'no-sequence');
    assert.equal(blind.whyUnproven(hourUsecs(5), hourUsecs(9), 'any HSM'), undefined);
  });

  it('are not covered by an HSM that has a gap then', () => {
    const lines = logins.map((line) => line.replace('10800 b 4.1 LOGIN bob', '10800 b 4.1 -'));
    const blind = blindOf([stretch('no-sequence', 1, 6, a.name)], lines);
    assert.equal(blind.whyUnproven(-Infinity, Infinity, 'any HSM'), 'no-sequence');
  });

  it('count a time that was not read against each HSM, and leave it out of totals', () => {
    const blind = blindOf([stretch('unread', 2, 4)]);
    assert.equal(blind.whyUnproven(-Infinity, Infinity, [b]), 'unread');
    assert.equal(blind.whyUnproven(-Infinity, Infinity, 'any HSM'), 'unread');
    assert.equal(blind.holes.atLeast('3'), 'at least 3');
  });

  it('count a file that was not read against the cluster, but not against an HSM that has a log', () => {
    const blind = blindOf([stretch('unread-file', -Infinity, Infinity)]);
    assert.equal(blind.whyUnproven(), 'unread-file');
    assert.equal(blind.whyUnproven(-Infinity, Infinity, [a, b]), undefined);
    assert.equal(blind.whyUnproven(-Infinity, Infinity, 'any HSM'), undefined);
  });
});
