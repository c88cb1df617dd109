import * as assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { HumanError } from '../../../src/sources/humanError';
import { clusterFromLogGroup } from '../../../src/sources/model/logGroup';
import { healthViewType } from '../../../src/vscode/addresses/schemes';
import type { HealthActions } from '../../../src/vscode/health/healthView';
import { HealthViews } from '../../../src/vscode/health/healthViews';
import { allTabs } from '../../../src/vscode/platform/openTexts';
import { projectRoot } from '../../host/projectPaths';
import { activateExtension, closeEditors, until } from '../openDocuments';

interface SavedTab {
  readonly title: string;
  readonly workspaceState: Record<string, object>;
}

describe('a Health tab of an earlier extension host', () => {
  const id = 'cluster-abcdefghij2';
  const labels = (): readonly string[] => allTabs().map(({ label }) => label);
  afterEach(closeEditors);

  /** Opens Health beside a tab with that title, and returns the state that the new tab saves. */
  async function openBeside(title: string | undefined, nameTag: string): Promise<unknown> {
    const file = path.join(projectRoot, 'test', 'fixtures', 'released', 'healthTab-0.9.0.json');
    const released = JSON.parse(await readFile(file, 'utf8')) as SavedTab;
    const { extensionUri } = await activateExtension();
    await closeEditors();
    vscode.window.createWebviewPanel(
      healthViewType,
      title ?? released.title,
      vscode.ViewColumn.One,
    );
    await until('the former tab is open', () => labels().length === 1);
    let saved: unknown;
    const memento = {
      keys: () => Object.keys(released.workspaceState),
      get: (key: string) => released.workspaceState[key],
      update: (_: string, state: unknown) => Promise.resolve(void (saved = state)),
    } as vscode.Memento;
    const views = new HealthViews({
      keptSafety: { addCalls: () => undefined },
      extensionUri,
      sourceOf: () => {
        throw new HumanError('This test has no connection.');
      },
      retries: { request: () => undefined },
      workspaceState: memento,
      logError: () => undefined,
    });
    const viewed = { connection: 'prod', cluster: clusterFromLogGroup(`/aws/cloudhsm/${id}`) };
    await views.show(viewed, nameTag, { globalState: memento } as HealthActions);
    await until('the new tab saves its state', () => saved !== undefined);
    return saved;
  }

  for (const [kind, title] of [
    ['0.9.0 left it', undefined],
    ['the cluster had another name', `Health of staging (${id})`],
  ] as const) {
    it(`is replaced, with its state, if ${kind}`, async () => {
      const state = await openBeside(title, 'payments-prod');
      assert.deepEqual(labels(), [`Health of payments-prod (${id})`]);
      assert.deepEqual(state, { ...Object(state), view: 'table', nameTag: 'payments-prod' });
    });
  }

  it('stays if only its name looks like the id', async () => {
    const other = `Health of (${id}) (cluster-other)`;
    await openBeside(other, 'payments-prod');
    assert.deepEqual(labels(), [other, `Health of payments-prod (${id})`]);
  });
});
