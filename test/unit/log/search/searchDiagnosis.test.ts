import assert from 'node:assert/strict';
import { atOnce } from '../../../../src/log/collections/slices';
import { formatDiagnosis } from '../../../../src/log/search/noMatchExplainer';
import { parseSearch } from '../../../../src/log/search/parseSearch';
import { narrowSearch } from '../../../../src/log/search/search';
import { diagnoseWithoutEvents } from '../../../../src/log/search/searchDiagnosis';
import { clockOfNow } from '../../../../src/log/search/searchTimes';
import { diagnoseLogs } from '../../../../src/answers/questions/diagnosis';
import { LogSet } from '../../../../src/answers/logSet/logSet';
import { clientRecord } from '../../../fixtures/clientLines';
import { clusterStory, recordLogs } from '../../../fixtures/cluster/clusterStory';
import { exploredCluster, textOf } from '../../../fixtures/exploredCluster';
import { runCommand, runOnDisk } from '../../cli/fakeIo';
import { offeredSearch } from '../../../fixtures/pageActions';

const parse = (text: string) => parseSearch(text, clockOfNow(0));

describe('the diagnosis of a search in the sample @slow', () => {
  const decode = (search: string) =>
    runOnDisk(['decode', '--sample', '--format=ndjson', `--where=${search}`]);

  for (const [typed, suggestion, message] of [
    [
      'failed -user:payment_app',
      'failed -user:payments_app',
      /“user:payment_app”, so that excludes nothing/,
    ],
    ['opcode:CN_LOGN,CN_LOGOUT', 'opcode:CN_LOGIN,CN_LOGOUT', /Nothing matches “opcode:CN_LOGN”\./],
    ['user:(admn OR hsmadmn)', 'user:(admin OR hsmadmin)', /“user:admn” or “user:hsmadmn”/],
    ['errors', 'is:failed', /No event matches “errors”/],
    ['ok', 'is:ok', /“ok” is searched for as a word/],
    ['payments-wrap', 'key:payments-wrap', /No event matches “payments-wrap”/],
    ['user.name:root', 'user:root', /No event matches “user.name:root”/],
    ['opcode!=CN_LOGIN', '-opcode:CN_LOGIN', /“opcode!=CN_LOGIN”/],
    ['logins by signing_app', 'opcode:login by:signing_app', /“logins” or “by”/],
    ['failed - login', 'failed -login', /A lone “-”/],
    ['-v CN_LOGIN', '-CN_LOGIN', /no options/],
    ['(CN_LOGIN OR CN_LOGOUT', '(CN_LOGIN OR CN_LOGOUT)', /“\(CN_LOGIN”/],
    ['User Name : admn', 'User Name : admin', /“User Name : admn”/],
    ['/CN_LOG(IN|OUT)/', 'CN_LOGIN|CN_LOGOUT', /a regular expression/],
    [
      'fields @message | filter @message like /CN_WRAP_KEY/',
      'CN_WRAP_KEY',
      /a Logs Insights query/,
    ],
    ['failed | stats count by user', 'failed', /after a pipe/],
    ['CN_LOGIN | grep -v admin | head', 'CN_LOGIN -admin', /after a pipe/],
    ['CN_LOGIN OR', 'CN_LOGIN', /“OR” has a term on only one side/],
    [
      'user:root user:admin failed -user:backup_app',
      'user:root failed -user:backup_app',
      /“user:backup_app”, so that excludes nothing\. No event matches all of/,
    ],
    ['user:root user:admin failed', 'user:root failed', /all of .* without “user:admin”/],
  ] as const) {
    it(`suggests ${suggestion} for ${typed}, with its count`, async () => {
      const { code, stderr } = await decode(typed);
      assert.equal(code, 0);
      assert.match(stderr, /^[^\n]*\n$/);
      assert.match(stderr, message);
      const [, suggested = '', count] = /--where[ =](.*) \((\d+) found\)/.exec(stderr) ?? [];
      assert.equal(suggested.replace(/^'(.*)'$/, '$1'), suggestion);
      assert.equal((await decode(suggestion)).stdout.trimEnd().split('\n').length, Number(count));
    });
  }

  it('prints nothing in a script about a user or an opcode that merely has no events', async () => {
    for (const search of [
      'failed -user:backup_app',
      '-backup_app',
      '-User Name : backup_app',
      'not user:backup_app',
      'user:admin,nobody',
      'opcode:login,CN_SHUTDOWN',
    ])
      assert.equal((await decode(search)).stderr, '', search);
  });

  it('is the same for every command with --where', async () => {
    for (const command of [
      ['summary'],
      ['count', '--by=opcode'],
      ['check'],
      ['state'],
      ['audit'],
    ]) {
      const run = (search: string) => runOnDisk([...command, '--sample', `--where=${search}`]);
      const { code, stderr } = await run('failed -user:payment_app');
      assert.match(
        stderr,
        /excludes nothing\. Did you mean --where 'failed -user:payments_app' \(13 found\)\?/,
        command[0],
      );
      assert.equal(code, (await run('failed')).code);
    }
  });
});

describe('the diagnosis of a search', () => {
  const logs = recordLogs(clusterStory().events);
  const { log } = logs[0]!;
  const text = Array.from({ length: log.length }, (_, row) => log.eventText(row)).join('\n\n');
  const atTerminal = { status: () => undefined };

  it('says at a terminal that an excluded user matches nothing', async () => {
    const { stderr } = await runCommand(
      ['decode', 'a.log', '--where=-user:nobody'],
      { 'a.log': text },
      atTerminal,
    );
    assert.match(stderr, /Nothing matches “user:nobody”, so that excludes nothing\.\n/);
  });

  it('gives the count for its suggestion when reading standard input too', async () => {
    const { stderr } = await runCommand(['decode', '-', '--where=opcode:CN_LOGN'], {
      '-': text,
    });
    assert.match(stderr, /Did you mean --where opcode:CN_LOGIN \([1-9]\d* found\)/);
  });

  it('does not report a term as unmatched if a client log contains it @slow', async () => {
    const files = {
      'a.log': text,
      'client.log': clientRecord({ message: 'rv != 0 - session: ReadOnly' }),
    };
    for (const command of ['decode', 'state']) {
      const run = (search: string) =>
        runCommand([command, 'a.log', 'client.log', `--where=${search}`], files, atTerminal);
      assert.doesNotMatch((await run('rv != 0 - session: ReadOnly')).stderr, /matches|lone/);
      assert.match(
        (await run('rv ReadWrite')).stderr,
        /No event or client line matches “ReadWrite”/,
      );
    }
  });

  it('limits its claim to the fetched events, and does not name the scope’s terms', () => {
    const set = new LogSet(logs.map((one) => ({ ...one, isPart: true })));
    const search = narrowSearch(parse('user:nobody'), parse('hsm:elsewhere'));
    const { sentences } = atOnce(diagnoseLogs([set], search, { isScript: false }));
    assert.deepEqual(sentences, [
      'No event that was fetched matches “user:nobody” in this stream.',
    ]);
  });

  it('suggests corrections without counts if CloudWatch does the filtering', () => {
    const diagnose = (typed: string) =>
      formatDiagnosis(diagnoseWithoutEvents(parse(typed)), (suggestion) => suggestion);
    assert.equal(
      diagnose('opcode:CN_LOGN'),
      'Perhaps nothing matches “opcode:CN_LOGN”. Did you mean opcode:CN_LOGIN?',
    );
    assert.equal(
      diagnose('user:bob errors'),
      'Perhaps nothing matches “errors”. Did you mean user:bob is:failed?',
    );
    for (const typed of [
      'user:bob',
      'payments_app failed',
      'opcode:login,logout key:7',
      '"HSM Error"',
      'signer',
      'User Name : bob',
      'opcode: CN_LOGIN',
      'user:(a OR b)',
      'what:"key export"',
      'user:bob not ok not key:7',
      '(user:a,b OR !key:1,2)',
      'March 2, 2026',
    ])
      assert.equal(diagnose(typed), '', typed);
  });

  it('is shown in the explorer after the result, with its suggestion as a link @slow', () => {
    const model = exploredCluster(clusterStory());
    const needsDiagnosis = (): boolean => model.needsDiagnosis;
    assert.equal(atOnce(model.search('paymets_app')).diagnosis, undefined);
    assert.equal(needsDiagnosis(), true);
    const { diagnosis = [] } = atOnce(model.diagnose());
    assert.equal(needsDiagnosis(), false);
    const suggestion = offeredSearch(diagnosis.find(({ action }) => action)?.action) ?? '';
    assert.equal(
      textOf(atOnce(model.search('paymets_app ok')).diagnosis),
      'No event matches “paymets_app”.',
    );
    const { coverage, diagnosis: next } = atOnce(model.search(suggestion));
    assert.equal(next, undefined);
    assert.equal(
      textOf(diagnosis),
      `No event matches “paymets_app”. Did you mean user:payments_app (${coverage.shown} found)?`,
    );
  });
});
