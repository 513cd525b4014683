import { expect, test } from 'vitest';
import type { JobResult } from '#core/transfer/api.ts';
import { summarizeArchive } from '#features/transfer/cli/archive.ts';
import { parseCliArguments } from '#test/support/command-line.ts';

test.each([
  [
    'move zk1 /a zk2 /b --ssh-from jump --kube-context-to staging',
    [
      'zk1 /a --subpath /source --policy unchanged --ssh jump',
      'zk2 /b --subpath /destination --policy unchanged --remove-extra --kubernetes --kube-context staging',
    ],
  ],
  ['delete zk1 /a -r --proxy socks5h://gate', ['zk1 /a --policy unchanged --proxy socks5://gate:1080']],
  ['delete /a -r --connection orders', ['/a --policy unchanged --connection orders']],
  ['delete zk1 /a --where age>1d --jute-maxbuffer 4096', ['zk1 /a --policy skip --jute-maxbuffer 4096']],
])('the restore commands of "%s" keep the route and omit the credentials', async (line, expected) => {
  const command = parseCliArguments(`${line} --archive old.jsonl --auth digest:bob:secret`.split(' '), '1', {});
  if (command.kind !== 'transfer') throw new Error(JSON.stringify(command));
  const summary = await summarizeArchive(command, { state: 'done', failure: null } as JobResult);
  expect(summary?.restore!.map((text) => text.replace(/^zooscope import .*old\.jsonl['"]? /, ''))).toEqual(expected);
  expect(summary?.needsAuth).toBe(true);
});
