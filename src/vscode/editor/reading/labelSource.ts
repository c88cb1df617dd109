import type * as vscode from 'vscode';
import type { ClusterNames } from '../../../cluster/names/clusterNames';
import type { AuditLog } from '../../../log/table/auditLog';

/** What a provider asks for the labels of a document's keys. */
export interface LabelSource {
  /** The labels as far as they are known. It never waits. */
  namesOf(uri: vscode.Uri, log: AuditLog): ClusterNames | undefined;
  /** Fires when providers should ask again. */
  readonly onDidChange: vscode.Event<void>;
}
