/** Runs a Patroni cluster of three members on 127.0.0.1, with Patroni from PyPI and Debian's PostgreSQL. */

import { execFile, execFileSync } from 'node:child_process';
import { chownSync, cpSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { pickFreePorts } from '../../support/ports.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { startProcess, type ThirdPartyProductProcess } from '../support/processes.ts';
import { installPythonPackages } from '../support/python.ts';

export const PATRONI_VERSION = '4.1.5';
export const PATRONI_MEMBERS = ['pg1', 'pg2', 'pg3'] as const;
export type PatroniMemberName = (typeof PATRONI_MEMBERS)[number];

const POSTGRESQL_FOLDER = '/usr/lib/postgresql';

function findPostgresBinaries(): string {
  const versions = existsSync(POSTGRESQL_FOLDER) ? readdirSync(POSTGRESQL_FOLDER) : [];
  const folders = versions.sort((a, b) => Number(b) - Number(a)).map((each) => join(POSTGRESQL_FOLDER, each, 'bin'));
  const folder = folders.find((each) => existsSync(join(each, 'initdb')));
  if (folder === undefined) throw new Error('PostgreSQL was not found. On Debian, run: apt install postgresql');
  return folder;
}

/** Returns the ids of the user `postgres` if the tests run as root, because PostgreSQL refuses to run as root. */
function findUnprivilegedUser(): { uid: number; gid: number } | undefined {
  const readId = (flag: string): number => Number(execFileSync('id', [flag, 'postgres']));
  return process.getuid?.() === 0 ? { uid: readId('-u'), gid: readId('-g') } : undefined;
}

export class PatroniCluster {
  readonly #binaries = findPostgresBinaries();
  readonly #user = findUnprivilegedUser();
  readonly #folder = createTemporaryDirectory();
  readonly #processes = new Map<PatroniMemberName, ThirdPartyProductProcess>();
  readonly #connectString: string;
  readonly #ports: readonly number[];
  #starts = 0;

  private constructor(connectString: string, ports: readonly number[]) {
    this.#connectString = connectString;
    this.#ports = ports;
  }

  static async prepare(connectString: string): Promise<PatroniCluster> {
    const cluster = new PatroniCluster(connectString, await pickFreePorts(2 * PATRONI_MEMBERS.length));
    const folder = cluster.#folder;
    const packages = [`patroni[zookeeper,psycopg2-binary]==${PATRONI_VERSION}`];
    // Copy the virtual environment out of the cache. The cache is in a home folder, which the user `postgres` may not
    // be able to read.
    cpSync(await installPythonPackages('patroni', packages), join(folder, 'venv'), {
      recursive: true,
      verbatimSymlinks: true,
      preserveTimestamps: true,
    });
    mkdirSync(join(folder, 'bin'));
    const launcher = `#!/bin/sh\nexec '${folder}/venv/bin/python' '${folder}/venv/bin/patronictl' "$@"\n`;
    writeFileSync(join(folder, 'bin', 'patronictl'), launcher, { mode: 0o755 });
    if (cluster.#user) chownSync(folder, cluster.#user.uid, cluster.#user.gid);
    return cluster;
  }

  dataFolder(name: PatroniMemberName): string {
    return join(this.#folder, name);
  }

  /**
   * Starts one Patroni member.
   *
   * @param settings Additional top-level settings for patroni.yml.
   */
  start(name: PatroniMemberName, settings: object = {}): ThirdPartyProductProcess {
    const configFile = join(this.#folder, `${name}.yml`);
    writeFileSync(configFile, JSON.stringify({ ...this.#createConfig(name), ...settings }));
    const python = join(this.#folder, 'venv', 'bin', 'python');
    const member = startProcess(
      `patroni-${++this.#starts}-${name}`,
      python,
      ['-m', 'patroni', configFile],
      this.#options,
    );
    this.#processes.set(name, member);
    return member;
  }

  async stop(...names: PatroniMemberName[]): Promise<void> {
    for (const name of names) await this.#processes.get(name)?.stop();
  }

  /**
   * Stops Patroni and PostgreSQL on every member. PostgreSQL is stopped separately, because a paused Patroni leaves it
   * running.
   */
  async close(): Promise<void> {
    for (const [name, member] of this.#processes) {
      await member.stop('SIGKILL');
      // Ignore the error that pg_ctl reports if PostgreSQL has already stopped.
      await this.pgCtl(name, 'stop', '--mode=immediate').catch(() => undefined);
    }
  }

  /**
   * Runs a shell command with patronictl on the PATH.
   *
   * @param answers The replies to the command's prompts.
   */
  async shell(command: string, answers: readonly string[] = []): Promise<string> {
    const running = promisify(execFile)('sh', ['-c', command], this.#options);
    running.child.stdin?.end(answers.map((answer) => `${answer}\n`).join(''));
    return (await running).stdout;
  }

  async list(): Promise<Record<string, string | number>[]> {
    return JSON.parse(await this.shell('patronictl list -f json')) as Record<string, string | number>[];
  }

  async pgCtl(name: PatroniMemberName, ...args: string[]): Promise<void> {
    await promisify(execFile)(join(this.#binaries, 'pg_ctl'), ['-D', this.dataFolder(name), ...args], this.#options);
  }

  /** Runs SQL on one member, or by default on whichever member accepts writes. */
  async sql(statement: string, name?: PatroniMemberName, timeoutMs = 60_000): Promise<string> {
    const ports = (name === undefined ? PATRONI_MEMBERS : [name]).map(
      (each) => this.#ports[PATRONI_MEMBERS.indexOf(each)],
    );
    const hosts = ports.map((port) => `127.0.0.1:${port}`).join(',');
    const url = `postgresql://postgres@${hosts}/postgres?target_session_attrs=${name ? 'any' : 'read-write'}`;
    const options = { ...this.#options, timeout: timeoutMs };
    return (await promisify(execFile)(join(this.#binaries, 'psql'), ['-XAtc', statement, url], options)).stdout.trim();
  }

  async writeWal(bytes: number): Promise<void> {
    await this.sql(`select pg_logical_emit_message(true, 'load', repeat('x', ${bytes}))`);
  }

  get #options() {
    const env = {
      PATH: [join(this.#folder, 'bin'), '/usr/bin', '/bin'].join(delimiter),
      HOME: this.#folder,
      LC_ALL: 'C.UTF-8',
      PATRONICTL_CONFIG_FILE: join(this.#folder, 'pg1.yml'),
    };
    return { ...this.#user, cwd: this.#folder, env };
  }

  #createConfig(name: PatroniMemberName): object {
    const index = PATRONI_MEMBERS.indexOf(name);
    const database = `127.0.0.1:${this.#ports[index]}`;
    const api = `127.0.0.1:${this.#ports[PATRONI_MEMBERS.length + index]}`;
    return {
      scope: 'orders',
      name,
      zookeeper: { hosts: [this.#connectString] },
      watchdog: { mode: 'off' },
      restapi: { listen: api, connect_address: api },
      bootstrap: {
        dcs: { ttl: 30, loop_wait: 5, retry_timeout: 10, maximum_lag_on_failover: 1_048_576 },
        initdb: [{ auth: 'trust' }, { 'wal-segsize': '1' }, 'no-sync'],
      },
      postgresql: {
        listen: database,
        connect_address: database,
        data_dir: this.dataFolder(name),
        bin_dir: this.#binaries,
        pgpass: join(this.#folder, `${name}.pass`),
        basebackup: [{ checkpoint: 'fast' }, 'no-sync'],
        authentication: {
          superuser: { username: 'postgres' },
          replication: { username: 'replicator', password: 'sample' },
        },
        parameters: { unix_socket_directories: this.#folder, fsync: 'off', autovacuum: 'off' },
      },
    };
  }
}
