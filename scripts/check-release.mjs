/**
 * `node scripts/check-release.mjs TAG` checks that the repository in the working directory can be released as TAG.
 * The app ID must be final by then, because Windows and macOS treat an app with another ID as another app.
 */
import { readFileSync } from 'node:fs';

const FILES_WITH_PLACEHOLDERS = [
  'build/electron-builder.yml',
  'scripts/package-desktop.mjs',
  'src/hosts/electron/main.ts',
];

const problems = FILES_WITH_PLACEHOLDERS.flatMap((file) =>
  [...new Set(readFileSync(file, 'utf8').match(/example\.zooscope|zooscope\.example/g))].map(
    (placeholder) => `${file} contains the placeholder ${placeholder}. Replace it with a domain that you own.`,
  ),
);
const expectedTag = `v${JSON.parse(readFileSync('package.json', 'utf8')).version}`;
if (process.argv[2] !== expectedTag) problems.push(`The tag does not match package.json. Use ${expectedTag}.`);
for (const problem of problems) console.error(problem);
process.exitCode = problems.length === 0 ? 0 : 1;
