import * as assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { loadWASM, OnigScanner, OnigString } from 'vscode-oniguruma';
import { INITIAL, parseRawGrammar, Registry, type IGrammar } from 'vscode-textmate';
import { parseGrammarTestCase } from 'vscode-tmgrammar-test/dist/unit/index';
import { withThemeScopes } from '../../generators/themeScopes';
import { readBuiltInThemes, readPopularThemes, type ColourTheme } from '../host/colourThemes';
import { skip } from '../host/skips';
import { contrast } from '../window/colours';

/** The lines that each grammar of a log is tried on. */
const fixtures = {
  audit: [
    'first-generation.hsmaudit',
    'second-generation.hsmaudit',
    'certificate-events.hsmaudit',
    'responses.hsmaudit',
    'unknown-labels.hsmaudit',
  ],
  decoded: ['events.hsmdecoded'],
  trail: ['events.hsmtrail'],
  result: ['table.hsmresult'],
  client: ['client.hsmclient'],
};

const defaultColour = '#777777';

/** Horizon makes every variable red, and SynthWave every type. No scope undoes only that. */
const redByDesign = /^(?:horizon|synthwave)/;

function readGrammarText(language: string): string {
  return readFileSync(path.resolve('syntaxes', `cloudhsm-${language}.tmLanguage.json`), 'utf8');
}

function channelsOf(colour: string): readonly number[] {
  const digits = colour.length < 6 ? colour.replace(/\w/g, '$&$&') : colour;
  return [...Buffer.from(digits.slice(1, 7), 'hex')];
}

/** Whether a colour is saturated, and its hue between crimson and scarlet. */
function isRed(colour: string): boolean {
  const [red = 0, green = 0, blue = 0] = channelsOf(colour);
  const chroma = red - Math.min(green, blue);
  const hueDegrees = (60 * (green - blue)) / chroma;
  return (
    red >= Math.max(green, blue) && chroma > 0.3 * red && hueDegrees >= -22 && hueDegrees <= 12
  );
}

interface ColouredToken {
  readonly text: string;
  readonly isFailure: boolean;
  readonly isComment: boolean;
  readonly colour: string;
}

describe('the grammars in colour themes', () => {
  let registry: Registry;
  const samples: { readonly grammar: IGrammar; readonly line: string }[] = [];

  before(async () => {
    await loadWASM(readFileSync(require.resolve('vscode-oniguruma/release/onig.wasm')));
    registry = new Registry({
      onigLib: Promise.resolve({
        createOnigScanner: (patterns) => new OnigScanner(patterns),
        createOnigString: (text) => new OnigString(text),
      }),
      loadGrammar: (scope) => {
        const [, language] = scope.split('source.cloudhsm-');
        return Promise.resolve(
          language ? parseRawGrammar(readGrammarText(language), '.json') : null,
        );
      },
    });
    const seen = new Set<string>();
    for (const [language, files] of Object.entries(fixtures)) {
      const grammar = (await registry.loadGrammar(`source.cloudhsm-${language}`))!;
      const texts = files.map((file) => readFileSync(path.resolve('test/grammar', file), 'utf8'));
      for (const line of texts.flatMap((text) => parseGrammarTestCase(text).source)) {
        const scopes = grammar.tokenizeLine(line, INITIAL).tokens.map((one) => one.scopes.join());
        if (scopes.some((one) => !seen.has(one))) samples.push({ grammar, line });
        for (const one of scopes) seen.add(one);
      }
    }
  });

  function tokensIn({ rules }: Pick<ColourTheme, 'rules'>): readonly ColouredToken[] {
    registry.setTheme({ settings: [{ settings: { foreground: defaultColour } }, ...rules] });
    const colours = registry.getColorMap();
    return samples.flatMap(({ grammar, line }) => {
      // Pairs of a start and its metadata, in which bits 15 to 23 are the foreground.
      const encoded = grammar.tokenizeLine2(line, INITIAL).tokens;
      return grammar.tokenizeLine(line, INITIAL).tokens.map(({ startIndex, endIndex, scopes }) => {
        const at = encoded.findLastIndex((start, index) => index % 2 === 0 && start <= startIndex);
        return {
          text: line.slice(startIndex, endIndex),
          isFailure: scopes.some((scope) => scope.startsWith('invalid.response')),
          isComment: scopes.some((scope) => scope.startsWith('comment')),
          colour: colours[(encoded[at + 1]! >>> 15) & 0x1ff]!,
        };
      });
    });
  }

  function assertOnlyFailuresAreRed(themes: readonly ColourTheme[]): void {
    const wrong = themes.flatMap((theme) =>
      tokensIn(theme)
        .filter(({ isFailure, colour }) => !isFailure && isRed(colour))
        .map(({ text }) => `${theme.name}: ${text}`),
    );
    assert.deepEqual([...new Set(wrong)], []);
  }

  it('colour only failures red in the themes of VS Code', function () {
    const themes = readBuiltInThemes();
    if (themes.length === 0) skip(this, 'no served VS Code is installed');
    assertOnlyFailuresAreRed(themes);
  });

  it('colour only failures red in the popular themes', () => {
    assertOnlyFailuresAreRed(readPopularThemes().filter(({ name }) => !redByDesign.test(name)));
  });

  it('give every value a colour that contrasts with the background', () => {
    const css = (colour: string): string => `rgb(${channelsOf(colour).join(', ')})`;
    const faint = [...readBuiltInThemes(), ...readPopularThemes()].flatMap(
      ({ name, background, rules }) =>
        tokensIn({ rules })
          .filter(
            ({ isFailure, isComment, colour }) =>
              !isFailure && !isComment && colour !== defaultColour,
          )
          .filter(({ colour }) => background && contrast(css(colour), css(background)) < 1.7)
          .map(({ text, colour }) => `${name} ${colour}: ${text}`),
    );
    assert.deepEqual([...new Set(faint)], []);
  });

  it('colour failures red in One Dark Pro and in GitHub’s themes', () => {
    const themes = readPopularThemes().filter(({ name }) => /^(?:one-dark|github)/.test(name));
    assert.ok(themes.length > 5);
    for (const theme of themes) {
      const failures = tokensIn(theme).filter(({ isFailure }) => isFailure);
      assert.ok(failures.length > 0 && failures.every(({ colour }) => isRed(colour)), theme.name);
    }
  });

  it('give a failure the colour that a user chose for its scope', () => {
    const userRule = { scope: 'invalid.response', settings: { foreground: '#123456' } };
    // The Min themes colour whatever is bold.
    for (const { name, rules } of readPopularThemes().filter(
      (one) => !one.name.startsWith('min-'),
    )) {
      const failures = tokensIn({ rules: [...rules, userRule] }).filter(
        ({ isFailure }) => isFailure,
      );
      assert.deepEqual([...new Set(failures.map(({ colour }) => colour))], ['#123456'], name);
    }
  });

  it('add the same theme scopes in every grammar and in the semantic tokens of large logs', () => {
    const languages = [...Object.keys(fixtures), 'in-markdown'];
    const texts = [...languages.map(readGrammarText), readFileSync('package.json', 'utf8')];
    const names = texts.flatMap((text) => [
      ...text.matchAll(
        /"(?:[a-z.-]+ )*(\w+\.[a-z.-]+\.cloudhsm-\w+(?: strong| emphasis)?)(?: [a-z.-]+)*"/g,
      ),
    ]);
    assert.ok(names.length > 100);
    for (const [quoted, baseScope = ''] of names)
      assert.equal(quoted.slice(1, -1), withThemeScopes(baseScope));
  });
});
