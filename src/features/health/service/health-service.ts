/** Monitors each connection while it is open, using the status polls of the cluster service. */

import { prefixMessage } from '#core/base/keyed-message.ts';
import { healthErrors } from '../core/messages/errors.ts';
import type { Event } from '#core/base/emitter.ts';
import type { ClientOptions, ZooKeeper } from '#core/client/api.ts';
import { formatConnectString } from '#core/client/connect-string.ts';
import { createReadAccount } from '#core/client/read-policy.ts';
import type { ReadPurpose } from '#core/model/read-cost.ts';
import type { healthCommands } from '../contract.ts';
import { getTransferJobKind, type TransferJob } from '#app/jobs/contract/jobs.ts';
import { UsageError } from '#core/model/errors.ts';
import { parseAlertRules, formatRuleParseProblem } from '../core/rules/rules-file.ts';
import type { AlertRulesConfig } from '../core/rules/rules.ts';
import type { ClusterService } from '#app/ensemble/service/cluster-service.ts';
import type { ConnectionsService } from '#app/connections/service/connections-service.ts';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import type { CommandHandlersFor, ServiceEvent, ServiceEventEmitFn } from '#app/shared/service/context.ts';
import type { MonitoringCommandSender, PlatformAdapters } from '#app/shared/service/ports.ts';
import type { ProfilesService } from '#app/connections/service/profiles/profiles-service.ts';
import { createServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import { forgetRefusedCommands } from '#app/ensemble/service/refused-commands.ts';
import { createJobStartDetector } from './job-starts.ts';
import { ChatRateLimiter } from './chat-rate-limiter.ts';
import { MonitoredConnection } from './monitored-connection.ts';
import { createAlertReceivers, sendTestAlerts } from './alert-outbox.ts';
import type { HealthMonitorAdapters } from './ports.ts';
import { runHealthCheck } from './run-health-check.ts';
import type { HealthMonitorTarget } from './monitor-target.ts';
import { openConnectionSession } from '#app/connections/service/sessions.ts';

export interface HealthServiceDeps {
  readonly ports: PlatformAdapters;
  readonly monitoring: HealthMonitorAdapters | undefined;
  readonly openClient: (options: ClientOptions) => ZooKeeper;
  readonly askServer: MonitoringCommandSender;
  readonly askAdmin: MonitoringCommandSender;
  readonly connections: ConnectionsService;
  readonly cluster: ClusterService;
  readonly isInLab: (ensembleId: string) => boolean;
  readonly isStopped: (ensembleId: string) => boolean;
  readonly hasDeliberateOutage: (ensembleId: string) => boolean;
  readonly getArchivePath: (profileId: string) => Promise<string | null>;
  readonly profiles: Pick<ProfilesService, 'changed'>;
  readonly events: Event<ServiceEvent>;
  readonly emit: ServiceEventEmitFn;
}

const toFilePrefix = (profileId: string): string => `c${profileId.replace(/[^A-Za-z0-9]/g, '-')}`;

function parseRulesOrThrow(text: string): AlertRulesConfig {
  const {
    rules,
    problems: [problem],
  } = parseAlertRules(text);
  if (problem !== undefined)
    throw new UsageError('InvalidParams', prefixMessage(healthErrors.invalidRules(), formatRuleParseProblem(problem)));
  return rules;
}

/** Implements the `health.*` calls. */
export class HealthService {
  readonly #deps: HealthServiceDeps;
  readonly #chatRate: ChatRateLimiter;
  readonly #monitored = new Map<string, MonitoredConnection>();
  readonly #isJobStart = createJobStartDetector();
  /** Resolves when all stopped monitors have finished closing. */
  #closing: Promise<unknown> = Promise.resolve();
  readonly #stopListening: () => void;

  constructor(deps: HealthServiceDeps) {
    this.#deps = deps;
    this.#chatRate = new ChatRateLimiter(deps.ports.clock);
    this.#stopListening = deps.events.on((event) => {
      if (event.name === 'connections.changed') this.#startMonitoring(event.payload.connectionId);
      else if (event.name === 'jobs.changed') this.#recordJobStart(event.payload);
    });
    deps.connections.onClosed((connectionId) => this.#stopMonitoring(connectionId));
    deps.profiles.changed.on(({ before, now }) => {
      if (before !== null && now === null) this.#deleteRules(before.id);
    });
  }

  readonly handlers: CommandHandlersFor<keyof typeof healthCommands> = {
    'health.state': async ({ connectionId }) => (await this.#get(connectionId)).state(),
    'health.span': async ({ connectionId, fromMs, toMs, pointsMax }) =>
      (await this.#get(connectionId)).stored.timeline.getTimeSeries(fromMs, toMs, pointsMax),
    'health.elections': async ({ connectionId }) => (await this.#get(connectionId)).stored.timeline.listElections(),
    'health.saveRules': async ({ connectionId, rules }) =>
      (await this.#get(connectionId)).saveRules(parseRulesOrThrow(rules)).then(() => null),
    'health.check': async ({ connectionId }, { signal }) => {
      const { connections, cluster } = this.#deps;
      const { monitor, stored } = await this.#get(connectionId);
      const connection = connections.get(connectionId);
      // The user runs the checks again to see whether a change has helped, as with Refresh.
      forgetRefusedCommands(connection.refusedCommands);
      return runHealthCheck(
        {
          target: this.#createTarget(connection, 'job'),
          rules: monitor.rules,
          history: stored,
          round: () => cluster.status(connectionId),
          requests: () => connection.requests.state.totals.requests,
        },
        signal,
      );
    },
    'health.testDelivery': ({ connectionId, rules }) => {
      const {
        ports: { clock },
        monitoring: healthPorts,
        connections,
      } = this.#deps;
      if (healthPorts === undefined) throw createNotMonitoredError(connectionId);
      return sendTestAlerts(
        createAlertReceivers(parseRulesOrThrow(rules), healthPorts.messenger, clock),
        connections.get(connectionId).profile.name,
        clock.wallMs(),
      );
    },
    'health.silence': async ({ connectionId, key, forMs }) => {
      const monitored = await this.#get(connectionId);
      monitored.monitor.alerts.silence(key, forMs === 0 ? null : this.#deps.ports.clock.wallMs() + forMs);
      monitored.emitState();
      return null;
    },
  };

  /** Stops the probes and writes any pending samples. */
  async close(): Promise<void> {
    this.#stopListening();
    for (const connectionId of this.#monitored.keys()) this.#stopMonitoring(connectionId);
    await this.#closing;
  }

  async #get(connectionId: string): Promise<MonitoredConnection> {
    const monitored = this.#monitored.get(connectionId);
    if (monitored === undefined) throw createNotMonitoredError(connectionId);
    await monitored.loaded;
    return monitored;
  }

  #startMonitoring(connectionId: string): void {
    const {
      ports: { clock, logger },
      monitoring: healthPorts,
      connections,
      cluster,
      emit,
    } = this.#deps;
    const connection = connections.find(connectionId);
    if (healthPorts === undefined || connection === undefined || this.#monitored.has(connectionId)) return;
    const target = (): HealthMonitorTarget => {
      const ensembleId = connection.profile.labId ?? '';
      return {
        ...this.#createTarget(connection),
        inLab: this.#deps.isInLab(ensembleId),
        stopped: this.#deps.isStopped(ensembleId),
        deliberateOutage: this.#deps.hasDeliberateOutage(ensembleId),
      };
    };
    const monitored = new MonitoredConnection(
      {
        ...healthPorts,
        connectionId,
        key: toFilePrefix(connection.profile.id),
        target,
        clock,
        chatRate: this.#chatRate,
        logger,
        emit,
      },
      this.#closing,
    );
    this.#monitored.set(connectionId, monitored);
    cluster.monitor(connectionId, monitored);
  }

  #stopMonitoring(connectionId: string): void {
    const closed = this.#monitored.get(connectionId)?.close();
    this.#closing = this.#closing.then(() => closed);
    this.#monitored.delete(connectionId);
  }

  /**
   * Deletes the alert rules of a deleted profile immediately, because the rules may contain a webhook's secret. The
   * profile's stored metrics are deleted later, when they expire.
   */
  #deleteRules(profileId: string): void {
    const { monitoring: healthPorts } = this.#deps;
    const { logger } = this.#deps.ports;
    healthPorts?.folder
      .remove(`${toFilePrefix(profileId)}.rules`)
      .catch((error: unknown) => logger.log('warn', String(error)));
  }

  /**
   * Adds an event to the timeline when one of the app's own jobs starts, because the job's load shows in the metrics.
   */
  #recordJobStart(job: TransferJob): void {
    const { dryRun, work } = job;
    if (dryRun || work.kind === 'compare' || !this.#isJobStart(job)) return;
    this.#monitored
      .get(work.connectionId)
      ?.stored.addEvent({ kind: 'job', atMs: this.#deps.ports.clock.wallMs(), job: getTransferJobKind(work) });
  }

  #createTarget(connection: ActiveEnsembleConnection, purpose: ReadPurpose = 'status'): HealthMonitorTarget {
    const { ports, askServer, askAdmin, openClient, monitoring, getArchivePath } = this.#deps;
    const readDocuments = monitoring?.readBackup;
    const { client, profile } = connection;
    return {
      name: profile.name,
      client,
      readOnly: connection.needsWritePermit,
      juteMaxBuffer: profile.juteMaxBuffer,
      serverQueries: createServerQueryDeps(connection, askServer, ports.clock, askAdmin, createReadAccount(purpose)),
      backup: readDocuments && { findArchive: () => getArchivePath(profile.id), readDocuments },
      openSession(server) {
        const connectString = formatConnectString({ servers: [server], chroot: client.chroot });
        const session = openConnectionSession({ ports, openClient }, connection, {
          connectString,
          canBeReadOnly: false,
        });
        session.requests.on((record) => connection.logRequest(record));
        return Promise.resolve(session);
      },
    };
  }
}

const createNotMonitoredError = (connectionId: string): UsageError =>
  new UsageError('UnknownConnection', healthErrors.notMonitored({ connectionId }));
