import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import type { CertificateEvent, FieldId } from '../../../src/log/syntax/auditEvent';
import { fieldFacts } from '../../../src/log/reference/fields';
import { scriptedLogs } from '../../fixtures/cluster/scriptedLog';
import { auditLog, auditText, loginOf, newerText, someTimeUsecs } from '../auditTexts';
import { hoverAt, hoverOn } from './hovers';
import { waitForLanguageFeatures, closeEditors, writeAndOpen } from '../openDocuments';

/** A line of an event and what its hover must say: what the field is, and what this value means. */
type Expectation = readonly [line: string, ...says: RegExp[]];

const user = { name: 'payments_app', type: { name: 'CN_CRYPTO_USER', code: 1 } };
const clocks = auditText({
  sequence: 7,
  opcode: { name: 'CN_LOGOUT', code: 0xe },
  logType: { name: 'TIME_INFO_LOG', code: 16 },
  details: { kind: 'clocks', localUsecs: someTimeUsecs, hostUsecs: someTimeUsecs + 39n },
});

const classic = auditLog(
  auditText(),
  auditText({
    sequence: 1,
    opcode: { name: 'CN_WRAP_KEY', code: 0x1a },
    sessionHandle: 0x7014007,
    logType: { name: 'MGMT_KEY_DETAILS_LOG', code: 1 },
    details: { kind: 'keys', secret: 262152, public: 0, key: 262153 },
  }),
  auditText({
    sequence: 5,
    usecs: someTimeUsecs + 60_000_000n,
    response: { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' },
    details: {
      kind: 'user',
      user: { name: 'admin', type: { name: 'CN_CRYPTO_OFFICER', code: 2 } },
    },
  }),
  auditText({
    sequence: 6,
    opcode: { name: 'CN_DESTROY_OBJECT', code: 0x11 },
    details: { kind: 'keys', secret: 262152, public: 262154 },
  }),
  clocks,
);

/** Unlike `classic`, it has no gap that could hide another login. */
const withoutGap = auditLog(
  auditText(),
  ...[
    { name: 'CN_WRAP_KEY', code: 0x1a },
    { name: 'CN_DESTROY_OBJECT', code: 0x11 },
  ].map((opcode, index) =>
    auditText({
      sequence: index + 1,
      opcode,
      logType: { name: 'MGMT_KEY_DETAILS_LOG', code: 1 },
      details: { kind: 'keys', secret: 262152, public: 0 },
    }),
  ),
);

const newer = auditLog(
  newerText({
    details: {
      kind: 'user',
      user,
      target: { name: 'retired_app', type: { name: 'CN_CRYPTO_PRE_OFFICER', code: 6 }, id: 9 },
      mechanism: 7,
      mfaEnabled: 'No',
    },
  }),
  newerText({
    sequence: 1,
    opcode: { name: 'CN_SHARE_OBJECT', code: 0x12 },
    details: { kind: 'sharing', operation: { name: 'SHARE', code: 1 }, userIds: [3, 4] },
  }),
  newerText({
    sequence: 2,
    opcode: { name: 'CN_GENERATE_KEY_PAIR', code: 0x19 },
    logType: { name: 'MGMT_KEY_DETAILS_LOG', code: 1 },
    details: { kind: 'keys', secret: 2_490_398, public: 2_490_397 },
  }),
);

/** Every known field in the older format. The type enforces completeness. */
const inClassic: Readonly<Partial<Record<FieldId, Expectation>>> = {
  time: [
    'Time: 03/12/26 03:12:07.140812, usecs:1773285127140812',
    /^Time /,
    /2026-03-12T03:12:07\.140812Z/,
    /Mar 1\d, 2026/,
    /recorded the event/,
  ],
  sequence: ['Sequence No : 0x5', /^Sequence number · 0x5 \(5\)/],
  rebootCounter: ['Reboot counter : 0x107', /^Reboot counter · 0x107 \(263\)/, /restarts/],
  commandType: ['Command Type(hex) : CN_MGMT_CMD (0x0)', /^Management command/, /Other types/],
  opcode: [
    'Opcode : CN_LOGIN (0xd)',
    /^User login · CN_LOGIN/,
    /payments_app logged in/,
    /in Client SDK 3, by loginHSM/,
    /login in the User Guide$/,
  ],
  sessionHandle: ['Session Handle : 0x7014006', /^Session handle/, /payments_app logged in/],
  response: [
    'Response : 163:HSM Error: RET_USER_LOGIN_FAILURE',
    /^Wrong password/,
    /print this code as 0xa3/,
    /Usual cause: .*password/,
    /What to do: /,
  ],
  logType: ['Log type : MGMT_KEY_DETAILS_LOG (1)', /^Key details/, /handles of the keys/],
  privateKey: ['Priv/Secret Key Handle : 262152', /^Key handle/, /0x40008/],
  publicKey: ['Public Key Handle : 0', /^No key · 0/],
  key: ['Key Handle : 262153', /^Key handle · 262153/, /0x40009/],
  userName: ['User Name : payments_app', /^User name · payments_app/, /sent this command/],
  userType: [
    'User Type : CN_CRYPTO_OFFICER (2)',
    /^Admin · /,
    /Called admin in CloudHSM CLI, and CO/,
  ],
  localTime: ['local time : 03/12/26', /^Local time/, /2026-03-12T03:12:07\.140812Z/],
  hostTime: ['host time : 03/12/26', /^Host time/, /2026-03-12T03:12:07\.140851Z/],
  propagationDelay: ['propagation delay : usec:39', /^Propagation delay · usec:39/, /microseconds/],
};

/** The fields that only newer firmware prints, and some that it prints in another place. */
const inNewer: Readonly<Partial<Record<FieldId, Expectation>>> = {
  versionNo: ['Version No : 2', /^Log format version · 2/, /Not documented by AWS/],
  opcode: ['Opcode : CN_SHARE_OBJECT (0x12)', /^Share key/, /key share/],
  userId: ['User id : 5', /^User ID · 5/, /Probably .* sent/],
  userName: ['User Name : payments_app', /^User name/],
  mechanism: ['Mechanism : 7', /^Mechanism · 7/, /number of the mechanism/],
  targetUserName: [
    'Target User Name : retired_app',
    /^Target user name · retired_app/,
    /Probably .* target/,
  ],
  targetUserType: [
    'Target User Type : CN_CRYPTO_PRE_OFFICER (6)',
    /^Unactivated admin/,
    /The role of retired_app/,
  ],
  targetUserId: ['Target User id : 9', /^Target user ID · 9/, /Probably .* target/],
  mfaEnabled: ['Mfa enabled : No', /^MFA enabled · No/, /multi-factor/],
  operation: ['Operation : SHARE (1)', /^Operation · SHARE/, /gives access/],
  numberOfUsers: ['Number of Users : 2', /^Number of users · 2/, /number of users whose/],
  userIds: ['UserIDs : 3,4', /^User IDs · 3,4/, /whose access/],
  publicKey: ['Public Key Handle : 2490397', /^Public key handle/, /0x26001d/],
  privateKey: ['Priv/Secret Key Handle : 2490398', /^Key handle/, /The new private key/],
};

const everyField: Readonly<Record<Exclude<FieldId, 'unknown'>, Expectation>> = {
  ...(inNewer as Record<Exclude<FieldId, 'unknown'>, Expectation>),
  ...inClassic,
};

const certificate = {
  text: `{
  "object_handle": 72339069014639683,
  "op_code": "SetAttributeValues",
  "response": "OK",
  "attributes": ["Label", "Id"],
  "timestamp": 1727301010325,
  "x_new": 1
}`,
  fields: {
    objectHandle: ['"object_handle": 72339069014639683', /72339069014639683/, /0x101000000000443/],
    opCode: [
      '"op_code": "SetAttributeValues"',
      /^Change certificate attributes/,
      /C_SetAttributeValue/,
    ],
    response: ['"response": "OK"', /^Succeeded · OK/],
    attributes: ['"attributes": ["Label", "Id"]', /^Changed attributes/, /without their values/],
    timestamp: ['"timestamp": 1727301010325', /^Time/, /2024-09-25T21:50:10\.325000Z/],
    unknown: ['"x_new": 1', /^Unknown field · x_new/, /kept as printed/],
  } satisfies Record<CertificateEvent['fields'][number]['id'], Expectation>,
};

describe('the hover in an audit log', () => {
  before(waitForLanguageFeatures);
  after(closeEditors);

  it('has a test case here for every field of the format', () => {
    const known = Object.keys(fieldFacts).filter((id) => id !== 'unknown');
    assert.deepEqual(Object.keys(everyField).sort(), known.sort());
  });

  for (const [form, text, fields] of [
    ['older', classic, inClassic],
    ['newer', newer, inNewer],
  ] as const) {
    describe(`of ${form} firmware`, () => {
      let document: vscode.TextDocument;
      before(async () => {
        document = await writeAndOpen(`hover/${form}.hsmaudit`, text);
      });

      for (const [id, [line, ...patterns]] of Object.entries(fields)) {
        it(`says what ${id} is and what its value means`, async () => {
          const { visibleText } = await hoverOn(document, line);
          for (const pattern of patterns) assert.match(visibleText, pattern);
        });
      }

      it('covers each field from its label to its value', async () => {
        for (let line = 0; line < document.lineCount; line++) {
          const { text, range } = document.lineAt(line);
          for (const place of [range.start, range.end]) {
            const hover = await hoverAt(document, place);
            assert.deepEqual(
              hover?.range,
              text === '' ? undefined : range,
              `line ${line}: ${text}`,
            );
          }
        }
      });
    });
  }

  describe('of certificate storage', () => {
    let document: vscode.TextDocument;
    before(async () => {
      document = await writeAndOpen('hover/certificates.hsmaudit', `${certificate.text}\n`);
    });

    for (const [id, [line, ...patterns]] of Object.entries(certificate.fields)) {
      it(`says what ${id} is and what its value means`, async () => {
        const { visibleText, range } = await hoverOn(document, line);
        for (const pattern of patterns) assert.match(visibleText, pattern);
        assert.equal(document.getText(range), line.slice(1), 'from the key to the value');
      });
    }
  });

  it('warns where the text and the microseconds of a time disagree', async () => {
    const text = auditText().replace('03:12:07.140812', '03:12:05.140812');
    const { visibleText } = await hoverOn(
      await writeAndOpen('hover/time.hsmaudit', text),
      'usecs:',
    );
    assert.match(visibleText, /Warning: The text and usecs disagree by 2\.0 s/);
    assert.match(visibleText, /2026-03-12T03:12:07\.140812Z/);
  });

  it('reports a gap before a sequence number, and names the previous number', async () => {
    const document = await writeAndOpen('hover/gap.hsmaudit', classic);
    const { visibleText } = await hoverOn(document, 'Sequence No : 0x5');
    const line = document.positionAt(classic.indexOf('Sequence No : 0x1')).line;
    assert.match(visibleText, new RegExp(`lacks 3 events between number 0x1 on line ${line} `));
    assert.doesNotMatch((await hoverOn(document, 'Sequence No : 0x6')).visibleText, /lacks/);
  });

  it('names the login of a session and marks it as inferred', async () => {
    const document = await writeAndOpen('hover/session.hsmaudit', classic);
    const { visibleText } = await hoverOn(document, 'Session Handle : 0x7014007');
    assert.match(visibleText, /Belongs to the login on line 1 by payments_app \(inferred\)/);
  });

  it('names the sender only on the opcode, above the links', async () => {
    const document = await writeAndOpen('hover/who.hsmaudit', withoutGap);
    const { visibleText } = await hoverOn(document, 'Opcode : CN_DESTROY_OBJECT');
    assert.match(visibleText, /payments_app \(inferred from the login on line 1\) deleted[^]*---/);
    assert.doesNotMatch((await hoverOn(document, 'Sequence No : 0x2')).visibleText, /payments_app/);
  });

  it('lists the other events on a key', async () => {
    const document = await writeAndOpen('hover/key.hsmaudit', withoutGap);
    const { visibleText } = await hoverOn(document, 'Priv/Secret Key Handle : 262152');
    assert.match(
      visibleText,
      /Deleted on March 12, 2026, \d\d:\d\d UTC, by payments_app \(inferred\)/,
    );
  });

  it('names a sender before a gap, in a file that is named after its HSM', async () => {
    const { name, log } = scriptedLogs(
      '0 a 1.1 LOGIN bob',
      '1 a 1.1 WRAP_KEY 7',
      '2 a 1.1 -',
      '3 a 1.1 LOGIN eve',
    )[0]!;
    const document = await writeAndOpen(`hover/${name}.hsmaudit`, log.text);
    assert.match((await hoverOn(document, 'Opcode : CN_WRAP_KEY')).visibleText, /bob \(inferred/);
  });

  it('keeps a key handle of 64 bits exact', async () => {
    const text = auditText({
      details: { kind: 'keys', secret: 18_446_744_073_709_551_615n, public: 0 },
    });
    const { visibleText } = await hoverOn(
      await writeAndOpen('hover/wide.hsmaudit', text),
      '18446744073709',
    );
    assert.match(visibleText, /handle · 18446744073709551615/);
    assert.match(visibleText, /0xffffffffffffffff/);
  });

  it('marks an unknown opcode as unknown, and shows it as printed', async () => {
    const text = auditText({ opcode: { name: 'CN_BACKUP_TWICE_V9', code: 0x7777 } });
    const { visibleText } = await hoverOn(
      await writeAndOpen('hover/opcode.hsmaudit', text),
      'CN_BACKUP_TWICE',
    );
    assert.match(visibleText, /^Unknown opcode · CN_BACKUP_TWICE_V9 \(0x7777\)/);
    assert.match(visibleText, /a guess/);
  });

  it('marks an unknown label as unknown', async () => {
    const text = `${auditText()}\nQuantum state : both`;
    const { visibleText } = await hoverOn(
      await writeAndOpen('hover/label.hsmaudit', text),
      'Quantum state',
    );
    assert.match(visibleText, /Unknown field · Quantum state/);
  });

  it('says that the command failed even if the response is unknown', async () => {
    const text = auditText({ response: { code: 4711, verdict: 'error', text: 'NEW' } });
    const { visibleText } = await hoverOn(
      await writeAndOpen('hover/response.hsmaudit', text),
      'HSM Error',
    );
    assert.match(visibleText, /^Failed with an unknown code/);
    assert.match(visibleText, /print this code as 0x1267/);
  });

  it('works in a log with CRLF line endings', async () => {
    const text = auditLog(auditText(), loginOf('signing_app')).replaceAll('\n', '\r\n');
    const { visibleText, range } = await hoverOn(
      await writeAndOpen('hover/crlf.hsmaudit', text),
      'signing_app',
    );
    assert.match(visibleText, /^User name · signing_app\n/);
    assert.equal(range.isSingleLine, true);
  });

  it('does not appear between events or on other text', async () => {
    const document = await writeAndOpen(
      'hover/between.hsmaudit',
      `note to self\n\n${auditText()}\n`,
    );
    assert.equal(await hoverAt(document, new vscode.Position(0, 3)), undefined);
    assert.equal(await hoverAt(document, new vscode.Position(1, 0)), undefined);
  });

  it('reflects unsaved edits to the document', async () => {
    const document = await writeAndOpen('hover/typed.hsmaudit', auditText());
    const edit = new vscode.WorkspaceEdit();
    edit.insert(document.uri, new vscode.Position(0, 0), `${auditText({ sequence: 0x41 })}\n\n`);
    assert.equal(await vscode.workspace.applyEdit(edit), true);
    assert.match((await hoverOn(document, 'Sequence No : 0x41')).visibleText, /0x41 \(65\)/);
    await vscode.commands.executeCommand('workbench.action.files.revert');
  });
});
