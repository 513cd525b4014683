/**
 * Runs three Kafka brokers and a KRaft controller on the loopback interface, and runs Kafka's own tools against them.
 */

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { resolveClasspath } from '../../support/maven.ts';
import { pickFreePorts } from '../../support/ports.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { compileJavaLauncher, startCommandDrivenJvm, type CommandDrivenJvm } from '../support/command-jvm.ts';

export const KAFKA_VERSION = '3.9.1';
export const KAFKA_BROKER_IDS = [1, 2, 3];
export const KRAFT_CONTROLLER_ID = 3000;

export type KafkaProperties = Readonly<Record<string, string | number | boolean | undefined>>;

/**
 * The settings of all brokers. Small thread pools and buffers save memory and CPU. A small fetch size makes replication
 * throttles effective.
 */
const COMMON_PROPERTIES: KafkaProperties = {
  'zookeeper.session.timeout.ms': 30_000,
  'auto.leader.rebalance.enable': false,
  'auto.create.topics.enable': false,
  'controlled.shutdown.retry.backoff.ms': 500,
  'log.cleaner.enable': false,
  'log.index.size.max.bytes': 4_096,
  'num.io.threads': 2,
  'num.network.threads': 1,
  'background.threads': 2,
  'replica.fetch.max.bytes': 5_000,
  'replica.high.watermark.checkpoint.interval.ms': 2_000,
  'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT',
  'inter.broker.listener.name': 'PLAINTEXT',
};

export class KafkaCluster {
  readonly folder = createTemporaryDirectory();
  readonly jvm: CommandDrivenJvm;
  readonly #classpath: string;
  readonly #zookeeper: string;
  readonly #ports: readonly number[];

  private constructor(classpath: string, zookeeper: string, ports: readonly number[]) {
    this.#classpath = classpath;
    this.#zookeeper = zookeeper;
    this.#ports = ports;
    this.jvm = this.startJvm('kafka');
  }

  /**
   * Prepares the cluster without starting any broker.
   *
   * @param zookeeper The connect string, including a chroot.
   */
  static async create(zookeeper: string): Promise<KafkaCluster> {
    const libraries = await resolveClasspath([
      `org.apache.kafka:kafka_2.13:${KAFKA_VERSION}`,
      `org.apache.kafka:kafka-tools:${KAFKA_VERSION}`,
      'org.slf4j:slf4j-reload4j:1.7.36',
    ]);
    const classpath = await compileJavaLauncher(libraries, 'test/products/kafka/KafkaLauncher.java');
    return new KafkaCluster(classpath, zookeeper, await pickFreePorts(KAFKA_BROKER_IDS.length + 1));
  }

  /** Starts a JVM that can host brokers. A broker needs its own JVM only if a test kills it. */
  startJvm(name: string): CommandDrivenJvm {
    return startCommandDrivenJvm(name, this.#classpath, ['KafkaLauncher']);
  }

  address(id: number): string {
    return `127.0.0.1:${this.#ports[id === KRAFT_CONTROLLER_ID ? 0 : id]}`;
  }

  logDir(id: number): string {
    return join(this.folder, `data-${id}`);
  }

  /** Writes a server.properties and returns its path. An undefined override removes the property. */
  writeProperties(id: number, overrides: KafkaProperties = {}): string {
    const properties: KafkaProperties = {
      ...COMMON_PROPERTIES,
      'broker.id': id,
      listeners: `PLAINTEXT://${this.address(id)}`,
      'log.dirs': this.logDir(id),
      'zookeeper.connect': this.#zookeeper,
      ...overrides,
    };
    const lines = Object.entries(properties).flatMap(([key, value]) => (value === undefined ? [] : `${key}=${value}`));
    const file = join(this.folder, `server-${id}.properties`);
    writeFileSync(file, lines.join('\n'));
    return file;
  }

  async start(id: number, overrides: KafkaProperties = {}, jvm = this.jvm): Promise<void> {
    await jvm.run('start', id, this.writeProperties(id, overrides));
  }

  async stop(id: number): Promise<void> {
    await this.jvm.run('stop', id);
  }

  eraseData(id: number): void {
    rmSync(this.logDir(id), { recursive: true });
  }

  /** Runs a command line such as `kafka-topics.sh --list …`, and returns its output. */
  runCommand(commandLine = ''): Promise<string> {
    if (commandLine.includes('HOST:')) throw new Error(`The command has no broker address: ${commandLine}`);
    return this.jvm.run('tool', ...commandLine.split(' '));
  }

  /** Runs a tool against broker 1. */
  runTool(script: string, args: string): Promise<string> {
    return this.runCommand(`${script} --bootstrap-server ${this.address(1)} ${args}`);
  }

  /**
   * Creates a topic.
   *
   * @param assignment The value of --replica-assignment, such as `1:2,2:3`.
   */
  async createTopic(name: string, assignment: string, minIsr?: number): Promise<void> {
    const config = minIsr === undefined ? '' : ` --config min.insync.replicas=${minIsr}`;
    await this.runTool('kafka-topics.sh', `--create --topic ${name} --replica-assignment ${assignment}${config}`);
  }

  async deleteTopic(name: string): Promise<void> {
    await this.runTool('kafka-topics.sh', `--delete --topic ${name}`);
  }

  /** Starts a throttled reassignment of partition 0, and returns the path of its plan. */
  async reassignSlowly(topic: string, replicas: readonly number[]): Promise<string> {
    const file = join(this.folder, `${topic}.json`);
    writeFileSync(file, JSON.stringify({ version: 1, partitions: [{ topic, partition: 0, replicas }] }));
    const args = `--execute --additional --throttle 100 --reassignment-json-file ${file}`;
    await this.runTool('kafka-reassign-partitions.sh', args);
    return file;
  }

  /** Writes to partition 0 with acks=all. Returns `acknowledged`, or the name of the producer's exception. */
  produce(topic: string, count: number): Promise<string> {
    return this.jvm.run('produce', this.address(1), topic, count);
  }

  async countMessages(topic: string): Promise<number> {
    const output = await this.runTool('kafka-get-offsets.sh', `--topic-partitions ${topic}:0`);
    return Number(output.trim().split(':')[2]);
  }

  /** Returns the leader and the ISR of each partition, as `kafka-topics.sh --describe` prints them. */
  async describePartitions(): Promise<Record<string, { leader: string; isr: string[] }>> {
    const output = await this.runTool('kafka-topics.sh', '--describe');
    const rows = output.matchAll(/Topic: (\S+)\s+Partition: (\d+)\s+Leader: (\S+)\s+Replicas: \S+\s+Isr: (\S+)/g);
    return Object.fromEntries(
      [...rows].map(([, topic, index, leader = '', isr = '']) => [
        `${topic}-${index}`,
        { leader, isr: isr.split(',').sort() },
      ]),
    );
  }
}
