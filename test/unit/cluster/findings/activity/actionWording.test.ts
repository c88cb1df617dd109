import assert from 'node:assert/strict';
import {
  describeActions,
  formatCommand,
  formatUsers,
  formatSenders,
} from '../../../../../src/cluster/findings/activity/actionWording';
import type { Act } from '../../../../../src/cluster/findings/activity/activity';
import {
  commandPhrase,
  describeActs,
  formatActivity,
  formatSubject,
} from '../../../../../src/cluster/findings/activity/activityWording';
import { formatKeys, formatKeyName } from '../../../../../src/cluster/findings/activity/keyWording';
import { formatRate } from '../../../../../src/cluster/findings/activity/rates';
import { warnOfUnseenHsms } from '../../../../../src/cluster/findings/activity/unseenHsms';
import { formatSender } from '../../../../../src/cluster/phrases';
import { inferredLabel } from '../../../../../src/log/event/keyLabel';
import { scriptedTexts } from '../../../../fixtures/cluster/scriptedLog';
import { kmsArn } from '../../../../fixtures/listings';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { contextOfLogs } from '../detect/contexts';
import { atHour } from '../madeUpFindings';
import { times } from '../scenarios/scenario';
import { commandsIn, hsmA, lateStart, contextOfLines } from '../scriptedAudit';

/** bob is logged in on connection 1 and ann on connection 2. A key from 100 up is half of a pair. */
function contextOf(commands: readonly string[]) {
  const lines = commands.map(
    (one, index) => `${60 * (index + 1)} ${/^[ab] /.test(one) ? one : `a 1.1 ${one}`}`,
  );
  const texts = scriptedTexts([lateStart, '0 a 1.1 LOGIN bob', '1 a 2.1 LOGIN ann', ...lines]);
  return contextOfLogs(
    Array.from(texts, ([name, text]) => ({
      name,
      table: AuditLog.of(
        text.replace(
          /Handle : 1(\d\d)\nPublic Key Handle : 0/g,
          'Handle : 1$1\nPublic Key Handle : 2$1',
        ),
      ).table,
    })),
  );
}

