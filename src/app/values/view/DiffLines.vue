<script setup lang="ts">
/** Draws a diff without an editor: side by side, with the changed words marked. Hidden text stays out of the DOM. */
import { computed, shallowRef, useTemplateRef } from 'vue';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useChangeSource } from './change-navigation.ts';
import DiffLineText from './DiffLineText.vue';
import { buildDiffRows, findChangeStarts } from './diff-rows.ts';
import type { ValueDiffModel } from './use-value-diff.ts';

const { diff, isUncounted } = defineProps<{
  diff: ValueDiffModel;
  /** Says for each side why it has no text. */
  emptyNotes?: readonly (string | null)[];
  /** Whether a review leaves these changes out of its count, because they are not the user's. */
  isUncounted?: boolean;
}>();
const { t } = useText();
const rows = computed(() => buildDiffRows(diff.maskable.value));
const isMarked = computed(() => rows.value[0] !== 'unmarked');
const root = useTemplateRef<HTMLElement>('root');
const starts = computed(() => {
  const [before, after] = diff.difference.value.texts;
  return (before === '') !== (after === '') ? [0] : findChangeStarts(rows.value);
});
const selectedRow = shallowRef<number>();
useChangeSource({
  getElement: () => root.value,
  count: () => (isUncounted ? 0 : starts.value.length),
  isPartial: () => !isUncounted && (rows.value.at(-1) === 'more' || !isMarked.value),
  select(index) {
    selectedRow.value = starts.value[index ?? -1];
    root.value?.children[selectedRow.value ?? -1]?.scrollIntoView({ block: 'center' });
  },
});
</script>

<template>
  <div ref="root" class="lines" tabindex="0" role="group" :aria-label="t('value.diff.label')">
    <template v-for="(row, index) in rows.length > 0 ? rows : [[null, null]]" :key="index">
      <p v-if="typeof row === 'string'" class="skipped">{{ row === 'skipped' ? '⋯' : t(`value.diff.${row}`) }}</p>
      <div v-else class="pair" :aria-current="index === selectedRow || undefined">
        <template v-for="(line, at) in row" :key="at">
          <div
            v-if="line"
            class="line mono"
            :class="[at === 0 ? 'before' : 'after', { changed: line.changed && isMarked }]"
          >
            <span class="number">{{ line.number }}</span>
            <span class="sign">{{ line.changed && isMarked ? '−+'[at] : '' }}</span>
            <span class="text selectable">
              <component
                :is="!changed ? 'span' : at === 0 ? 'del' : 'ins'"
                v-for="({ text, changed }, part) in line.parts"
                :key="part"
                ><DiffLineText v-if="part === line.parts.length - 1" :text="escapeControlCharacters(text)" /><template
                  v-else
                  >{{ escapeControlCharacters(text) }}</template
                ></component
              >
            </span>
          </div>
          <p v-else class="note">{{ index === 0 ? emptyNotes?.[at] : '' }}</p>
        </template>
      </div>
    </template>
  </div>
</template>

<style scoped>
.pair {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
}

.pair[aria-current] {
  outline: 1px solid var(--accent);
  outline-offset: -1px;
}

.pair > :first-child {
  border-inline-end: 1px solid var(--line);
}

.lines {
  max-height: var(--diff-max-height, 220px);
  overflow: auto;
  background: var(--bg-sheet);
  font-size: var(--text-sm);
  line-height: 20px;
  outline-offset: -2px;
}

.line {
  display: flex;
  font-size: inherit;
  line-height: inherit;
}

.number {
  flex: none;
  min-width: 32px;
  color: var(--text-muted);
  text-align: end;
}

.sign {
  flex: none;
  width: 20px;
  text-align: center;
}

.text {
  min-width: 0;
  overflow-wrap: anywhere;
  white-space: break-spaces;
  tab-size: 2;
}

.before.changed {
  background: var(--danger-soft);
}

.after.changed {
  background: var(--success-soft);
}

.note,
.skipped {
  padding: 0 var(--s-3);
  color: var(--text-muted);
}

.skipped {
  background: var(--bg-sunken);
}

del,
ins {
  background: color-mix(in srgb, var(--success) 28%, transparent);
  text-decoration: none;
}

del {
  background: color-mix(in srgb, var(--danger) 28%, transparent);
}
</style>
