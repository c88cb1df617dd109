import assert from 'node:assert/strict';
import type { ActionRow } from '../../../../../src/cluster/findings/activity/tables/actionTable';
import type { RuleId } from '../../../../../src/cluster/findings/rules/rule';
import { buildAdvice } from '../../../../../src/cluster/findings/wording/advice';
import type { DescribedFinding } from '../../../../../src/cluster/findings/wording/describedFinding';
import { describeNewWrappingKeys } from '../../../../../src/cluster/findings/wording/newWrappingKeys';
import { buildIncidentStory } from '../../../../../src/cluster/findings/wording/story';
import { mergeTopic, groupTopics } from '../../../../../src/cluster/findings/wording/topics';
import { finding, row } from '../madeUpFindings';
import { daySeconds } from '../scenarios/scenario';
import { describedFinding } from '../madeUpStages';
import { heartbeat, commandsIn, contextOfLines } from '../scriptedAudit';

type Findings = (acts: readonly ActionRow[]) => readonly DescribedFinding[];

/** bob sends a command each minute from 08:01, and logs out. The first finding leads. */
function advice(
  commands: readonly string[],
  findingsOf: Findings,
  more = ['900 a 1.1 LOGOUT bob'],
): string {
  const lines = commands.map((one, at) => `${60 * (at + 1)} a 1.1 ${one}`);
  const context = contextOfLines(['0 a 1.1 LOGIN bob', ...lines, ...more, ...heartbeat(999)]);
  const findings = findingsOf(commandsIn(context).slice(0, commands.length));
  return buildAdvice(
    findings.flatMap((one) => mergeTopic([one])),
    context.facts,
  );
}

/** One finding with all commands. */
function oneFinding(id: RuleId): Findings {
  return (acts) => [describedFinding(id, acts)];
}

/** A finding for each command. */
function findingPerCommand(id: RuleId): Findings {
  return (acts) => acts.map((act) => describedFinding(id, [act]));
}

function ruleAdvice(id: RuleId): string {
  return describedFinding(id, [0]).advice;
}

const unplanned = 'Find out whether this was planned. If it was not, ';

