/** A shipper may keep a line under several names, such as `msg` and `rawmsg`. */
import { findClientMessage } from '../reference/messages';
import { hasClientMark } from './looksLikeClientLog';

/** How a search engine marks what it has found, and colours whose escape character a shipper has spelt out or dropped. */
const markup = /@\/?kibana-highlighted-field@|<\/?em>|(?:#033|\\033|\\x1b|\^\[)?\[\d[\d;]{0,32}m/g;
/** The priority with which a raw syslog message begins. */
const syslogStart = /^<\d{1,3}>/;
/** The value of `error.type` or `exception.type`. */
const className = /^[\w$]+(?:\.[\w$]+)+$|^\w+(?:Exception|Error)$/;
/** In a record with more members, only equal lines are copies, so that time stays linear. */
const maxCompared = 16;

/** Finds the lines of a record that another of its members or CSV cells has too. Equal lines within one are no copies. */
export function findCopiedLines<Lines extends readonly { readonly text: string }[]>(
  members: readonly Lines[],
): ReadonlySet<Lines[number]> {
  const keys = members.map((lines) => lines.map(({ text }) => text.replace(markup, '').trim()));
  const isLesser = keys.map(() => false);
  if (keys.length <= maxCompared) {
    for (const [at, own] of keys.entries()) {
      const others = keys.filter((other, index) => other !== own && !isLesser[index]).flat();
      const better = findBetterLine(own, others);
      isLesser[at] = better !== undefined;
      if (better !== undefined) own[0] = better;
    }
  }
  const copies = new Set<Lines[number]>();
  /** How often each line is in the members so far. */
  const kept = new Map<string, number>();
  for (const at of [...keys.keys()].sort((a, b) => Number(isLesser[a]) - Number(isLesser[b]))) {
    const counts = new Map<string, number>();
    for (const [index, line] of (members[at] ?? []).entries()) {
      const key = keys[at]?.[index] ?? '';
      const count = (counts.get(key) ?? 0) + 1;
      counts.set(key, count);
      if (count <= (kept.get(key) ?? 0)) copies.add(line);
      else kept.set(key, count);
    }
  }
  return copies;
}

function explainsError(text: string): boolean {
  return !className.test(text) && (hasClientMark(text) || findClientMessage(text) !== undefined);
}

/** A line of another member that says all that the first line of this one does, though not in the same text. */
function findBetterLine(
  [first = '', second]: readonly string[],
  others: readonly string[],
): string | undefined {
  if (syslogStart.test(first)) return others.find((other) => first.endsWith(` ${other}`));
  if (second === undefined && className.test(first))
    return others.find((other) => other.includes(first)) ?? others.find(explainsError);
  // The same line with its header, or an exception's message with its class.
  return others.find((other) => other.endsWith(` ${first}`) && !syslogStart.test(other));
}
