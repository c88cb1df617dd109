/** The hashes by which a baseline shows that it was judged by the same rules. */
import { hashRules, rulesInEffect } from '../../answers/questions/rulesHash';
import type { Verdict } from '../../cluster/findings/verdict';
import released from './releasedRules.json';

type RulesInEffect = ReturnType<typeof rulesInEffect>;

const wording = [
  'title',
  'description',
  'advice',
  'falsepositives',
  'references',
  'reason',
  'status',
];

/** Hashes the rules without their descriptive texts, so that rewording keeps a baseline valid. */
export function hashRuleLogic(verdict: Verdict): string {
  return hashUnworded(rulesInEffect(verdict));
}

function hashUnworded({ rules, defaults, exceptions, thresholds }: RulesInEffect): string {
  const removal = Object.fromEntries(wording.map((name) => [name, null]));
  const unworded = (all: object) =>
    Object.fromEntries(Object.entries(all).map(([id, one]) => [id, applyPatch(one, removal)]));
  return hashRules([...[rules, defaults, exceptions].map(unworded), thresholds]);
}

/**
 * The hashes that earlier versions gave the same rules. `releasedRules.json` restores their rules, newest first: it
 * removes those that were added since, and has the former wording, which versions 0.3.0 and 0.4.0 hashed too.
 */
export function releasedHashes(verdict: Verdict): readonly string[] {
  let rules = rulesInEffect(verdict);
  return Object.values(released).flatMap((patch) => {
    rules = applyPatch(rules, patch) as RulesInEffect;
    return [hashUnworded(rules), hashRules(rules)];
  });
}

/** Like a JSON merge patch, in which null removes a member. It restores no rule that is turned off. */
function applyPatch(value: unknown, patch: unknown): unknown {
  if (typeof patch !== 'object' || patch === null || Array.isArray(patch))
    return patch ?? undefined;
  if (value === undefined) return undefined;
  const result: Record<string, unknown> = { ...value };
  for (const [name, one] of Object.entries(patch)) result[name] = applyPatch(result[name], one);
  return result;
}
