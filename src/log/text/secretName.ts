/** The names of variables, options and members that hold a secret. */

/** A word that says secret whatever follows it: `passwordFile`, `SECRET_ACCESS_KEY`. */
const clearWord = String.raw`(?:passw(?:or)?d|pass[_-]?phrase|pswd|pwd|secret|credential|creds)[\w.-]{0,40}`;
/** A word that also begins harmless ones, such as “ping”, so only a few endings count: `passin`, `pin2`, `PIN_USER`. */
const shortWord = String.raw`(?:pass|pin|[_-]pw|_cred)(?:in|out|code|value|number|\d{1,3})?(?:[_.-][\w.-]{1,40})?`;
/** The end of a name that holds nothing. */
const harmlessName = [
  // A code or an opcode: `CKR_PIN_INCORRECT`
  String.raw`\b(?:CKR|CN|RET)_\w{1,60}`,
  // NSS's code before its text: `SEC_ERROR_BAD_PASSWORD: The security password`
  String.raw`\bSEC_ERROR_BAD_PASSWORD(?=: The )`,
  'Exception',
  'Error',
  // A source file: `Credentials.java`
  String.raw`\.(?:java|go|py|rs|c|js)`,
].join('|');

/** The end of a name that says password, from that word on: `keystorePass`, `HSM_PWD`, `so-pin`. */
export const name = String.raw`(?:${clearWord}|${shortWord})(?![\w-])(?<!${harmlessName})`;
export const wholeName = String.raw`[\w.-]{0,64}?${name}`;
