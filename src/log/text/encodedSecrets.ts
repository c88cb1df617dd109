/** The patterns for secrets in Base64: session tokens and private keys. The first group of each is kept. */

/** A character of Base64, which a URL or JSON may have escaped. */
export const base64 = String.raw`(?:[A-Za-z\d+/=]|%[23][BDFbdf]|\\\/|\\u00[23][BDbd])`;
/** Rules out what only looks like Base64: a handle, a path, or a name such as `UserLoginFailure`. */
export const noIdentifier = String.raw`(?!(?:0x[\dA-Fa-f]{1,64}|[a-z]{0,16}(?:[A-Z/][a-z]{2,16}\d{0,4}|PKCS\d\d?|AWS|HSM|PEM|No){2,8}[A-Z]{0,3})(?!${base64}))`;
const padding = String.raw`(?:=|%3[Dd]|\\{1,8}u003[Dd])`;
/**
 * Base64 with its padding or longer than a key's label can be, or at least 16 bytes in hexadecimal.
 * Source of the label's 127 characters: CloudHSM User Guide, key generate-symmetric aes.
 */
export const encodedBytes = [
  String.raw`(?:(?!${padding})${base64}|[_-]){20,}${padding}{1,2}(?![\w=]|(?<!==)\\{0,3}["']\w)`,
  `${base64}{128,}`,
  // A private X25519 or Ed25519 key has 48 bytes, which need no padding.
  `MC4CAQAwBQYDK2V(?:${base64}|[_-])+`,
  String.raw`(?:0x)?[\dA-Fa-f]{32,}(?![A-Za-z\d])`,
].join('|');
/** How a public key begins in DER: a length, and then its algorithm or modulus. A private key has a version between the two. */
export const publicKeyStart = [
  // RSA, in Base64 and in hexadecimal
  'MII...ANBgkqhkiG',
  '3082....300d0609',
  // RSA in PKCS #1
  'MII..[AQgw]KC',
  '3082....0282',
  // X25519 and Ed25519
  'MCowBQYDK2V',
  '302a300506032b65',
  // Elliptic curves: 256 or 384 bits, 521 bits, and all in hexadecimal
  'M[FH].wE.YHKoZI',
  'MIGbMBAGByqG',
  '30(?:81)?..301.06072a8648',
].join('|');
/** What a logger or syslog makes of the line breaks of PEM. */
const pemBreak = String.raw`(?:[\s,|]|\\{1,8}[nr]|#01[25]|&#(?:1[03]|x[ADad]);|<br ?\/?>){0,64}`;
const pemHeaders = String.raw`Proc-Type: 4,ENCRYPTED${pemBreak}DEK-Info: [\w-]{1,32},`;

export const privateKey = new RegExp(
  String.raw`(PRIVATE KEY-----(?<!END [A-Z ]{11,32}-----)${pemBreak})(?:${pemHeaders})?(?=${base64})${noIdentifier}(?:${pemBreak}${base64}{16,})+(?:${pemBreak}${base64}{1,15}(?=${pemBreak}(?:-----|["']|$)))?`,
  'g',
);

/** A token's name, and what stands between it and its value: `SessionToken": "`, `security-token, value=`. */
const tokenName = String.raw`(?:session[_-]?|security[_-])token(?:[\s"'\\:=,>(\]]|\bvalue\b){1,32}`;
/** What follows that name in place of a token. */
const notToken = [
  // A class, an exception or an error: `InvalidClientTokenId`
  String.raw`\w{1,64}(?:\.java|Exception|TokenId)\b`,
  // A date
  String.raw`\d{4}-\d\d-\d\d`,
  // The file of a stack frame: `getSessionToken(sts/client.js:42`
  String.raw`(?<=\()[\w/.-]{1,200}\.[a-z]{1,5}:[\d*]`,
].join('|');
/** Rules out prose: a token soon has a digit or a symbol of Base64, or else has 20 letters in a row. */
const looksRandom = String.raw`(?=[a-z]{0,20}[\d+/%]|[a-z]{20})`;
export const sessionToken = new RegExp(
  String.raw`(${tokenName})(?!${notToken})${looksRandom}(?:${base64}|[_.-]){8,}`,
  'gi',
);
export const bareSessionToken = new RegExp(
  String.raw`()\b[A-Z]\wo[A-Z](?:b3JpZ2lu|(?:ZXIv)?YXdz)${base64}+`,
  'g',
);
