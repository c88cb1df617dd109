import * as vscode from 'vscode';
import { clusterFromLogGroup } from '../../sources/model/logGroup';
import type { StreamAddress } from '../addresses/streamAddress';
import { executeCommand } from '../platform/commandIds';
import { findOpenDocument } from '../platform/openTexts';
import type { FetchedLog } from '../streams/fetchedLog';
import type { StreamNode } from '../tree/nodes';
import type { CommandContext } from './context';

/** Above this, each page of older events keeps VS Code busy for seconds. */
const maxQuickLines = 150_000;

/** What the user wants instead of a longer text. */
export type Alternative = () => Thenable<unknown>;

/** Asks before a long raw stream gets more older events, until the user has agreed for that stream. */
export class LongStreamQuestion {
  private readonly agreed = new WeakSet<FetchedLog>();

  constructor(private readonly context: Pick<CommandContext, 'streams' | 'tree'>) {}

  /** Undefined on Cancel. */
  async ask(targets: readonly vscode.Uri[]): Promise<'goOn' | Alternative | undefined> {
    for (const uri of targets) {
      const stream = this.context.streams.get(uri);
      const lines = findOpenDocument(uri)?.lineCount ?? 0;
      const canGrow = stream?.hasOlder === true && !stream.isRange && !stream.isOutdated;
      if (!canGrow || lines <= maxQuickLines || this.agreed.has(stream)) continue;
      const answer = await this.showDialog(uri, stream.address, lines);
      if (answer !== 'goOn') return answer;
      this.agreed.add(stream);
    }
    return 'goOn';
  }

  private async showDialog(
    uri: vscode.Uri,
    address: StreamAddress,
    lines: number,
  ): Promise<'goOn' | Alternative | undefined> {
    const { t } = vscode.l10n;
    const answers = new Map<string, 'goOn' | Alternative>([
      [t('Open Older Events'), 'goOn'],
      [t('Open Stream Decoded'), () => executeCommand('cloudhsm.explore', uri)],
      [t('Download Stream…'), () => executeCommand('cloudhsm.downloadStream', this.rowOf(address))],
    ]);
    const detail = t(
      'The raw text has {0} lines, and every further page makes VS Code slower. The decoded stream stays fast, and a download saves the whole stream as a file.',
      lines.toLocaleString(vscode.env.language),
    );
    const chosen = await vscode.window.showWarningMessage(
      t('Open more older events as raw text?'),
      { modal: true, detail },
      ...answers.keys(),
    );
    return chosen === undefined ? undefined : answers.get(chosen);
  }

  private rowOf({ connection, logGroup, stream: name }: StreamAddress): StreamNode {
    const parent = this.context.tree.clusterNode(connection, clusterFromLogGroup(logGroup));
    const unknown = { kind: 'other', arn: undefined, lastEventTime: undefined } as const;
    return { kind: 'stream', parent, stream: { cluster: parent.cluster, name, ...unknown } };
  }
}
