import assert from 'node:assert/strict';
import { buildVerdict } from '../../../../../../src/cluster/findings/findings';
import { readRules } from '../../../../../../src/cluster/findings/rules/readRules';
import { decideGate, type VerdictScope } from '../../../../../../src/cluster/findings/verdict';
import { ClusterRecord } from '../../../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../../../src/log/collections/slices';
import { scriptedLogs, scriptStartUsecs } from '../../../../../fixtures/cluster/scriptedLog';
import { keyList, namedListings, plainKey, verboseKey } from '../../../../../fixtures/listings';
import { daySeconds, auditWithListings, makeKeys, play } from '../../scenarios/scenario';

const ruleWith = (where: object, more: object = {}) => ({
  rules: [{ id: 'own', level: 'critical', title: 'Too old', table: 'currentKeys', where, ...more }],
});
const olderThan = (age: string) => ({ age: { atLeast: age } });

function auditKeys(
  lines: readonly string[],
  files: Readonly<Record<string, string>>,
  rules: object,
  scope?: VerdictScope,
) {
  const record = new ClusterRecord(scriptedLogs(...lines), undefined, namedListings(files));
  const verdict = atOnce(buildVerdict(record, readRules(JSON.stringify(rules)), scope));
  const found = verdict.findings.filter(({ rule }) => rule.id === 'own');
  const { reason = '', cause } = verdict.notTested.find(({ rule }) => rule.id === 'own') ?? {};
  const keys = found.flatMap((one) => one.keys).sort();
  return { verdict, found, keys, sentences: found.map(({ sentence }) => sentence), reason, cause };
}

