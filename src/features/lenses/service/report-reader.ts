/** Reads the window's reports, and decides from each one's last price whether it may be read without the button. */

import type { CancelSignal } from '#core/base/signal.ts';
import { createReadAccount, type ReadAccount } from '#core/client/read-policy.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { estimateListBytes, MAX_AUTOMATIC_RESULT_BYTES } from '#core/model/read-cost.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { createThrottle } from '#core/tasks/throttle.ts';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import type { RendererCallContext } from '#app/shared/service/context.ts';
import { createNodeSourceReadOperations } from '#app/shared/service/znodes/budgeted-reader.ts';
import type { ZnodeTreeSource } from '#app/shared/service/znodes/node-source.ts';
import type { DetectedProduct, LensReadOutcome, LensReport, WithheldReport } from '../contract.ts';
import { LENS_READ_BUDGETS, LensReader, type LensReadBudget } from '../core/kit/reader.ts';
import { readLensReport } from '../core/read-report.ts';
import type { LensRegistry } from './lens-registry.ts';
import { toLensReadOperations } from './lens-reads.ts';
import { MAX_AUTOMATIC_REPORT_BYTES, MAX_REFRESH_BYTES, ReportPacer } from './report-pacer.ts';
import type { createSourceOpener, LensHandlerDeps } from './source-opener.ts';

const PROGRESS_INTERVAL_MS = 250;
const MIN_RETRY_MS = 1_000;
/** Asking again sends no request while a report is paused. */
const PAUSED_RETRY_MS = 3_000;
/** With long names, a longer list would never fit into the budget. Skipping it keeps the rest of the report live. */
export const MAX_AUTOMATIC_CHILDREN = 1_000 * Math.floor(MAX_AUTOMATIC_RESULT_BYTES / estimateListBytes(1_000));
export const REPORT_SUBSCRIPTION = {
  setsWatches: true,
  watchesStats: true,
  isBulk: true,
  priority: 'background',
  purpose: 'report',
} as const;

type ReadParams = CommandParams<'lenses.read'>;

interface ReportCost {
  readonly account: ReadAccount;
  bytes: number;
  isLowerBound: boolean;
  /** Whether the last read needed a large reply while those were paused. */
  wasPaused: boolean;
}

interface ReadPlan {
  readonly budget: LensReadBudget;
  readonly source?: ZnodeTreeSource;
  readonly account?: ReadAccount;
  readonly pacer?: ReportPacer | undefined;
}

const withhold = (
  { bytes, isLowerBound }: ReportCost,
  retryAfterMs: number | null,
  lostServer: string | null = null,
): WithheldReport => ({ bytes, isLowerBound, lostServer, retryAfterMs });

/** The price limits these reads long before their number does. */
const limitToPrice = (maxPrice: number): LensReadBudget => ({
  ...LENS_READ_BUDGETS.first,
  requests: LENS_READ_BUDGETS.all.requests,
  children: MAX_AUTOMATIC_CHILDREN,
  maxPrice,
});

export class ReportReader {
  readonly #deps: LensHandlerDeps;
  readonly #openSource: ReturnType<typeof createSourceOpener>;
  readonly #loadLenses: () => Promise<LensRegistry>;
  readonly #states = new WeakMap<ActiveEnsembleConnection, { pacer: ReportPacer; costs: Map<string, ReportCost> }>();

  constructor(
    deps: LensHandlerDeps,
    openSource: ReturnType<typeof createSourceOpener>,
    loadLenses: () => Promise<LensRegistry>,
  ) {
    this.#deps = deps;
    this.#openSource = openSource;
    this.#loadLenses = loadLenses;
  }

