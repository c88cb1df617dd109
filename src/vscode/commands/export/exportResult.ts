import * as vscode from 'vscode';
import { pluralise } from '../../../log/text/quantities';
import { bareName, baseName } from '../../addresses/tabName';
import { writeFileAtomically } from '../../files/atomicFiles';
import { csvByteOrderMark } from '../../../log/export/csv';
import { HumanError } from '../../../sources/humanError';
import type { InsightsTable } from '../../../sources/model/insightsTable';
import { resultCsv, resultNdjson } from '../../../sources/insights/tableText';
import type { CommandFactory } from '../context';
import { askForTarget, proposeFolder, offerToOpen } from './exportTarget';
import { pickItem } from '../../ui/prompts';

/** Writes the whole result of a query into a file, as CSV or JSON lines. */
export const exportResult: CommandFactory =
  ({ results }) =>
  async () => {
    const uri = vscode.window.activeTextEditor?.document.uri;
    const result = uri && (await results.result(uri));
    if (uri === undefined || result === undefined) {
      throw new HumanError(vscode.l10n.t('Open the result of a query first.'));
    }
    const format = await pickItem(
      [
        {
          label: vscode.l10n.t('CSV'),
          description: '.csv',
          detail: vscode.l10n.t('For spreadsheets; nothing in it runs as a formula'),
          write: (table: InsightsTable) => csvByteOrderMark + resultCsv(table),
        },
        {
          label: vscode.l10n.t('JSON lines'),
          description: '.ndjson',
          detail: vscode.l10n.t('One JSON object per row, with the values that AWS returned'),
          write: resultNdjson,
        },
      ],
      { title: vscode.l10n.t('Export as') },
    );
    if (format === undefined) return;
    const target = await askForTarget(
      vscode.l10n.t('Export the result'),
      proposeFolder(undefined),
      `${bareName(uri)}${format.description}`,
    );
    if (target === undefined) return;
    await writeFileAtomically(target, new TextEncoder().encode(format.write(result.table)));
    const { length } = result.table.rows;
    const file = baseName(target);
    await offerToOpen(target, pluralise(length, '1 row is in {1}.', '{0} rows are in {1}.', file));
  };
