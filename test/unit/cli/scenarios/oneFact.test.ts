import assert from 'node:assert/strict';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { daySeconds, hourSeconds, times } from '../../cluster/findings/scenarios/scenario';
import { heartbeat } from '../../cluster/findings/scriptedAudit';
import { runCommand } from '../fakeIo';

type Files = Record<string, string>;

function filesOf(...lines: (readonly string[])[]): Files {
  const sorted = lines.flat().sort((one, other) => parseFloat(one) - parseFloat(other));
  return Object.fromEntries([...scriptedTexts(sorted)].map(([hsm, text]) => [`${hsm}.log`, text]));
}

const run = (files: Files, ...args: string[]) =>
  runCommand([...args, ...Object.keys(files)], files);
const stdoutOf = async (files: Files, ...args: string[]) => (await run(files, ...args)).stdout;
const onHsms = (hsms: string, second: number, event: string) =>
  Array.from(hsms, (hsm, at) => `${second + at / 100} ${hsm} ${event}`);
const visit = (second: number, user: string, hsms = 'ab') => [
  ...onHsms(hsms, second, `1.1 LOGIN ${user}`),
  ...onHsms(hsms, second + 5, `1.1 LOGOUT ${user}`),
];
const failedLogins = (second: number, user: string, count: number, pause = 20) =>
  times(count, (at) => onHsms('ab', second + at * pause, `2.1 LOGIN ${user} !163`)).flat();
const byAdmin = (second: number, command: string, hsms = 'ab') => [
  ...visit(second, 'admin', hsms),
  ...onHsms(hsms, second + 2, `1.1 ${command}`),
];

describe('a user who cannot log in', () => {
  const audit = (...lines: (readonly string[])[]) =>
    stdoutOf(filesOf(visit(0, 'app'), ...lines, heartbeat(daySeconds, 'ab')), 'audit');

  it('is reported as locked, however long ago that happened', async () => {
    const output = await audit(failedLogins(100, 'app', 5));
    assert.match(output, /At the end of the audit log, .*, app is probably locked\./);
    assert.match(output, /What to do: .* app is probably locked\. To unlock/);
  });

  it('is listed with another locked user in one sentence', async () => {
    const output = await audit(failedLogins(100, 'app', 5), failedLogins(900, 'web', 5));
    assert.match(output, /app and web are probably locked/);
  });

  it('is not called locked after a login or a new password', async () => {
    for (const repair of [visit(9000, 'app'), byAdmin(9000, 'CHANGE_PSWD app')]) {
      const output = await audit(failedLogins(100, 'app', 5), repair);
      assert.match(output, /Nothing is failing/);
      assert.doesNotMatch(output, /locked/);
    }
  });

  it('is reported if logins fail up to the end, even too rarely for a finding', async () => {
    for (const lines of [
      failedLogins(daySeconds - 60, 'app', 1),
      failedLogins(hourSeconds, 'app', 3, 9 * hourSeconds),
    ])
      assert.match(await audit(lines), /, the last login attempt by app had failed\./);
  });

  it('is not reported for an old failed login, or one followed by a success', async () => {
    const mistakes = [
      failedLogins(100, 'app', 2),
      [...failedLogins(daySeconds - 90, 'app', 2), ...visit(daySeconds - 30, 'app')],
      [...onHsms('ab', daySeconds - 90, '2.1 LOGIN apq !206'), ...visit(daySeconds - 30, 'app')],
    ];
    for (const lines of mistakes) assert.match(await audit(lines), /Nothing is failing/);
  });

  it('gets no advice on the network if its logins reach the cluster @slow', async () => {
    const stay = [3, 4].flatMap((connection) => [
      ...onHsms('ab', connection * 10, `${connection}.1 LOGIN app`),
      ...onHsms('a', 8 * daySeconds + connection, `${connection}.1 LOGOUT app`),
    ]);
    const hourly = times(8 * 24, (at) => visit(at * hourSeconds, 'app')).flat();
    for (const work of [stay, hourly]) {
      const lines = [work, heartbeat(10 * daySeconds, 'ab')];
      const network = /security groups|connection to the HSMs/;
      assert.match(await stdoutOf(filesOf(...lines), 'audit'), network);
      const output = await stdoutOf(
        filesOf(...lines, failedLogins(9 * daySeconds, 'app', 2)),
        'audit',
      );
      assert.match(output, /The logins of app reached the cluster and were refused/);
      assert.doesNotMatch(output, network);
    }
  });
});

