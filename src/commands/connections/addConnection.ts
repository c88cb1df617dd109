import * as vscode from 'vscode';
import { withoutLinks } from '../../audit/text/withoutLinks';
import { plainLabel } from '../../editor/plainLabel';
import { defaultRegion, type AwsProfile } from '../../sources/cloudwatch/login/profiles';
import { regions } from '../../sources/cloudwatch/regions';
import type { AwsConnection } from '../../sources/connections/connection';
import { checkConnections } from '../../sources/connections/connectionCheck';
import type { CommandFactory } from '../context';
import { pickOrType } from '../pickOrType';

const steps = 3;

function title(step: number): string {
  return vscode.l10n.t('Add an AWS connection ({0}/{1})', step, steps);
}

/**
 * Asks for profile, region and name, then adds the connection to the user settings. Endpoint and
 * prefix are rarely needed, so they can only be set in the settings.
 */
export const addConnection: CommandFactory =
  ({ connections, profiles }) =>
  async () => {
    const profile = await askForProfile(await profiles());
    if (profile === undefined) return;
    const region = await askForRegion(profile.name);
    if (region === undefined) return;
    const name = await askForName(defaultName(profile.name, region), (text) => {
      const others = connections.all();
      const [problem] = checkConnections([...others, { name: text, region }]).problems;
      return problem === undefined ? undefined : withoutLinks(problem);
    });
    if (name === undefined) return;
    const connection: AwsConnection = {
      name,
      region,
      ...(profile.name === undefined ? {} : { profile: profile.name }),
    };
    await connections.add(connection);
    await vscode.commands.executeCommand('cloudhsm.clusters.focus');
  };

/** Profile names may contain slashes; connection names may not. */
function defaultName(profile: string | undefined, region: string): string {
  return `${profile ?? 'default'}@${region}`.replace(/[\p{Cc}/\\]/gu, '-');
}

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
    title: title(1),
    placeholder: vscode.l10n.t('Which profile of your AWS configuration?'),
    items,
    typed: () => undefined,
    refusal: (text) =>
      vscode.l10n.t('There is no profile “{0}”. To add one: aws configure --profile NAME', text),
  });
  return items.find(({ label }) => label === chosen);
}

async function askForRegion(profile: string | undefined): Promise<string | undefined> {
  const preferred = await defaultRegion(profile);
  const items = regions.map(({ name, place }) => ({ label: name, description: place }));
  const first = items.filter(({ label }) => label === preferred);
  return pickOrType({
    title: title(2),
    placeholder: vscode.l10n.t('Which region? Choose one or type its name.'),
    items: [...first, ...items.filter(({ label }) => label !== preferred)],
    typed: (text) => (/^[a-z]{2,5}(-[a-z]+)+-\d+$/.test(text) ? text : undefined),
    refusal: (text) => vscode.l10n.t('“{0}” is no region. Write it as in eu-central-1.', text),
  });
}

/** @param problem returns the validation message for a name */
function askForName(
  value: string,
  problem: (name: string) => string | undefined,
): Thenable<string | undefined> {
  return vscode.window.showInputBox({
    title: title(3),
    prompt: vscode.l10n.t('What shall it be called in the sidebar?'),
    value,
    ignoreFocusOut: true,
    validateInput: problem,
  });
}
