import * as path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { assertCopyable, type RawSource, serialiseCache } from '../../answers/export/rawSource';
import type { NamedLog } from '../../answers/input/namedLog';
import { noteText } from '../../answers/input/note';
import { listUnreadReasons } from '../../answers/logSet/logSet';
import { getOrAdd, groupBy } from '../../log/collections/maps';
import { AuditLog } from '../../log/table/auditLog';
import { isoMicroseconds } from '../../log/time/moments';
import { msToUsecs } from '../../log/time/units';
import type { StreamEvent } from '../../sources/fetch/streamMerge';
import { readErrorMessage } from '../../sources/files/readErrors';
import { HumanError } from '../../sources/humanError';
import type { LogStream } from '../../sources/model/logGroup';
import { logGroupNameOf } from '../../sources/model/arn';
import { countCharacters, joinMessages } from '../../sources/model/storedEvents';
import type { Io } from '../io';

interface LogCopy {
  readonly log: NamedLog;
  readonly raw: RawSource;
}

/** Copies the logs of an audit as the editor does: a file byte for byte, and a log group stream by stream. */
export class EvidenceSources {
  /** By log group, as it was given. It cannot be read again, since it may have changed. */
  private readonly fetched = new Map<string, StreamEvent[]>();

  /** @param isAllCached whether log groups are read through their cache alone */
  constructor(private readonly isAllCached: boolean) {}

  readonly add = (group: string, entries: readonly StreamEvent[]): void => {
    const known = getOrAdd(this.fetched, group, () => []);
    for (const entry of entries)
      known.push(this.isAllCached ? { ...entry, isCached: true } : entry);
  };

  /** @throws HumanError if a log is too large, or a file can no longer be read */
  async copy(logs: readonly NamedLog[], io: Io): Promise<readonly LogCopy[]> {
    const copies: LogCopy[] = [];
    for (const log of logs) {
      const name = log.input?.name ?? '';
      // A log group may have no events.
      const entries = log.input?.safety && (this.fetched.get(name) ?? []);
      if (entries === undefined) copies.push({ log, raw: await copyStored(name, log, io) });
      else {
        const streams = [...groupBy(entries, ({ stream }) => stream.name)];
        streams.sort(([one], [other]) => (one < other ? -1 : 1));
        for (const [, own] of streams) copies.push(copyStream(own[0].stream, own, log));
      }
    }
    return copies;
  }
}

async function copyStored(name: string, log: NamedLog, io: Io): Promise<RawSource> {
  assertCopyable([log.log.content.length]);
  const file = path.resolve(name);
  const location = { address: pathToFileURL(file).href, baseName: path.basename(file), path: file };
  if (log.input?.isFile === false) return { ...location, ...serialiseCache(log) };
  const bytes = await buffer(io.read(name)).catch((cause: unknown) => {
    const sentence = readErrorMessage(cause, name);
    throw new HumanError(noteText({ file: name, sentence }), undefined, { cause });
  });
  const missing = listUnreadReasons(log).join(' ') || undefined;
  return { ...location, bytes, complete: missing === undefined, missing };
}

function copyStream(
  { name, cluster, arn }: StreamEvent['stream'] & Pick<Partial<LogStream>, 'arn'>,
  entries: readonly StreamEvent[],
  { listings = [], leftOut }: NamedLog,
): LogCopy {
  const events = entries.map(({ event }) => event);
  assertCopyable([countCharacters(events)]);
  const text = joinMessages(events);
  const logGroup = logGroupNameOf(cluster.logGroup);
  const cached = entries.filter(({ isCached }) => isCached);
  const lost = cached.filter(({ isLost }) => isLost).length;
  const [first, last] = [cached[0], cached.at(-1)].map(
    (one) => one && isoMicroseconds(msToUsecs(one.event.timestamp)),
  );
  return {
    log: { log: AuditLog.of(text), name, cluster: cluster.name, arn, listings, leftOut },
    raw: {
      address: `${logGroup}/${name}`,
      baseName: `${name}.hsmaudit`,
      path: null,
      bytes: Buffer.from(text),
      stream: name,
      logGroup,
      whole: true,
      complete: true,
      arn,
      ...(cached.length > 0 && {
        fromCache: {
          events: cached.length,
          first,
          last,
          ...(lost > 0 && { lostByCloudWatch: lost }),
        },
      }),
    },
  };
}
