/** Monitors each connection while it is open, using the status polls of the cluster service. */

import type { Event } from '../../../core/base/emitter.ts';
import type { ClientOptions, ZooKeeper } from '../../../core/client/api.ts';
import { formatConnectString } from '../../../core/client/connect-string.ts';
import type { monitoringCommands } from '../contract.ts';
import { kindOfWork, type TransferJob } from '../../../app/contract/jobs.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { parseRules, problemText } from '../core/rules/rules-file.ts';
import type { Rules } from '../core/rules/rules.ts';
import type { ClusterService } from '../../../app/service/cluster/cluster-service.ts';
import { clientOptionsOf, type ConnectionsService } from '../../../app/service/connections/connections-service.ts';
import type { OpenConnection } from '../../../app/service/connections/open-connection.ts';
import { saslLoginOf } from '../../../app/service/connections/way.ts';
import type { HandlersOf, ServiceEvent, Tell } from '../../../app/service/context.ts';
import type { AskServer, Ports } from '../../../app/service/ports.ts';
import type { ProfilesService } from '../../../app/service/profiles/profiles-service.ts';
import { askingOf, type Asking } from '../../../app/service/server-queries/asking.ts';
import { MonitoredConnection } from './monitored-connection.ts';
import { receiversOf, testReceivers } from './outbox.ts';
import type { MonitoringPorts } from './ports.ts';
import { runCheckup } from './run-checkup.ts';
import type { MonitorTarget } from './target.ts';

export interface MonitoringParts {
  readonly ports: Ports;
  readonly monitoring: MonitoringPorts | undefined;
  readonly openClient: (options: ClientOptions) => ZooKeeper;
  readonly askServer: AskServer;
  readonly askAdmin: AskServer;
  readonly connections: ConnectionsService;
  readonly cluster: ClusterService;
  readonly isOnStage: (labId: string) => boolean;
  readonly isStopped: (labId: string) => boolean;
  readonly profiles: Pick<ProfilesService, 'changed'>;
  readonly events: Event<ServiceEvent>;
  readonly tell: Tell;
}

const keyOf = (profileId: string): string => `c${profileId.replace(/[^A-Za-z0-9]/g, '-')}`;

function readRules(text: string): Rules {
  const {
    rules,
    problems: [problem],
  } = parseRules(text);
  if (problem !== undefined) throw new UsageError('InvalidParams', `the rules, ${problemText(problem)}`);
  return rules;
}

/** Implements the `health.*` calls. */
export class MonitoringService {
  readonly #parts: MonitoringParts;
  readonly #monitored = new Map<string, MonitoredConnection>();
  readonly #runningJobs = new Set<string>();
  /** Resolves when all stopped monitors have finished closing. */
  #closing: Promise<unknown> = Promise.resolve();
  readonly #stopListening: () => void;

