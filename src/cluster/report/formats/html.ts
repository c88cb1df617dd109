import { printableLines } from '../../../log/text/printable';
import {
  type DocBlock,
  type DocColumn,
  type FrontPage,
  type ReportDocument,
  type DocSection,
  type StoryBlock,
  segmentKinds,
  type DocTable,
  type TimelineBlock,
} from '../document/document';
import type { EvidenceEvent, ReportWriter } from '../report';
import { formatEventSource } from './citedEvents';
import { escapeHtml, html, renderSparkHtml } from './htmlText';
import { renderPageMargins, stylesheet } from './stylesheet';

/** Writes a self-contained, printable page without scripts. */
export function createHtmlWriter(report: ReportDocument): ReportWriter {
  return {
    evidence: report.evidence,
    head: () => renderHead(report),
    event: renderEvent,
    tail: () => '</div>\n</section>\n</main>\n</body>\n</html>\n',
  };
}

function* renderHead(report: ReportDocument): Generator<string, void, undefined> {
  const { title, cluster, front, sections, appendices } = report;
  yield `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width">
<meta name="generator" content="cloudhsm-logs">
<title>${html(cluster === undefined ? title : `${title}: ${cluster}`)}</title>
<style>
${stylesheet}${renderPageMargins(report)}</style>
</head>
<body>
<main>
${renderFront(title, front)}`;
  for (const section of sections) yield `${openSection(section)}</section>\n`;
  for (const section of appendices) {
    yield openSection(section, ' class="appendix"');
    yield section === appendices.at(-1) ? '<div class="events">\n' : '</section>\n';
  }
}

function renderFront(
  title: string,
  { scope, verdict, sections, attestation, blanks }: FrontPage,
): string {
  const terms = scope.map(
    ([term, text]) => `<div><dt>${html(term)}</dt><dd>${html(text)}</dd></div>`,
  );
  return `<div class="front">
<h1>${html(title)}</h1>
<dl class="scope">${terms.join('')}</dl>
<div class="verdict">
${verdict.map((text) => `<p>${html(text)}</p>\n`).join('')}</div>
${sections.map((section) => `${openSection(section)}</section>\n`).join('')}<p class="attestation">${html(attestation)}</p>
<div class="sign">${blanks.map((blank) => `<span>${html(blank)}</span>`).join('')}</div>
</div>
`;
}

function openSection({ id, title, aside = '', blocks }: DocSection, attributes = ''): string {
  const top = `<header><h2>${html(title)}</h2><p>${html(aside)}</p></header>`;
  const anchor = id === undefined ? '' : ` id="${id}"`;
  return `<section${anchor}${attributes}>\n${top}\n${blocks.map(renderBlock).join('')}`;
}

function renderBlock(block: DocBlock): string {
  switch (block.kind) {
    case 'paragraph':
      return `<p>${html(block.text)}</p>\n`;
    case 'note':
      return `<p class="note">${html(block.text)}</p>\n`;
    case 'heading':
      return `<h3>${html(block.text)}</h3>\n`;
    case 'table':
      return renderTable(block);
    case 'story':
      return renderStory(block);
    case 'timeline':
      return renderTimeline(block);
  }
}

function classOf(column: DocColumn | undefined): string {
  return column?.form === undefined ? '' : ` class="${column.form}"`;
}

function renderTable({ columns, rows }: DocTable): string {
  const titles = columns.map(({ title }) => html(title));
  return renderGrid(
    'table',
    columns,
    titles,
    rows.map((row) => row.map(html)),
  );
}

/** @param titles and `rows` are HTML */
function renderGrid(
  kind: string,
  columns: readonly DocColumn[],
  titles: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  const cells = titles.map((title, at) => `<th scope="col"${classOf(columns[at])}>${title}</th>`);
  const top = titles.join('') === '' ? '' : `<thead><tr>${cells.join('')}</tr></thead>\n`;
  const lines = rows.map(
    (row) =>
      `<tr>${row.map((cell, at) => `<td${classOf(columns[at])}>${cell}</td>`).join('')}</tr>\n`,
  );
  return `<div class="${kind}"><table>\n${top}<tbody>\n${lines.join('')}</tbody>\n</table></div>\n`;
}

function renderStory(story: StoryBlock): string {
  const { number, headline, facts, steps, remarks, explanations, chart } = story;
  const notes = remarks.map((remark) => `<p class="note">${html(remark)}</p>\n`);
  const terms = explanations.map(
    ({ label, text }) => `<dt>${html(label)}</dt><dd>${html(text)}</dd>`,
  );
  return `<article>
<h3><span class="rank">${number}</span> ${html(headline)}</h3>
<p class="facts">${facts.map((fact) => `<span>${html(fact)}</span>`).join(' ')}</p>
${renderTable(steps)}${notes.join('')}<div class="frame"><dl>${terms.join('')}</dl>${chart === undefined ? '' : renderChart(chart)}</div>
</article>
`;
}

function renderChart(chart: NonNullable<StoryBlock['chart']>): string {
  const { title, bars, marked, text, scale, ends } = chart;
  const axis = ends.toSpliced(1, 0, scale).map((label) => `<span>${html(label)}</span>`);
  return `<figure><figcaption>${html(title)}</figcaption>${renderSparkHtml(bars, text, marked)}<div class="scale">${axis.join(' ')}</div></figure>`;
}

function percent(share: number): string {
  return `${(100 * share).toFixed(1)}%`;
}

/** A label this near to an end of the scale would cover the date there. */
const markMargin = 0.3;

function renderTimeline({ table, bars, ends, mark, legend }: TimelineBlock): string {
  const line = mark === undefined ? '' : `<i class="mark" style="left:${percent(mark.at)}"></i>`;
  const rows = table.rows.map((row, at) => {
    // The set drops segments that round to the same position, because there may be thousands of gaps.
    const segments = new Set(
      bars[at]?.map(
        ({ kind, from, to }) =>
          `<i class="${kind}" style="left:${percent(from)};width:${percent(to - from)}"></i>`,
      ),
    );
    const cells = row.map(html);
    return cells.with(
      1,
      `<div class="bar" role="img" title="${cells[1] ?? ''}">${[...segments].join('')}${line}</div>`,
    );
  });
  const hasLabel = mark !== undefined && Math.abs(mark.at - 0.5) <= 0.5 - markMargin;
  const label = hasLabel
    ? `<span class="label" style="left:${percent(mark.at)}">${html(mark.text)}</span>`
    : '';
  const scale = `<div class="scale"><span>${html(ends[0])}</span>${label}<span>${html(ends[1])}</span></div>`;
  const titles = table.columns.map(({ title }) => html(title)).with(1, scale);
  const keys = segmentKinds
    .filter((kind) => bars.some((bar) => bar.some((segment) => segment.kind === kind)))
    .map((kind) => `<span><i class="${kind}"></i>${html(legend[kind])}</span>`);
  if (mark !== undefined && !hasLabel)
    keys.push(`<span><i class="mark"></i>${html(mark.text)}</span>`);
  return `${renderGrid('bars', table.columns, titles, rows)}<p class="legend">${keys.join(' ')}</p>\n`;
}

function renderEvent(event: EvidenceEvent): string {
  const title = `<b>E${event.event}</b> ${html(formatEventSource(event))}`;
  const text = escapeHtml(printableLines(event.text).trimEnd());
  return `<div id="e${event.event}"><p>${title}</p>\n<pre>${text}</pre></div>\n`;
}
