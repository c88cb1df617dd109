import { createHash } from 'node:crypto';
import { bundledThresholds } from '../../cluster/findings/rules/rule';
import type { Verdict } from '../../cluster/findings/verdict';

/**
 * The SHA-256 of the rules in effect, in hexadecimal: the built-in and the team's rules with their
 * levels, the thresholds and the exceptions. It does not depend on the logs or on the layout of the
 * rules file. Reviews are left out, so that two audits by the same rules have the same hash.
 */
export function hashRulesInEffect(verdict: Verdict): string {
  return hashRules(rulesInEffect(verdict));
}

export function rulesInEffect({ rules, rulesWithoutInput }: Verdict) {
  const all = [...rules.rules, ...rulesWithoutInput];
  return {
    rules: Object.fromEntries(all.map((rule) => [rule.id, rule])),
    // Not merged: setting a threshold has an effect even if the value is the default.
    defaults: bundledThresholds,
    thresholds: rules.thresholds ?? {},
    exceptions: rules.exceptions,
  };
}

export function hashRules(inEffect: unknown): string {
  return createHash('sha256').update(JSON.stringify(inEffect, sortedMembers)).digest('hex');
}

function sortedMembers(_name: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)));
}
