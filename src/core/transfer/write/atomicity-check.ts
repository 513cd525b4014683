/** Follows the plan of an import or a copy, and decides whether the job can be one transaction. */

import { findMultiObstacle, getMaxMultiBytes, type Atomicity } from '../../model/atomicity.ts';
import { isKeeperError } from '../../model/errors.ts';
import { getQuotaLimitsPath, parseQuota, QUOTA_ROOT } from '../../model/quota-nodes.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import { joinPath, listPathsFromRoot } from '../../model/znode-path.ts';
import type { JobNodeResult, LiveSubtreeRef } from '../api.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import type { TransferJobRun } from '../run.ts';
import { NodeReader } from '../walk/node-reader.ts';

const HARD_LIMITS = ['countHardLimit', 'byteHardLimit'];

export class AtomicityCheck {
  readonly #run: TransferJobRun;
  readonly #to: LiveSubtreeRef;
  readonly #keepCounters: boolean | undefined;
  /** The planned writes, until it is certain that they do not fit. */
  readonly #writes: JobNodeResult[] = [];
  #room: number;
  /** It is read during the plan, so that it costs no round trip. */
  readonly #hasQuotas: Promise<boolean>;

  constructor(run: TransferJobRun, to: LiveSubtreeRef, keepCounters: boolean | undefined) {
    this.#run = run;
    this.#to = to;
    this.#keepCounters = keepCounters;
    this.#room = getMaxMultiBytes(run.endpoint(to).juteMaxBuffer);
    this.#hasQuotas = hasAnyQuota(run.endpoint(to));
    // The plan reports the same connection error, and then nobody awaits this one.
    this.#hasQuotas.catch(() => undefined);
  }

  addResults(items: readonly JobNodeResult[]): void {
    for (const item of items) {
      if (this.#room < 0) return;
      if (item.action !== 'create' && item.action !== 'change' && item.action !== 'remove') continue;

      this.#writes.push(item);
      this.#room -= item.review?.multiBytes ?? Infinity;
    }
  }

  /** @param hasUnwritable Whether the plan has a write that the job will not make. */
  async finish(hasUnwritable: boolean): Promise<Atomicity> {
    const run = this.#run;
    if (run.resumed) return 'resumed';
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
    const paths = new Set(grown.flatMap(({ path }) => listPathsFromRoot(toAbsolutePath(this.#to.path, path))));
    return (await hasHardQuota(endpoint, paths, '/')) ? 'quota' : 'atomic';
  }
}

/** A session with a chroot cannot see the quotas. */
async function hasAnyQuota(endpoint: TransferEnsembleConnection): Promise<boolean> {
  if ((await endpoint.client()).chroot.length > 1) return false;
  const head = await new NodeReader(endpoint, false).readMetadata(QUOTA_ROOT);
  return head.absent === null && head.stat.numChildren > 0;
}

/** Follows the tree of quotas from `path` down, along the given paths. */
async function hasHardQuota(
  endpoint: TransferEnsembleConnection,
  paths: ReadonlySet<string>,
  path: string,
): Promise<boolean> {
  const quotaPath = path === '/' ? QUOTA_ROOT : QUOTA_ROOT + path;
  const listed = await new NodeReader(endpoint, false).readChildren(quotaPath);
  if (listed.absent !== null) return false;

  const names = Array.from({ length: listed.names.count }, (_, index) => listed.names.at(index));
  const limitsPath = getQuotaLimitsPath(path);
  if (names.some((name) => joinPath(quotaPath, name) === limitsPath) && (await isHardLimit(endpoint, limitsPath)))
    return true;

  const children = names.map((name) => joinPath(path, name)).filter((child) => paths.has(child));
  const found = await Promise.all(children.map((child) => hasHardQuota(endpoint, paths, child)));
  return found.includes(true);
}

async function isHardLimit(endpoint: TransferEnsembleConnection, limitsPath: string): Promise<boolean> {
  try {
    const limits = parseQuota((await endpoint.read((client) => client.getData(limitsPath))).data);
    return HARD_LIMITS.some((name) => (limits.get(name) ?? -1) >= 0);
  } catch (error) {
    if (isKeeperError(error, 'NoNode')) return false;
    // A limit that cannot be read may be a hard one.
    if (isKeeperError(error, 'NoAuth')) return true;
    throw error;
  }
}
