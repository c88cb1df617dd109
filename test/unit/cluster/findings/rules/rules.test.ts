import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { detectors } from '../../../../../src/cluster/findings/detect/registry';
import {
  formatLowering,
  gradeFinding,
  loweringNames,
} from '../../../../../src/cluster/findings/rules/levels';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import { bundledRules, bundledThresholds } from '../../../../../src/cluster/findings/rules/rule';
import { listPassedRules, type Verdict } from '../../../../../src/cluster/findings/verdict';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { opcodes, userTypes } from '../../../../../generators/sample/codes';
import { schemaFaults } from '../../../../fixtures/reportSchema';
import { projectRoot } from '../../../../host/projectPaths';
import {
  daySeconds,
  hourSeconds,
  writeCommand,
  daily,
  exportKeys,
  guessPassword,
  auditScenario,
  makeKeys,
  play,
  times,
  auditEvents,
  asUser,
  type Scenario,
} from '../scenarios/scenario';

const asOfficer =
  (work: Parameters<typeof asUser>[2]): Scenario =>
  (cluster) =>
    asUser(cluster, 'security_officer', work);

/** For each rule, a scenario and its one finding. */
const cases: Readonly<Record<string, readonly [Scenario, RegExp]>> = {
  'key-exported': [
    (cluster) => exportKeys(cluster, makeKeys(cluster, 1), 77),
    /^high: payments_app exported key \d+, wrapped with key 77\.$/,
  ],
  'key-deleted': [
    (cluster) =>
      asUser(cluster, 'payments_app', (client) => client.deleteKey(client.makeTokenKey())),
    /^medium: payments_app deleted key \d+\.$/,
  ],
  'key-imported': [
    (cluster) =>
      asUser(cluster, 'payments_app', (client) => client.makeTokenKey(opcodes.unwrapKey)),
    /^medium: payments_app imported key \d+\.$/,
  ],
  'key-shared': [
    (cluster) => writeCommand(cluster, opcodes.shareObject, 7),
    /^medium: Someone on connection 0x3384 shared or unshared key 7\.$/,
  ],
  'key-modified': [
    (cluster) => writeCommand(cluster, { name: 'CN_MODIFY_OBJECT', code: 0x7e0e }, 7),
    /^medium: Someone on connection 0x3384 changed the attributes of key 7\.$/,
  ],
  'key-created': [
    (cluster) => makeKeys(cluster, 3),
    /^low: payments_app created 3 keys \(\d+, \d+, \d+\) in /,
  ],
  'session-keys': [
    (cluster) =>
      asUser(cluster, 'signing_app', (client) => client.deleteKey(client.makeSessionKey())),
    /^low: signing_app began to work with session keys\.$/,
  ],
  burst: [
    (cluster) => exportKeys(cluster, makeKeys(cluster, 10), 77),
    /^high: payments_app exported 10 keys \(.* and 5 more\) in \d+ seconds, wrapped with key 77\.$/,
  ],
  spree: [
    (cluster) => {
      for (const key of makeKeys(cluster, 12)) {
        cluster.pass(3 * hourSeconds);
        asUser(cluster, 'payments_app', (client) => client.deleteKey(key));
      }
    },
    /^medium: payments_app deleted 11 keys .* in 30 hours\.$/,
  ],
  flood: [
    (cluster) => {
      daily(cluster, 15, () => asUser(cluster, 'signing_app'));
      times(100, () => asUser(cluster, 'signing_app'));
    },
    /^medium: signing_app logged in 100 times in \d+ minutes\.$/,
  ],
  surge: [
    (cluster) => {
      daily(cluster, 6, () => asUser(cluster, 'signing_app'));
      times(20, () => asUser(cluster, 'signing_app'));
    },
    /^medium: signing_app logged in 20 times in \d+ \w+\.$/,
  ],
  'unusual-command': [
    (cluster) => {
      daily(cluster, 6, () => asUser(cluster, 'signing_app'));
      asUser(cluster, 'signing_app', (client) => {
        const key = client.makeSessionKey();
        client.exportKey(key, 77);
        client.deleteKey(key);
      });
    },
    /^medium: signing_app exported a session key, wrapped with key 77\.$/,
  ],
  'unknown-command': [
    (cluster) => writeCommand(cluster, { ...opcodes.deleteUser, name: 'CN_SET_SOME_POLICY' }, 0),
    /^medium: Someone ran CN_SET_SOME_POLICY once\.$/,
  ],
  'key-inserted': [
    (cluster) => writeCommand(cluster, opcodes.insertMaskedObject, 9227),
    /^medium: Someone inserted key 9227 from outside these HSMs\.$/,
  ],
  'masked-copy-out': [
    (cluster) => {
      const [key = 0] = makeKeys(cluster, 1);
      cluster.pass(2 * hourSeconds);
      asUser(cluster, 'payments_app', (client) => client.takeCopy(key));
    },
    /^high: payments_app took a masked copy of key \d+ from hsm-aaaaaaaaaaa\.$/,
  ],
  'key-not-copied': [
    (cluster) =>
      asUser(cluster, 'payments_app', (client) => {
        times(2, () => client.makeTokenKey());
        client.lose(cluster.hsms[1]!);
        client.makeTokenKey();
      }),
    /^medium: payments_app created key \d+\. It was not seen on hsm-bbbbbbbbbbb\.$/,
  ],
  'admin-changed': [
    asOfficer((client) => client.changePassword('backup_officer')),
    /^medium: security_officer reset the password of backup_officer\.$/,
  ],
  'user-changed': [
    asOfficer((client) => client.createUser('report_app')),
    /^low: security_officer created report_app\.$/,
  ],
  'key-store-reset': [
    asOfficer((client) => {
      client.createUser('kmsuser');
      client.changePassword('kmsuser');
    }),
    /^medium: security_officer reset the password of kmsuser\.$/,
  ],
  'short-lived-user': [
    asOfficer((client) => {
      client.createUser('support');
      client.deleteUser('support');
    }),
    /^high: security_officer created support and deleted it \d+ seconds later\.$/,
  ],
  'quorum-changed': [
    asOfficer((client) => client.setQuorum()),
    /^medium: security_officer changed the quorum\.$/,
  ],
  'user-without-quorum': [
    asOfficer((client) => {
      client.setQuorum();
      client.deleteUser('archive_app');
    }),
    /^high: security_officer deleted archive_app\.$/,
  ],
  'user-on-some-hsms': [
    (cluster) =>
      asUser(cluster, 'security_officer', (client) => {
        client.lose(cluster.hsms[2]!);
        client.createUser('report_app');
      }),
    /^high: report_app exists on hsm-aaaaaaaaaaa, hsm-bbbbbbbbbbb, but not on hsm-ccccccccccc\.$/,
  ],
  'hsms-differ': [
    (cluster) =>
      asUser(cluster, 'security_officer', (client) => {
        client.lose(cluster.hsms[2]!);
        client.changePassword('signing_app');
      }),
    /^medium: security_officer reset the password of signing_app, but not on hsm-ccccccccccc\.$/,
  ],
  'login-after-failures': [
    (cluster) => {
      guessPassword(cluster, 'signing_app', 5);
      asUser(cluster, 'signing_app');
    },
    /^high: signing_app was refused 5 times in \d+ seconds, and logged in \d+ seconds later\.$/,
  ],
  'refused-logins': [
    (cluster) => guessPassword(cluster, 'signing_app', 5),
    /^high: signing_app was refused 5 times in \d+ seconds for a wrong password, on hsm-a+\.$/,
  ],
  'old-password': [
    (cluster) => {
      asUser(cluster, 'security_officer', (client) => client.changePassword('signing_app'));
      guessPassword(cluster, 'signing_app', 3);
    },
    /^high: signing_app was refused 3 times .* It has not logged in since\.$/,
  ],
  'password-spray': [
    (cluster) => times(5, (index) => guessPassword(cluster, `user${index}`, 1)),
    /^high: 5 user names were refused in \d+ seconds: user0, user1, user2, user3, user4\.$/,
  ],
  'unusual-login': [
    (cluster) => {
      daily(cluster, 8, () => asUser(cluster, 'signing_app'));
      cluster.pass(19 * daySeconds);
      asUser(cluster, 'signing_app');
    },
    /^medium: signing_app logged in after 20 days of silence\.$/,
  ],
  'long-login': [
    (cluster) => {
      daily(cluster, 7, () => times(3, () => asUser(cluster, 'signing_app')));
      asUser(cluster, 'signing_app', () => cluster.pass(3 * hourSeconds));
    },
    /^medium: signing_app stayed logged in for 3 hours\.$/,
  ],
  'deleted-user-login': [
    (cluster) => {
      const user = cluster.users.get('archive_app')!;
      asUser(cluster, 'security_officer', (client) => {
        client.lose(cluster.hsms[2]!);
        client.deleteUser(user.name);
      });
      cluster.pass(3 * daySeconds);
      cluster.users.set(user.name, user);
      asUser(cluster, user.name);
    },
    /^high: archive_app logged in 3 days after it was deleted\.$/,
  ],
  'shared-account': [
    (cluster) => asUser(cluster, 'admin'),
    /^medium: admin logged in to hsm-aaaaaaaaaaa\.$/,
  ],
  'failed-commands': [
    (cluster) => {
      times(3, (index) => writeCommand(cluster, opcodes.wrapKey, 7 + index, 198));
      cluster.pass(daySeconds);
    },
    /^medium: CN_WRAP_KEY failed 3 times .* for 3 keys \(7, 8, 9\), on hsm-a+\. The user may not do this/,
  ],
  'few-officers': [
    (cluster) =>
      asUser(cluster, 'admin', (client) => {
        client.deleteUser('security_officer');
        client.deleteUser('backup_officer');
      }),
    /^medium: The cluster has 1 admin\.$/,
  ],
  'dormant-user': [
    (cluster) => {
      asUser(cluster, 'security_officer');
      cluster.pass(100 * daySeconds);
      for (const name of ['payments_app', 'signing_app', 'archive_app', 'admin', 'backup_officer'])
        asUser(cluster, name);
    },
    /^low: security_officer has not logged in for 100 days\.$/,
  ],
  'initialised-again': [
    (cluster) => cluster.runServiceCommand(cluster.hsms[1]!, opcodes.initToken),
    /^high: hsm-bbbbbbbbbbb was initialised\.$/,
  ],
  'events-missing': [
    (cluster) => {
      times(2, () => asUser(cluster, 'signing_app'));
      cluster.hsms[1]!.events.splice(-2, 1);
    },
    /^high: 1 event is missing from the log of hsm-bbbbbbbbbbb \(sequence 0x\w+\), within /,
  ],
  'hsm-silent': [
    (cluster) => {
      const hsm = cluster.hsms[1]!;
      asUser(cluster, 'signing_app');
      hsm.isEnded = true; // no client connects, and no end marker is written
      daily(cluster, 4, () => asUser(cluster, 'signing_app'));
      hsm.isEnded = false;
    },
    /^high: hsm-bbbbbbbbbbb was silent for 4 days, while the other HSMs kept logging\.$/,
  ],
  'hsm-restarted': [
    (cluster) => times(2, () => cluster.restart(cluster.hsms[1]!)),
    /^medium: hsm-bbbbbbbbbbb restarted twice in 6\d seconds\.$/,
  ],
  'clock-jumped': [
    (cluster) => {
      cluster.backUp(cluster.hsms[1]!);
      cluster.pass(-47 * 60);
      cluster.backUp(cluster.hsms[1]!);
      cluster.pass(hourSeconds);
    },
    /^medium: The clock of hsm-bbbbbbbbbbb went back by 4\d minutes\.$/,
  ],
  'hsm-restored': [
    (cluster) => cluster.runServiceCommand(cluster.hsms[1]!, opcodes.restoreBegin),
    /^high: hsm-bbbbbbbbbbb was restored from a backup\.$/,
  ],
  'few-hsms': [
    (cluster) => {
      for (const hsm of cluster.hsms.slice(1)) cluster.fail(hsm);
      cluster.pass(2 * hourSeconds);
    },
    /^medium: The cluster has only one HSM left, after hsm-ccccccccccc ended\.$/,
  ],
  'routine-stopped': [
    (cluster) => {
      daily(cluster, 10, () => asUser(cluster, 'signing_app'));
      cluster.pass(2 * daySeconds);
    },
    /^high: signing_app has stopped logging in\. It was due at about this time, 24 hours after the last\. The pause has lasted 3 days\.$/,
  ],
};

