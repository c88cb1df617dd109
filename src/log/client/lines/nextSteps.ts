/** What to do about a failure that no source explains. */

/** Libraries report an invalid or illegal argument too. A command line's is quoted, or begins with a dash. */
const complaint = String.raw`(?:unrecogni[sz]ed|unknown|unexpected|invalid(?! arguments?\b(?!:? ['"‘-]))|illegal(?! argument)|missing|required)`;
/** `unknown option`, `missing subcommand`, but not about a function of PKCS #11. */
const wrongWord = String.raw`${complaint} (?:option|argument|flag|(?:sub)?command)s?\b(?! (?:to|for|in) C_)`;
const wrongValue = "invalid value .{1,80} for '-";
const wrongUsage = new RegExp(
  [String.raw`\busage:`, wrongWord, wrongValue, 'command not found'].join('|'),
  'i',
);

/** How the AWS CLI, an SDK, Terraform or CloudFormation reports a request to AWS. */
const awsRequest = new RegExp(
  [
    String.raw`An error occurred \(`,
    String.raw`\b(?:Create|Delete|Describe|Initialize|Modify|Restore)(?:Hsm|Cluster|Backup)`,
    'cloudhsm_?v2|CloudHSM ?[vV]2',
    'AWS::',
    String.raw`\bStatus ?Code: \d`,
    String.raw`\bRequest ?ID: `,
  ].join('|'),
);

/** Advice for an unknown failure, by the text that shows where it arose. The first match applies. */
export const nextSteps = [
  [/^record /, 'Read the lines before it. For more, configure the SDK with --log-level debug.'],
  [wrongUsage, 'The command line seems to be wrong. Compare it with the tool’s --help.'],
  [
    awsRequest,
    'This is a request to AWS, in which the client SDK takes no part. Look it up in CloudTrail, whose errorMessage may say more.',
  ],
  [
    /^(?!other )|cloudhsm\.jce\.jni\.|\bCFM2|\bC_[A-Z][a-z]/,
    'Read the SDK’s own log at that time. {0}',
  ],
  [
    /^/,
    'This error does not show whether the client SDK ran. If it did, its log may say more. {0}',
  ],
] as const;
