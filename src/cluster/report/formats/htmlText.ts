import { printable } from '../../../log/text/printable';
import type { IncidentChart } from '../../findings/wording/incidentChart';
import { type Inline, inlinesOf, type DocText } from '../document/document';
import { formatCitations } from './citedEvents';

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
};

/** A word joiner keeps the line from breaking after it. */
const unbrokenDash = '&#8211;&#8288;';

/**
 * Escapes text for HTML content or attributes. The result is ASCII, which survives the `>` of Windows
 * PowerShell.
 */
export function escapeHtml(text: string): string {
  return text.replace(
    /[&<>"'\P{ASCII}]/gu,
    (mark) => entities[mark] ?? `&#${mark.codePointAt(0) ?? 0};`,
  );
}

/** Escapes untrusted text and makes control characters visible. */
export function html(text: DocText): string {
  return inlinesOf(text).map(renderInline).join('');
}

function renderInline(inline: Inline): string {
  if (typeof inline === 'string') return escapeHtml(printable(inline, Infinity));
  if (inline.kind === 'evidence')
    return formatCitations(
      inline.numbers,
      (number) => `<a href="#e${number}">E${number}</a>`,
      unbrokenDash,
    );
  const text = renderInline(inline.text);
  switch (inline.kind) {
    case 'strong':
      return `<b>${text}</b>`;
    case 'level':
      return `<span class="level ${inline.level}">${text}</span>`;
    case 'link':
      return `<a href="#${inline.target}">${text}</a>`;
    case 'spark':
      return renderSparkHtml(inline.counts, inline.text);
    default:
      return `<span class="${inline.kind}">${text}</span>`;
  }
}

const sparkHeight = 20;

/** Columns, each as high as its share of the highest. Any count above zero is visible, and so is any mark. */
export function renderSparkHtml(
  counts: readonly number[],
  label: string,
  marked: IncidentChart['marked'] = [],
): string {
  const most = Math.max(1, ...counts);
  const heightOf = (count: number): number => Math.ceil((sparkHeight * count) / most);
  const outline = counts.map((count) => `V${sparkHeight - heightOf(count)}h1`).join('');
  const own = marked.map(
    ({ bar, count }) => `M${bar} ${sparkHeight}v-${Math.max(2, heightOf(count))}h1V${sparkHeight}z`,
  );
  const mark = own.length === 0 ? '' : `<path class="marked" d="${own.join('')}"/>`;
  return `<svg class="spark" role="img" aria-label="${html(label)}" viewBox="0 0 ${counts.length} ${sparkHeight}" preserveAspectRatio="none"><path d="M0 ${sparkHeight}${outline}V${sparkHeight}z"/>${mark}</svg>`;
}
