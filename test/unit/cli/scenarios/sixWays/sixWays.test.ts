/** Draws months of ordinary administration and misdeeds, runs some nights, and audits an ended month by six ways. */
import assert from 'node:assert/strict';
import fc from 'fast-check';
import { caseCount } from '../../../../host/caseCount';
import { testEnvironment } from '../../../../host/testEnvironment';
import { findDisagreements, findTakenByCheckpoint } from './agreement';
import { formatCall } from './calls';
import { between, type ChoiceRanges, type Choices, drawChoices } from './choices';
import { composeHistory } from './history';
import { playHistory } from './playHistory';
import { findUntruths } from './truth';
import { readVerdict } from './verdicts';

const { constant, constantFrom } = fc;

/** Histories that free choices would seldom give. Each takes over a second, so `npm test` plays only three. */
const plots: Readonly<Record<string, Partial<ChoiceRanges>>> = {
  'an administrator clones the cluster every few months': {
    month: between(7, 8),
    drillsApartDays: between(95, 105),
    nightsApartDays: constant(80),
  },
  'an account policy cuts the retention': {
    retentionDays: constantFrom(90, 400, Infinity),
    delayDays: between(10, 20),
    misdeed: constant('cut by policy'),
  },
  'a shorter policy is added beside a longer one @slow': {
    retainedBy: constant('policy'),
    retentionDays: constant(90),
    delayDays: between(65, 70),
    chore: constant('shorter policy'),
    choreTiming: constant('afterwards'),
    misdeed: constantFrom(undefined, 'backup shared'),
  },
  'an old policy overrides a short retention': {
    month: between(6, 8),
    retainedBy: constant('policy'),
    retentionDays: constant(30),
    delayDays: between(10, 20),
    nightsApartDays: constant(40),
    runsAfterMonth: constant(true),
    chore: constant('overridden retention'),
    choreTiming: constant('afterwards'),
    misdeed: constant(undefined),
  },
  'a stream is deleted after the retention was briefly short @slow': {
    retainedBy: constant('log group'),
    retentionDays: constantFrom(400, Infinity),
    replacesHsm: constant(true),
    misdeed: constant('stream deleted after a brief cut'),
  },
  'events expire between two nights, but files have them @slow': {
    retentionDays: constant(30),
    delayDays: between(10, 20),
    nightsApartDays: constant(80),
    runsAfterMonth: constant(true),
    misdeed: constantFrom(undefined, 'backup shared'),
  },
  'a stream is deleted after a night has cached it @slow': {
    retentionDays: constantFrom(400, Infinity),
    nightsApartDays: constant(25),
    misdeed: constant('stream deleted'),
    misdeedTiming: constant('afterwards'),
  },
};

async function assertOneVerdict(choices: Choices): Promise<void> {
  const history = composeHistory(choices);
  const { runs, verified } = await playHistory(history);
  const verdicts = runs.map((run) => readVerdict(run, history));
  const faults = verdicts.flatMap((verdict) => [
    ...findUntruths(verdict, history),
    ...verdicts.flatMap((other) => findDisagreements(verdict, other, history)),
    ...(verdict.way === verified?.way
      ? findTakenByCheckpoint(verdict, readVerdict(verified, history))
      : []),
  ]);
  const story = [
    ...history.calls.flatMap((call) =>
      call.purpose === 'job' ? [] : `${formatCall(call)}: ${JSON.stringify(call.request)}`,
    ),
    ...history.nightsMs.map((timeMs) => `Night at ${new Date(timeMs).toISOString()}`),
    `Audit at ${new Date(history.auditMs).toISOString()}`,
  ];
  assert.ok(faults.length === 0, [...faults, '', ...story].join('\n'));
}

describe('a history that is audited by six ways', () => {
  const { seed = 0 } = fc.readConfigureGlobal();
  /** @param offset gives each test, and each seed of the run, histories of its own */
  const tryHistories = (narrowed: Partial<ChoiceRanges>, numRuns: number, offset: number) =>
    fc.assert(fc.property(drawChoices(narrowed), assertOneVerdict), {
      numRuns,
      seed: seed * 100_000 + offset,
    });

  for (const [at, [plot, narrowed]] of Object.entries(plots).entries())
    it(`has one verdict if ${plot}`, () => tryHistories(narrowed, caseCount(2), -at));

  for (let number = 1; number <= Number(process.env[testEnvironment.histories] ?? 8); number++)
    it(`has one verdict in random history ${number} @slow`, () => tryHistories({}, 1, number));
});
