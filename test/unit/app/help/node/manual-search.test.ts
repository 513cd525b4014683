import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openManual } from '#app/help/node/manual-files.ts';
import { createTempWorkspace } from '#test/tooling/workspace.ts';

const PAGES = {
  'README.md': '# Manual\n\n- [Undo](undo.md)\n',
  'undo.md':
    '# Undo\n\nRevert a write.\n\n## How long you can undo\n\nUndo keeps **5,000** [operations](x.md) of `**/NAME`.\n',
  'undo.zh-CN.md': '# 撤销\n\nUndo\n',
  'proxy.md': '# Proxies\n\nAll servers use the proxy, and all proxy errors name the proxy.\n',
  'reference/environment.md': [
    '# Environment\r\n\r\n## `ZOOSCOPE_*` variables\r\n',
    '| name | effect |\n| --- | --- |\n| `HOME` | The data folder |\n| `ALL_PROXY` | Webhooks use it |',
    '```sh\n# a comment\nzooscope check\n```',
    `${'filler '.repeat(60)}needle ${'filler '.repeat(60)}`,
  ].join('\n'),
};

const openSample = () => openManual(createTempWorkspace(PAGES));

test('a question finds its section, with the best line as plain text, and not the table of contents', async () => {
  const hits = await openSample().search('How long can I undo?');

  expect(hits[0]).toEqual({
    page: 'undo',
    anchor: 'how-long-you-can-undo',
    pageTitle: 'Undo',
    heading: 'How long you can undo',
    excerpt: 'Undo keeps 5,000 operations of **/NAME.',
  });
  expect(hits.map(({ page }) => page)).toEqual(['undo', 'undo']);
});

test('a whole name outranks its scattered words, and shows its row of a table', async () => {
  const [first] = await openSample().search('ALL_PROXY');

  expect(first).toMatchObject({
    page: 'reference/environment',
    anchor: 'zooscope_-variables',
    excerpt: 'ALL_PROXY · Webhooks use it',
  });
});

test.each([
  ['the start of a word', 'operat', 'How long you can undo'],
  ['a misspelt word', 'webhoks', 'ZOOSCOPE_* variables'],
  ['a comment in a code block, which is no heading', 'comment', 'ZOOSCOPE_* variables'],
])('the search finds %s', async (_, query, heading) => {
  expect((await openSample().search(query)).map((hit) => hit.heading)).toEqual([heading]);
});

test('a long line is cut around its match', async () => {
  const [first] = await openSample().search('needle');

  expect(first?.excerpt).toMatch(/^…(filler ){6}needle .{100,160}…$/);
});

test.each(['', 'the', '(*[', '撤销'])('"%s" finds nothing', async (query) => {
  expect(await openSample().search(query)).toEqual([]);
});

test('a missing manual is an error, and a later search reads it again', async () => {
  const folder = join(createTempWorkspace({}), 'docs');
  const manual = openManual(folder);
  await expect(manual.search('undo')).rejects.toThrow(folder);

  cpSync(createTempWorkspace(PAGES), folder, { recursive: true });
  expect(await manual.search('undo')).toHaveLength(2);
});