describe('the headline and the sentence for commands', () => {
  const rowsFor = (commands: readonly string[]) => commandsIn(contextOf(commands));
  const cases: readonly (readonly [
    commands: readonly string[],
    headline: string,
    sentence?: string,
  ])[] = [
    [['UNWRAP_KEY 7'], 'bob imported key 7'],
    [['TOMBSTONE_OBJECT 7'], 'bob deleted key 7'],
    [['MODIFY_OBJECT 7'], 'bob changed the attributes of key 7'],
    [['SHARE_OBJECT 7'], 'bob changed who can use key 7', 'bob shared or unshared key 7.'],
    [['EXTRACT_MASKED_OBJECT_USER 7'], `bob took a masked copy of key 7 from ${hsmA}`],
    [
      ['WRAP_KEY 7', 'WRAP_KEY 8', 'WRAP_KEY 9'],
      'bob exported 3 keys',
      'bob exported 3 keys (7, 8, 9) in 2 minutes.',
    ],
    [['WRAP_KEY', 'WRAP_KEY'], 'bob exported keys twice', 'bob exported keys twice in 60 seconds.'],
    [['GENERATE_KEY_PAIR 101'], 'bob created keys 101 and 201'],
    [
      ['GENERATE_KEY_PAIR 101', 'GENERATE_KEY_PAIR 102'],
      'bob created 2 key pairs',
      'bob created 2 key pairs (101/201, 102/202) in 60 seconds.',
    ],
    [
      ['GENERATE_KEY_PAIR 101', 'GENERATE_KEY 7'],
      'bob created 3 keys',
      'bob created 3 keys (101, 201, 7) in 60 seconds.',
    ],
    [
      ['DELETE_USER x', 'DELETE_USER y', 'DELETE_USER z'],
      'bob deleted 3 users',
      'bob deleted 3 users (x, y, z) in 2 minutes.',
    ],
    [
      ['CHANGE_PSWD x', 'CHANGE_PSWD y'],
      'bob reset the passwords of x and y',
      'bob reset the passwords of x and y in 60 seconds.',
    ],
    [
      ['CHANGE_PSWD bob', 'a 2.1 CHANGE_PSWD ann'],
      'bob and ann changed their own passwords',
      'bob and ann changed their own passwords in 60 seconds.',
    ],
    [
      ['SET_M_VALUE', 'SET_M_VALUE'],
      'bob changed the quorum',
      'bob changed the quorum twice in 60 seconds.',
    ],
    [['ZEROIZE'], `${hsmA} was erased`],
    [['INIT_TOKEN'], `${hsmA} was initialised`],
    [['a 5.1 WRAP_KEY 7'], 'Someone on connection 0x2805 exported key 7'],
    [
      ['a 5.1 WRAP_KEY 7', 'a 6.1 WRAP_KEY 8'],
      'Someone exported keys 7 and 8',
      'Someone exported keys 7 and 8 in 60 seconds.',
    ],
    [
      ['ODD', 'ODD'],
      `bob ran an unknown command on ${hsmA}`,
      `bob ran CN_ODD on ${hsmA} twice in 60 seconds.`,
    ],
  ];
  for (const [commands, headline, sentence = `${headline}.`] of cases)
    it(`say “${headline}”`, () => {
      const wording = describeActions(rowsFor(commands));
      assert.deepEqual([wording.headline, wording.sentence], [headline, sentence]);
    });

  it('count the HSMs that were erased or initialised', () => {
    assert.deepEqual(
      ['ZEROIZE', 'INIT_TOKEN'].map(
        (opcode) => describeActions(rowsFor([opcode, `b 0.1 ${opcode}`])).headline,
      ),
      ['2 HSMs were erased', '2 HSMs were initialised'],
    );
  });

  it('put an unnamed sender in lower case in the middle of a sentence', () => {
    assert.equal(formatSenders(rowsFor(['a 5.1 WRAP_KEY 7'])), 'someone on connection 0x2805');
  });

  it('quote a known command by its short name', () => {
    assert.equal(formatCommand('CN_FIND_OBJECTS_USING_COUNT'), '“Find keys”');
  });

  it('quote a user whose name has a space', () => {
    assert.deepEqual(
      [
        formatUsers(['a b'], true),
        formatUsers(['a b', 'c'], true),
        formatSender('a b'),
        formatSender(undefined),
      ],
      ['"a b"', '"a b" and c', '"a b"', 'Someone'],
    );
  });
});

describe('the wording of an activity', () => {
  const keys = 'persistent keys';
  const cases: readonly (readonly [act: Act, verbs: string, rest: string])[] = [
    [{ verb: 'create', object: keys }, 'creates created creating', keys],
    [
      { verb: 'create', object: keys, isOfPairs: true },
      'creates created creating',
      'persistent key pairs',
    ],
    [{ verb: 'delete', object: 'session keys' }, 'deletes deleted deleting', 'session keys'],
    [
      { verb: 'import', object: keys, isKindUnknown: true },
      'imports imported importing',
      'keys that may be persistent',
    ],
    [{ verb: 'export', object: keys }, 'exports exported exporting', keys],
    [{ verb: 'share', object: keys }, 'shares shared sharing', keys],
    [{ verb: 'copy', object: 'cluster' }, 'copies copied copying', keys],
    [{ verb: 'modify', object: keys }, 'changes changed changing', `the attributes of ${keys}`],
    [{ verb: 'createUser', object: 'admins' }, 'creates created creating', 'admins'],
    [{ verb: 'deleteUser', object: 'users' }, 'deletes deleted deleting', 'users'],
    [
      { verb: 'resetPassword', object: 'users' },
      'resets reset resetting',
      'the passwords of users',
    ],
    [
      { verb: 'resetPassword', object: 'own password' },
      'changes changed changing',
      'its own password',
    ],
    [{ verb: 'changeQuorum', object: 'quorum' }, 'changes changed changing', 'the quorum'],
    [{ verb: 'login', object: 'cluster' }, 'logs logged logging', 'in'],
    [{ verb: 'backup', object: 'cluster' }, 'backs backed backing', 'up the cluster'],
    [{ verb: 'run', object: 'cluster', detail: 'CN_ODD' }, 'runs ran running', 'CN_ODD'],
    [{ verb: 'fail', object: 'cluster' }, 'has had having', 'this failure'],
  ];
  for (const [act, verbs, rest] of cases)
    it(`has three verb forms for “${verbs.split(' ')[0]} ${rest}”`, () => {
      assert.deepEqual(
        [formatActivity(act), formatActivity(act, 'past'), formatActivity(act, 'gerund')],
        verbs.split(' ').map((verb) => `${verb} ${rest}`),
      );
    });

  it('names its subject, in quotes if necessary', () => {
    const { activities } = contextOfLines(['0 a 1.1 LOGIN b/c', '1 a 0.1 FIPS_RAND']);
    assert.deepEqual(activities.map(formatSubject), ['"b/c"', 'AWS', 'an unknown user']);
  });

  it('mentions key pairs only for their creation', () => {
    const { activities } = contextOf(['GENERATE_KEY_PAIR 101', 'TOMBSTONE_OBJECT 101']);
    assert.deepEqual(
      activities.slice(0, 2).map((one) => formatActivity(one)),
      ['creates persistent key pairs', 'deletes persistent keys'],
    );
  });

  it('does not mention key pairs if some of the new keys are single keys', () => {
    const [created] = contextOf(['GENERATE_KEY_PAIR 101', 'GENERATE_KEY 7']).activities;
    assert.doesNotMatch(formatActivity(created!), /pairs/);
  });

  it('includes no command name for a failure', () => {
    assert.equal(commandPhrase({ verb: 'fail', object: 'cluster', detail: '140' }), undefined);
  });
});

