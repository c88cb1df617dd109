/** Times hovers on the same fields of the same events, in a raw log and in JSON. */
import * as vscode from 'vscode';
import { Locale } from '../../../src/log/time/moments';
import { ConfigValue } from '../../../src/vscode/platform/configValue';
import { AuditHover } from '../../../src/vscode/hovers/auditHover';
import { buildEmbeddedHover } from '../../../src/vscode/hovers/embeddedHover';
import { ForeignDocumentHover } from '../../../src/vscode/hovers/foreignDocumentHover';
import { AuditDocuments } from '../../../src/vscode/editor/reading/auditDocuments';
import { amount, median } from '../measure';
import type { HoverTime } from './times';

const files = ['wrapped.hsmaudit', 'indented.json', 'one-line.json'];
const labels = ['Time', 'Sequence No', 'Command Type', 'Opcode', 'Session Handle', 'Response'];
const places = amount(240, 6);
const rounds = amount(9, 1);

function positionsIn(document: vscode.TextDocument): readonly vscode.Position[] {
  const starts = Array.from(document.getText().matchAll(/\bTime:/g), ({ index }) => index);
  return Array.from({ length: places }, (_, place) => {
    const start = starts[Math.floor((place * starts.length) / places)];
    return document.positionAt(document.getText().indexOf(labels[place % labels.length]!, start));
  });
}

async function medianMs(
  positions: readonly vscode.Position[],
  hoverAt: (position: vscode.Position) => Promise<vscode.Hover | undefined>,
): Promise<number> {
  const times: number[] = [];
  for (let round = 0; round <= rounds; round++) {
    for (const position of positions) {
      const start = performance.now();
      const hover = await hoverAt(position);
      if (round > 0) times.push(performance.now() - start);
      if (hover === undefined) throw new Error(`No hover in line ${position.line + 1}.`);
    }
  }
  return median(times);
}

export async function embeddedHoverTimes(
  uriOf: (file: string) => vscode.Uri,
): Promise<readonly HoverTime[]> {
  const locale = new Locale(() => Date.now(), 'en');
  const enabled = new ConfigValue<boolean>('detectLogFiles', true);
  await enabled.write(true);
  const times: HoverTime[] = [];
  for (const file of files) {
    const document = await vscode.workspace.openTextDocument(uriOf(file));
    const provider = file.endsWith('.json')
      ? new ForeignDocumentHover(enabled, (piece) =>
          Promise.resolve(buildEmbeddedHover(piece, locale)),
        )
      : new AuditHover(new AuditDocuments(), locale);
    const positions = positionsIn(document);
    const ask = (position: vscode.Position): Thenable<vscode.Hover[]> =>
      vscode.commands.executeCommand('vscode.executeHoverProvider', document.uri, position);
    times.push({
      file,
      throughVscodeMs: await medianMs(positions, async (position) => (await ask(position))[0]),
      ownMs: await medianMs(positions, (position) => provider.provideHover(document, position)),
    });
  }
  return times;
}
