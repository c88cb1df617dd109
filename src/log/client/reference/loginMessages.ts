import { existingUserAdvice, wrongUserAdvice } from '../../reference/responses';
import {
  documented,
  reported,
  type ClientFact,
  type ClientMessage,
  type FactSource,
} from './clientMessage';

const loginSample: FactSource = {
  link: 'https://github.com/aws-samples/aws-cloudhsm-jce-examples',
  source: 'aws-client-sample',
  confidence: 'documented',
};

/** Logins, users and approvals. */
export const loginMessages: readonly ClientMessage[] = [
  {
    name: 'Incorrect authentication credentials',
    also: [
      'Incorrect credentials are passed for this operation',
      'Wrong PIN has been provided',
      'authenticate to token …SEC_ERROR_BAD_PASSWORD',
    ],
    // NSS calls its own database a token too.
    only: /^(?!.*token NSS )/,
    isShared: true,
    meaning: 'The login failed because the user name or the password is wrong.',
    usualCause:
      'The password is wrong or out of date, or the user name is wrong or has another role.',
    whatToDo:
      'Check the name and role with “user list” before you retry, because more than five wrong passwords lock the user. Applications need a crypto user, and PKCS #11 takes the PIN as user:password.',
    ...reported('aws-samples/aws-cloudhsm-jce-examples#81'),
  },
  {
    name: 'AccountLockedException',
    also: ['"locked": "true"'],
    tells: 'common',
    meaning: 'The user is locked after too many wrong passwords.',
    whatToDo:
      'Ask an admin to set a new password with “user change-password”, after turning off the user’s MFA if it is on.',
    ...loginSample,
  },
  {
    name: 'AuthenticationException',
    also: ['UNAUTHENTICATED'],
    tells: 'common',
    meaning: 'The JCE provider is not logged in.',
    usualCause: 'The credentials are missing or wrong.',
    whatToDo: 'Set HSM_USER and HSM_PASSWORD to those of a crypto user, or log in from the code.',
    ...loginSample,
  },
  {
    name: 'Failed to login to HSM … User is already logged in',
    also: ['AccountAlreadyLoggedInException'],
    meaning:
      'The user is already logged in: the application logged in a second time on the same slot.',
    usualCause: 'Each session logs in, although one login applies to all sessions of a slot.',
    whatToDo:
      'This is harmless if the application carries on. Otherwise log in only once for each slot.',
    ...reported('eclipse-keypont/crypto11#95'),
  },
  {
    name: 'User type should be CO or CU',
    meaning: 'The HSM refused the command for this type of user.',
    usualCause:
      'An admin set the attribute trusted of a key on hsm2m.medium, with Client SDK 5.12.0 or earlier.',
    whatToDo: 'Update the client SDK.',
    ...documented('ki-hsm2m-medium'),
  },
  {
    name: 'Quorum approval is required for this operation',
    meaning: 'The command needs the approval of several admins.',
    usualCause: 'The cluster asks for a quorum, and the command was given without a signed token.',
    whatToDo: 'Generate a token, have it signed, and repeat the command with --approval.',
    ...documented('quorum-auth-chsm-cli-admin'),
  },
];

/** AWS does not publish the CLI's messages, so these match likely words. A missing first letter allows either case. */
function refusal(wordings: readonly string[], fact: Omit<ClientFact, 'name' | keyof FactSource>) {
  const [name = '', ...also] = wordings.map((words) => `"data":…${words}`);
  const provenance = 'AWS documents the rule, but not the words of the refusal.';
  return { name, also, tells: 'common', provenance, ...fact } as const;
}

/** Refusals of the CloudHSM CLI whose exact words are not known. */
export const refusalMessages: readonly ClientMessage[] = [
  {
    ...refusal(['User already exists', 'ser…already exist', 'ser…already created'], {
      meaning: 'The cluster already has a user with this name.',
      whatToDo: existingUserAdvice,
    }),
    ...documented('cloudhsm_cli-user-create'),
  },
  {
    ...refusal(['User does not exist', 'ser…does not exist', 'ser not found'], {
      meaning: 'The cluster has no user with this name and role.',
      note: 'This is harmless when you delete an inconsistent user in both roles.',
      whatToDo: 'Check the name and the role with “user list”.',
    }),
    name: 'Specified user does not exist',
    ...documented('cloudhsm_cli-user-list'),
  },
  {
    ...refusal(['not logged in', 'must be logged in', 'o user is logged in'], {
      meaning: 'The command needs a login.',
      whatToDo: 'Run “login” first. For a single command, set CLOUDHSM_ROLE and CLOUDHSM_PIN.',
    }),
    ...documented('cloudhsm_cli-login'),
  },
  {
    ...refusal(
      [
        'not authorized',
        'not have…permission',
        'nsufficient permission',
        'nvalid permission',
        'ccess is denied',
        'not the owner',
        'nly the owner',
      ],
      {
        meaning: 'The user who is logged in may not do this.',
        ...wrongUserAdvice,
      },
    ),
    ...documented('cloudhsm_cli-key-share'),
  },
];
