/**
 * Starts the connection test automatically when the user pauses typing, if the settings are safe to test. Server
 * addresses that the user did not type, such as those from an external link, are tested only when the user requests the
 * test.
 */

import { useTimeoutFn } from '@vueuse/core';
import { computed, watch, type ComputedRef } from 'vue';
import type { ConnectionTestStep, ProfileDraft } from '../contract/connections.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { formToProfileDraft, validateProfileForm, type ProfileForm } from './profile-form.ts';
import {
  isConnectionSafeToAutoTest,
  isConnectStringComplete,
  serializeSettingsThatAffectTest,
} from './auto-test-rules.ts';
import type { useConnectionTest } from './use-connection-test.ts';

const DEBOUNCE_MS = 1_000;
const FIRST_STEP_BY_ROUTE = { direct: 'name', ssh: 'tunnel', proxy: 'proxy', kubernetes: 'kubernetes' } as const;

export interface AutoConnectionTest {
  /** The text that tells the user when the test will start. */
  readonly idle: ComputedRef<string>;
  /** The steps that the test will run. */
  readonly planned: ComputedRef<readonly ConnectionTestStep['step'][]>;
}

/** @param isAddressRefused Whether the dialog refuses the connection string, although it is well-formed. */
export function useAutoConnectionTest(
  form: ProfileForm,
  test: ReturnType<typeof useConnectionTest>,
  isAddressRefused: () => boolean,
): AutoConnectionTest {
  const { t } = useText();
  const initialConnectString = form.connectString;
  const validDraft = computed(() =>
    validateProfileForm(form).size === 0 && !isAddressRefused() ? formToProfileDraft(form) : null,
  );
  const timer = useTimeoutFn((draft: ProfileDraft) => test.ran.value || test.run(draft), DEBOUNCE_MS, {
    immediate: false,
  });

  watch(
    () => (validDraft.value === null ? '' : serializeSettingsThatAffectTest(validDraft.value)),
    () => {
      timer.stop();
      const draft = validDraft.value;
      test.clearIfOutdated(draft);
      if (
        draft === null ||
        form.connectString === initialConnectString ||
        !isConnectionSafeToAutoTest(draft) ||
        !isConnectStringComplete(draft.connectString)
      )
        return;
      timer.start(draft);
    },
  );

  return {
    idle: computed(() => {
      if (!isConnectionSafeToAutoTest(formToProfileDraft(form))) return t('connection.testNeedsClick');
      const isPrefilled = initialConnectString !== '' && form.connectString === initialConnectString;
      return t(isPrefilled ? 'connection.testManual' : 'connection.testIdle');
    }),
    planned: computed(() => {
      const { route, encryption } = form.access;
      return [
        FIRST_STEP_BY_ROUTE[route],
        'socket',
        ...(encryption === 'tls' ? ['tls' as const] : []),
        'session',
        'auth',
        'root',
      ];
    }),
  };
}
