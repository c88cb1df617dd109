import * as l10n from '@vscode/l10n';
import { clusterId, isInService, serviceRoleName, type ClusterFacts } from '../model/healthSource';
import type { Cluster, LogStream } from '../model/logGroup';
import { blockedStep, type Attempt, type StepResult, type AwsCommandBuilder } from './checkStep';
import { logGroupNameOf } from '../model/arn';

/**
 * Checks that a cluster writes logs. Source: AWS CloudHSM User Guide, "Viewing audit logs",
 * "Troubleshooting: audit logs do not appear" and "Service-linked roles".
 */

/** Source: AWS CloudHSM API Reference, Cluster, State. */
const notYetInitialized = new Set([
  'CREATE_IN_PROGRESS',
  'UNINITIALIZED',
  'INITIALIZE_IN_PROGRESS',
]);

/** @param isLogging whether the cluster has logged in the last hour */
export function clusterStep(
  cluster: Cluster,
  facts: Attempt<ClusterFacts | undefined>,
  isLogging: boolean,
  region: string | undefined,
  aws: AwsCommandBuilder,
): StepResult {
  if ('error' in facts) return blockedStep(facts.error);
  const id = clusterId(cluster);
  const regionName = region ?? l10n.t('this region');
  const found = facts.value;
  if (found === undefined && isLogging) {
    return {
      outcome: 'unknown',
      finding: l10n.t(
        'CloudHSM does not list cluster {0} in {1}, but its HSMs have written events in the last hour: it exists.',
        id,
        regionName,
      ),
      remedy: l10n.t('Look for it in the account that it belongs to, to see its state.'),
      command: aws('cloudhsmv2', 'describe-clusters'),
    };
  }
  if (found === undefined) {
    return {
      outcome: 'failed',
      finding: l10n.t('CloudHSM has no cluster {0} in {1}.', id, regionName),
      remedy: l10n.t(
        'Look for it in the other regions and accounts that you use, and correct the connection. If its log group is here, the cluster may have been deleted, or the log group may be a copy.',
      ),
      command: aws('cloudhsmv2', 'describe-clusters'),
    };
  }
  const state = found.state ?? l10n.t('in an unknown state');
  if (found.state === 'DELETED' || found.state === 'DELETE_IN_PROGRESS') {
    return {
      outcome: 'failed',
      finding: l10n.t('Cluster {0} is {1}: nothing writes a log any more.', id, state),
      remedy: l10n.t('What it has logged stays in its log group until the retention ends.'),
    };
  }
  if (found.hsms.length === 0) {
    return {
      outcome: 'failed',
      finding: l10n.t('Cluster {0} is {1} and has no HSM: nothing writes a log.', id, state),
      remedy: l10n.t('Create an HSM in the cluster.'),
      command: aws('cloudhsmv2', 'create-hsm', '--cluster-id', id, '--availability-zone', 'ZONE'),
    };
  }
  if (found.state !== undefined && notYetInitialized.has(found.state)) {
    return {
      outcome: 'failed',
      finding: l10n.t('Cluster {0} is {1}: it has no users yet.', id, state),
      remedy: l10n.t('Initialize and activate the cluster.'),
    };
  }
  if (found.state === 'INITIALIZED') {
    return {
      outcome: 'failed',
      finding: l10n.t('Cluster {0} is {1} but not activated: nobody can log in yet.', id, state),
      remedy: l10n.t(
        'Activate the cluster with cloudhsm-cli: set the password of its administrator.',
      ),
    };
  }
  const hsms = found.hsms.length === 1 ? l10n.t('1 HSM') : l10n.t('{0} HSMs', found.hsms.length);
  return {
    outcome: 'passed',
    finding: l10n.t('Cluster {0} is {1} and has {2}.', id, state, hsms),
  };
}

