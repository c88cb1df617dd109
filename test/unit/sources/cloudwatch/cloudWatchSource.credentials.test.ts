import assert from 'node:assert/strict';
import { createHash, generateKeyPairSync } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { CloudWatchSource } from '../../../../src/sources/cloudwatch/cloudWatchSource';
import { HumanError, type Remedy } from '../../../../src/sources/humanError';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { listedItems } from '../../../fixtures/listedItems';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { type AwsFiles, makeAwsFiles } from './awsFiles';
import { type CredentialServices, startCredentialServices } from './credentialServices';

/** The environment in which a credential source is tested. */
interface Setup {
  readonly files: AwsFiles;
  readonly services: CredentialServices;
  readonly home: string;
}

interface CredentialSource {
  readonly name: string;
  readonly profile?: string;
  /** Prepares it so that it provides no credentials yet. */
  readonly prepare: (setup: Setup) => Promise<void>;
  /** Simulates the user getting credentials with this access key. */
  readonly renew: (setup: Setup, key: string) => Promise<void>;
  readonly message: RegExp;
  readonly remedy: Remedy;
  readonly terminal?: string;
  /** The failure is a missing permission, so signing in does not help. */
  readonly isDenied?: true;
}

const role = 'role_arn = arn:aws:iam::111122223333:role/Auditor\n';
const sso =
  '[profile person]\nsso_session = corp\nsso_account_id = 111122223333\nsso_role_name = Reader\n[sso-session corp]\nsso_start_url = https://sign-in.test/start\nsso_region = eu-west-1\n';

const issueKey = (setup: Setup, key: string): Promise<void> => {
  setup.services.key = key;
  return Promise.resolve();
};

async function writeSsoToken({ home }: Setup, expiresAt: number): Promise<void> {
  const cache = path.join(home, '.aws', 'sso', 'cache');
  await mkdir(cache, { recursive: true });
  const name = createHash('sha1').update('corp').digest('hex');
  await writeFile(
    path.join(cache, `${name}.json`),
    JSON.stringify({ accessToken: 'token', expiresAt: new Date(expiresAt).toISOString() }),
  );
}

/** Writes the token cache of `aws login`. */
async function writeLoginToken(
  { home, files }: Setup,
  expiresAt: number,
  key: string,
): Promise<void> {
  files.setEnvironment({ AWS_LOGIN_CACHE_DIRECTORY: home });
  const name = createHash('sha256').update('person').digest('hex');
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  await writeFile(
    path.join(home, `${name}.json`),
    JSON.stringify({
      accessToken: {
        accessKeyId: key,
        secretAccessKey: 'not-shown',
        sessionToken: 'session',
        accountId: '111122223333',
        expiresAt: new Date(expiresAt).toISOString(),
      },
      clientId: 'client',
      refreshToken: 'refresh',
      dpopKey: privateKey.export({ type: 'sec1', format: 'pem' }),
    }),
  );
}

async function writeProcessOutput({ home }: Setup, output: string): Promise<void> {
  await writeFile(path.join(home, 'output.json'), output);
}

