/**
 * Begins the test of the connection dialog after a pause in typing, where that is harmless. Must hold: servers that nobody
 * typed here, as those of a link from elsewhere, are not reached before somebody asks for it.
 */

import { computed, onBeforeUnmount, watch, type ComputedRef } from 'vue';
import type { TestStep } from '../../../contract/connections.ts';
import { useText } from '../../i18n/use-text.ts';
import { draftOfForm, problemsOf, type DraftForm } from './draft-form.ts';
import { isHarmless, isTypedWhole, testedPart } from './harmless-test.ts';
import type { useConnectionTest } from './use-connection-test.ts';

const PAUSE_MS = 1_000;
const FIRST_STEPS = { direct: 'name', ssh: 'tunnel', kubernetes: 'kubernetes' } as const;

export interface TestByItself {
  /** Says when the test begins. */
  readonly idle: ComputedRef<string>;
  /** The layers that it will have. */
  readonly planned: ComputedRef<readonly TestStep['step'][]>;
}

export function useTestByItself(form: DraftForm, test: ReturnType<typeof useConnectionTest>): TestByItself {
  const { t } = useText();
  const begun = form.connectString;
  const ready = computed(() => (problemsOf(form).size === 0 ? draftOfForm(form) : null));
  let timer: ReturnType<typeof setTimeout> | undefined;

  watch(
    () => (ready.value === null ? '' : testedPart(ready.value)),
    () => {
      clearTimeout(timer);
      const draft = ready.value;
      test.forgetOther(draft);
      if (draft === null || form.connectString === begun || !isHarmless(draft) || !isTypedWhole(draft.connectString))
        return;
      timer = setTimeout(() => {
        if (!test.ran.value) void test.run(draft);
      }, PAUSE_MS);
    },
  );
  onBeforeUnmount(() => clearTimeout(timer));

  return {
    idle: computed(() => t(isHarmless(draftOfForm(form)) ? 'connection.testIdle' : 'connection.testAsked')),
    planned: computed(() => {
      const { way, encryption } = form.access;
      return [FIRST_STEPS[way], 'socket', ...(encryption === 'tls' ? ['tls' as const] : []), 'session', 'auth', 'root'];
    }),
  };
}
