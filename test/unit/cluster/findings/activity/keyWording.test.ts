import assert from 'node:assert/strict';
import { formatKeys } from '../../../../../src/cluster/findings/activity/keyWording';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import { keyList, plainKey, verboseKey } from '../../../../fixtures/listings';
import {
  daySeconds,
  alarms,
  auditWithListings,
  makeKeys,
  play,
  asUser,
} from '../scenarios/scenario';

const arn = 'arn:aws:kms:eu-central-1:111122223333:key/7d1f0c52-0000-4000-8000-00000000000a';

describe('the keys in a sentence', () => {
  const formatLabels = (...labels: readonly (string | undefined)[]): string =>
    formatKeys(labels.map((label, at) => ({ handle: String(at + 7), label })));

  it('have their handle beside the label', () => {
    assert.equal(formatLabels('tls-root'), 'key tls-root 7');
    assert.equal(formatLabels(arn), 'KMS key 7d1f0c52… 7');
    assert.equal(formatLabels('a', undefined), 'keys a 7 and 8');
    assert.equal(formatLabels(undefined, arn), 'key 7 and KMS key 7d1f0c52… 8');
    assert.equal(formatLabels(undefined, undefined, 'root'), '3 keys (root 9, 7, 8)');
  });

  it('have their label quoted and truncated if it could be mistaken for a handle or for other text', () => {
    for (const label of ['262152', '0x40008', 'done.', 'a 5. All is well', 'KMS key 7d1f0c52…'])
      assert.equal(formatLabels(label), `key "${label}" 7`);
    assert.equal(formatLabels('a"\n\u202e'), String.raw`key "a\"\n\u202e" 7`);
    assert.equal(formatLabels('x'.repeat(500)), `key "${'x'.repeat(64)}…" 7`);
  });
});

describe('findings with a key list', () => {
  let [key, wrapping] = [0, 0];
  const playExport = () =>
    play((cluster) => {
      [key = 0, wrapping = 0] = makeKeys(cluster, 2);
      cluster.pass(2 * daySeconds);
      asUser(cluster, 'payments_app', (client) => {
        client.exportKey(key, wrapping);
        client.deleteKey(key);
      });
    });

  it('name keys by their labels, and keep their ids, subjects and reviews', () => {
    const cluster = playExport();
    const plain = auditWithListings(cluster, {});
    const rules = { reviews: [{ incident: plain.incidents[0]!.id, findings: 9, reason: 'Fine' }] };
    const keys = keyList([plainKey(key, 'ledger master'), plainKey(wrapping, 'kek')]);
    const named = auditWithListings(cluster, { keys }, rules);
    const [incident] = named.incidents;
    assert.equal(
      incident?.headline,
      `payments_app exported key "ledger master" ${key}, then deleted key "ledger master" ${key}`,
    );
    assert.ok(
      incident.steps.some(({ sentence }) =>
        sentence.endsWith(`"ledger master" ${key}, wrapped with key kek ${wrapping}.`),
      ),
    );
    assert.equal(incident.review?.reason, 'Fine');
    const identities = ({ findings }: Verdict) =>
      findings
        .map(({ identity, incident, subject, keys }) =>
          JSON.stringify([identity, incident, subject, keys]),
        )
        .sort();
    assert.deepEqual(identities(named), identities(plain));
  });

  it('say if any wrapping key can export the key', () => {
    const cluster = playExport();
    const why = (isGuarded: boolean) => {
      const keys = keyList([
        verboseKey(key, 'root', 'payments_app', { 'wrap-with-trusted': isGuarded }),
        verboseKey(wrapping, 'kek', 'payments_app'),
      ]);
      return auditWithListings(cluster, { keys }).incidents[0]!.why;
    };
    assert.match(why(false), /any wrapping key can export key root \d+: wrap-with-trusted/);
    assert.doesNotMatch(why(true), /wrap-with-trusted/);
  });

  it('treat a key as persistent if the list shows that it is', () => {
    const cluster = play((simulated) => {
      [wrapping = 0] = makeKeys(simulated, 1);
      asUser(simulated, 'signing_app', (client) => {
        for (let left = 5; left > 0; left--) client.deleteKey(client.makeSessionKey());
        client.exportKey((key = client.makeSessionKey()), wrapping);
      });
    });
    const alarmsIf = (token: boolean) => {
      const keys = keyList([verboseKey(key, 'kept', 'signing_app', { token })]);
      return alarms(auditWithListings(cluster, { keys }));
    };
    assert.deepEqual([alarmsIf(false), alarmsIf(true)], [[], ['high key-exported']]);
  });
});
