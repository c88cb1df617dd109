import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { Connections } from '../../../src/sources/connections/connections';
import { HumanError } from '../../../src/sources/humanError';
import { addConnection, changeRegion } from '../../../src/vscode/commands/connections';
import type { Context } from '../../../src/vscode/commands/context';
import { answer, stopAnswering } from '../answers';
import { FakePick } from '../fakePick';
import { FakeSource } from '../fakeSource';
import { activated } from '../openDocuments';

describe('a connection that is added or moved to another region', () => {
  const { createQuickPick } = vscode.window;
  let stored: readonly unknown[];
  let said: string[][];
  let signedOut: HumanError | undefined;
  before(activated);
  beforeEach(() => {
    [stored, said, signedOut] = [[], [], undefined];
    answer('showInputBox', () => 'prod');
    for (const kind of ['showInformationMessage', 'showErrorMessage'] as const) {
      answer(kind, (...words: string[]) => void said.push(words));
    }
  });
  afterEach(() => {
    stopAnswering();
    Object.assign(vscode.window, { createQuickPick });
  });

  const connections = new Connections(
    {
      get value() {
        return stored;
      },
      write: (list) => Promise.resolve(void (stored = list)),
      onDidChange: () => ({ dispose: () => undefined }),
    },
    {
      sample: () => assert.fail(),
      aws: ({ region }) =>
        Object.assign(new FakeSource(region === 'eu-west-1' ? [[], ['cluster-a']] : [[]]), {
          failure: signedOut,
        }),
    },
  );
  const context = {
    connections,
    sourceOf: (name: string) => connections.source(name),
    profiles: () => Promise.resolve([]),
    tree: {},
    log: { warn: () => undefined },
  } as unknown as Context;

  /** Chooses these rows in the next quick picks. */
  function choose(...labels: string[]): void {
    const create = (): FakePick => {
      const pick = new FakePick();
      pick.activeItems = [{ label: labels.shift() ?? '' }];
      pick.show = () => pick.accept();
      return pick;
    };
    Object.assign(vscode.window, { createQuickPick: create });
  }

  it('is tried, and offers another region if it has no clusters', async () => {
    choose('Default credentials', 'us-west-2', 'eu-west-1');
    await addConnection(context)();
    assert.equal(context.tree.added, 'prod');
    assert.match(said[0]?.[0] ?? '', /"prod" works, but no log group in us-west-2 begins with/);
    assert.equal(said[0]?.[1], 'Change Region…');
    await changeRegion(context)('prod' as never);
    assert.deepEqual(stored, [{ name: 'prod', region: 'eu-west-1' }]);
    assert.match(said[1]?.[0] ?? '', /"prod" works\.$/);
  });

  it('is kept if the user is not signed in, and offers to sign in', async () => {
    signedOut = new HumanError('Signed out.', 'signIn', { terminal: 'aws login' });
    choose('Default credentials', 'eu-north-1');
    await addConnection(context)();
    assert.deepEqual(said, [['Signed out.', 'Sign In']]);
    assert.deepEqual(stored, [{ name: 'prod', region: 'eu-north-1' }]);
  });
});
