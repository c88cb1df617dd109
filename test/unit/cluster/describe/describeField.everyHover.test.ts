import assert from 'node:assert/strict';
import { describeField } from '../../../../src/cluster/describe/describeField';
import { withSender } from '../../../../src/cluster/describe/describeWho';
import { shortMeaning } from '../../../../src/cluster/describe/shortMeaning';
import {
  certificateOperations,
  certificateResponses,
} from '../../../../src/log/reference/certificateEvents';
import { commandTypes } from '../../../../src/log/reference/commandTypes';
import type { Description } from '../../../../src/log/reference/description';
import { certificateFieldFacts, fieldFacts } from '../../../../src/log/reference/fields';
import { logTypes } from '../../../../src/log/reference/logTypes';
import { opcodes } from '../../../../src/log/reference/opcodes';
import { responses } from '../../../../src/log/reference/responses';
import { userTypes } from '../../../../src/log/reference/userTypes';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { Locale } from '../../../../src/log/time/moments';
import { clockText } from '../../../fixtures/sample/eventText';

interface Hover extends Description {
  readonly field: string;
  readonly hint: string | undefined;
  readonly opcode: string | undefined;
  readonly isFailure: boolean;
}

const locale = new Locale(() => Date.UTC(2026, 2, 12), 'en', 'UTC');
const failures = responses.filter(({ code }) => code !== 0n);

function inTurn<Row>(rows: readonly Row[], at: number): Row {
  return rows[at % rows.length]!;
}

/** An event with every field, whose values all depend on `at`. */
function event(at: number, isFailure: boolean): string {
  const usecs = BigInt(Date.UTC(2026, 2, 11 - at)) * 1000n;
  const time = `${clockText(usecs)}, usecs:${usecs}`;
  const named = ({ name, code = 777n }: { name: string; code?: bigint }) => `${name} (${code})`;
  const inHex = ({ name, code = 777n }: { name: string; code?: bigint }) =>
    `${name} (0x${code.toString(16)})`;
  const { code = 999n, name } = inTurn(failures, at);
  return Object.entries({
    Time: time,
    'Version No': at,
    'Sequence No': `0x${at.toString(16)}`,
    'Reboot counter': `0x${at.toString(16)}`,
    'Command Type(hex)': inHex(inTurn(commandTypes, at)),
    Opcode: inHex(inTurn(opcodes, at)),
    'User id': at,
    'Session Handle': `0x${(at * 0x4000).toString(16)}`,
    Response: isFailure ? `${code}:HSM Error: ${name}` : '0:HSM Return: SUCCESS',
    'Log type': named(inTurn(logTypes, at)),
    'Priv/Secret Key Handle': 1000 + at,
    'Public Key Handle': at % 2 === 0 ? 0 : 2000 + at,
    'Key Handle': at % 3 === 0 ? 0 : 1000 + at,
    'local time': time,
    'host time': time,
    'propagation delay': `usec:${at}`,
    'User Name': `user${at}`,
    'User Type': named(inTurn(userTypes, at)),
    Mechanism: at,
    ...(at % 2 === 1 && {
      'Target User Name': `target${at}`,
      'Target User Type': named(inTurn(userTypes, at)),
      'Target User id': at,
    }),
    'Mfa enabled': inTurn(['Yes', 'No'], at),
    Operation: inTurn(['SHARE (1)', 'UNSHARE (0)'], at),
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
    op_code: inTurn(certificateOperations, at).name,
    response: at < certificateResponses.length ? certificateResponses[at]!.name : 'OK',
    attributes: at % 3 === 2 ? ['Label'] : null,
    timestamp: Date.UTC(2026, 2, 11 - at),
    [`new_${at}`]: at,
  });
}

function hoversIn(text: string, isFailure = false): readonly Hover[] {
  const log = AuditLog.of(text);
  const { kind, fields } = log.event(0);
  return fields.map((field) => {
    const own = describeField(field, log.event(0), locale, { log, row: 0 });
    return {
      ...(field.id === 'opcode' ? withSender(own, log, 0) : own),
      field: `${kind} ${field.id}`,
      hint: shortMeaning(field),
      opcode: log.table.opcode(0),
      isFailure,
    };
  });
}

function sentencesOf({ sentences, facts }: Hover): readonly string[] {
  const texts = [...sentences, ...facts.map(([, value]) => value)];
  return texts.flatMap((text) => text.split(/(?<=\.) (?=[A-Z\d])/));
}

describe('the hovers of every opcode, type, response and field @slow', () => {
  let hovers: readonly Hover[] = [];
  const of = (field: string) => hovers.filter((hover) => hover.field === field);
  before(() => {
    hovers = [
      ...opcodes.flatMap((_, at) => [
        ...hoversIn(event(at, false)),
        ...hoversIn(`${event(at, true)}\n${event(at, false)}`, true),
      ]),
      ...Array.from({ length: 9 }, (_, at) => hoversIn(certificateEvent(at))).flat(),
    ];
  });

  it('have no sentence that is the same for all values of a field', () => {
    for (const field of [
      ...Object.keys(fieldFacts).map((id) => `audit ${id}`),
      ...Object.keys(certificateFieldFacts).map((id) => `certificate ${id}`),
    ]) {
      const [first, ...others] = of(field).map(sentencesOf);
      assert.ok(first && others.length > 0, field);
      const everywhere = first.filter((text) => others.every((other) => other.includes(text)));
      assert.deepEqual(everywhere, [], field);
    }
  });

  it('begin with a whole sentence, and have a link', () => {
    for (const { title, sentences, link, citations = [] } of hovers) {
      assert.match(sentences[0] ?? '', /^[A-Z“][^{}]*[.:]$/, title);
      assert.doesNotMatch(sentences.join(' '), /undefined| {2}| \./, title);
      assert.ok(link !== undefined || citations.length > 0, title);
    }
  });

  it('say first that a command failed, then why and what to do', () => {
    const failed = [...of('audit opcode'), ...of('audit response')].filter((one) => one.isFailure);
    for (const { title, field, sentences, facts } of failed) {
      if (field === 'audit opcode') assert.match(sentences[0] ?? '', / failed\b.*: /, title);
      const labels = facts.slice(0, 2).map(([label]) => label);
      assert.deepEqual(labels, ['Usual cause', 'What to do'], title);
    }
  });

  it('give no advice on a success, and keep the doubt about an opcode', () => {
    for (const { title, opcode, sentences, facts, isFailure } of of('audit opcode')) {
      if (isFailure) continue;
      assert.doesNotMatch(facts.join(), /What to do/, title);
      const { meaning = '' } = opcodes.find(({ name }) => name === opcode) ?? {};
      assert.equal(/probably/i.test(sentences[0] ?? ''), /probably/i.test(meaning), title);
    }
  });

  it('come with hints that are short enough to be shown whole', () => {
    for (const { hint = '' } of hovers) assert.ok(hint.length <= 72, hint);
  });
});
