import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { assertStoredText } from '../../../fixtures/storedText';
import { projectRoot } from '../../../host/projectPaths';
import { runCommand } from '../fakeIo';

/**
 * What real loggers wrote for made-up programs, with paths and the host's name replaced. All secrets are made up.
 * Some errors are SoftHSM's, and the others imitated.
 */
const folder = path.join(projectRoot, 'test/fixtures/loggers');
const logs = readdirSync(folder).filter((name) => name.endsWith('.log'));
/** Later than every record, because a time in the future gets a note. */
const nowMs = (): number => Date.UTC(2027, 1, 1);

async function runOnLog(command: string, log: string): Promise<string> {
  const files = { [log]: readFileSync(path.join(folder, log)) };
  const { stdout, stderr, code } = await runCommand([command, log], files, { nowMs });
  return `$ cloudhsm-logs ${command} ${log}\n${stdout}${stderr}Exit code ${code}\n`;
}

describe('the stored output for real loggers @slow', () => {
  for (const log of logs) {
    it(`is what decode and summary print for ${log}`, async () => {
      const printed = [await runOnLog('decode', log), await runOnLog('summary', log)];
      assertStoredText(`loggers/${log.replace(/\.log$/, '.txt')}`, printed.join('\n'));
    });
  }
});
