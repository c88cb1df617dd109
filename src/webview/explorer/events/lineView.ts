import {
  type EventLineView,
  type TableLine,
  type Overview,
  toPlainText,
  type RichText,
} from '../../../answers/explorerModel/viewModel';
import { element } from '../../rendering';
import { svgIcon, levelIcon } from '../icon';
import { actionButton, renderRichText, type LinkHost } from '../richText';

export interface LineState {
  /** Its index in the table. */
  readonly line: number;
  readonly isActive: boolean;
  readonly isSelected: boolean;
  readonly columns: Overview['columns'];
}

export function lineId(line: number): string {
  return `line-${line}`;
}

/** Identifies a row among those on screen. A fold keeps its key while it grows, opens and closes. */
export function rowKey(line: TableLine): string | undefined {
  if (line.kind !== 'event') return line.kind === 'gap' ? line.id : undefined;
  return line.fold === 'inner' ? `inner ${line.id}` : (line.firstId ?? line.id);
}

/** Renders a line as a row, or a placeholder while it loads. */
export function renderTableLine(
  line: TableLine | undefined,
  { line: number, isActive, isSelected, columns }: LineState,
  host: LinkHost,
): HTMLElement {
  const row = element('div', { role: 'row', id: lineId(number), 'aria-rowindex': `${number + 2}` });
  switch (line?.kind) {
    case undefined:
      row.className = 'row waiting';
      break;
    case 'day':
    case 'divider':
      row.className = `row ${line.kind}`;
      row.append(
        element('span', { role: 'rowheader' }, ...renderRichText(line.content, host, false)),
      );
      break;
    case 'note':
      row.className = 'row note';
      row.setAttribute('aria-label', line.label);
      row.append(
        ...['', line.time, '', toPlainText(line.content)].map((text) =>
          element('span', { role: 'gridcell', title: text }, text),
        ),
      );
      break;
    case 'gap':
      row.className = 'row gap';
      row.append(
        element('span', { role: 'gridcell' }, ...renderRichText(line.content, host, false)),
        element(
          'span',
          { role: 'gridcell' },
          ...line.actions.map((action) => {
            const link = actionButton(action, host);
            link.tabIndex = -1;
            return link;
          }),
        ),
      );
      row.setAttribute('aria-label', toPlainText(line.content));
      break;
    case 'event':
      row.className = `row event${line.isFailed ? ' isFailed' : ''} ${line.fold}`;
      row.classList.toggle('isInGap', line.missing !== undefined);
      row.setAttribute('aria-label', line.label);
      row.setAttribute('aria-level', line.fold === 'inner' ? '2' : '1');
      if (line.fold === 'open' || line.fold === 'closed') {
        row.setAttribute('aria-expanded', String(line.fold === 'open'));
      }
      row.append(
        ...eventCells(line, host),
        ...columns.map(({ width }, at) =>
          renderExtraCell('gridcell', line.cells?.[at] ?? '', width),
        ),
      );
  }
  row.classList.toggle('selected', isSelected);
  row.classList.toggle('active', isActive);
  row.setAttribute('aria-selected', String(isSelected));
  return row;
}

/**
 * A cell in an extra column from the settings.
 * @param width in characters
 */
export function renderExtraCell(role: string, text: string, width: number): HTMLElement {
  const cell = element('span', { role, class: 'added', title: text }, text);
  cell.style.width = `min(${width}ch, ${width / 2}vw)`;
  return cell;
}

function eventCells(
  {
    fold,
    isFailed,
    time,
    fullTime,
    who,
    what,
    opcodes = [],
    repeated,
    hsms,
    missing = [],
    incident,
  }: EventLineView,
  host: LinkHost,
): readonly HTMLElement[] {
  const cell = (name: string, title: string, ...children: readonly (Node | string)[]) =>
    element('span', { role: 'gridcell', class: name, ...(title && { title }) }, ...children);
  const mark =
    fold === 'closed' || fold === 'open' ? [svgIcon('right')] : isFailed ? [svgIcon('failed')] : [];
  const flag =
    incident === undefined
      ? []
      : [element('span', { class: 'flag', title: incident.title }, levelIcon(incident.level))];
  const times =
    repeated === undefined
      ? []
      : [
          element('span', { class: 'times' }, repeated.times),
          element('span', { class: 'quiet' }, repeated.content),
        ];
  return [
    cell('mark', '', ...mark),
    cell('time', fullTime, time, ...flag),
    cell('who', toPlainText(who), ...renderRichText(who, host, false)),
    cell(
      'what',
      [toPlainText(what), ...opcodes].join('\n'),
      ...sentenceSpans(what, host),
      ...times,
    ),
    cell(
      'hsms',
      [...hsms, ...missing].map(({ title }) => title).join('\n'),
      ...hsms.map(({ name }) => element('i', {}, name)),
      ...missing.map(({ name }) => element('s', {}, name)),
    ),
  ];
}

/** A failure's reason has a span of its own, which keeps its width. */
function sentenceSpans(what: RichText, host: LinkHost): readonly HTMLElement[] {
  const span = (name: string, content: RichText): HTMLElement =>
    element('span', { class: name }, ...renderRichText(content, host, false));
  const at = what.findIndex(({ isReason }) => isReason === true);
  if (at < 0) return [span('', what)];
  return [
    span('', what.slice(0, at)),
    span('reason', what.slice(at, at + 1)),
    span('consequence', what.slice(at + 1)),
  ];
}