describe('the remedies for an incident', () => {
  it('come in the order in which to apply them', () => {
    const commands = [
      'WRAP_KEY 7',
      'DELETE_USER ann',
      'TOMBSTONE_OBJECT 8',
      'CREATE_CO admin3',
      'DELETE_USER admin2',
    ];
    const text = advice(commands, findingPerCommand('burst'), ['800 a 3.1 LOGIN admin3']);
    assert.equal(
      text,
      `${unplanned}stop the clients that are logged in as bob and admin3, change the password of bob, create admin2 again, delete admin3, restore key 8 from a backup made before 2026-03-02 08:03 UTC, restore the keys of ann from a backup made before 2026-03-02 08:02 UTC, and replace key 7.`,
    );
  });

  it('name a backup from before the first deletion, whichever finding leads the incident', () => {
    const text = advice(['TOMBSTONE_OBJECT 7', 'TOMBSTONE_OBJECT 8'], (acts) =>
      findingPerCommand('key-deleted')(acts).toReversed(),
    );
    assert.match(text, /restore keys 7 and 8 from a backup made before 2026-03-02 08:01 UTC\.$/);
  });

  it('restore only the keys that are older than the incident', () => {
    const deletions = [7, 8, 9, 10].map((key) => `TOMBSTONE_OBJECT ${key}`);
    const findings: Findings = (acts) => [
      describedFinding('key-deleted', acts.slice(1)),
      describedFinding('key-created', acts.slice(0, 1)),
    ];
    assert.match(
      advice(['GENERATE_KEY 10', ...deletions], findings),
      /restore the oldest 3 keys from/,
    );
    assert.match(advice(['GENERATE_KEY 11', ...deletions], findings), /restore the 4 keys from/);
    assert.equal(
      advice(['GENERATE_KEY 7', deletions[0]!], findings),
      `${unplanned}change the password of bob.`,
    );
  });

  it('say “the keys” if the log names none', () => {
    assert.match(advice(['WRAP_KEY'], oneFinding('key-exported')), /replace the keys\.$/);
  });

  it('do not include replacing a session key', () => {
    const text = advice(['GENERATE_KEY 7', 'WRAP_KEY 7', 'DESTROY_OBJECT 7'], (acts) => [
      describedFinding('flood', [acts[1]!]),
    ]);
    assert.equal(text, ruleAdvice('flood'));
  });

  it('are not given for a burst of new keys', () => {
    assert.equal(advice(['GENERATE_KEY 7'], oneFinding('burst')), ruleAdvice('burst'));
  });

  it('do not include deleting an admin who is gone, or a new password for a deleted sender', () => {
    const text = advice(['CREATE_CO admin2', 'DELETE_USER admin2'], (acts) => [
      describedFinding('admin-changed', [acts[0]!]),
    ]);
    assert.equal(text, `${unplanned}change the password of bob.`);
    const gone = ['900 a 1.1 LOGOUT bob', '910 a 2.1 LOGIN admin', '999 a 2.1 DELETE_USER bob'];
    assert.equal(
      advice(['WRAP_KEY 7'], oneFinding('key-exported'), gone),
      `${unplanned}replace key 7.`,
    );
  });

  it('do not include a new password for an admin who is to be deleted', () => {
    assert.equal(
      advice(['CREATE_CO admin2', 'CHANGE_PSWD admin2'], findingPerCommand('admin-changed')),
      `${unplanned}change the password of bob and delete admin2.`,
    );
  });

  it('are replaced by the rule’s own advice for an admin who exists on only some HSMs', () => {
    const findings: Findings = (acts) => [
      describedFinding('user-on-some-hsms', [0]),
      describedFinding('admin-changed', acts),
    ];
    assert.equal(advice(['CREATE_CO admin2'], findings), ruleAdvice('user-on-some-hsms'));
  });

  it('come after the main rule’s advice if the harm is in another finding, or is a masked copy', () => {
    const rest = 'If this was not planned, change the password of bob and replace key 7.';
    assert.equal(
      advice(['WRAP_KEY 7'], (acts) => [
        describedFinding('flood', [0]),
        describedFinding('key-exported', acts),
      ]),
      `${ruleAdvice('flood')} ${rest}`,
    );
    assert.equal(
      advice(['EXTRACT_MASKED_OBJECT_USER 7'], oneFinding('masked-copy-out')),
      `${ruleAdvice('masked-copy-out')} ${rest}`,
    );
  });

  it('include a new password for a user whose password may have been guessed, if that is serious', () => {
    const after = (level: 'high' | 'low') =>
      advice(['WRAP_KEY 7'], (acts) => [
        describedFinding('key-exported', acts),
        describedFinding('login-after-failures', [row(0, { users: ['ann'] })], { level }),
      ]);
    assert.deepEqual(
      [after('high'), after('low')],
      [
        `${unplanned}change the passwords of bob and ann, and replace key 7.`,
        `${unplanned}change the password of bob and replace key 7.`,
      ],
    );
  });

  it('are not given for a password change that did no harm', () => {
    assert.equal(
      advice(['CHANGE_PSWD ann'], oneFinding('admin-changed')),
      ruleAdvice('admin-changed'),
    );
  });

  it('ignore the findings of a custom rule, and are omitted if such a rule leads the incident', () => {
    const rule = { ...finding('key-exported', [0]).rule, method: undefined, advice: 'Call us.' };
    const findings: Findings = ([first, other]) => [
      describedFinding('key-exported', [first!]),
      describedFinding('key-exported', [other!], { rule }),
    ];
    const commands = ['WRAP_KEY 7', 'WRAP_KEY 8'];
    assert.match(advice(commands, findings), /replace key 7\.$/);
    assert.equal(
      advice(commands, (acts) => findings(acts).toReversed()),
      'Call us.',
    );
  });

  it('do not include keys that were deleted when the activity recurred later', () => {
    const text = advice(['TOMBSTONE_OBJECT 7', 'TOMBSTONE_OBJECT 8'], (acts) => [
      describedFinding('key-deleted', [acts[0]!], { laterRows: () => acts.slice(1) }),
    ]);
    assert.match(text, /restore key 7 from/);
  });

  const adviceAfterReinsertion = (commands: readonly string[], isCaused = true) =>
    advice([...commands, 'INSERT_MASKED_OBJECT_USER 7'], (acts) => [
      describedFinding('key-deleted', acts.slice(0, -1)),
      describedFinding('key-inserted', acts.slice(-1), {
        causedBy: isCaused ? acts[0]!.event : undefined,
      }),
    ]);

  it('do not include restoring a key that was put back', () => {
    assert.equal(
      adviceAfterReinsertion(['TOMBSTONE_OBJECT 7']),
      'The keys are back. Find out why they were deleted, and where the copies came from.',
    );
    assert.match(
      adviceAfterReinsertion(['TOMBSTONE_OBJECT 7', 'TOMBSTONE_OBJECT 8']),
      /restore key 8 from/,
    );
    assert.match(adviceAfterReinsertion(['TOMBSTONE_OBJECT 7'], false), /restore key 7 from/);
  });

  it('do not include restoring a key that was created after the incident began', () => {
    const text = advice(['WRAP_KEY 6', 'GENERATE_KEY 7', 'TOMBSTONE_OBJECT 7'], (acts) => [
      describedFinding('key-exported', [acts[0]!]),
      describedFinding('key-deleted', [acts[2]!]),
    ]);
    assert.doesNotMatch(text, /restore/);
  });

  it('include a new password for a user whose password was reset, but not for a new user', () => {
    const after = (command: string) =>
      advice(['WRAP_KEY 7', command], ([first, other]) => [
        describedFinding('key-exported', [first!]),
        describedFinding('user-changed', [other!]),
      ]);
    assert.deepEqual(
      ['CHANGE_PSWD ann', 'CREATE_USER ann'].map((command) =>
        after(command).includes('bob and ann'),
      ),
      [true, false],
    );
  });
});

