/** Looser than the documented alphabet, which AWS's own examples do not follow. */
const clusterId = /cluster-[0-9a-zA-Z]{8,20}/;

/** Finds a cluster id in the name of a log group, stream, file or folder. */
export function findClusterId(name: string | undefined): string | undefined {
  return name === undefined ? undefined : clusterId.exec(name)?.[0];
}

const levels = 'trace|debug|verbose|info|notice|warn|warning|err|error|severe|critical|fatal';
/** WEST is left out, because it is more likely a name. */
const zones =
  'z|am|pm|utc|gmt|[ce]es?t|wet|[acemnp][ds]t|ak[ds]t|a[cew][ds]t|nz[ds]t|[bhijk]st|msk|sgt|hkt|brt|sast';
const regionalZones = String.raw`(?:africa|america|asia|atlantic|australia|etc|europe|indian|pacific)/[\w/-]+`;
const levelOrZone = new RegExp(
  String.raw`^(?:${levels}|${zones}|${regionalZones})(?:[+-]\d{1,4})?$`,
  'i',
);

export function isLevelOrZone(word: string): boolean {
  return levelOrZone.test(word);
}

export function isIpAddress(word: string): boolean {
  return /\d\.\d{1,3}\.\d{1,3}\.\d/.test(word);
}

/** A word without the ASCII punctuation at its ends. */
const bareWord = /[^\0-/:-@[-`{-~](?:.*[^\0-/:-@[-`{-~])?/;
/** A long number, a date or a time: `1772438400.123`, `20260302T0857Z`. */
const numeral = /^(?:(?!\d{3}$)\d[\d\W_]{2,}|\d{8}T[\d.]+Z?)$/;

/** Whether a word in a prefix may name a stream. Long numbers, punctuation, levels and time zones do not. */
export function mayNameStream(word: string): boolean {
  const [bare] = bareWord.exec(word) ?? [];
  if (bare === undefined || /^[+-]\d+$/.test(word)) return false;
  return numeral.test(bare) ? isIpAddress(bare) : !isLevelOrZone(bare);
}

/** The last part of a Windows or POSIX path. It names an HSM whose id is unknown. */
export function lastPathPart(path: string): string {
  // A stream name in an export can be of any length.
  const parts = path.slice(-1024).split(/[/\\]/);
  return parts.findLast((part) => part !== '') ?? '';
}

/** A folder name must be exactly a cluster id: `cluster-staging` is not one. */
const clusterFolder = /^cluster-[0-9a-zA-Z]{11,20}$/;

/** Finds the cluster id in a path, preferring the part nearest the file. */
export function clusterInPath(path: string): string | undefined {
  const [file, ...folders] = path.split(/[/\\]/).reverse();
  return findClusterId(file) ?? folders.find((folder) => clusterFolder.test(folder));
}
