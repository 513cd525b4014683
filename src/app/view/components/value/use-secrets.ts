/** Whether what is shown of a node has secrets that nobody has asked for. */

import { computed, onDeactivated, ref, watch, type ComputedRef, type Ref } from 'vue';
import { HIDDEN, isSecret, secretSpans, withoutSecrets } from '../../../../core/values/secrets.ts';
import { useAppStore } from '../../stores/app.ts';

export interface Secrets {
  readonly revealed: Ref<boolean>;
  /** There is something to hide, and hiding is on. */
  readonly present: ComputedRef<boolean>;
  readonly hidden: ComputedRef<boolean>;
  /** A text as it may be shown now. */
  readonly mask: (text: string) => string;
}

/** @param texts null for bytes @param isWholly whether all of the value is a secret */
export function useSecrets(
  path: () => string,
  texts: () => readonly (string | null)[],
  isWholly = () => isSecret(path()),
): Secrets {
  const app = useAppStore();
  const revealed = ref<boolean>(false);
  const present = computed(
    () =>
      app.settings.hideSecrets &&
      texts().some((text) => text !== '' && (isWholly() || secretSpans(text ?? '').length > 0)),
  );
  const hidden = computed(() => !revealed.value && present.value);
  function hide(): void {
    revealed.value = false;
  }
  watch(path, hide);
  onDeactivated(hide);
  return {
    revealed,
    present,
    hidden,
    mask: (text) => (!hidden.value ? text : isWholly() ? HIDDEN : withoutSecrets(text)),
  };
}
