/** Rules for the GitHub workflows that actionlint does not check. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const DIRECTORY = join(import.meta.dirname, '../../.github/workflows');

// Bash is required because the default shell on Windows is PowerShell, which splits the argument
// `-c.publish.provider=github` at the first dot.
test.each(readdirSync(DIRECTORY))('%s runs every step in bash', (name) => {
  const text = readFileSync(join(DIRECTORY, name), 'utf8');
  expect(text).toContain('\ndefaults:\n  run:\n    shell: bash\n');
  expect(text.match(/shell: (?!bash|none).*/g)).toBeNull();
});
