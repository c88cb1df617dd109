import { apiPage } from '../../reference/userGuide';
import { documented, reported, type ClientMessage } from './clientMessage';

/** @param action one whose page lists the exception */
function apiError(kind: string, action: string, meaning: string, whatToDo: string): ClientMessage {
  return {
    name: `CloudHsm${kind}Exception`,
    meaning,
    whatToDo,
    link: apiPage(action),
    source: 'aws-api-reference',
    confidence: 'documented',
  };
}

/** Errors of the CloudHSM API. A known text comes before the exception that carries it. */
export const serviceMessages: readonly ClientMessage[] = [
  {
    name: 'iam:CreateServiceLinkedRole to create the CloudHSM Service Linked Role',
    meaning: 'The cluster was not created, because the caller may not create CloudHSM’s IAM role.',
    whatToDo:
      'Allow iam:CreateServiceLinkedRole, or create the role AWSServiceRoleForCloudHSM first. A federated user cannot create it.',
    ...documented('troubleshooting-create-cluster'),
  },
  {
    name: 'already contains an HSM but has not yet been fully activated',
    meaning: 'A cluster can have only one HSM until it is activated.',
    whatToDo:
      'Initialize the cluster, activate it with “cloudhsm-cli cluster activate”, and then add the other HSMs.',
    ...reported('hashicorp/terraform-provider-aws#7437'),
  },
  {
    name: 'Provided HsmType is not supported',
    meaning:
      'New clusters cannot have this type of HSM, such as hsm1.medium, whose support has ended.',
    whatToDo: 'Create the cluster with --hsm-type hsm2m.medium and a --mode.',
    ...documented('compliance-dep-notif'),
  },
  {
    ...apiError(
      'InvalidRequest',
      'DeleteCluster',
      'CloudHSM refused to delete the cluster, most often because it still has HSMs.',
      'Delete each HSM with “aws cloudhsmv2 delete-hsm”, wait until they are gone, and retry.',
    ),
    name: 'CloudHsmInvalidRequestException…DeleteCluster',
    also: ['DeleteCluster…CloudHsmInvalidRequestException'],
  },
  {
    ...apiError(
      'AccessDenied',
      'CreateHsm',
      'The caller’s IAM policies do not allow this request to CloudHSM.',
      'Allow the action that the message names. Creating a cluster or an HSM also needs EC2 permissions for network interfaces and security groups.',
    ),
    also: ['not authorized to perform: cloudhsm:'],
  },
  apiError(
    'InternalFailure',
    'CreateHsm',
    'The request failed because of an internal error in CloudHSM.',
    'Retry with exponential backoff. If it persists, contact AWS Support.',
  ),
  apiError(
    'InvalidRequest',
    'CreateHsm',
    'CloudHSM refused the request as invalid; the rest of the message says why.',
    'Check the parameters, and the cluster’s state with “aws cloudhsmv2 describe-clusters”.',
  ),
  apiError(
    'ResourceLimitExceeded',
    'TagResource',
    'The request would exceed a limit of CloudHSM.',
    'Delete what you no longer need, or request a higher limit in Service Quotas.',
  ),
  apiError(
    'ResourceNotFound',
    'CreateHsm',
    'CloudHSM cannot find the cluster, HSM or backup that the request names.',
    'Check the ID, the region and the account with “aws cloudhsmv2 describe-clusters” or “describe-backups”.',
  ),
  apiError(
    'Service',
    'CreateHsm',
    'CloudHSM could not carry out the request; the rest of the message says why.',
    'Correct what the message names, and retry. If it names nothing and persists, contact AWS Support.',
  ),
  apiError(
    'Tag',
    'TagResource',
    'CloudHSM refused the request because of its tags.',
    'Check the tags, and that the caller may use cloudhsm:TagResource and cloudhsm:ListTags.',
  ),
];
