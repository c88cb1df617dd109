import assert from 'node:assert/strict';
import { GetLogEventsCommand } from '@aws-sdk/client-cloudwatch-logs';
import { interceptEvents } from '../../../../../src/sources/cloudwatch/calls/eventPages';

/** Returns the body that the SDK receives and the extracted events. */
async function intercept(body: string) {
  const command = new GetLogEventsCommand({ logStreamName: 'hsm-a' });
  interceptEvents(command);
  const response = { statusCode: 200, body: Buffer.from(body) };
  const answer = () => Promise.resolve({ response, output: { $metadata: {} } });
  const { output } = await command.middlewareStack.resolve(answer, {})({ input: command.input });
  return { events: (output as { events?: unknown }).events, rest: response.body.toString() };
}

describe('a page of events', () => {
  it('is extracted from the response before the SDK parses the rest', async () => {
    const events = [{ timestamp: 1, message: 'a' }];
    assert.deepEqual(await intercept(JSON.stringify({ events, nextForwardToken: 'f/1' })), {
      events,
      rest: '{"events":[],"nextForwardToken":"f/1"}',
    });
  });

  for (const [what, body] of [
    ['a sign-in page', '<html>Please sign in</html>'],
    ['empty', ''],
  ] as const) {
    it(`is left to the SDK to reject if the body is ${what}`, async () => {
      const { events, rest } = await intercept(body);
      assert.deepEqual(events, []);
      assert.equal(rest.trim(), body);
      assert.throws(() => JSON.parse(rest), SyntaxError);
      assert.ok(rest.length > 0); // the SDK would accept an empty body
    });
  }
});