/** The findings of one rule, apart from those of the cluster's set-up. */
function ruleFindings(id: string, scenario: Scenario, rules?: object): readonly string[] {
  return auditScenario(scenario, rules)
    .findings.filter(({ rule, why }) => rule.id === id && !why.includes('set-up'))
    .map(({ level, sentence }) => `${level}: ${sentence}`);
}

describe('the built-in rules', () => {
  it('each have a test case here, apart from those on observations', () => {
    assert.deepEqual(
      bundledRules.filter(({ method }) => method !== 'observation').map(({ id }) => id),
      Object.keys(cases),
    );
  });

  for (const [id, [scenario, finding]] of Object.entries(cases)) {
    it(`report ${id} once, unless it is turned off`, () => {
      const found = ruleFindings(id, scenario);
      assert.equal(found.length, 1, found.join('\n'));
      assert.match(found[0] ?? '', finding);
      assert.deepEqual(ruleFindings(id, scenario, { levels: { [id]: 'off' } }), []);
    });
  }

  const partialAudits: Readonly<Record<string, (cluster: SimulatedCluster) => Verdict>> = {
    'a part of the logs': ({ events }) => auditEvents(events, {}, { isPart: true }),
    'the log of one HSM': ({ events }) => auditEvents(events.slice(0, 1)),
  };
  for (const [what, audit] of Object.entries(partialAudits)) {
    it(`report their test case, or are listed as not tested, with only ${what} @slow`, () => {
      const passedRules = Object.entries(cases).flatMap(([id, [scenario]]) =>
        listPassedRules(audit(play(scenario))).some((rule) => rule.id === id) ? id : [],
      );
      // What happens to another HSM is not in this one's log.
      const ofOthers = [
        'deleted-user-login',
        'initialised-again',
        'events-missing',
        'hsm-restarted',
        'clock-jumped',
        'hsm-restored',
      ];
      assert.deepEqual(passedRules, what.includes('one HSM') ? ofOthers : []);
    });
  }

  it('each have a detector, unless a condition or an observation finds them', () => {
    const detected = new Set<string>(detectors.flatMap(({ rules }) => rules));
    const expected = bundledRules.filter(
      ({ method }) => method === 'detector' || method === 'both',
    );
    assert.deepEqual(detected, new Set(expected.map(({ id }) => id)));
  });

  it('count a password that several HSMs refused at once as one refusal', () => {
    const found = ruleFindings('login-after-failures', (cluster) => {
      const { now } = cluster;
      for (const hsm of cluster.hsms) {
        cluster.tryPassword('signing_app', hsm);
        cluster.now = now + 20_000n;
      }
      cluster.pass(5);
      asUser(cluster, 'signing_app');
    });
    assert.deepEqual(found, []);
  });

  it('report every change of an admin, however regular', () => {
    const found = ruleFindings('admin-changed', (cluster) =>
      daily(cluster, 9, (day) =>
        asUser(cluster, 'security_officer', (client) =>
          client.createUser(`admin${day}`, userTypes.cryptoOfficer),
        ),
      ),
    );
    assert.equal(found.filter((one) => one.startsWith('medium')).length, 9);
  });

  it('have at most 26 thresholds in the manual, and accept all 73 @slow', () => {
    const manual = ['docs/findings.md', 'docs/rules-file.md']
      .map((page) => readFileSync(path.join(projectRoot, page), 'utf8'))
      .join('');
    const all = Object.entries(bundledThresholds);
    const offered = all.filter(([, { status }]) => status === 'offered');
    assert.deepEqual(
      all.filter(([name]) => manual.includes(`\`${name}\``)),
      offered,
    );
    assert.ok(offered.length <= 26);
    assert.equal(all.length, 73);
    const thresholds = Object.fromEntries(all.map(([name, one]) => [name, one.default]));
    assert.deepEqual(schemaFaults('rules', JSON.stringify({ thresholds })), []);
    assert.deepEqual(auditScenario(() => undefined, { thresholds }).notes.slice(0, 1), [
      'These thresholds no longer have an effect: habitDays, weekendDays, weekendHours, differingLogins, clockLogins.',
    ]);
  });

  it('accept every example of a rules file in the manual', () => {
    const manual = readFileSync(path.join(projectRoot, 'docs/rules-file.md'), 'utf8');
    const examples = Array.from(manual.matchAll(/```json\s([^]*?)```/g), ([, text = '']) => text);
    assert.notEqual(examples.length, 0);
    for (const text of examples) {
      assert.deepEqual(schemaFaults('rules', text), [], text);
      assert.doesNotThrow(() => readRules(text), text);
    }
  });

  it('are all named in the manual', () => {
    const manual = readFileSync(path.join(projectRoot, 'docs/findings.md'), 'utf8');
    assert.deepEqual(
      bundledRules.map(({ id }) => id).filter((id) => !manual.includes(`\`${id}\``)),
      [],
    );
  });

  it('have each reason for a lower level in the manual, with its level and meaning', () => {
    const manual = readFileSync(path.join(projectRoot, 'docs/findings.md'), 'utf8');
    const rows = manual.replaceAll(/ +/g, ' ');
    for (const name of loweringNames) {
      const { level } = gradeFinding(bundledRules[0]!, [name], 'critical');
      assert.ok(rows.includes(`| \`${name}\` | ${level} | ${formatLowering(name)} |`), name);
    }
  });
});
