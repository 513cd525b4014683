/**
 * Collects the data for a health check of an ensemble. It writes nothing, and apart from path rules and quotas it reads
 * only the top level of the tree.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ZooKeeper } from '../../../core/client/api.ts';
import type { ClusterStatus, ServerStatus } from '../../../app/contract/cluster.ts';
import type { Checkup } from '../contract.ts';
import { OPEN_ACL } from '../../../core/model/acl.ts';
import { isAnswer } from '../../../core/model/errors.ts';
import { splitAddress } from '../../../core/model/server-names.ts';
import { judgeCheckup } from '../core/checkup/checkup.ts';
import type { ServerDetails, TopAcls } from '../core/checkup/facts.ts';
import { deriveEnsembleStatus } from '../../../app/core/cluster/ensemble-status.ts';
import { factsOfRound } from '../../../app/core/cluster/health-facts.ts';
import { METRIC_NAMES, valueOf } from '../core/metrics.ts';
import type { PathResult } from '../core/rules/breaches.ts';
import type { Rules } from '../core/rules/rules.ts';
import { lifetimeValues, Sampler, type Reading } from '../core/sampler.ts';
import { pause, unlessCancelled, withTimeout } from '../../../core/tasks/cancel.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import { parseMemberList } from '../../../app/service/cluster/parse-config.ts';
import { listQuotas } from '../../quotas/service/quota-handlers.ts';
import { refusedBy } from '../../../app/service/server-queries/asking.ts';
import { PROBE_PREFIX } from './delivery-probe.ts';
import { checkPathRule } from './path-rules.ts';
import { askServing, withAdminFigures, type ServerQuestions } from './server-details.ts';
import { isConnected, type MonitorTarget } from './target.ts';

export const CHECKED_ACLS_MAX = 100;
/** The children of the root are not listed if there are more than this. */
const LISTED_MAX = 10_000;
const AT_ONCE_MAX = 8;
const BETWEEN_ROUNDS_MS = 1_000;
const READING_MS = 15_000;

export interface CheckupParts {
  readonly target: MonitorTarget;
  readonly rules: Rules;
  /** Polls every server for its status and metrics. */
  readonly round: () => Promise<ClusterStatus>;
  /** Returns the number of requests sent so far. */
  readonly requests: () => number;
}

/** @throws CancelledError if `signal` aborts. */
export async function runCheckup(
  { target, rules, round, requests }: CheckupParts,
  signal: CancelSignal,
): Promise<Checkup> {
  const { asking, client, packetBytesMax } = target;
  const requestsBefore = requests();
  const read = async (): Promise<Reading> => {
    const status = await withAdminFigures(asking, await round(), signal);
    return { status, ...deriveEnsembleStatus(factsOfRound(status, undefined)), packetBytesMax, beside: new Map() };
  };
  let { lacksLogin = false } = target;
  const unread = (error: unknown): null => {
    lacksLogin ||= isAnswer(error, 'SessionClosedRequireSaslAuth');
    return unlessCancelled(error);
  };
  const fromTree = async <T>(work: (own: CancelSignal) => Promise<T>): Promise<T | null> =>
    isConnected(client) ? withTimeout(asking.clock, READING_MS, signal, work, null).catch(unread) : null;

  const sampler = new Sampler();
  const first = await read();
  sampler.take(first);
  await pause(asking.clock, BETWEEN_ROUNDS_MS, signal);
  const { status, health, states } = await read();
  const isKeeper = status.isKeeper === true;
  const beside = await askServing(asking, status, signal, (questions, own) => questions.resources(own));
  const { sample: recent } = sampler.take({ status, health, states, packetBytesMax, beside });
  // A server may have been idle during the one-second interval, so fall back to its values since startup.
  const values = status.servers.flatMap((each) =>
    METRIC_NAMES.map((metric) => {
      const value = metric === 'packet' ? NaN : valueOf(recent, each.server, metric);
      return Number.isNaN(value) ? (lifetimeValues(each, packetBytesMax)[metric] ?? NaN) : value;
    }),
  );
  const details = await askServing(asking, status, signal, (questions, own) => askDetails(target, questions, own));
  const paths = new Map<string, PathResult>();
  for (const rule of rules.paths) {
    const result = await fromTree((own) => checkPathRule(target, rule, rules.probe, own));
    if (result !== null) paths.set(rule.text, result);
  }
  const points = judgeCheckup(rules, {
    status,
    health,
    states,
    previous: first.status.servers,
    paths,
    sample: { ...recent, values },
    recent: [],
    probes: new Map(),
    busiest: null,
    details: [...details.values()],
    members: parseMemberList((await fromTree(() => asking.config())) ?? ''),
    acls: await fromTree((own) => readTopAcls(client, isKeeper, own)),
    quotas: isKeeper || client.chroot.length > 1 ? null : await fromTree((own) => listQuotas(client, '/', own)),
    session: lacksLogin
      ? 'loginMissing'
      : client.state === 'authFailed'
        ? 'loginFailed'
        : isConnected(client)
          ? 'stands'
          : 'none',
  });
  return { atMs: status.atMs, requests: requests() - requestsBefore, points };
}

async function askDetails(
  { asking }: MonitorTarget,
  questions: ServerQuestions,
  status: ServerStatus,
): Promise<ServerDetails> {
  // No check uses Keeper's connections, and it has no AdminServer.
  const isKeeper = status.product === 'keeper';
  const settings = await questions.settings();
  const clients = isKeeper ? null : await questions.clients();
  return {
    status,
    settings,
    clients:
      clients?.map(({ address, sinceMs }) => ({ host: splitAddress(address)?.host ?? address, sinceMs })) ?? null,
    snapshotAtMs: isKeeper ? null : await questions.snapshotAtMs(),
    refused: [...status.refused, ...refusedBy(asking, questions.address)],
  };
}

async function readTopAcls(client: ZooKeeper, isKeeper: boolean, signal: CancelSignal): Promise<TopAcls> {
  const root = await client.getACL('/', { signal });
  const isListed = root.stat.numChildren <= LISTED_MAX;
  const names = (isListed ? (await client.getChildren('/', { signal })).children : [])
    .filter((name) => name !== (isKeeper ? 'keeper' : 'zookeeper') && !name.startsWith(PROBE_PREFIX))
    .sort();
  const paths = names.slice(0, CHECKED_ACLS_MAX).map((name) => `/${name}`);
  // Keeper returns an empty list for an open znode.
  const orOpen = ({ acl }: typeof root): typeof OPEN_ACL => (acl.length === 0 ? OPEN_ACL : acl);
  const acls = await mapPooled(paths, AT_ONCE_MAX, signal, (path) =>
    client.getACL(path, { signal }).then(orOpen, (error: unknown) => {
      if (isAnswer(error, 'NoNode')) return [];
      if (isAnswer(error, 'NoAuth')) return null;
      throw error;
    }),
  );
  return {
    byPath: new Map([['/', orOpen(root)], ...paths.map((path, index) => [path, acls[index] ?? null] as const)]),
    more: !isListed || names.length > paths.length,
  };
}
