/** Loads the plan of a membership change, follows it while the user does the steps, and sends the `reconfig`. */

import { onScopeDispose, ref, shallowRef, watch } from 'vue';
import { getWriteUnlock } from '#app/connections/view/stores/connections.ts';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { isWindowVisible } from '#app/shared/view/base/window-visibility.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getBackend, toUiFailure } from '#app/shared/view/stores/backend.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import type { MemberChangePlan, MemberStep } from '../../contract/members.ts';
import type { MemberChangeRequest } from '../../core/members/plan.ts';

const POLL_MS = 2_000;

/** During an election there is no preview. The previous one is kept, so that the dialog does not collapse. */
const mergePlans = (previous: MemberChangePlan | null, latest: MemberChangePlan): MemberChangePlan =>
  latest.preview === null && latest.next.kind === 'wait' ? { ...(previous ?? latest), next: latest.next } : latest;

/** Sends the `reconfig`. Closing the dialog must not stop it halfway, so a toast then reports the result. */
async function reconfigure(
  params: CommandParams<'maintenance.reconfigure'>,
  closing: AbortSignal,
): Promise<MemberStep> {
  const { t, translateBackend } = useText();
  const toasts = useToastsStore();
  try {
    const step = await getBackend().call('maintenance.reconfigure', params);
    const text = t('maintenanceMembers.sentence', { text: translateBackend(step.message) });
    if (closing.aborted) toasts.showSticky(text, undefined, params.connectionId);
    return step;
  } catch (error) {
    if (closing.aborted) toasts.showError(t('maintenanceMembers.applyFailed'), error, params.connectionId);
    throw error;
  }
}

/** @param request The change in the form, or null while the form is incomplete. */
export function useMemberPlan(connectionId: string, request: () => MemberChangeRequest | null) {
  const plan = shallowRef<MemberChangePlan | null>(null);
  const failure = shallowRef<{ readonly of: 'preview' | 'apply'; readonly error: Failure } | null>(null);
  const busy = ref<'preview' | 'apply' | null>(null);
  /** Why the last `reconfig` did not complete the change. */
  const rejection = shallowRef<MemberStep | null>(null);
  let abort = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;

  function stop(): AbortSignal {
    abort.abort();
    clearTimeout(timer);
    busy.value = null;
    abort = new AbortController();
    return abort.signal;
  }

  async function load(signal: AbortSignal): Promise<void> {
    const current = request();
    if (current === null) return;
    const result = await getBackend().call('maintenance.planMemberChange', { connectionId, ...current }, { signal });
    if (signal.aborted) return;
    plan.value = mergePlans(plan.value, describeFirstResult(plan.value, result));
    if (result.next.kind === 'wait' || 'host' in result.next) schedulePoll(signal);
  }

  function schedulePoll(signal: AbortSignal): void {
    timer = setTimeout(() => {
      if (isWindowVisible.value) load(signal).catch((error: unknown) => fail('preview', error, signal));
      else schedulePoll(signal);
    }, POLL_MS);
  }

  function fail(of: 'preview' | 'apply', error: unknown, signal: AbortSignal): void {
    if (signal.aborted) return;
    // An outdated step must not stay on the screen, because the user may act on it.
    plan.value = null;
    failure.value = { of, error: toUiFailure(error) };
  }

  async function run(action: 'preview' | 'apply', work: (signal: AbortSignal) => Promise<void>): Promise<void> {
    const signal = stop();
    busy.value = action;
    failure.value = rejection.value = null;
    await work(signal).catch((error: unknown) => fail(action, error, signal));
    if (!signal.aborted) busy.value = null;
  }

  const apply = (): Promise<void> =>
    run('apply', async (signal) => {
      const change = request()?.change;
      const configuration = plan.value?.preview?.configuration;
      if (change === undefined || configuration === undefined) return;
      await getWriteUnlock(connectionId)?.run();
      if (signal.aborted) return;
      const step = await reconfigure({ connectionId, change, configuration }, signal);
      if (signal.aborted) return;
      await load(signal);
      if (!signal.aborted && step.kind !== 'done' && plan.value?.next.kind !== 'done') rejection.value = step;
    });

  watch(request, () => {
    stop();
    plan.value = failure.value = rejection.value = null;
  });
  onScopeDispose(stop);
  return { plan, failure, busy, rejection, preview: () => run('preview', load), apply };
}

/** If the change is done although no earlier plan had anything to do, says that nothing was changed. */
function describeFirstResult(earlier: MemberChangePlan | null, result: MemberChangePlan): MemberChangePlan {
  const message = earlier === null || earlier.preview === null ? result.noChange : undefined;
  return message === undefined ? result : { ...result, next: { kind: 'done', message } };
}
