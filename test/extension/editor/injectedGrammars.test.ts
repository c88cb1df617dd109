/** Runs in VS Code because it needs VS Code's own grammars. */
import * as assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { loadWASM, OnigScanner, OnigString } from 'vscode-oniguruma';
import { INITIAL, parseRawGrammar, Registry } from 'vscode-textmate';
import { projectRoot } from '../../host/projectPaths';
import { auditText } from '../auditTexts';

interface Manifest {
  readonly contributes?: {
    readonly grammars?: readonly { scopeName: string; path: string; injectTo?: string[] }[];
  };
}

const markdown = 'text.html.markdown';

function registry(hasInjections: boolean): Registry {
  const grammars = vscode.extensions.all
    .flatMap(({ extensionPath, packageJSON }) =>
      ((packageJSON as Manifest).contributes?.grammars ?? []).map((one) => ({
        ...one,
        path: path.join(extensionPath, one.path),
      })),
    )
    .filter(({ scopeName }) => /cloudhsm|^source\.json|^text\.html\.markdown$/.test(scopeName));
  return new Registry({
    onigLib: Promise.resolve({
      createOnigScanner: (patterns) => new OnigScanner(patterns),
      createOnigString: (text) => new OnigString(text),
    }),
    loadGrammar: async (scope) => {
      const file = grammars.find(({ scopeName }) => scopeName === scope)?.path;
      return file === undefined ? null : parseRawGrammar(await readFile(file, 'utf8'), file);
    },
    getInjections: (scope) =>
      grammars
        .filter(({ injectTo = [] }) => hasInjections && injectTo.some((to) => scope.startsWith(to)))
        .map(({ scopeName }) => scopeName),
  });
}

type Token = readonly [text: string, scopes: readonly string[]];

async function tokens(grammars: Registry, scope: string, text: string): Promise<readonly Token[]> {
  const grammar = await grammars.loadGrammar(scope);
  assert.ok(grammar, scope);
  let stack = INITIAL;
  return text.split('\n').flatMap((line) => {
    const result = grammar.tokenizeLine(line, stack);
    stack = result.ruleStack;
    return result.tokens.map((one) => [line.slice(one.startIndex, one.endIndex), one.scopes]);
  });
}

/** The values that have one of our colours. */
function colouredTokens(all: readonly Token[]): readonly string[] {
  return all.flatMap(([text, scopes]) => {
    const ownScope = scopes.find((one) => /^(?!meta|source|.*(label|escape)).*cloudhsm/.test(one));
    return ownScope === undefined ? [] : `${ownScope.split('.')[0]}: ${text}`;
  });
}

const refusal = auditText({
  response: { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' },
});

describe('the grammars for events in other documents', () => {
  let ours: Registry;
  let plain: Registry;
  before(async () => {
    await loadWASM(await readFile(require.resolve('vscode-oniguruma/release/onig.wasm')));
    [ours, plain] = [registry(true), registry(false)];
  });

  it('do not change the tokens of JSON, or of Markdown without a cloudhsm fence', async () => {
    const readProjectFile = (file: string) => readFile(path.join(projectRoot, file), 'utf8');
    for (const [scope, text] of [
      ['source.json', JSON.stringify({ message: refusal })],
      [markdown, await readProjectFile('README.md')],
      [markdown, `~~~~\n~~~cloudhsm\n${refusal}\n~~~\n~~~~\n~~~cloudhsm-cli\n${refusal}\n~~~`],
    ] as const)
      assert.deepEqual(await tokens(ours, scope, text), await tokens(plain, scope, text));
  });

  it('colour a fence marked cloudhsm like a raw log, and nothing after it', async () => {
    const raw = colouredTokens(await tokens(plain, 'source.cloudhsm-audit', refusal));
    assert.ok(raw.includes('entity: CN_LOGIN'));
    const fence = `\`\`\`cloudhsm\n${refusal}\n\`\`\``;
    for (const block of [
      fence,
      `Text:\n${fence}`,
      fence.replaceAll('`', '~'),
      fence.replace(/^/gm, '> '),
      `1. Step\n\n${fence.replace(/^/gm, '   ')}`,
    ])
      assert.deepEqual(
        colouredTokens(await tokens(ours, markdown, `${block}\n\n${refusal}`)),
        raw,
        block,
      );
  });
});
