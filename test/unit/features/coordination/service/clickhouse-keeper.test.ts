/** Tests `zooscope locks` and `zooscope sessions` against the fake ClickHouse Keeper servers. */

import { afterAll, expect, test } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { parseCliArguments } from '#test/support/command-line.ts';
import { runSessionsCommand } from '#features/sessions/cli/run-query.ts';
import { connect, acquireLock } from '#hosts/library/client.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { startFakeKeeper } from '#test/support/keeper.ts';
import { DEFAULT_KEEPER_COMMANDS } from '#test/support/keeper/four-letter.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';
import { runLocksCommand } from '#features/coordination/cli/locks.ts';
import type { QueryCommandDeps } from '#app/ensemble/cli/run-query.ts';

const dataDirectory = createTemporaryDirectory();
afterAll(() => removeTemporaryDirectory(dataDirectory));

async function runJson(...argv: string[]): Promise<unknown[]> {
  const command = parseCliArguments([...argv, '--json'], '0');
  if (command.kind !== 'look' && command.kind !== 'locks') throw new TypeError(JSON.stringify(command));
  const lines: unknown[] = [];
  const decline = () => Promise.resolve(null);
  const deps: QueryCommandDeps = {
    dataDirectory,
    env: {},
    terminal: { isTty: false, prompt: decline, askHidden: decline, print: () => undefined },
    logger: silentLogger,
    signal: new AbortController().signal,
    stdout: (line) => void lines.push(JSON.parse(line)),
    stderr: () => undefined,
    reportError: ({ message }) => expect.fail(message),
  };
  const exitCode = await (command.kind === 'look'
    ? runSessionsCommand({ ...deps, command })
    : runLocksCommand({ ...deps, command }));
  expect(exitCode).toBe(0);
  return lines;
}

test.each(['old', 'new'] as const)('the %s release shows a lock with its connected holder', async (release) => {
  await using keeper = await startFakeKeeper(release, { commands: [...DEFAULT_KEEPER_COMMANDS, 'dump'] });
  const client = await connect(keeper.connectString);
  try {
    for (const path of ['/app', '/app/nightly']) await client.create(path, null);
    await acquireLock(client, '/app/nightly');
    const holder = { session: formatHexId(client.sessionId), connected: true };
    for (const path of [[], ['/app']])
      expect(await runJson('locks', keeper.connectString, ...path)).toMatchObject([{ path: '/app/nightly', holder }]);
    expect(await runJson('sessions', keeper.connectString)).toContainEqual(
      expect.objectContaining({ ...holder, ephemerals: 1, originServer: null }),
    );
    expect(keeper.unknownOperations).toEqual([]);
  } finally {
    await client.close();
  }
});
