import assert from 'node:assert/strict';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { formatEventMarkdown, formatEventLine } from '../../../../src/log/export/markdown';

const hostile =
  'Time: 03/12/26 03:12:07.140812, usecs:1773285127140812\nOpcode : CN_LOGIN (0xd)\nUser Name : [x](command:a) | <b> `c` \u202e\u001b[2J\n<i>no label</i>\n';

describe('one event, formatted for reading', () => {
  const event = AuditLog.of(hostile).event(0);

  it('is a Markdown table that escapes Markdown, HTML and control characters', () => {
    assert.equal(
      formatEventMarkdown(event, { stream: 'hsm-aaaaaaaaaaa' }),
      [
        '**User login**, 2026-03-12T03:12:07.140812Z',
        '',
        '| Field | Value |',
        '| --- | --- |',
        '| Log stream | hsm-aaaaaaaaaaa |',
        '| Time | 03/12/26 03:12:07.140812, usecs:1773285127140812 |',
        '| Opcode | CN_LOGIN (0xd) |',
        String.raw`| User Name | \[x\](command\:a) \| \<b\> \`c\` \\u202e\\u001b\[2J |`,
        String.raw`| Without a label | \<i\>no label\</i\> |`,
        '',
      ].join('\n'),
    );
  });

  it('is a single line with the same content as the decoded view', () => {
    assert.equal(
      formatEventLine(event, { stream: undefined }),
      String.raw`2026-03-12T03:12:07.140812Z  -  CN_LOGIN  -  user "[x](command:a) | <b> ${'`c`'} \u202e\u001b[2J"  -  User login  -  -`,
    );
  });
});
