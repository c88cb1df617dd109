/** The sections that follow the incidents. */
import type {
  TruncatedList,
  ChangeView,
  RoutineView,
  UntestedView,
  VerdictView,
} from '../../../answers/explorerModel/findings/findingsViewModel';
import { button, element } from '../../rendering';
import { renderRichText } from '../richText';
import { renderBarChart } from './barChart';
import {
  renderDisclosure,
  renderLengthLinks,
  renderSentence,
  type RenderContext,
} from './renderContext';

export function renderSections(
  context: RenderContext,
  verdict: VerdictView,
): readonly HTMLElement[] {
  const { strings } = context;
  const { changes, excepted, routine, notTested } = verdict;
  const section = (
    name: 'changes' | 'excepted' | 'routine' | 'notTested',
    content: () => readonly Node[],
  ): readonly HTMLElement[] => {
    const list = verdict[name];
    if (list.items.length === 0) return [];
    const heading = element('h2', {}, strings[name], ' ', element('small', {}, list.total));
    const links = name === 'notTested' ? [] : renderLengthLinks(context, name, list);
    const attributes = { class: name, 'data-key': name, 'aria-label': strings[name] };
    return [element('section', attributes, heading, element('div', {}, ...content(), ...links))];
  };
  return [
    ...section('changes', () => [changeList(context, changes)]),
    ...section('excepted', () => [changeList(context, excepted)]),
    ...section('routine', () => [
      routineTable(context, routine),
      element('p', { class: 'help' }, strings.routineHelp),
    ]),
    ...section('notTested', () => [untestedList(notTested.items)]),
    ...renderLookedFor(context, verdict),
    renderAssumptions(context, verdict),
  ];
}

function changeList(context: RenderContext, { items }: TruncatedList<ChangeView>): HTMLElement {
  const item = ({ day, fullTime, search, content, isInferred }: ChangeView): HTMLElement => {
    const title = `${context.strings.showEvents}: ${fullTime}`;
    const date =
      search === undefined
        ? element('span', { class: 'date' }, day)
        : button(day, () => context.links.follow(search), { class: 'date', title });
    return element('li', {}, date, renderSentence(context, content, isInferred));
  };
  return element('ul', { class: 'changeList' }, ...items.map(item));
}

function routineTable(
  { strings, links }: RenderContext,
  { items }: TruncatedList<RoutineView>,
): HTMLElement {
  const titles = [strings.who, strings.what, strings.howOften, strings.when, strings.perDay];
  const row = (one: RoutineView): HTMLElement =>
    element(
      'tr',
      {},
      element('th', { scope: 'row' }, ...renderRichText(one.who, links)),
      element('td', {}, one.what),
      element('td', {}, one.howOften),
      element('td', { class: 'quiet' }, one.when),
      element(
        'td',
        { title: one.perDayText },
        one.perDay.length === 0 ? '–' : renderBarChart(one.perDay, one.perDayText, 12),
      ),
    );
  const head = titles.map((title) => element('th', { scope: 'col' }, title));
  return element(
    'table',
    { 'aria-label': strings.routine },
    element('thead', {}, element('tr', {}, ...head)),
    element('tbody', {}, ...items.map(row)),
  );
}

function untestedList(items: readonly UntestedView[]): HTMLElement {
  const item = ({ titles, reason, isWarning }: UntestedView): HTMLElement =>
    element(
      'div',
      {},
      ...titles.map((title) => element('dt', {}, title)),
      element('dd', { class: isWarning ? 'isWarning' : 'quiet' }, reason),
    );
  return element('dl', { class: 'untested' }, ...items.map(item));
}

/** Lists the rules that found nothing. Expanded by default if no incident is open. */
function renderLookedFor(
  context: RenderContext,
  { lookedFor: rules, allClear }: VerdictView,
): HTMLElement[] {
  if (rules.items.length === 0) return [];
  const { strings } = context;
  const title = [
    element('strong', { class: 'level' }, strings.lookedFor),
    element('span', {}, rules.total),
  ];
  const options = {
    class: 'lookedFor',
    isExpanded: allClear !== undefined,
    heading: 'h2',
  } as const;
  const list = () => [element('ul', {}, ...rules.items.map((rule) => element('li', {}, rule)))];
  return [renderDisclosure(context, 'lookedFor', options, title, list)];
}

function renderAssumptions(context: RenderContext, verdict: VerdictView): HTMLElement {
  const title = [
    element('strong', { class: 'level' }, context.strings.assumed),
    element('span', {}, verdict.assumptions),
  ];
  const options = { class: 'assumed', isExpanded: false, heading: 'h2' } as const;
  return renderDisclosure(context, 'assumed', options, title, () => [
    untestedList(verdict.assumed),
  ]);
}
