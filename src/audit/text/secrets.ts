/** What stands for a password. */
const hidden = '****';

/** A value that is not hidden yet: quoted, quoted in a string of JSON, or all up to a blank. */
const value = String.raw`(?!\*{4,}(?!\S))(?:\\+"(?:(?!\\").)*(?:\\")?|(?:"(?:[^"\\]|\\.)*"?|'[^']*'?)(?:"(?:[^"\\]|\\.)*"?|'[^']*'?|[^\s,;)}\]])*|\S+)`;

/** Without one of these in it a line holds no secret that could be recognised. */
const clue = /pass|pswd|pin|-p[\s"'\\]|loginHSM|createUser/i;

/** @param before what a secret stands behind */
function secretBehind(before: string, flags: string): RegExp {
  return new RegExp(`(${before})${value}`, flags);
}

const secrets = [
  // HSM_PASSWORD=…, password: …, pin-value=…
  secretBehind(
    String.raw`(?:pass(?:w(?:or)?d|phrase)|_pass|pin(?:-value|\[\d+\])?)\\*["']*\s*(?:=>|=(?!>\s)|:(?!:))\s*(?!CKR_)`,
    'gi',
  ),
  // "name": "HSM_PASSWORD", "value": …
  secretBehind(String.raw`password\\?["'],\s*\\?["']value\\?["']\s*:\s*`, 'gi'),
  // ENV HSM_PASSWORD …, setProperty("HSM_PASSWORD", …), ["--password", …]
  secretBehind(String.raw`\b(?:ENV|setx|setenv)\s+\w*(?:PASSWORD|PIN)\s+`, 'g'),
  secretBehind(String.raw`(?:_PASSWORD|--password|--pin)\\?["'],\s*(?!\\?["']value)`, 'g'),
  // keytool -storepass …, openssl -passin …
  secretBehind(String.raw`\s-(?:\w*pass|passin|passout|password|pin)\s+`, 'g'),
  // --password …, --new-password …, --pin …
  secretBehind(String.raw`--(?:[a-z]+-)*(?:password|pin)\s+`, 'gi'),
  // PIN user:password
  secretBehind(String.raw`(?:\b|_)pin\s+(?:is\s+)?(?=[^\s:]+:\S)`, 'gi'),
  // loginHSM CO admin …
  secretBehind(
    String.raw`\b(?:loginHSM|createUser|changePswd)\s+(?:CO|CU|AU|PCO|PRECO)\s+\S+\s+(?!-hpswd\b)`,
    'gi',
  ),
  // -p …, which is no port: a password has seven characters or more
  secretBehind(String.raw`(?:^|\s)-p(?<!mkdir -p)\s+(?!\d{1,5}(?::\d{1,5})?(?!\S))`, 'g'),
  // ["-p", …], as a container's command has it
  secretBehind(String.raw`["']-p\\?["'],\s*(?=\\?["'](?!\d{1,5}(?::\d{1,5})?\\?["']))`, 'g'),
];

const loginOption = secretBehind(String.raw`\s-p\s*`, 'g');

/**
 * A line without its passwords and PINs, as commands, environments and transcripts of the tools hold them.
 * The same line where there are none.
 */
export function withoutSecrets(line: string): string {
  if (!clue.test(line)) return line;
  let shown = line.includes('loginHSM') ? line.replace(loginOption, `$1${hidden}`) : line;
  for (const pattern of secrets) shown = shown.replace(pattern, `$1${hidden}`);
  return shown;
}
