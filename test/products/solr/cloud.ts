/**
 * Runs SolrCloud nodes on the loopback interface, and gives access to the Collections API and Solr's command-line tool.
 */

import { execFile } from 'node:child_process';
import { copyFileSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { resolveClasspath } from '../../support/maven.ts';
import { pickFreePorts } from '../../support/ports.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { compileJavaLauncher, startCommandDrivenJvm, type CommandDrivenJvm } from '../support/command-jvm.ts';
import { runJava } from '../support/processes.ts';

export const SOLR_VERSION = '9.10.0';
export const SOLR_CONFIG_FOLDER = resolve('test/products/solr/config');
const NODE_COUNT = 4;

interface ReplicaStatus {
  readonly core: string;
  readonly state: string;
  readonly node_name: string;
  readonly leader?: string;
}

interface SolrResponse {
  readonly error?: { readonly msg: string };
  readonly response?: { readonly numFound: number };
  readonly cluster?: {
    readonly collections: Record<string, { shards: Record<string, { replicas: Record<string, ReplicaStatus> }> }>;
  };
}

export class SolrCloud {
  readonly jvm: CommandDrivenJvm;
  readonly #folder = createTemporaryDirectory();
  readonly #classpath: string;
  readonly #zookeeper: string;
  readonly #ports: readonly number[];

  private constructor(classpath: string, zookeeper: string, ports: readonly number[]) {
    this.#classpath = classpath;
    this.#zookeeper = zookeeper;
    this.#ports = ports;
    this.jvm = this.startJvm('solr', 30_000);
  }

  /**
   * Prepares the cluster without starting any Solr node.
   *
   * @param zookeeper The connect string, including a chroot that already exists.
   */
  static async create(zookeeper: string): Promise<SolrCloud> {
    const libraries = await resolveClasspath([`org.apache.solr:solr-test-framework:${SOLR_VERSION}`]);
    const classpath = await compileJavaLauncher(libraries, 'test/products/solr/SolrLauncher.java');
    // Sort the ports so that node 1 comes first when the nodes are sorted by name. The commands that the Solr lens
    // suggests are addressed to the first live node in that order.
    return new SolrCloud(
      classpath,
      zookeeper,
      (await pickFreePorts(NODE_COUNT)).sort((a, b) => a - b),
    );
  }

  /** Starts a JVM that can host Solr nodes. A node needs its own JVM only if a test pauses or kills it. */
  startJvm(name: string, sessionTimeoutMs: number): CommandDrivenJvm {
    return startCommandDrivenJvm(name, this.#classpath, [
      `-DzkHost=${this.#zookeeper}`,
      `-DzkClientTimeout=${sessionTimeoutMs}`,
      `-Dsolr.default.confdir=${SOLR_CONFIG_FOLDER}`,
      `-Dsolr.install.dir=${this.#folder}`,
      'SolrLauncher',
    ]);
  }

  #port(node: number): number {
    return this.#ports[node - 1] ?? 0;
  }

  nodeName(node: number): string {
    return `127.0.0.1:${this.#port(node)}_solr`;
  }

  async start(node: number, jvm = this.jvm): Promise<void> {
    const home = join(this.#folder, `node-${node}`);
    mkdirSync(home, { recursive: true });
    copyFileSync('test/products/solr/solr.xml', join(home, 'solr.xml'));
    await jvm.run('start', this.#port(node), home);
  }

  async stop(node: number): Promise<void> {
    await this.jvm.run('stop', this.#port(node));
  }

  /**
   * Sends an HTTP request to a Solr node. Rejects with Solr's error message if the request fails.
   *
   * @param path The URL path relative to /solr.
   */
  async request(path: string, { node = 1, ...init }: RequestInit & { node?: number } = {}): Promise<SolrResponse> {
    const response = await fetch(`http://127.0.0.1:${this.#port(node)}/solr/${path}`, init);
    const text = await response.text();
    if (!response.ok) throw new Error(`${path} failed with status ${response.status}: ${text.slice(0, 600)}`);
    return JSON.parse(text) as SolrResponse;
  }

  /** Calls the Collections API on node 1. */
  call(action: string, parameters = ''): Promise<SolrResponse> {
    return this.request(`admin/collections?action=${action}&${parameters}`);
  }

  /** Creates a collection. By default, it has one shard with a replica on each of `nodes`. */
  async createCollection(name: string, nodes: readonly number[], overrides: Record<string, string> = {}) {
    const parameters = new URLSearchParams({
      name,
      'collection.configName': '_default',
      numShards: '1',
      replicationFactor: String(nodes.length),
      createNodeSet: nodes.map((node) => this.nodeName(node)).join(),
      ...overrides,
    });
    await this.call('CREATE', parameters.toString());
  }

  async index(collection: string, id: string, node = 1): Promise<void> {
    const headers = { 'content-type': 'application/json' };
    const body = JSON.stringify([{ id }]);
    await this.request(`${collection}/update?softCommit=true`, { node, method: 'POST', headers, body });
  }

  async countDocuments(collection: string): Promise<number | undefined> {
    return (await this.request(`${collection}/select?q=*:*&rows=0`)).response?.numFound;
  }

  /** Returns every replica as CLUSTERSTATUS reports it. */
  async listReplicas(): Promise<ReplicaStatus[]> {
    const collections = Object.values((await this.call('CLUSTERSTATUS')).cluster?.collections ?? {});
    const replicas = collections
      .flatMap(({ shards }) => Object.values(shards))
      .flatMap((shard) => Object.values(shard.replicas));
    return replicas.map(({ core, state, node_name, leader = 'false' }) => ({ core, state, node_name, leader }));
  }

  /**
   * Runs a `curl` or `bin/solr` command that the Solr lens has suggested. The caller must replace the command's
   * placeholders first.
   */
  async runCommand(commandLine = ''): Promise<void> {
    const [program, ...args] = commandLine.split(' ');
    if (commandLine.includes('HOST:')) throw new Error(`The command has no address: ${commandLine}`);
    if (program === 'bin/solr') {
      await runJava(this.#classpath, [`-Dsolr.install.dir=${this.#folder}`, 'org.apache.solr.cli.SolrCLI', ...args]);
      return;
    }
    const { stdout } = await promisify(execFile)('sh', ['-c', commandLine]);
    const { error } = JSON.parse(stdout) as SolrResponse;
    if (error) throw new Error(`${commandLine} failed: ${error.msg}`);
  }
}
