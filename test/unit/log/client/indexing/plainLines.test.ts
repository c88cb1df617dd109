import assert from 'node:assert/strict';
import { ClientReader } from '../../../../../src/log/client/indexing/clientReader';
import { LineMatcher } from '../../../../../src/log/client/indexing/lineMatcher';
import { formOf } from '../../../../../src/log/client/indexing/rowTexts';
import { roleOf } from '../../../../../src/log/client/lineRoles';
import { formClues } from '../../../../../src/log/client/lines/errorForms';
import { piecesIn } from '../../../../fixtures/clientFailures';

const time = '2026-03-12T03:12:07.140Z';

function decodedLines(lines: readonly string[]): readonly string[] | undefined {
  const form = formOf('');
  return new LineMatcher(form).match(Buffer.from(`${lines.join('\n')}\n`), form)?.texts;
}

describe('an application’s lines with a level of INFO or lower', () => {
  it('are not decoded for naming an HSM or a trouble', () => {
    const errors = [`${time} ERROR shop.HsmSigner - no order`, 'the HSM is not available'];
    const quiet = [
      `${time} INFO [http-1] shop.HsmSigner - signed order7x`,
      `${time} [main] DEBUG shop.Api - the coupon is invalid`,
      '[TRACE] HSM: 0 failures',
    ];
    assert.deepEqual(decodedLines([...quiet, ...errors]), errors);
  });

  it('keep their errors, frames and masks @slow', () => {
    const heads = [
      ...['WARN', 'ERROR', 'FATAL', 'SEVERE', 'CRIT', 'PANIC', '[emerg]', '[1 ERR]', '[1 FTL]'],
      ...['E0312', 'W0312', 'a.b.SomeException:', 'a.b.SomeError:', '\tat a.B.c(B.java:1)'],
      ...['a.go:1 +0x1', 'from a.rb:1:in b', ' raise', ' throw', 'x'],
      ...['libhsm.so', 'hsm.dll', 'hsm.dylib', 'PKCS11 token', 'hsm1', 'cavium'],
    ];
    const lines = heads.flatMap((head) =>
      [' INFO ', ' INFOS ', ' info '].flatMap((level) =>
        formClues.map((clue) => `${head}${level}${clue} HSM bob:hunter22`),
      ),
    );
    const piece = new ClientReader('').read(Buffer.from(`${lines.join('\n')}\n`));
    const decoded = piecesIn(lines);
    assert.ok(lines.some((_, row) => piece.pattern(row) !== undefined));
    for (const [row, line] of lines.entries()) {
      assert.deepEqual(roleOf(piece.sample(row)), roleOf(decoded[row]!.sample(0)), line);
      const isPrintedUnchanged = piece.pattern(row)?.isBare === true;
      assert.ok(!isPrintedUnchanged || decoded[row]!.text(0) === line, line);
    }
  });
});
