import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../log/slices';
import { inventoryAtEnd, inventoryOf, isLasting } from '../../names/inventory';
import { namedStateAt } from '../../names/namedState';
import { lastMomentWithHsm } from '../../record/tables/presence';
import { accessOf, beginOf } from '../periodFacts';
import { type ReportRequest, shortHash } from '../report';
import { acceptedSections, changesSection, routineSection } from './activity';
import type { ReportDocument, Section } from './document';
import { Evidence } from './documentFacts';
import { folderTitle, frontPage } from './frontPage';
import { historyAppendix } from './history';
import { incidentsSection } from './incidents';
import { keysSection, usersSection } from './inventory';
import { controlsAppendix, notTestedSection } from './rules';
import { sourcesAppendix } from './sources';
import { Calendar, column } from './wording';

/** The first page, then what a reviewer reads, then what an auditor looks up. */
export function* reportDocument(request: ReportRequest): Steps<ReportDocument> {
  const { verdict, subject, version, rulesHash } = request;
  const { facts } = verdict;
  const begin = beginOf(facts);
  const [atEnd, at] = [
    yield* inventoryAtEnd(facts),
    lastMomentWithHsm(facts.record.hsms, facts.end),
  ];
  const all = at === atEnd.at ? atEnd : yield* inventoryOf(facts, namedStateAt(facts.record, at));
  // Where HSMs cannot be told apart, each one's copy of a user looks like another user.
  const users = [...new Map(all.users.map((user) => [user.name, user])).values()];
  const state = { ...all, hsms: atEnd.hsms, users, keys: all.keys.filter(isLasting) };
  const access = yield* accessOf(verdict);
  const [calendar, evidence] = [new Calendar(begin, facts.end), new Evidence()];
  const known = { ...request, facts, begin, state, access, calendar, evidence };
  const sections = [
    incidentsSection(known),
    routineSection(known),
    changesSection(known),
    ...acceptedSections(known),
    usersSection(known),
    keysSection(known),
    notTestedSection(known),
  ];
  yield;
  const appendices: readonly Section[] = [
    historyAppendix(known),
    controlsAppendix(known),
    sourcesAppendix(known),
    {
      id: 'evidence',
      title: l10n.t('Appendix D: Evidence'),
      aside: l10n.t('The cited events, as the HSMs logged them'),
      blocks: evidence.places.length > 0 ? [] : [{ kind: 'paragraph', text: l10n.t('None.') }],
    },
  ];
  return {
    title: folderTitle(subject) ?? l10n.t('AWS CloudHSM audit report'),
    cluster: subject.cluster,
    period: calendar.days(begin, facts.end, true),
    footer: l10n.t(
      'CloudHSM Log Explorer {0} · Rules {1} · All times are UTC',
      version,
      shortHash(rulesHash),
    ),
    front: frontPage(known),
    sections: [...sections, contents(appendices)],
    appendices,
    evidence: evidence.places,
  };
}

function contents(appendices: readonly Section[]): Section {
  const rows = appendices.map(({ id = 'evidence', title, aside = '' }) => [
    { kind: 'link', target: id, text: title } as const,
    aside,
  ]);
  const columns = [column('', 'short'), column('')];
  return { title: l10n.t('Appendices'), blocks: [{ kind: 'table', columns, rows }] };
}
