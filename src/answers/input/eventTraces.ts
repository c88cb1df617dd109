/** Tells text that could hide audit events from text that is plainly something else. */
import type { Fault } from '../../cluster/findings/activity/faults';
import { dayOf } from '../../cluster/findings/series';
import { looksLikeClientLog } from '../../log/client/lines/looksLikeClientLog';
import { hsmIdIn } from '../../log/event/hsmId';
import { callCell } from '../../log/listings/otherOutput';
import type { StrayText } from '../../log/table/logPart';
import { otherPlaces } from '../../log/table/otherText';
import type { LogText } from '../../log/text/logText';
import type { Disk } from './disk';
import type { EventBatch } from './eventBatch';

/** Parts of an event, in any syntax. */
const traces = [
  /\bop_?code\W{0,3}[:=>]|CN_[A-Z][A-Z_]{3}/,
  /seq(?:uence)?[ _-]?(?:no|num(?:ber)?)?\W{0,3}[:=>]/,
  /(?:session|key|object)[ _-]?handle\W{0,3}[:=>]/,
  /reboot[ _-]?counter\W{0,3}[:=>]/,
  /usecs|(?<![\w.])1\d{12}(?:\d{3})?\b/,
  /HSM (?:Return|Error)|MGMT_\w{3,20}_LOG/,
  /\d\d:\d\d:\d\d(?=[^\n]{0,200}CN_[A-Z])/,
];
const anyTrace = new RegExp(traces.map(({ source }) => `(${source})`).join('|'), 'gi');

/** Notes may mention such parts here and there. An event has several within this many characters. */
const maxApart = 300;

/** A line of a script, a prompt or an alarm that asks for events. */
const request = /^(?=.{0,400}$).*(?:aws logs \w+-|cloudhsm-logs \w+ .*--|filter.?pattern).*/gim;

/** What is saved in place of events: the error of a download that stopped, or a pointer of Git LFS. */
const standIn = /when calling the (?:\w+LogEvents|GetQueryResults|LookupEvents) op|^oid sha256:/m;

function hasTraces(text: string): boolean {
  let last = { trace: 0, index: -Infinity };
  for (const match of text.replace(request, '').replaceAll('\0', '').matchAll(anyTrace)) {
    const [trace, { index }] = [match.lastIndexOf(match[0]), match];
    if (trace !== last.trace && index - last.index < maxApart) return true;
    last = { trace, index };
  }
  return false;
}

/** Base64 of gzip, of a Time line and of JSON. */
const encodedEvents = /H4sI[\w+/]{40}|VGltZTog|eyJ[\w+/]{160}/;

/** A kilobyte of base64. A signature is shorter, and checksums have no letter after F. */
const base64 = /(?<![\w+/])(?=[\w+/]{0,40}[G-Z])(?:[\w+/]{1024}|(?:[\w+/]{60,80}\r?\n){16})/;

/** Pictures, PDF, programs, certificates, and the metadata of macOS. */
const otherFormats =
  /^(?:.PNG|GIF8|.{2,6}(?:JFIF|Exif)|RIFF|%PDF|.ELF|MZ|.{4}Bud1|.{8}Mac OS X|Certificate:|-----BEGIN (?!PGP MESSAGE))/s;

/** Whether text is really a kilobyte or more of encrypted or compressed bytes. */
function isBinary(text: string): boolean {
  const controls = text.slice(0, 1024).match(/[\0-\b\ufffd]/g)?.length ?? 0;
  return text.length >= 1024 && controls > 16;
}

const sliceLength = 1 << 20;

export function mayHideEvents(text: LogText, from = 0, to = text.length): boolean {
  const isOther = otherFormats.test(text.slice(from, Math.min(to, from + 32)));
  for (let at = from; at < to; at += sliceLength) {
    const slice = text.slice(at, Math.min(to, at + sliceLength + 1024));
    if (hasTraces(slice) || standIn.test(slice) || callCell.test(slice)) return true;
    if (!isOther && (encodedEvents.test(slice) || base64.test(slice) || isBinary(slice)))
      return true;
  }
  return false;
}

