import * as vscode from 'vscode';
import { printable } from '../../log/text/printable';
import { withoutLinks } from '../../log/text/withoutLinks';
import { plainLabel } from '../ui/plainLabel';
import { connectionNodeOf, type ConnectionNode, type MessageNode } from '../tree/nodes';
import {
  type AwsProfile,
  findDefaultRegion,
  findProfileInUse,
} from '../../sources/cloudwatch/credentials/profiles';
import { regionsToSearch } from '../../sources/cloudwatch/regions';
import {
  type AwsConnection,
  profileAsName,
  regionalName,
  regionName,
  sampleConnectionName,
} from '../../sources/model/connection';
import { checkConnections } from '../../sources/connections/connectionCheck';
import { HumanError } from '../../sources/humanError';
import { typeInTerminal } from '../ui/remedies';
import type { CommandFactory, CommandContext } from './context';
import { pickOrType } from './pickers/pickOrType';
import { withCancellableProgress } from '../ui/progress';
import { pickRegions, searchAndPickRegions } from './pickers/regionPick';
import { pickAmong, pickConnectionRow } from './pickers/rowPick';
import { tryConnection } from './tryConnection';
import { findSampleUri } from './views/explore';
import { askText, confirm } from '../ui/prompts';
import { executeCommand } from '../platform/commandIds';

const stepCount = 3;

function stepTitle(step: number): string {
  return vscode.l10n.t('Add an AWS connection ({0}/{1})', step, stepCount);
}

/**
 * Asks for profile, region and name, then adds the connection to the user settings and tries it.
 * Endpoint and prefix are rarely needed, so they can only be set in the settings.
 */
export const addConnection: CommandFactory = (context) => async () => {
  const profile = await askForProfile(await context.profiles());
  if (profile === undefined) return;
  const usualRegion = (await findDefaultRegion(profile.name)) ?? '';
  const draft: AwsConnection = {
    name: profileAsName(profile.name),
    region: regionName.test(usualRegion) ? usualRegion : 'us-east-1',
    ...(profile.name === undefined ? {} : { profile: profile.name }),
  };
  const [region, ...others] = await pickRegions(context, stepTitle(2), draft);
  if (region === undefined) return;
  if (others.length > 0) return addRegions(context, draft, [region, ...others]);
  const name = await askText({
    title: stepTitle(3),
    prompt: vscode.l10n.t('The name to show in the sidebar.'),
    value:
      checkName(context, draft.name) === undefined
        ? draft.name
        : proposeName(context, { ...draft, region }),
    validateInput: (text) => {
      const problem = checkName(context, text);
      return problem === undefined ? undefined : withoutLinks(problem);
    },
  });
  if (name === undefined) return;
  await context.connections.add({ ...draft, name, region });
  await tryConnection(context, name);
};

/** @returns why a new connection cannot have this name */
function checkName({ connections }: CommandContext, name: string): string | undefined {
  return checkConnections([...connections.all(), { name, region: 'us-east-1' }]).problems[0];
}

/** An unused name with the region. It has a number only if that name is taken, as after a change of the region. */
function proposeName(context: CommandContext, { profile, region }: AwsConnection): string {
  let name = regionalName(profile, region);
  for (let count = 2; checkName(context, name) !== undefined; count++)
    name = `${regionalName(profile, region)} ${count}`;
  return name;
}

/** Adds and tries a copy of a connection in each of these regions that does not have one. */
async function addRegions(
  context: CommandContext,
  original: AwsConnection,
  regions: readonly string[],
) {
  const added: string[] = [];
  for (const region of regions) {
    const copy = { ...original, name: proposeName(context, { ...original, region }), region };
    if (context.connections.has(copy)) continue;
    await context.connections.add(copy);
    added.push(copy.name);
  }
  await Promise.all(added.map((name) => tryConnection(context, name)));
}

/** Looks for clusters in all regions with a connection's credentials, and adds those picked. */
export const findClusters: CommandFactory = (context) => async (chosen?: MessageNode) => {
  const roots = context.tree.connectionNodes();
  const searchable = roots.filter(({ aws }) => aws && regionsToSearch(aws).length > 0);
  if (searchable.length === 0) {
    const sentence = 'No connection can reach other regions. Add one without a custom endpoint.';
    throw new HumanError(vscode.l10n.t(sentence), 'addConnection');
  }
  const title = vscode.l10n.t('Look in all regions with which connection?');
  const root = chosen ? connectionNodeOf(chosen) : await pickAmong(context, searchable, title);
  if (root?.aws === undefined) return;
  await addRegions(context, root.aws, await searchAndPickRegions(context, root.aws));
};

/** Asks for another region for a connection, given by its row, a row below it or its name. */
export const changeRegion: CommandFactory =
  (context) => async (chosen?: ConnectionNode | MessageNode | string) => {
    const row = typeof chosen === 'object' && chosen.kind === 'message' ? chosen.parent : chosen;
    const title = vscode.l10n.t('Change the region of which connection?');
    const asked = row ?? (await pickConnectionRow(context, title, false));
    if (asked === undefined) return;
    const name = typeof asked === 'string' ? asked : (connectionNodeOf(asked)?.name ?? '');
    const connection = context.connections.byName(name);
    if (connection === undefined) {
      throw new HumanError(vscode.l10n.t('There is no connection "{0}".', name), 'addConnection');
    }
    const [region, ...others] = await pickRegions(
      context,
      vscode.l10n.t('Change the region of {0} from {1}', printable(name), connection.region),
      connection,
    );
    if (region === undefined) return;
    await context.connections.setRegion(name, region);
    await addRegions(context, connection, others);
    await tryConnection(context, name);
  };

/** @returns undefined on Escape; no `name` for the SDK's default credentials chain */
async function askForProfile(
  profiles: readonly AwsProfile[],
): Promise<{ readonly name: string | undefined } | undefined> {
  // Enter then takes the profile that the AWS CLI would use.
  const current = await findProfileInUse();
  const rankOf = ({ name }: AwsProfile): number => Number(name !== current.name);
  const items = [
    ...profiles
      .toSorted((one, other) => rankOf(one) - rankOf(other))
      .map(({ name, region }) => ({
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
    parseTyped: () => undefined,
    describeInvalid: (text) =>
      vscode.l10n.t('There is no profile “{0}”. To add one: aws configure --profile NAME', text),
  });
  return items.find(({ label }) => label === chosen);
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
  if (!context.showSample.value) await context.showSample.write(true);
  context.tree.expand(sampleConnectionName);
  await vscode.commands.executeCommand('cloudhsm.clusters.focus');
  await executeCommand('cloudhsm.explore', await findSampleUri(context));
};

/**
 * Types an error's sign-in command into a terminal. Without an error row, asks for a connection and
 * probes it.
 */
export const signIn: CommandFactory = (context) => async (node?: MessageNode) => {
  const command = node === undefined ? await findSignInCommand(context) : node.error?.terminal;
  if (command !== undefined) void typeInTerminal(command);
};

async function findSignInCommand(context: CommandContext): Promise<string | undefined> {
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
