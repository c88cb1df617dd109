import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../log/collections/slices';
import {
  inventoryAtEnd,
  buildInventory,
  mayBePersistent,
} from '../../findings/activity/inventory/inventory';
import { buildNamedState } from '../../record/names/namedState';
import { lastMomentWithHsmUsecs } from '../../record/tables/presence';
import { countLogins, coveredStartUsecs } from '../periodFacts';
import { type ReportRequest, shortHash } from '../report';
import { buildAcceptedSections, buildChangesSection, buildRoutineSection } from './activity';
import type { ReportDocument, DocSection } from './document';
import { EvidenceList } from './documentFacts';
import { folderTitle, buildFrontPage } from './frontPage';
import { buildHistoryAppendix } from './history';
import { buildIncidentsSection } from './incidents';
import { buildKeysSection, buildUsersSection } from './inventory';
import { buildControlsAppendix, buildNotTestedSection } from './rules';
import { buildSourcesAppendix } from './sources';
import { Calendar, column } from './wording';

/** The first page, then what a reviewer reads, then what an auditor looks up. */
export function* buildReportDocument(request: ReportRequest): Steps<ReportDocument> {
  const { verdict, subject, version, rulesHash } = request;
  const { facts } = verdict;
  const beginUsecs = coveredStartUsecs(facts);
  const [atEnd, at] = [
    yield* inventoryAtEnd(facts),
    lastMomentWithHsmUsecs(facts.record.hsms, facts.endUsecs),
  ];
  const all =
    at === atEnd.at ? atEnd : yield* buildInventory(facts, buildNamedState(facts.record, at));
  // Where HSMs cannot be told apart, each one's copy of a user looks like another user.
  const users = [...new Map(all.users.map((user) => [user.name, user])).values()];
  const state = { ...all, hsms: atEnd.hsms, users, keys: all.keys.filter(mayBePersistent) };
  const access = yield* countLogins(verdict);
  const [calendar, evidence] = [new Calendar(beginUsecs, facts.endUsecs), new EvidenceList()];
  const input = { ...request, facts, beginUsecs, state, access, calendar, evidence };
  const sections = [
    buildIncidentsSection(input),
    buildRoutineSection(input),
    buildChangesSection(input),
    ...buildAcceptedSections(input),
    buildUsersSection(input),
    buildKeysSection(input),
    buildNotTestedSection(input),
  ];
  yield;
  const appendices: readonly DocSection[] = [
    buildHistoryAppendix(input),
    buildControlsAppendix(input),
    buildSourcesAppendix(input),
    {
      id: 'evidence',
      title: l10n.t('Appendix D: Evidence'),
      aside: l10n.t('The cited events, as the HSMs logged them'),
      blocks: evidence.refs.length > 0 ? [] : [{ kind: 'paragraph', text: l10n.t('None.') }],
    },
  ];
  return {
    title: folderTitle(subject) ?? l10n.t('AWS CloudHSM audit report'),
    cluster: subject.cluster,
    period: calendar.days(beginUsecs, facts.endUsecs, true),
    footer: l10n.t(
      'CloudHSM Log Explorer {0} · Rules {1} · All times are UTC',
      version,
      shortHash(rulesHash),
    ),
    front: buildFrontPage(input),
    sections: [...sections, buildContents(appendices)],
    appendices,
    evidence: evidence.refs,
  };
}

function buildContents(appendices: readonly DocSection[]): DocSection {
  const rows = appendices.map(({ id = 'evidence', title, aside = '' }) => [
    { kind: 'link', target: id, text: title } as const,
    aside,
  ]);
  const columns = [column('', 'short'), column('')];
  return { title: l10n.t('Appendices'), blocks: [{ kind: 'table', columns, rows }] };
}
