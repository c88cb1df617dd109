import assert from 'node:assert/strict';
import { explainArguments } from '../../../../src/answers/questions/explain';

async function titlesOf(text: string): Promise<readonly string[]> {
  return (await explainArguments([text])).descriptions.map(({ title }) => title);
}

describe('explaining a name from the audit log without its event', () => {
  const cases = {
    TIME_INFO_CMD: 'TIME_INFO_CMD',
    '0xeee2': 'TIME_INFO_CMD',
    'Command Type(hex) : SPECIAL (0xffff)': 'SPECIAL',
    user_auth_log: 'USER_AUTH_LOG',
    'Log type : KEY_DETAILS_LOG (6)': 'KEY_DETAILS_LOG',
    'Number of Users': 'Number of Users',
    'Operation : share (1)': 'Operation',
    CN_EXTRACT_MASKED_KEY: 'Opcode CN_EXTRACT_MASKED_KEY',
  };
  for (const [text, title] of Object.entries(cases))
    it(`recognises ${text}`, async () => assert.deepEqual(await titlesOf(text), [title]));

  it('ignores other text that only begins like a line of an event', async () => {
    for (const text of ['Operation: timed out', 'offer: special', 'Log type : NEW_LOG (99)'])
      assert.deepEqual(await titlesOf(text), [], text);
  });
});
