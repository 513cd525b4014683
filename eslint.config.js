/**
 * The lint rules for Vue components, scripts and configuration files. Oxlint checks the TypeScript files in src/ and
 * test/, because it is many times faster. Both use the general rules in .oxlintrc.json.
 */
import { readFileSync } from 'node:fs';
import { parse } from 'jsonc-parser';
import tseslint from 'typescript-eslint';
import vue from 'eslint-plugin-vue';
import vueParser from 'vue-eslint-parser';

const oxlintConfig = parse(readFileSync(new URL('.oxlintrc.json', import.meta.url), 'utf8'));
const generalRules = Object.fromEntries(
  Object.entries(oxlintConfig.rules).filter(([name]) => !name.startsWith('typescript/')),
);
const sourceRules = Object.fromEntries(
  Object.entries(oxlintConfig.overrides[0].rules).filter(([name]) => !name.includes('/')),
);

export default tseslint.config(
  { ignores: ['out/**', 'dist/**', '**/node_modules/**', '{src,test}/**/*.ts'] },
  { linterOptions: { reportUnusedDisableDirectives: 'error' } },
  {
    files: ['**/*.ts', '**/*.mjs', '**/*.js', '**/*.vue'],
    plugins: { '@typescript-eslint': tseslint.plugin },
    languageOptions: { parser: tseslint.parser, ecmaVersion: 2026, sourceType: 'module' },
    rules: generalRules,
  },
  ...vue.configs['flat/essential'].map((config) => ({ ...config, files: ['src/**/*.vue'] })),
  {
    files: ['src/**/*.vue'],
    languageOptions: {
      parser: vueParser,
      parserOptions: { parser: tseslint.parser, ecmaVersion: 2026, sourceType: 'module' },
    },
    rules: {
      ...sourceRules,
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
