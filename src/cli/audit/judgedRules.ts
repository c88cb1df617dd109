/** The hashes by which a baseline shows that it was judged by the same rules. */
import { hashRules, rulesInEffect } from '../../answers/questions/rulesHash';
import type { Verdict } from '../../cluster/findings/verdict';
import released from './releasedRules.json';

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
  const { rules, defaults, exceptions, thresholds } = rulesInEffect(verdict);
  const removal = Object.fromEntries(wording.map((name) => [name, null]));
  const unworded = (all: object) =>
    Object.fromEntries(Object.entries(all).map(([id, one]) => [id, applyPatch(one, removal)]));
  return hashRules([...[rules, defaults, exceptions].map(unworded), thresholds]);
}

/**
 * Versions 0.3.0 and 0.4.0 hashed the wording too. `releasedRules.json` restores it, newest first:
 * whoever rewords a built-in rule or threshold keeps its former text there.
 */
export function releasedHashes(verdict: Verdict): readonly string[] {
  let rules: unknown = rulesInEffect(verdict);
  return Object.values(released).map((patch) => {
    rules = applyPatch(rules, patch);
    return hashRules(rules);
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
