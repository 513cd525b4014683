/** The state of a "Changes since" tab: the time, the evidence for it, and whether the user has accepted its cost. */

import { computed, ref, shallowReactive, watch } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { SkippedEvidence } from '#app/history/contract/evidence.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { parseTimeInput } from '#core/filter/parse-time.ts';
import { planChanges, type ChangesPlan } from '../stores/changes.ts';

/** Each is a time as a user would type it. */
export const TIME_PRESETS = ['10min', '1h', 'yesterday', '7d'] as const;

const MAX_UNASKED_NODES = 10_000;
const MAX_UNASKED_BYTES = 20_000_000;
const MAX_UNASKED_TRANSACTIONS = 200_000;

export function findTimeProblem(text: string): 'invalid' | 'future' | null {
  const atMs = resolveTime(text);
  if (atMs === null) return 'invalid';
  return atMs > Date.now() ? 'future' : null;
}

const resolveTime = (text: string): number | null =>
  parseTimeInput(text, Date.now(), (at) => -new Date(at).getTimezoneOffset());

function listCosts({ evidence, nodes }: ChangesPlan, isProduction: boolean): string[] {
  const isLargeScan = isProduction || (nodes ?? Infinity) > MAX_UNASKED_NODES;
  const isLargeLoad =
    evidence !== null && (evidence.bytes > MAX_UNASKED_BYTES || evidence.transactions > MAX_UNASKED_TRANSACTIONS);

  const scans = evidence === null ? ['stats'] : ['stats', 'values'];
  return [...(isLargeScan ? scans : []), ...(isLargeLoad ? [evidence.file] : [])];
}

export function useChangesPlan(connectionId: string, path: string) {
  const connections = useConnectionsStore();
  const { result: plan, failure, busy, load, clear } = useRequest<ChangesPlan>();
  /** A typed time, which each refresh resolves again, or the exact time of a point. */
  const since = ref<string | number>('1h');
  /** A cost is accepted once for each tab, so that trying another time asks no further question. */
  const acceptedCosts = shallowReactive(new Set<string>());

  const isProduction = computed(() => connections.byId.get(connectionId)?.environment === 'production');
  const costs = computed(() => (plan.value === null ? [] : listCosts(plan.value, isProduction.value)));
  const needsConsent = computed(() => costs.value.some((cost) => !acceptedCosts.has(cost)));
  const accept = (): void => costs.value.forEach((cost) => acceptedCosts.add(cost));

  function refresh(): void {
    const sinceMs = typeof since.value === 'number' ? since.value : resolveTime(since.value);
    clear();
    if (sinceMs !== null) void load((signal) => planChanges({ connectionId, path, sinceMs }, signal));
  }

  /** Falls back to the live stats, if the evidence has turned out to be unusable. */
  function skipEvidence(kind: SkippedEvidence['kind'], detail = ''): void {
    if (!plan.value?.evidence) return;
    const { evidence, skipped } = plan.value;
    plan.value = { ...plan.value, evidence: null, skipped: [...skipped, { kind, origin: evidence.origin, detail }] };
  }

  watch(since, refresh, { immediate: true });
  return { since, plan, failure, busy, needsConsent, accept, refresh, skipEvidence };
}