describe('a new wrapping key', () => {
  const scriptExport = (opcode: string, age: number) => {
    const context = contextOfLines([
      '0 a 1.1 LOGIN bob',
      `10 a 1.1 ${opcode} 6`,
      `${10 + age} a 1.1 WRAP_KEY 7`,
      `${10.01 + age} a 1.1 NIST_AES_WRAP 6`,
    ]);
    return { acts: commandsIn(context), context };
  };
  const reasons = (opcode: string, age: number) => {
    const { acts, context } = scriptExport(opcode, age);
    return describeNewWrappingKeys(describedFinding('key-exported', acts), context);
  };

  it('is mentioned with its age until it is a day old', () => {
    assert.deepEqual(
      [daySeconds - 1, daySeconds].map((age) => reasons('GENERATE_KEY', age)),
      [['The wrapping key had been created 24 hours earlier.'], []],
    );
  });

  it('is described as possibly known outside the cluster if it was imported', () => {
    assert.deepEqual(reasons('UNWRAP_KEY', 300), [
      'The wrapping key had been imported 5 minutes earlier, so someone outside the cluster may know it.',
    ]);
  });

  it('is given as a reason only for a serious step', () => {
    const { acts, context } = scriptExport('GENERATE_KEY', 300);
    const why = (level: 'high' | 'low') =>
      buildIncidentStory(
        groupTopics([describedFinding('key-exported', acts, { level, why: () => '' })]),
        context,
      ).steps[0]?.why;
    assert.deepEqual(
      [why('high'), why('low')],
      ['The wrapping key had been created 5 minutes earlier.', undefined],
    );
  });
});