describe('the headline and the sentence for the commands of an activity', () => {
  const wordingFor = (verb: Act['verb'], commands: readonly string[]) => {
    const activity = contextOf(commands).activities.find((one) => one.verb === verb)!;
    return describeActs(activity, activity.rows());
  };
  const createAndDelete = (key: number) => [
    `GENERATE_KEY${key > 99 ? '_PAIR' : ''} ${key}`,
    `DESTROY_OBJECT ${key}`,
  ];
  const copyOf = (key: number) => `EXTRACT_MASKED_OBJECT_USER ${key}`;
  const cases: readonly (readonly [Act['verb'], commands: readonly string[], headline: string])[] =
    [
      ['export', ['WRAP_KEY 7'], 'bob exported key 7'],
      ['create', createAndDelete(7), 'bob created a session key'],
      ['create', [7, 7].flatMap(createAndDelete), 'bob created 2 session keys in 2 minutes'],
      ['create', createAndDelete(101), 'bob created a session key pair'],
      [
        'create',
        [101, 102].flatMap(createAndDelete),
        'bob created 2 session key pairs in 2 minutes',
      ],
      ['create', [101, 7].flatMap(createAndDelete), 'bob created 3 session keys in 2 minutes'],
      ['copy', [copyOf(7)], 'bob copied a persistent key for other HSMs'],
      ['copy', [7, 8].map(copyOf), 'bob copied 2 persistent keys for other HSMs in 60 seconds'],
      ['backup', ['a 0.1 BACKUP_END'], 'AWS backed up the cluster once'],
      ['login', ['a 3.1 LOGIN bob'], 'bob logged in twice in 60 seconds'],
    ];
  for (const [verb, commands, headline] of cases)
    it(`say “${headline}”`, () => {
      const wording = wordingFor(verb, commands);
      assert.deepEqual([wording.headline, wording.sentence], [headline, `${headline}.`]);
    });

  it('use a command’s short name in the headline and its opcode in the sentence', () => {
    const { headline, sentence } = wordingFor('run', ['FIND_OBJECTS_USING_COUNT']);
    assert.deepEqual(
      [headline, sentence],
      ['bob ran “Find keys” once', 'bob ran CN_FIND_OBJECTS_USING_COUNT once.'],
    );
  });

  it('describe copies as creations if there are several, and every key is under ten seconds old', () => {
    const headline = (...ages: number[]) => {
      const lines = ages.flatMap((age, index) => [
        `${20 * index + 20 - age} a 1.1 GENERATE_KEY ${index + 7}`,
        `${20 * index + 20} a 1.1 ${copyOf(index + 7)}`,
      ]);
      const copies = contextOfLines(['0 a 1.1 LOGIN bob', ...lines]).activities.find(
        ({ verb }) => verb === 'copy',
      )!;
      return describeActs(copies, copies.rows()).headline;
    };
    assert.equal(headline(1, 9), 'bob created 2 persistent keys in 20 seconds');
    assert.match(headline(1, 10), /copied 2/);
    assert.match(headline(1), /copied a/);
  });

  it('name the actual sender of the commands, not the subject of the activity', () => {
    const { activities } = contextOf(
      createAndDelete(7).flatMap((one) => [one, `a 2.1 ${one.replace('7', '8')}`]),
    );
    const [bobs, anns] = activities.filter(({ verb }) => verb === 'create');
    assert.equal(describeActs(bobs!, anns!.rows()).who, 'ann');
  });
});

