<script setup lang="ts">
/** Shows the retained part of a change's old and new value side by side, and highlights the lines that differ. */
import { computed } from 'vue';
import { hexLines } from '../../editor/value/hex-text.ts';
import { sidesOf } from '../../editor/value/layered-value.ts';
import { readText } from '../../editor/value/text-form.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import type { FeedEntry } from '../../stores/feed.ts';
import SecretsNote from '../value/SecretsNote.vue';
import { useSecrets } from '../value/use-secrets.ts';
import { changedLines } from '../../../../core/model/line-diff.ts';

const { entry } = defineProps<{ entry: FeedEntry }>();
const { t } = useText();
const { bytes } = useFormat();

/** The backend retains at most this many bytes of each value. */
const KEPT_BYTES_MAX = 4096;

const inside = computed(() => sidesOf([entry.before ?? null, entry.after ?? null]));
const texts = computed(() =>
  inside.value.map(({ data }) =>
    data === null ? '' : (readText(data)?.text.slice(0, KEPT_BYTES_MAX) ?? hexLines(data, KEPT_BYTES_MAX)),
  ),
);
const secrets = useSecrets(
  () => entry.path ?? '',
  () => texts.value,
);

const linesOf = (text = ''): readonly string[] | null => (text === '' ? null : secrets.mask(text).split(/\r\n?|\n/));

const sides = computed(() => {
  const before = linesOf(texts.value[0]);
  const after = linesOf(texts.value[1]);
  const changed = changedLines(before ?? [], after ?? []);
  return [
    { name: 'before' as const, value: entry.before, ...inside.value[0], lines: before, changed: changed.before },
    { name: 'after' as const, value: entry.after, ...inside.value[1], lines: after, changed: changed.after },
  ];
});
</script>

<template>
  <div class="values">
    <SecretsNote class="secrets" :secrets="secrets" />
    <section v-for="side in sides" :key="side.name" :class="side.name">
      <h4>
        {{ t(`panels.feedPanel.${side.name}`) }}
        <span v-if="side.chain">{{ side.chain }}</span>
        <span v-if="Math.max(side.value?.length ?? 0, side.data?.length ?? 0) >= KEPT_BYTES_MAX">{{
          t('panels.feedPanel.cut', { size: bytes(KEPT_BYTES_MAX) })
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
