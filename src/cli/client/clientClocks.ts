import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../log/collections/maps';
import { describeClockOffset, findRefusedLoginRows } from '../../cluster/clientLinks/auditLinks';
import { ClientMentions } from '../../log/client/links/clientMentions';
import { estimateClockOffset } from '../../cluster/clientLinks/clockOffset';
import type { InputProblems } from '../input/inputProblems';
import type { Batch } from '../../answers/input/eventBatch';
import { usecsToMs } from '../../log/time/units';

/** Warns when a client's clock skew makes a merge by time misleading. */
export class ClientClocks {
  private readonly clients = new Map<string, ClientMentions>();
  /** Unix ms. */
  private readonly refused: number[] = [];

  add(file: string, batch: Batch): void {
    if (batch.client === undefined) {
      const { table } = batch.log;
      for (const row of findRefusedLoginRows(table))
        this.refused.push(usecsToMs(table.timeUsecs(row)));
      return;
    }
    const mentions = getOrAdd(this.clients, file, () => new ClientMentions(false));
    mentions.addPiece(batch.piece);
  }

  warn(problems: Pick<InputProblems, 'say'>): void {
    for (const [file, { failedLogins }] of this.clients) {
      const failed = failedLogins.map(({ timeMs }) => timeMs);
      const offset = estimateClockOffset(
        failed,
        this.refused.sort((one, other) => one - other),
      );
      if (offset === undefined) continue;
      problems.say(
        file,
        `${describeClockOffset(offset)} ${l10n.t('Its lines are merged by the times that they print.')}`,
      );
    }
  }
}