describe('the name of a key', () => {
  it('has its label in quotes, unless the label is one word that cannot be mistaken for a handle', () => {
    const plain = ['a', 'tls-root', 'a.b/c@d:e', 'a'.repeat(64)];
    const quoted = ['two words', '123', '0x1f', 'root.', '-root', 'a'.repeat(65)];
    const isQuoted = (label: string) => formatKeyName({ handle: '7', label }).startsWith('"');
    assert.deepEqual([...plain, ...quoted].filter(isQuoted), quoted);
    assert.equal(formatKeyName({ handle: '7', label: 'two words' }), '"two words" 7');
  });

  it('does not say “key” twice for a KMS key', () => {
    const [kms, other] = [
      { handle: '7', label: kmsArn(1) },
      { handle: '8', label: undefined },
    ];
    assert.deepEqual(
      [formatKeys([kms]), formatKeys([other, kms])],
      ['KMS key 00000001… 7', 'key 8 and KMS key 00000001… 7'],
    );
  });

  it('says if its KMS key is only inferred', () => {
    assert.equal(
      formatKeys([{ handle: '7', label: inferredLabel(kmsArn(1)) }]),
      'key 7 (inferred to be KMS key 00000001…)',
    );
  });
});

describe('the rate of regular work', () => {
  /** From a Monday. */
  const rateOn = (days: readonly number[]) =>
    formatRate(Float64Array.from(days, (day) => atHour(24 * (6 + day))));
  const every = (days: number) => rateOn(times(11, (index) => Math.round(index * days)));

  it('is given for the shortest period in which it happens about once', () => {
    assert.deepEqual(
      [1, 7, 30, 91, 365].map(every),
      ['day', 'week', 'month', 'quarter', 'year'].map((period) => `about once a ${period}`),
    );
  });

  it('moves to a longer period once the interval is over a fifth longer than the period', () => {
    const fiveEvery = (days: number) =>
      rateOn(times(11, (index) => times(5, () => Math.round(index * days))).flat());
    assert.deepEqual([8.3, 8.5].map(fiveEvery), ['about 5 a week', 'about 19 a month']);
  });

  it('is rounded only if that changes it by at most 18%', () => {
    const withExtra = (count: number) =>
      rateOn(times(100, (day) => (day < count ? [day, day] : [day])).flat());
    assert.deepEqual([21, 22].map(withExtra), ['about once a day', 'about 9 a week']);
  });

  it('is given per working day only once the log spans a weekend', () => {
    assert.deepEqual(
      [rateOn([0, 1, 2, 3, 4]), rateOn([0, 1, 2, 3, 4, 7])],
      ['about once a day', 'about once each working day'],
    );
  });

  it('is not given per working day if that figure cannot be rounded', () => {
    assert.doesNotMatch(rateOn([0, 0, 1, 2, 2, 3, 4, 4, 7]), /working/);
  });
});

describe('the note on an HSM whose log is absent', () => {
  it('says that the logs may be incomplete, and asks for those of the other HSMs', () => {
    assert.deepEqual(warnOfUnseenHsms([atHour(0)]), [
      'The logs may be incomplete: keys were copied, but the HSM at the other end is not in them (2030-01-01). If the cluster had other HSMs, include their logs too.',
    ]);
  });
});
