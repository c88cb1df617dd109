import type { ClientLine } from './clientLine';

/** Each level with the words and numbers that loggers write for it. The numbers are pino's and syslog's. */
const spellings = {
  TRACE: 'trace trac trce trc t verbose vrb v finer finest silly 10',
  DEBUG: 'debug debu dbug dbg d fine config 20 7',
  INFO: 'info inf i information informational notice 30 5 6',
  WARN: 'warn warning wrn w 40',
  ERROR: 'error erro eror err e severe fail exception 50',
  FATAL: 'fatal fata ftl f critical crit alert emerg emergency panic pani dpanic 60',
} as const;

const levels = new Map(
  Object.entries(spellings).flatMap(([level, words]) =>
    words.split(' ').map((word) => [word, level] as const),
  ),
);

/** `ERROR` for any of its spellings; undefined for an unknown one. */
export function normaliseLevel(spelling: string): string | undefined {
  return levels.get(spelling.toLowerCase());
}

/** The level that the client printed, or else that of the line's JSON record. It is for output only, and decides no verdict. */
export function shownLevel({ level, recordLevel = '' }: ClientLine): string | undefined {
  return level ?? normaliseLevel(recordLevel);
}
