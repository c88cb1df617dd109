import type * as vscode from 'vscode';
import type { ExportSource } from '../../answers/export/exportedEvents';
import { clusterFromLogGroup } from '../../sources/model/logGroup';
import { parseSearchUri } from '../addresses/legacyAddresses';
import { parseStreamUri } from '../addresses/streamAddress';

export function toExportSource(uri: vscode.Uri): ExportSource {
  const address = parseStreamUri(uri) ?? parseSearchUri(uri);
  return {
    file: uri.scheme === 'file' ? uri.fsPath : uri.toString(),
    cluster: address && clusterFromLogGroup(address.logGroup).name,
  };
}
