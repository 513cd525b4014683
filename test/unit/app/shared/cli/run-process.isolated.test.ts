import { defaultMaxListeners, getMaxListeners, setMaxListeners } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { runCliAndExit } from '#app/shared/cli/run-process.ts';

vi.mock('#platform/processes/run-as-node.ts');
vi.mock('#app/shared/node/standard-output.ts');
vi.mock('#app/shared/cli/mask-arguments.ts');
vi.mock('#app/shared/cli/unreadable-console.ts');
vi.mock('#app/shared/cli/windows-pipes.ts');

test('any command can pass one signal to many reads without a warning about a leak', () => {
  const limit = defaultMaxListeners;
  const { exitCode } = process;
  onTestFinished(() => {
    setMaxListeners(limit);
    process.exitCode = exitCode;
  });
  runCliAndExit(() => new Promise(() => undefined));
  expect(getMaxListeners(new EventTarget())).toBeGreaterThan(500);
});
