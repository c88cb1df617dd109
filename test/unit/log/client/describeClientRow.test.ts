import assert from 'node:assert/strict';
import { describeClientRow } from '../../../../src/log/client/describeClientRow';
import { indexClientLog } from '../../../../src/log/client/indexing/clientIndex';
import { atOnce } from '../../../../src/log/collections/slices';
import { hoverText } from '../../../fixtures/hoverText';

const header = '2026-03-12T03:12:07.140Z ERROR [7] ThreadId(1)';
const result = `${header} [cloudhsm_pkcs11::sign::C_Sign] C_Sign failed, returning 0x00000006`;

function hoverOf(lines: readonly string[], row: number): string {
  return hoverText(describeClientRow(atOnce(indexClientLog(lines.join('\n'))), row, (at) => at)!);
}

describe('the hover of a client line', () => {
  it('gives the meaning and the code, the remedy, and one named link', () => {
    assert.match(
      hoverOf(['Cfm3LoginHSM returned: 0xa3'], 0),
      /^\*\*Wrong password\*\* · `RET_USER_LOGIN_FAILURE` \(163, 0xa3\)\n.*Usual cause.*\n.*`user change-password`\.\n---\n.*\n\[loginHSM in/,
    );
  });

  it('links from a return code to its cause, and not from the cause to itself', () => {
    const cause = `${header} [cloudhsm_pkcs11::sign::C_Sign] Key 7 does not meet the availability requirements - The key must be available on at least 2 HSMs before being used.`;
    assert.match(
      hoverOf([cause, result], 1),
      /^\*\*The client SDK refuses[^`]*\nThe cause is on \[line 1\]\(#1\): `Key 7 does/,
    );
    assert.doesNotMatch(hoverOf([cause, result], 0), /The cause is on|Key 7/);
  });

  it('links to the cause of a stack trace only from another line of the document', () => {
    const trace = [
      'com.amazonaws.cloudhsm.jce.jni.exception.InternalException: The HSM could not queue the request for processing.',
      '\tat com.amazonaws.cloudhsm.jce.provider.Signer.sign(Signer.java:40)',
    ];
    const record = JSON.stringify({ level: 'error', stack_trace: trace.join('\n') });
    const hoverOfFrame = (text: string): string => {
      const log = atOnce(indexClientLog(`started\n${text}`));
      return hoverText(describeClientRow(log, log.length - 1, (row) => log.lineNumber(row) - 1)!);
    };
    assert.match(hoverOfFrame(trace.join('\n')), /too busy.*\nThe cause is on \[line 2\]/);
    assert.match(hoverOfFrame(record), /too busy/);
    assert.doesNotMatch(hoverOfFrame(record), /The cause is on/);
  });

  it('says once that a message is unknown, where it comes from and what to do', () => {
    assert.match(
      hoverOf([`${header} [cloudhsm_provider] Odd “thing” {0}`], 0),
      /^\*\*Unknown message\*\*\nIt comes from the client SDK\.\n.*What to do/,
    );
  });

  it('puts the remedy before a long list of causes', () => {
    assert.match(
      hoverOf(['error: Failed to load pkcs11 module'], 0),
      /^\*\*The library.*\n\*\*What to do.*\n\*\*Possible causes/,
    );
  });
});