const credentialSources: readonly CredentialSource[] = [
  {
    name: 'a credential process',
    profile: 'worker',
    async prepare(setup) {
      const file = JSON.stringify(path.join(setup.home, 'output.json'));
      const script = path.join(setup.home, 'process.js');
      await writeFile(
        script,
        `process.stdout.write(require('node:fs').readFileSync(${file}, 'utf8'))`,
      );
      await writeProcessOutput(setup, 'not signed in');
      await setup.files.writeConfig(
        `[profile worker]\ncredential_process = "${process.execPath}" "${script}"\n`,
      );
    },
    renew: (setup, key) =>
      writeProcessOutput(
        setup,
        JSON.stringify({ Version: 1, AccessKeyId: key, SecretAccessKey: 'not-shown' }),
      ),
    message:
      /^The credential process of profile "worker" returned no credentials\. Run it in a terminal/,
    remedy: 'retry',
  },
  {
    name: 'IAM Identity Center, signed out',
    profile: 'person',
    async prepare({ files, services }) {
      await files.writeConfig(sso);
      files.setEnvironment({ AWS_ENDPOINT_URL_SSO: services.url });
    },
    async renew(setup, key) {
      await writeSsoToken(setup, Date.now() + 3_600_000);
      await issueKey(setup, key);
    },
    message:
      /^The AWS sign-in of profile "person" has expired\. Run: aws sso login --profile person$/,
    remedy: 'signIn',
    terminal: 'aws sso login --profile person',
  },
  {
    name: 'IAM Identity Center, with a sign-in that has expired',
    profile: 'person',
    async prepare(setup) {
      await setup.files.writeConfig(sso);
      await writeSsoToken(setup, Date.now() - 1000);
      setup.files.setEnvironment({ AWS_ENDPOINT_URL_SSO: setup.services.url });
    },
    async renew(setup, key) {
      await writeSsoToken(setup, Date.now() + 3_600_000);
      await issueKey(setup, key);
    },
    message:
      /^The AWS sign-in of profile "person" has expired\. Run: aws sso login --profile person$/,
    remedy: 'signIn',
    terminal: 'aws sso login --profile person',
  },
  {
    name: 'aws login, with a session that has expired',
    profile: 'person',
    async prepare(setup) {
      await setup.files.writeConfig('[profile person]\nlogin_session = person\n');
      await writeLoginToken(setup, Date.now() - 1000, 'ASIAOLD');
      setup.files.setEnvironment({ AWS_ENDPOINT_URL_SIGNIN: setup.services.url });
    },
    renew: (setup, key) => writeLoginToken(setup, Date.now() + 3_600_000, key),
    message: /^The AWS sign-in of profile "person" has expired\. Run: aws login --profile person$/,
    remedy: 'signIn',
    terminal: 'aws login --profile person',
  },
  {
    name: 'an assumed role',
    profile: 'auditor',
    async prepare({ files, services }) {
      await files.writeConfig(`[profile auditor]\n${role}source_profile = default\n`);
      await files.writeCredentials(
        '[default]\naws_access_key_id = AKIAEXAMPLE\naws_secret_access_key = not-shown\n',
      );
      files.setEnvironment({ AWS_ENDPOINT_URL_STS: services.url });
    },
    renew: issueKey,
    message: /^The credentials in use do not allow sts:AssumeRole/,
    remedy: 'editConnection',
    isDenied: true,
  },
  {
    name: 'a web identity',
    async prepare({ files, services, home }) {
      const token = path.join(home, 'token');
      await writeFile(token, 'token');
      files.setEnvironment({
        AWS_WEB_IDENTITY_TOKEN_FILE: token,
        AWS_ROLE_ARN: 'arn:aws:iam::111122223333:role/Auditor',
        AWS_ENDPOINT_URL_STS: services.url,
      });
    },
    renew: issueKey,
    message: /^The credentials in use do not allow sts:AssumeRole/,
    remedy: 'editConnection',
    isDenied: true,
  },
  {
    name: 'the environment',
    prepare: () => Promise.resolve(),
    renew: ({ files }, key) => {
      files.setEnvironment({ AWS_ACCESS_KEY_ID: key, AWS_SECRET_ACCESS_KEY: 'not-shown' });
      return Promise.resolve();
    },
    message: /^There are no AWS credentials for connection "prod"\. Name a profile/,
    remedy: 'signIn',
    terminal: 'aws login',
  },
  {
    name: 'a container',
    prepare: ({ files, services }) => {
      files.setEnvironment({ AWS_CONTAINER_CREDENTIALS_FULL_URI: `${services.url}/container` });
      return Promise.resolve();
    },
    renew: issueKey,
    message: /^The container provides no credentials\. Check that its task or pod has a role/,
    remedy: 'retry',
  },
  {
    name: 'an instance',
    prepare: ({ files, services }) => {
      files.setEnvironment({
        AWS_EC2_METADATA_DISABLED: 'false',
        AWS_EC2_METADATA_SERVICE_ENDPOINT: services.url,
      });
      return Promise.resolve();
    },
    renew: issueKey,
    message: /^There are no AWS credentials for connection "prod"\. Name a profile/,
    remedy: 'signIn',
    terminal: 'aws login',
  },
];

describe('credentials', () => {
  let setup: Setup;
  let home: TemporaryFolder;
  let endpoint: Endpoint;

  beforeEach(async () => {
    const files = await makeAwsFiles();
    home = await temporaryFolder('cloudhsm-home');
    files.setEnvironment({ HOME: home.path, USERPROFILE: home.path });
    setup = { files, services: await startCredentialServices(), home: home.path };
    endpoint = await startEndpoint();
    endpoint.store.seed('/aws/cloudhsm/cluster-a', 'hsm-a', [{ timestamp: 1, message: 'Time' }]);
  });
  afterEach(async () => {
    await Promise.all([endpoint.stop(), setup.services.stop()]);
    await setup.files.remove();
    await home.remove();
  });

  for (const {
    name,
    profile,
    prepare,
    renew,
    message,
    remedy,
    terminal,
    isDenied,
  } of credentialSources) {
    it(`of ${name} report what is missing, and work in the same source once renewed @slow`, async () => {
      await prepare(setup);
      const source = new CloudWatchSource({
        name: 'prod',
        region: 'us-east-1',
        endpoint: endpoint.url,
        ...(profile !== undefined && { profile }),
      });
      const clusters = () => listedItems(source.clusters());
      await assert.rejects(clusters(), (error) => {
        assert.ok(error instanceof HumanError, String(error));
        assert.match(error.message, message);
        assert.equal(error.remedy, remedy);
        assert.equal(error.terminal, terminal);
        // Tails and queries wait for it.
        assert.equal(error.nature, isDenied ? undefined : 'signIn');
        return true;
      });
      assert.equal(endpoint.requests.length, 0);

      await renew(setup, 'ASIAFIRST');
      const [cluster] = await clusters();
      assert.equal(endpoint.requests.at(-1)?.accessKeyId, 'ASIAFIRST');

      // Credentials are cached until the service rejects them.
      await renew(setup, 'ASIASECOND');
      await listedItems(source.streams(cluster!));
      assert.equal(endpoint.requests.at(-1)?.accessKeyId, 'ASIAFIRST');
      const end = endpoint.faults.add({ kind: 'expiredToken' });
      await assert.rejects(clusters(), /has expired\.|have expired\./);
      end();
      await listedItems(source.streams(cluster!));
      assert.equal(endpoint.requests.at(-1)?.accessKeyId, 'ASIASECOND');
    });
  }
});
