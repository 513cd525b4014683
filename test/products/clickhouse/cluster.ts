/** Runs two replicas of Debian's clickhouse-server on 127.0.0.1. */

import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pickFreePorts } from '../../support/ports.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { startProcess, waitFor, type ThirdPartyProductProcess } from '../support/processes.ts';

const SERVER = '/usr/sbin/clickhouse-server';
export const CLICKHOUSE_REPLICAS = ['ch1', 'ch2'] as const;
export type ClickHouseReplicaName = (typeof CLICKHOUSE_REPLICAS)[number];

export function formatClickHouseZooKeeperXml(connectString: string): string {
  const [host, port] = connectString.split(':');
  const timeouts = '<session_timeout_ms>60000</session_timeout_ms><operation_timeout_ms>60000</operation_timeout_ms>';
  return `<zookeeper><node><host>${host}</host><port>${port}</port></node>${timeouts}</zookeeper>`;
}

export class ClickHouseCluster {
  readonly #folder = createTemporaryDirectory();
  readonly #processes = new Map<ClickHouseReplicaName, ThirdPartyProductProcess>();
  readonly #connectString: string;
  readonly #ports: readonly number[];
  #starts = 0;

  private constructor(connectString: string, ports: readonly number[]) {
    this.#connectString = connectString;
    this.#ports = ports;
  }

  static async prepare(connectString: string): Promise<ClickHouseCluster> {
    if (!existsSync(SERVER)) throw new Error(`${SERVER} was not found. On Debian, run: apt install clickhouse-server`);
    return new ClickHouseCluster(connectString, await pickFreePorts(3 * CLICKHOUSE_REPLICAS.length));
  }

  async start(name: ClickHouseReplicaName): Promise<void> {
    const configFile = join(this.#folder, `${name}.xml`);
    writeFileSync(configFile, this.#formatConfig(name));
    const log = `clickhouse-${++this.#starts}-${name}`;
    this.#processes.set(name, startProcess(log, SERVER, [`--config-file=${configFile}`], { cwd: this.#folder }));
    await waitFor(`${name} to accept queries`, () => this.sql(name, 'SELECT 1'));
  }

  async stop(name: ClickHouseReplicaName, signal?: 'SIGKILL'): Promise<void> {
    await this.#processes.get(name)?.stop(signal);
  }

  /** Removes a table's definition from a stopped server. */
  forgetTable(name: ClickHouseReplicaName, table: string): void {
    rmSync(join(this.#folder, name, 'metadata', 'default', `${table}.sql`));
  }

  async close(): Promise<void> {
    for (const name of CLICKHOUSE_REPLICAS) await this.stop(name, 'SIGKILL');
  }

  /**
   * Runs a statement on one replica, and returns its output.
   *
   * @param settings Query settings in the form of a URL query string.
   */
  async sql(name: ClickHouseReplicaName, statement: string, settings = ''): Promise<string> {
    const request = { method: 'POST', body: statement, headers: { connection: 'close' } };
    const response = await fetch(`http://127.0.0.1:${this.#getPorts(name).http}/?${settings}`, request);
    const text = await response.text();
    if (!response.ok) throw new Error(`${name} rejected "${statement}": ${text}`);
    return text.trim();
  }

  /** Returns the rows of system.replicas from all running servers. */
  async listReplicas(): Promise<unknown[]> {
    const columns = 'table, replica_name, is_readonly, queue_size, total_replicas, active_replicas';
    const running = CLICKHOUSE_REPLICAS.filter((name) => this.#processes.get(name)?.isRunning);
    const replies = running.map((name) => this.sql(name, `SELECT ${columns} FROM system.replicas FORMAT JSON`));
    return (await Promise.all(replies)).flatMap((reply) => (JSON.parse(reply) as { data: unknown[] }).data);
  }

  #getPorts(name: ClickHouseReplicaName) {
    const [http, tcp, interserver] = this.#ports.slice(3 * CLICKHOUSE_REPLICAS.indexOf(name));
    return { http, tcp, interserver };
  }

  #formatConfig(name: ClickHouseReplicaName): string {
    const { http, tcp, interserver } = this.#getPorts(name);
    const replicas = CLICKHOUSE_REPLICAS.map(
      (each) => `<replica><host>127.0.0.1</host><port>${this.#getPorts(each).tcp}</port></replica>`,
    );
    return `<yandex>
  <logger><console>1</console><level>warning</level></logger>
  <listen_host>127.0.0.1</listen_host><http_port>${http}</http_port><tcp_port>${tcp}</tcp_port>
  <interserver_http_host>127.0.0.1</interserver_http_host><interserver_http_port>${interserver}</interserver_http_port>
  <path>${join(this.#folder, name)}/</path><mark_cache_size>10000000</mark_cache_size><timezone>UTC</timezone>
  <profiles><default><background_pool_size>4</background_pool_size></default></profiles><quotas><default/></quotas>
  <users><default>
    <password/><networks><ip>127.0.0.1</ip></networks><profile>default</profile><quota>default</quota>
  </default></users>
  ${formatClickHouseZooKeeperXml(this.#connectString)}
  <macros><replica>${name}</replica></macros>
  <remote_servers><shop><shard>
    <internal_replication>true</internal_replication>${replicas.join('')}
  </shard></shop></remote_servers>
  <distributed_ddl><path>/clickhouse/task_queue/ddl</path></distributed_ddl>
</yandex>`;
  }
}
