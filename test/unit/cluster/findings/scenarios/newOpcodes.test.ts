import assert from 'node:assert/strict';
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { opcodes } from '../../../../../src/log/reference/opcodes';

async function auditMadeUpOpcodes(rules: object): Promise<readonly string[]> {
  const worker = new Worker(require.resolve('../../../../fixtures/cluster/madeUpOpcodes'), {
    workerData: rules,
  });
  const [findings] = (await once(worker, 'message')) as [readonly string[]];
  return findings;
}

describe('a new row in the table of opcodes', () => {
  it('is enough for a new export or deletion opcode to be reported @slow', async () => {
    const findings = await auditMadeUpOpcodes({});
    assert.match(
      findings[0]!,
      /^key-exported by detector: Someone on connection 0x3384 exported key \d+$/,
    );
    assert.match(
      findings[1]!,
      /^key-deleted by detector: Someone on connection 0x3384 deleted key \d+$/,
    );
    assert.equal(findings.length, 2);
  });

  it('is also matched when a rules file asks for every export @slow', async () => {
    const [finding] = await auditMadeUpOpcodes({ levels: { 'key-exported': 'high' } });
    assert.match(
      finding!,
      /^key-exported by condition: Someone on connection 0x3384 exported key \d+$/,
    );
  });

  it('has a verb if it acts on a key, unless it is only a step of another command', () => {
    const withoutVerb = opcodes.filter(({ category, verb }) => category.startsWith('key') && !verb);
    assert.deepEqual(
      withoutVerb.map(({ name }) => name),
      [
        'CN_NIST_AES_WRAP',
        'CN_NIST_AES_WRAP_UNWRAP2',
        'CN_EXTRACT_MASKED_OBJECT_USER',
        'CN_INSERT_MASKED_OBJECT_USER',
      ],
    );
    assert.deepEqual(
      opcodes.filter(({ verb, command }) => verb && !command),
      [],
    );
  });
});
