/** Asks an ensemble for what the check-up judges. Must hold: nothing is written, and no more than the top of the tree is read. */

import type { CancelSignal } from '../../base/signal.ts';
import type { ZooKeeper } from '../../client/api.ts';
import type { ClusterStatus } from '../../contract/cluster.ts';
import type { Checkup } from '../../contract/monitoring.ts';
import type { Acl } from '../../model/acl.ts';
import { judgeHealth } from '../../model/ensemble-health.ts';
import { isAnswer } from '../../model/errors.ts';
import { splitAddress } from '../../model/server-names.ts';
import { judgeCheckup, type ServerDetails } from '../../monitoring/checkup/checkup.ts';
import { factsOfRound } from '../../monitoring/health-facts.ts';
import { METRIC_NAMES, valueOf } from '../../monitoring/metrics.ts';
import type { PathResult } from '../../monitoring/rules/breaches.ts';
import type { Rules } from '../../monitoring/rules/rules.ts';
import { lifetimeValues, Sampler, type Reading } from '../../monitoring/sampler.ts';
import { pause, unlessCancelled, withTimeout } from '../../tasks/cancel.ts';
import { mapPooled } from '../../tasks/pool.ts';
import { membersOf } from '../connections/ensemble-servers.ts';
import { listQuotas } from '../quotas/quota-handlers.ts';
import { PROBE_PREFIX } from './delivery-probe.ts';
import { checkPathRule } from './path-rules.ts';
import { askServing, withAdminFigures } from './server-details.ts';
import { isConnected, type MonitorTarget } from './target.ts';

export const CHECKED_ACLS_MAX = 100;
/** A root with more children is not listed. */
const LISTED_MAX = 10_000;
const AT_ONCE_MAX = 8;
const BETWEEN_ROUNDS_MS = 1_000;
const READING_MS = 15_000;

export interface CheckupParts {
  readonly target: MonitorTarget;
  readonly rules: Rules;
  /** Asks every server for its figures. */
  readonly round: () => Promise<ClusterStatus>;
  /** How many requests were sent so far. */
  readonly requests: () => number;
}

/** @throws CancelledError */
export async function runCheckup(
  { target, rules, round, requests }: CheckupParts,
  signal: CancelSignal,
): Promise<Checkup> {
  const { asking, client, packetBytesMax } = target;
  const requestsBefore = requests();
  const read = async (): Promise<Reading> => {
    const status = await withAdminFigures(asking, await round(), signal);
    return { status, health: judgeHealth(factsOfRound(status, undefined)), packetBytesMax, beside: new Map() };
  };
  let { lacksLogin = false } = target;
  const unread = (error: unknown): null => {
    lacksLogin ||= isAnswer(error, 'SessionClosedRequireSaslAuth');
    return unlessCancelled(error);
  };
  const fromTree = async <T>(work: (own: CancelSignal) => Promise<T>): Promise<T | null> =>
    isConnected(client) ? withTimeout(asking.clock, READING_MS, signal, work, null).catch(unread) : null;

  const sampler = new Sampler();
  sampler.take(await read());
  await pause(asking.clock, BETWEEN_ROUNDS_MS, signal);
  const { status, health } = await read();
  const beside = await askServing(asking, status, signal, (questions) => questions.resources());
  const { sample: recent } = sampler.take({ status, health, packetBytesMax, beside });
  // In one second a server may have had nothing to do.
  const values = status.servers.flatMap((each) =>
    METRIC_NAMES.map((metric) => {
      const value = metric === 'packet' ? NaN : valueOf(recent, each.server, metric);
      return Number.isNaN(value) ? (lifetimeValues(each, packetBytesMax)[metric] ?? NaN) : value;
    }),
  );
  const details = await askServing(asking, status, signal, async (questions, own): Promise<ServerDetails> => ({
    status: own,
    settings: await questions.settings(),
    clients:
      (await questions.clients())?.map(({ address, sinceMs }) => ({
        host: splitAddress(address)?.host ?? address,
        sinceMs,
      })) ?? null,
    snapshotAtMs: await questions.snapshotAtMs(),
  }));
  const paths = new Map<string, PathResult>();
  for (const rule of rules.paths) {
    const result = await fromTree((own) => checkPathRule(target, rule, rules.probe, own));
    if (result !== null) paths.set(rule.text, result);
  }
  const points = judgeCheckup(rules, {
    status,
    health,
    paths,
    sample: { ...recent, values },
    recent: [],
    probes: new Map(),
    busiest: null,
    details: [...details.values()],
    members: membersOf((await fromTree(() => asking.config())) ?? ''),
    acls: await fromTree((own) => topAcls(client, own)),
    quotas:
      client.chroot.length > 1 ? null : await fromTree(async (own) => (await listQuotas(client, '/', own)).quotas),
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

/** A node whose ACL may not be read is left out: the world has no such right there. */
async function topAcls(client: ZooKeeper, signal: CancelSignal): Promise<Map<string, readonly Acl[]>> {
  const root = await client.getACL('/', { signal });
  const names = root.stat.numChildren > LISTED_MAX ? [] : (await client.getChildren('/', { signal })).children;
  const paths = names
    .filter((name) => name !== 'zookeeper' && !name.startsWith(PROBE_PREFIX))
    .sort()
    .slice(0, CHECKED_ACLS_MAX)
    .map((name) => `/${name}`);
  const acls = await mapPooled(paths, AT_ONCE_MAX, signal, (path) =>
    client.getACL(path, { signal }).then(
      ({ acl }) => acl,
      (error: unknown) => {
        if (isAnswer(error, 'NoAuth', 'NoNode')) return [];
        throw error;
      },
    ),
  );
  return new Map([['/', root.acl], ...paths.map((path, index) => [path, acls[index] ?? []] as const)]);
}