describe('a user who no longer exists on any HSM', () => {
  const unknownUserLogins = (hsms: string) => onHsms(hsms, daySeconds, '2.1 LOGIN billing !206');
  const used = visit(200, 'billing');
  const created = [...byAdmin(100, 'CREATE_USER billing'), ...used];
  const replaced = [...onHsms('ab', 9000, '0.1 END_MARKER_OPCODE'), ...visit(9100, 'admin', 'cd')];
  const backup = ['10 a 0.1 BACKUP_BEGIN', '11 a 0.1 BACKUP_END', ...heartbeat(12, 'b')];
  const losses = {
    'its HSMs were replaced': [created, replaced, unknownUserLogins('cd')],
    'it is older than the log': [used, replaced, unknownUserLogins('cd')],
    'the HSMs are the same': [created, unknownUserLogins('ab')],
    'there is one HSM': [visit(200, 'billing', 'a'), unknownUserLogins('a')],
    'an older backup was restored': [
      backup,
      created,
      onHsms('ab', daySeconds, '0.1 RESTORE_BEGIN'),
    ],
  };
  const compare = ['state', '--compare', '2026-03-02T09:00:00Z'];

  for (const [name, lines] of Object.entries(losses))
    it(`is in the findings, the state, the changes and the report if ${name}`, async () => {
      const files = filesOf(...lines);
      assert.match(await stdoutOf(files, 'audit'), /^high: .*billing is unknown on every HSM/m);
      assert.match(await stdoutOf(files, 'state'), /No HSM has billing any more/);
      assert.match(await stdoutOf(files, ...compare), /gone +billing/);
      assert.match(
        await stdoutOf(files, 'life', '--user', 'billing'),
        /unknown on every HSM since/,
      );
      assert.match(await stdoutOf(files, 'audit', '--format', 'md'), /A user is gone.*billing/);
    });

  it('is in the findings if one file has the events of all HSMs', async () => {
    const events = Object.values(filesOf(created, unknownUserLogins('ab'))).flatMap((text) =>
      text.split(/(?=Time)/),
    );
    const output = await stdoutOf({ 'all.log': events.sort().join('') }, 'audit');
    assert.match(output, /^high: .*billing is unknown on every HSM/m);
  });

  it('is listed by state --compare as an inferred deletion, which the released schema allows', async () => {
    assert.match(
      await stdoutOf(filesOf(created, unknownUserLogins('ab')), ...compare, '--format', 'json'),
      /"change":"deleted","name":"billing","role":"crypto user","by":null,"approvedBy":\[\],"sure":"inferred"}/,
    );
  });

  it('is not reported if deleted, created again, or possibly on an HSM whose first events are missing', async () => {
    for (const lines of [
      [byAdmin(300, 'DELETE_USER billing'), unknownUserLogins('ab')],
      [unknownUserLogins('ab'), byAdmin(daySeconds + 60, 'CREATE_USER billing')],
      [onHsms('cd', 9050, '0.1 -'), replaced],
    ])
      for (const command of ['audit', 'state'])
        assert.doesNotMatch(
          await stdoutOf(filesOf(created, ...lines), command),
          /shows no deletion/,
        );
  });
});

