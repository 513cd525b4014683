/**
 * The lint rules for each layer. scripts/check-layers.mjs checks the imports between layers, and scripts/check-tidy.mjs
 * checks lengths and file names. The rules that need type information are in .oxlintrc.json, because Oxlint runs them
 * many times faster.
 */
import tseslint from 'typescript-eslint';
import vue from 'eslint-plugin-vue';
import vueParser from 'vue-eslint-parser';

const pureFiles = [
  'src/{core,server}/**/*.ts',
  'src/{app,features/*}/{contract,core,service}/**/*.ts',
  'src/features/*/contract.ts',
];

const bannedGlobalsByAdvice = {
  'take a Clock (src/core/base/clock.ts)': [
    'Date',
    'performance',
    'setTimeout',
    'clearTimeout',
    'setInterval',
    'clearInterval',
    'setImmediate',
    'clearImmediate',
    'queueMicrotask',
    'requestAnimationFrame',
  ],
  'take a Random (src/core/base/random.ts)': ['crypto'],
  'take a Logger (src/core/base/logger.ts)': ['console'],
  'use Uint8Array and the functions in src/core/base': ['Buffer', 'TextEncoder', 'TextDecoder', 'atob', 'btoa'],
  'receive it from the host as a port': [
    'process',
    'globalThis',
    'global',
    'window',
    'document',
    'navigator',
    'localStorage',
    'fetch',
    'WebSocket',
    'Worker',
    'require',
    '__dirname',
    '__filename',
  ],
};

const pureGlobals = Object.entries(bannedGlobalsByAdvice).flatMap(([message, names]) =>
  names.map((name) => ({ name, message: `Pure layer: ${message}.` })),
);

const bareErrorRule = {
  selector: 'NewExpression[callee.name="Error"]',
  message: 'Do not use a bare Error. Use a subclass of ZooError, or InvariantError for a bug.',
};

const packedDeclarationRule = {
  selector: 'VariableDeclarator[id.type="ArrayPattern"] > ArrayExpression.init:not(:has(> SpreadElement))',
  message: 'Declare each variable in its own statement instead of writing `const [a, b] = [x, y]`.',
};

const commonRules = {
  'array-callback-return': 'error',
  eqeqeq: ['error', 'always', { null: 'ignore' }],
  'no-async-promise-executor': 'error',
  'no-cond-assign': 'error',
  'no-constant-binary-expression': 'error',
  'no-constant-condition': ['error', { checkLoops: 'allExceptWhileTrue' }],
  'no-control-regex': 'off',
  'no-debugger': 'error',
  'no-dupe-else-if': 'error',
  'no-duplicate-case': 'error',
  'no-else-return': 'error',
  'no-empty': 'error',
  'no-eval': 'error',
  'no-extend-native': 'error',
  'no-implied-eval': 'error',
  'no-lonely-if': 'error',
  'no-loss-of-precision': 'error',
  'no-new-func': 'error',
  'no-param-reassign': 'error',
  'no-restricted-syntax': ['error', packedDeclarationRule],
  'no-self-assign': 'error',
  'no-self-compare': 'error',
  'no-sparse-arrays': 'error',
  'no-template-curly-in-string': 'error',
  'no-unneeded-ternary': 'error',
  'no-unreachable-loop': 'error',
  'no-unsafe-finally': 'error',
  'no-useless-catch': 'error',
  'no-useless-computed-key': 'error',
  'no-useless-escape': 'error',
  'no-useless-rename': 'error',
  'no-useless-return': 'error',
  'no-var': 'error',
  'object-shorthand': ['error', 'properties'],
  'prefer-const': ['error', { destructuring: 'all' }],
  radix: 'error',
};

const typeScriptRules = {
  '@typescript-eslint/ban-ts-comment': 'error',
  '@typescript-eslint/consistent-type-imports': [
    'error',
    { fixStyle: 'separate-type-imports', disallowTypeAnnotations: false },
  ],
  // Declaration merging needs empty interfaces that extend one type.
  '@typescript-eslint/no-empty-object-type': ['error', { allowInterfaces: 'with-single-extends' }],
  '@typescript-eslint/no-explicit-any': 'error',
  '@typescript-eslint/no-import-type-side-effects': 'error',
  '@typescript-eslint/no-namespace': 'error',
  '@typescript-eslint/no-non-null-assertion': 'error',
  '@typescript-eslint/no-this-alias': 'error',
  '@typescript-eslint/no-unsafe-function-type': 'error',
  '@typescript-eslint/no-unused-expressions': 'error',
  '@typescript-eslint/no-unused-vars': [
    'error',
    { argsIgnorePattern: '^_', varsIgnorePattern: '^_', caughtErrors: 'none' },
  ],
  '@typescript-eslint/no-wrapper-object-types': 'error',
};

export default tseslint.config(
  { ignores: ['out/**', 'dist/**', '**/node_modules/**'] },
  { linterOptions: { reportUnusedDisableDirectives: 'error' } },
  {
    files: ['**/*.ts', '**/*.mjs', '**/*.js', '**/*.vue'],
    plugins: { '@typescript-eslint': tseslint.plugin },
    languageOptions: { parser: tseslint.parser, ecmaVersion: 2023, sourceType: 'module' },
    rules: { ...commonRules, ...typeScriptRules },
  },
  {
    files: ['src/**/*.ts', 'src/**/*.vue'],
    rules: { 'no-console': 'error', 'no-restricted-syntax': ['error', packedDeclarationRule, bareErrorRule] },
  },
  {
    files: pureFiles,
    rules: {
      'no-restricted-globals': ['error', ...pureGlobals],
      'no-restricted-properties': [
        'error',
        { object: 'Math', property: 'random', message: 'Pure layer: take a Random (src/core/base/random.ts).' },
      ],
    },
  },
  {
    files: ['src/platform/**/*.ts', 'src/features/*/node/**/*.ts'],
    rules: {
      'no-restricted-globals': [
        'error',
        {
          name: 'Buffer',
          message:
            'Use Uint8Array. A Buffer may share its memory with others, and is not deeply equal to a Uint8Array.',
        },
      ],
    },
  },
  {
    files: ['test/**/*.ts'],
    rules: { '@typescript-eslint/no-non-null-assertion': 'off' },
  },
  ...vue.configs['flat/essential'].map((config) => ({ ...config, files: ['src/**/*.vue'] })),
  {
    files: ['src/**/*.vue'],
    languageOptions: {
      parser: vueParser,
      parserOptions: { parser: tseslint.parser, ecmaVersion: 2023, sourceType: 'module' },
    },
    rules: {
      'vue/block-lang': ['error', { script: { lang: 'ts' } }],
      'vue/block-order': ['error', { order: ['script', 'template', 'style'] }],
      'vue/component-api-style': ['error', ['script-setup']],
      'vue/define-emits-declaration': ['error', 'type-based'],
      'vue/define-props-declaration': ['error', 'type-based'],
      'vue/multi-word-component-names': 'off',
      'vue/no-ref-object-reactivity-loss': 'error',
      'vue/no-unused-refs': 'error',
      'vue/no-v-html': 'error',
      'vue/prefer-true-attribute-shorthand': 'error',
      'vue/require-typed-ref': 'error',
    },
  },
);
