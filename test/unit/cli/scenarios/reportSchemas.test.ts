import assert from 'node:assert/strict';
import { hostileLog } from '../../../fixtures/hostileTexts';
import { schemaFaults } from '../../../fixtures/reportSchema';
import { runCommand, systemError } from '../fakeIo';

describe('the JSON reports', () => {
  const certificate = '{"timestamp":1773285127140,"opCode":"StoreCert","response":"OK"}\n';
  const files = {
    'hsm-aaaaaaaaaaa.log': hostileLog,
    'certificates.log': certificate,
    'text.log': 'hello\n',
    'gone.log': systemError('EACCES'),
  };
  const inputs: Readonly<Record<string, Parameters<typeof runCommand>[1]>> = {
    'logs of every kind': files,
    'no events': { 'text.log': 'hello\n' },
  };
  for (const [what, input] of Object.entries(inputs)) {
    for (const command of ['summary', 'check']) {
      it(`match the schema of ${command} for ${what}`, async () => {
        const args = [command, '--format', 'json', ...Object.keys(input)];
        assert.deepEqual(schemaFaults(command, (await runCommand(args, input)).stdout), []);
      });
    }
  }
});
