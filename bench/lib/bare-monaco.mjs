/// <reference lib="dom" />
/** The baseline for a click: an Electron window with one Monaco editor, and a button for each of its models. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';

const REPOSITORY = join(import.meta.dirname, '../..');
const ENTRY = join(REPOSITORY, 'bare-monaco-entry.js');

/** @param {Record<string, string>} texts */
const buildScript = (texts) => `
import * as monaco from 'monaco-editor/editor';
import { registerJsonLanguage } from '#app/values/view/editor/languages.ts';
registerJsonLanguage(monaco);
const editor = monaco.editor.create(document.querySelector('main'), { model: null, minimap: { enabled: false } });
for (const [key, text] of Object.entries(${JSON.stringify(texts)})) {
  const model = monaco.editor.createModel(text, 'json');
  const button = document.querySelector('nav').appendChild(document.createElement('button'));
  button.textContent = button.dataset.key = key;
  button.onclick = () => editor.setModel(model);
}`;

const PAGE = `<!doctype html><meta charset="utf-8"><link rel="stylesheet" href="bare.css">
<nav></nav><main style="width: 570px; height: 560px"></main><script src="bare.js"></script>`;

/**
 * @param {Awaited<ReturnType<typeof import('./desktop.mjs').startDesktop>>} desktop
 * @param {Record<string, string>} texts The JSON text for each button's `data-key`.
 */
export async function launchBareMonacoPage(desktop, texts) {
  const outDir = desktop.createDirectory();
  await build({
    configFile: false,
    root: REPOSITORY,
    logLevel: 'error',
    plugins: [
      {
        name: 'entry',
        resolveId: (id) => (id === ENTRY ? id : null),
        load: (id) => (id === ENTRY ? buildScript(texts) : null),
      },
    ],
    build: {
      outDir,
      lib: { entry: ENTRY, name: 'bare', formats: ['iife'], fileName: () => 'bare.js', cssFileName: 'bare' },
    },
  });
  writeFileSync(join(outDir, 'index.html'), PAGE);
  const window = await desktop.launch('empty');
  await window.page.call('Page.navigate', { url: pathToFileURL(join(outDir, 'index.html')).href });
  const deadlineMs = Date.now() + 60_000;
  while (!(await window.page.evaluate(() => document.querySelector('nav button') !== null).catch(() => false))) {
    if (Date.now() > deadlineMs) throw new Error('The bare Monaco page did not load within a minute.');
    await delay(100);
  }
  return window;
}
