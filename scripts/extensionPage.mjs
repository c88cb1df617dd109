// Builds the extension's details page. VS Code cannot open local links or pictures from it, so
// pictures are dropped and docs/ is appended to the README.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './setup.mjs';

/** README sections that users of the installed extension do not need. */
const leftOut = ['Get started', 'Develop'];
const link = /(!?)\[([^\]]*)\]\(([^)\s]+)\)/g;

function read(file) {
  return readFileSync(path.join(root, file), 'utf8');
}

function readme() {
  const sections = read('README.md').split(/^(?=## )/m);
  return sections.filter((text) => !leftOut.includes(/^## (.+)/.exec(text)?.[1])).join('');
}

/**
 * Maps links such as `docs/checks.md#notes` and `docs/checks.md` to ids on the combined page. VS
 * Code only finds the first of several equal headings, so later ones map to their page's title.
 */
function headingIds(pages) {
  const ids = new Map();
  const taken = new Set();
  for (const [file, text] of pages) {
    for (const [, heading] of text.replace(/^```.*?^```/gms, '').matchAll(/^#+ (.+)$/gm)) {
      const slug = heading
        .toLowerCase()
        .replace(/[^\p{L}\p{N} _-]/gu, '')
        .replaceAll(' ', '-');
      const id = taken.has(slug) ? ids.get(file) : slug;
      taken.add(slug);
      for (const place of [file, `${file}#${slug}`]) if (!ids.has(place)) ids.set(place, id);
    }
  }
  return ids;
}

/** @returns {string} Markdown */
export function extensionPage() {
  const start = readme();
  const documents = [...start.matchAll(/\]\((docs\/[\w-]+\.md)\)/g)].map(([, file]) => file);
  const pages = new Map([
    ['README.md', start],
    ...[...new Set(documents)].map((file) => [file, read(file)]),
  ]);
  const ids = headingIds(pages);
  const withLinks = ([page, text]) =>
    text.replace(link, (whole, isPicture, words, target) => {
      if (target.startsWith('https:')) return whole;
      const [file, heading] = target.split('#');
      const place = file === '' ? page : path.posix.join(path.posix.dirname(page), file);
      if (isPicture) return '';
      const id = ids.get(heading === undefined ? place : `${place}#${heading}`);
      return id === undefined ? words : `[${words}](#${id})`;
    });
  return [...pages].map(withLinks).join('\n');
}
