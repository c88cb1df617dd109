/** The URL of a page in the AWS CloudHSM User Guide. */
export function userGuide(page: string): string {
  return `https://docs.aws.amazon.com/cloudhsm/latest/userguide/${page}.html`;
}

/** The page that explains the fields of an audit event and shows examples. */
export const interpretingPage = userGuide('interpreting-audit-logs');

/** The source of a row that comes from that page. */
export const fromInterpretingPage = {
  link: interpretingPage,
  source: 'aws-interpreting',
  confidence: 'documented',
} as const;

/** The URL of an action in the CloudHSM API Reference. */
export function apiPage(action: string): string {
  return `https://docs.aws.amazon.com/cloudhsm/latest/APIReference/API_${action}.html`;
}

export const opcodePage = userGuide('cloudhsm-audit-log-reference');

/** The opcode list at a commit in the guide's archived repository. */
function archivedOpcodePage(commit: string): string {
  return `https://github.com/awsdocs/aws-cloudhsm-user-guide/blob/${commit}/doc_source/cloudhsm-audit-log-reference.md`;
}

/** Current until 2022. */
export const opcodePageOf2018 = archivedOpcodePage('b571dce4bf1ad182a8bb9414206e94b1c0c6dbbd');

export const opcodePageOf2023 = archivedOpcodePage('e9cbb77d955cf07287147ad263016eeea63c9cae');
