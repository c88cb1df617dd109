import { hasHsmId } from '../../syntax/hsmId';
import { lineEnd } from '../../syntax/fieldLine';
import type { Container } from '../container';
import { findOriginInPrefix } from '../fields/recordOrigin';
import { readPrefix } from '../../syntax/linePrefix';
import { findLabelInLine, maxPrefixLength } from './repeatedPrefix';
import { type Remove, Stripper, unwrapWithStripper } from './stripper';

/** An indented certificate event has only its brace on its first line. */
const eventStart = /Time ?: \d\d\/[\d/ :.]{21}, usecs:|\{\s*(?:"(?:object_handle|op_code)"|$)/;

/** The text before an event on its first line, if it names a stream and is not a field or JSON. */
function prefixOf(line: string): string {
  const prefix = line.slice(0, Math.max(0, line.slice(0, maxPrefixLength).search(eventStart)));
  const hasStream = hasHsmId(prefix) || prefix.includes('cluster-');
  return hasStream && findLabelInLine(prefix) === undefined && !/["']$/.test(prefix) ? prefix : '';
}

class NameStripper extends Stripper {
  protected override strip(remove: Remove, ended: boolean): number {
    const { text } = this.window;
    const whole = this.completeLines(ended).length;
    for (let at = 0; at < whole; at = lineEnd(text, at) + 1) {
      const line = text.slice(at, lineEnd(text, at));
      if (!eventStart.test(line)) continue;
      const prefix = prefixOf(line);
      this.origins.push({ ...findOriginInPrefix(prefix), line: this.lineAt(at) });
      remove(at, at + prefix.length);
    }
    return whole;
  }
}

/** Events with a custom prefix that contains their HSM's id, as people write it with `jq`. */
export const namedEvents: Container = {
  name: 'named-events',
  isText: false,
  // Only the first event decides, so no value in a log can trigger this form.
  recognises: ({ text }) => {
    const start = text.lastIndexOf('\n', text.search(eventStart)) + 1;
    const line = text.slice(start, lineEnd(text, start));
    const prefix = prefixOf(line);
    return prefix !== '' && readPrefix(prefix.trimStart(), 0)?.end !== prefix.trimStart().length;
  },
  unwrap: unwrapWithStripper(NameStripper),
};
