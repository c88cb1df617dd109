/** Describes a log's format without its content, for a bug report. */
import * as l10n from '@vscode/l10n';
import { getOrAdd, groupBy } from '../../log/collections/maps';
import type { RecordFacts } from '../../cluster/findings/activity/recordFacts';
import { formatHeldCount } from '../../cluster/findings/detect/assumptions/assumptions';
import { sampleCommands } from '../../cluster/findings/detect/assumptions/measures';
import { defaultRules } from '../../cluster/findings/rules/rule';
import { distinct, eachInSteps, isMajority } from '../../cluster/series';
import { logOf, rowOf } from '../../cluster/record/recordLog';
import { type AuditField, fieldOf, type LogEvent } from '../../log/syntax/auditEvent';
import { outcomeOf } from '../../log/event/outcome';
import { commandTypeByName } from '../../log/reference/commandTypes';
import { logTypeByName } from '../../log/reference/logTypes';
import { opcodeByName, opcodes } from '../../log/reference/opcodes';
import { responseByCode, responseByText } from '../../log/reference/responses';
import { userTypeByName } from '../../log/reference/userTypes';
import type { Steps } from '../../log/collections/slices';
import type { ShapeFacts } from '../../log/scan/shape';
import { fieldLabels } from '../../log/syntax/labels';
import { formatInteger } from '../../log/text/quantities';
import type { LogSet } from '../logSet/logSet';
import { auditLogs } from './audit';

/** The most shapes that are listed. A damaged log has many. */
const maxShapes = 200;

const lookups = [opcodeByName, commandTypeByName, logTypeByName, userTypeByName];

/** The words that an unknown label may show. Any other could be a name. */
const firmwareWords: ReadonlySet<string> = new Set(
  [...fieldLabels.map(({ text }) => text), ...opcodes.map(({ name }) => name)].flatMap((text) =>
    text.toLowerCase().split(/[^a-z]+/),
  ),
);

/** Lists the layouts of events, with no name, handle, id or time. `version` is the product's. */
export function* describeShapes(set: LogSet, version: string): Steps<string> {
  const { assumptions, facts: known } = yield* auditLogs(set, defaultRules.rules);
  const names = new Set<string | undefined>();
  const examples: { readonly event: LogEvent; count: number }[] = [];
  for (const { log } of set.logs) {
    const byFacts = new Map<ShapeFacts | undefined, (typeof examples)[number]>();
    yield* eachInSteps(log.length, (row) => {
      const facts = log.table.facts(row);
      names.add(log.table.user(row)).add(log.table.targetUser(row));
      const example = getOrAdd(byFacts, facts, () => ({ event: log.eventAlone(row), count: 0 }));
      if (example.count === 0) examples.push(example);
      example.count++;
    });
  }
  const users = distinct(names).map((name) => name.toLowerCase());
  const usual = findLoginLabels(set, known);
  const counts = new Map<string, number>();
  for (const { event, count } of examples) {
    const shape = describeFields(event, users, usual).join('\n  ');
    counts.set(shape, (counts.get(shape) ?? 0) + count);
  }
  const shapes = [...counts].sort(([, one], [, other]) => other - one);
  const more = shapes.length - maxShapes;
  const blocks = [
    `cloudhsm-logs ${version}`,
    assumptions.map((one) => `${one.id}: ${one.result}, ${formatHeldCount(one)}`).join('\n'),
    ...shapes
      .slice(0, maxShapes)
      .map(([shape, count]) => `${l10n.t('Events: {0}', formatInteger(count))}\n  ${shape}`),
    ...(more > 0 ? [l10n.t('Further shapes: {0}', formatInteger(more))] : []),
  ];
  return `${blocks.join('\n\n')}\n`;
}

/** The labels that most successful logins have. The firmware wrote them: a user's text is not that common. */
function findLoginLabels({ logs }: LogSet, facts: RecordFacts): ReadonlySet<string> {
  const logins = sampleCommands(facts, 'login').map((event) =>
    logs[logOf(event)]?.log.eventAlone(rowOf(event)),
  );
  const all = logins.flatMap((login) => distinct(login?.fields.map(({ label }) => label) ?? []));
  const groups = [...groupBy(all, (label) => label).values()];
  return new Set(
    groups.filter(({ length }) => length > 2 && isMajority(length, logins.length)).flat(),
  );
}

function describeFields(
  event: LogEvent,
  users: readonly string[],
  usual: ReadonlySet<string>,
): readonly string[] {
  /** Words of the firmware are shown, unless they could be or contain someone's name. */
  const redact = (text: string, form: RegExp): string =>
    form.test(text) && !users.some((user) => user !== '' && text.toLowerCase().includes(user))
      ? text
      : '<text>';
  const label = ({ id, label: text }: Pick<AuditField, 'label'> & { id: string }): string =>
    id === 'unknown'
      ? redact(text, /^[A-Za-z][A-Za-z /()_]{0,40}$/).replace(/(?<![<a-z])[a-z]+/gi, (word) =>
          usual.has(text) || firmwareWords.has(word.toLowerCase()) ? word : '<word>',
        )
      : text;
  if (event.kind === 'certificate')
    return event.fields.map((field) => `${label(field)}: <${kindOf(field.value)}>`);
  const isUnreadable = outcomeOf(event) === 'unknown';
  const valueOf = (field: AuditField): string => {
    if (field.form === 'time') return field.usecs === undefined ? '<time>' : '<time, usecs>';
    if (field.form === 'named') {
      const name = lookups.some((byName) => byName(field.name))
        ? field.name
        : redact(field.name, /^[A-Z][A-Z0-9]*_\w+$/);
      const code = /\((?:0x[\da-f]{1,4}|\d{1,4})\)$/i.exec(field.value)?.[0];
      return distinct([name, name === '<text>' ? undefined : code]).join(' ');
    }
    if (field.form !== 'response') return `<${kindOf(field.value)}>`;
    const { code, text } = field;
    if (isUnreadable) return `<${kindOf(field.value)}: the result cannot be read>`;
    const known = (code === undefined ? undefined : responseByCode(code)) ?? responseByText(text);
    const number = code !== undefined && code < 1000n ? String(code) : '<number>';
    return `${number} ${known?.name ?? redact(text, /^RET_[A-Z_]+$/)}`;
  };
  return [
    ...event.fields.map((field) => `${label(field)}: ${valueOf(field)}`),
    ...(fieldOf(event, 'response') ? [] : ['<no Response line: the result cannot be read>']),
    ...event.unparsed.slice(0, 1).map(() => '<text without a label>'),
  ];
}

function kindOf(value: string): string {
  if (value === '') return 'empty';
  if (/^\d+$/.test(value)) return 'decimal';
  if (/^0x[\da-f]+$/i.test(value)) return 'hexadecimal';
  return /^(?=.*\d)[\da-f]+$/i.test(value) ? 'hexadecimal without 0x' : 'text';
}