/** The header of a binary format has padding between its fields. Packed bytes have none. */
const padding = /[^\0]\0{16}/;

/** gzip, zip, xz, zstd or encryption within another format, such as a mail or a disk image. */
const packedParts = ['\x1f\x8b\b\0', '\x1f\x8b\b\b', 'PK\x03\x04', '\xfd7zXZ', '(\xb5/\xfd'];
const encrypted = /^(?:LUKS|encrcdsa)|EncryptedPackage/;

/** Binary files hold file names in UTF-16, and a name may have an opcode and a Unix time. */
const wideNumber = /(?:\0\d){13}/g;

/** Whether a whole file is binary, is not packed, and has no trace of an event in UTF-8 or UTF-16. */
export async function isOtherBinary(file: string, disk: Pick<Disk, 'open'>): Promise<boolean> {
  const opened = await disk.open(file, { isMixed: true });
  try {
    const head = Buffer.from(opened.head).toString('latin1', 0, 1024);
    const isKnown = otherFormats.test(head);
    if (opened.container !== 'raw' || !(isKnown || padding.test(head))) return false;
    let bytes = '';
    for await (const chunk of opened.text()) {
      bytes = bytes.slice(-2048) + Buffer.from(chunk).toString('latin1');
      const text = bytes.replace(wideNumber, '').replaceAll('\0', '');
      if (hasTraces(text) || standIn.test(text) || callCell.test(text)) return false;
      if (isKnown) continue;
      if (packedParts.some((start) => bytes.includes(start))) return false;
      if (encodedEvents.test(text) || encrypted.test(text)) return false;
    }
    return opened.reading.damages.size === 0;
  } finally {
    await opened.close();
  }
}

/** Whether a part of a file without events could be a log all the same. */
export function mayBeLog({ log: { content }, rest: { texts } }: EventBatch): boolean {
  const isOfHsm = texts.some(({ stream = '' }) => hsmIdIn(stream));
  return isOfHsm || [content, ...texts.map(({ text }) => text)].some((text) => mayHideEvents(text));
}

/**
 * The text between events that could be an event. Only HSMs write to their log streams, so there and in
 * their exports that is all but client logs.
 */
export function strayFaults(batch: EventBatch, isOfGroup: boolean): readonly Fault[] {
  const { log, rest, table, context } = batch;
  if (rest.places === 0) return [];
  const isSuspect = (text: LogText, stream = '', from = 0, to = text.length): boolean => {
    const head = text.slice(from, Math.min(to, from + 1024));
    const isRecord = isOfGroup || hsmIdIn(stream) ? head !== '' : /^\{\s*"/.test(head);
    return (isRecord || mayHideEvents(text, from, to)) && !looksLikeClientLog(head);
  };
  const places = [...otherPlaces(log)].filter((place) => place !== undefined);
  // A container takes its stray text out, and keeps only the start of the first places.
  const isTakenOut = places.length < rest.places || rest.texts[0]?.stream !== undefined;
  const unseen = isTakenOut && rest.places > rest.texts.length ? [{ before: table.length }] : [];
  const suspects: readonly Pick<StrayText, 'before' | 'stream' | 'time'>[] = isTakenOut
    ? [...rest.texts.filter(({ text, stream }) => isSuspect(text, stream)), ...unseen]
    : places
        .filter(({ start, end }) => isSuspect(log.content, '', start, end))
        .map(({ row }) => ({ before: row }));
  const faults = new Map<string, Fault>();
  for (const { before, stream, time: own } of suspects) {
    const row = Math.max(0, Math.min(before, table.length) - 1);
    const hasEvents = table.length > 0;
    const hsm = stream ?? (hasEvents ? batch.stream(row) : context.stream);
    const time = own ?? ((hasEvents && table.time(row)) || undefined);
    const key = `${hsm ?? ''} ${dayOf(time ?? NaN)}`;
    const { count = 0, ...first } = faults.get(key) ?? { hsm, time, file: context.file };
    faults.set(key, { ...first, kind: 'stray-text', count: count + 1 });
  }
  return [...faults.values()];
}
