/** Lists the placeholders that set-repository.mjs replaces, and that check-release.mjs rejects. */
import { readFileSync, writeFileSync } from 'node:fs';

export const PLACEHOLDERS = {
  /** The paragraph that explains `ADDRESS` to readers. */
  notice: /^Zooscope (is not published yet\.|尚未发布。).*\n\n/gm,
  address: /\bADDRESS\b|https:\/\/zooscope\.example/g,
  appId: /example\.zooscope\.Zooscope/g,
  email: /authors@zooscope\.example/g,
};

export const FILES_WITH_PLACEHOLDERS = [
  'README.md',
  'README.zh-CN.md',
  'docs/install.md',
  'build/electron-builder.yml',
  'scripts/package-desktop.mjs',
  'src/hosts/electron/main.ts',
];

export const NPX_COMMAND = 'npx zooscope zk1:2181';

/** @param {string} file @param {(text: string) => string} change */
export function editFile(file, change) {
  const before = readFileSync(file, 'utf8');
  const after = change(before);
  if (after === before) return;
  writeFileSync(file, after);
  console.log(`updated ${file}`);
}
