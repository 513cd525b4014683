/**
 * Implements `npm run typecheck`. The native TypeScript compiler is many times faster, but it cannot read .vue files,
 * so vue-tsc checks the UI. Each step reads the declarations that the earlier ones wrote to out/types.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..');
const nativeCompiler = join(root, 'node_modules', 'typescript-native', 'bin', 'tsc');
const vueCompiler = join(root, 'node_modules', 'vue-tsc', 'bin', 'vue-tsc.js');

const steps = [
  [nativeCompiler, '--build', 'src/tsconfig.node.json', 'scripts'],
  ['--max-semi-space-size=64', vueCompiler, '--project', 'src/tsconfig.view.json'],
  [nativeCompiler, '--project', 'test'],
];
for (const step of steps) {
  if (spawnSync(process.execPath, step, { cwd: root, stdio: 'inherit' }).status !== 0) process.exit(1);
}
