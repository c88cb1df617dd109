import assert from 'node:assert/strict';
import { failingCommands } from '../../../../../../src/cluster/findings/detect/departures/failingCommands';
import { hsmNames } from '../../../../../fixtures/cluster/clusterStory';
import type { SimulatedCluster } from '../../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../../generators/sample/codes';
import type { Coded } from '../../../../../../generators/sample/eventText';
import { daySeconds, hourSeconds, writeCommand, times } from '../../scenarios/scenario';
import { onlyFinding, tableTest, detectorFindings } from './departures';
import { casesOf, contextOfScenario, every, user } from '../detections';
import { sendAs } from '../pasts';

const cases = casesOf(failingCommands);
const [failed, repeat] = ['failed-commands', 'failed-commands repeat'];
const [noSuchKey, tooBusy, unknownCode] = [168, 187, 4321];

interface Failures {
  readonly count?: number;
  readonly opcode?: Coded;
  readonly key?: number;
  readonly code?: number;
}

function fail(
  cluster: SimulatedCluster,
  { count = 3, opcode = opcodes.wrapKey, key = 7, code = noSuchKey }: Failures = {},
): void {
  every(cluster, 60, count, () => writeCommand(cluster, opcode, key, code));
}

function seriesFinding(failures: Failures = {}) {
  return onlyFinding(failingCommands, (cluster) => {
    sendAs(cluster, user);
    fail(cluster, failures);
    cluster.pass(2 * hourSeconds);
  });
}

describe('a series of failures', () => {
  const onDays = (cluster: SimulatedCluster, apart: number, counts: readonly number[]): void => {
    every(cluster, apart * daySeconds, counts.length, (index) =>
      fail(cluster, { count: counts[index]! }),
    );
  };
  const endedSeries = (apart: number) => (cluster: SimulatedCluster, counts: readonly number[]) => {
    onDays(cluster, apart, counts);
    cluster.pass(2 * hourSeconds);
  };
  cases(
    'keeps its level if half of its commands are exports, whichever command failed first',
    (cluster, exports) => {
      fail(cluster, { count: 1, opcode: opcodes.generateKey });
      cluster.pass(2 * daySeconds);
      fail(cluster, { opcode: opcodes.generateKey });
      fail(cluster, { count: exports });
      cluster.pass(2 * hourSeconds);
    },
    [
      [2, `${failed} few`],
      [3, failed],
    ],
  );
  cases('is reported at full level on each day until the failures are routine', endedSeries(1), [
    [[3, 3], `${failed}, ${failed}`],
  ]);
  cases('is compared with the largest earlier series, not with the last', endedSeries(4), [
    [[4, 1, 11], `${repeat}, ${repeat}`],
    [[4, 1, 12], `${repeat}, ${failed}`],
  ]);
  cases(
    'is ongoing only if it is not a repeat',
    (cluster, count) => onDays(cluster, 4, [1, 1, count]),
    [
      [9, repeat],
      [10, 'failed-commands ongoing'],
    ],
  );
  cases(
    'ends after a pause of an hour, but allows an hourly job to start a minute late',
    (cluster, minutes) => {
      every(cluster, minutes * 60, 3, () => fail(cluster, { count: 1 }));
      cluster.pass(2 * hourSeconds);
    },
    [
      [60.9, failed],
      [61.1, ''],
    ],
  );

  it('records its number of commands, the earlier peak and the threshold', () => {
    const found = detectorFindings(failingCommands, (cluster) => onDays(cluster, 4, [4, 1, 12]));
    assert.deepEqual(
      found.map(({ question, rows, measure }) => [question, rows.length, measure]),
      [
        ['failing', 4, { unit: 'commands', measured: 4, usual: 0, limit: 3 }],
        ['failing', 12, { unit: 'commands', measured: 12, usual: 4, limit: 12 }],
      ],
    );
  });

  tableTest(
    'can be linked to other findings by its cause, unless it is short or a refused attempt',
    (failures: Failures) => {
      const { cause, activity, rows } = seriesFinding(failures);
      return cause && [cause.key === activity!.kind, cause.untilUsecs === rows.at(-1)?.timeUsecs];
    },
    [
      [{ count: 10, code: tooBusy }, [true, true]],
      [{ count: 9, code: tooBusy }, undefined],
      [{ count: 10 }, undefined],
    ],
  );

  it('merges with the same failure of another account, but is a repeat only within its own account', () => {
    const found = detectorFindings(failingCommands, (cluster) => {
      for (const name of [user, 'signing_app']) {
        sendAs(cluster, name);
        fail(cluster);
        fail(cluster, { code: tooBusy });
      }
    });
    assert.equal(new Set(found.map(({ mergeKey }) => mergeKey)).size, 2);
    assert.equal(new Set(found.map(({ repeatKey }) => repeatKey)).size, 4);
  });

  tableTest(
    'says on how many days the failure occurred',
    (counts: readonly number[]) =>
      onlyFinding(failingCommands, (cluster) => onDays(cluster, 1, counts)).why,
    [
      [[3], 'In 2 days, this failure occurred on no other day.'],
      [[3, 1], 'In 3 days, this failure occurred on 2 days.'],
    ],
  );
});

