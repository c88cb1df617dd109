import * as vscode from 'vscode';
import { systemClock } from '../sources/clock';
import type { RequestLog } from '../sources/cloudwatch/calls/requestLog';
import { RequestRates } from '../sources/cloudwatch/calls/requestRates';
import { CloudWatchSource } from '../sources/cloudwatch/cloudWatchSource';
import { MfaSessions } from '../sources/cloudwatch/credentials/mfaSessions';
import { KeptSafety } from '../sources/clusterHealth/keptSafety';
import { Connections } from '../sources/connections/connections';
import { LazySource } from '../sources/model/lazySource';
import { ConfigValue } from './platform/configValue';
import { ConnectionRetries } from './platform/connectionRetries';
import { editorProxy } from './platform/editorProxy';
import { lazy } from './platform/lazy';
import type { FindSource } from './streams/streamDocuments';
import type { ClusterTree } from './tree/clusterTree';
import { askForMfaCode, showSignInWarning } from './ui/credentialPrompts';

interface AccessHost {
  readonly globalState: vscode.Memento;
  readonly logError: (error: unknown) => void;
}

/** The window's connections, with the sign-ins and request quotas that they share. */
export function openAwsAccess(
  watchRequest: ClusterTree['watchRequest'],
  requestLog: RequestLog,
  { globalState, logError }: AccessHost,
) {
  let renewals = 0;
  const mfa = new MfaSessions(askForMfaCode, { warn: showSignInWarning });
  const retries = new ConnectionRetries();
  const clientOptions = {
    renewals: () => renewals,
    mfa,
    proxy: editorProxy,
    requestLog,
    onSharedName: warnOfSharedName,
    rates: new RequestRates(systemClock),
    watchRequest: (name: string, action: string) => {
      const listeners = [watchRequest(name, action), retries.watchRequest(name)];
      return () => listeners.forEach((onSuccess) => onSuccess?.());
    },
  };
  const connections = new Connections(new ConfigValue<unknown>('connections', []), {
    sample: sampleSource,
    aws: (connection) => new CloudWatchSource(connection, clientOptions),
  });
  const sourceOf: FindSource = (name) => connections.source(name);
  const allowPrompts = (): void => mfa.allowPrompts();
  /** For views that read only when the user asks, and so may prompt for an MFA code again. */
  const promptingSourceOf: FindSource = (name) => {
    allowPrompts();
    return sourceOf(name);
  };
  const renewCredentials = (): number => renewals++;
  return {
    connections,
    clientOptions,
    retries,
    keptSafety: new KeptSafety({
      get: (key) => globalState.get(key),
      set: (key, seen) => void globalState.update(key, seen).then(undefined, logError),
    }),
    sourceOf,
    promptingSourceOf,
    allowPrompts,
    renewCredentials,
  };
}

/** Warns that a name is ambiguous: a tab, link or query may predate another account's log group of that name. */
function warnOfSharedName(logGroup: string, account: string): void {
  const sentence =
    'Reading {0} in account {1}. Another account has a log group of that name: open it from the list of clusters.';
  void vscode.window.showWarningMessage(vscode.l10n.t(sentence, logGroup, account));
}

function sampleSource(): LazySource {
  return new LazySource(
    lazy(async () => {
      const { SampleSource } = await import(
        /* webpackChunkName: "sample" */ '../sources/sample/sampleSource.js'
      );
      return new SampleSource();
    }),
  );
}
