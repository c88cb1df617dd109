import * as l10n from '@vscode/l10n';
import * as vscode from 'vscode';
import { isoTime } from '../../log/time/moments';
import { parseTrailEvents } from '../../log/trail/trailRecords';
import { isCloudHsmEvent, mayConcern } from '../../log/trail/trailEvent';
import { renderTrailText, type TrailText } from '../../log/trail/trailText';
import { clusterId } from '../../sources/model/healthSource';
import { unreadTrailWarning, lookUpTrailEvents } from '../../sources/clusterHealth/trailReading';
import { decodeSavedBytes } from '../../sources/files/listingFile';
import { asHumanError, HumanError } from '../../sources/humanError';
import type { VirtualFile } from '../files/readonlyFiles';
import type { FindSource } from '../streams/streamDocuments';
import { parseTrailUri, type TrailAddress } from '../addresses/trailAddress';
import { LoadedDocuments } from '../files/loadedDocuments';
import { type LogSource, openHealthSource } from '../../sources/model/logSource';

/** Ten seconds at CloudTrail's quota of two requests per second. */
const maxPages = 20;

export type TrailDocuments = LoadedDocuments<TrailAddress, TrailText & VirtualFile>;

/** Serves decoded CloudTrail events as `cloudhsm-trail` files. */
export function createTrailDocuments(findSource: FindSource, nowMs: () => number): TrailDocuments {
  return new LoadedDocuments(parseTrailUri, async (address, signal) => {
    const text = await (address.kind === 'file'
      ? readTrailFile(address.file)
      : fetchTrailText(findSource(address.connection), address, nowMs, signal));
    return { ...text, changedMs: nowMs() };
  });
}

async function fetchTrailText(
  source: LogSource,
  { logGroup, range }: TrailAddress & { readonly kind: 'connection' },
  clock: () => number,
  signal: AbortSignal | undefined,
): Promise<TrailText> {
  const health = await openHealthSource(source);
  const reading = await lookUpTrailEvents(
    health,
    { ...(range !== undefined && { range }), ...(signal !== undefined && { signal }) },
    maxPages,
  );
  const { events, cutAtMs, partNames, cause } = reading;
  if (cause !== undefined && events.length === 0) throw cause as Error;
  const notes: string[] = [
    l10n.t(
      'Read at {0}. CloudTrail runs a few minutes behind: reload to see newer events.',
      isoTime(clock()),
    ),
  ];
  if (range !== undefined) {
    notes.push(
      l10n.t(
        'Only these events are shown: from {0} to {1}.',
        isoTime(range.from),
        isoTime(range.to),
      ),
    );
  }
  if (cause !== undefined) notes.push(asHumanError(cause).message);
  const nothing = unreadTrailWarning(reading);
  if (nothing !== undefined) notes.push(nothing);
  else if (cutAtMs !== undefined) {
    notes.push(
      l10n.t(
        'Before {0} only calls that change more than tags are shown: CloudTrail returns 50 events at a time, twice a second.',
        isoTime(cutAtMs),
      ),
      ...(partNames.length === 0
        ? []
        : [
            l10n.t(
              'These calls were only partly searched: {0}. Open a shorter time range for the rest.',
              partNames.join(', '),
            ),
          ]),
    );
  }
  const id = logGroup === undefined ? undefined : clusterId({ logGroup });
  const own = events.filter(
    (event) =>
      (id === undefined || mayConcern(event, id)) &&
      // CloudTrail's end time is inclusive, to the second.
      (range === undefined || (event.timeMs >= range.from && event.timeMs < range.to)),
  );
  // Only a complete read proves that there are no events.
  if (own.length === 0 && cause === undefined && cutAtMs === undefined) {
    notes.push(noEventsMessage(id, range !== undefined));
  }
  return renderTrailText(own, notes);
}

function noEventsMessage(cluster: string | undefined, isPart: boolean): string {
  if (cluster === undefined) {
    return isPart
      ? l10n.t('CloudTrail has no events for CloudHSM in this time.')
      : l10n.t('CloudTrail has no events for CloudHSM in the last 90 days.');
  }
  return isPart
    ? l10n.t('CloudTrail has no events for {0} in this time.', cluster)
    : l10n.t('CloudTrail has no events for {0} in the last 90 days.', cluster);
}

async function readTrailFile(file: vscode.Uri): Promise<TrailText> {
  const bytes = Buffer.from(await vscode.workspace.fs.readFile(file));
  const saved = decodeSavedBytes(bytes, 500_000_000);
  const { events, otherLines, damage } = parseTrailEvents(saved.text);
  const [firstOther] = otherLines;
  if (events.length === 0) {
    throw new HumanError(
      l10n.t(
        '{0} contains no CloudTrail records. Open a file that CloudTrail or the AWS command line wrote.',
        file.path,
      ),
    );
  }
  const others = events.filter((event) => !isCloudHsmEvent(event)).length;
  const notes: string[] = [];
  if (others > 0) {
    notes.push(
      l10n.t('{0} of the {1} events are from services other than CloudHSM.', others, events.length),
    );
  }
  if (saved.isCut || damage === 'cut') {
    notes.push(l10n.t('The file ends in the middle of a record. Download it again.'));
  }
  if (firstOther !== undefined) {
    notes.push(
      l10n.t(
        '{0} lines are not CloudTrail records, starting at line {1}.',
        otherLines.length,
        firstOther,
      ),
    );
  }
  return renderTrailText(events, notes);
}
