/** Tells a password from a user name by its looks alone. */

/** A password of CloudHSM has 7 to 32 characters. A PIN or a generated key is longer, but is no sentence. */
const minLength = 7;
const maxLengthWithSpaces = 32;
const maxLength = 128;

/** What a faulty configuration leaves around a name: quotes, brackets, separators and invisible characters. */
const wrapping = /^["'`<[(\s\p{C}]{1,4}|(?:["'`>\]),;:\s\p{C}]|\\[nr]){1,4}$/gu;

/** Texts that have symbols and are no secret. They show why a login was refused, or what its sender wants. */
const otherText = new RegExp(
  [
    // An account of another system: `bob@example.com`, `root@localhost`, `CORP\bob`, an ARN
    String.raw`^[\w.+-]+@(?:[\w-]+\.)+[A-Za-z]{2,}$|^[a-z._-]{3,}@[a-z-]+$`,
    String.raw`^(?:[A-Z][A-Z\d-]+|[a-z][a-z.-]+)\\[\w.-]+$|^arn:aws`,
    // A variable that was not expanded, or an expression: `${HSM_USER}`, `%HSM_USER%`, `tenant-{0}`, `{{7*7}}`
    String.raw`[$#%]\{.*\}|\{\{.*\}\}|^[\w.-]*(?:\{\w*\}|%[A-Za-z_]+%|%s)$`,
    String.raw`^\$(?:env:)?(?:[A-Z_]+|[a-z_]*(?:user|name|_)[a-z_]*)$`,
    // SQL and LDAP: `admin'--`, `' OR 1=1`, `1; DROP TABLE`, `*)(uid=*`
    String.raw`^\w*['"]\)* ?(?:--[ -]*|#|/\*)$|[\s'")](?:or|OR|and|AND|union|UNION)[\s'"(]|\b(?:select|SELECT|drop|DROP) |\)\([|&(]*\w+=`,
    // A path or a URL: `../../`, `/etc/passwd`, `ldap://`
    String.raw`\.\.(?:[/\\]|%2[Ff])|/(?:etc|bin|proc)/|^[a-z]+://[^@]*$`,
    // A shell: `$(id)`, `a; id`, or any operator between spaces
    String.raw`\$\([A-Za-z_]+[ )]|\x60[a-z]+(?: .*)?\x60|[;|&] ?(?:id|ls|cat|whoami|sleep|curl|wget)(?: |$)| [|<>]+ `,
    // A spreadsheet, markup or C: `=SUM(1)`, `<script>`, `[a](command:b)`, `%s%s%n`, `%00`
    String.raw`^[=@](?:[A-Z]+\(|cmd\|)|<(?:script|img|svg|iframe)\b|</[a-z]+>|\]\([a-z]+:|(?:%[nsxp]){2}|%0[0ad]`,
  ].join('|'),
);
/** Nobody types these. */
const controls = /\p{C}/u;
const symbol = /[^\p{L}\p{M}\p{N} '_.-]/u;
/** Four words or more. */
const passphrase = /^(?:\p{L}+ ){3}\p{L}/u;
/** A word with a year or a count, or with a digit for a letter: `Summer2026`, `Passw0rd`. */
const dressedWord = /^(?=.*[A-Z])(?:[A-Za-z]*[a-z]\d{3,4}|[A-Za-z]+[013][a-z][A-Za-z]*\d*)$/;
const accountWord =
  /user|admin|officer|operator|test|guest|root|svc|service|client|tenant|app|hsm/i;
/** The words and numbers of a name: `pay`, `App`, `EU`, `2`. */
const piece = /k8s|ec2|s3|[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g;

/** A piece that can be spoken. */
const word = /^(?=.*[aeiouyAEIOU])[A-Za-z][a-z]{2,}$/;

/** Whether a text is more likely a password, or a PIN with one, than a user's name or an attacker's probe. */
export function looksLikePassword(text: string): boolean {
  const own = text.replace(wrapping, '');
  const limit = own.includes(' ') ? maxLengthWithSpaces : maxLength;
  if (text.length < minLength || own.length > limit || controls.test(own)) return false;
  if (otherText.test(text) || otherText.test(own)) return false;
  if (symbol.test(own) || passphrase.test(own) || looksGenerated(own)) return true;
  return dressedWord.test(own) && !accountWord.test(own);
}

/** A name consists of words, and a generated password of many short pieces. A name such as `app_1_db_2` has only one case. */
function looksGenerated(text: string): boolean {
  if (/[_.-]/.test(text) && !/[a-z]\d*[A-Z]/.test(text)) return false;
  const pieces = text.match(piece) ?? [];
  const numbers = text.match(/\d+/g)?.length ?? 0;
  if (pieces.length >= 5 && (text.length < 3 * pieces.length || numbers >= 3)) return true;
  // A short one has few pieces, but they are no words.
  const isMixed = /^(?=.*[a-z]).+[A-Z]/.test(text) && !/[^a-z\d]/i.test(text);
  const inWords = pieces.filter((one) => word.test(one)).join('').length;
  return isMixed && pieces.length >= 3 && 2 * inWords < text.length && !accountWord.test(text);
}
