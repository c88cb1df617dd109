/** The form of a PIN of CloudHSM, `user:password`, and what only looks like one. */

const userName = String.raw`[A-Za-z][\w.-]{0,63}`;
/** Whitespace, a quote, a comma or a closing bracket ends a password. */
const passwordCharacter = String.raw`[^\s"',\]}]`;
/** Punctuation belongs to a password if a word follows it: `pass,word`. */
const password = String.raw`(?:${passwordCharacter}|[,\]}](?=\w)){7,64}(?!${passwordCharacter})`;

const wordStart = String.raw`(?<![^\s"'=(,[{])`;
/** Go prints a struct as `{Slot:1 Pin:user:password}`. There the user follows the field's name. */
const atFieldOfStruct = String.raw`(?=\w{1,32}:[a-z][\w.-]{0,63}:${passwordCharacter}{7})(?<=\{\w{1,32}:[^{}]{0,256})`;
const afterFieldName = String.raw`(?<=[\s{](?!arn:)\w{1,32}:)`;
const userStart = String.raw`(?:${wordStart}(?!${atFieldOfStruct})|${afterFieldName})`;

/** The function and reason in OpenSSL's error: `error:0E065068:engine routines:ENGINE_init:init failed`. */
const inOpensslError = String.raw`(?=(?:\w{1,64}:){1,2}[a-z]{1,32}(?: |:\S{1,256}\.c:))(?<=error:[\dA-F]{8}:[^:]{1,40}:?)`;
/** A word that ends like this names a field, and no user: `keyLabel`, `slot_id`. */
const fieldNameEnd = String.raw`label|lib|library|module|token|name|(?:\b|_|slot|key)id|type|hash|error|host|addr|pkcs11|sha256`;

/** A PIN in a PKCS #11 URI that no plain “pin-value=” announces: `hsm1;x=bob:T`, `hsm1%3Bpin-value%3D`. */
const pinInUri = String.raw`(?:(?!pin-value=)\S){0,200}?(?::\w|value%3D)`;
/** How the text after a colon begins if it is no password. */
const otherValue = [
  // A path, a quoted or nested value, or a mask
  String.raw`[/\\"'{[*]`,
  // A port or a line's number: `2223/`, `42)`
  String.raw`\d{1,5}[/)+;]`,
  // A version: `v5.11.`
  String.raw`v?\d+\.\d+\.`,
  'CK[A-Z]_',
  '0x',
  // A PKCS #11 URI without such a PIN: `pkcs11:token=hsm1`
  String.raw`(?:pkcs11:){1,2}(?:token|object|id|slot-id|model|serial)=(?!${pinInUri})`,
  String.raw`(?:true|false)\b`,
].join('|');

/** `user:password`, with a password of 7 to 64 characters. The group is the user with its colon. */
export const pinShape = new RegExp(
  String.raw`(${userStart}(?!${inOpensslError})${userName}(?<!${fieldNameEnd}):)(?!${otherValue})${password}`,
  'gi',
);
