import assert from 'node:assert/strict';
import { looksLikeClientLog } from '../../../../../src/log/client/lines/looksLikeClientLog';

describe('a desktop’s log', () => {
  for (const line of [
    "WARNING: gnome-keyring:: couldn't connect to: /run/user/1000/keyring/pkcs11: No such file or directory",
    "WARNING: couldn't connect to: /tmp/keyring-Ab3xYz/pkcs11: No such file or directory",
    "p11-kit: couldn't load module: /usr/lib/pkcs11/gnome-keyring-pkcs11.so: No such file",
    String.raw`systemd[9]: app-gnome-gnome\x2dkeyring\x2dpkcs11-17.scope: Failed with result 'resources'.`,
    'systemd[1]: systemd 252 running in system mode (+PAM +P11KIT)\nerror: no network',
  ])
    it(`is not taken for a client log just because of ${JSON.stringify(line)}`, () => {
      assert.equal(looksLikeClientLog(line), false);
      assert.equal(looksLikeClientLog(`${line}\napp: ERROR cannot open the pkcs11 token`), true);
    });
});
