import assert from 'node:assert/strict';
import { checkLog } from '../../../../src/cluster/check/checkLog';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import {
  classicForm,
  eventText,
  newerForm,
  type Coded,
  type EventDetails,
  type EventForm,
} from '../../../../generators/sample/eventText';

/** Damages each line of an event in every way and checks the findings. */

/** Each takes the lines of an event and the number of the damaged one. */
const damages = {
  /** The text ends in the middle of its value. */
  cut: (lines, at) => [...lines.slice(0, at), truncateValue(lines[at] ?? '')],
  /** The value is truncated, but later lines remain. */
  short: (lines, at) => lines.with(at, truncateValue(lines[at] ?? '')),
  joined: (lines, at) => lines.toSpliced(at, 2, `${lines[at]}${lines[at + 1] ?? ''}`),
  label: (lines, at) => lines.with(at, (lines[at] ?? '').replace(/^./, '#')),
  twice: (lines, at) => lines.toSpliced(at, 0, lines[at] ?? ''),
  missing: (lines, at) => lines.toSpliced(at, 1),
} satisfies Record<string, (lines: readonly string[], at: number) => readonly string[]>;

/** The first half of a value, and at least one character of it. */
function truncateValue(line: string): string {
  const from = line.indexOf(':') + 2;
  return line.slice(0, from + Math.ceil((line.length - from) / 2));
}

const user: Coded = { name: 'CN_CRYPTO_USER', code: 1 };
const officer: Coded = { name: 'CN_CRYPTO_OFFICER', code: 2 };

interface Command {
  readonly opcode: Coded;
  readonly logType: Coded;
  readonly details?: EventDetails;
}

const commands: readonly Command[] = [
  {
    opcode: { name: 'CN_INIT_TOKEN', code: 0x1 },
    logType: { name: 'MINIMAL_LOG_ENTRY', code: 0 },
  },
  {
    opcode: { name: 'CN_EXTRACT_MASKED_OBJECT_USER', code: 0xf0 },
    logType: { name: 'MGMT_KEY_DETAILS_LOG', code: 1 },
    details: { kind: 'keys', secret: 262152, public: 0 },
  },
  {
    opcode: { name: 'CN_CREATE_USER', code: 0x3 },
    logType: { name: 'MGMT_USER_DETAILS_LOG', code: 2 },
    details: {
      kind: 'user',
      user: { name: 'alice', type: user },
      target: { name: 'bobby', type: officer, id: 4 },
    },
  },
];

/** Events of one HSM, numbered from 0x20 so that truncating a number changes it. */
function eventsOf(form: EventForm): readonly string[] {
  return Array.from({ length: 180 }, (_, index) => {
    const command = commands[index % commands.length]!;
    return eventText(
      {
        ...command,
        usecs: 1_773_285_127_140_812n + BigInt(index) * 1_000_003n,
        version: '2',
        sequence: 0x20 + index,
        rebootCounter: 0x107,
        commandType: { name: 'CN_MGMT_CMD', code: 0 },
        userId: 3,
        sessionHandle: 0x1004001,
        response: { code: 0, verdict: 'return', text: 'SUCCESS' },
      },
      form,
    );
  });
}

const damagedRow = 30;

/** The distinct findings that the undamaged log does not have. */
function findingCodes(texts: readonly string[]): string {
  const log = AuditLog.of(texts.map((text) => `${text}\n\n`).join(''));
  const codes = checkLog(log, { partial: true })
    .filter(({ severity }) => severity !== 'information')
    .map(({ code }) => code);
  return [...new Set(codes)].join(' ');
}

/** Expected codes in the order of `damages`; `-` means no finding. */
type Expected = Readonly<Partial<Record<string, string>>>;

const cut = 'cut-event';
const alwaysCut = `${cut}, ${cut}, ${cut}, ${cut}, ${cut}, ${cut}`;
/** A truncated number or name is still a valid one. */
const anyValue = `${cut}, -, ${cut}, ${cut}, ${cut}, ${cut}`;
/** Firmware-specific and not indexed: its absence shows only in the line count. */
const optional = `${cut}, -, ${cut}, added-line, ${cut}, ${cut}`;
/** Comes after every line whose absence is noticed. */
const last = `-, -, -, added-line, ${cut}, ${cut}`;
/** Like `last`, for an indexed line. */
const lastKnown = `-, -, -, ${cut}, ${cut}, ${cut}`;

