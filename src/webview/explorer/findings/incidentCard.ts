import type {
  ShownChart,
  ShownIncident,
  ShownStep,
} from '../../../answers/explorerModel/findings/shownFindings';
import { button, element } from '../../rendering';
import { shape } from '../icon';
import { renderParagraph } from '../wording';
import { barChart } from './barChart';
import { disclosure, sentence, type Drawing } from './drawing';

/** An incident: one line, which expands to its story. */
export function incidentCard(
  drawing: Drawing,
  incident: ShownIncident,
  isExpanded: boolean,
): HTMLElement {
  const { id, level, levelName, headline, reason, reopened, when } = incident;
  const tone = level === 'informational' ? 'low' : level;
  const title = [
    element('span', { class: 'level' }, shape(tone), levelName),
    element(
      'span',
      { class: 'headline' },
      headline,
      ...(reason === undefined ? [] : [' ', element('span', { class: 'reason' }, reason)]),
      reopened ? element('span', { class: 'reopened' }, reopened) : '',
    ),
    element('span', { class: 'when' }, when),
  ];
  const options = { class: `incident ${tone}`, isExpanded, heading: 'h3' } as const;
  return disclosure(drawing, id, options, title, () => story(drawing, incident));
}

function story(drawing: Drawing, incident: ShownIncident): readonly Node[] {
  const { steps, chart, remarks, explanations } = incident;
  const explained = explanations.flatMap(({ label, words }) => [
    element('dt', {}, label),
    element('dd', {}, ...renderParagraph(words, drawing.links)),
  ]);
  const attributes = { class: 'steps', 'aria-label': drawing.words.steps };
  // The buttons are shown last, but the keyboard reaches them before the many links.
  return [
    actions(drawing, incident),
    element('ol', attributes, ...steps.map((step) => stepItem(drawing, step))),
    ...(chart === undefined ? [] : [figure(chart)]),
    ...remarks.map((remark) => element('p', { class: 'remark' }, remark)),
    element('dl', { class: 'explanations' }, ...explained),
  ];
}

function stepItem(drawing: Drawing, step: ShownStep): HTMLElement {
  const { time, day, fullTime, words, isInferred, why } = step;
  const reason = element('span', { class: 'why' }, ' ', ...renderParagraph(why, drawing.links));
  return element(
    'li',
    {},
    ...(day === '' ? [] : [element('span', { class: 'stepDay' }, day)]),
    element('time', { title: fullTime }, time),
    sentence(drawing, words, isInferred),
    ...(why.length === 0 ? [] : [reason]),
  );
}

function figure({ title, scale, bars, marked, ends, text }: ShownChart): HTMLElement {
  const axis = [ends[0], scale, ends[1]].map((label) => element('span', {}, label));
  return element(
    'figure',
    {},
    element('figcaption', {}, title),
    barChart(bars, text, 4, marked),
    element('div', { class: 'ends', 'aria-hidden': 'true' }, ...axis),
  );
}

function actions(drawing: Drawing, incident: ShownIncident): HTMLElement {
  const { words, links } = drawing;
  const { id, headline, events, reason, isOfVerdict, steps } = incident;
  const action = (label: string, run: () => void, look = 'secondary'): HTMLElement =>
    button(label, run, { class: `action ${look}`, 'aria-description': headline });
  const review = (): void => drawing.send({ type: 'review', incidents: [id] });
  const ask = (type: 'normal' | 'copyLink') => (): void => drawing.send({ type, incident: id });
  const isDotted = steps.some((step) => step.words.some(({ look }) => look === 'inferred'));
  return element(
    'div',
    { class: 'actions' },
    events === undefined ? '' : action(events.label, () => links.follow(events.search), 'primary'),
    isOfVerdict ? action(reason === undefined ? words.review : words.reopen, review) : '',
    incident.canBeNormal === true ? action(words.normal, ask('normal')) : '',
    isOfVerdict ? action(words.copyLink, ask('copyLink')) : '',
    isDotted ? element('span', { class: 'inferred' }, words.inferredHelp) : '',
  );
}
