import { randomUUID } from 'node:crypto';
import { metricNamespace, newerHsmType } from '../../../src/log/reference/metrics';
import { serviceRoleName } from '../../../src/sources/model/healthSource';
import type { StoredTrailEvent, Surroundings } from '../surroundings';

export const clusterId = 'cluster-livedemo234';
export const logGroup = `/aws/cloudhsm/${clusterId}`;
export const region = 'us-east-1';
const accountId = '123456789012';

export const hsms = [
  { hsmId: 'hsm-k5wd2nqe7ra', availabilityZone: `${region}a`, eniIp: '10.8.1.12' },
  { hsmId: 'hsm-m3yh6tbu4xc', availabilityZone: `${region}b`, eniIp: '10.8.2.40' },
] as const;

/**
 * Adds what CloudHSM, IAM, CloudWatch and CloudTrail know of the new cluster.
 * @param created Unix ms
 */
export function addResources(surroundings: Surroundings, created: number): void {
  surroundings.clusters.push({
    ClusterId: clusterId,
    State: 'ACTIVE',
    HsmType: newerHsmType,
    Mode: 'FIPS',
    NetworkType: 'IPV4',
    CreateTimestamp: new Date(created),
    BackupRetentionPolicy: { Type: 'DAYS', Value: '90' },
    Hsms: hsms.map(({ hsmId, availabilityZone, eniIp }) => ({
      HsmId: hsmId,
      State: 'ACTIVE',
      AvailabilityZone: availabilityZone,
      EniIp: eniIp,
    })),
  });
  surroundings.roles.push({
    RoleName: serviceRoleName,
    Arn: `arn:aws:iam::${accountId}:role/aws-service-role/cloudhsm.amazonaws.com/${serviceRoleName}`,
  });
  surroundings.alarms.push({
    AlarmName: 'orders-hsm-status',
    Namespace: metricNamespace,
    MetricName: 'HsmUnhealthy',
    Dimensions: [{ Name: 'ClusterId', Value: clusterId }],
    StateValue: 'OK',
    ComparisonOperator: 'GreaterThanOrEqualToThreshold',
    Threshold: 1,
    Statistic: 'Maximum',
    Period: 300,
  });
  const after = (minutes: number) => created + minutes * 60_000;
  surroundings.trail.push(
    call(created, 'CreateCluster', { hsmType: newerHsmType }, { cluster: { clusterId } }),
    hsmCreation(after(5), hsms[0]),
    call(after(19), 'InitializeCluster', { clusterId }, { state: 'INITIALIZE_IN_PROGRESS' }),
    hsmCreation(after(29), hsms[1]),
  );
}

/** The deployment pipeline looks at the cluster. */
export function dailyCall(time: number): StoredTrailEvent {
  return call(time, 'DescribeClusters', { filters: { clusterIds: [clusterId] } });
}

function hsmCreation(time: number, hsm: (typeof hsms)[number]): StoredTrailEvent {
  const { availabilityZone } = hsm;
  return call(time, 'CreateHsm', { clusterId, availabilityZone }, { hsm: { clusterId, ...hsm } });
}

function call(time: number, name: string, request: object, response?: object): StoredTrailEvent {
  return {
    eventVersion: '1.11',
    userIdentity: {
      type: 'AssumedRole',
      arn: `arn:aws:sts::${accountId}:assumed-role/Deploy/pipeline`,
      accountId,
    },
    eventTime: new Date(time).toISOString().replace('.000', ''),
    eventSource: 'cloudhsm.amazonaws.com',
    eventName: name,
    awsRegion: region,
    sourceIPAddress: '198.51.100.60',
    requestParameters: request,
    responseElements: response ?? null,
    eventID: randomUUID(),
    readOnly: name.startsWith('Describe'),
    eventType: 'AwsApiCall',
    recipientAccountId: accountId,
  };
}
