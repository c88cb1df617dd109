import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../log/collections/maps';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { pickColumns } from '../../cluster/report/columns';
import { cellText, type RecordRow, type RecordTable } from '../../cluster/report/recordTable';
import { printable } from '../../log/text/printable';
import { pluraliseOrNone, formatInteger } from '../../log/text/quantities';
import { AuditLinks } from '../../cluster/clientLinks/auditLinks';
import { atOnce } from '../../log/collections/slices';
import { LogOrder } from '../../log/client/indexing/logOrder';
import { ClientMentions } from '../../log/client/links/clientMentions';
import type { ListedHsm } from '../../log/client/links/hsmAddress';
import { ClientFailures, type ClientFailure } from '../../log/client/clientFailures';
import {
  failureFact,
  formatFailureTitle,
  otherErrorsSentence,
  relatedFacts,
} from '../../log/client/describeClientFailure';
import { remedyOf, describeUnexplained } from '../../log/client/lines/describeClientLine';
import { adviceFacts } from '../../log/reference/description';
import { HumanError } from '../../sources/humanError';
import { styled } from '../terminal/colours';
import type { InputProblems } from '../input/inputProblems';
import type { LogFile } from '../../answers/input/logFile';
import type { Io } from '../io';
import { formatMoment, formatSecond } from '../terminal/moments';
import { wrapParagraph } from '../terminal/terminalText';
import type { ClientBatch } from '../../answers/input/clientBatch';
import { msToUsecs } from '../../log/time/units';

class ClientLog {
  readonly failures = new ClientFailures();
  readonly mentions = new ClientMentions();
  /** Each piece comes with the rows that are selected. */
  readonly order = new LogOrder<Uint8Array | undefined>((piece, selected, rows) => {
    const wanted = selected && rows ? Uint8Array.from(rows, (row) => selected[row] ?? 0) : selected;
    this.failures.addPiece(piece, wanted);
    if (this.isLinked) this.mentions.addPiece(piece, wanted);
  });
  lastLine = 0;

  constructor(private readonly isLinked: boolean) {}
}

/** The distinct failures in client logs, and their links to the audit log. */
export class ClientReport {
  /** Per file, because process ids are only unique on one machine. */
  private readonly files = new Map<string, ClientLog>();
  private current: ClientLog | undefined;
  private lines = 0;
  private logGroup: LogFile | undefined;
  private links: RecordTable | undefined;

  /** @param isLinked whether `link` will be called */
  constructor(private readonly isLinked = false) {}

  /** True if none of the files was a client log. */
  get isEmpty(): boolean {
    return this.files.size === 0;
  }

  /** Whether all client logs are among these files, and none has a failure. */
  hasOnlyCleanFiles(files: readonly string[]): boolean {
    return [...this.files].every(
      ([file, { failures }]) => files.includes(file) && failures.all.length === 0,
    );
  }

  add(file: string, batch: ClientBatch): void {
    const log = getOrAdd(this.files, file, () => new ClientLog(this.isLinked));
    // Files are read one after the other. Only log streams alternate, and those are not kept.
    if (this.current !== undefined && this.current !== log) atOnce(this.current.order.end());
    this.current = log;
    const { piece, wanted } = batch;
    log.order.add(piece, wanted);
    // A line of JSON may hold several rows.
    for (let row = 0; row < batch.length; row++) {
      const line = piece.lineNumber(batch.rowInPiece(row));
      if (line !== log.lastLine) this.lines++;
      log.lastLine = line;
    }
  }

  /** Call after the last batch. */
  end(problems: Pick<InputProblems, 'reportOrder'>): void {
    for (const [file, { order, failures }] of this.files) {
      atOnce(order.end());
      problems.reportOrder(file, order.findDoubt(failures.all));
    }
  }

  addAuditLog(file: LogFile): void {
    if (file.hsms !== undefined) this.logGroup = file;
  }

  /** Looks up what the client logs mention, once all files are read. */
  async link(record: ClusterRecord, problems: Pick<InputProblems, 'say'>): Promise<void> {
    if (this.isEmpty) return;
    const links = new AuditLinks(record, await this.listedHsms(problems));
    this.links = {
      name: 'clientLinks',
      title: l10n.t('The client and the audit log'),
      columns: {
        ...pickColumns('kind'),
        subject: { title: l10n.t('Subject') },
        what: { title: l10n.t('What') },
        ...pickColumns('file', 'line'),
      },
      rows: [...this.files].flatMap(([file, { mentions }]) =>
        links
          .findLinks(mentions)
          .map(({ sentence, ...link }) => ({ ...link, line: link.line + 1, what: sentence, file })),
      ),
    };
  }

