import * as l10n from '@vscode/l10n';

/** Short names for pages of AWS's guides, by the last part of their address. */
const guidePages: Readonly<Record<string, string>> = {
  'cloudhsm-audit-log-reference': 'Audit log reference',
  'cloudhsm_cli-key-attributes-table': 'Key attributes in CloudHSM CLI',
  'cloudhsm_cli-key-import-pem': 'Importing a PEM key',
  'cloudhsm_cli-qm-token-del': 'Deleting quorum tokens',
  'cloudhsm_cli-qm-token-gen': 'Generating a quorum token',
  'cloudhsm_cli-qm-token-set-qm': 'Setting a quorum value',
  'cluster-connect': 'Connecting to the cluster',
  'compliance-dep-notif': 'Deprecation notifications',
  'fix-keystore': 'Troubleshooting a custom key store',
  'get-api-logs-using-cloudtrail': 'Working with AWS CloudTrail',
  'interpreting-audit-logs': 'Interpreting audit logs',
  'java-lib-configs-getencoded': 'Key extraction using JCE',
  'java-lib-supported_5': 'Mechanisms of the JCE provider',
  'ki-al2': 'Known issues for Amazon Linux 2',
  'ki-all': 'Known issues for all HSMs',
  'ki-cli-sdk': 'Known issues for CloudHSM CLI',
  'ki-hsm2-old-sdk': 'Known issues for older SDKs on hsm2m.medium',
  'ki-hsm2m-medium': 'Known issues for hsm2m.medium',
  'ki-jce-sdk': 'Known issues for the JCE provider',
  'ki-ksp-sdk': 'Known issues for the Key Storage Provider',
  'ki-openssl-provider-sdk': 'Known issues for the OpenSSL Provider',
  'ki-openssl-sdk': 'Known issues for the OpenSSL Dynamic Engine',
  'ki-pkcs11-sdk': 'Known issues for the PKCS #11 library',
  limits: 'AWS CloudHSM quotas',
  'manage-aes-key-wrapping': 'AES key wrapping',
  'manage-backups': 'Cluster backups',
  'pkcs11-apis': 'PKCS #11 API operations',
  'pkcs11-attributes-interpreting': 'PKCS #11 attributes',
  'pkcs11-certificate-storage-attributes': 'Certificate storage attributes',
  'pkcs11-certificate-storage-audit-logs': 'Certificate storage audit logs',
  'pkcs11-certificate-storage-limits': 'Certificate storage limits',
  'pkcs11-key-types': 'PKCS #11 key types',
  'pkcs11-mechanisms': 'PKCS #11 mechanisms',
  'pkcs11-migrate-to-sdk-5': 'Migrating the PKCS #11 library to Client SDK 5',
  'pkcs11-pin': 'Authenticating to the PKCS #11 library',
  'pkcs11-v3-attr-errors': 'PKCS #11 error codes',
  'quorum-auth-chsm-cli': 'Quorum authentication',
  'quorum-auth-chsm-cli-admin': 'Quorum authentication for admins',
  'quorum-authentication-crypto-officers': 'Quorum authentication for crypto officers',
  'troubleshoot-getencoded': 'Extracting keys using JCE',
  'troubleshoot-hsm-throttling': 'HSM throttling',
  'troubleshoot-key-availability-check': 'Key availability check',
  'troubleshoot-sdk5-inconsistent-value': 'Inconsistent users and keys',
  'troubleshoot-sdk5-key-replicate-failures': 'Key replicate failures',
  'troubleshoot-sdk5-user-replicate-failures': 'User replicate failures',
  'troubleshooting-create-cluster': 'Cluster creation failures',
  'troubleshooting-lost-connection': 'Lost connection to the cluster',
  'ts-client-sync-fail': 'Key synchronisation failures',
  'understanding-users': 'HSM user types',
};

/** The text of a link to a page; undefined if only its source has a name. */
export function pageName(url: string): string | undefined {
  const [, file = ''] = /([^/]+)\.(?:html|md)(?:#.*)?$/.exec(url) ?? [];
  const [, repository, issue] =
    /^https:\/\/github\.com\/([^/]+\/[^/]+)(?:\/(?:issues|pull)\/(\d+))?/.exec(url) ?? [];
  const name = guidePages[file];
  if (name !== undefined) return repository ? l10n.t('{0} (archived)', l10n.t(name)) : l10n.t(name);
  if (repository !== undefined)
    return l10n.t('{0} on GitHub', issue === undefined ? repository : `${repository}#${issue}`);
  if (file.startsWith('API_')) return l10n.t('{0} in the API Reference', file.replace('API_', ''));
  const [, command] = /^(?:cloudhsm_cli|key_mgmt_util)-(.+)/.exec(file) ?? [];
  return command && l10n.t('{0} in the User Guide', command.replace('-', ' '));
}
