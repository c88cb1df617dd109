import * as l10n from '@vscode/l10n';
import { printable } from '../../../log/text/printable';
import type { ReportDocument } from '../document/document';

/**
 * Styles the HTML report for any screen width and for print. It sets every colour, because a
 * webview's own styles follow the theme. The first page's height has a limit in millimetres, because
 * 99vh is more than Firefox fits between the margins.
 */
export const stylesheet = `:root { color-scheme: light; --ink: #1b1f24; --muted: #57606a; --rule: #d8dee4; --bad: #b01011; --warn: #855f00; --old: #27496d; --new: #7b9cc0; font-size: 15px; }
* { box-sizing: border-box; print-color-adjust: exact; -webkit-print-color-adjust: exact; }
body { margin: 0; padding: 0; background: #e6e8eb; color: var(--ink); font: 1rem/1.45 system-ui, "Segoe UI", sans-serif; font-variant-numeric: tabular-nums; }
main { max-width: 62rem; margin: 0 auto; padding: 3.5rem 4rem; background: #fff; overflow-wrap: anywhere; }
h1, h2, h3, p, dl, dd { margin: 0; }
b, h1, h2, h3, .alarm, .level { font-weight: 600; }
a, a:hover { color: #0550ae; text-decoration: none; }
a:hover { text-decoration: underline; }
h1 { font-size: 1.8rem; line-height: 1.2; letter-spacing: -.01em; }
h2 { font-size: 1.2rem; }
h3 { margin-top: 1.4rem; font-size: 1.02rem; }
section { margin-top: 2.2rem; }
section > p { margin-top: .6rem; }
header { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: baseline; gap: 0 1.5rem; padding-bottom: .35rem; border-bottom: 1px solid var(--ink); }
header p, .note, .facts, .legend { font-size: .88rem; color: var(--muted); }
.muted, .scope dt { color: var(--muted); }
.alarm { color: var(--bad); }
.inferred { text-decoration: underline dotted var(--muted) 1px; text-underline-offset: 3px; }
.handle { font-size: .92em; color: var(--muted); }
.unbroken, .handle { white-space: nowrap; }
.code, pre { font-family: ui-monospace, monospace; }
.code { font-size: .8rem; }
td .code { display: block; width: 32.5ch; }
.level { color: var(--muted); white-space: nowrap; }
.level::before { content: ""; display: inline-block; box-sizing: border-box; width: .6em; height: .6em; margin: 0 .55em .08em .1em; border: 1.5px solid; border-radius: 50%; }
.medium { color: var(--warn); }
.high, .critical { color: var(--bad); }
:is(.medium, .high, .critical)::before { border-radius: 0; rotate: 45deg; }
:is(.high, .critical)::before { background: currentColor; }
.critical::before { outline: 1px solid; outline-offset: 1px; }
.table, .bars { overflow-x: auto; }
table { width: 100%; border-collapse: collapse; font-size: .95rem; }
th, td { padding: .32rem .9rem .32rem 0; border-bottom: 1px solid var(--rule); text-align: left; vertical-align: baseline; }
th { font-size: .84rem; font-weight: 400; color: var(--muted); white-space: nowrap; }
td:not([class]) { min-width: 6.5rem; }
:is(th, td):last-child { padding-right: 0; }
td.name { max-width: 18rem; overflow-wrap: break-word; }
.short, .number { width: 1%; white-space: nowrap; }
.number, .evidence { text-align: right; }
.evidence { width: 7.5rem; min-width: 5.5rem; overflow-wrap: normal; }
.spark { display: inline-block; width: 8rem; height: 1rem; vertical-align: middle; fill: var(--new); border-bottom: 1px solid var(--rule); }
.front { display: flex; flex-direction: column; }
.front section { margin-top: 1rem; }
.front h3 { margin-top: .5rem; font-size: .88rem; }
.front h3 + p { margin-top: 0; }
.front .table td { padding-block: .16rem; }
.front .table td:first-child { min-width: 2.3rem; }
.front .table td:nth-child(2) { min-width: 6.4rem; }
.scope { display: flex; flex-wrap: wrap; gap: .4rem 2.6rem; margin-top: .7rem; padding: .5rem 0; border-top: 1px solid var(--ink); border-bottom: 1px solid var(--rule); }
.scope dt { font-size: .84rem; }
.scope dd { font-size: 1.05rem; }
.verdict { margin-top: .5rem; }
.verdict p { margin-top: .4rem; }
.bars :is(th, td) { border: 0; vertical-align: middle; padding-block: .2rem; }
.bars th { padding-top: .6rem; }
.bars td:nth-child(2) { min-width: 14rem; }
.scale { position: relative; display: flex; justify-content: space-between; }
.label { position: absolute; translate: -50%; }
.bar { position: relative; height: 1.05rem; }
.bar i { position: absolute; top: 0; bottom: 0; min-width: 3px; }
i.events { background: var(--new); }
i.verified { background: var(--old); }
i.silent { background: repeating-linear-gradient(135deg, #bf8803 0 1.5px, #fff 1.5px 4.5px); outline: 1px solid #bf8803; outline-offset: -1px; }
i.gap { background: #fff; border: 2px solid var(--bad); }
i.changed { background: var(--bad); }
.bar :is(.gap, .changed) { top: -2px; bottom: -2px; min-width: 6px; }
:is(.bar, .legend) i.restart { top: 55%; width: 5px; min-width: 5px; background: #fff; border: 1px solid var(--ink); }
:is(.bar, .legend) i.mark { top: -.3rem; bottom: -.3rem; width: 1px; min-width: 1px; background: var(--ink); }
.legend { display: flex; flex-wrap: wrap; gap: 0 1.4rem; }
.legend i { display: inline-block; width: 1.2rem; height: .7rem; margin-right: .45rem; }
.attestation { margin-top: auto; padding-top: 1rem; font-size: .88rem; }
.sign { display: grid; grid-template-columns: 1.2fr 1.2fr .7fr; gap: 2rem; padding-top: 2.4rem; font-size: .84rem; color: var(--muted); }
.sign span { padding-top: .25rem; border-top: 1px solid var(--ink); }
article { margin-top: 1.3rem; padding-left: 2rem; }
article + article { padding-top: 1.3rem; border-top: 1px solid var(--muted); }
article h3 { position: relative; margin: 0; font-size: 1.14rem; }
.rank { position: absolute; left: -2rem; }
.facts { display: flex; flex-wrap: wrap; gap: 0 1.3rem; margin-bottom: .3rem; }
.why { display: block; color: var(--muted); }
.frame { display: flex; align-items: start; gap: .7rem 1.5rem; margin-top: .7rem; }
figure { flex: none; width: 19rem; max-width: 100%; margin: 0; font-size: .76rem; color: var(--muted); }
figure .spark { display: block; width: 100%; height: 2.8rem; margin-top: .2rem; }
.marked { fill: var(--bad); }
article dl { flex: 1; display: grid; grid-template-columns: 9.8rem 1fr; gap: .3rem 0; font-size: .95rem; }
article dt { font-weight: 600; }
div.events { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(24rem, 100%), 1fr)); gap: .8rem 1rem; margin-top: .8rem; }
div.events p { font-size: .8rem; color: var(--muted); }
div.events b { color: var(--ink); }
div.events :target { outline: 2px solid #0550ae; outline-offset: 3px; }
pre { margin: .15rem 0 0; padding: .3rem .5rem; background: #f0f3f6; font-size: .72rem; line-height: 1.3; white-space: pre-wrap; }
@media screen { .appendix, #incidents { margin-top: 4.5rem; } }
@media screen and (max-width: 48rem) {
  main { padding: 1.2rem 1rem; }
  article dl, .frame { display: block; }
  article dd { margin-bottom: .4rem; }
}
@media print {
  :root { font-size: 9.5pt; }
  body { background: none; }
  main { max-width: none; padding: 0; }
  .table, .bars { overflow: visible; }
  .front { min-height: min(99vh, 252mm); break-after: page; }
  .appendix { break-before: page; }
  .appendix, #incidents { margin-top: 0; }
  tr, article, div.events > div, section:not([id]) { break-inside: avoid; }
  header, h3, header + .note { break-after: avoid; }
  .table + .note { break-before: avoid; }
}
`;

/** The running head and foot of the printed pages. */
export function renderPageMargins({ title, cluster, period, footer }: ReportDocument): string {
  const head = cluster === undefined ? title : `${printable(cluster, 40)} · ${title}`;
  const page = l10n
    .t('Page {0} of {1}', '{page}', '{pages}')
    .split(/\{(pages?)\}/)
    .map((part, at) => (at % 2 === 1 ? `counter(${part})` : cssString(part)));
  const boxes = {
    'top-left': cssString(head),
    'top-right': cssString(period),
    'bottom-left': cssString(footer),
    'bottom-right': page.join(' '),
  };
  const rules = Object.entries(boxes).map(
    ([box, content]) =>
      `  @${box} { content: ${content}; font: 8pt system-ui, "Segoe UI", sans-serif; color: #57606a; }\n`,
  );
  return `@page {\n  size: A4;\n  margin: 22mm 18mm 20mm;\n${rules.join('')}}\n`;
}

/** Quotes text for CSS, so that nothing in it can end the string or the style element. */
function cssString(text: string): string {
  const escape = (character: string): string =>
    `\\${(character.codePointAt(0) ?? 0).toString(16).padStart(6, '0')} `;
  return `"${text.replace(/[^\w .,-]/gu, escape)}"`;
}
