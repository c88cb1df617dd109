import assert from 'node:assert/strict';
import { defaultColumns } from '../../../src/log/export/decodedColumns';
import { buildDecodedView } from '../../../src/answers/decoded/viewBuilder';
import { indexClientLog } from '../../../src/log/client/indexing/clientIndex';
import { ExplorerModel } from '../../../src/answers/explorerModel/explorerModel';
import { bundledRules } from '../../../src/cluster/findings/rules/rule';
import { formatSearchQuery } from '../../../src/log/cloudwatchSearch/searchQuery';
import { atOnce } from '../../../src/log/collections/slices';
import { AuditLog } from '../../../src/log/table/auditLog';
import { parseTrailEvent } from '../../../src/log/trail/trailEvent';
import { renderTrailText } from '../../../src/log/trail/trailText';
import { SavedSearches } from '../../../src/vscode/explorer/savedSearches';
import { formatHealthCsv } from '../../../src/vscode/health/healthExport';
import { buildTimelineEvents } from '../../../src/vscode/health/timelineEvents';
import { HumanError } from '../../../src/sources/humanError';
import { formatQueryDocument } from '../../../src/sources/insights/queryDocument';
import { renderQueryResult } from '../../../src/sources/insights/resultText';
import { resultCsv, resultNdjson } from '../../../src/sources/insights/tableText';
import { incompleteSearchMessage } from '../../../src/sources/search/searchMessages';
import { auditLog, auditText, loginOf } from '../../extension/auditTexts';
import { clientRecord } from '../../fixtures/clientLines';
import { filterToSearch } from '../../fixtures/filters';
import { pageOf, sessionAlarm, sessionsOf } from '../../fixtures/healthPages';
import { itKeepsTextInert, stringsIn, type Surface } from '../../fixtures/hostileSurfaces';
import { hostileLog, hostileTexts, toOneLine } from '../../fixtures/hostileTexts';
import { queryResult } from '../../fixtures/queryResults';
import { recordLogs, smallCluster } from '../../fixtures/cluster/clusterStory';
import { keyList, userList, verboseKey } from '../../fixtures/listings';
import { explorerWithListings, shownInventory } from '../../fixtures/shownInventory';
import { shownFindings } from '../../fixtures/shownFindings';

/** A result whose names and cells are all of the table. */
const texts = hostileTexts.map(({ text }) => text);
const table = { ...queryResult.table, columns: texts, rows: [texts], pointers: [undefined] };

/** A cell that a spreadsheet would run. */
const formula = /(?:^|,)"?[=+@-](?!\d)/;

/** The lines of a decoded view of one log, without the header. */
function decodedLines(text: string, missing?: string): readonly string[] {
  const log = { log: AuditLog.of(text), name: 'hsm-a', missing };
  const view = atOnce(
    buildDecodedView({ logs: [log], columns: defaultColumns, maxCharacters: 10_000_000 }),
  );
  return view.text.trimEnd().split('\n').slice(1);
}

/** Every string of a value that a person sees: ids are for the extension. */
function visibleStrings(value: unknown): readonly string[] {
  const shown = JSON.stringify(value, (name, member: unknown) => (name === 'id' ? '' : member));
  return stringsIn(JSON.parse(shown));
}