  async read(params: ReadParams, call: RendererCallContext): Promise<LensReadOutcome> {
    const { connectionId, lens, root, all, subscription, isPaced = false } = params;
    const connection = this.#deps.connections.find(connectionId);
    if (connection === undefined) {
      const { report } = await this.#run(params, { budget: LENS_READ_BUDGETS[all ? 'all' : 'first'] }, call.signal);
      return { report, withheld: null };
    }

    const { readPolicy } = connection.client;
    const { pacer, cost } = this.#getState(connection, lens + root);

    const checkPause = () => {
      const pause = readPolicy.backoff.pause ?? readPolicy.backoff.wait;
      return cost.wasPaused && pause !== null ? withhold(cost, PAUSED_RETRY_MS, pause.loss.server) : null;
    };

    const run = async (plan: ReadPlan): Promise<LensReadOutcome> => {
      const { report, reader } = await this.#run(params, plan, call.signal);
      const {
        price: { bytes, neededBytes, isExceeded },
        refusal,
      } = reader;
      // A subscription keeps what it has read, and continues when the budget allows.
      if (subscription !== undefined && refusal?.rule === 'budget') throw refusal;
      if (!isExceeded || cost.isLowerBound || bytes > cost.bytes)
        Object.assign(cost, { bytes, isLowerBound: isExceeded });
      cost.wasPaused = refusal?.rule === 'lostServer';
      if (isExceeded && subscription !== undefined) return { withheld: checkPause() ?? withhold(cost, MIN_RETRY_MS) };
      const withheld =
        checkPause() ?? (isExceeded || neededBytes > MAX_AUTOMATIC_REPORT_BYTES ? withhold(cost, null) : null);
      const isLarge = neededBytes > MAX_AUTOMATIC_RESULT_BYTES;
      return isExceeded && report?.product.certain !== true ? { withheld } : { report, withheld, isLarge };
    };

    if (all) return run({ budget: LENS_READ_BUDGETS.all, account: createReadAccount('job') });
    if (checkPause() !== null) return { withheld: checkPause() };

    if (subscription !== undefined) {
      // Only Refresh makes a call that is not automatic.
      const hasConsent = subscription.isAutomatic !== true && readPolicy.backoff.pause === null;
      const policy = { ...REPORT_SUBSCRIPTION, ...(hasConsent && { requestedPurpose: 'job' as const }) };
      const budget = limitToPrice(MAX_AUTOMATIC_RESULT_BYTES);
      return this.#deps.sources.readSubscribed(params, call, policy, (source) => run({ budget, source }));
    }

    const maxPrice = isPaced ? MAX_AUTOMATIC_REPORT_BYTES : MAX_REFRESH_BYTES;
    if (cost.bytes > maxPrice && !cost.isLowerBound) return { withheld: withhold(cost, null) };
    const waitMs = isPaced ? readPolicy.getWaitMs(cost.account) : 0;
    if (waitMs > 0) return { withheld: withhold(cost, Math.max(MIN_RETRY_MS, waitMs)) };
    return run({ budget: limitToPrice(maxPrice), account: cost.account, pacer });
  }

  async readSample(params: CommandParams<'lenses.readSample'>, signal: CancelSignal): Promise<LensReport | null> {
    const { pacer, cost } = this.#getState(this.#deps.connections.get(params.connectionId), params.lens + params.root);
    const plan = { budget: LENS_READ_BUDGETS.sample, account: cost.account, pacer };
    const { report } = await pacer.prioritizeSample(() =>
      this.#run({ ...params, all: false, isPaced: true }, plan, signal),
    );
    return report?.product.certain === true ? report : null;
  }

  #getState(connection: ActiveEnsembleConnection, key: string) {
    const state = this.#states.get(connection) ?? {
      pacer: new ReportPacer(connection.client.readPolicy, this.#deps.ports.clock),
      costs: new Map<string, ReportCost>(),
    };
    this.#states.set(connection, state);
    const cost = state.costs.get(key) ?? {
      account: createReadAccount('report'),
      bytes: 0,
      isLowerBound: true,
      wasPaused: false,
    };
    state.costs.set(key, cost);
    return { pacer: state.pacer, cost };
  }

  async #run(params: ReadParams, { budget, source, account, pacer }: ReadPlan, signal: CancelSignal) {
    const { ports, emit, sources } = this.#deps;
    const { connectionId, lens: id, root, subscription } = params;
    const lens = (await this.#loadLenses()).lenses.find((each) => each.id === id);
    const status = { connectionId, lens: id, root, product: null as DetectedProduct | null, isSlowed: false };
    const progress = createThrottle(ports.clock, PROGRESS_INTERVAL_MS, () => {
      if (subscription !== undefined || budget.isSample) return;
      emit('lenses.progress', {
        ...status,
        requests: reader.requests,
        bytes: params.all && account ? account.bytes : reader.bytes,
      });
    });
    const pending = createCancelSource(signal);
    const paced =
      account &&
      pacer?.pace({
        account,
        isRefresh: params.isPaced !== true,
        isSample: budget.isSample === true,
        signal: pending.signal,
        openNodes: (payer) => createNodeSourceReadOperations(sources.getBulk(connectionId, payer), pending.signal),
        isTooLarge: () => reader.price.bytes > reader.price.maxBytes,
        onWait() {
          status.isSlowed = true;
          progress.request();
        },
      });
    const opened = await this.#openSource(params, pending.signal, source ?? sources.getBulk(connectionId, account));
    const reader: LensReader = new LensReader({ ...opened, ...(paced && toLensReadOperations(paced)) }, budget);
    reader.onReply = () => progress.request();
    try {
      const report = lens
        ? await readLensReport(reader, lens, root, { onDetected: (found) => (status.product = found) })
        : null;
      // An unreadable product must not appear to be gone.
      const [deniedPath] = reader.denied;
      if (report === null && deniedPath !== undefined) throw new KeeperError(ErrorCode.NoAuth, deniedPath);
      return { report, reader };
    } catch (error) {
      // After a lost connection, the reads that are still queued would go to the next server.
      pending.cancel();
      throw error;
    } finally {
      pending.release();
      progress.stop();
    }
  }
}
