/** Looks through a file that gave no events for evidence that it holds some, or should. */
import { awsCliError } from '../../log/containers/notes/pages';
import type { Disk } from './disk';
import { hasEventTrace } from '../../log/containers/notes/eventTraces';
import type { EventlessContent } from './inputErrors';

/** How gzip, zip, bzip2, xz, zstd, lz4, 7z and RAR begin. The zip of a document is left out. */
const compressed =
  '\x1f\x8b\b|PK\x03\x04(?!.{26}(?:.Content_Types|_rels|docProps|mimetype))|BZh\\d1AY|\xfd7zXZ|\\(\xb5/\xfd|\x04"M\x18|7z\xbc\xaf|Rar!';
/** compress, lzma, lzip, Snappy, cabinets, Parquet, ORC and Avro. */
const otherPacking = '\x1f\x9d\x90|]\0\0|LZIP|.{4}sNaPpY|MSCF|PAR1|ORC\\W|Obj\x01';
/** OpenSSL, age, Ansible, disk images and OpenPGP. */
const encrypted =
  'Salted__|age-encryption|.ANSIBLE_VAULT|LUKS|encrcdsa|-+BEGIN (?:PGP MESSAGE|AGE)|\x8c.\x04|\x84.\x03|\x85..\x03';
const packed = new RegExp(`^(?:${compressed}|${otherPacking}|${encrypted})`, 's');

/** In a compound file: an attachment to a mail of Outlook, or a document with a password. */
const packedPart = new RegExp(`\0{16}(?:${compressed})|E.n.c.r.y.p.t.e.d.P.a.c.k`, 's');

/** Whether bytes look random from their start. Other formats begin with zeroes, a name, or the length of a key. */
function isNoise(bytes: string): boolean {
  const hasHeader = /\0\0|^.?[A-Z]{3}|^[0\x98\x99\xc6][\0-\b3\x82\xc0\xc1]/.test(
    bytes.slice(0, 32),
  );
  return !hasHeader && bytes.length >= 1024 && new Set(bytes.slice(0, 1024)).size > 235;
}

/** Whether a text has a trace of events, also inside base64. */
export function mayHoldEvents(text: string): boolean {
  for (const [run] of text.matchAll(/(?<![\w+/])[\w+/]{40}[\w+/\r\n]*/g)) {
    const bytes = Buffer.from(run, 'base64').toString('latin1');
    // By chance, one of many checksums begins like a packed file.
    if (hasEventTrace(bytes) || (bytes.length > 100 && packed.test(bytes))) return true;
  }
  return hasEventTrace(text);
}

const errorWord = String.raw`error|exception|denied|expired|forbidden|invalid|unauthori[sz]ed`;
const errorPhrase =
  'unable to|time[d ]*out|not (?:found|recognized)|no such|could not|usage:|enter MFA';
/** An error in the first three lines, or a traceback, in a text of under 4,096 characters. */
const shortError = String.raw`^(?![^]{4096})(?:Traceback|\s*(?:.*\n){0,2}.*(?:${errorWord}|${errorPhrase}))`;
/** `[]`, `null`, `timestamp,message` */
const almostNothing = String.raw`^\W*(?:(?:null|none|timestamp\W+message)\W*)?$`;
const responseStart = String.raw`^\{\s*"events":`;
const webPage = String.raw`^\s*<(?:!doctype )?html`;
/** What a failed download leaves. */
const failedDownload = new RegExp(
  [almostNothing, responseStart, webPage, shortError].join('|'),
  'i',
);

export async function classifyContent(
  file: string,
  disk: Pick<Disk, 'open' | 'read'>,
): Promise<EventlessContent> {
  const opened = await disk.open(file, { isMixed: true });
  try {
    const head = Buffer.from(opened.head).toString('latin1', 0, 4096);
    if (head.startsWith('PK\x03\x04')) return await classifyDocument(file, disk);
    const decoded = Buffer.from(/^[\w+/\r\n]*/.exec(head)?.[0] ?? '', 'base64').toString('latin1');
    // Brotli has no magic number.
    if (file.endsWith('.br') || packed.test(head) || isNoise(head) || isNoise(decoded))
      return 'events';
    let text = '';
    for await (const chunk of opened.text()) {
      text = text.slice(-2048) + Buffer.from(chunk).toString('latin1');
      if (mayHoldEvents(text)) return 'events';
      if (head.startsWith('\xd0\xcf\x11\xe0') && packedPart.test(text)) return 'events';
    }
    if (head.trimStart().search(awsCliError) === 0 || head.startsWith('version https://git-lfs'))
      return 'stand-in';
    return failedDownload.test(head) ? 'failure' : 'other';
  } finally {
    await opened.close();
  }
}

async function classifyDocument(file: string, disk: Pick<Disk, 'read'>): Promise<EventlessContent> {
  const { readZippedDocument } = await import(
    /* webpackChunkName: "archives" */ '../../sources/files/archives/documentText.js'
  );
  let text = '';
  try {
    for await (const piece of readZippedDocument(disk.read(file)))
      if (mayHoldEvents((text = text.slice(-2048) + piece))) return 'events';
    return 'other';
  } catch {
    return 'events'; // it cannot be looked into
  }
}
