<script setup lang="ts">
/**
 * Shows a znode's old and new data side by side for one feed event, and highlights the lines that differ. Only the
 * start of a long value is available.
 */
import { computed } from 'vue';
import { formatHexDump } from '../../editor/value/hex-text.ts';
import { buildValueDiffSides } from '../../editor/value/layered-value.ts';
import { decodeUtf8Text } from '../../editor/value/utf8-text.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import type { EventFeedEntry } from '../../stores/feed.ts';
import HiddenSecretsNotice from '../value/HiddenSecretsNotice.vue';
import { useSecretMasking } from '../value/use-secret-masking.ts';
import { findChangedLines } from '../../../../core/model/line-diff.ts';

const { entry } = defineProps<{ entry: EventFeedEntry }>();
const { t } = useText();
const { bytes } = useFormat();

/** The backend retains at most this many bytes of each value. */
const MAX_RETAINED_BYTES = 4096;

const decoded = computed(() => buildValueDiffSides([entry.before ?? null, entry.after ?? null]));
const texts = computed(() =>
  decoded.value.map(({ data }) =>
    data === null
      ? ''
      : (decodeUtf8Text(data)?.text.slice(0, MAX_RETAINED_BYTES) ?? formatHexDump(data, MAX_RETAINED_BYTES)),
  ),
);
const secrets = useSecretMasking(
  () => entry.path ?? '',
  () => texts.value,
);

const toMaskedLines = (text = ''): readonly string[] | null =>
  text === '' ? null : secrets.mask(text).split(/\r\n?|\n/);

const sides = computed(() => {
  const before = toMaskedLines(texts.value[0]);
  const after = toMaskedLines(texts.value[1]);
  const changed = findChangedLines(before ?? [], after ?? []);
  return [
    { name: 'before' as const, value: entry.before, ...decoded.value[0], lines: before, changed: changed.before },
    { name: 'after' as const, value: entry.after, ...decoded.value[1], lines: after, changed: changed.after },
  ];
});
</script>

<template>
  <div class="values">
    <HiddenSecretsNotice class="secrets" :secrets="secrets" />
    <section v-for="side in sides" :key="side.name" :class="side.name">
      <h4>
        {{ t(`panels.feedPanel.${side.name}`) }}
        <span v-if="side.chain">{{ side.chain }}</span>
        <span v-if="Math.max(side.value?.length ?? 0, side.data?.length ?? 0) >= MAX_RETAINED_BYTES">{{
          t('panels.feedPanel.cut', { size: bytes(MAX_RETAINED_BYTES) })
        }}</span>
      </h4>
      <p v-if="side.value === undefined" class="none">{{ t('common.unknown') }}</p>
      <p v-else-if="side.value === null" class="none">{{ t('panels.feedPanel.null') }}</p>
      <p v-else-if="side.lines === null" class="none">{{ t('panels.feedPanel.empty') }}</p>
      <pre
        v-else
        class="mono"
        tabindex="0"
      ><span v-for="(line, index) in side.lines" :key="index" :class="{ changed: side.changed.has(index) }">{{ line }}
</span></pre>
    </section>
  </div>
</template>

<style scoped>
.values {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: var(--s-2);
  height: 132px;
  padding: 2px var(--s-3) var(--s-2);
}

section {
  display: flex;
  flex-direction: column;
  min-width: 0;
  min-height: 0;
}

h4 {
  margin: 0;
  color: var(--text-faint);
  font-size: var(--text-xs);
  font-weight: var(--weight-medium);
}

pre,
.none {
  flex: 1;
  margin: 0;
  padding: var(--s-1) var(--s-2);
  overflow: auto;
  border: 1px solid var(--line);
  border-radius: var(--radius-s);
  background: var(--bg-field);
  line-height: 17px;
}

.none {
  color: var(--text-faint);
  font-style: italic;
}

pre span {
  display: block;
}

.before .changed {
  background: var(--danger-soft);
}

.after .changed {
  background: var(--success-soft);
}

.secrets {
  grid-column: 1 / -1;
}

.values:has(.secrets) {
  grid-template-rows: auto minmax(0, 1fr);
}
</style>
