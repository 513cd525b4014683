/** Prepares and masks the comparison of two values, which `DiffLines` or `MonacoDiff` then draws. */

import { computed } from 'vue';
import { findMaskedSpans } from '#core/values/masks.ts';
import { joinText } from '../../shared/view/i18n/join-text.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { listSecrets, sliceMasked, type MaskableText } from '#core/values/maskable-text.ts';
import { findHiddenSpans } from './hidden-secrets.ts';
import { useSecretMasking } from './use-secret-masking.ts';
import { computeValueDifference, mapPair, type DiffInput, type DiffNote, type Pair } from './value-difference.ts';

export type ValueDiffModel = ReturnType<typeof useValueDiff>;

/** A moved line does not count as a change, but two secrets that swap places do. */
function hasChangedSecret(sides: Pair<MaskableText>): boolean {
  const [a, b] = mapPair(sides, listSecrets);
  if (sides.some(({ text }) => text === '') || a.join() === b.join()) return false;
  return a.sort().join() !== b.sort().join() || sliceMasked(sides[0]) === sliceMasked(sides[1]);
}

/** @param isSecret Returns the result of `isSecretZnode`. */
export function useValueDiff(path: () => string, input: () => DiffInput, isSecret: () => boolean) {
  const { t } = useText();
  // A comparison is slow for large values, so it is repeated only for other ones.
  const stableInput = computed<DiffInput>((previous) => {
    const next = input();
    const hasSameOptions = previous?.layers?.join() === next.layers?.join() && previous?.isEditable === next.isEditable;
    return hasSameOptions && previous?.values.every((data, at) => data === next.values[at]) ? previous : next;
  });
  const difference = computed(() => computeValueDifference(stableInput.value));
  // A hex dump cannot hide only a part of a value.
  const dumpsSecret = computed(
    () =>
      difference.value.mode === 'hex' &&
      difference.value.sides.some(
        ({ data }) => data && findMaskedSpans(new TextDecoder().decode(data), path()).length > 0,
      ),
  );
  const isWholeValue = computed(() => isSecret() || dumpsSecret.value);
  const secrets = useSecretMasking(
    path,
    () => difference.value.texts,
    () => isWholeValue.value,
  );
  const maskable = computed(() =>
    mapPair(difference.value.texts, (text) => ({ text, secrets: findHiddenSpans(text, secrets.forEditor.value) })),
  );

  function describe(note: DiffNote): string {
    if (note.key !== 'lineEnding') return t(`value.diff.${note.key}`, note);
    const [from, to] = mapPair([note.from, note.to], (ending) => t(`node.data.lineEndings.${ending}`));
    return t('value.diff.lineEnding', { from, to });
  }

  return {
    difference,
    maskable,
    secrets,
    hasChangedSecret: computed(() => hasChangedSecret(maskable.value)),
    remark: computed(() => joinText(...difference.value.notes.map(describe))),
  };
}
