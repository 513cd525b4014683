/**
 * Starts the connection test automatically after a pause in typing, if that is safe. Servers that the user did not
 * type, such as those from an external link, are contacted only on request.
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
  /** The text that tells the user when the test will start. */
  readonly idle: ComputedRef<string>;
  /** The steps that the test will run. */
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
