import * as l10n from '@vscode/l10n';
import type { Node } from 'jsonc-parser';
import { quoted } from '../../../log/text/printable';
import { formatUtc, formatUtcDay } from '../../../log/time/moments';
import { dayUsecs, msToUsecs, secondUsecs, type UsecsRange } from '../../../log/time/units';
import {
  bundledRules,
  bundledThresholds,
  reviewCountNames,
  levels,
  type Exception,
  type Review,
  type Rule,
  type RuleSet,
  type Thresholds,
} from './rule';
import { RuleReader } from './ruleReader';
import { queriedTables, tableSchemas } from './tableSchemas';
import { parseAmount, type ColumnKind, type Condition } from './values';

const ruleMembers = [
  'id',
  'level',
  'title',
  'description',
  'falsepositives',
  'advice',
  'references',
  'table',
  'where',
  'raise',
] as const;

/** The level that disables a rule. */
const off = 'off';

/**
 * Parses a rules file. Its rules are added to the bundled ones, replacing any with the same id.
 * @throws RulesError if the file is invalid
 */
export function readRules(text: string): RuleSet {
  const reader = new RuleReader(text);
  const root = reader.members(reader.root(), [
    '$schema',
    'rules',
    'levels',
    'thresholds',
    'exceptions',
    'reviews',
  ]);
  const rules = new Map(bundledRules.map((rule) => [rule.id, rule]));
  const own = new Set<string>();
  for (const node of reader.items(root.get('rules'))) {
    const rule = readRule(reader, node);
    if (own.has(rule.id)) reader.fail(node, l10n.t('two rules have the id {0}', quoted(rule.id)));
    own.add(rule.id);
    rules.set(rule.id, rule);
  }
  const ids = [...rules.keys()];
  // Parsed before the levels, so that exceptions to a disabled rule stay valid.
  const exceptions = reader
    .items(root.get('exceptions'))
    .map((node) => readException(reader, node, ids, rules));
  for (const [id, node] of reader.members(root.get('levels'), ids)) {
    const rule = rules.get(id);
    const level = reader.oneOf(node, [...levels, off]);
    if (level === off || rule === undefined) rules.delete(id);
    else rules.set(id, { ...rule, level, raise: undefined, isLevelSet: true });
  }
  const reviews = reader.items(root.get('reviews')).map((node) => readReview(reader, node));
  const thresholds = readThresholds(reader, root.get('thresholds'));
  return { rules: [...rules.values()], exceptions, reviews, thresholds };
}

function readThresholds(reader: RuleReader, node: Node | undefined): Partial<Thresholds> {
  const thresholds: Partial<Record<keyof Thresholds, number>> = {};
  for (const [key, value] of reader.members(node, Object.keys(bundledThresholds))) {
    const name = key as keyof Thresholds;
    const kind = typeof bundledThresholds[name].default === 'string' ? 'length' : 'number';
    const number = parseAmount(readValue(reader, value, kind) as string | number);
    if (kind === 'number' && number < 1) reader.fail(value, l10n.t('expected 1 or more'));
    if (kind === 'number' && !name.endsWith('Factor')) reader.count(value);
    thresholds[name] = number;
  }
  return thresholds;
}

function readReview(reader: RuleReader, node: Node): Review {
  const members = reader.members(
    node,
    ['incident', 'cluster', 'findings', 'through', 'covers', 'reason', 'by', 'date'],
    ['incident', 'reason'],
  );
  const [findings, through, by, date] = ['findings', 'through', 'by', 'date'].map((name) =>
    members.get(name),
  );
  const reasonNode = members.get('reason') ?? node;
  const reason = reader.string(reasonNode);
  if (reason.trim() === '') reader.fail(reasonNode, l10n.t('a review needs a reason'));
  if (findings === undefined && through === undefined) {
    const sentence = l10n.t(
      'a review needs "findings", the number of findings that the incident has, so that a new one reopens it',
    );
    reader.fail(node, sentence);
  }
  const time = through && readTimeRange(reader, through);
  const covers = members.get('covers');
  const counts = covers && [...reader.members(covers, reviewCountNames)];
  return {
    incident: reader.string(members.get('incident')),
    reason,
    ...(members.has('cluster') && { cluster: reader.strings(members.get('cluster')) }),
    by: by && reader.string(by),
    ...(date && { date: formatUtcDay(readTimeRange(reader, date).from) }),
    findings: findings && reader.count(findings),
    // A time includes its whole second, because that is how times are printed.
    through: time && Math.max(time.to, time.from + secondUsecs),
    ...(counts && {
      covers: Object.fromEntries(counts.map(([name, count]) => [name, reader.count(count)])),
    }),
  };
}

