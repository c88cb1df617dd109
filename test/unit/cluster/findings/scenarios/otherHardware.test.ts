import assert from 'node:assert/strict';
import type { AssumptionId } from '../../../../../src/cluster/findings/detect/assumptions/assumptions';
import { buildVerdict } from '../../../../../src/cluster/findings/findings';
import { buildReview } from '../../../../../src/cluster/findings/incidents/reviews';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import { decideGate, type Verdict } from '../../../../../src/cluster/findings/verdict';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../generators/sample/codes';
import { newerForm } from '../../../../../generators/sample/eventText';
import { knownClusters } from '../../../../fixtures/workloads/knownClusters';
import {
  omitEvents,
  otherHardware,
  rewriteLog,
  type Rewrite,
} from '../../../../fixtures/workloads/otherHardware';
import {
  daySeconds,
  alarms,
  writeCommand,
  daily,
  auditScenario,
  makeKeys,
  play,
  times,
  asUser,
} from './scenario';

type Logs = readonly { readonly hsm: string; readonly text: string }[];

function audit(logs: Logs, rewrite: Rewrite = (events) => events, rules = {}): Verdict {
  const record = new ClusterRecord(
    logs.map(({ hsm, text }, at) => ({
      name: hsm,
      table: AuditLog.of(rewriteLog(text, at, rewrite)).table,
    })),
  );
  return atOnce(buildVerdict(record, readRules(JSON.stringify(rules))));
}

function logsOf({ hsms }: SimulatedCluster): Logs {
  return hsms.map(({ name, events }) => ({
    hsm: name,
    text: events.map(({ text }) => text).join('\n\n'),
  }));
}

const failedAssumptions = ({ assumptions }: Verdict): readonly AssumptionId[] =>
  assumptions.filter(({ result }) => result === 'fails').map(({ id }) => id);

const resultOf = ({ assumptions }: Verdict, id: AssumptionId) =>
  assumptions.find((one) => one.id === id)?.result;

const mergedFinding = ({ findings }: Verdict) =>
  findings.find(({ rule }) => rule.id === 'assumption-fails') ?? assert.fail('Nothing is folded');

/** Adds an HSM and deletes it again on each of some days. */
function replacements(days: number): Logs {
  return logsOf(
    play((cluster) =>
      daily(cluster, days + 2, (day) => {
        const name = `hsm-${String.fromCharCode(109 + day).repeat(11)}`;
        cluster.backUp(cluster.hsms[0]!);
        const hsm = day < days ? cluster.join(name, newerForm, 20 + day) : undefined;
        times(4, () => {
          asUser(cluster, 'payments_app');
          cluster.pass(3600);
        });
        if (hsm !== undefined) cluster.fail(hsm);
      }),
    ),
  );
}

function approvedChanges(days: number): Logs {
  return logsOf(
    play((cluster) => {
      asUser(cluster, 'security_officer', (client) => client.setQuorum());
      daily(cluster, days, (day) =>
        asUser(cluster, 'security_officer', (client) => {
          client.askApproval(['backup_officer']);
          client.createUser(['ann', 'bob', 'cy', 'dee'][day] ?? '');
        }),
      );
    }),
  );
}

