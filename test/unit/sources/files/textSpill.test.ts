import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { MemoryBytes } from '../../../../src/log/scan/logBytes';
import { ChainedText } from '../../../../src/log/text/chainedText';
import { FileText } from '../../../../src/sources/files/fileText';
import { TextSpill } from '../../../../src/sources/files/textSpill';
import { auditLogText } from '../../../bench/fixtures/auditLog';
import { temporaryVariable } from '../../../host/temporaryFolder';

describe('text that is moved to a temporary file', () => {
  const log = auditLogText(20, 1);
  const { [temporaryVariable]: before } = process.env;
  let folder: string;
  let spill: TextSpill;

  beforeEach(() => {
    process.env[temporaryVariable] = folder = mkdtempSync(path.join(tmpdir(), 'spill-'));
    spill = new TextSpill(0);
  });

  afterEach(() => {
    spill.close();
    if (before === undefined) Reflect.deleteProperty(process.env, temporaryVariable);
    else process.env[temporaryVariable] = before;
    rmSync(folder, { recursive: true, force: true });
  });

  it('no longer needs its bytes in memory, and leaves no visible file', () => {
    const logs = [log, auditLogText(20, 2)];
    const texts = logs.map((one) => {
      const bytes = Buffer.from(one);
      const text = new FileText(new MemoryBytes(bytes), bytes.length);
      spill.add(text);
      bytes.fill(0);
      return text;
    });
    assert.deepEqual(texts.map(String), logs);
    // Windows lists a deleted file until it is closed.
    if (process.platform === 'win32') spill.close();
    assert.deepEqual(readdirSync(folder), []);
  });

  it('keeps every character at its offset', () => {
    const parts = [log, 'Jürgen', '鍵 🔑 \ud800', 'end'];
    const whole = parts.join('');
    const text = new ChainedText();
    for (const part of parts) text.add(part);
    spill.add(text);
    for (let at = log.length - 5; at <= whole.length; at++) {
      assert.equal(text.slice(at, at + 9), whole.slice(at, at + 9));
      assert.equal(text.charCodeAt(at), whole.charCodeAt(at));
    }
  });

  it('stays in memory if the temporary file cannot be created', () => {
    rmSync(folder, { recursive: true });
    const text = new FileText(new MemoryBytes(Buffer.from(log)), log.length);
    spill.add(text);
    assert.equal(text.toString(), log);
  });
});
