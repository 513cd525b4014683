<script setup lang="ts">
/** Shows a change of a value on one line. */
import { ArrowRight } from '@lucide/vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import TrailingWhitespace from '../../values/view/TrailingWhitespace.vue';
import type { ChangeDescription } from './event-text.ts';

defineProps<{
  change: ChangeDescription;
  isOutdated?: boolean | undefined;
  hidesBefore?: boolean | undefined;
  /** Whether the znode has a custom format, which a summary does not run. */
  isRaw?: boolean | undefined;
}>();
const { t, count } = useText();
</script>

<template>
  <span class="change">
    <span v-if="isRaw" class="raw">{{ t('value.custom.raw') }}</span>
    <span v-if="change.key" class="key mono truncate">{{ change.key }}</span>
    <span v-if="isOutdated" class="outdated" :title="t('watches.value.outdatedHint')">{{
      t('watches.value.outdated')
    }}</span>
    <template v-if="!hidesBefore">
      <span class="truncate" :class="change.before.isValue ? 'old mono' : 'note'">{{ change.before.text }}</span>
      <TrailingWhitespace class="mono" :whitespace="change.before.trailing" />
      <ArrowRight :size="12" role="img" :aria-label="t('watches.events.changedTo')" />
    </template>
    <span class="truncate" :class="change.after.isValue ? 'new mono' : 'note'">{{ change.after.text }}</span>
    <TrailingWhitespace class="mono" :whitespace="change.after.trailing" />
    <span v-if="change.otherKeys > 0" class="more">{{ count('watches.events.otherKeys', change.otherKeys) }}</span>
    <span v-else-if="change.otherLines === 'many'" class="more">{{ t('watches.events.manyOtherLines') }}</span>
    <span v-else-if="change.otherLines" class="more">{{ count('watches.events.otherLines', change.otherLines) }}</span>
  </span>
</template>

<style scoped>
.change {
  display: flex;
  align-items: center;
  gap: 6px;
  min-width: 0;
}

.key,
.note,
.more,
svg {
  color: var(--text-muted);
}

.more {
  flex: none;
}

.key {
  flex: none;
  max-width: 45%;
  font-size: inherit;
}

.old,
.new {
  min-width: 2ch;
  padding: 0 var(--s-1);
  border-radius: var(--radius-s);
  font-size: inherit;
  line-height: 18px;
}

/* The opaque base keeps the text's contrast on a hovered or selected row. */
.old {
  background: linear-gradient(var(--danger-soft), var(--danger-soft)) var(--bg-sheet);
  color: var(--danger);
}

.new {
  background: linear-gradient(var(--success-soft), var(--success-soft)) var(--bg-sheet);
  color: var(--success);
}

.change:has(> .old, > .new) > .note {
  flex: none;
}

/* The symbols belong to the value before them. */
.trailing {
  margin-inline-start: -6px;
  font-size: inherit;
  line-height: 18px;
}

.raw,
.outdated {
  color: var(--text-muted);
  font-style: italic;
}
</style>