const common: Expected = {
  Time: `${cut}, time-mismatch, ${cut}, ${cut}, ${cut}, ${cut}`,
  'Sequence No': alwaysCut,
  'Reboot counter': `${cut}, reboot-decrease sequence-gap, ${cut}, ${cut}, ${cut}, ${cut}`,
  'Command Type(hex)': alwaysCut,
  Opcode: alwaysCut,
  'Session Handle': anyValue,
  Response: alwaysCut,
  'Log type': alwaysCut,
  'User Name': anyValue,
  'User Type': alwaysCut,
};

const generations: readonly (readonly [string, EventForm, Expected])[] = [
  [
    'classic',
    classicForm,
    { ...common, 'Priv/Secret Key Handle': anyValue, 'Public Key Handle': lastKnown },
  ],
  [
    'newer',
    newerForm,
    {
      ...common,
      'Version No': optional,
      'User id': optional,
      'Public Key Handle': anyValue,
      'Priv/Secret Key Handle': lastKnown,
      'Target User Name': optional,
      'Target User Type': optional,
      'Target User id': last,
    },
  ],
];

describe('the check of a damaged event', () => {
  for (const [generation, form, expected] of generations) {
    it(`reports cut, truncated, joined, mislabelled, repeated or missing lines in a ${generation} log @slow`, () => {
      const whole = eventsOf(form);
      assert.equal(findingCodes(whole), '');
      const labels = new Set<string>();
      for (let row = damagedRow; row < damagedRow + commands.length; row++) {
        const lines = (whole[row] ?? '').split('\n');
        lines.forEach((line, at) => {
          const label = line.slice(0, line.indexOf(':')).trim();
          labels.add(label);
          const expectedCodes = (expected[label] ?? '').split(', ');
          Object.entries(damages).forEach(([damage, change], index) => {
            // The last line has nothing to be joined to.
            if (damage === 'joined' && at === lines.length - 1) return;
            const codes = findingCodes(whole.with(row, change(lines, at).join('\n')));
            assert.equal(
              codes,
              (expectedCodes[index] ?? '').replace(/^-$/, ''),
              `${line}: ${damage}`,
            );
          });
        });
      }
      assert.deepEqual([...labels].sort(), Object.keys(expected).sort());
    });
  }

  it('reports a line from other firmware as added if no other event of the HSM has it', () => {
    const lines = ['Version No : 2', 'User id : 7', 'Mechanism : 4', 'Mfa enabled : yes'];
    const classic = eventsOf(classicForm).slice(0, 12);
    const newer = eventsOf(newerForm);
    for (const line of lines) {
      for (const row of [3, 4, 5, 11]) {
        assert.equal(
          findingCodes(classic.with(row, `${classic[row]}\n${line}`)),
          'added-line',
          line,
        );
      }
      assert.equal(findingCodes(classic.map((text) => `${text}\n${line}`)), '', line);
    }
    for (const line of lines.slice(2)) {
      for (const row of [3, 4, 5]) {
        assert.equal(findingCodes(newer.with(row, `${newer[row]}\n${line}`)), 'added-line', line);
      }
    }
  });

  it('accepts a line that newer firmware prints for only one command of a log type', () => {
    const texts = scriptedTexts([
      '0 a 1.1 GENERATE_KEY 6 | Version No : 1.0 | Mechanism : 4224',
      ...[1, 2, 3, 4].map((second) => `${second} a 1.1 MODIFY_OBJECT 6 | Version No : 1.0`),
    ]);
    assert.doesNotMatch(findingCodes([...texts.values()]), /added-line/);
  });

  it('accepts the creation of the appliance user without a sender, but no other cut of a user event', () => {
    const creation = (opcode: string, dropped: RegExp): string =>
      eventsOf(newerForm)[2]!.replace('CN_CREATE_USER (0x3)', opcode).replace(dropped, '');
    const isCut = (text: string): boolean =>
      findingCodes(eventsOf(newerForm).slice(0, 4).with(2, text)).includes(cut);
    const appliance = 'CN_CREATE_APPLIANCE_USER (0xfc)';
    const sender = /^User (?:Name|Type).*\n/gm;
    assert.equal(isCut(creation(appliance, sender)), false);
    assert.equal(isCut(creation('CN_CREATE_USER (0x3)', sender)), true);
    for (const dropped of [
      /^User Name.*\n/m,
      /^User Type.*\n/m,
      /^(?:User Name|User Type|Target User Type).*\n/gm,
      /\nUser Name[^]*/,
    ])
      assert.equal(isCut(creation(appliance, dropped)), true, String(dropped));
  });

  it('accepts a change of firmware at a restart', () => {
    const before = eventsOf(classicForm)
      .slice(0, 3)
      .map((text) => text.replace('0x107', '0x106'));
    assert.equal(findingCodes([...before, ...eventsOf(newerForm).slice(3)]), '');
  });
});
