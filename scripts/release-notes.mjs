/**
 * Prints the notes of a GitHub release: the changelog's section for the version of package.json. Relative links do not
 * work on a release's page, so they become links to the files of the tag.
 */
import { readFileSync } from 'node:fs';

/** Matches `docs/undo.md#limits` in `[undo](docs/undo.md#limits)`. */
const LINK_TARGET = /(?<=\]\()[^)\s]+(?=\))/g;

const { version, homepage } = JSON.parse(readFileSync('package.json', 'utf8'));
const heading = `${version}\n`;
const sections = readFileSync('CHANGELOG.md', 'utf8').split(/^## /m);
const section = sections.find((text) => text.startsWith(heading));

if (section === undefined || homepage === undefined) {
  const problem = section === undefined ? `CHANGELOG.md has no section ${version}` : 'package.json has no homepage';
  console.error(`${problem}. Follow the steps in RELEASING.md.`);
  process.exit(1);
}

const changelogUrl = `${homepage}/blob/v${version}/CHANGELOG.md`;
const notes = section.slice(heading.length).trim();
console.log(notes.replace(LINK_TARGET, (target) => new URL(target, changelogUrl).href));
