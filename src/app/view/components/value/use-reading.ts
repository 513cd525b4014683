/** Decides what replaces the editor: a binary format decoded to JSON, a table, or text with its secrets masked. */

import { computed, shallowRef, watch, type ComputedRef, type Ref } from 'vue';
import { readValue, type Reading } from '../../../../core/values/readers.ts';
import { isSecret } from '../../../../core/values/secrets.ts';
import { settleEdits } from '../../base/pending-edits.ts';
import { hasJsonTable } from '../../editor/value/json-tables.ts';
import { isDirty, type NodeDoc } from '../../stores/node.ts';
import type { Look } from '../../stores/value-views.ts';
import { secretDetectors } from '../node/extensions.ts';
import { layoutOf } from '../node/use-look.ts';
import type { ValueView } from '../node/use-value-view.ts';
import type { Layers } from './use-layers.ts';
import { useSecrets, type Secrets } from './use-secrets.ts';
import type { Choosing } from './use-view-choice.ts';

export interface ValueReading {
  readonly reading: Readonly<Ref<Reading | null>>;
  readonly secrets: Secrets;
  /** The layouts that are available for this value. */
  readonly looks: ComputedRef<readonly Look[]>;
  readonly look: Ref<Look>;
  /** The read-only text that replaces the editor, or null if the editor is shown. */
  readonly fixedText: ComputedRef<string | null>;
}

/**
 * The result depends on the value as it was last detected, so that the editor is never replaced while the user types.
 */
export function useReading(
  doc: () => NodeDoc,
  view: ValueView,
  layers: Layers,
  { choice, choose }: Choosing,
): ValueReading {
  const reading = shallowRef<Reading | null>(null);
  watch(
    [view.detected, () => choice.value.reader],
    ([{ kind }, reader]) => {
      const { bytes, stopped } = layers.opened.value;
      const read = (): Reading | null =>
        (reader && readValue(bytes, reader)) ?? (kind === 'binary' && stopped === null ? readValue(bytes) : null);
      reading.value = view.mode.value === 'auto' && bytes.length > 0 ? read() : null;
    },
    { immediate: true },
  );

  const detectedText = computed(
    () =>
      reading.value?.text ?? (view.detected.value.kind === 'binary' ? null : (view.detected.value.form?.text ?? '')),
  );
  const isWhollySecret = (): boolean =>
    isSecret(doc().path) || secretDetectors.items.some((detect) => detect(doc().connectionId, doc().path));
  const secrets = useSecrets(
    () => doc().path,
    () => [detectedText.value],
    isWhollySecret,
  );
  watch(
    () => isDirty(doc()),
    (dirty) => {
      secrets.revealed.value ||= dirty;
    },
    { immediate: true },
  );

  const hasTable = computed(
    () => (reading.value !== null || view.shown.value.mode === 'json') && hasJsonTable(detectedText.value ?? ''),
  );
  const looks = computed<readonly Look[]>(() => {
    if (secrets.hidden.value && isWhollySecret()) return [];
    const ofText: Look[] =
      reading.value !== null ? ['formatted'] : layoutOf(view.shown.value.mode) === null ? [] : ['stored', 'formatted'];
    return hasTable.value ? [...ofText, 'table'] : ofText;
  });
  const look = computed<Look>({
    get: () =>
      choice.value.look === 'table' && looks.value.includes('table')
        ? 'table'
        : reading.value === null
          ? view.look.value
          : 'formatted',
    set(next) {
      settleEdits();
      choose({ look: next });
      if (next !== 'table') view.look.value = next;
    },
  });
  const fixedText = computed(() =>
    reading.value === null && !secrets.hidden.value
      ? null
      : secrets.mask(reading.value?.text ?? view.formatted.value ?? view.text.value),
  );
  return { reading, secrets, looks, look, fixedText };
}
