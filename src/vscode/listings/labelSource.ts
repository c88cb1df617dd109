import type * as vscode from 'vscode';
import type { ClusterNames } from '../../cluster/record/names/clusterNames';
import type { AuditLog } from '../../log/table/auditLog';

/** Supplies the labels of a document's keys to hovers, hints and the outline. */
export interface LabelSource {
  /** Returns the labels known so far, without waiting. */
  namesOf(uri: vscode.Uri, log: AuditLog): ClusterNames | undefined;
  /** Fires when providers should ask again. */
  readonly onDidChange: vscode.Event<void>;
}
