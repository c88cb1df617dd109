import assert from 'node:assert/strict';
import { indexClientLog } from '../../../../../src/log/client/indexing/clientIndex';
import { ClientReader } from '../../../../../src/log/client/indexing/clientReader';
import { LineMatcher } from '../../../../../src/log/client/indexing/lineMatcher';
import { detectClientFileForm } from '../../../../../src/log/client/indexing/rowTexts';
import { errorKey, lineRoleOf } from '../../../../../src/log/client/lineRoles';
import { formClues, errorFormOf } from '../../../../../src/log/client/lines/errorForms';
import { atOnce } from '../../../../../src/log/collections/slices';
import { piecesIn } from '../../../../fixtures/clientFailures';

const time = '2026-03-12T03:12:07.140Z';

function linesSentToDecoder(lines: readonly string[]): readonly string[] | undefined {
  const form = detectClientFileForm('');
  return new LineMatcher(form).match(Buffer.from(`${lines.join('\n')}\n`), form)?.texts;
}

describe('an application’s lines with a level of INFO or lower', () => {
  it('are not decoded just because they mention an HSM or a problem', () => {
    const errors = [`${time} ERROR shop.HsmSigner - no order`, 'the HSM is not available'];
    const quiet = [
      `${time} INFO [http-1] shop.HsmSigner - signed order7x`,
      `${time} [main] DEBUG shop.Api - the coupon is invalid`,
      '[TRACE] HSM: 0 failures',
    ];
    assert.deepEqual(linesSentToDecoder([...quiet, ...errors]), errors);
  });

  it('are classified and masked as the decoder does it @slow', () => {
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
      assert.deepEqual(lineRoleOf(piece.sample(row)), lineRoleOf(decoded[row]!.sample(0)), line);
      const isPrintedUnchanged = piece.pattern(row)?.isBare === true;
      assert.ok(!isPrintedUnchanged || decoded[row]!.text(0) === line, line);
    }
  });
});

describe('an application’s errors that name no HSM', () => {
  const error = (text: string): string => `${time} ERROR shop.Api - ${text}`;

  it('are not decoded', () => {
    const lines = [
      error('no order'),
      '2026-03-12 03:12:07,140 ERROR [main] cannot pay\r',
      '2026-03-12 03:12:07.140 [http-exec-1] ERROR shop.Api - cannot pay',
      '2026-03-12T03:12:07.140+01:00 [ERROR] core: cannot pay',
      'java.io.IOException: no order',
    ];
    assert.deepEqual(linesSentToDecoder([...lines, error('no HSM')]), [error('no HSM')]);
  });

  it('are classified the same as if they were decoded', () => {
    const lines = [
      ...[...formClues, 'token', 'SDK', 'C_Sign', 'CKA_ID', 'a.b.IOError', 'a.b.IOError: x'],
      ...['at a.B.c(', '[a.so+0x1', 'Caused by: x', '---> x', '--- End of inner exc', 'INFO'],
      ...['[debug', 'NOTICE', 'WARN', '[1 INF]', 'ecs/a/1', 'host app:', 'a.IOException'],
    ].flatMap((text) => [
      error(text),
      `${time} ERROR api: ${text} `,
      `${time} ${text} ERROR no order`,
      `${time} [${text}] [ERROR] no order`,
      `java.io.IOException: ${text}`,
    ]);
    lines.push('java.security.ProviderException: no', '2026-03-12 03:12:07.140,a ERROR b,ecs/a/1');
    const text = `${lines.join('\n')}\n`.repeat(5);
    const piece = new ClientReader('').read(Buffer.from(text));
    const decoded = piecesIn(lines);
    assert.ok(lines.some((_, row) => piece.pattern(row) !== undefined));
    for (const [row, line] of lines.entries()) {
      for (const meaning of [lineRoleOf, errorFormOf])
        assert.deepEqual(meaning(piece.sample(row)), meaning(decoded[row]!.sample(0)), line);
      assert.equal(piece.source(row), decoded[row]!.source(0), line);
    }
  });

  it('keep their own message if the line below names an HSM', () => {
    const messages = ['no order', 'no money'];
    const lines = messages.flatMap((text) => [error(text), '   the HSM went quiet']);
    const filler = `${time} INFO waiting\n`.repeat(500);
    const { failures, samples } = atOnce(indexClientLog(`${filler}${lines.join('\n')}\n`));
    assert.deepEqual(
      failures.map(({ first }) => first.line.message),
      messages.map(error),
    );
    assert.match(samples.map(errorKey).join(), /no order.*no money/);
  });

  it('keep the message of their exception if a stack frame names the provider', () => {
    const lines = ['a.IOException: no order', 'a.IOException: no money'];
    const text = lines.map((line) => `${line}\n\tat com.cavium.Key.sign(Key.java:1)\n`).join('');
    const { failures } = atOnce(indexClientLog(`${time} INFO waiting\n`.repeat(500) + text));
    assert.deepEqual(
      failures.map(({ first }) => first.line.message),
      lines,
    );
  });
});