export function groupStep(
  { logGroup }: Cluster,
  group: Attempt<Cluster | undefined>,
  region: string | undefined,
  aws: AwsCommandBuilder,
): StepResult {
  if ('error' in group) return blockedStep(group.error);
  const regionName = region ?? l10n.t('this region');
  if (group.value !== undefined) {
    return { outcome: 'passed', finding: l10n.t('{0} is there.', logGroup) };
  }
  return {
    outcome: 'failed',
    finding: l10n.t('There is no log group {0} in {1}.', logGroup, regionName),
    remedy: l10n.t(
      'CloudHSM creates it with the first audit event of the cluster. Check the region, then the service-linked role below; a cluster that is minutes old may have to wait.',
    ),
    command: aws(
      'logs',
      'describe-log-groups',
      '--log-group-name-prefix',
      logGroupNameOf(logGroup),
    ),
  };
}

/** @param role the ARN of the service-linked role, if the account has it */
export function roleStep(
  role: Attempt<string | undefined>,
  hasGroup: boolean | undefined,
  aws: AwsCommandBuilder,
): StepResult {
  if ('error' in role) {
    const blocked = blockedStep(role.error);
    // Only CloudHSM creates this log group, and it needs the role to do so.
    const evidence = l10n.t(
      'The log group shows that CloudHSM has had the role {0}.',
      serviceRoleName,
    );
    return {
      ...blocked,
      ...(hasGroup === true && { finding: `${blocked.finding} ${evidence}` }),
      remedy: l10n.t('Check that the role exists, or ask an administrator to check.'),
      command: aws('iam', 'get-role', '--role-name', serviceRoleName),
    };
  }
  if (role.value !== undefined) {
    return { outcome: 'passed', finding: l10n.t('The role {0} is there.', role.value) };
  }
  return {
    outcome: 'failed',
    finding: l10n.t(
      'The account has no role {0}: without it CloudHSM writes no logs. Clusters from before 20 January 2018 did not get it automatically.',
      serviceRoleName,
    ),
    remedy: l10n.t('Create the role. It needs the permission iam:CreateServiceLinkedRole.'),
    command: aws(
      'iam',
      'create-service-linked-role',
      '--aws-service-name',
      'cloudhsm.amazonaws.com',
    ),
  };
}

export function streamStep(
  facts: Attempt<ClusterFacts | undefined>,
  streams: Attempt<readonly LogStream[]>,
  hasGroup: boolean | undefined,
): StepResult {
  if (hasGroup === false) {
    return { outcome: 'unknown', finding: l10n.t('Without a log group there are none.') };
  }
  if ('error' in streams) return blockedStep(streams.error);
  const names = new Set(streams.value.map(({ name }) => name));
  if ('error' in facts || facts.value === undefined) {
    const count = streams.value.filter(({ kind }) => kind === 'hsm').length;
    return {
      outcome: 'unknown',
      finding: l10n.t(
        'There are streams for {0} HSMs, but the list of HSMs is not available.',
        count,
      ),
    };
  }
  if (facts.value.hsms.length === 0) {
    return { outcome: 'unknown', finding: l10n.t('The cluster has no HSM.') };
  }
  const without = facts.value.hsms.filter(({ id }) => !names.has(id));
  const missing = without.filter(({ state }) => isInService(state)).map(({ id }) => id);
  const others = without.filter(({ state }) => !isInService(state));
  if (missing.length === 0) {
    return {
      outcome: 'passed',
      finding: [
        ...(others.length < facts.value.hsms.length
          ? [l10n.t('All HSMs that are in service have one.')]
          : []),
        ...others.map(({ id, state = '' }) => l10n.t('{0} is {1} and has none.', id, state)),
      ].join(' '),
    };
  }
  return {
    outcome: 'failed',
    finding: l10n.t('No log stream for {0}.', missing.join(', ')),
    remedy: l10n.t(
      'A new HSM has none before its first event. For one that has been used for a while, ask AWS Support.',
    ),
  };
}