describe('a rule on the current keys', () => {
  /** 40.9 days of log. Key 5 is older than it, 7 is 40 days old, 8 is 10, and 6 is deleted. */
  const lines = [
    '0 a 1.1 LOGIN bob',
    '1 a 1.1 GENERATE_KEY 6',
    '2 a 1.1 GENERATE_KEY 7',
    '3 a 1.1 GENERATE_KEY 9',
    '4 a 1.1 DESTROY_OBJECT 9',
    `${20 * daySeconds} a 1.1 TOMBSTONE_OBJECT 6`,
    `${30 * daySeconds} a 1.1 GENERATE_KEY 8`,
    `${35 * daySeconds} a 1.1 WRAP_KEY 7`,
    `${40.9 * daySeconds} a 1.1 LOGOUT`,
  ];
  const list = keyList([
    verboseKey(5, 'payments-first', 'bob', { extractable: false, 'never-extractable': true }),
    verboseKey(7, 'payments-old', 'bob'),
    verboseKey(8, 'payments-new', 'bob', { 'key-length-bytes': 16 }),
  ]);
  const auditWithList = (where: object, scope?: VerdictScope) =>
    auditKeys(lines, { list }, ruleWith(where), scope);
  const auditWithoutList = (where: object) => auditKeys(lines, {}, ruleWith(where));

  it('finds the old keys with a label, and gives a minimum age for one older than the log', () => {
    const { found, reason } = auditWithList({ label: 'payments-*', ...olderThan('30d') });
    assert.deepEqual(found.map(({ headline, sentence }) => `${headline}. ${sentence}`).sort(), [
      'Too old: key payments-first 5. Key payments-first 5 is at least 40 days old.',
      'Too old: key payments-old 7. Key payments-old 7 is 40 days old.',
    ]);
    assert.equal(reason, '');
  });

  it('is not tested for a key whose minimum age does not decide it', () => {
    const old = auditWithList(olderThan('90d'));
    assert.deepEqual([old.keys, old.cause], [[], 'log']);
    assert.match(old.reason, /^It cannot be decided for key payments-first 5\. .* least age/);
    const young = auditWithList({ age: { lessThan: '90d' } });
    assert.deepEqual([young.keys, young.reason], [['7', '8'], old.reason]);
    assert.equal(auditWithList({ age: { lessThan: '30d' } }).reason, '');
    assert.equal(auditWithList({ label: 'other-*', ...olderThan('90d') }).reason, '');
  });

  it('counts the minimum age from the last gap, in which the key may have been created', () => {
    const gap = lines.toSpliced(6, 0, `${25 * daySeconds} a 1.1 -`);
    assert.deepEqual(auditKeys(gap, { list }, ruleWith({ key: 5 })).sentences, [
      'Key payments-first 5 is at least 10 days old.',
    ]);
  });

  it('gives no age to a key that appears only in a list made long after the log', () => {
    const { sentences } = auditKeys(lines, { 'keys-2026-06-01': list }, ruleWith({ key: 5 }));
    assert.deepEqual(sentences, ['Key payments-first 5 is of unknown age.']);
  });

  it('is reported as untested without the key list that it needs, and does not pass a gate', () => {
    for (const where of [{ label: 'payments-*' }, { type: 'AES*' }, { neverExtractable: true }]) {
      const { keys, reason, verdict } = auditWithoutList(where);
      assert.deepEqual([keys, decideGate(verdict, 'critical')], [[], 'untested']);
      assert.match(reason, /It needs the output of “cloudhsm-cli key list --verbose/);
    }
    const plain = keyList([plainKey(7, 'a'), plainKey(8, '')]);
    const auditWithPlainList = (where: object) => auditKeys(lines, { plain }, ruleWith(where));
    assert.match(auditWithPlainList({ type: 'AES*' }).reason, /decided for keys a 7 and 8\./);
    assert.deepEqual(auditWithPlainList({ label: { not: 'a' } }).keys, ['8']);
  });

  it('says that older keys may exist until every crypto user’s list is given', () => {
    const unseen = /^The cluster may have keys that no event in the log names\./;
    assert.match(auditWithoutList(olderThan('30d')).reason, unseen);
    const withEve = ['0 a 2.1 LOGIN eve', ...lines];
    assert.match(auditKeys(withEve, { list }, ruleWith(olderThan('30d'))).reason, unseen);
    const ownerRule = ruleWith({ owner: 'bob', ...olderThan('30d') });
    assert.equal(auditKeys(withEve, { list }, ownerRule).reason, '');
  });

  it('needs no list for the age of keys in a log from the cluster’s first day', () => {
    const cluster = play((simulated) => makeKeys(simulated, 2));
    const { findings, notTested } = auditWithListings(
      cluster,
      {},
      ruleWith({ age: { lessThan: '1d' } }),
    );
    assert.equal(findings.filter(({ rule }) => rule.id === 'own').length, 2);
    assert.ok(!notTested.some(({ rule }) => rule.id === 'own'));
  });

  it('tests the attributes in a key list, and mentions those that the rule names', () => {
    assert.deepEqual(
      auditWithList({ type: 'aes-128', owner: 'BOB', extractable: true }).sentences,
      ['Key payments-new 8 is 10 days old. Type: AES-128. Owner: bob. Extractable: Yes.'],
    );
    assert.deepEqual(auditWithList({ neverExtractable: true }).keys, ['5']);
  });

  it('treats the creator as the owner, and an export as proof that a key was extractable', () => {
    assert.deepEqual(auditWithoutList({ owner: 'bob' }).keys, ['7', '8']);
    assert.deepEqual(auditWithoutList({ extractable: true, neverExtractable: false }).keys, ['7']);
  });

  it('tests the time since the last export, and is undecided if that may predate the log', () => {
    const recent = auditWithList({ lastExport: { lessThan: '7d' } });
    assert.deepEqual(
      [recent.sentences, recent.reason],
      [['Key payments-old 7 is 40 days old. The log shows its last export 5 days ago.'], ''],
    );
    const { sentences, reason } = auditWithList({ lastExport: { atLeast: '90d' } });
    assert.deepEqual(sentences, ['Key payments-new 8 is 10 days old. It was never exported.']);
    assert.match(reason, /key payments-first 5\. Events that are not in the log may include/);
  });

  it('is applied to the keys that exist at the end of the period', () => {
    const { keys } = auditWithList(olderThan('10d'), {
      to: scriptStartUsecs + 15 * daySeconds * 1e6,
    });
    assert.deepEqual(keys, ['5', '6', '7']);
  });

  it('is not tested even if only the condition for its raised level is undecided', () => {
    const raise = { level: 'critical', where: olderThan('90d') };
    const { found, reason } = auditKeys(
      lines,
      { list },
      ruleWith({ key: 5 }, { level: 'low', raise }),
    );
    assert.deepEqual([found[0]?.level, reason.includes('cannot be decided')], ['low', true]);
  });

  it('lets a review or an exception permanently close the finding for one key only', () => {
    const rules = ruleWith(olderThan('5d'));
    const first = auditKeys(lines, { list }, rules).found.find(({ keys }) => keys[0] === '7');
    const reviews = [{ incident: first?.incident, findings: 1, reason: 'Only decrypts' }];
    const where = { label: 'payments-first' };
    const exceptions = [{ rule: 'own', where, reason: 'Root', until: '2099-01-01' }];
    const later = [...lines, `${50 * daySeconds} a 1.1 LOGIN bob`];
    const { found } = auditKeys(later, { list }, { ...rules, reviews, exceptions });
    const open = found.filter(({ review, exception }) => !review && !exception);
    assert.deepEqual([found.length, open.flatMap(({ keys }) => keys)], [3, ['8']]);
  });

  it('refuses an exact age, which no key would ever have', () => {
    assert.throws(() => auditWithoutList({ age: '30d' }), /expected a comparison such as/);
  });
});
