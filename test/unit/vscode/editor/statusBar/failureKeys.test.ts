import assert from 'node:assert/strict';
import { describeFailureKeys } from '../../../../../src/vscode/editor/statusBar/failureKeys';

describe('the tooltip of the count of failures', () => {
  const usual = ['Ctrl+Alt+W', 'Ctrl+Alt+Shift+W'];
  const onWindows = ['Ctrl+F8', 'Ctrl+Shift+F8'];
  for (const [platform, remoteName, keys] of [
    ['win32', undefined, onWindows],
    ['linux', 'wsl', onWindows],
    ['darwin', undefined, usual],
    ['linux', 'ssh-remote', [...usual, ...onWindows]],
    ['win32', 'ssh-remote', [...usual, ...onWindows]],
  ] as const) {
    it(`names ${keys.join(', ')} on ${platform} in a ${remoteName ?? 'local'} window`, () => {
      assert.deepEqual(describeFailureKeys(platform, remoteName).match(/Ctrl[+\w]+/g), keys);
    });
  }
});