const surfaces: Readonly<Record<string, Surface>> = {
  'the rows, overview and details of the explorer': {
    holds: 'all',
    texts: () => {
      const model = new ExplorerModel({ nowMs: () => Date.UTC(2026, 2, 12), locale: 'en-GB' });
      const logs = [hostileLog, ...texts.map(() => auditLog(loginOf('bob')))].map((text, index) => {
        const log = AuditLog.of(text);
        return { log, table: log.table, name: index === 0 ? 'hsm-a' : (texts[index - 1] ?? '') };
      });
      const clients = texts.map((text) => ({
        log: atOnce(indexClientLog(clientRecord({ message: text }))),
        name: text,
      }));
      atOnce(model.setLogs(logs, false, { clients }));
      atOnce(model.replay());
      atOnce(model.checkRules());
      const lines = model.lines(0, model.overview.lines);
      const details = lines.map((_, line) => model.details(line));
      return [
        ...visibleStrings([model.overview, lines, details]),
        ...model.copy([...lines.keys()]).split(/[\t\n]/),
      ];
    },
  },
  'the Findings view, with a finding for every login': {
    holds: 'all',
    texts: () => {
      const model = new ExplorerModel({ nowMs: () => Date.UTC(2026, 2, 12), locale: 'en-GB' });
      const log = AuditLog.of(hostileLog);
      atOnce(model.setLogs([{ log, table: log.table, name: 'hsm-a' }]));
      atOnce(model.replay());
      const rules = texts.map((text, index) => ({
        ...bundledRules[0]!,
        ...{ id: `own-${index}`, title: text, description: text, advice: text, method: undefined },
        ...({ table: 'logins', where: {}, level: index === 0 ? 'high' : 'low' } as const),
      }));
      const rulesFault = texts.join();
      return [bundledRules, rules, ...rules.map((rule) => [rule])].flatMap((ruleSet) => {
        atOnce(model.checkRules({ rules: ruleSet, exceptions: [] }));
        return visibleStrings(shownFindings(model, { rulesFault }));
      });
    },
  },
  'the saved searches that the explorer suggests': {
    holds: 'some',
    longest: 200,
    texts: () =>
      texts.flatMap((text) =>
        new SavedSearches({ value: { [text]: text }, share: () => Promise.resolve() })
          .suggestions('')
          .flatMap(({ label, detail }) => [label, detail]),
      ),
  },
  'the incidents above the events, in their rows and in their details': {
    holds: 'some',
    texts: () => {
      const response = { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' } as const;
      return texts.flatMap((text) => {
        const refusals = Array.from({ length: 12 }, (_, sequence) =>
          loginOf(toOneLine(text), {
            response,
            sequence,
            usecs: BigInt(1_773_285_127 + sequence) * 1_000_000n,
          }),
        );
        const log = AuditLog.of(auditLog(...refusals));
        const model = new ExplorerModel({ nowMs: () => Date.UTC(2026, 2, 12), locale: 'en-GB' });
        atOnce(model.setLogs([{ log, table: log.table, name: 'hsm-a' }]));
        atOnce(model.replay());
        const { findings } = atOnce(model.checkRules());
        assert.notEqual(findings[0]?.incident, undefined, text);
        return visibleStrings([findings, model.lines(0, 3), model.details(1)]);
      });
    },
  },
  'the Users and Keys views, with lists': {
    holds: 'all',
    texts: () => {
      const log = AuditLog.of(hostileLog);
      const cluster = smallCluster();
      const handle = cluster.connect().logIn('payments_app').makeTokenKey();
      const keys = texts.map((text, at) =>
        verboseKey(handle + at, text, text, { sharedWith: [text], 'key-type': text }),
      );
      const listings = {
        [`${texts.join('').replace(/[/\\]/g, '')}.json`]: keyList(keys, 99),
        'users.json': userList(...texts.map((text) => ({ username: text, role: text }))),
      };
      return [[{ log, name: 'hsm-a' }], recordLogs(cluster.events)].flatMap((logs) => {
        const model = explorerWithListings(logs, listings);
        return (['users', 'keys'] as const).flatMap((kind) => {
          const { shown, lines } = shownInventory(model, kind);
          return visibleStrings([shown, lines]);
        });
      });
    },
  },
  'a view of several logs': {
    holds: 'all',
    texts: () => {
      const view = atOnce(
        buildDecodedView({
          logs: hostileTexts.map(({ text }) => ({
            log: AuditLog.of(auditLog(loginOf('bob'))),
            name: text,
          })),
          columns: defaultColumns,
          maxCharacters: 10_000_000,
        }),
      );
      const lines = view.text.trimEnd().split('\n');
      assert.equal(lines.length, hostileTexts.length + 1, 'a header, and a line an event');
      for (const line of lines) assert.equal(line.split(/ {2,}/).length, 10, line);
      return lines;
    },
  },
  'the note at the top of a filtered view': {
    holds: 'some',
    longest: 1000,
    texts: () =>
      hostileTexts.flatMap(({ text }) => {
        const filter = { users: [text], opcodes: [text] };
        const view = atOnce(
          buildDecodedView({
            logs: [{ log: AuditLog.of(hostileLog), name: 'hsm-a' }],
            search: filterToSearch(filter),
            columns: defaultColumns,
            maxCharacters: 10_000_000,
          }),
        );
        return [...view.text.split('\n').slice(0, 2)];
      }),
  },
  'the text of the health page': {
    holds: 'all',
    texts: () => {
      const page = pageOf(
        hostileTexts.map(({ text }) =>
          sessionsOf(text, [
            [0, 1],
            [1, 10],
          ]),
        ),
        {
          title: hostileTexts.map(({ text }) => text).join(' '),
          alarms: hostileTexts.map(({ text }) => ({ ...sessionAlarm, name: text })),
        },
      );
      return stringsIn(page);
    },
  },
  'the points of the health page as CSV': {
    holds: 'all',
    also: (line) => assert.doesNotMatch(line, formula),
    texts: () =>
      texts.flatMap((text) =>
        formatHealthCsv(pageOf([sessionsOf(text, [[0, 1]])]))
          .trimEnd()
          .split('\r\n'),
      ),
  },
  'the timeline': {
    holds: 'all',
    texts: () =>
      texts.flatMap((text) => {
        const response = { code: 163, verdict: 'error', text: 'x' } as const;
        const event = loginOf('bob', { opcode: { name: toOneLine(text), code: 1 }, response });
        const trailEvent = parseTrailEvent({ eventName: text, eventTime: '2026-03-02T08:41:07Z' });
        const log = AuditLog.of(auditLog(event));
        return stringsIn(buildTimelineEvents([{ stream: text, log }], [trailEvent]).timeline);
      }),
  },
  'the note on stray lines in a decoded view': {
    holds: 'some',
    longest: 200,
    texts: () =>
      texts.flatMap((text) => {
        const lines = decodedLines(`${text}\n\n${auditLog(auditText())}`);
        assert.equal(lines.length, 2, 'a line for what is no event, and one for the event');
        return lines.slice(0, 1);
      }),
  },
  'the note on an incomplete search in a decoded view': {
    holds: 'all',
    longest: 2000,
    texts: () =>
      texts.flatMap((text) => {
        const unread = [{ from: 0, to: 1 }];
        const failure = new HumanError(text);
        const missing = incompleteSearchMessage({ events: [], unread, failure, isCapped: false });
        return decodedLines(auditLog(auditText()), missing);
      }),
  },
  'the description of a search': {
    holds: 'some',
    longest: 500,
    texts: () =>
      texts.map((text) =>
        formatSearchQuery({ filter: filterToSearch({ users: [text] }), text, pattern: text }),
      ),
  },
  'the CloudTrail events': {
    holds: 'all',
    texts: () => {
      const events = texts.map((text) =>
        parseTrailEvent({
          eventName: text,
          eventSource: text,
          eventTime: '2026-03-02T08:41:07Z',
          userAgent: text,
          sourceIPAddress: text,
          errorCode: text,
          errorMessage: text,
          userIdentity: { arn: text, type: text, sessionContext: { sourceIdentity: text } },
          requestParameters: { [text]: text },
        }),
      );
      const lines = renderTrailText(events, texts).text.trimEnd().split('\n');
      assert.equal(lines.length, 1 + 2 * texts.length, 'a header, the notes, the events');
      return lines;
    },
  },
  'the rows of a query': {
    holds: 'all',
    texts: () => {
      const { text, rows } = renderQueryResult({ ...queryResult, table }, 'en');
      assert.equal(rows, 1);
      return text.trimEnd().split('\n');
    },
  },
  'the description of the query in its result': {
    holds: 'all',
    longest: 2100,
    texts: () =>
      texts.flatMap((text) => {
        const query = { ...queryResult.query, logGroups: [text] };
        const unread = [{ range: query.range, reason: text }];
        const result = {
          ...queryResult,
          title: text,
          query,
          table: { ...queryResult.table, unread },
        };
        return renderQueryResult(result, 'en').text.trimEnd().split('\n');
      }),
  },
  'the rows of a query as CSV': {
    holds: 'all',
    also: (line) => assert.doesNotMatch(line, formula),
    texts: () => resultCsv(table).trimEnd().split('\r\n'),
  },
  'the rows of a query as JSON lines': {
    holds: 'all',
    also: (line) => assert.doesNotThrow(() => JSON.parse(line)),
    texts: () => resultNdjson(table).trimEnd().split('\n'),
  },
  'the header of a query document': {
    holds: 'all',
    also: (line) => assert.match(line, /^#|^fields$|^$/),
    texts: () =>
      texts.flatMap((text) =>
        formatQueryDocument({
          connection: text.slice(0, 200),
          logGroups: [text],
          range: '7d',
          comments: [text],
          text: 'fields',
        }).split('\n'),
      ),
  },
};

describe('hostile text in the views is shown as plain text', () => itKeepsTextInert(surfaces));
