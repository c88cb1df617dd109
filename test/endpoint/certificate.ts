import { writeFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import * as path from 'node:path';
import { generate } from 'selfsigned';

/** A server's private key and certificate, in PEM. */
export interface Certificate {
  readonly key: string;
  readonly cert: string;
}

/** Creates a self-signed certificate for these host names and IP addresses. */
export async function createCertificate(hosts: readonly string[]): Promise<Certificate> {
  const altNames = hosts.map((value) =>
    isIP(value) === 0 ? { type: 2 as const, value } : { type: 7 as const, ip: value },
  );
  // Of several trusted certificates with one name, OpenSSL tries only the first.
  const created = await generate([{ name: 'commonName', value: hosts[0]! }], {
    keyType: 'ec',
    algorithm: 'sha256',
    extensions: [
      { name: 'basicConstraints', cA: true },
      { name: 'subjectAltName', altNames },
    ],
  });
  return { key: created.private, cert: created.cert };
}

/** Saves the certificate in a folder, and returns the variables that make the product trust it. */
export async function trustCertificate({ cert }: Certificate, folder: string) {
  const file = path.join(folder, 'trusted.pem');
  await writeFile(file, cert);
  return { AWS_CA_BUNDLE: file, NODE_EXTRA_CA_CERTS: '' };
}
