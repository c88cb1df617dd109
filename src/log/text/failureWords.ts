/** The words of an error, which stay visible where a secret could stand. */

/** A function or code of PKCS #11 or of the HSM, or an exception. Its case sets it apart from a password. */
export const failureName = [
  'C_(?:Init|Final|Get|Set|Open|Close|Log|Create|Copy|Destroy|Find|En|De|Digest|Sign|Verify|Generate|Wrap|Unwrap|Seed|Wait)[A-Za-z]{0,24}',
  String.raw`Cfm\d[A-Z][A-Za-z]{2,32}`,
  String.raw`CK[A-Z]_[A-Z][A-Z\d_]{1,48}`,
  '(?:CN|RET|ERR|HSM_ERROR)_[A-Z_]{2,48}',
  String.raw`(?:(?:javax?|com|org|sun|software)\.(?:[a-z]\w{0,32}\.){1,8})?(?:PKCS11|[A-Z])[A-Za-z]{0,48}(?:Exception|Error|Failure)`,
  String.raw`0x(?:0{4}[\dA-Fa-f]{4,12}|[\dA-Fa-f]{1,3})`,
].join('|');
/** Such names and the punctuation between them, up to an escaped quote or line break: `C_Login()`, `failed(0xa0)`. */
export const failureWords = String.raw`[([]?(?:(?:${failureName}|(?:PKCS|pkcs)#?11|failed|error)(?![\w#])(?:[()[\]:,;.=/…]|\\{1,16}u003d){0,3}){1,4}(?:$|\\+(?:[nrt"]|u0022|u00$))`;

const troubleWord = String.raw`\b(?:fail(?:ed|ure)|error|cannot|unable|incorrect|invalid|not|denied|locked|timed out)\b`;
const notAfterPassword = '(?<!pass(?:word|phrase|wd)?|ps?wd|pin)';
/** What follows a name in an error, but not in a setting. */
const restOfError = [
  // A reason or a handle: `credentials: login failed`, `SecretKey 0x1c not found`
  String.raw`${notAfterPassword}(?:: .*${troubleWord}| 0x[\da-f]{1,16} )`,
  // A key's handle: `SecretKey 28 not found`
  String.raw`(?<=key) \d{1,20} `,
  // A class: `SecretKeyFactory not available`
  '(?<=factory|provider|callback) ',
  // A count: `PIN 3 tries left`
  String.raw` \d\d? [a-z]`,
].join('|');
/** A quoted error can begin like a setting. */
export const errorAfterName = new RegExp(String.raw`^[\w.-]+(?:${restOfError})`, 'i');
/** `PIN C_Login failed`, `pin: … gave CKR_PIN_INCORRECT` */
export const failureAfterName = new RegExp(
  String.raw`^[\w.-]+(?:: \S+ .*\bCKR_|(?:: (?:.*[ (])?| )(?:${failureName})(?:\(\))?[:,.)]?(?!\S))`,
);