describe('the headline of failed commands', () => {
  const opcodeNamed = (name: string): Coded => ({ name, code: 0x7e7e });
  tableTest(
    'says what kind of command failed, and whether it was an attempt',
    (opcode: Coded) => seriesFinding({ opcode, code: unknownCode }).headline,
    [
      [opcodes.generateKey, 'payments_app had 3 failed key creations'],
      [opcodes.unwrapKey, 'payments_app was refused 3 key imports'],
      [opcodes.wrapKey, 'payments_app was refused 3 key exports'],
      [opcodes.tombstoneObject, 'payments_app was refused 3 key deletions'],
      [opcodes.shareObject, 'payments_app was refused 3 changes to keys'],
      [opcodeNamed('CN_MODIFY_OBJECT'), 'payments_app was refused 3 changes to keys'],
      [opcodes.createUser, 'payments_app was refused 3 changes to users'],
      [opcodes.deleteUser, 'payments_app was refused 3 changes to users'],
      [opcodes.changePassword, 'payments_app was refused 3 changes to users'],
      [opcodes.setQuorum, 'payments_app was refused 3 changes to the quorum'],
      [opcodes.getToken, 'payments_app had 3 failed commands'],
    ],
  );
  tableTest(
    'adds a known response in a few words',
    (code: number) => seriesFinding({ code }).headline,
    [
      [noSuchKey, 'payments_app was refused 3 key exports (no such key)'],
      [tooBusy, 'payments_app had 3 failed key exports (HSM too busy)'],
    ],
  );

  it('says “failed logins” if a busy HSM rejects logins', () => {
    assert.match(
      seriesFinding({ opcode: opcodes.login, code: tooBusy }).headline,
      /3 failed logins/,
    );
  });

  /** Describes the series of two accounts as one. */
  const describeTogether = (second: Failures, name: string) => {
    const context = contextOfScenario((cluster) => {
      sendAs(cluster, user);
      fail(cluster);
      sendAs(cluster, name);
      cluster.pass(2 * hourSeconds);
      fail(cluster, second);
    });
    const found = detectorFindings(failingCommands, context);
    const rows = found.flatMap((one) => one.rows);
    return (count: number) => found[0]!.describe(rows.slice(0, count));
  };

  it('says “commands” if they are of several kinds', () => {
    const { headline } = describeTogether({ opcode: opcodes.unwrapKey }, user)(6);
    assert.equal(headline, 'payments_app was refused 6 commands (no such key)');
  });

  it('says “failed” rather than “was refused” if several accounts are involved', () => {
    assert.match(describeTogether({}, 'signing_app')(6).headline, / had 6 failed key exports/);
  });

  it('uses the singular for one command, and the sentence then has no duration', () => {
    const { headline, sentence } = describeTogether({}, user)(1);
    assert.equal(headline, 'payments_app was refused 1 command (no such key)');
    assert.match(sentence, /^CN_WRAP_KEY from payments_app failed once, for /);
  });
});

describe('the sentence about failed commands', () => {
  tableTest(
    'names the command, the sender, the keys, the HSM and the response',
    (failures: Failures) => seriesFinding(failures).sentence,
    [
      [
        {},
        `CN_WRAP_KEY from payments_app failed 3 times in 2 minutes, for key 7, on ${hsmNames.first}. The HSM has no key with this handle.`,
      ],
      [
        { key: 0, code: unknownCode },
        `CN_WRAP_KEY from payments_app failed 3 times in 2 minutes, on ${hsmNames.first}. The response was Refused.`,
      ],
    ],
  );

  it('leaves out a sender that the log does not show', () => {
    assert.match(
      onlyFinding(failingCommands, fail).sentence,
      /^CN_WRAP_KEY failed 3 times in 2 minutes/,
    );
  });

  tableTest(
    'explains a response that it recognises by its text, and truncates a long unknown one',
    (text: string) =>
      onlyFinding(failingCommands, (cluster) =>
        times(3, () => {
          const [hsm, opcode] = [cluster.hsms[0]!, opcodes.wrapKey];
          const response = { code: unknownCode, verdict: 'error', text } as const;
          hsm.write({ usecs: cluster.now, opcode, sessionHandle: hsm.handle(900, 3), response });
          cluster.pass(5);
        }),
      ).sentence.split('. ')[1],
    [
      ['Invalid object handle is passed to this operation', 'The HSM has no key with this handle.'],
      ['x'.repeat(101), `The response was ${'x'.repeat(100)}….`],
      ['', 'The log gives no reason.'],
    ],
  );
});

describe('the advice on failed commands', () => {
  it('gives the cause and the remedy of the response, and treats a busy HSM as an outage', () => {
    const { advice, isOutage, innocent } = seriesFinding({ code: tooBusy });
    assert.match(advice ?? '', /^The load is higher than .* can serve\. Retry with backoff/);
    assert.deepEqual([isOutage, innocent], [true, undefined]);
  });

  it('falls back to the rule’s advice if the response is unknown', () => {
    assert.equal(
      seriesFinding({ opcode: opcodes.generateKey, code: unknownCode }).advice,
      undefined,
    );
  });

  it('is to ask the owner of the account after a refused attempt', () => {
    const { advice, isOutage, innocent } = seriesFinding();
    assert.match(advice ?? '', /^The key was deleted, .* is wrong\. Ask the owner of the account/);
    assert.match(
      seriesFinding({ code: unknownCode }).advice ?? '',
      /^Ask the owner of the account/,
    );
    assert.deepEqual(
      [isOutage, innocent],
      [undefined, 'A mistake, or a test of the account’s rights.'],
    );
  });
});
