import assert from 'node:assert/strict';
import {
  findDefaultRegion,
  findProfileInUse,
  listProfiles,
} from '../../../../../src/sources/cloudwatch/credentials/profiles';
import { type AwsFiles, makeAwsFiles } from '../awsFiles';

const config = `
[default]
region = eu-west-1

[profile auditor]
sso_session = corp
region = eu-central-1

[sso-session corp]
sso_region = eu-central-1

[services local]
logs =
  endpoint_url = http://127.0.0.1:4566

[profile "team/worker"]
credential_process = /bin/true

[profile reader]
role_arn = arn:aws:iam::111122223333:role/Reader
source_profile = default

[profile person]
login_session = arn:aws:iam::111122223333:user/person
`;

const credentialsFile = `
[default]
aws_access_key_id = AKIAEXAMPLE
aws_secret_access_key = not-shown

[keys-only]
aws_access_key_id = AKIAEXAMPLE2
aws_secret_access_key = not-shown
`;

describe('AWS profiles', () => {
  let files: AwsFiles;

  beforeEach(async () => {
    files = await makeAwsFiles();
  });

  afterEach(() => files.remove());

  async function write(): Promise<void> {
    await files.writeConfig(config);
    await files.writeCredentials(credentialsFile);
  }

  it('are empty without config files', async () => {
    assert.deepEqual(await listProfiles(), []);
    assert.equal(await findDefaultRegion(undefined, {}), undefined);
  });

  it('come from both files, by name, with their regions and how they sign in', async () => {
    await write();
    assert.deepEqual(await listProfiles(), [
      { name: 'auditor', region: 'eu-central-1', signIn: 'sso' },
      { name: 'default', region: 'eu-west-1', signIn: 'keys' },
      { name: 'keys-only', region: undefined, signIn: 'keys' },
      { name: 'person', region: undefined, signIn: 'login' },
      { name: 'reader', region: undefined, signIn: 'keys', signInProfile: 'default' },
      { name: 'team/worker', region: undefined, signIn: 'process' },
    ]);
  });

  it('follow the AWS CLI’s order: keys beat SSO without a role, and a role uses its source', async () => {
    await files.writeConfig(`
[profile both]
sso_session = corp

[profile person]
sso_session = corp

[profile half]
aws_access_key_id = AKIAEXAMPLE
login_session = arn:aws:iam::111122223333:user/person

[profile pod]
role_arn = arn:aws:iam::111122223333:role/Pod
web_identity_token_file = /var/run/token

[profile machine]
role_arn = arn:aws:iam::111122223333:role/Machine
credential_source = Ec2InstanceMetadata

[profile role]
role_arn = arn:aws:iam::111122223333:role/Role
source_profile = person
`);
    await files.writeCredentials(
      '[both]\naws_access_key_id = AKIAEXAMPLE\naws_secret_access_key = not-shown\n',
    );
    const found = await listProfiles();
    assert.deepEqual(
      found.map(({ name, signIn, signInProfile }) => [name, signIn, signInProfile]),
      [
        ['both', 'keys', undefined],
        ['half', 'login', undefined],
        ['machine', 'instance', undefined],
        ['person', 'sso', undefined],
        ['pod', 'webIdentity', undefined],
        ['role', 'sso', 'person'],
      ],
    );
  });

  it('yield to keys in the environment only if no profile is named', async () => {
    await write();
    const keys = { AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE', AWS_SECRET_ACCESS_KEY: 'not-shown' };
    assert.equal((await findProfileInUse(undefined, keys)).signIn, 'environment');
    assert.equal((await findProfileInUse('auditor', keys)).signIn, 'sso');
    const pod = { AWS_PROFILE: 'nosuch', AWS_CONTAINER_CREDENTIALS_RELATIVE_URI: '/role' };
    assert.equal((await findProfileInUse(undefined, pod)).signIn, 'container');
  });

  it('ask for MFA if they or their source profile assume a role with it', async () => {
    await files.writeConfig(`
[profile admin]
role_arn = arn:aws:iam::111122223333:role/Admin
mfa_serial = arn:aws:iam::111122223333:mfa/person
source_profile = default

[profile chained]
role_arn = arn:aws:iam::444455556666:role/Reader
source_profile = admin

[profile keys]
mfa_serial = arn:aws:iam::111122223333:mfa/person

[profile one]
role_arn = arn:aws:iam::444455556666:role/One
source_profile = other

[profile other]
role_arn = arn:aws:iam::444455556666:role/Other
source_profile = one
`);
    const asking = (await listProfiles()).filter(({ asksForMfa }) => asksForMfa);
    assert.deepEqual(
      asking.map(({ name }) => name),
      ['admin', 'chained'],
    );
  });

  it('are listed under the names that the AWS CLI gives them', async () => {
    await files.writeConfig(
      "[profile 'Payments Prod']# new\nREGION: eu-west-1\n[profile empty]\n[plugins]\n[profile a b]",
    );
    await files.writeCredentials('[my team]\n[services.prod]\n[__proto__]\n');
    assert.deepEqual(
      (await listProfiles()).map(({ name }) => name),
      ['Payments Prod', '__proto__', 'empty', 'my team', 'services.prod'],
    );
    assert.equal(await findDefaultRegion('Payments Prod'), 'eu-west-1');
  });

  it('are listed without any key or secret', async () => {
    await write();
    assert.ok(!/not-shown|AKIA/.test(JSON.stringify(await listProfiles())));
  });

  it('are read afresh each time', async () => {
    assert.equal((await listProfiles()).length, 0);
    await write();
    assert.equal((await listProfiles()).length, 6);
  });

  it('supply the default region, unless the environment sets one and no profile is named', async () => {
    await write();
    assert.equal(await findDefaultRegion(undefined, { AWS_REGION: 'us-west-2' }), 'us-west-2');
    assert.equal(
      await findDefaultRegion(undefined, { AWS_DEFAULT_REGION: 'us-east-2' }),
      'us-east-2',
    );
    assert.equal(await findDefaultRegion(undefined, {}), 'eu-west-1');
    assert.equal(await findDefaultRegion(undefined, { AWS_PROFILE: 'auditor' }), 'eu-central-1');
    assert.equal(await findDefaultRegion('auditor', { AWS_REGION: 'us-west-2' }), 'eu-central-1');
    assert.equal(await findDefaultRegion('reader', { AWS_REGION: 'us-west-2' }), 'us-west-2');
  });

  it('treat an empty environment variable as unset', async () => {
    await write();
    const empty = { AWS_REGION: '', AWS_DEFAULT_REGION: '', AWS_PROFILE: '' };
    assert.equal(await findDefaultRegion(undefined, empty), 'eu-west-1');
    assert.equal(
      await findDefaultRegion(undefined, { ...empty, AWS_DEFAULT_REGION: 'us-east-2' }),
      'us-east-2',
    );
    const { name, named } = await findProfileInUse(undefined, empty);
    assert.deepEqual({ name, named }, { name: 'default', named: false });
  });

  it('tell which one is in use and whether it exists', async () => {
    await write();
    assert.equal((await findProfileInUse('auditor', {})).found?.signIn, 'sso');
    assert.deepEqual(await findProfileInUse('nosuch', {}), {
      name: 'nosuch',
      named: true,
      found: undefined,
      signIn: undefined,
    });
    assert.equal((await findProfileInUse(undefined, { AWS_PROFILE: 'reader' })).name, 'reader');
    const unnamed = await findProfileInUse(undefined, {});
    assert.equal(unnamed.name, 'default');
    assert.equal(unnamed.named, false);
  });
});
