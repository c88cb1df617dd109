import assert from 'node:assert/strict';
import type { AwsConnection } from '../../../../src/sources/model/connection';
import { checkConnections } from '../../../../src/sources/connections/connectionCheck';
import {
  Connections,
  type ConnectionSettings,
} from '../../../../src/sources/connections/connections';
import { HumanError } from '../../../../src/sources/humanError';
import type { LogSource } from '../../../../src/sources/model/logSource';
import { SampleSource } from '../../../../src/sources/sample/sampleSource';

class FakeSettings implements ConnectionSettings {
  readonly listeners = new Set<() => void>();

  constructor(public value: unknown) {}

  async write(list: readonly unknown[]): Promise<void> {
    await Promise.resolve();
    this.set(list);
  }

  onDidChange(listener: () => void): { dispose(): void } {
    this.listeners.add(listener);
    return { dispose: () => this.listeners.delete(listener) };
  }

  set(value: unknown): void {
    this.value = value;
    for (const listener of this.listeners) listener();
  }
}

const production: AwsConnection = { name: 'production', region: 'eu-central-1' };
const staging: AwsConnection = { name: 'staging', region: 'eu-west-1', profile: 'staging' };

function connect(value: unknown) {
  const settings = new FakeSettings(value);
  const created: AwsConnection[] = [];
  const connections = new Connections(settings, {
    sample: () => new SampleSource(),
    aws: (connection): LogSource => {
      created.push(connection);
      return new SampleSource();
    },
  });
  return { settings, connections, made: created };
}

describe('checking connections', () => {
  for (const nothing of [undefined, null, []]) {
    it(`finds none in ${JSON.stringify(nothing)}`, () => {
      assert.deepEqual(checkConnections(nothing), { connections: [], problems: [] });
    });
  }

  it('keeps every known member of a valid connection and drops the rest', () => {
    const whole: AwsConnection = {
      name: 'Produktion München',
      region: 'us-gov-west-1',
      profile: 'two words',
      endpoint: 'https://vpce-1.logs.eu-central-1.vpce.amazonaws.com',
      logGroupPrefix: '/copies/hsm#1_',
      linkedAccounts: true,
    };
    const { connections, problems } = checkConnections([{ ...whole, secret: 'x' }]);
    assert.deepEqual(connections, [whole]);
    assert.deepEqual(problems, []);
  });

  for (const [what, entry, message] of [
    ['a string', 'production', /Connection 2 is not an object/],
    ['null', null, /Connection 2 is not an object/],
    ['a list', [], /Connection 2 is not an object/],
    ['no name', { region: 'eu-west-1' }, /Connection 2 has no name/],
    ['an empty name', { name: ' ', region: 'eu-west-1' }, /Connection 2 has no name/],
    ['a name with a slash', { name: 'a/b', region: 'eu-west-1' }, /slash/],
    ['a name of two lines', { name: 'a\nb', region: 'eu-west-1' }, /line break/],
    ['the name of the sample', { name: 'Sample', region: 'eu-west-1' }, /bundled sample/],
    [
      'a duplicate name',
      { name: 'Production', region: 'eu-west-1' },
      /more than one .*"Production"/,
    ],
    ['no region', { name: 'x' }, /"x" has no region/],
    ['a region that is a number', { name: 'x', region: 1 }, /"x" has no region/],
    ['a region with a host in it', { name: 'x', region: 'evil.test/' }, /region .* is not valid/],
    ['a profile that is not a string', { name: 'x', region: 'r', profile: 1 }, /profile of .*"x"/],
    ['an empty profile', { name: 'x', region: 'r', profile: '' }, /profile of .*"x"/],
    ['an endpoint without a scheme', { name: 'x', region: 'r', endpoint: 'localhost' }, /http:/],
    ['a file as endpoint', { name: 'x', region: 'r', endpoint: 'file:///etc' }, /http:/],
    [
      'a password in the endpoint',
      { name: 'x', region: 'r', endpoint: 'http://me:secret@host' },
      /without a user name/,
    ],
    ['a bad prefix', { name: 'x', region: 'r', logGroupPrefix: 'a b' }, /log group prefix/],
    ['an empty prefix', { name: 'x', region: 'r', logGroupPrefix: '' }, /log group prefix/],
    [
      'a linkedAccounts that is not a boolean',
      { name: 'x', region: 'r', linkedAccounts: 'all' },
      /neither true/,
    ],
  ] as const) {
    it(`reports an entry with ${what}, and keeps the others`, () => {
      const { connections, problems } = checkConnections([production, entry, staging]);
      assert.deepEqual(connections, [production, staging]);
      assert.equal(problems.length, 1);
      assert.match(problems[0]!, message);
      assert.ok(!problems[0]!.includes('secret'));
    });
  }

  it('reports a setting that is not a list', () => {
    assert.match(checkConnections({ production }).problems[0]!, /not a list/);
  });
});

