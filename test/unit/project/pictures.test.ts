import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';

describe('npm run pictures', () => {
  it('has a scene for every picture, and for no other file @slow', async () => {
    const { scenes } = await import('../../pictures/scenes.js');
    const files = ['pictures', 'walkthrough'].flatMap((folder) =>
      readdirSync(`media/${folder}`).map((name) => `${folder}/${name}`),
    );
    assert.deepEqual(new Set(Object.keys(scenes)), new Set(files));
  });
});