  private async listedHsms(
    problems: Pick<InputProblems, 'say'>,
  ): Promise<readonly ListedHsm[] | undefined> {
    const hasAddress = [...this.files.values()].some(({ mentions }) => mentions.addresses.size > 0);
    if (this.logGroup === undefined || !hasAddress) return undefined;
    try {
      return await this.logGroup.hsms?.();
    } catch (error) {
      if (!(error instanceof HumanError)) throw error;
      problems.say(
        this.logGroup.name,
        l10n.t('addresses are not linked to HSMs. {0}', error.message),
      );
      return undefined;
    }
  }

  get tables(): readonly RecordTable[] {
    return this.withLinks(this.table);
  }

  private withLinks(failures: RecordTable): readonly RecordTable[] {
    return this.links === undefined ? [failures] : [failures, this.links];
  }

  /** Messages and remedies are too long for columns, so each row is a paragraph. */
  text(io: Pick<Io, 'hasColours' | 'width'>, isLocal: boolean): string {
    const others = [...this.files.values()].reduce((sum, log) => sum + log.failures.otherErrors, 0);
    const note = others === 0 ? '' : `${wrapParagraph(io, otherErrorsSentence(others), '  ')}\n`;
    const none = pluraliseOrNone(
      this.lines,
      'No line of the client is selected.',
      'No failure was found in 1 line of the client.',
      'No failure was found in {0} lines of the client.',
    );
    return this.withLinks(this.buildFailureTable(isLocal))
      .filter(({ name, rows }) => name === 'client' || rows.length > 0)
      .map(
        ({ name, title, rows }) =>
          `${rows.length === 0 ? none : styled(io, 'bold', `${title} (${rows.length})`)}\n${rows.map((row) => paragraph(row, io, isLocal)).join('')}${name === 'client' ? note : ''}`,
      )
      .join('\n');
  }

  get table(): RecordTable {
    return this.buildFailureTable(false);
  }

  private buildFailureTable(isLocal: boolean): RecordTable {
    const rows = Array.from(this.files, ([file, { failures }]) =>
      failures.all.map((failure) => {
        const { first, earliest, last, count } = failure;
        const usecs = (ms: number | undefined) => (ms === undefined ? null : msToUsecs(ms));
        const fact = failureFact(failure);
        return {
          what: formatFailureTitle(failure, (ms) => formatMoment(msToUsecs(ms), isLocal)),
          count,
          first: usecs(earliest.timeMs),
          last: usecs(last.timeMs),
          hsm: first.line.hsm ?? null,
          key: first.line.key ?? null,
          remedy: (fact && remedyOf(fact)) ?? null,
          advice: adviceLines(failure),
          file,
          line: first.at + 1,
        };
      }),
    ).flat();
    return {
      name: 'client',
      title:
        this.lines === 1
          ? l10n.t('Failures of the client, in 1 line')
          : l10n.t('Failures of the client, in {0} lines', formatInteger(this.lines)),
      columns: {
        count: { title: l10n.t('Times') },
        first: { title: l10n.t('First'), form: 'time' },
        last: { title: l10n.t('Last'), form: 'time' },
        ...pickColumns('hsm'),
        key: { title: l10n.t('Key') },
        what: { title: l10n.t('What') },
        remedy: { title: l10n.t('What to do') },
        ...pickColumns('file', 'line'),
      },
      rows,
    };
  }
}

/** The explanation and advice that the text format prints instead of the `remedy` column. */
function adviceLines(failure: ClientFailure): readonly string[] {
  const fact = failureFact(failure);
  const { sentences, facts } = fact
    ? { sentences: [l10n.t(fact.meaning)], facts: adviceFacts(fact) }
    : describeUnexplained(failure.first.line, failure.related);
  return [...sentences, ...[...relatedFacts(failure), ...facts].map((pair) => pair.join(': '))];
}

function paragraph(row: RecordRow, io: Pick<Io, 'width'>, isLocal: boolean): string {
  const text = (key: string): string => printable(cellText(row[key], 'plain') ?? '', 1024);
  const times = [...new Set([row.first, row.last])].flatMap((time) =>
    typeof time === 'number' ? formatSecond(time, isLocal) : [],
  );
  const where = [
    `${text('file')}:${text('line')}`,
    Number(row.count) > 1 ? l10n.t('{0} times', formatInteger(Number(row.count))) : '',
    times.join(' – '),
  ];
  const advice = [row.advice].flat().map((one) => cellText(one, 'plain'));
  const lines = [text('what'), where.filter(Boolean).join(', '), ...advice];
  return lines
    .filter(Boolean)
    .map((line = '', at) => `${wrapParagraph(io, line, at === 0 ? '  ' : '    ', 6)}\n`)
    .join('');
}
