/** Runs the real health check-up on simulated servers, with a session whose znodes the test provides. */

import { ConnectionLostError } from '#core/model/errors.ts';
import type { Clock } from '#core/base/clock.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import type { HealthCheckReport } from '#features/health/contract.ts';
import { READ_ACL, type Acl } from '#core/model/acl.ts';
import { deriveCapabilities, type ServerProduct } from '#core/model/capabilities.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { DEFAULT_ALERT_RULES } from '#features/health/core/rules/rules.ts';
import { formatHealthCheckReport } from '#features/health/core/messages/format-findings.ts';
import { pollAllServers, createClusterPollState } from '#app/ensemble/service/cluster-poll.ts';
import type { MonitoredBackup } from '#features/health/service/monitor-target.ts';
import { runHealthCheck } from '#features/health/service/run-health-check.ts';
import type { ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { FakeScheduler } from '../fake-scheduler.ts';
import { createSimulatedHealthMonitor, type SimulatedHealthEnsemble } from './simulated-servers.ts';

export interface HealthCheckScenario {
  readonly product?: ServerProduct;
  /** The content of /zookeeper/config or /keeper/config. The default names three voters. */
  readonly config?: string;
  /** The ACLs of the root's children by name. Null means that the session may not read the ACL. */
  readonly acls?: Readonly<Record<string, readonly Acl[] | null>>;
  /** The ids of the servers in the connect string. The default is all of them. */
  readonly listed?: readonly number[];
  /** Whether the servers outside the connect string can be reached too. */
  readonly reachesUnlisted?: true;
  /** The zxid that created every znode, at time 0. */
  readonly czxid?: bigint;
  readonly backup?: MonitoredBackup;
  /** Replaces parts of the session. */
  readonly client?: Partial<ZooKeeper>;
  /** A callback that runs between the two samples of the health check. */
  readonly between?: () => void;
}

const THREE_VOTERS = [1, 2, 3].map((id) => `server.${id}=zk-${id}:2888:3888:participant;0.0.0.0:2181`).join('\n');

const LEAF_STAT = { czxid: 0n, mzxid: 0n, ctime: 0n, mtime: 0n, cversion: 0, dataLength: 0, numChildren: 0 };

function createClient({ acls = {}, product = 'zookeeper', czxid = 0n }: HealthCheckScenario): ZooKeeper {
  const stat = { numChildren: Object.keys(acls).length };
  return {
    state: 'connected',
    server: { host: 'zk-1', port: 2181 },
    chroot: '',
    capabilities: deriveCapabilities({ product }),
    getChildren: async (path: string) => ({ children: path === '/' ? Object.keys(acls) : [] }),
    exists: async () => ({ stat: { ...LEAF_STAT, czxid } }),
    async getACL(path: string) {
      const acl = path === '/' ? READ_ACL : acls[path.slice(1)];
      if (acl == null) throw new KeeperError(ErrorCode.NoAuth, path);
      return { acl, stat };
    },
  } as unknown as ZooKeeper;
}

/** Returns the result of each check as text, such as `ok`, `error inferred` or `unknown release 3.6`. */
export function summarizeHealthCheckReport({ points }: HealthCheckReport): Record<string, string> {
  return Object.fromEntries(
    points.map(({ point, state, reason, needs, confidence }) => [
      point,
      [state, reason, needs, confidence === 'inferred' && confidence].filter(Boolean).join(' '),
    ]),
  );
}

export async function simulateHealthCheck(servers: SimulatedHealthEnsemble, scenario: HealthCheckScenario = {}) {
  const { target: base } = createSimulatedHealthMonitor(servers);
  const sent = new Set<string>();
  let nowMs = 1_000;
  const clock: Clock = {
    monotonicMs: () => nowMs,
    wallMs: () => nowMs,
    // Short timers fire immediately, so the health check does not really pause between its two samples. Longer timers
    // are timeouts, and never fire.
    after(delayMs, fn) {
      if (delayMs <= 1_000) {
        nowMs += delayMs;
        scenario.between?.();
        queueMicrotask(fn);
      }
      return () => undefined;
    },
  };
  const queryContext: ServerQueryDeps = {
    ...base.serverQueries,
    clock,
    servers: base.serverQueries.servers.filter((_server, index) => scenario.listed?.includes(index + 1) ?? true),
    config: async () => scenario.config ?? THREE_VOTERS,
    async ask({ host }, command) {
      sent.add(command);
      if (!scenario.reachesUnlisted && scenario.listed?.includes(Number(host.slice(3))) === false)
        throw new ConnectionLostError('no route to host', false);
      return servers.answer(Number(host.slice(3)), command, nowMs);
    },
  };
  const client = { ...createClient(scenario), ...scenario.client, scheduler: new FakeScheduler() };
  const target = {
    ...base,
    serverQueries: queryContext,
    client: Object.assign(client, { bulk: client, forPurpose: () => client }),
    ...(scenario.backup && { backup: scenario.backup }),
  };
  const cancel = createCancelSource();
  const pollState = createClusterPollState(cancel);
  const round = () => pollAllServers(queryContext, { id: '', client: target.client }, pollState, true);
  const checkup = await runHealthCheck({ target, rules: DEFAULT_ALERT_RULES, round, requests: () => 0 }, cancel.signal);
  return {
    results: summarizeHealthCheckReport(checkup),
    text: formatHealthCheckReport(checkup),
    sent: [...sent].sort(),
  };
}