function readRule(reader: RuleReader, node: Node): Rule {
  const members = reader.members(node, ruleMembers, ['id', 'level', 'title', 'table', 'where']);
  const member = (name: (typeof ruleMembers)[number]): Node => members.get(name) ?? node;
  const id = reader.string(member('id'));
  if (!/^[a-z0-9]+(?:-[a-z0-9]+)*$/.test(id)) {
    const sentence = l10n.t(
      'an id must use lowercase letters, digits and single hyphens, as in own-rule',
    );
    reader.fail(member('id'), sentence);
  }
  const table = reader.oneOf(member('table'), queriedTables);
  const raise = members.get('raise');
  const raised = raise && reader.members(raise, ['level', 'where'], ['level', 'where']);
  return {
    id,
    level: reader.oneOf(member('level'), levels),
    title: reader.string(member('title')),
    description: reader.string(members.get('description')),
    falsepositives: reader.strings(members.get('falsepositives')),
    ...(members.has('advice') && { advice: reader.string(members.get('advice')) }),
    references: reader.strings(members.get('references')),
    table,
    where: readWhere(reader, member('where'), table),
    ...(raised && {
      raise: {
        level: reader.oneOf(raised.get('level') ?? node, levels),
        where: readWhere(reader, raised.get('where'), table),
      },
    }),
  };
}

function readException(
  reader: RuleReader,
  node: Node,
  ids: readonly string[],
  rules: ReadonlyMap<string, Rule>,
): Exception {
  const members = reader.members(
    node,
    ['rule', 'where', 'reason', 'since', 'until'],
    ['rule', 'reason', 'until'],
  );
  const rule = reader.oneOf(members.get('rule') ?? node, ids);
  const reasonNode = members.get('reason') ?? node;
  const reason = reader.string(reasonNode);
  if (reason.trim() === '') reader.fail(reasonNode, l10n.t('an exception needs a reason'));
  const since = members.get('since');
  return {
    rule,
    where: readWhere(reader, members.get('where'), rules.get(rule)?.table ?? 'actions'),
    reason,
    until: readTimeRange(reader, members.get('until') ?? node).to,
    ...(since !== undefined && { since: readTimeRange(reader, since).from }),
  };
}

const datePattern = /^\d{4}-\d\d-\d\d$/;
const timePattern = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)$/;

/** Parses a UTC date, or a time with its zone, to a range in Unix µs. A date spans the whole day. */
function readTimeRange(reader: RuleReader, node: Node): UsecsRange {
  const text = reader.string(node);
  const from =
    datePattern.test(text) || timePattern.test(text)
      ? msToUsecs(Date.parse(text.replace(' ', 'T')))
      : NaN;
  const date = text.slice(0, 10);
  // `Date` takes 30 February for a day in March.
  if (Number.isNaN(from) || !formatUtc(msToUsecs(Date.parse(date))).startsWith(date)) {
    const sentence = l10n.t(
      '{0} is not a valid time: use YYYY-MM-DD, or a time with its zone, as in YYYY-MM-DDT18:00Z',
      quoted(text),
    );
    reader.fail(node, sentence);
  }
  return { from, to: datePattern.test(text) ? from + dayUsecs : from };
}

function readWhere(reader: RuleReader, node: Node | undefined, table: string): Rule['where'] {
  const columns = tableSchemas[table]?.columns ?? {};
  const where: Record<string, Condition> = {};
  for (const [name, value] of reader.members(node, Object.keys(columns))) {
    where[name] = readCondition(reader, value, columns[name]?.[0] ?? 'user');
  }
  return where;
}

const comparisons: Partial<Record<ColumnKind, readonly string[]>> = {
  number: ['not', 'atLeast', 'lessThan'],
  length: ['atLeast', 'lessThan'],
  age: ['atLeast', 'lessThan'],
  times: ['atLeast', 'lessThan', 'within'],
};

function readCondition(reader: RuleReader, node: Node, kind: ColumnKind): Condition {
  // No key has exactly a given age, so the rule would never match and never say why.
  if (kind === 'age' && node.type !== 'object')
    reader.fail(node, l10n.t('expected a comparison such as {0}', '{ "atLeast": "90d" }'));
  if (node.type === 'array') {
    if (node.children?.length === 0) reader.fail(node, l10n.t('expected at least one value'));
    return reader.items(node).map((item) => readValue(reader, item, kind) as string | number);
  }
  if (node.type !== 'object') return readValue(reader, node, kind);
  const names = comparisons[kind] ?? ['not'];
  const condition: Record<string, Condition> = {};
  for (const [name, value] of reader.members(node, names)) {
    if (name === 'not' && value.type === 'array')
      condition.not = readCondition(reader, value, kind);
    else condition[name] = readValue(reader, value, name === 'within' ? 'length' : kind);
  }
  return condition;
}

function readValue(reader: RuleReader, node: Node, kind: ColumnKind): string | number | boolean {
  const value: unknown = node.value;
  switch (kind) {
    case 'flag':
      if (typeof value === 'boolean') return value;
      return reader.fail(node, l10n.t('expected true or false'));
    case 'length':
    case 'age':
      if (typeof value === 'string' && !Number.isNaN(parseAmount(value))) return value;
      return reader.fail(node, l10n.t('expected a duration such as "10m" or "90d"'));
    case 'number':
    case 'times':
      if (typeof value === 'number') return value;
      return reader.fail(node, l10n.t('expected a number'));
    case 'key':
    case 'opcode':
      return Number.isSafeInteger(value) ? String(value) : reader.string(node);
    default:
      return reader.string(node);
  }
}
