/** Masks the secrets in a displayed value until the user reveals them. */

import { computed, ref, watch, type ComputedRef, type Ref } from 'vue';
import { SECRET_MASK } from '#core/values/secrets.ts';
import { useIsOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { findHiddenSpans, maskHiddenSecrets, type HiddenSecrets } from './hidden-secrets.ts';

export interface SecretMasking {
  readonly revealed: Ref<boolean>;
  /** True if the value contains secrets and the setting that hides them is on. */
  readonly present: ComputedRef<boolean>;
  readonly hidden: ComputedRef<boolean>;
  /** The `hiddenSecrets` of an editor. It is also set without `present`, because the user may paste a secret. */
  readonly forEditor: ComputedRef<HiddenSecrets | null>;
  /** Returns the text with its secrets masked, or unchanged if they are revealed. */
  readonly mask: (text: string) => string;
}

/**
 * Tracks whether a znode's data contains secrets, and whether they are currently masked.
 *
 * @param texts Returns the displayed texts, with null for a binary value. If there are several, the secrets of the
 *   first are also hidden where another text has them under an ordinary name.
 * @param isWholeValueSecret Returns whether the entire value is a secret.
 * @param isShown The secrets are masked again when this becomes false.
 */
export function useSecretMasking(
  path: () => string,
  texts: () => readonly (string | null)[],
  isWholeValueSecret: () => boolean,
  isShown = useIsOnScreen(),
): SecretMasking {
  const app = useAppStore();
  const revealed = ref<boolean>(false);
  const present = computed(
    () =>
      app.settings.hideSecrets &&
      texts().some((text) =>
        text === null
          ? isWholeValueSecret()
          : findHiddenSpans(text, { isWholeValue: isWholeValueSecret(), path: path() }).length > 0,
      ),
  );
  const hidden = computed(() => !revealed.value && present.value);
  const forEditor = computed(() => {
    if (revealed.value || !app.settings.hideSecrets) return null;
    return { isWholeValue: isWholeValueSecret(), path: path(), stored: texts()[0] ?? undefined };
  });
  function hide(): void {
    revealed.value = false;
  }
  watch(path, hide);
  watch(isShown, (shown) => shown || hide());
  return {
    revealed,
    present,
    hidden,
    forEditor,
    mask: (text) =>
      !hidden.value ? text : isWholeValueSecret() ? SECRET_MASK : maskHiddenSecrets(text, forEditor.value),
  };
}
