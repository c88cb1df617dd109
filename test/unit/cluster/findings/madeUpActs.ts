import { describeClause, type Wording } from '../../../../src/cluster/findings/activity/wording';
import type { Finding } from '../../../../src/cluster/findings/detect/finding';
import { once } from '../../../../src/cluster/series';
import { commandsIn, contextOfLines } from './scriptedAudit';

/** bob exports at seconds 100, 200, 300 and 900, and at 400 in another login. Then he resets a password. */
export const acts = once(() => {
  const lines = [100, 200, 300, 900].map((second) => `${second} a 1.1 WRAP_KEY 7`);
  const [first, next, third, ofOtherLogin, late, reset] = commandsIn(
    contextOfLines([
      '0 a 1.1 LOGIN bob',
      '5 a 2.1 LOGIN bob',
      ...lines,
      '400 a 2.1 WRAP_KEY 7',
      '999 a 1.1 CHANGE_PSWD ann',
    ]),
  );
  return {
    first: first!,
    next: next!,
    third: third!,
    ofOtherLogin: ofOtherLogin!,
    late: late!,
    reset: reset!,
  };
});

/** The wording of a finding in which a user did something. */
export function wordingOf(
  user: string,
  action: string,
  more: Partial<Wording> = {},
): Partial<Finding> {
  return { describe: () => ({ ...describeClause(user, action), ...more }) };
}
