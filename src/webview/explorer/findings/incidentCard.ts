import type {
  ShownIncident,
  ShownStep,
} from '../../../answers/explorerModel/findings/shownFindings';
import { button, element } from '../../rendering';
import { shape } from '../icon';
import { renderWords } from '../wording';
import { disclosure, sentence, type Drawing } from './drawing';

/** An incident: one line, which expands to its story. */
export function incidentCard(
  drawing: Drawing,
  incident: ShownIncident,
  isExpanded: boolean,
): HTMLElement {
  const { id, level, levelName, headline, reason, when } = incident;
  const tone = level === 'critical' || level === 'high' ? level : 'medium';
  const title = [
    element('span', { class: 'level' }, shape(tone), levelName),
    element(
      'span',
      { class: 'headline' },
      headline,
      ...(reason === undefined ? [] : [' ', element('span', { class: 'reason' }, reason)]),
    ),
    element('span', { class: 'when' }, when),
  ];
  const options = { class: `incident ${tone}`, isExpanded, heading: 'h3' } as const;
  return disclosure(drawing, id, options, title, () => story(drawing, incident));
}

function story(drawing: Drawing, incident: ShownIncident): readonly Node[] {
  const { steps, remarks, explanations } = incident;
  const explained = explanations.map(({ label, words }) =>
    element(
      'div',
      {},
      element('dt', {}, label),
      element('dd', {}, ...renderWords(words, drawing.links)),
    ),
  );
  const attributes = { class: 'steps', 'aria-label': drawing.words.steps };
  return [
    element('ol', attributes, ...steps.map((step) => stepItem(drawing, step))),
    ...remarks.map((remark) => element('p', { class: 'remark' }, remark)),
    element('dl', { class: 'explanations' }, ...explained),
    actions(drawing, incident),
  ];
}

function stepItem(drawing: Drawing, step: ShownStep): HTMLElement {
  const { time, day, fullTime, words, isInferred, isMain, hsms } = step;
  const names = hsms.map(({ name, title }) => element('span', { title }, name));
  return element(
    'li',
    isMain ? { class: 'isMain' } : {},
    ...(day === '' ? [] : [element('span', { class: 'stepDay' }, day)]),
    element('time', { title: fullTime }, time),
    element('span', { class: 'thread' }),
    sentence(drawing, words, isInferred),
    element('span', { class: 'stepHsms' }, ...names),
  );
}

function actions(drawing: Drawing, incident: ShownIncident): HTMLElement {
  const { words, links } = drawing;
  const { id, headline, search, reason, size, steps } = incident;
  const action = (label: string, run: () => void, look: string): HTMLElement =>
    button(label, run, { class: `action ${look}`, 'aria-description': headline });
  const isDotted = steps.some((step) => step.words.some(({ look }) => look === 'inferred'));
  const legend = [' · ', element('span', { class: 'inferred' }, words.inferredHelp)];
  return element(
    'div',
    { class: 'actions' },
    search === undefined ? '' : action(words.showEvents, () => links.follow(search), 'primary'),
    reason === undefined ? action(words.review, () => drawing.review(id), 'secondary') : '',
    element('span', { class: 'size', title: id }, size, ...(isDotted ? legend : [])),
  );
}
