import assert from 'node:assert/strict';
import { shortId } from '../../../../src/answers/auditText/shortId';
import { findNamedIncidents } from '../../../../src/cli/options/incidentOption';
import type { Verdict } from '../../../../src/cluster/findings/verdict';

const ids = ['20260416-234109-00d8', '20260310-102552-00d8', 'not-audited-25c3307b'];
const verdict = {
  incidents: ids.map((id, at) => ({
    id,
    record: { possibleIds: () => [`former-${at}`] },
    hasOutgrown: () => false,
  })),
} as unknown as Verdict;

function resolveIds(...incident: string[]): readonly string[] | string {
  let stderr = '';
  const io = { complain: (text: string) => (stderr += text) };
  const found = findNamedIncidents({ values: { incident }, operands: [] }, verdict, io);
  return found?.map(({ id }) => id) ?? stderr;
}

describe('the ids of incidents', () => {
  it('are shortened to four characters, or as many as tell them apart', () => {
    const short = ids.map((id) => shortId(id, verdict));
    assert.deepEqual(short, ['9-00d8', '2-00d8', '307b']);
    assert.deepEqual(resolveIds(...short), ids);
  });

  it('are also accepted in full, in a list, and in their form from before the log grew', () => {
    assert.deepEqual(resolveIds(`${ids[2]}, former-1`, '25C3307B'), [ids[2], ids[1]]);
  });

  it('are rejected if they are ambiguous or unknown', () => {
    assert.match(String(resolveIds('00d8')), /several incidents: 20260416-\S+, 20260310-/);
    assert.match(String(resolveIds('307b', '2026')), /no incident has the id "2026"/);
  });
});
