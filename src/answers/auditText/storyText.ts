import * as l10n from '@vscode/l10n';
import { TimeFormatter } from '../explorerModel/timeFormatter';
import { type RichText, type TableLine, toPlainText } from '../explorerModel/viewModel';
import type { EventHistory } from '../explorerModel/eventHistory';
import type { HistoryLine } from '../explorerModel/historyLines';
import { formatInteger } from '../../log/text/quantities';
import { padToWidth, textWidth } from '../../log/text/textWidth';
import { shortId } from './shortId';
import { noBreak, type TextStyle } from './textStyle';

/** A longer name shifts its own line only. */
const widestName = 20;
/** The columns that a sentence keeps on a narrow terminal. */
const narrowestText = 30;

export function storyClock(isLocal: boolean): TimeFormatter {
  const zone = isLocal ? Intl.DateTimeFormat().resolvedOptions().timeZone : undefined;
  // Pretend that it is 1970, so that every date is printed with its year.
  return new TimeFormatter({ nowMs: () => 0, locale: 'en-GB', zone });
}

/** The paragraphs of a story. Every line has its date, so that grep can pick any of them. */
export function renderStory(history: EventHistory, style: TextStyle): readonly string[] {
  const { about, lines } = history;
  const names = lines.map(({ line }) => senderOf(line));
  const width = names.reduce(
    (most, name) => Math.max(most, Math.min(textWidth(name), widestName)),
    0,
  );
  const dateOf = (time: number): string => style.clock(time).slice(0, 19).replace('T', ' ');
  const texts = lines.map((one, at) => {
    const { timeUsecs, line, incident } = one;
    const date = line.kind === 'event' && line.time === '' ? '-' : dateOf(timeUsecs);
    const head = `${date.padEnd(19)}  ${padToWidth(names[at] ?? '', width)}  `;
    const level = incident && `[${incident.level}${noBreak}${shortId(incident.id, history)}]`;
    const text =
      sentenceOf(one, dateOf, style) + (level ? `  ${style.styled('magenta', level)}` : '');
    const indent = Math.min(23 + width, Math.max(2, (style.width ?? 0) - narrowestText));
    return `${style.wrap(text, head, indent)}\n`;
  });
  const hasInferred =
    names.some((name) => name.endsWith('*')) ||
    about.flat().some(({ look }) => look === 'inferred');
  const markLegend = hasInferred ? [l10n.t('* marks a user who is inferred from the login.')] : [];
  const legend = [
    style.isLocal ? l10n.t('Times are local.') : l10n.t('Times are UTC.'),
    markLegend,
    about.length > 0 ? l10n.t('--all lists every event.') : [],
    lines.some(({ incident }) => incident)
      ? l10n.t('“cloudhsm-logs audit --incident ID” opens an incident.')
      : [],
  ];
  const head = about.map(
    (richText) => `${style.wrap(style.styled('bold', toMarkedText(richText)))}\n`,
  );
  const notes = lines.length === 0 ? markLegend : legend.flat();
  const foot = notes.length === 0 ? '' : `${style.wrap(notes.join(' '))}\n`;
  return [head.join(''), texts.join(''), foot].filter((text) => text !== '');
}

function senderOf(line: TableLine): string {
  if (line.kind !== 'event') return '';
  return toMarkedText(line.who) || '-';
}

/** Plain text, with an asterisk after each inferred name. */
function toMarkedText(richText: RichText): string {
  return richText.map(({ text, look }) => (look === 'inferred' ? `${text}*` : text)).join('');
}

function sentenceOf(
  { line, recurs }: HistoryLine,
  dateOf: (usecs: number) => string,
  style: TextStyle,
): string {
  if (line.kind !== 'event') return style.styled('dim', toPlainText(line.content));
  const { what, repeated, isFailed } = line;
  const often = recurs
    ? l10n.t(
        '{0}× until {1}',
        formatInteger(recurs.rounds),
        dateOf(recurs.untilUsecs).replace(' ', noBreak),
      )
    : repeated && `${repeated.times} ${repeated.content}`.trimEnd();
  const text = toPlainText(what) + (often === undefined ? '' : ` · ${often}`);
  return isFailed ? style.styled('red', text) : text;
}
