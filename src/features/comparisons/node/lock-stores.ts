/**
 * SQLite and Redis, where they are on the PATH, for the comparison of locks. Must hold: each runs on a folder of its own, and no
 * server that somebody else started is ever asked.
 */

import { execFile, spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { devNull, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { UsageError } from '../../../core/model/errors.ts';
import type { LockStore, OpenLockStore } from '../service/lock-store.ts';

const ANSWER_WITHIN_MS = 5_000;
const START_TRIES = 100;
const START_PAUSE_MS = 30;
/** The server ends when its input does, so also when this process is killed. */
const REDIS_UNTIL_EOF = 'redis-server --port 0 --unixsocket redis.sock --save "" & read -r _; kill $!';
const DELETE_IF_OWN = 'if redis.call("GET", KEYS[1]) == ARGV[1] then redis.call("DEL", KEYS[1]) end';

const run = (folder: string, program: string, ...args: readonly string[]): Promise<string> =>
  new Promise((resolve, reject) => {
    execFile(program, args, { cwd: folder, timeout: ANSWER_WITHIN_MS, windowsHide: true }, (error, out) =>
      error === null
        ? resolve(out.trim())
        : reject(new UsageError('LocalServerFailed', `${program}: ${error.message}`)),
    );
  });

async function openSqlite(folder: string): Promise<LockStore> {
  const sql = (text: string): Promise<string> =>
    run(folder, 'sqlite3', '-init', devNull, '-batch', '-cmd', `.timeout ${ANSWER_WITHIN_MS}`, 'locks.db', text);
  const version = await sql('CREATE TABLE locks (name TEXT PRIMARY KEY, owner TEXT); SELECT sqlite_version()');
  const literal = (text: string): string => `'${text.replaceAll("'", "''")}'`;
  return {
    program: `SQLite ${version}`,
    tryTake: async (owner) =>
      (await sql(`INSERT OR IGNORE INTO locks VALUES ('job', ${literal(owner)}); SELECT changes()`)) === '1',
    release: async (owner) => void (await sql(`DELETE FROM locks WHERE owner = ${literal(owner)}`)),
    close: () => Promise.resolve(),
  };
}

async function openRedis(folder: string): Promise<LockStore | null> {
  if (process.platform === 'win32') return null;
  const [, name, version] = /^(\w+).* v=(\S+)/.exec(await run(folder, 'redis-server', '--version')) ?? [];
  const server = spawn('/bin/sh', ['-c', REDIS_UNTIL_EOF], { cwd: folder, stdio: ['pipe', 'ignore', 'ignore'] });
  const ended = new Promise<void>((resolve) => server.once('exit', () => resolve()).once('error', () => resolve()));
  const close = (): Promise<void> => {
    server.stdin.destroy();
    return ended;
  };
  const redis = (...words: readonly string[]): Promise<string> =>
    run(folder, 'redis-cli', '-s', 'redis.sock', ...words);
  for (let tries = 0; (await redis('PING').catch(() => '')) !== 'PONG'; await delay(START_PAUSE_MS)) {
    if (++tries === START_TRIES) return close().then(() => null);
  }
  return {
    close,
    program: `${name ?? 'Redis'} ${version ?? ''}`,
    tryTake: async (owner, leaseMs) => (await redis('SET', 'job', owner, 'NX', 'PX', String(leaseMs))) === 'OK',
    release: async (owner) => void (await redis('EVAL', DELETE_IF_OWN, '1', 'job', owner)),
  };
}

export const nodeLockStore: OpenLockStore = async (kind) => {
  const folder = await mkdtemp(join(tmpdir(), 'zooscope-locks-'));
  const remove = (): Promise<void> => rm(folder, { recursive: true, force: true, maxRetries: 3 });
  const store = await (kind === 'table' ? openSqlite(folder) : openRedis(folder)).catch(() => null);
  if (store === null) await remove();
  return store && { ...store, close: () => store.close().then(remove) };
};
