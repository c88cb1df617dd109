// The README and the changelog as the installed extension shows them: on its details page, and as the
// manual's first page.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './setup.mjs';

/** README sections that users of the installed extension do not need. */
const leftOut = ['Install', 'Develop'];
const localLink = /(!?)\[([^\]]*)\]\((?!https:|#)([^)\s]+)\)/g;
/** What the package has under the same name as the repository. */
const packaged = /^(?:docs\/|media\/|SECURITY\.md)/;

function readme() {
  const [top, ...sections] = readFileSync(path.join(root, 'README.md'), 'utf8').split(/^(?=## )/m);
  // The rest of the top says how to start from a clone.
  const [title, summary] = top.split('\n\n');
  const kept = sections.filter((text) => !leftOut.includes(/^## (.+)/.exec(text)?.[1]));
  return `${title}\n\n${summary}\n\n${kept.join('')}`;
}

/** A tab of the details page, from which VS Code opens no local link or picture. */
export function extensionPage(text = readme()) {
  return text.replace(localLink, (_, isPicture, words) => (isPicture ? '' : words));
}

/** dist/manual.md. The package cannot have the README itself: the details page takes its name. */
export function manualPage() {
  return readme().replace(localLink, (_, mark, words, target) =>
    packaged.test(target) ? `${mark}[${words}](../${target})` : words,
  );
}
