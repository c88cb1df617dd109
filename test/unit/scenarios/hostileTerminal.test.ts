import assert from 'node:assert/strict';
import { explainAwsError } from '../../../src/sources/cloudwatch/errors/awsErrors';
import { HumanError } from '../../../src/sources/humanError';
import { itKeepsTextInert, stringsIn, type Surface } from '../../fixtures/hostileSurfaces';
import { hostileLog, hostileTexts } from '../../fixtures/hostileTexts';
import { runCommand } from '../cli/fakeIo';

/** What a command line writes to a terminal. */
async function terminalLines(...args: readonly string[]): Promise<readonly string[]> {
  const { stdout, stderr } = await runCommand(
    [...args, 'a.log'],
    { 'a.log': hostileLog },
    { isTerminal: true, width: 5000, hasColours: true },
  );
  return `${stdout}\n${stderr}`.split('\n').map((line) =>
    // oxlint-disable-next-line no-control-regex -- the colours are our own
    line.replace(/\u001b\[\d*m/g, ''),
  );
}

/** The error for an expired sign-in with a profile of this name. */
function expiredLoginError(profile: string): HumanError {
  const thrown = Object.assign(
    new Error(
      'The SSO session associated with this profile has expired. To refresh this SSO session run aws sso login with the corresponding profile.',
    ),
    {
      name: 'CredentialsProviderError',
    },
  );
  const connection = { name: 'prod', region: 'eu-central-1', profile };
  const error = explainAwsError(thrown, { connection, operation: 'DescribeLogGroups' });
  assert.ok(error instanceof HumanError && error.terminal !== undefined);
  return error;
}

const surfaces: Readonly<Record<string, Surface>> = {
  'the table of decode': { holds: 'all', longest: 2000, texts: () => terminalLines('decode') },
  'the output of check': { holds: 'none', texts: () => terminalLines('check') },
  'the output of summary': { holds: 'some', texts: () => terminalLines('summary') },
  'the JSON and SARIF output of check': {
    holds: 'none',
    async texts() {
      const json = await terminalLines('check', '--format', 'json');
      const sarif = await terminalLines('check', '--format', 'sarif');
      // Viewers of SARIF make links of it.
      for (const text of stringsIn(JSON.parse(sarif.join('\n')))) assert.doesNotMatch(text, /\]\(/);
      return [...json, ...sarif];
    },
  },
  'the suggested sign-in command': {
    holds: 'some',
    also: (command) =>
      // One word, in which no shell of any system finds a quote, a variable or a command.
      assert.match(command, /^aws sso login --profile (?:\w[\w.@+-]*|"[^"\u201c-\u201f`$!%\\]*")$/),
    texts: () => hostileTexts.map(({ text }) => expiredLoginError(text).terminal ?? ''),
  },
  'an error message': {
    holds: 'some',
    longest: 1100,
    texts: () => hostileTexts.map(({ text }) => expiredLoginError(text).message),
  },
};

describe('hostile text on a terminal is shown as plain text', () => itKeepsTextInert(surfaces));
