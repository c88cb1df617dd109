import * as l10n from '@vscode/l10n';
import { findNodeAtLocation, parseTree, type Node } from 'jsonc-parser';
import { printable } from '../text/printable';
import { findHsmByAddress, type ListedHsm } from './links/hsmAddress';

/** A string in a configuration file, and where it is. */
export interface ClientSetting {
  readonly value: string;
  readonly offset: number;
  readonly length: number;
}

export interface ConfiguredCluster {
  readonly id: ClientSetting | undefined;
  /** The IP addresses that are enabled. */
  readonly addresses: readonly ClientSetting[];
}

/** The settings of a `cloudhsm-*.cfg` file that its schema cannot check. */
export interface ClientConfiguration {
  readonly clusters: readonly ConfiguredCluster[];
  /** Undefined if the client logs to the terminal. */
  readonly logFile: ClientSetting | undefined;
}

/** A cluster as `DescribeClusters` lists it. */
export interface ListedCluster {
  readonly id: string;
  readonly hsms: readonly ListedHsm[];
}

export interface SettingWarning {
  readonly setting: ClientSetting;
  readonly message: string;
}

const ipAddress = /^(?:[\d.]+|[\da-f]*:[\da-f:]+)$/i;

/** Tolerates syntax errors, since the file may be mid-edit. */
export function parseClientConfiguration(text: string): ClientConfiguration {
  const root = parseTree(text);
  const clusters = (nodeAt(root, 'clusters')?.children ?? []).map((entry) => ({
    id: settingAt(entry, 'cluster', 'cluster_id'),
    addresses: (nodeAt(entry, 'cluster', 'servers')?.children ?? [])
      .filter((server) => nodeAt(server, 'enable')?.value !== false)
      .flatMap((server) => settingAt(server, 'hostname') ?? [])
      .filter(({ value }) => ipAddress.test(value)),
  }));
  const isTerminal = settingAt(root, 'logging', 'log_type')?.value === 'term';
  return { clusters, logFile: isTerminal ? undefined : settingAt(root, 'logging', 'log_file') };
}

function nodeAt(parent: Node | undefined, ...path: string[]): Node | undefined {
  return parent && findNodeAtLocation(parent, path);
}

function settingAt(parent: Node | undefined, ...path: string[]): ClientSetting | undefined {
  const node = nodeAt(parent, ...path);
  return node?.type === 'string'
    ? { value: node.value as string, offset: node.offset, length: node.length }
    : undefined;
}

/** Warns about addresses that match no HSM in the cluster. A cluster without an id is identified by its addresses. */
export function checkAddresses(
  { id, addresses }: ConfiguredCluster,
  listed: readonly ListedCluster[],
): readonly SettingWarning[] {
  const clusters = listed.filter((cluster) =>
    id === undefined
      ? addresses.some(({ value }) => findHsmByAddress(value, cluster.hsms) !== undefined)
      : cluster.id === id.value,
  );
  if (id !== undefined && clusters.length === 0) {
    const message = l10n.t(
      'No connection lists {0}, so its addresses were not checked. Correct the id, or add a connection to its account and region.',
      printable(id.value),
    );
    return [{ setting: id, message }];
  }
  const hsms = clusters.flatMap((cluster) => cluster.hsms);
  const names = [...new Set(clusters.map((cluster) => printable(cluster.id)))].join(', ');
  return addresses
    .filter(({ value }) => findHsmByAddress(value, hsms) === undefined)
    .map((setting) => ({
      setting,
      message:
        clusters.length === 0
          ? l10n.t(
              'No connection lists an HSM at {0}. Correct the address, or add a connection to its account and region.',
              setting.value,
            )
          : l10n.t(
              'No HSM of {0} has the address {1}. Remove it, or replace it with the address of an active HSM.',
              names,
              setting.value,
            ),
    }));
}
