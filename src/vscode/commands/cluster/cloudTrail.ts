import * as vscode from 'vscode';
import { withoutLinks } from '../../../log/text/withoutLinks';
import { dayMs } from '../../../log/time/units';
import { looksLikeTrail } from '../../../log/trail/trailRecords';
import { readToStart } from '../../streams/fetchedLog';
import { streamUri } from '../../addresses/streamAddress';
import { parseTrailUri, trailUri } from '../../addresses/trailAddress';
import { openTrailStreamCommand, type TrailStreamLink } from '../../editor/decoded/trailLens';
import { type ClusterNode, type ConnectionNode, connectionNodeOf } from '../../tree/nodes';
import { defaultLogGroupPrefix } from '../../../sources/model/connection';
import { HumanError } from '../../../sources/humanError';
import type { CommandFactory } from '../context';
import { showInText } from '../goTo/showAt';
import { withCancellableProgress } from '../../ui/progress';
import { findActiveCluster } from '../pickers/activeCluster';
import { chooseClusterRow, pickConnectionRow, pickListRow } from '../pickers/rowPick';
import { pickFiles } from '../../ui/prompts';

/** Opens the CloudTrail events of a cluster or a whole connection, one line per event. */
export const openTrail: CommandFactory =
  (context) => async (chosen?: ClusterNode | ConnectionNode) => {
    const title = vscode.l10n.t('Open the CloudTrail events of which clusters?');
    const pick = (await findActiveCluster(context)) === undefined ? pickListRow : chooseClusterRow;
    const node = chosen ?? (await pick(context, title, true));
    if (node === undefined) return;
    const uri = trailUri({
      kind: 'connection',
      connection: connectionNodeOf(node).name,
      logGroup: node.kind === 'cluster' ? node.cluster.logGroup : undefined,
    });
    const name = node.kind === 'cluster' ? node.cluster.name : node.name;
    await withCancellableProgress(
      vscode.l10n.t('Fetching the CloudTrail events of {0}', name),
      (signal) => context.trail.reload(uri, signal),
    );
    await vscode.window.showTextDocument(uri, { preview: false });
  };

/** How many characters of a file to search for the first record. */
const maxHeadLength = 20_000;

/** Decodes a CloudTrail file: the clicked one, the active one, or one that the user picks. */
export const openTrailFile: CommandFactory =
  ({ trail }) =>
  async (chosen?: vscode.Uri) => {
    const file = chosen ?? trailInEditor() ?? (await askForFile());
    if (file === undefined) return;
    const uri = trailUri({ kind: 'file', file });
    await withCancellableProgress(vscode.l10n.t('Reading {0}', file.path), () => trail.open(uri));
    await vscode.window.showTextDocument(uri, { preview: false });
  };

function trailInEditor(): vscode.Uri | undefined {
  const document = vscode.window.activeTextEditor?.document;
  if (document?.uri.scheme !== 'file') return undefined;
  const head = document.getText(new vscode.Range(0, 0, 100, 0)).slice(0, maxHeadLength);
  return looksLikeTrail(head) ? document.uri : undefined;
}

async function askForFile(): Promise<vscode.Uri | undefined> {
  const [file] = await pickFiles({
    title: vscode.l10n.t('Open CloudTrail records decoded'),
    openLabel: vscode.l10n.t('Open Decoded'),
    filters: {
      [vscode.l10n.t('CloudTrail records')]: ['json', 'gz', 'jsonl', 'ndjson', 'log', 'txt'],
      [vscode.l10n.t('All files')]: ['*'],
    },
  });
  return file;
}

/**
 * Opens the start of an added HSM's log stream, or the end of a removed one's. Defaults to the
 * event at the cursor.
 */
export const openTrailStream: CommandFactory = (context) => async (link?: TrailStreamLink) => {
  const { streams, connections } = context;
  const { document, cluster, hsm, end, timeMs } = link ?? (await findLinkAtCursor());
  const address = parseTrailUri(vscode.Uri.parse(document, true));
  // A file does not name its cluster's connection.
  const title = vscode.l10n.t('Open log stream {0} of which connection?', hsm);
  const { connection, logGroup } =
    address?.kind === 'connection'
      ? address
      : { connection: (await pickConnectionRow(context, title))?.name, logGroup: undefined };
  if (connection === undefined) return;
  const prefix = connections.byName(connection)?.logGroupPrefix ?? defaultLogGroupPrefix;
  const whole = { connection, logGroup: logGroup ?? prefix + cluster, stream: hsm };
  const uri = streamUri(whole);
  const day = Number.isNaN(timeMs)
    ? undefined
    : streamUri({ ...whole, range: { from: timeMs, to: timeMs + dayMs } });
  const fetch = async (signal: AbortSignal) => {
    const stream = await streams.open(uri, signal);
    if (end === 'ends') return 'stream';
    const firstDay = day && (() => streams.open(day, signal));
    return readToStart(stream, firstDay, () => streams.notifyChanged(uri), signal);
  };
  const isGone = await streams.owners.during([uri].concat(day ?? []), async () => {
    const found = await withCancellableProgress(
      vscode.l10n.t('Fetching log stream {0}', hsm),
      fetch,
    );
    const shown = (found === 'firstDay' ? day : undefined) ?? uri;
    const { text } = await streams.open(shown);
    await showInText(shown, text, end === 'begins' ? 0 : text.length);
    return found === 'gone';
  });
  if (!isGone) return;
  void vscode.window.showInformationMessage(
    withoutLinks(
      vscode.l10n.t(
        'The first events of {0} were not found: they have expired, or its first day had none. Its newest events are shown; open a time range for older ones.',
        hsm,
      ),
    ),
  );
};

/** The argument of the code lens on the cursor's line. */
async function findLinkAtCursor(): Promise<TrailStreamLink> {
  const editor = vscode.window.activeTextEditor;
  const lenses =
    editor === undefined
      ? []
      : await vscode.commands.executeCommand<readonly vscode.CodeLens[]>(
          'vscode.executeCodeLensProvider',
          editor.document.uri,
        );
  const lens = lenses.find(
    ({ range, command }) =>
      command?.command === openTrailStreamCommand &&
      range.start.line === editor?.selection.active.line,
  );
  if (lens === undefined) {
    throw new HumanError(
      vscode.l10n.t(
        'Put the cursor on an event that adds or removes an HSM: its log stream begins or ends there.',
      ),
    );
  }
  return lens.command?.arguments?.[0] as TrailStreamLink;
}
