/**
 * Most of the time between a stream's first page and its first rows goes into compiling code and loading locale data,
 * and not into the events. Running that code on made-up events moves this into the wait for AWS.
 */
import { hostSlicing, type Steps } from '../collections/slices';
import { AuditLog } from './auditLog';

const user = [
  'Log type : MGMT_USER_DETAILS_LOG (2)',
  'User Name : a',
  'User Type : CN_CRYPTO_USER (1)',
];
const key = [
  'Log type : MGMT_KEY_DETAILS_LOG (1)',
  'Priv/Secret Key Handle : 7',
  'Public Key Handle : 0',
];
const commands = [
  { opcode: 'CN_LOGIN (0xd)', details: user },
  { opcode: 'CN_GENERATE_KEY (0x17)', details: key },
  { opcode: 'CN_LOGOUT (0xe)', details: user },
];

function buildLog(): AuditLog {
  const lines = commands.flatMap(({ opcode, details }, at) => [
    `Time: 01/01/26 00:00:0${at}.000000, usecs:176722560${at}000000`,
    `Sequence No : 0x${at}`,
    'Reboot counter : 0x1',
    'Command Type(hex) : CN_MGMT_CMD (0x0)',
    `Opcode : ${opcode}`,
    'Session Handle : 0x1004001',
    'Response : 0:HSM Return: SUCCESS',
    ...details,
    '',
  ]);
  return AuditLog.of(lines.join('\n'));
}

/**
 * Waits for an answer, and meanwhile runs steps on a small log. They are abandoned as soon as it arrives.
 * @param warmUp must keep nothing, and need no cleaning up
 */
export async function warmUpWhile<Answer>(
  request: Promise<Answer>,
  warmUp: (log: AuditLog) => Steps<unknown>,
): Promise<Answer> {
  let isAnswered = false;
  const run = async (): Promise<void> => {
    let steps: Steps<unknown> | undefined;
    do await hostSlicing.pause();
    while (!isAnswered && (steps ??= warmUp(buildLog())).next().done !== true);
  };
  const [answer] = await Promise.all([request.finally(() => (isAnswered = true)), run()]);
  return answer;
}
