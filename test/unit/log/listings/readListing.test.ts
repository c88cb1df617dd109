import assert from 'node:assert/strict';
import { dayInName } from '../../../../src/log/listings/listing';
import { readListing } from '../../../../src/log/listings/readListing';
import { decodeFileText } from '../../../../src/sources/files/textEncoding';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { hostileTexts } from '../../../fixtures/hostileTexts';
import {
  cliAnswer,
  keyList,
  plainKey,
  userList,
  userTable,
  verboseKey,
} from '../../../fixtures/listings';

const [one, two] = [verboseKey(262152, 'clé', 'bob'), verboseKey(262153, 'a "b", {c}', 'bob')];
const expectedKeys = [
  [262152, 'clé'],
  [262153, 'a "b", {c}'],
];
const list = keyList([one, two]);
const lines = ['+ cloudhsm-cli key list --verbose', ...list.split('\n')];
const withPrefix = (prefix: (line: number) => string): string =>
  lines.map((line, at) => prefix(at) + line).join('\n');
const labelsIn = (text: string) =>
  readListing(text)?.keys.map(({ handle, facts }) => [handle, facts.label]);

describe('a key or user list', () => {
  const forms: Readonly<Record<string, string>> = {
    'a verbose list': list,
    'a list on one line': JSON.stringify(JSON.parse(list)),
    'pages that follow each other': keyList([one], 2) + keyList([two], 2),
    'a terminal': `\u001b[32maws-cloudhsm > \u001b[0mkey list\n${keyList([one], 2)}bob@cluster-a > key list --starting-token 1\n${keyList([two], 2)}aws-cloudhsm > `,
    'a Windows terminal':
      `PS C:\\{x}> .\\cloudhsm-cli.exe key list\n${list}PS C:\\{x}> `.replaceAll('\n', '\r\n'),
    'a terminal that breaks lines': list.replace('0x1c44', '0x1c\n44'),
    'a ceremony': `aws-cloudhsm > key generate-asymmetric-pair ec\n${cliAnswer({ public_key: one, private_key: two })}`,
    'the answers of key replicate':
      cliAnswer({ key: one }) + cliAnswer({ key: two, message: 'ok' }),
    'a log of CI': withPrefix((at) => `build\tlist\t2026-05-04T08:00:${at % 60}.1150960Z `),
    'a log of Jenkins': withPrefix(() => '[2026-05-04T08:00:01.315Z] '),
    'the journal': withPrefix((at) => `May ${at % 20} 08:00:01 ip-10-0-0-1 list.sh[81${at}]: `),
    'an email': withPrefix(() => '> '),
    'lines that end with CR': withPrefix(() => '> ').replaceAll('\n', '\r'),
    'numbered lines': withPrefix((at) => `${String(at).padStart(6)}\t`),
    'the answer of Run Command': JSON.stringify(
      { Status: 'Success', StandardOutputContent: list },
      null,
      4,
    ),
    'a task of Ansible': `ok: [host] => ${JSON.stringify({ stdout: list, stdout_lines: list.split('\n') }, null, 4)}`,
    'a log of Docker': lines
      .map((line) => JSON.stringify({ log: `${line}\n`, stream: 'stdout' }))
      .join('\n'),
    'the events of CloudWatch Logs': JSON.stringify({
      events: lines.map((message) => ({ timestamp: 1, message })),
    }),
    'the CSV of CloudWatch Logs': [
      'timestamp,message',
      ...lines.map((line) => `1,"${line.replaceAll('"', '""')}"`),
    ].join('\n'),
    'another object': JSON.stringify({ host: 'a', answer: JSON.parse(list) as unknown }),
    'a table': 'handle,label\n262152,clé\n0x40009,"a ""b"", {c}"\n',
    'a spreadsheet':
      'Our keys;;\r\n;;\r\nLabel;Team;Key Handle\r\nclé;x;262.152\r\n;;\r\n"a ""b"", {c}";y;262153,00\r\n',
  };
  for (const [name, text] of Object.entries(forms)) {
    it(`is read from ${name}`, () => {
      assert.deepEqual(labelsIn(text), expectedKeys);
      assert.deepEqual([readListing(text)?.problems, readListing(text)?.isClientLog], [[], false]);
    });
  }

  it('is read from aligned columns, but not from a sentence with their titles', () => {
    assert.deepEqual(labelsIn('KeyHandle  Size  Label\n262152     256   clé\n'), [expectedKeys[0]]);
    assert.equal(readListing('each handle has a label\n'), undefined);
  });

  it('is read in the encodings of Windows', () => {
    const utf16 = (text: string) => Buffer.from(text, 'utf16le');
    for (const bytes of [
      Buffer.from(`\ufeff${list}`),
      utf16(`\ufeff${list}`),
      utf16(`\ufeff${list}`).swap16(),
      Buffer.from(list, 'latin1'),
      Buffer.concat([Buffer.from(keyList([one], 2)), utf16(keyList([two], 2))]),
    ])
      assert.deepEqual(labelsIn(decodeFileText(bytes)), expectedKeys);
  });

  it('keeps every digit of a reference, and every character of a label', () => {
    const labels = [
      ...hostileTexts.map(({ text }) => text),
      'Opcode : CN_LOGIN',
      '{"error_code":1}',
    ];
    const keys = labels.map((label, index) => [2n ** 63n + BigInt(index), label] as const);
    assert.deepEqual(labelsIn(keyList(keys.map((key) => plainKey(...key)))), keys);
  });

  it('does not take "inconsistent" for a value', () => {
    const key = verboseKey(7, 'x', 'bob', { extractable: 'inconsistent' });
    const users = userList(
      { username: 'a', locked: 'true', mfa: [{ status: 'enabled' }] },
      { username: 'b', locked: 'inconsistent', mfa: [{ status: 'inconsistent' }] },
    );
    const listing = readListing(keyList([key]) + users);
    const facts = listing?.keys[0]?.facts;
    assert.deepEqual([facts?.isExtractable, facts?.inconsistent], [undefined, ['extractable']]);
    assert.deepEqual(
      listing?.users.map(({ hasMfa, isLocked, inconsistent }) => [hasMfa, isLocked, inconsistent]),
      [
        [true, true, []],
        [undefined, undefined, ['locked', 'mfa']],
      ],
    );
  });

  const faults: readonly (readonly [string, string, RegExp])[] = [
    ['a truncated response', list.slice(0, list.indexOf('a \\"b')), /cut off or damaged/],
    [
      'a truncated response with prefixed lines',
      withPrefix(() => '> ').split('a \\"b')[0]!,
      /cut off or damaged/,
    ],
    ['a failed command', cliAnswer('Not logged in', 1) + keyList([one]), /failed.*“Not logged in”/],
    ['an unknown member', keyList([{ ...one, colour: 1 }]), /unknown members are ignored: colour/],
    ['a wrong reference', keyList([one, { 'key-reference': 'x' }]), /left out: 1/],
    ['a wrong handle', 'handle,label\n262152,clé\n2.6E+05,x\n', /row 3, with “2.6E\+05”/],
  ];
  for (const [name, text, sentence] of faults) {
    it(`reports ${name}, and keeps the rest`, () => {
      assert.deepEqual(labelsIn(text), expectedKeys.slice(0, 1));
      assert.match(readListing(text)?.problems.join() ?? '', sentence);
    });
  }

  it('is read from two columns without a known header, with a note on which is the key', () => {
    for (const [text, column] of [
      ['north,"0x0000000000040007"\nsouth,"0x0000000000040009"\n', 2],
      ['262151;north\r\n262153;south\r\n', 1],
      ['0x40007  north\n0x40009  south', 1],
      ['| Name | Ref |\n|---|---|\n| north | 262151 |\n| south | 262153 |\n', 2],
    ] as const) {
      assert.deepEqual(
        labelsIn(text),
        [
          [262151, 'north'],
          [262153, 'south'],
        ],
        text,
      );
      assert.match(
        readListing(text)?.problems.join() ?? '',
        RegExp(`^column ${column} is read as key`),
      );
    }
  });

  it('is not detected in other tables with numbers', () => {
    for (const text of [
      'bob,12\neve,7\n',
      'user,count\nbob,262151\n',
      '262151,262153\n',
      '1773285127140,started\n',
      '262151,CKR_PIN_INCORRECT\n',
    ])
      assert.equal(readListing(text), undefined, text);
  });

  it('is read from the last listUsers, with the differences between HSMs', () => {
    const usersIn = (text: string) =>
      readListing(text)?.users.map(({ name, role, inconsistent }) => [name, role, ...inconsistent]);
    const first = userTable(0, ['PCO admin', 'CU bob', 'CU eve']);
    assert.deepEqual(
      usersIn(userTable(0, ['CU old']) + first + userTable(1, ['CO admin', 'CO bob'])),
      [
        ['admin', 'admin'],
        ['bob', undefined, 'role'],
        ['eve', 'crypto-user', 'cluster-coverage'],
      ],
    );
    assert.deepEqual(usersIn(first.replaceAll(' ', '\u00a0')), usersIn(first));
    const cut = first + userTable(1, ['PCO admin'], 3);
    assert.deepEqual(usersIn(cut), usersIn(first));
    assert.match(readListing(cut)?.problems.join() ?? '', /cut off/);
    const keyToolOutput =
      'Number Of Users found 1\nIndex User ID User Type User Name MofnPubKey\n 1  3  CU  bob  NO  0  NO';
    assert.deepEqual(usersIn(keyToolOutput), [['bob', 'crypto-user']]);
  });

  it('is not detected in an audit log, or in this product’s own tables', () => {
    const [log = ''] = scriptedTexts(['1 a 1.1 LOGIN "key-reference":']).values();
    assert.equal(readListing(log), undefined);
    assert.equal(readListing('table,handle,label\r\nkeys,7,x\r\n'), undefined);
  });

  it('takes its date from its file name, not from its folder name', () => {
    const at = Date.parse('2026-04-18') * 1000 - 1;
    for (const file of ['keys-2026-04-17.json', 'k_20260417T1200.txt', '2026_04_17.csv'])
      assert.equal(dayInName(file)?.at, at);
    for (const file of ['2026-04-17/keys.json', 'keys-2026-02-30.json'])
      assert.equal(dayInName(file), undefined);
  });
});

describe('a session with a list and other output', () => {
  it('has its list read, with a note that names the unused output', () => {
    const users = { users: [{ username: 'bob', role: 'crypto-user', locked: 'false' }] };
    const list = JSON.stringify({ error_code: 0, data: users }, undefined, 2);
    const listing = readListing(`${list}\nKeys on server 0(10.0.7.7):\n6,7\n`);
    assert.equal(listing?.users.length, 1);
    assert.match(listing.problems.join(), /“findAllKeys” in it is not used/);
  });
});
