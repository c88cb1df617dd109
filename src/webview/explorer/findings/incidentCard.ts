import type {
  IncidentChartView,
  IncidentView,
  StepView,
} from '../../../answers/explorerModel/findings/findingsViewModel';
import {
  hasDottedName,
  toPlainText,
  toQualifiedText,
} from '../../../answers/explorerModel/viewModel';
import { button, element } from '../../rendering';
import { levelIcon } from '../icon';
import { renderParagraph } from '../richText';
import { joinWithPauses } from '../spokenStatus';
import { renderBarChart } from './barChart';
import { renderDisclosure, renderSentence, type RenderContext } from './renderContext';

/** An incident: one line, which expands to its story. */
export function renderIncidentCard(
  context: RenderContext,
  incident: IncidentView,
  isExpanded: boolean,
): HTMLElement {
  const { id, level, levelName, headline, reason, reopened, endedException, when } = incident;
  const tone = level === 'informational' ? 'low' : level;
  const title = [
    element('span', { class: 'level' }, levelIcon(tone), levelName),
    element(
      'span',
      { class: 'headline' },
      headline,
      ...(reason === undefined ? [] : [' ', element('span', { class: 'reason' }, reason)]),
      ...[reopened, endedException].map((text) =>
        text ? element('span', { class: 'reopened' }, text) : '',
      ),
    ),
    element('span', { class: 'when' }, when),
  ];
  const describeBody = (): string => formatStory(context, incident);
  const options = { class: `incident ${tone}`, isExpanded, heading: 'h3', describeBody } as const;
  return renderDisclosure(context, id, options, title, () => renderBody(context, incident));
}

/** What a card says. Its chart follows the end of the log, which is no news about the incident. */
export function withoutChartValues(incident: IncidentView): object {
  return { ...incident, chart: incident.chart?.title };
}

/** Draws the chart of a card again, and leaves the rest of it in place. */
export function updateChart(card: HTMLElement | undefined, chart: IncidentChartView): void {
  card?.querySelector('figure')?.replaceWith(renderFigure(chart));
}

function renderBody(context: RenderContext, incident: IncidentView): readonly Node[] {
  const { steps, chart, remarks, explanations } = incident;
  const explained = explanations.flatMap(({ label, content }) => [
    element('dt', {}, label),
    element('dd', {}, ...renderParagraph(content, context.links)),
  ]);
  const attributes = { class: 'steps', 'aria-label': context.strings.steps };
  // The buttons are shown last, but the keyboard reaches them before the many links.
  return [
    renderActions(context, incident),
    element('ol', attributes, ...steps.map((step) => renderStep(context, step))),
    ...(chart === undefined ? [] : [renderFigure(chart)]),
    ...remarks.map((remark) => element('p', { class: 'remark' }, remark)),
    element('dl', { class: 'explanations' }, ...explained),
  ];
}

function formatStory({ inferredMark }: RenderContext, incident: IncidentView): string {
  const { steps, chart, remarks, explanations } = incident;
  const told = steps.flatMap(({ day, time, content, isInferred, why }) => {
    const sentence = toQualifiedText(content, inferredMark);
    const mark = isInferred && !hasDottedName(content) ? inferredMark : '';
    return [[day, time, sentence].filter(Boolean).join(', '), mark, toPlainText(why)];
  });
  const explained = explanations.map(({ label, content }) => `${label}: ${toPlainText(content)}`);
  return joinWithPauses([...told, chart?.text ?? '', ...remarks, ...explained]);
}

function renderStep(context: RenderContext, step: StepView): HTMLElement {
  const { time, day, fullTime, content, isInferred, why } = step;
  const reason = element('span', { class: 'why' }, ' ', ...renderParagraph(why, context.links));
  return element(
    'li',
    {},
    ...(day === '' ? [] : [element('span', { class: 'stepDay' }, day)]),
    element('time', { title: fullTime }, time),
    renderSentence(context, content, isInferred),
    ...(why.length === 0 ? [] : [reason]),
  );
}

function renderFigure({ title, scale, bars, marked, ends, text }: IncidentChartView): HTMLElement {
  const axis = [ends[0], scale, ends[1]].map((label) => element('span', {}, label));
  return element(
    'figure',
    {},
    element('figcaption', {}, title),
    renderBarChart(bars, text, 4, marked),
    element('div', { class: 'ends', 'aria-hidden': 'true' }, ...axis),
  );
}

function renderActions(context: RenderContext, incident: IncidentView): HTMLElement {
  const { strings, links } = context;
  const { id, headline, events, reason, isOfVerdict } = incident;
  const action = (label: string, run: () => void, look = 'secondary'): HTMLElement =>
    button(label, run, { class: `action ${look}`, 'aria-description': headline });
  const review = (): void => context.send({ type: 'review', incidents: [id] });
  const ask = (type: 'normal' | 'copyText' | 'copyLink') => (): void =>
    context.send({ type, incident: id });
  return element(
    'div',
    { class: 'actions' },
    events === undefined ? '' : action(events.label, () => links.follow(events.search), 'primary'),
    isOfVerdict ? action(reason === undefined ? strings.review : strings.reopen, review) : '',
    incident.canBeNormal === true ? action(strings.normal, ask('normal')) : '',
    isOfVerdict ? action(strings.copyText, ask('copyText')) : '',
    isOfVerdict ? action(strings.copyLink, ask('copyLink')) : '',
  );
}
