import * as vscode from 'vscode';
import { printable } from '../../log/text/printable';
import { withoutLinks } from '../../log/text/withoutLinks';
import { plainLabel } from '../editor/plainLabel';
import { connectionOf, type ConnectionNode, type MessageNode } from '../sidebar/nodes';
import { type AwsProfile, defaultRegion } from '../../sources/cloudwatch/profiles';
import { regions } from '../../sources/cloudwatch/regions';
import {
  type AwsConnection,
  profileAsName,
  regionName,
} from '../../sources/connections/connection';
import { checkConnections } from '../../sources/connections/connectionCheck';
import { HumanError } from '../../sources/humanError';
import { typeInTerminal } from '../remedies';
import type { CommandFactory, Context } from './context';
import { pickOrType } from './pickers/pickOrType';
import { withCancellableProgress } from './progress';
import { pickConnectionRow } from './pickers/rowPick';
import { tryConnection } from './tryConnection';
import { sampleUri } from './views/explore';
import { askText, confirm } from '../prompts';

const steps = 3;

function stepTitle(step: number): string {
  return vscode.l10n.t('Add an AWS connection ({0}/{1})', step, steps);
}

/**
 * Asks for profile, region and name, then adds the connection to the user settings and tries it.
 * Endpoint and prefix are rarely needed, so they can only be set in the settings.
 */
export const addConnection: CommandFactory = (context) => async () => {
  const { connections, profiles } = context;
  const profile = await askForProfile(await profiles());
  if (profile === undefined) return;
  const region = await askForRegion(stepTitle(2), await defaultRegion(profile.name));
  if (region === undefined) return;
  const problemOf = (name: string): string | undefined =>
    checkConnections([...connections.all(), { name, region }]).problems[0];
  // Without the region, which can be changed, and which the row shows anyway.
  let value = profileAsName(profile.name);
  for (let count = 2; problemOf(value) !== undefined; count++)
    value = `${profileAsName(profile.name)} ${count}`;
  const name = await askText({
    title: stepTitle(3),
    prompt: vscode.l10n.t('The name to show in the sidebar.'),
    value,
    validateInput: (text) => {
      const problem = problemOf(text);
      return problem === undefined ? undefined : withoutLinks(problem);
    },
  });
  if (name === undefined) return;
  const connection: AwsConnection = {
    name,
    region,
    ...(profile.name === undefined ? {} : { profile: profile.name }),
  };
  context.tree.startExpanded(name);
  await connections.add(connection);
  await tryConnection(context, name);
};

/** Asks for another region for a connection, given by its row, a row below it or its name. */
export const changeRegion: CommandFactory =
  (context) => async (chosen?: ConnectionNode | MessageNode | string) => {
    const row = typeof chosen === 'object' && chosen.kind === 'message' ? chosen.parent : chosen;
    const title = vscode.l10n.t('Change the region of which connection?');
    const asked = row ?? (await pickConnectionRow(context, title, false));
    if (asked === undefined) return;
    const name = typeof asked === 'string' ? asked : (connectionOf(asked)?.name ?? '');
    const connection = context.connections.byName(name);
    if (connection === undefined) {
      throw new HumanError(vscode.l10n.t('There is no connection "{0}".', name), 'addConnection');
    }
    const region = await askForRegion(
      vscode.l10n.t('Change the region of {0} from {1}', printable(name), connection.region),
      await defaultRegion(connection.profile),
    );
    if (region === undefined) return;
    await context.connections.setRegion(name, region);
    await tryConnection(context, name);
  };

/** @returns undefined on Escape; no `name` for the SDK's default credentials chain */
async function askForProfile(
  profiles: readonly AwsProfile[],
): Promise<{ readonly name: string | undefined } | undefined> {
  const items = [
    ...profiles.map(({ name, region }) => ({
      label: plainLabel(name),
      description: plainLabel(region ?? ''),
      name,
    })),
    {
      label: vscode.l10n.t('Default credentials'),
      description: vscode.l10n.t('environment, default profile, or the role of this machine'),
      name: undefined,
    },
  ];
  const chosen = await pickOrType({
    title: stepTitle(1),
    placeholder: vscode.l10n.t('Which profile of your AWS configuration?'),
    items,
    typed: () => undefined,
    refusal: (text) =>
      vscode.l10n.t('There is no profile “{0}”. To add one: aws configure --profile NAME', text),
  });
  return items.find(({ label }) => label === chosen);
}

/** @param preferred is listed first */
function askForRegion(title: string, preferred: string | undefined): Promise<string | undefined> {
  const items = regions.map(({ name, place }) => ({ label: name, description: place }));
  const first = items.filter(({ label }) => label === preferred);
  return pickOrType({
    title,
    placeholder: vscode.l10n.t('Which region? Choose one or type its name.'),
    items: [...first, ...items.filter(({ label }) => label !== preferred)],
    typed: (text) => (regionName.test(text) ? text : undefined),
    refusal: (text) =>
      vscode.l10n.t('“{0}” is not a region. Use a name such as eu-central-1.', text),
  });
}

export const editConnections: CommandFactory = () => () =>
  vscode.commands.executeCommand('workbench.action.openSettings', 'cloudhsm.connections');

/** Removes a connection from the sidebar, after asking. Nothing changes in AWS. */
export const removeConnection: CommandFactory = (context) => async (node?: ConnectionNode) => {
  const title = vscode.l10n.t('Remove which connection?');
  // The menu above the tree passes whichever row has the focus, even the sample.
  const { name } = node?.aws ?? (await pickConnectionRow(context, title, false)) ?? {};
  if (name === undefined) return;
  const question = withoutLinks(
    vscode.l10n.t('Remove the connection “{0}” from the sidebar?', name),
  );
  const detail = vscode.l10n.t('Nothing changes in AWS.');
  if (await confirm(question, detail, vscode.l10n.t('Remove')))
    await context.connections.remove(name);
};

/** Shows the bundled sample in the sidebar and the explorer, turning its setting on if needed. */
export const showSample: CommandFactory = (context) => async () => {
  if (!context.sample.value) await context.sample.write(true);
  await vscode.commands.executeCommand('cloudhsm.clusters.focus');
  await vscode.commands.executeCommand('cloudhsm.explore', await sampleUri(context));
};

/**
 * Types an error's sign-in command into a terminal. Without an error row, asks for a connection and
 * probes it.
 */
export const signIn: CommandFactory = (context) => async (node?: MessageNode) => {
  const command = node === undefined ? await askedCommand(context) : node.error?.terminal;
  if (command !== undefined) void typeInTerminal(command);
};

async function askedCommand(context: Context): Promise<string | undefined> {
  const connection = await pickConnectionRow(
    context,
    vscode.l10n.t('Sign in for which connection?'),
    false,
  );
  if (connection === undefined) return undefined;
  try {
    await withCancellableProgress(
      vscode.l10n.t('Asking AWS whether {0} is signed in', connection.name),
      (signal) => context.sourceOf(connection.name).clusters(signal)[Symbol.asyncIterator]().next(),
    );
  } catch (error) {
    if (error instanceof HumanError && error.terminal !== undefined) return error.terminal;
    throw error;
  }
  const sentence = vscode.l10n.t('The connection {0} is signed in.', connection.name);
  vscode.window.setStatusBarMessage(`$(check) ${plainLabel(sentence)}`, 8000);
  return undefined;
}
