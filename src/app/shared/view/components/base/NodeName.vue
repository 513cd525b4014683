<script setup lang="ts">
/**
 * Shows the name or path of a znode, decoded and with its secrets masked. When the text is shortened, the part that
 * tells it from its neighbours stays. By default, that is the end of a path, or the start and sequence number of a name.
 */
import { computed, ref } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { getZnodeName, splitSequenceSuffix } from '#core/model/znode-path.ts';
import { formatZnodeLabel, formatZnodePath } from '#core/values/readable-names.ts';
import { findDistinctPartStart } from '../../base/distinct-name-part.ts';
import { useText } from '../../i18n/use-text.ts';

const SEQUENCE_DIGITS = 10;
/** About this many characters fit into a narrow column. */
const VISIBLE_LENGTH = 20;

const {
  name = '',
  path = undefined,
  neighbours = [],
  distinctFrom = 0,
  full,
} = defineProps<{
  /** The stored name. Pass either this or `path`. */
  name?: string;
  /** The stored path, which may be relative. Unlike a name, it gets a tooltip. */
  path?: string;
  /** The stored names or paths that are shown next to this one. */
  neighbours?: readonly string[] | undefined;
  /** The result of `findDistinctPartStart`, instead of `neighbours`. */
  distinctFrom?: number;
  /** Whether to use the UI font, which fits more of a name. */
  proportional?: boolean;
  /** Whether to wrap instead of shortening, and to offer the stored path. Use it for the target of a write. */
  full?: boolean;
}>();
/** The slot receives each part of the label, with the offset at which it starts. */
defineSlots<{ default?: (props: { text: string; start: number }) => unknown }>();
const { t } = useText();

const stored = computed(() => path ?? name);
const revealedPath = ref<string>();
const isRevealed = computed(() => revealedPath.value === stored.value);
const text = computed(() => (full ? formatZnodePath(stored.value) : formatZnodeLabel(stored.value, neighbours)));
const split = computed((): { kind: 'path' | 'sequence' | 'distinct'; at: number } => {
  const label = text.value;
  let others = label.length > VISIBLE_LENGTH ? neighbours.map((other) => formatZnodeLabel(other)) : [];
  if (path?.includes('/')) {
    others = others.filter((other) => other !== label && other.endsWith(label.slice(-VISIBLE_LENGTH)));
    if (others.length === 0) return { kind: 'path', at: label.lastIndexOf('/', label.length - 2) + 1 };
  } else if (label === formatZnodeLabel(stored.value) && splitSequenceSuffix(getZnodeName(label)))
    return { kind: 'sequence', at: label.length - SEQUENCE_DIGITS };
  return { kind: 'distinct', at: distinctFrom || findDistinctPartStart(label, others) || label.length };
});
const head = computed(() => text.value.slice(0, split.value.at));
const tail = computed(() => text.value.slice(split.value.at));
</script>

<template>
  <span v-if="full" class="node-path mono selectable"
    ><slot :start="0" :text="isRevealed ? escapeForDisplay(stored) : text">{{
      isRevealed ? escapeForDisplay(stored) : text
    }}</slot
    ><button
      v-if="text !== escapeForDisplay(stored)"
      type="button"
      class="link reveal"
      @click="revealedPath = isRevealed ? undefined : stored"
    >
      {{ t(isRevealed ? 'common.hideStoredPath' : 'common.showStoredPath') }}
    </button></span
  >
  <span v-else class="node-name" :class="{ mono: !proportional }" :title="path && formatZnodePath(path)">
    <span v-if="split.kind === 'path'" class="keep-end truncate"
      ><bdi dir="ltr"
        ><span class="ancestors"
          ><slot :start="0" :text="head">{{ head }}</slot></span
        ><slot :start="split.at" :text="tail">{{ tail }}</slot></bdi
      ></span
    >
    <template v-else
      ><span class="stem truncate"
        ><slot :start="0" :text="head">{{ head }}</slot></span
      ><span v-if="tail" class="truncate" :class="split.kind"
        ><slot :start="split.at" :text="tail">{{ tail }}</slot></span
      ></template
    >
  </span>
</template>

<style scoped>
.node-name {
  display: flex;
  min-width: 0;
}

.node-name > span {
  white-space: pre;
}

.node-path {
  overflow-wrap: anywhere;
}

.reveal {
  margin-inline-start: var(--s-2);
  font-family: var(--font-ui);
  user-select: none;
}

.keep-end {
  direction: rtl;
}

.ancestors {
  color: var(--text-muted);
}

.distinct {
  flex: none;
  max-width: calc(100% - 3ch);
}

.sequence {
  flex: none;
  color: var(--text-faint);
}
</style>
