import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { readZippedDocument } from '../../../../../src/sources/files/archives/documentText';
import { zipOf } from '../../../../fixtures/archives';

const textOf = (zip: Buffer): Promise<string> => text(readZippedDocument(Readable.from([zip])));

describe('The text of a document', () => {
  for (const [program, xml] of Object.entries({
    Word: '<w:p><w:r><w:t>Op</w:t></w:r><w:r><w:t>code</w:t><w:tab/><w:t>:</w:t><w:br/><w:t>"x"</w:t></w:r></w:p>',
    Excel: '<si><t>Opcode :</t></si><si><t xml:space="preserve">"x"</t></si>',
    Writer: '<text:p>Opcode<text:s text:c="2"/>:<text:line-break/>&quot;x&quot;</text:p>',
  })) {
    it(`has the lines that ${program} shows`, async () => {
      assert.equal(await textOf(zipOf({ 'part.xml': xml })), 'Opcode :\n"x"\n\n');
    });
  }

  it('drops an XML tag that spans two chunks', async () => {
    const xml = '<w:t xml:space="preserve">a</w:t>'.repeat(40_000);
    assert.equal(await textOf(zipOf({ 'part.xml': xml })), `${'a'.repeat(40_000)}\n`);
  });

  it('cannot be read from a truncated document', async () => {
    await assert.rejects(textOf(zipOf({ 'part.xml': '<p>a</p>' }).subarray(0, 50)));
  });
});
