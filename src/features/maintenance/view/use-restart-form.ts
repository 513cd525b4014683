/** The form for the settings of a rolling restart. */

import { computed, reactive, watch } from 'vue';
import { DEFAULT_SETTLE_MS, DEFAULT_STEP_TIMEOUT_MS, type RestartSettings } from '../contract/restart-run.ts';

export const TIMEOUT_MINUTES = { min: 0.1, max: 1_440 };
export const SETTLE_SECONDS = { min: 0, max: 3_600 };

export interface RestartForm {
  method: RestartSettings['method'];
  command: string;
  timeoutMinutes: string;
  settleSeconds: string;
  confirmLeader: boolean;
  skipOfflineObservers: boolean;
}

export const isInRange = (text: string, { min, max }: typeof TIMEOUT_MINUTES): boolean =>
  text.trim() !== '' && Number(text) >= min && Number(text) <= max;

/**
 * @param stored The settings of the current run. The form takes them over whenever they change.
 * @returns The form, and its settings or null while a field is invalid.
 */
export function useRestartForm(stored: () => RestartSettings | undefined, isLocal: () => boolean) {
  const form = reactive<RestartForm>({
    method: 'command',
    command: '',
    timeoutMinutes: String(DEFAULT_STEP_TIMEOUT_MS / 60_000),
    settleSeconds: String(DEFAULT_SETTLE_MS / 1_000),
    confirmLeader: true,
    skipOfflineObservers: false,
  });
  watch(
    [() => JSON.stringify(stored()), isLocal],
    () => {
      const settings = stored();
      if (settings === undefined) {
        if (isLocal() || form.method === 'local') form.method = isLocal() ? 'local' : 'command';
        return;
      }
      const { method, command, confirmLeader, stepTimeoutMs, settleMs, skipOfflineObservers = false } = settings;
      Object.assign(form, { method, command, confirmLeader, skipOfflineObservers });
      Object.assign(form, { timeoutMinutes: String(stepTimeoutMs / 60_000), settleSeconds: String(settleMs / 1_000) });
    },
    { immediate: true },
  );
  const settings = computed((): RestartSettings | null => {
    const { method, command, timeoutMinutes, settleSeconds, confirmLeader } = form;
    if (!isInRange(timeoutMinutes, TIMEOUT_MINUTES) || !isInRange(settleSeconds, SETTLE_SECONDS)) return null;
    if (method === 'command' && command.trim() === '') return null;
    return {
      method,
      command: method === 'command' ? command.trim() : '',
      stepTimeoutMs: Math.round(Number(timeoutMinutes) * 60_000),
      settleMs: Math.round(Number(settleSeconds) * 1_000),
      confirmLeader,
      ...(form.skipOfflineObservers && { skipOfflineObservers: true }),
    };
  });
  return { form, settings };
}
