import assert from 'node:assert/strict';
import { PageOutbox } from '../../../../src/vscode/explorer/pageOutbox';
import type { ToPage } from '../../../../src/webview/explorer/messages';

describe("the messages to an explorer's page", () => {
  const say = (sentence: string): ToPage => ({ type: 'say', sentence });

  it('are posted together and in order', async () => {
    const posts: unknown[] = [];
    const outbox = new PageOutbox((all) => posts.push(all));
    outbox.sendWithNext(say('a'));
    await Promise.resolve();
    outbox.send(say('b'));
    outbox.send(say('c'));
    await Promise.resolve();
    assert.deepEqual(posts, [['a', 'b', 'c'].map(say)]);
  });

  it('are posted even if the next message, which they were waiting for, never comes', async () => {
    const posted = await new Promise((post) => new PageOutbox(post).sendWithNext(say('a')));
    assert.deepEqual(posted, [say('a')]);
  });
});
