import { text as wholeText } from 'node:stream/consumers';
import { AuditLog } from '../../log/table/auditLog';
import { RawFile } from '../../sources/files/indexedFile';
import { openLog } from '../../sources/files/openLog';

/** Indexes a file's text as it is, so that events keep their prefixes. UTF-8 stays on the disk. */
export async function indexVerbatim(path: string): Promise<AuditLog> {
  const opened = await openLog(path);
  if (!opened.hasLocations) return AuditLog.of(await wholeText(opened.text()));
  await opened.close();
  return new RawFile(path).whole();
}
