/** Reads the steps of an import or a copy, and decides whether the job can be one transaction. */

import { toServerPathWithChroot } from '../../client/chroot.ts';
import { findMultiObstacle, getMaxMultiBytes, type Atomicity, type MeasuredWrite } from '../../model/atomicity.ts';
import { isKeeperError } from '../../model/errors.ts';
import { getQuotaLimitsPath, getQuotaStatsPath, parseQuota, QUOTA_ROOT } from '../../model/quota-nodes.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import { joinPath, listPathsFromRoot } from '../../model/znode-path.ts';
import type { LiveSubtreeRef } from '../api.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord } from '../source.ts';
import { estimateMultiBytes } from './review.ts';
import type { StepReader } from './show-steps.ts';
import { isWrite } from './step.ts';

/** A job keeps the values that it replaces in memory, so that it can restore them at a hard quota. */
const MAX_REPLACED_BYTES = 64 * 1024 * 1024;
/** Quotas are stored by their paths on the server, and also bind a session with a chroot. */
const ON_SERVER = { ignoresChroot: true } as const;

/** The most that a job can add to the usage of a quota. */
interface Growth {
  /** The written znodes and their ancestors, by their paths on the server. */
  readonly paths: ReadonlySet<string>;
  readonly count: number;
  readonly bytes: number;
}

export class AtomicityCheck {
  readonly #run: TransferJobRun;
  readonly #to: LiveSubtreeRef;
  readonly #serverRoot: string;
  readonly #keepCounters: boolean | undefined;
  /** The planned writes, until it is certain that they do not fit. */
  readonly #writes: (MeasuredWrite & { readonly path: string })[] = [];
  #room: number;
  #replacedBytes = 0;
  /** It is read during the plan, so that it costs no round trip. */
  readonly #hasQuotas: Promise<boolean>;

  constructor(run: TransferJobRun, to: LiveSubtreeRef, chroot: string, keepCounters: boolean | undefined) {
    this.#run = run;
    this.#to = to;
    this.#serverRoot = toServerPathWithChroot(chroot, to.path);
    this.#keepCounters = keepCounters;
    this.#room = getMaxMultiBytes(run.endpoint(to).juteMaxBuffer);
    this.#hasQuotas = hasAnyQuota(run.endpoint(to)).catch(assumeHardQuota);
    // The plan reports the same connection error, and then nobody awaits this one.
    this.#hasQuotas.catch(() => undefined);
  }

  readonly read: StepReader = (step) => {
    if (this.#room < 0 || !isWrite(step)) return;

    const { path, action, want } = step;
    const multiBytes = estimateMultiBytes(this.#serverRoot, step);
    this.#writes.push({ path, action, kind: want?.kind ?? 'persistent', review: { multiBytes } });
    this.#room -= multiBytes ?? Infinity;
    if (action === 'change') this.#replacedBytes += asNodeRecord(step.target)?.stat?.dataLength ?? 0;
  };

  /** @param hasUnwritable Whether the plan has a write that the job will not make. */
  async finish(hasUnwritable: boolean): Promise<Atomicity> {
    const run = this.#run;
    if (run.log.hasPartialWrites) return 'resumed';
    if (hasUnwritable) return 'incomplete';

    const endpoint = run.endpoint(this.#to);
    const obstacle = findMultiObstacle(this.#writes, {
      isMove: false,
      keepCounters: this.#keepCounters,
      nodesPerSecondMax: run.options.nodesPerSecondMax,
      juteMaxBuffer: endpoint.juteMaxBuffer,
      hasUnlisted: false,
    });
    if (obstacle !== null) return obstacle;

    // The server checks a single write against the quota in a transaction too.
    if (this.#writes.length < 2 || !(await this.#hasQuotas)) return 'atomic';

    const grown = this.#writes.filter(({ action }) => action !== 'remove');
    const paths = new Set(grown.flatMap(({ path }) => listPathsFromRoot(toAbsolutePath(this.#serverRoot, path))));
    const count = grown.filter(({ action }) => action === 'create').length;
    const bytes = grown.reduce((sum, { review }) => sum + (review?.multiBytes ?? 0), 0);
    if (!(await mayExceedHardQuota(endpoint, { paths, count, bytes }, '/').catch(assumeHardQuota))) return 'atomic';
    return this.#replacedBytes > MAX_REPLACED_BYTES ? 'size' : 'quota';
  }
}

async function hasAnyQuota(endpoint: TransferEnsembleConnection): Promise<boolean> {
  const { stat } = await endpoint.read((client) => client.exists(QUOTA_ROOT, ON_SERVER));
  return stat !== null && stat.numChildren > 0;
}

/** Follows the tree of quotas from `path` down, along the paths that grow. */
async function mayExceedHardQuota(
  endpoint: TransferEnsembleConnection,
  growth: Growth,
  path: string,
): Promise<boolean> {
  const quotaPath = path === '/' ? QUOTA_ROOT : QUOTA_ROOT + path;
  const { children: names } = await endpoint.read((client) => client.getChildren(quotaPath, ON_SERVER));
  const limitsPath = getQuotaLimitsPath(path);
  if (names.some((name) => joinPath(quotaPath, name) === limitsPath) && (await mayExceedLimits(endpoint, growth, path)))
    return true;

  const children = names.map((name) => joinPath(path, name)).filter((child) => growth.paths.has(child));
  const found = await Promise.all(children.map((child) => mayExceedHardQuota(endpoint, growth, child)));
  return found.includes(true);
}

async function mayExceedLimits(endpoint: TransferEnsembleConnection, growth: Growth, path: string): Promise<boolean> {
  const read = async (nodePath: string) =>
    parseQuota((await endpoint.read((client) => client.getData(nodePath, ON_SERVER))).data);

  const limits = await read(getQuotaLimitsPath(path));
  const countLimit = limits.get('countHardLimit') ?? -1;
  const byteLimit = limits.get('byteHardLimit') ?? -1;
  if (countLimit < 0 && byteLimit < 0) return false;

  const usage = await read(getQuotaStatsPath(path));
  const mayExceed = (limit: number, name: 'count' | 'bytes'): boolean =>
    limit >= 0 && (usage.get(name) ?? Infinity) + growth[name] > limit;
  return mayExceed(countLimit, 'count') || mayExceed(byteLimit, 'bytes');
}

/** A quota that cannot be read, or that changes meanwhile, may be a hard one. */
function assumeHardQuota(error: unknown): true {
  if (isKeeperError(error, 'NoAuth') || isKeeperError(error, 'NoNode')) return true;
  throw error;
}
