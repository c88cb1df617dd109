import * as l10n from '@vscode/l10n';
import { readWhole, textOf } from '../../answers/input/wholeFile';
import { noteText } from '../../answers/note';
import { isOpen, type Finding } from '../../cluster/findings/finding';
import {
  isCovered,
  noveltyOf,
  type Novelty,
  type Reported,
  withoutReported,
} from '../../cluster/findings/reported';
import { levels } from '../../cluster/findings/rule';
import { distinct, groupedBy } from '../../cluster/findings/series';
import type { Verdict } from '../../cluster/findings/verdict';
import { readErrorMessage } from '../../sources/files/readErrors';
import { type Io, tell } from '../io';
import { fingerprinter, toolName } from '../sarif/sarifLog';

/** What an earlier audit reported, by fingerprint. */
export type Baseline = ReadonlyMap<string, Reported>;

/** An open finding, with what recognises it in a later run. */
export interface Alert {
  readonly finding: Finding;
  readonly fingerprint: string;
  readonly reported: Reported;
  /** Undefined without a baseline. */
  readonly novelty: Novelty | undefined;
}

/** The open findings of a verdict, in rank order. */
export function alertsOf(
  { findings, incidents }: Verdict,
  baseline: Baseline | undefined,
): readonly Alert[] {
  const byId = new Map(incidents.map((incident) => [incident.id, incident]));
  const fingerprintOf = fingerprinter();
  const ofFirstVersion = [...(baseline?.values() ?? [])].filter((one) => one.isOfFirstVersion);
  const byIncident = groupedBy(ofFirstVersion, ({ incident }) => incident);
  const known = new Map(
    (byIncident.size === 0 ? [] : incidents).map((incident) => [
      incident.id,
      distinct([incident.id, ...incident.names()]).flatMap((id) => byIncident.get(id) ?? []),
    ]),
  );
  return findings.filter(isOpen).map((finding) => {
    const { identity, otherIdentities, level, last, isState, incident } = finding;
    const fingerprint = fingerprintOf(identity);
    const through = isState ? undefined : byId.get(incident ?? '')?.extent.through;
    const reported = { level, last, through, incident };
    if (baseline === undefined) return { finding, fingerprint, reported, novelty: undefined };
    // Another rule may have told the same commands.
    const before = [fingerprint, ...otherIdentities.map((one) => fingerprinter()(one))]
      .map((one) => baseline.get(one))
      .find((one) => one !== undefined);
    const isKnown = before === undefined && isCovered(finding, known.get(incident ?? '') ?? []);
    const novelty = isKnown ? 'unchanged' : noveltyOf(finding, reported, before);
    return { finding, fingerprint, reported, novelty };
  });
}

/** What a verdict has that a baseline has not. */
export function newsOf(verdict: Verdict, baseline: Baseline | undefined): Verdict {
  if (baseline === undefined) return verdict;
  const known = alertsOf(verdict, baseline).filter(({ novelty }) => novelty === 'unchanged');
  return withoutReported(verdict, new Set(known.map(({ finding }) => finding)));
}

/** The properties of a SARIF result from which `readBaseline` restores `reported`. */
export function reportedProperties({ finding, reported }: Alert): object {
  const { level, incident, last, through } = reported;
  return { level, incident, ongoing: finding.isOngoing, lastUsecs: last, throughUsecs: through };
}

interface WrittenRun {
  readonly tool: { readonly driver: { readonly name: unknown } };
  readonly results: readonly {
    readonly partialFingerprints: { readonly primaryLocationLineHash: string };
    readonly properties: Readonly<Record<string, unknown>>;
  }[];
}

/**
 * Reads the output of `audit --format sarif`.
 * @returns null after printing an error
 */
export async function readBaseline(file: string, io: Io): Promise<Baseline | null> {
  let text: string | undefined;
  try {
    text = textOf(await readWhole(file, io));
    return baselineOf(text);
  } catch (error) {
    const sentence =
      text === undefined
        ? readErrorMessage(error, file)
        : l10n.t('it is not a baseline. Use the output of an earlier “audit --format sarif”.');
    tell(io, noteText({ file, sentence }));
    return null;
  }
}

/** @throws Error if the text is not the SARIF of an audit */
export function baselineOf(text: string): Baseline {
  const [{ tool, results }] = (JSON.parse(text) as { runs: [WrittenRun] }).runs;
  if (tool.driver.name !== toolName) throw new TypeError('Another tool');
  return new Map(
    results.map(({ partialFingerprints, properties }) => {
      const { lastUsecs, throughUsecs, ongoing } = properties;
      const level = levels.find((one) => one === properties.level);
      if (level === undefined) throw new TypeError('No level');
      const through = typeof throughUsecs === 'number' ? throughUsecs : undefined;
      const incident = typeof properties.incident === 'string' ? properties.incident : undefined;
      const isOfFirstVersion = ongoing === undefined;
      const reported = { level, last: Number(lastUsecs), through, incident, isOfFirstVersion };
      return [partialFingerprints.primaryLocationLineHash, reported];
    }),
  );
}
