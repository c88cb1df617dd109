import { escapeCopiedMarkdown } from '../../../log/export/markdown';
import { printableLines } from '../../../log/text/printable';
import {
  type DocBlock,
  type Inline,
  inlinesOf,
  type ReportDocument,
  type DocSection,
  type DocTable,
  type DocText,
} from '../document/document';
import type { EvidenceEvent, ReportWriter } from '../report';
import { formatCitations, formatEventSource } from './citedEvents';

export function createMarkdownWriter(report: ReportDocument): ReportWriter {
  const markdown = new Markdown(report);
  return {
    evidence: report.evidence,
    head: () => markdown.head(),
    event: renderEvent,
    tail: () => '',
  };
}

class Markdown {
  constructor(private readonly report: ReportDocument) {}

  *head(): Generator<string, void, undefined> {
    const { title, cluster, footer, front, sections, appendices } = this.report;
    yield `# ${prose(cluster === undefined ? title : `${title}: ${cluster}`)}\n\n`;
    yield `${front.scope.map(([term, text]) => `- ${prose(term)}: ${this.text(text)}\n`).join('')}\n`;
    yield* front.verdict.map((text) => `${this.text(text)}\n\n`);
    // Use bold lines instead of headings, so that a link to a section never leads to its summary here.
    for (const { title: own, aside = '', blocks } of front.sections)
      yield `${`**${prose(own)}.** ${this.text(aside)}`.trimEnd()}\n\n${this.blocks(blocks)}`;
    yield `${prose(front.attestation)}\n\n`;
    yield `${front.blanks.map((blank) => `${prose(blank)}: ${'\\_'.repeat(12)}`).join(' ')}\n\n`;
    yield `${prose(footer)}\n\n`;
    for (const section of [...sections, ...appendices]) yield this.section(section);
  }

  private section({ title, aside = '', blocks }: DocSection): string {
    const about = aside === '' ? '' : `${this.text(aside)}\n\n`;
    return `## ${prose(title)}\n\n${about}${this.blocks(blocks)}`;
  }

  private blocks(blocks: readonly DocBlock[]): string {
    return blocks.map((block) => `${this.block(block)}\n\n`).join('');
  }

  private block(block: DocBlock): string {
    switch (block.kind) {
      case 'paragraph':
      case 'note':
        return this.text(block.text);
      case 'heading':
        return `### ${prose(block.text)}`;
      case 'table':
        return this.table(block);
      case 'timeline':
        return this.table(block.table);
      case 'story':
        return [
          `### ${block.number}. ${prose(block.headline)}`,
          block.facts.map((fact) => this.text(fact)).join(' · '),
          this.table(block.steps),
          ...block.remarks.map(prose),
          ...block.explanations.map(({ label, text }) => `**${prose(label)}:** ${prose(text)}`),
        ].join('\n\n');
    }
  }

  private table({ columns, rows }: DocTable): string {
    const lines = [
      columns.map(({ title }) => prose(title)),
      columns.map(({ form }) => (form === 'number' ? '--:' : '---')),
      ...rows.map((row) => row.map((cell) => this.text(cell))),
    ];
    return lines.map((cells) => `| ${cells.join(' | ')} |`).join('\n');
  }

  private text(text: DocText): string {
    return inlinesOf(text)
      .map((inline) => this.inline(inline))
      .join('');
  }

  private inline(inline: Inline): string {
    if (typeof inline === 'string') return prose(inline);
    if (inline.kind === 'evidence')
      return formatCitations(inline.numbers, (number) => `[E${number}](#e${number})`);
    const text = prose(inline.text);
    if (inline.kind === 'link') {
      const { sections, appendices } = this.report;
      const { title = '' } =
        [...sections, ...appendices].find(({ id }) => id === inline.target) ?? {};
      return `[${text}](#${anchor(title)})`;
    }
    if (inline.kind === 'strong' || inline.kind === 'alarm') return `**${text}**`;
    return inline.kind === 'inferred' ? `*${text}*` : text;
  }
}

/** Escapes prose, except for dots and colons before a space, which start no link or list. */
function prose(text: string): string {
  return escapeCopiedMarkdown(text, Infinity).replace(/(?<!^\d+)\\([.:])(?=\s|$)/g, '$1');
}

/** The anchor that Markdown renderers generate for a heading. */
function anchor(title: string): string {
  return title
    .toLowerCase()
    .replace(/[^\p{L}\p{N} -]/gu, '')
    .replaceAll(' ', '-');
}

function renderEvent(event: EvidenceEvent): string {
  const text = printableLines(event.text).trimEnd();
  const longest = Math.max(2, ...[...text.matchAll(/`+/g)].map(([run]) => run.length));
  const fence = '`'.repeat(longest + 1);
  return `### E${event.event}\n\n${prose(formatEventSource(event))}\n\n${fence}text\n${text}\n${fence}\n\n`;
}
