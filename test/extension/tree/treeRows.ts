import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { ClusterTree } from '../../../src/vscode/tree/clusterTree';
import { Favourites } from '../../../src/vscode/tree/favourites';
import { parentNodeOf, type TreeNode } from '../../../src/vscode/tree/nodes';
import { TreeTimeFormat } from '../../../src/vscode/tree/itemText';
import { checkConnections } from '../../../src/sources/connections/connectionCheck';
import { HumanError } from '../../../src/sources/humanError';
import type { LogSource } from '../../../src/sources/model/logSource';

export function createMemento(): vscode.Memento {
  const values = new Map<string, unknown>();
  return {
    keys: () => [...values.keys()],
    get: (key: string, fallback?: unknown) => values.get(key) ?? fallback,
    update: (key: string, value: unknown) => {
      values.set(key, value);
      return Promise.resolve();
    },
  } as vscode.Memento;
}

export interface Row {
  readonly node: TreeNode;
  readonly item: vscode.TreeItem;
  readonly label: string;
}

interface TreeSettings {
  readonly showSample?: boolean;
  readonly nowMs?: number;
  /** The connections setting. Defaults to one connection per source. */
  readonly settings?: unknown;
}

/** A cluster tree with accessors for tests. */
export function treeOf(
  sources: Readonly<Record<string, LogSource>>,
  { showSample = false, nowMs = Date.UTC(2026, 5, 1), settings }: TreeSettings = {},
) {
  const setting =
    settings ??
    Object.keys(sources)
      .filter((name) => name !== 'sample')
      .map((name) => ({ name, region: 'us-east-1' }));
  const checkSetting = () => checkConnections(setting);
  const reported: unknown[] = [];
  const changed: (TreeNode | undefined)[] = [];
  const tree = new ClusterTree(
    {
      all: () => checkSetting().connections,
      problems: () => checkSetting().problems,
      source: (name) => {
        const source = sources[name];
        if (source === undefined) throw new HumanError(`No ${name}.`, 'addConnection');
        return source;
      },
    },
    { value: showSample },
    { command: 'cloudhsm.openStream', title: 'Open' },
    (error) => reported.push(error),
    new TreeTimeFormat(() => nowMs, 'en'),
    new Favourites(createMemento()),
  );
  tree.onDidChangeTreeData((node) => changed.push(node));
  const rows = async (parent?: Row): Promise<readonly Row[]> =>
    (await tree.getChildren(parent?.node)).map((node) => {
      const item = tree.getTreeItem(node);
      assert.equal(typeof item.label, 'string', 'a label with highlights');
      assert.equal(parentNodeOf(node), parent?.node);
      return { node, item, label: item.label as string };
    });
  const row = async (label: string, parent?: Row): Promise<Row> => {
    const children = await rows(parent);
    const found = children.find((child) => child.label === label);
    assert.ok(found, `${label} is not among ${children.map((child) => child.label).join(', ')}`);
    return found;
  };
  return { tree, rows, row, reported, changed };
}

export function labels(rows: readonly Row[]): readonly string[] {
  return rows.map(({ label }) => label);
}

export function icon({ item }: Row): string | undefined {
  return item.iconPath instanceof vscode.ThemeIcon ? item.iconPath.id : undefined;
}
