// @ts-check
'use strict';

const { readFileSync } = require('node:fs');
const path = require('node:path');

/**
 * @typedef {object} BundledPackage
 * @property {string} name
 * @property {string} version
 * @property {string} license an SPDX expression
 * @property {string} [licenseText]
 */

const heading = `CloudHSM Log Explorer contains the packages below. Each stands under the licence that follows its
name; where packages have the same licence text, it follows all of them.
`;
const rule = '-'.repeat(80);

/**
 * The packages whose code a bundled package has copied into its own files, where webpack cannot see them. Each is also a
 * development dependency, for the text of its licence. A test compares this table with what is bundled.
 * @type {Readonly<Record<string, Readonly<Record<string, string>>>>}
 */
const inlinedVersions = {
  '@modelcontextprotocol/server': {
    ajv: '8.18.0',
    'ajv-formats': '3.0.1',
    'content-type': '1.0.5',
    'fast-deep-equal': '3.1.3',
    'fast-uri': '3.1.9',
    'json-schema-traverse': '1.0.0',
  },
};

/**
 * @param {BundledPackage} host
 * @returns {BundledPackage[]}
 */
function listInlined(host) {
  return Object.entries(inlinedVersions[host.name] ?? {}).map(([name, version]) => {
    const read = (/** @type {string} */ file) =>
      readFileSync(path.join(__dirname, '../node_modules', name, file), 'utf8');
    const { license } = JSON.parse(read('package.json'));
    return { name, version, license, licenseText: read('LICENSE') };
  });
}

/** The licences of everything that the bundles hold, each text once. */
class ThirdPartyNotices {
  /** @type {Map<string, BundledPackage>} */
  #packages = new Map();

  /**
   * Adds a bundle's packages.
   *
   * @param {readonly BundledPackage[]} packages
   * @returns {string} the notices of all packages up to now
   */
  with(packages) {
    for (const one of [...packages, ...packages.flatMap(listInlined)])
      this.#packages.set(`${one.name} ${one.version}`, one);
    /** @type {Map<string, string[]>} */
    const byText = new Map();
    for (const [name, { license, licenseText }] of [...this.#packages].sort()) {
      const text =
        licenseText?.trim().replaceAll('\r\n', '\n') ??
        'These packages come without the text of their licence.';
      byText.set(text, [...(byText.get(text) ?? []), `${name} (${license})`]);
    }
    const parts = [...byText].map(([text, names]) => `${names.join('\n')}\n\n${text}\n`);
    return [heading, ...parts].join(`\n${rule}\n\n`);
  }
}

module.exports = { ThirdPartyNotices };
