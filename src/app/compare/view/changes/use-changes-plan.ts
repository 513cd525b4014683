/** The state of a subtree's changes: the time, the evidence for it, and whether the user has accepted its cost. */

import { computed, shallowReactive, shallowRef } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { SkippedEvidence } from '#app/history/contract/evidence.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { parseTimeInput } from '#core/filter/parse-time.ts';
import { planChanges, type ChangesPlan } from '../stores/changes.ts';
import { listCosts } from './changes-cost.ts';
import { subtreeMeasurers } from './open-changes.ts';

/** Each is a time as a user would type it. */
export const TIME_PRESETS = ['10min', '1h', 'yesterday', '7d'] as const;

const MAX_TRIED_SOURCES = 3;

export interface ChosenTime {
  /** A typed time, which each refresh resolves again, or an exact one. */
  readonly time: string | number;
  /** Set if the user has clicked a point of the time strip. */
  readonly pointId?: string;
}

/** The sources that have turned out to be unusable, and why. */
type Unusable = readonly { readonly pointId: string; readonly note: SkippedEvidence }[];

interface CostedPlan extends ChangesPlan {
  readonly costs: readonly string[];
  /** The size of the live values, if it was measured. */
  readonly valueBytes: number | null;
  readonly unusable: Unusable;
}

export function findTimeProblem(text: string): 'invalid' | 'future' | null {
  const atMs = resolveTime(text);
  if (atMs === null) return 'invalid';
  return atMs > Date.now() ? 'future' : null;
}

const resolveTime = (text: string): number | null =>
  parseTimeInput(text, Date.now(), (at) => -new Date(at).getTimezoneOffset());

export type ChangesPlanState = ReturnType<typeof useChangesPlan>;

/** Nothing is read until a time is chosen. */
export function useChangesPlan(connectionId: string, path: string) {
  const connections = useConnectionsStore();
  const { result: plan, failure, busy, load, clear } = useRequest<CostedPlan>();
  const since = shallowRef<ChosenTime | null>(null);
  /** A cost is accepted once for each tab, so that trying another time asks no further question. */
  const acceptedCosts = shallowReactive(new Set<string>());

  const needsConsent = computed(() => plan.value?.costs.some((cost) => !acceptedCosts.has(cost)) === true);
  const accept = (): void => plan.value?.costs.forEach((cost) => acceptedCosts.add(cost));

  /** If the size cannot be measured, the user is asked, and the comparison reports any failure. */
  async function measureValues(signal: AbortSignal): Promise<number | null> {
    const measure = acceptedCosts.has('values') ? undefined : subtreeMeasurers.items[0];
    return (await measure?.(connectionId, path, signal).catch(() => null)) ?? null;
  }

  function loadPlan(sinceMs: number, unusable: Unusable): void {
    const isProduction = connections.byId.get(connectionId)?.environment === 'production';
    const choice = { pointId: since.value?.pointId, without: unusable.map(({ pointId }) => pointId) };
    void load(async (signal) => {
      const planned = await planChanges({ connectionId, path, sinceMs, ...choice }, signal);
      let valueBytes: number | null = null;
      const costs = await listCosts(planned, isProduction, async () => (valueBytes = await measureValues(signal)));
      return {
        ...planned,
        skipped: [...planned.skipped, ...unusable.map(({ note }) => note)],
        costs,
        valueBytes,
        unusable,
      };
    });
  }

  /** A comparison stays on screen meanwhile, and keeps its ticks if its base is chosen again. */
  function refresh(): void {
    const time = since.value?.time ?? null;
    const sinceMs = typeof time === 'string' ? resolveTime(time) : time;
    if (!plan.value?.evidence) clear();
    if (sinceMs !== null) loadPlan(sinceMs, []);
  }

  /** Null returns to the state before the first choice. */
  function choose(time: ChosenTime | null): void {
    if (time?.time !== since.value?.time || time?.pointId !== since.value?.pointId) clear();
    since.value = time;
    refresh();
  }

  /** Lets the next source answer, or else the live stats. */
  function skipEvidence(kind: SkippedEvidence['kind']): void {
    if (!plan.value?.evidence) return;
    const tried = plan.value;
    const { evidence, sinceMs, unusable } = plan.value;
    const note = { kind, origin: evidence.origin };
    clear();

    // A znode that did not exist then is missing from each of 200 older snapshots too.
    if (kind === 'absent' || unusable.length + 1 === MAX_TRIED_SOURCES)
      plan.value = { ...tried, evidence: null, skipped: [...tried.skipped, note] };
    else loadPlan(sinceMs, [...unusable, { pointId: evidence.pointId, note }]);
  }

  return { since, plan, failure, busy, needsConsent, accept, choose, refresh, skipEvidence };
}
