import assert from 'node:assert/strict';
import { Scanner, StopReason } from '../../../../src/log/scan/scanner';
import { auditEvents } from '../../../bench/fixtures/auditLog';

describe('the scanner', () => {
  it('asks for more input if its buffer ends at any byte within known events @slow', () => {
    const parts: string[] = [];
    for (const event of auditEvents(7)) if (parts.push(event) === 15) break;
    const text = parts.join('\n\n');
    const scanner = new Scanner();
    const { written } = new TextEncoder().encodeInto(text, scanner.input);
    assert.equal(written, text.length);
    const bytes = scanner.input.slice(0, written);
    for (let end = 0; end <= written; end++) {
      scanner.input.set(bytes);
      scanner.begin();
      scanner.scan(0, end, false, 0);
      assert.equal(
        scanner.status,
        StopReason.forMore,
        JSON.stringify(text.slice(0, end).slice(-60)),
      );
    }
  });
});
