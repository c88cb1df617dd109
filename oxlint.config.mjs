// @ts-check
import { defineConfig } from 'oxlint';

/**
 * The layers of src/, each with the layers that it may import. Imports go down only.
 * `vscode` and `node` say whether a layer needs them at run time, itself or through its imports.
 * @type {Record<string, { readonly imports: readonly string[]; readonly vscode: boolean; readonly node: boolean }>}
 */
export const layers = {
  audit: { imports: [], vscode: false, node: false },
  client: { imports: ['audit'], vscode: false, node: false },
  explorerModel: { imports: ['audit', 'client'], vscode: false, node: false },
  sources: { imports: ['audit', 'client'], vscode: false, node: true },
  alarms: { imports: ['audit'], vscode: false, node: false },
  editor: { imports: ['audit', 'client'], vscode: true, node: false },
  documents: { imports: ['audit', 'client', 'sources'], vscode: true, node: true },
  webview: { imports: ['audit', 'explorerModel'], vscode: false, node: false },
  health: { imports: ['audit', 'sources', 'webview'], vscode: true, node: true },
  explorer: {
    imports: ['audit', 'client', 'explorerModel', 'sources', 'documents', 'webview'],
    vscode: true,
    node: true,
  },
  sidebar: { imports: ['audit', 'sources'], vscode: true, node: true },
  queries: { imports: ['audit', 'sources', 'editor', 'documents'], vscode: true, node: true },
  commands: {
    imports: [
      'audit',
      'explorerModel',
      'sources',
      'alarms',
      'editor',
      'documents',
      'queries',
      'sidebar',
      'health',
      'explorer',
    ],
    vscode: true,
    node: true,
  },
  cli: { imports: ['audit', 'client', 'sources'], vscode: false, node: true },
};

export const layerRules = Object.entries(layers).map(([layer, { imports, vscode, node }]) => {
  const forbidden = Object.keys(layers).filter(
    (other) => other !== layer && !imports.includes(other),
  );
  const patterns = [
    {
      regex: `^(\\.\\./)+(${forbidden.join('|')})/`,
      message: `src/${layer}/ may import ${imports.join(', ') || 'only itself'} (ARCHITECTURE.md, Layers).`,
    },
    {
      regex: '(^|/)extension(\\.js)?$',
      message: 'src/extension.ts is the top: nothing imports it.',
    },
  ];
  if (!vscode) patterns.push({ regex: '^vscode$', message: `src/${layer}/ runs without VS Code.` });
  if (!node) patterns.push({ regex: '^node:', message: `src/${layer}/ runs in a browser too.` });
  if (layer !== 'sources') {
    patterns.push({
      regex: '^(@aws-sdk|@smithy)/',
      message: 'Only src/sources/ speaks to AWS: everything else goes through LogSource.',
    });
  }
  return {
    files: [`src/${layer}/**/*.ts`],
    rules: { 'no-restricted-imports': ['error', { patterns }] },
  };
});

const errors = (rules) => Object.fromEntries(rules.map((rule) => [rule, 'error']));

/** With the category `correctness`, these are ESLint's recommended rules. */
const general = [
  'eqeqeq',
  'no-array-constructor',
  'no-case-declarations',
  'no-empty',
  'no-empty-function',
  'no-fallthrough',
  'no-prototype-builtins',
  'no-regex-spaces',
  'no-unexpected-multiline',
  'no-useless-assignment',
  'no-useless-constructor',
  'no-var',
  'prefer-const',
  'prefer-rest-params',
  'prefer-spread',
  'preserve-caught-error',
];

/** With the category `correctness`, these are typescript-eslint's strict and stylistic rules. */
const typed = [
  'adjacent-overload-signatures',
  'array-type',
  'ban-tslint-comment',
  'class-literal-property-style',
  'consistent-generic-constructors',
  'consistent-indexed-object-style',
  'consistent-type-assertions',
  'consistent-type-definitions',
  'consistent-type-imports',
  'dot-notation',
  'no-confusing-non-null-assertion',
  'no-deprecated',
  'no-dynamic-delete',
  'no-empty-object-type',
  'no-explicit-any',
  'no-extraneous-class',
  'no-generated-empty-object-type',
  'no-inferrable-types',
  'no-invalid-void-type',
  'no-misused-promises',
  'no-mixed-enums',
  'no-namespace',
  'no-non-null-asserted-nullish-coalescing',
  'no-non-null-assertion',
  'no-require-imports',
  'no-unnecessary-boolean-literal-compare',
  'no-unnecessary-condition',
  'no-unnecessary-template-expression',
  'no-unnecessary-type-arguments',
  'no-unnecessary-type-assertion',
  'no-unnecessary-type-constraint',
  'no-unnecessary-type-conversion',
  'no-unnecessary-type-parameters',
  'no-unsafe-argument',
  'no-unsafe-assignment',
  'no-unsafe-call',
  'no-unsafe-class-instance-assignment',
  'no-unsafe-enum-assignment',
  'no-unsafe-enum-comparison',
  'no-unsafe-function-type',
  'no-unsafe-member-access',
  'no-unsafe-return',
  'non-nullable-type-assertion-style',
  'only-throw-error',
  'prefer-find',
  'prefer-for-of',
  'prefer-function-type',
  'prefer-includes',
  'prefer-literal-enum-member',
  'prefer-nullish-coalescing',
  'prefer-optional-chain',
  'prefer-promise-reject-errors',
  'prefer-reduce-type-parameter',
  'prefer-regexp-exec',
  'prefer-return-this-type',
  'prefer-string-starts-ends-with',
  'related-getter-setter-pairs',
  'require-await',
  'unified-signatures',
  'use-unknown-in-catch-callback-variable',
].map((rule) => `typescript/${rule}`);

export default defineConfig({
  // assembly/ is AssemblyScript: its compiler knows its types.
  ignorePatterns: ['assembly/'],
  plugins: ['typescript'],
  options: { typeAware: true, reportUnusedDisableDirectives: 'error' },
  categories: { correctness: 'error' },
  rules: {
    ...errors(general),
    // It takes `??=` for a write alone. The compiler reports unused members.
    'no-unused-private-class-members': 'off',
    // The tests sort texts that may be undefined, which needs no comparison.
    'typescript/require-array-sort-compare': 'off',
  },
  overrides: [
    {
      files: ['**/*.ts'],
      rules: {
        ...errors(typed),
        'typescript/ban-ts-comment': ['error', { minimumDescriptionLength: 10 }],
        // mocha's describe and it, and tests that await inside callbacks, are fine.
        'typescript/no-confusing-void-expression': ['error', { ignoreArrowShorthand: true }],
        'typescript/restrict-plus-operands': [
          'error',
          {
            allowAny: false,
            allowBoolean: false,
            allowNullish: false,
            allowNumberAndString: false,
            allowRegExp: false,
          },
        ],
        'typescript/restrict-template-expressions': ['error', { allowNumber: true }],
        'typescript/return-await': ['error', 'error-handling-correctness-only'],
        'typescript/switch-exhaustiveness-check': [
          'error',
          { considerDefaultExhaustiveForUnions: true },
        ],
      },
    },
    { files: ['test/**/*.ts'], rules: { 'typescript/no-non-null-assertion': 'off' } },
    {
      files: ['**/*.{js,cjs,mjs}'],
      env: { node: true },
      rules: errors(['no-undef', 'no-redeclare']),
    },
    ...layerRules,
  ],
});
