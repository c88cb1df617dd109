import { scriptedTexts, scriptStartUsecs } from '../../../fixtures/cluster/scriptedLog';

export type Files = Readonly<Record<string, string>>;

/** In seconds. */
export const [minute, hour, day] = [60, 3600, 86_400];

/** 10:00 on the eleventh day, and some microseconds that the result of a query does not have. */
export const startSecond = 10 * day + 2 * hour + 0.000137;

export function onBothHsms(second: number, command: string): readonly string[] {
  return [`${second} a ${command}`, `${second + 0.02} b ${command}`];
}

/** Exports of some keys in turn, on the connection that `logsWith` opens. */
export function exportsEvery(
  step: number,
  count: number,
  keys = [262200],
  from = startSecond,
): string[] {
  return Array.from(
    { length: count },
    (_, at) => `${from + at * step} a 900.1 WRAP_KEY ${keys[at % keys.length]}`,
  );
}

/** The logs of two HSMs on which `app` logs in every morning, and once more before some commands. */
export function logsWith(commands: readonly string[], loginSecond = startSecond - minute): Files {
  const last = Math.max(startSecond, ...commands.map((line) => parseFloat(line)));
  const mornings = Array.from({ length: Math.floor(last / day) + 1 }, (_, at) =>
    onBothHsms(at * day, `${at + 1}.1 LOGIN app`),
  );
  const lines = [...mornings.flat(), ...onBothHsms(loginSecond, '900.1 LOGIN app'), ...commands];
  const texts = scriptedTexts(lines.sort((one, other) => parseFloat(one) - parseFloat(other)));
  return Object.fromEntries(Array.from(texts, ([hsm, text]) => [`logs/${hsm}.log`, text]));
}

/** What the built-in query `key-exports` gives for the lines of `exportsEvery`. */
export function queryResultOf(lines: readonly string[]): Files {
  const rows = lines.map((line) => {
    const time = new Date(scriptStartUsecs / 1000 + Math.floor(parseFloat(line) * 1000));
    const timestamp = time.toISOString().replace('T', ' ').slice(0, -1);
    return `${timestamp},hsm-aaaaaaaaaaa,CN_WRAP_KEY,${line.split(' ').at(-1)},0,0xae10001,SUCCESS\n`;
  });
  const head = '@timestamp,@logStream,opcode,privateKey,publicKey,sessionHandle,responseText\n';
  return { 'exports.csv': head + rows.toReversed().join('') };
}

/** The inputs for which version 0.15.2 wrote the files in `test/fixtures/released/reviews-0.15.2/`, by their names. */
export const releasedInputs = {
  log: (lines) => logsWith(lines),
  'log-and-query': (lines) => ({ ...logsWith(lines), ...queryResultOf(lines) }),
  // Without a recent login, an incident is named after its first export.
  'old-login-and-query': (lines) => ({
    ...logsWith(lines, startSecond - 90 * minute),
    ...queryResultOf(lines),
  }),
} satisfies Record<string, (lines: readonly string[]) => Files>;

export const releasedExports = exportsEvery(minute, 3);

/** The same for files without an HSM's name, in which that version named no sender. */
export const unnamedInputs = {
  // The logout between two logins on one connection is missing.
  'unnamed-gap': (lines) => {
    const logins = Array.from({ length: 20 }, (_, at) => `${at + 1} a ${at + 100}.1 LOGIN app`);
    const lost = ['30 a 100.1 -', '31 a 100.1 LOGIN other'];
    return logsWith([...logins, ...lost, ...lines])['logs/hsm-aaaaaaaaaaa.log'] ?? '';
  },
  'unnamed-joined': (lines) => Object.values(logsWith(lines)).join(''),
} satisfies Record<string, (lines: readonly string[]) => string>;
