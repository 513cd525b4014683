/** Copies the version of package.json to the other files that name it. `npm version` runs this script. */
import { readFileSync } from 'node:fs';
import { editFile } from './lib/release-placeholders.mjs';

const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
const today = new Date().toISOString().slice(0, 10);

editFile('CHANGELOG.md', (text) => text.replace(/^## Unreleased$/m, `## ${version}`));
editFile('docs/install.md', (text) => text.replace(/zooscope-\d[\w.-]*\.tgz/g, `zooscope-${version}.tgz`));
for (const file of ['docs/reference/cli/version.md', 'test/vectors/command-output/version.txt'])
  editFile(file, (text) => text.replace(/^\d+\.\d+\.\d+\S*$/m, version));
editFile('src/server/admin/version.ts', (text) =>
  text.replace(/-zooscope-\S+, built on \S+/, `-zooscope-${version}, built on ${today}`),
);
