import * as l10n from '@vscode/l10n';
import type { ExplorerModel } from '../../answers/explorerModel/explorerModel';
import { toPlainText } from '../../answers/explorerModel/viewModel';
import type { Search } from '../../log/search/search';
import { hostSlicing, inSlices } from '../../log/collections/slices';
import { printable } from '../../log/text/printable';
import type { TabLoading } from './tabLoading';

const maxRows = 100_000;

/** The table as text, below the warnings about it. */
export async function renderTableText(
  model: ExplorerModel,
  loading: TabLoading,
  search: Search,
): Promise<string> {
  await inSlices(model.finishTable(), hostSlicing);
  const { coverage, lines } = model.overview;
  const warnings = [...coverage.notes, ...loading.loader.notes(search, true)].flatMap(
    ({ isWarning, content }) => (isWarning ? toPlainText(content) : []),
  );
  if (loading.error !== undefined) warnings.push(printable(loading.error.message, 2048));
  if (lines > maxRows)
    warnings.push(
      l10n.t('The last {0} rows do not fit. Narrow the search in the explorer.', lines - maxRows),
    );
  const text = await inSlices(model.text(maxRows), hostSlicing);
  return [...warnings.map((warning) => `! ${warning}`), text].join('\n');
}
