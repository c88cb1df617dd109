import { button } from '../rendering';

const namespace = 'http://www.w3.org/2000/svg';

export function svgElement<Tag extends keyof SVGElementTagNameMap>(
  tag: Tag,
  attributes: Readonly<Record<string, string | number>> = {},
  ...children: readonly (Node | string)[]
): SVGElementTagNameMap[Tag] {
  const node = document.createElementNS(namespace, tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, String(value));
  node.append(...children);
  return node;
}

/** On a 16 × 16 grid. */
const paths = {
  search: 'M11.2 7A4.2 4.2 0 1 1 2.8 7a4.2 4.2 0 0 1 8.4 0ZM10.2 10.2 14 14',
  down: 'm4 6 4 4 4-4',
  right: 'm6 4 4 4-4 4',
  back: 'M7 3.5 2.5 8 7 12.5M2.5 8h11',
  close: 'm4 4 8 8M12 4l-8 8',
  filter: 'M2 3.5h12M4.5 8h7M6.8 12.5h2.4',
  failed: 'm5 5 6 6M11 5l-6 6',
  file: 'M4 2h5l3 3v9H4ZM9 2v3h3',
  warning: 'M8 2.5 14.5 13.5h-13ZM8 6.5v3.5M8 11.8v.1',
  save: 'M4 2.5h8v11l-4-3-4 3Z',
} as const;

export function svgIcon(name: keyof typeof paths): SVGSVGElement {
  return svgElement(
    'svg',
    { class: 'icon', viewBox: '0 0 16 16', 'aria-hidden': 'true' },
    svgElement('path', { d: paths[name] }),
  );
}

export function iconButton(
  name: keyof typeof paths,
  label: string,
  onClick: () => void,
): HTMLButtonElement {
  return button(svgIcon(name), onClick, { title: label, 'aria-label': label });
}

/** Each level has its own shape, so that colour is never the only sign. */
const shapes = {
  critical: 'M8 2 14.5 13.5h-13Z',
  high: 'M8 2l6 6-6 6-6-6Z',
  medium: 'M8 2.5 13.5 8 8 13.5 2.5 8Z',
  low: 'M12 8a4 4 0 1 1-8 0 4 4 0 0 1 8 0Z',
  tick: 'm3 8.5 3.2 3.2L13 4.5',
} as const;

/** The mark of a level, or the tick of a review. */
export function levelIcon(name: keyof typeof shapes): SVGSVGElement {
  const attributes = { class: `icon shape ${name}`, viewBox: '0 0 16 16', 'aria-hidden': 'true' };
  return svgElement('svg', attributes, svgElement('path', { d: shapes[name] }));
}
