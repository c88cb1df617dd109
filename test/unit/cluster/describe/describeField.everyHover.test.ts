import assert from 'node:assert/strict';
import { describeFieldBriefly } from '../../../../src/cluster/describe/shortMeaning';
import {
  certificateOperations,
  certificateResponses,
} from '../../../../src/log/reference/certificateEvents';
import { commandTypes } from '../../../../src/log/reference/commandTypes';
import type { HoverDescription } from '../../../../src/log/reference/hoverDescription';
import { certificateFieldFacts, fieldFacts } from '../../../../src/log/reference/fields';
import { logTypes } from '../../../../src/log/reference/logTypes';
import { opcodes } from '../../../../src/log/reference/opcodes';
import { responses } from '../../../../src/log/reference/responses';
import { userTypes } from '../../../../src/log/reference/userTypes';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { fieldHovers, phraseText } from '../../../fixtures/hoverText';
import { clockText } from '../../../../generators/sample/eventText';

interface Hover extends HoverDescription {
  readonly text: string;
  readonly field: string;
  readonly hint: string | undefined;
  readonly opcode: string | undefined;
  readonly isFailure: boolean;
}

const failures = responses.filter(({ code }) => code !== 0n);

function cycle<Row>(rows: readonly Row[], at: number): Row {
  return rows[at % rows.length]!;
}

/** An event with every field, whose values all depend on `at`. */
function event(at: number, isFailure: boolean): string {
  const usecs = BigInt(Date.UTC(2026, 2, 11 - at)) * 1000n;
  const time = `${clockText(usecs)}, usecs:${usecs}`;
  const withCode = ({ name, code = 777n }: { name: string; code?: bigint }) => `${name} (${code})`;
  const withHexCode = ({ name, code = 777n }: { name: string; code?: bigint }) =>
    `${name} (0x${code.toString(16)})`;
  const { code = 999n, name } = cycle(failures, at);
  return Object.entries({
    Time: time,
    'Version No': at,
    'Sequence No': `0x${at.toString(16)}`,
    'Reboot counter': `0x${at.toString(16)}`,
    'Command Type(hex)': withHexCode(cycle(commandTypes, at)),
    Opcode: withHexCode(cycle(opcodes, at)),
    'User id': at,
    'Session Handle': `0x${(at * 0x4000).toString(16)}`,
    Response: isFailure ? `${code}:HSM Error: ${name}` : '0:HSM Return: SUCCESS',
    'Log type': withCode(cycle(logTypes, at)),
    'Priv/Secret Key Handle': 1000 + at,
    'Public Key Handle': at % 2 === 0 ? 0 : 2000 + at,
    'Key Handle': at % 3 === 0 ? 0 : 1000 + at,
    'local time': time,
    'host time': time,
    'propagation delay': `usec:${at}`,
    'User Name': `user${at}`,
    'User Type': withCode(cycle(userTypes, at)),
    Mechanism: at,
    ...(at % 2 === 1 && {
      'Target User Name': `target${at}`,
      'Target User Type': withCode(cycle(userTypes, at)),
      'Target User id': at,
    }),
    'Mfa enabled': cycle(['Yes', 'No'], at),
    Operation: cycle(['SHARE (1)', 'UNSHARE (0)'], at),
    'Number of Users': at,
    UserIDs: `3,${at}`,
    [`New ${at}`]: at,
  })
    .map(([label, value]) => `${label}${label === 'Time' ? '' : ' '}: ${value}\n`)
    .join('');
}

function certificateEvent(at: number): string {
  return JSON.stringify({
    object_handle: at === 1 ? null : at + 1,
    op_code: cycle(certificateOperations, at).name,
    response: at < certificateResponses.length ? certificateResponses[at]!.name : 'OK',
    attributes: at % 3 === 2 ? ['Label'] : null,
    timestamp: Date.UTC(2026, 2, 11 - at),
    [`new_${at}`]: at,
  });
}

function hoversIn(text: string, isFailure = false): readonly Hover[] {
  const log = AuditLog.of(text);
  return fieldHovers(log, 0).map(({ field, hover, text }) => ({
    ...hover,
    text,
    field: `${log.event(0).kind} ${field.id}`,
    hint: describeFieldBriefly(field),
    opcode: log.table.opcode(0),
    isFailure,
  }));
}

describe('the hovers of every opcode, type, response and field @slow', () => {
  let hovers: readonly Hover[] = [];
  const hoversOfField = (field: string) => hovers.filter((hover) => hover.field === field);
  before(() => {
    hovers = [
      ...opcodes.flatMap((_, at) => [
        ...hoversIn(event(at, false)),
        ...hoversIn(`${event(at, true)}\n${event(at, false)}`, true),
      ]),
      ...Array.from({ length: 9 }, (_, at) => hoversIn(certificateEvent(at))).flat(),
    ];
  });

  it('cover every field', () => {
    for (const field of [
      ...Object.keys(fieldFacts).map((id) => `audit ${id}`),
      ...Object.keys(certificateFieldFacts).map((id) => `certificate ${id}`),
    ])
      assert.ok(hoversOfField(field).length > 0, field);
  });

  it('begin with the meaning and the value, and end with a link', () => {
    for (const { text } of hovers) {
      assert.match(text, /^\*\*[A-Z][^*]+\*\* · `[^`]+`(?: \(\w+\))?\n[^]*\[.+\]\(.*\)$/);
      assert.doesNotMatch(text, /undefined| {2}| \.|[{}“]/);
    }
  });

  it('mention a failure on the opcode, and give advice only on the response', () => {
    for (const { field, text, isFailure } of hovers.filter((one) =>
      one.field.startsWith('audit'),
    )) {
      if (field === 'audit opcode') assert.equal(/ failed\b.*: /.test(text), isFailure, text);
      const hasAdvice = /Usual cause:.*\n.*What to do:/.test(text);
      assert.equal(hasAdvice, isFailure && field === 'audit response', text);
    }
  });

  it('keep “probably” for an uncertain opcode, and mark opcodes that AWS does not document', () => {
    for (const { text, opcode, paragraphs, isFailure } of hoversOfField('audit opcode')) {
      const { meaning, confidence } = opcodes.find(({ name }) => name === opcode)!;
      assert.equal(/not documented by AWS/i.test(text), confidence !== 'documented', text);
      if (!isFailure)
        assert.equal(
          /probably/i.test(phraseText(paragraphs.flat())),
          /probably/i.test(meaning),
          text,
        );
    }
  });

  it('follow the name of a sender with a verb', () => {
    for (const { text } of hoversOfField('audit opcode'))
      assert.doesNotMatch(
        text,
        /^\*\*user\d+\*\* (?!(?:\(inferred\) |probably )?(?:\w+ed|set|read|sent) )/m,
      );
  });

  it('come with hints that are short enough to be shown whole', () => {
    for (const { hint = '' } of hovers) assert.ok(hint.length <= 72, hint);
  });
});
