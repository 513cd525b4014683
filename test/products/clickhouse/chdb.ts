/**
 * Runs the SQL statements that Debian's old ClickHouse version does not support. It uses chDB, an in-process build of a
 * current ClickHouse. chDB reads and writes a table's znodes. Its replicas never become active, because chDB has no
 * interserver port.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { startProcess, type ThirdPartyProductProcess } from '../support/processes.ts';
import { installPythonPackages } from '../support/python.ts';
import { formatClickHouseZooKeeperXml } from './cluster.ts';

export const CHDB_VERSION = '26.9.0';

const DRIVER = `
import os, sys, chdb
connection = chdb.connect('data?config-file=config.xml')
for number, line in enumerate(sys.stdin, 1):
    try:
        for statement in line.split(';'):
            connection.query(statement)
        print(f'reply {number}: ok', flush=True)
    except Exception as error:
        print(f'reply {number}: {error!r}', flush=True)
os._exit(0)
`;

export class ChdbProcess {
  readonly #process: ThirdPartyProductProcess;
  #requests = 0;

  private constructor(child: ThirdPartyProductProcess) {
    this.#process = child;
  }

  static async start(connectString: string): Promise<ChdbProcess> {
    // Skip chDB's dependencies. chDB needs them only to return data frames, which these tests do not use.
    const environment = await installPythonPackages('chdb', ['--no-deps', `chdb-core==${CHDB_VERSION}`]);
    const cwd = createTemporaryDirectory();
    writeFileSync(join(cwd, 'config.xml'), `<clickhouse>${formatClickHouseZooKeeperXml(connectString)}</clickhouse>`);
    const env = { AWS_EC2_METADATA_DISABLED: 'true' };
    return new ChdbProcess(startProcess('chdb', join(environment, 'bin', 'python'), ['-c', DRIVER], { cwd, env }));
  }

  /**
   * Runs SQL in chDB.
   *
   * @param statements One line of statements, separated by semicolons.
   */
  async sql(statements: string): Promise<void> {
    const pattern = new RegExp(`^reply ${++this.#requests}: (.*)\\n`, 'm');
    this.#process.send(statements);
    await this.#process.waitForLog(pattern);
    const reply = pattern.exec(this.#process.readLog())?.[1];
    if (reply !== 'ok') throw new Error(`chDB rejected "${statements}": ${reply}`);
  }

  close(): Promise<void> {
    return this.#process.stop('SIGKILL');
  }
}
