import { freezeById } from './table';
import { interpretingPage, opcodePage, userGuide } from './userGuide';

/** The source of a reference row. */
export type FactSourceId = keyof typeof factSources;

export const factSources = freezeById({
  'aws-interpreting': {
    title: 'AWS CloudHSM User Guide: Interpreting audit logs',
    url: interpretingPage,
  },
  'aws-reference': {
    title: 'AWS CloudHSM User Guide: Audit log reference',
    url: opcodePage,
  },
  'aws-certificates': {
    title: 'AWS CloudHSM User Guide: Certificate storage audit logs',
    url: userGuide('pkcs11-certificate-storage-audit-logs'),
  },
  'aws-client-docs': {
    title: 'AWS CloudHSM User Guide: command line tools and client SDKs',
    url: userGuide('client-tools-and-libraries'),
  },
  'aws-cloudtrail': {
    title: 'AWS CloudHSM User Guide: Working with AWS CloudTrail',
    url: userGuide('get-api-logs-using-cloudtrail'),
  },
  'aws-api-reference': {
    title: 'AWS CloudHSM API Reference: Actions',
    url: 'https://docs.aws.amazon.com/cloudhsm/latest/APIReference/API_Operations.html',
  },
  'aws-metrics': {
    title: 'AWS CloudHSM User Guide: CloudWatch metrics',
    url: userGuide('hsm-metrics-cw'),
  },
  'aws-siem-sample': {
    title: 'AWS sample: SIEM on Amazon OpenSearch Service, CloudHSM loader',
    url: 'https://github.com/aws-samples/siem-on-amazon-opensearch-service',
  },
  'aws-workshop': {
    title: 'AWS sample: CloudHSM workshop, dashboard',
    url: 'https://github.com/aws-samples/cloudhsm-workshop',
  },
  'azure-tables': {
    title: 'Azure Monitor reference: CHSMManagementAuditLogs',
    url: 'https://learn.microsoft.com/azure/azure-monitor/reference/tables/chsmmanagementauditlogs',
  },
  'azure-operation-logging': {
    title: 'Azure Cloud HSM: operation event logging',
    url: 'https://learn.microsoft.com/en-us/azure/cloud-hsm/tutorial-operation-event-logging',
  },
  'azure-sample': {
    title: 'Microsoft sample: Azure Cloud HSM audit monitor',
    url: 'https://github.com/microsoft/MicrosoftAzureCloudHSM',
  },
  'cavium-source': {
    title: 'Cavium SDK source (Cfm2Util.c, 2017), as found in public repositories',
    url: 'https://github.com/search?q=Cfm2Util.c&type=code',
  },
  'third-party-capture': {
    title: 'GOV.UK cyber security: decoder of CloudHSM logs and its captured events (2019)',
    url: 'https://github.com/alphagov/cyber-cloudwatch-fluentd-to-hec',
  },
  'third-party-assessment': {
    title: 'Assessment of an hsm2m.medium cluster, with opcodes counted (2026)',
    url: 'https://github.com/RadiumGu/pix-proxy-samples',
  },
  'public-code': {
    title: 'Public code that works with CloudHSM',
    url: 'https://github.com/aws-samples/aws-cloudhsm-jce-examples',
  },
  'aws-client-sample': {
    title: 'AWS samples for the client SDKs',
    url: 'https://github.com/aws-samples/aws-cloudhsm-jce-examples',
  },
  'client-log-reports': {
    title: 'Public reports of client messages',
    url: 'https://github.com/aws-samples/aws-cloudhsm-pkcs11-examples/issues',
  },
  'azure-client': {
    title: 'Azure Cloud HSM documentation, whose client is of the same family',
    url: 'https://learn.microsoft.com/en-us/azure/cloud-hsm/',
  },
  'alibaba-client': {
    title: 'Alibaba Cloud HSM documentation, whose tools are of the same family',
    url: 'https://www.alibabacloud.com/help/en/kms/cloud-hardware-security-module/user-guide/hsm-user-rights-table',
  },
  'pkcs11-standard': {
    title: 'OASIS PKCS #11 specification',
    url: 'https://github.com/oasis-tcs/pkcs11',
  },
});
