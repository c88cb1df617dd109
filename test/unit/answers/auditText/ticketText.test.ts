import assert from 'node:assert/strict';
import { renderTicketText } from '../../../../src/answers/auditText/ticketText';
import { LogSet } from '../../../../src/answers/logSet/logSet';
import { auditLogs } from '../../../../src/answers/questions/audit';
import { defaultRules } from '../../../../src/cluster/findings/rules/rule';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import type { ClusterIdentity } from '../../../../src/sources/model/logGroup';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { hostileTexts, toOneLine } from '../../../fixtures/hostileTexts';

function copyExportBy(user: string, cluster?: ClusterIdentity): string {
  const texts = scriptedTexts(['1 a 1.1 LOGIN NAME', '2 a 1.1 WRAP_KEY 7']);
  const set = new LogSet(
    Array.from(texts, ([name, text]) => ({
      name,
      log: AuditLog.of(text.replace('NAME', () => user)),
    })),
  );
  const verdict = atOnce(auditLogs(set, defaultRules.rules));
  const incident = verdict.incidents.find(({ headline }) => headline.includes('export'));
  assert.ok(incident, user);
  const warnings = ['! more.log.gz: it is cut.'];
  return atOnce(renderTicketText(incident, { verdict, set, cluster, warnings }));
}

describe('an incident that is copied as text', () => {
  it('begins with its headline and cluster, and ends with the caveats', () => {
    const cluster = { id: 'cluster-abcdefghij2', nameTag: 'production', region: 'eu-west-1' };
    const lines = copyExportBy('signing_app', cluster).trimEnd().split('\n');
    assert.match(lines[0]!, /^\w+: signing_app exported key 7/);
    assert.equal(lines[1], 'Cluster: production (cluster-abcdefghij2) in eu-west-1');
    assert.equal(lines.at(-1), '! more.log.gz: it is cut.');
  });

  it('names no cluster if none is known', () => {
    assert.doesNotMatch(copyExportBy('bob'), /^Cluster/m);
  });

  it('keeps an address readable, and explains its brackets', () => {
    assert.match(
      copyExportBy('https://example.com'),
      /https\[:\/\/\]example\[\.\]com" exported[^]*\nSquare brackets/,
    );
  });

  it('makes no link or HTML of a user name or a tag @slow', () => {
    const names = [...hostileTexts.map(({ text }) => toOneLine(text)), '<(x)', '[a|/b]', 'evil.io'];
    for (const name of names) {
      const text = copyExportBy(name, { id: 'cluster-abcdefghij2', nameTag: name });
      assert.doesNotMatch(text, /<[\w/!]|\]\(|\/\/\w|www\.|evil\.\w\w|@\w|&#|\|\//, name);
    }
  });
});