  constructor(parts: MonitoringParts) {
    this.#parts = parts;
    this.#stopListening = parts.events.on((event) => {
      if (event.name === 'connections.changed') this.#begin(event.payload.connectionId);
      else if (event.name === 'jobs.changed') this.#noteJob(event.payload);
    });
    parts.connections.onClosed((connectionId) => this.#end(connectionId));
    parts.profiles.changed.on(({ before, now }) => {
      if (before !== null && now === null) this.#forget(before.id);
    });
  }

  readonly handlers: HandlersOf<keyof typeof monitoringCommands> = {
    'health.state': async ({ connectionId }) => (await this.#get(connectionId)).state(),
    'health.span': async ({ connectionId, fromMs, toMs, pointsMax }) =>
      (await this.#get(connectionId)).stored.timeline.span(fromMs, toMs, pointsMax),
    'health.saveRules': async ({ connectionId, rules }) =>
      (await this.#get(connectionId)).saveRules(readRules(rules)).then(() => null),
    'health.check': async ({ connectionId }, { signal }) => {
      const { connections, cluster } = this.#parts;
      const { rules } = (await this.#get(connectionId)).monitor;
      const connection = connections.get(connectionId);
      const target = this.#targetOf(connection, new Map());
      return runCheckup(
        {
          target,
          rules,
          round: () => cluster.status(connectionId),
          requests: () => connection.requests.totals.requests,
        },
        signal,
      );
    },
    'health.testDelivery': ({ connectionId, rules }) => {
      const {
        ports: { clock },
        monitoring,
        connections,
      } = this.#parts;
      if (monitoring === undefined) throw notMonitored(connectionId);
      return testReceivers(
        receiversOf(readRules(rules), monitoring.messenger, clock),
        connections.get(connectionId).profile.name,
        clock.wallMs(),
      );
    },
    'health.silence': async ({ connectionId, key, forMs }) => {
      const monitored = await this.#get(connectionId);
      monitored.monitor.alarms.silence(key, forMs === 0 ? null : this.#parts.ports.clock.wallMs() + forMs);
      monitored.changed();
      return null;
    },
  };

  /** Stops the probes and writes any pending samples. */
  async close(): Promise<void> {
    this.#stopListening();
    for (const connectionId of this.#monitored.keys()) this.#end(connectionId);
    await this.#closing;
  }

  async #get(connectionId: string): Promise<MonitoredConnection> {
    const monitored = this.#monitored.get(connectionId);
    if (monitored === undefined) throw notMonitored(connectionId);
    await monitored.loaded;
    return monitored;
  }

  #begin(connectionId: string): void {
    const {
      ports: { clock, logger },
      monitoring,
      connections,
      cluster,
      tell,
    } = this.#parts;
    const connection = connections.find(connectionId);
    if (monitoring === undefined || connection === undefined || this.#monitored.has(connectionId)) return;
    const refused: Asking['refused'] = new Map();
    const target = (): MonitorTarget => {
      const labId = connection.profile.labId ?? '';
      return {
        ...this.#targetOf(connection, refused),
        inLab: this.#parts.isOnStage(labId),
        stopped: this.#parts.isStopped(labId),
      };
    };
    const monitored = new MonitoredConnection(
      { ...monitoring, connectionId, key: keyOf(connection.profile.id), target, clock, logger, tell },
      this.#closing,
    );
    this.#monitored.set(connectionId, monitored);
    cluster.monitor(connectionId, monitored);
  }

  #end(connectionId: string): void {
    const closed = this.#monitored.get(connectionId)?.close();
    this.#closing = this.#closing.then(() => closed);
    this.#monitored.delete(connectionId);
  }

  /**
   * Deletes the rules of a deleted profile, because they may contain a webhook's secret. Its metrics are removed later,
   * when they expire.
   */
  #forget(profileId: string): void {
    const { monitoring } = this.#parts;
    const { logger } = this.#parts.ports;
    monitoring?.folder.remove(`${keyOf(profileId)}.rules`).catch((error: unknown) => logger.log('warn', String(error)));
  }

  /**
   * Adds an event to the timeline when one of the app's own jobs starts, because the job's load shows in the metrics.
   */
  #noteJob({ jobId, state, dryRun, work }: TransferJob): void {
    if (state !== 'running') this.#runningJobs.delete(jobId);
    if (state !== 'running' || dryRun || work.kind === 'compare' || this.#runningJobs.has(jobId)) return;
    this.#runningJobs.add(jobId);
    this.#monitored
      .get(work.connectionId)
      ?.stored.addEvent({ kind: 'job', atMs: this.#parts.ports.clock.wallMs(), job: kindOfWork(work) });
  }

  #targetOf(connection: OpenConnection, refused: Asking['refused']): MonitorTarget {
    const { ports, askServer, askAdmin, openClient } = this.#parts;
    const { client, profile, transport, credentials, waySettings } = connection;
    return {
      name: profile.name,
      client,
      readOnly: profile.readOnly,
      packetBytesMax: profile.juteMaxBuffer,
      asking: { ...askingOf(connection, askServer, ports.clock, askAdmin), refused },
      openSession(server) {
        const connectString = formatConnectString({ servers: [server], chroot: client.chroot });
        const options = clientOptionsOf(
          { ...ports, transport },
          { ...profile, connectString, canBeReadOnly: false },
          credentials,
        );
        const session = openClient({ ...options, sasl: saslLoginOf(ports, waySettings) });
        session.requests.on((record) => connection.logRequest(record));
        return Promise.resolve(session);
      },
    };
  }
}

const notMonitored = (connectionId: string): UsageError =>
  new UsageError('UnknownConnection', `no connection ${connectionId} is monitored`);