describe('a log of logins only', () => {
  const logins = (count: number): Files =>
    filesOf(
      ...times(count, (at) => [
        `${at * daySeconds} a 1.1 LOGIN ${at % 2 === 0 ? 'signer' : 'admin'}`,
        `${at * daySeconds + 5} a 1.1 -`,
      ]),
    );
  const toUnnamedFile = (files: Files): Files => ({ 'grep.log': Object.values(files).join('') });

  it('is called filtered by audit exactly when check calls it so, and fails --fail-on either way @slow', async () => {
    for (const count of [5, 6, 40])
      for (const files of [logins(count), toUnnamedFile(logins(count))]) {
        const { stdout, code } = await run(files, 'audit', '--fail-on', 'high');
        const report = await stdoutOf(files, 'audit', '--format', 'md');
        for (const text of [await stdoutOf(files, 'check'), stdout, report])
          assert.equal(text.includes('The log looks filtered'), count > 5);
        if (count > 5)
          assert.doesNotMatch(stdout, /someone|firmware|told apart|Nothing is failing/i);
        assert.equal(code, 1);
      }
  });

  it('shows no restart, and each login once, if one HSM’s lines follow another’s', async () => {
    const firstText = Object.values(logins(24)).join('');
    const other = firstText
      .replaceAll('Handle : 0xa', 'Handle : 0xb')
      .replaceAll('counter : 0x10', 'counter : 0x20');
    const files = { 'grep.log': firstText + other };
    const { stdout, code } = await run(files, 'audit', '--fail-on', 'high');
    assert.match(stdout, /The log looks filtered/);
    assert.doesNotMatch(stdout, /restarted/);
    assert.equal(code, 1);
    assert.match(await stdoutOf(files, 'audit', '--format', 'md'), /\| signer \|.*\| 12 \| 0 \|/);
  });

  it('has its logins counted, even if it may mix HSMs', async () => {
    for (const count of [2, 12]) {
      const report = await stdoutOf(toUnnamedFile(logins(2 * count)), 'audit', '--format', 'md');
      assert.match(report, new RegExp(`\\| signer \\|.*\\| ${count} \\| 0 \\|`));
    }
  });
});

describe('the logs of two HSMs, one after the other in a file', () => {
  it('have an incident for a missing event', async () => {
    const visits = times(20, (at) => visit(at * hourSeconds, 'app'));
    const [firstText = '', other = ''] = Object.values(filesOf(...visits, ['9000 a 2.1 -']));
    const files = { 'all.log': firstText + other.replaceAll('counter : 0x10', 'counter : 0x20') };
    const output = await stdoutOf(files, 'audit');
    assert.match(output, /^Missing events: 1\./m);
    assert.match(output, /^high: 1 event is missing from the log of hsm-0xa/m);
  });
});

describe('the wording of an audit', () => {
  const activation = (second: number) =>
    `${second} a 9.1 CHANGE_PSWD | User Name : admin | User Type : CN_CRYPTO_PRE_OFFICER (6)`;

  it('does not describe a cluster activation as a change of staff', async () => {
    const output = await stdoutOf(filesOf(['0 a 0.1 -', activation(1)]), 'audit');
    assert.match(output, /Confirm that your team activated the cluster/);
    assert.doesNotMatch(output, /joined or left|that this is routine/);
  });

  it('says that the sender is unknown if a connection has no logged login', async () => {
    const files = filesOf(['0 a 0.1 -', '1 a 9.1 DELETE_USER admin2'], heartbeat(30 * daySeconds));
    assert.match(
      await stdoutOf(files, 'audit'),
      /deleted admin2\.\n +The log does not show who this was/,
    );
  });

  it('says that no admin is left if the only one is locked', async () => {
    const files = filesOf(
      ['0 a 0.1 INIT_TOKEN', activation(1)],
      failedLogins(2 * daySeconds, 'admin', 5),
    );
    assert.match(await stdoutOf(files, 'audit'), /admin is probably locked\. No admin is left/);
  });

  it('gives the current number of HSMs if a deleted one was replaced', async () => {
    const files = filesOf(
      heartbeat(0, 'ab'),
      ['100 b 0.1 END_MARKER_OPCODE'],
      heartbeat(daySeconds, 'ac'),
    );
    assert.match(await stdoutOf(files, 'audit'), /DeleteHsm\. The cluster now has 2 HSMs\./);
  });

  it('advises a password change, not stopping the client, if its logout is the last event', async () => {
    const files = filesOf(visit(0, 'app', 'a'), ['2 a 1.1 WRAP_KEY 7']);
    assert.match(await stdoutOf(files, 'audit'), /If it was not, change the password of app/);
  });

  it('gives a daily rate from whole days, although the log begins and ends mid-day', async () => {
    const files = filesOf(...times(8 * 24, (at) => visit(at * hourSeconds, 'app', 'a')));
    assert.match(await stdoutOf(files, 'audit'), /app logs in, about 24 a day/);
  });
});
