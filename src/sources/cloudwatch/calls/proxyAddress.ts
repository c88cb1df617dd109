/** A proxy's address, with its user name and password set apart. */
export interface ProxyAddress {
  /** Has a scheme, but may be invalid. */
  readonly url: string;
  /** The value of `Proxy-Authorization`, if the address has a user name or a password. */
  readonly authorization: string | undefined;
}

/**
 * Parses `[SCHEME://][NAME[:PASSWORD]@]HOST[:PORT]`. People rarely encode a password, and `URL` would end it at a `\`,
 * `/`, `?` or `#`, and connect to the wrong host. So everything before the last `@` is the name and password.
 */
export function parseProxyAddress(address: string): ProxyAddress {
  const [, scheme = 'http://', login, host = ''] =
    /^([a-z][\w+.-]*:\/\/)?(?:(.*)@)?(.*)$/is.exec(address.trim()) ?? [];
  const url = `${scheme}${host}`;
  if (login === undefined || /^:?$/.test(login)) return { url, authorization: undefined };
  const bytes = decodeEscapes(login.includes(':') ? login : `${login}:`);
  return { url, authorization: `Basic ${bytes.toString('base64')}` };
}

/** As curl does it: an escape is one byte, and a `%` that begins none stands for itself. */
function decodeEscapes(text: string): Buffer {
  const parts = text.split(/%([\da-f]{2})/i);
  return Buffer.concat(
    parts.map((part, index) => Buffer.from(part, index % 2 === 0 ? 'utf8' : 'hex')),
  );
}
