// @ts-check
import { defineConfig } from 'oxlint';

const pure = ['log', 'cluster'];
const withNode = [...pure, 'sources', 'answers'];
/** The folders of src/vscode/, in order. Each imports only earlier ones. */
const extension = [
  'platform',
  'ui',
  'addresses',
  'files',
  'streams',
  'listings',
  'decodedText',
  'editor',
  'hovers',
  'problems',
  'clientLogs',
  'export',
  'queries',
  'health',
  'explorer',
  'tree',
  'assistants',
  'commands',
].map((name) => `vscode/${name}`);
const withPage = ['vscode/ui', 'vscode/health', 'vscode/explorer'];

/**
 * The layers of src/, each with the layers that it may import. Imports go down only.
 * `vscode` and `node` say whether a layer needs them at run time, itself or through its imports.
 * @type {Record<string, { readonly imports: readonly string[]; readonly vscode: boolean; readonly node: boolean }>}
 */
export const layers = {
  log: { imports: [], vscode: false, node: false },
  cluster: { imports: ['log'], vscode: false, node: false },
  sources: { imports: ['log'], vscode: false, node: true },
  answers: { imports: [...pure, 'sources'], vscode: false, node: true },
  // Of `answers`, it takes only modules that need no Node, because its build has none.
  webview: { imports: ['log', 'answers'], vscode: false, node: false },
  cli: { imports: withNode, vscode: false, node: true },
  ...Object.fromEntries(
    extension.map((name, at) => {
      const imports = [...withNode, ...extension.slice(0, at)];
      if (withPage.includes(name)) imports.push('webview');
      return [name, { imports, vscode: true, node: true }];
    }),
  ),
};

/** The modules that open a log, build a record or apply rules. Types may be imported anywhere. */
const opening = '(openLog|indexedFile|logFiles|clientFile|clientPieces)';
const replaying = '(clusterRecords?|replay/replay)';
const judging = 'findings/findings';
const onlyForAnswers = (regex) => ({
  regex: `/${regex}(\\.js)?$`,
  allowTypeImports: true,
  message: 'Only src/answers/ opens a log, builds a record or applies rules: ask a LogSet.',
});

/** Below `answers`, each of these modules is used only by its own folder. */
const reserved = {
  log: [],
  cluster: [`record/${replaying}`, judging],
  sources: [`files/${opening}`],
  answers: [],
};

function restrictionsOf(layer) {
  const { imports, vscode, node } = layers[layer];
  const forbidden = Object.keys(layers)
    .filter((other) => other !== layer && !imports.includes(other))
    .map((other) => (vscode ? other.replace('vscode/', '(vscode/)?') : other));
  const patterns = [
    {
      regex: `^(\\.\\./)+(${[...forbidden, ...(vscode ? [] : ['vscode'])].join('|')})/`,
      message: `src/${layer}/ may import ${imports.join(', ') || 'only itself'} (ARCHITECTURE.md, The map).`,
    },
    {
      regex: '(^|/)extension(\\.js)?$',
      message: 'src/vscode/extension.ts is the top: nothing imports it.',
    },
  ];
  if (!vscode) patterns.push({ regex: '^vscode$', message: `src/${layer}/ runs without VS Code.` });
  if (!node) patterns.push({ regex: '^node:', message: `src/${layer}/ runs in a browser too.` });
  patterns.push(...(reserved[layer] ?? [opening, replaying, judging]).map(onlyForAnswers));
  if (layer !== 'sources') {
    patterns.push({
      regex: '^(@aws-sdk|@smithy)/',
      message: 'Only src/sources/ speaks to AWS: everything else goes through LogSource.',
    });
  }
  return patterns;
}

/** The stages of src/cluster/findings/, in order. A stage imports only earlier ones. */
export const stages = ['rules', 'activity', 'detect', 'reduce', 'incidents', 'wording'];

const restricted = (files, patterns) => ({
  files: [`src/${files}.ts`],
  rules: { 'no-restricted-imports': ['error', { patterns }] },
});

export const layerRules = [
  ...Object.keys(layers).map((layer) => restricted(`${layer}/**/*`, restrictionsOf(layer))),
  ...stages.map((stage, at) =>
    restricted(`cluster/findings/${stage}/**/*`, [
      ...restrictionsOf('cluster'),
      {
        regex: `^(\\.\\./)+((${[...stages.slice(at + 1), 'findings'].join('|')})/|(verdict|findings|incidentGroups)$)`,
        message: `${stage}/ may import only earlier stages (ARCHITECTURE.md, From an event to a headline).`,
      },
    ]),
  ),
  {
    files: ['src/**/*.ts'],
    rules: { 'import/no-cycle': ['error', { ignoreTypes: false }] },
  },
];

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
  plugins: ['typescript', 'import'],
  options: { typeAware: true, reportUnusedDisableDirectives: 'error' },
  categories: { correctness: 'error' },
  rules: {
    ...errors(general),
    // It takes `??=` for a write alone. The compiler reports unused members.
    'no-unused-private-class-members': 'off',
    // The compiler checks what a module exports.
    'import/default': 'off',
    'import/namespace': 'off',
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
    {
      files: ['src/vscode/**/*.ts'],
      rules: {
        'no-restricted-properties': [
          'error',
          ...['showQuickPick', 'showInputBox', 'createQuickPick', 'createInputBox'].map(
            (property) => ({
              property,
              message: 'Use src/vscode/ui/prompts.ts, whose prompts survive a change of focus.',
            }),
          ),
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
