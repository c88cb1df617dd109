import type { Container } from '../container';
import { prefixForms } from './linePrefix';
import { textContainer } from '../text/textContainer';

/** One container per known prefix. */
export const prefixedTexts: readonly Container[] = prefixForms.map(({ name }) =>
  textContainer(name, ({ firstPrefix }) => firstPrefix?.form === name),
);
