import assert from 'node:assert/strict';
import { dependsOnSenders } from '../../../../src/log/search/senderTerms';
import { toSearch } from '../../../fixtures/filters';

describe('a plain word', () => {
  const selectNames = (words: string): string =>
    words
      .split(' ')
      .filter((word) => dependsOnSenders(toSearch(word)))
      .join(' ');

  it('can be a sender’s name, or a part of one', () => {
    const words =
      'alice ALI tom mark admin crypto_user app app_user backup_job pay*app -bob signer signing_app payments ines ming';
    assert.equal(selectNames(words), words);
  });

  it('can be part of a name although it describes commands too', () => {
    const words = 'deleted delet* password *wrap* Login officer signing backup sync client denied';
    assert.equal(selectNames(words), words);
  });

  it('can be part of a name if it is a number, an outcome other than failed, or a constant', () => {
    const words = '2024 0x1d ok error cn_payments RET_NEW_ERROR';
    assert.equal(selectNames(`${words} failed -FAILED`), words);
  });
});