describe('connections', () => {
  it('reflect the current settings', () => {
    const { settings, connections } = connect([production, 7]);
    assert.deepEqual(connections.all(), [production]);
    assert.equal(connections.problems().length, 1);
    settings.set([staging]);
    assert.deepEqual(connections.all(), [staging]);
    assert.deepEqual(connections.byName('staging'), staging);
    assert.equal(connections.byName('production'), undefined);
    assert.equal(connections.byName('sample'), undefined);
  });

  it('reuse their source while their settings are unchanged', () => {
    const { settings, connections, made: created } = connect([production, staging]);
    const source = connections.source('production');
    assert.equal(connections.source('production'), source);
    settings.set([{ ...production }]);
    assert.equal(connections.source('production'), source);
    assert.equal(created.length, 1);
  });

  for (const part of ['region', 'profile', 'endpoint', 'logGroupPrefix'] as const) {
    it(`give a new source when the ${part} changes`, () => {
      const { settings, connections } = connect([production]);
      const source = connections.source('production');
      settings.set([{ ...production, [part]: part === 'endpoint' ? 'http://a.test' : 'other' }]);
      assert.notEqual(connections.source('production'), source);
    });
  }

  it('always return the same sample source for the name "sample"', () => {
    const { connections, made: created } = connect('nonsense');
    assert.ok(connections.source('sample') instanceof SampleSource);
    assert.equal(connections.source('sample'), connections.source('sample'));
    assert.equal(created.length, 0);
  });

  it('throw an error that offers to add a connection if the name is unknown', () => {
    const { connections } = connect([production]);
    assert.throws(
      () => connections.source('gone'),
      (error) => error instanceof HumanError && error.remedy === 'addConnection',
    );
  });

  it('are appended without changing the existing entries', async () => {
    const { settings, connections } = connect([{ nmae: 'typo' }, production]);
    await connections.add(staging);
    assert.deepEqual(settings.value, [{ nmae: 'typo' }, production, staging]);
  });

  it('can be added when the setting is not set', async () => {
    const { settings, connections } = connect(undefined);
    await connections.add(staging);
    assert.deepEqual(settings.value, [staging]);
  });

  it('are not added with a duplicate name or an invalid region', async () => {
    const { settings, connections } = connect([production]);
    await assert.rejects(connections.add({ ...staging, name: 'PRODUCTION' }), HumanError);
    await assert.rejects(connections.add({ ...staging, region: 'no region' }), HumanError);
    assert.deepEqual(settings.value, [production]);
  });

  it('are not lost when several are added at once', async () => {
    const { settings, connections } = connect([]);
    const bad = connections.add({ ...staging, region: '' });
    await Promise.all([
      connections.add(production),
      assert.rejects(bad, HumanError),
      connections.add(staging),
    ]);
    assert.deepEqual(settings.value, [production, staging]);
  });

  it('do not overwrite a setting that is not a list', async () => {
    const { settings, connections } = connect({ production });
    await assert.rejects(connections.add(staging), HumanError);
    assert.deepEqual(settings.value, { production });
  });

  it('are removed by name, leaving the other entries unchanged', async () => {
    const { settings, connections } = connect([production, null, 'x', staging]);
    await connections.remove('production');
    assert.deepEqual(settings.value, [null, 'x', staging]);
  });

  it('notify listeners of changes until they are disposed', async () => {
    const { settings, connections } = connect([]);
    let changes = 0;
    const listening = connections.onDidChange(() => changes++);
    await connections.add(production);
    assert.equal(changes, 1);
    listening.dispose();
    settings.set([]);
    assert.equal(changes, 1);
    assert.equal(settings.listeners.size, 0);
  });
});