describe('the assumptions about a log', () => {
  it('merge the silences of HSMs that end without a marker into one high finding', () => {
    const logs = replacements(4);
    assert.equal(resultOf(audit(logs), 'end-markers'), 'holds');
    const verdict = audit(logs, otherHardware.noEndMarkers);
    assert.deepEqual(failedAssumptions(verdict), ['end-markers']);
    assert.deepEqual(alarms(verdict), ['high assumption-fails']);
    assert.match(mergedFinding(verdict).sentence, /0 of 4 HSMs.* 4 findings \(hsm-silent\)/);
    assert.match(mergedFinding(verdict).why, /^Either .* deleted .*, or they are cut off/);
  });

  it('do not fail for one HSM without a marker, which is an incident', () => {
    const verdict = audit(replacements(1), otherHardware.noEndMarkers);
    assert.equal(resultOf(verdict, 'end-markers'), 'not-seen');
    assert.deepEqual(alarms(verdict), ['high hsm-silent']);
  });

  it('report no user-without-quorum if approvals are never logged, but still fail the gate', () => {
    const logs = approvedChanges(4);
    assert.equal(resultOf(audit(logs), 'approval-tokens'), 'holds');
    const verdict = audit(logs, otherHardware.noTokens);
    assert.deepEqual(
      [failedAssumptions(verdict), decideGate(verdict, 'high')],
      [['approval-tokens'], 'fail'],
    );
    assert.ok(!verdict.findings.some(({ rule }) => rule.id === 'user-without-quorum'));
    assert.deepEqual(mergedFinding(verdict).users, []);
  });

  it('leave a finding that an exception covers out of the merged finding', () => {
    const rule = 'user-without-quorum';
    const exceptions = [{ rule, where: { user: 'ann' }, reason: 'Planned', until: '2099-01-01' }];
    const verdict = audit(approvedChanges(4), otherHardware.noTokens, { exceptions });
    assert.deepEqual(
      verdict.findings.filter((one) => one.rule.id === rule).map((one) => one.exception?.reason),
      ['Planned'],
    );
    assert.match(mergedFinding(verdict).sentence, /stands for 3 findings/);
  });

  it('do not fail for one user who was created without a token', () => {
    const verdict = audit(approvedChanges(1), otherHardware.noTokens);
    assert.equal(resultOf(verdict, 'approval-tokens'), 'not-seen');
    assert.ok(alarms(verdict).includes('high user-without-quorum'));
  });

  it('fail for changes without a token on two days only if those days are over a week apart', () => {
    const resultAfter = (days: number) => {
      const cluster = play((simulated) => {
        asUser(simulated, 'security_officer', (client) => client.setQuorum());
        for (const names of [['ann', 'bob'], ['cy']]) {
          asUser(simulated, 'security_officer', (client) => {
            for (const name of names) client.createUser(name);
          });
          simulated.pass(days * daySeconds);
        }
      });
      return resultOf(audit(logsOf(cluster)), 'approval-tokens');
    };
    assert.deepEqual([resultAfter(2), resultAfter(30)], ['not-seen', 'fails']);
  });

  it('do not fail for one theft of many keys', () => {
    const verdict = auditScenario((cluster) => {
      const keys = makeKeys(cluster, 120);
      cluster.pass(daySeconds);
      asUser(cluster, 'payments_app', (client) => keys.map((key) => client.takeCopy(key)));
    });
    assert.deepEqual([failedAssumptions(verdict), alarms(verdict)], [[], ['high masked-copy-out']]);
  });

  const keyWork = logsOf(
    play((cluster) =>
      daily(cluster, 12, () => {
        asUser(cluster, 'payments_app', (client) =>
          client.exportKey(client.makeTokenKey(), client.makeTokenKey()),
        );
        times(8, () => asUser(cluster, 'signing_app'));
      }),
    ),
  );

  it('hold if key handles are in hexadecimal, and the verdict stays the same', () => {
    const sentencesOf = ({ findings }: Verdict) => findings.map(({ sentence }) => sentence);
    const verdict = audit(keyWork, otherHardware.hexKeys);
    assert.equal(resultOf(verdict, 'readable-key-handles'), 'holds');
    assert.deepEqual(sentencesOf(verdict), sentencesOf(audit(keyWork)));
  });

  it('treat insertions as copies if extractions are never logged', () => {
    const verdict = audit(
      keyWork,
      omitEvents((event) => event.includes('CN_EXTRACT')),
    );
    assert.deepEqual(
      [failedAssumptions(verdict), alarms(verdict)],
      [['logged-copies'], ['medium assumption-fails']],
    );
  });

  it('report a large gap separately, and reopen a reviewed incident when small gaps increase', () => {
    const lossy =
      (every: number): Rewrite =>
      (events, hsm) =>
        events.filter((_, at) => hsm > 0 || (at % every !== 20 && (at < 101 || at > 110)));
    const verdict = audit(keyWork, lossy(24));
    assert.deepEqual(alarms(verdict).toSorted(), ['high assumption-fails', 'high events-missing']);
    const reviews = verdict.incidents.map((incident) => buildReview(incident, 'Known'));
    assert.equal(decideGate(audit(keyWork, lossy(24), { reviews }), 'high'), 'pass');
    const { incidents } = audit(keyWork, lossy(21), { reviews });
    assert.match(incidents.flatMap(({ news }) => news).join(), /more missing events/);
  });
});

