/** The sections that follow the incidents. */
import type {
  Listed,
  ShownChange,
  ShownRoutine,
  ShownUntested,
  ShownVerdict,
} from '../../../answers/explorerModel/findings/shownFindings';
import { button, element, fillPlaceholders } from '../../rendering';
import { renderWords } from '../wording';
import { barChart } from './barChart';
import { disclosure, lengthLinks, sentence, type Drawing } from './drawing';

export function quietSections(drawing: Drawing, verdict: ShownVerdict): readonly HTMLElement[] {
  const { words } = drawing;
  const { changes, excepted, routine, notTested } = verdict;
  const section = (
    name: 'changes' | 'excepted' | 'routine' | 'notTested',
    content: () => readonly Node[],
  ): readonly HTMLElement[] => {
    const list = verdict[name];
    if (list.items.length === 0) return [];
    const heading = element('h2', {}, words[name], ' ', element('small', {}, list.total));
    const links = name === 'notTested' ? [] : lengthLinks(drawing, name, list);
    const attributes = { class: name, 'data-key': name, 'aria-label': words[name] };
    return [element('section', attributes, heading, element('div', {}, ...content(), ...links))];
  };
  return [
    ...section('changes', () => [changeList(drawing, changes)]),
    ...section('excepted', () => [changeList(drawing, excepted)]),
    ...section('routine', () => [
      routineTable(drawing, routine),
      element('p', { class: 'help' }, words.routineHelp),
    ]),
    ...section('notTested', () => [untestedList(notTested.items)]),
    ...lookedFor(drawing, verdict),
    assumed(drawing, verdict),
  ];
}

function changeList(drawing: Drawing, { items }: Listed<ShownChange>): HTMLElement {
  const item = ({ day, fullTime, search, words, isInferred }: ShownChange): HTMLElement => {
    const title = `${drawing.words.showEvents}: ${fullTime}`;
    const date =
      search === undefined
        ? element('span', { class: 'date' }, day)
        : button(day, () => drawing.links.follow(search), { class: 'date', title });
    return element('li', {}, date, sentence(drawing, words, isInferred));
  };
  return element('ul', { class: 'changeList' }, ...items.map(item));
}

function routineTable({ words, links }: Drawing, { items }: Listed<ShownRoutine>): HTMLElement {
  const titles = [words.who, words.what, words.howOften, words.when, words.perDay];
  const row = (one: ShownRoutine): HTMLElement =>
    element(
      'tr',
      {},
      element('th', { scope: 'row' }, ...renderWords(one.who, links)),
      element('td', {}, one.what),
      element('td', {}, one.howOften),
      element('td', { class: 'quiet' }, one.when),
      element('td', { title: one.perDayText }, barChart(one.perDay, one.perDayText, 12)),
    );
  const head = titles.map((title) => element('th', { scope: 'col' }, title));
  return element(
    'table',
    { 'aria-label': words.routine },
    element('thead', {}, element('tr', {}, ...head)),
    element('tbody', {}, ...items.map(row)),
  );
}

function untestedList(items: readonly ShownUntested[]): HTMLElement {
  const item = ({ titles, reason, isWarning }: ShownUntested): HTMLElement =>
    element(
      'div',
      {},
      ...titles.map((title) => element('dt', {}, title)),
      element('dd', { class: isWarning ? 'isWarning' : 'quiet' }, reason),
    );
  return element('dl', { class: 'untested' }, ...items.map(item));
}

/** Lists the rules that found nothing. Expanded by default if no incident is open. */
function lookedFor(drawing: Drawing, { lookedFor: rules, allClear }: ShownVerdict): HTMLElement[] {
  if (rules.items.length === 0) return [];
  const { words } = drawing;
  const title = [
    element('strong', { class: 'level' }, words.lookedFor),
    element('span', {}, fillPlaceholders(words.notFound, rules.total)),
  ];
  const options = {
    class: 'lookedFor',
    isExpanded: allClear !== undefined,
    heading: 'h2',
  } as const;
  const list = () => [element('ul', {}, ...rules.items.map((rule) => element('li', {}, rule)))];
  return [disclosure(drawing, 'lookedFor', options, title, list)];
}

function assumed(drawing: Drawing, verdict: ShownVerdict): HTMLElement {
  const title = [
    element('strong', { class: 'level' }, drawing.words.assumed),
    element('span', {}, verdict.assumptions),
  ];
  const options = { class: 'assumed', isExpanded: false, heading: 'h2' } as const;
  return disclosure(drawing, 'assumed', options, title, () => [untestedList(verdict.assumed)]);
}
