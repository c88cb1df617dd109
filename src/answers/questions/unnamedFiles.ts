/** Files that name no HSM may be parts of one log, and each part alone has a false start and hides the gap before it. */
import type { CheckCode } from '../../cluster/check/checks';
import { maxHsmsPerCluster } from '../../log/syntax/hsmId';
import { CheckedStream, type LocatedCheckFinding } from './checkedStream';
import { sortIntoHsms } from './hsmsOfFiles';

type Findings = readonly LocatedCheckFinding[];

/** What a log looks like if several HSMs have written it, whatever the order of its files. */
const contradictions: readonly CheckCode[] = [
  'mixed-streams',
  'sequence-conflict',
  'time-backwards',
];

/** What a single file looks like if several HSMs have written it. */
const signsOfMixing: readonly CheckCode[] = [...contradictions, 'sequence-decrease'];

/**
 * Checks the files that name no stream again, together.
 * @param found the findings of each stream, and of each such file alone
 * @param hasPeriod whether to take mixed files apart, because the warning that they are mixed would be in every period
 * @returns the findings of all streams
 */
export function recheckUnnamedFiles(
  found: ReadonlyMap<CheckedStream, Findings>,
  check: (stream: CheckedStream) => Findings,
  hasPeriod: boolean,
): Findings {
  const files = [...found.keys()].filter(({ name }) => name === undefined);
  // If more files begin mid-sequence than a cluster has HSMs, they are parts of a few HSMs' logs.
  const areParts = files.filter((file) => file.hasFound(['late-start'])).length > maxHsmsPerCluster;
  // Handles alone do not prove that a file is mixed, because their meaning is only inferred.
  const maySplitFiles =
    hasPeriod && files.some((file) => file.hasFound([...signsOfMixing, 'reboot-decrease']));
  const together =
    files.length > 1 &&
    (checkEachHsm(files, check, areParts, maySplitFiles) ?? checkAsOne(files, check, areParts));
  if (!together) return [...found.values()].flat();
  const named = [...found].flatMap(([{ name }, findings]) => (name === undefined ? [] : findings));
  return [...named, ...together];
}

/** @returns undefined if the files already are the HSMs, or if the HSMs cannot be told apart */
function checkEachHsm(
  files: readonly CheckedStream[],
  check: (stream: CheckedStream) => Findings,
  areParts: boolean,
  maySplitFiles: boolean,
): Findings | undefined {
  const sorted = sortIntoHsms(files, areParts || maySplitFiles);
  if (sorted === undefined) return undefined;
  const { hsms, splitsFiles } = sorted;
  if (splitsFiles ? !maySplitFiles : hsms.length === files.length) return undefined;
  const findings = hsms.flatMap(check);
  // A few files that only contradict each other are more likely excerpts of different HSMs than damaged.
  const areExcerpts = !areParts && !files.some((file) => file.hasFound(contradictions));
  const isMixed = hsms.some((hsm) =>
    hsm.hasFound(areExcerpts ? contradictions : ['mixed-streams']),
  );
  return isMixed ? undefined : findings;
}

/**
 * Checks the files as one log, if they look like the objects of an archive. Each of those mixes HSMs
 * but may be too short to show it, so alone it would have false gaps.
 */
function checkAsOne(
  files: readonly CheckedStream[],
  check: (stream: CheckedStream) => Findings,
  areParts: boolean,
): Findings | undefined {
  const [first] = files;
  const mixed = files.filter((file) => file.hasFound(signsOfMixing));
  if (first === undefined || (!areParts && mixed.length < 2)) return undefined;
  const combined = CheckedStream.combine(files, first.run);
  const findings = check(combined);
  return areParts || combined.hasFound(['mixed-streams']) ? findings : undefined;
}