describe('a simulated cluster on other hardware @slow', () => {
  for (const [name, id, cluster] of [
    ['lostEvents', 'rare-gaps', 'migration'],
    ['randomSessions', 'commands-follow-logins', 'database-encryption'],
    ['widerSessions', 'commands-follow-logins', 'code-signing'],
    ['narrowerSessions', 'logouts-match-logins', 'migration'],
    ['bareHexKeys', 'readable-key-handles', 'migration'],
    ['unreadableKeys', 'readable-key-handles', 'key-per-tenant'],
    ['keysByHsm', 'equal-key-handles', 'key-per-tenant'],
  ] as const)
    it(`fails ${id} with ${name}, but adds at most three incidents and names no wrong sender`, () => {
      const recipe = knownClusters.find((one) => one.name === cluster) ?? assert.fail();
      const { logs } = recipe.generate({ scale: 0.1 });
      const known = audit(logs);
      const verdict = audit(logs, otherHardware[name]);
      assert.ok(failedAssumptions(verdict).includes(id), failedAssumptions(verdict).join());
      const isKnown = (time: number, last: number): boolean =>
        known.incidents.some((one) => one.timeUsecs <= last && time <= one.lastUsecs);
      const further = verdict.incidents.filter(
        ({ timeUsecs, lastUsecs }) => !isKnown(timeUsecs, lastUsecs),
      );
      assert.ok(further.length <= 3, further.map(({ headline }) => headline).join('; '));
      if (name === 'lostEvents') return;
      const [{ record }, truth] = [verdict.facts, known.facts.record];
      for (const [log, { table }] of record.logs.entries())
        for (let row = 0; row < table.length; row++) {
          const { name: sender } = record.senderAt(log, row, false);
          assert.ok(sender === undefined || sender === truth.senderAt(log, row, false).name);
        }
    });
});

describe('an unknown command, or a key inserted from outside', () => {
  const policy = { ...opcodes.deleteUser, name: 'CN_SET_SOME_POLICY', code: 0x7abc };

  it('is rated medium when it is new, and low as a routine', () => {
    const once = auditScenario((cluster) => writeCommand(cluster, policy, 0));
    assert.deepEqual(alarms(once), ['medium unknown-command']);
    assert.match(once.incidents[0]?.steps[0]?.sentence ?? '', /ran CN_SET_SOME_POLICY/);
    const routine = auditScenario((cluster) =>
      daily(cluster, 10, () => writeCommand(cluster, policy, 0)),
    );
    assert.deepEqual([alarms(routine), failedAssumptions(routine)], [[], ['known-opcodes']]);
    assert.equal(decideGate(routine, 'low'), 'fail');
  });

  it('is not reported for a copy that is logged just before its key is created', () => {
    const { findings } = auditScenario((cluster) => {
      const [last = 0] = makeKeys(cluster, 1);
      cluster.pass(daySeconds);
      const client = cluster.connect(cluster.hsms[1]).logIn('payments_app');
      writeCommand(cluster, opcodes.insertMaskedObject, last + 1);
      cluster.pass(-3);
      assert.equal(client.makeTokenKey(), last + 1);
    });
    assert.ok(!findings.some(({ rule }) => rule.id === 'key-inserted'));
  });

  it('counts once, however many HSMs record it', () => {
    const { incidents } = auditScenario((cluster) => {
      for (const hsm of cluster.members)
        hsm.write({ usecs: cluster.now, opcode: policy, sessionHandle: hsm.handle(900, 3) });
    });
    assert.equal(incidents[0]?.headline, 'Someone ran an unknown command once');
  });

  it('is reported for an old key that is inserted from a saved copy', () => {
    const verdict = auditScenario((cluster) => {
      const [key = 0] = makeKeys(cluster, 1);
      cluster.pass(12 * daySeconds);
      writeCommand(cluster, opcodes.insertMaskedObject, key);
    });
    assert.deepEqual(alarms(verdict), ['medium key-inserted']);
  });

  it('is reported for a key that is inserted without an extraction', () => {
    const { incidents } = auditScenario((cluster) => {
      makeKeys(cluster, 2);
      cluster.pass(daySeconds);
      writeCommand(cluster, opcodes.insertMaskedObject, 9227);
    });
    assert.deepEqual(
      incidents.map(({ level, headline }) => `${level}: ${headline}`),
      ['medium: Someone inserted key 9227 from outside these HSMs'],
    );
  });
});
