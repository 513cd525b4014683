<script setup lang="ts">
/**
 * One row of the tree, with its expand arrow, name, status icons and child count. A status row shows a message, such as
 * "access denied", in place of a znode's children.
 */
import { CircleAlert, Eye, Lock, RefreshCw, Zap } from '@lucide/vue';
import { computed } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { splitAtMatch } from '../../shared/view/names/name-filter.ts';
import NodeName from '../../shared/view/components/base/NodeName.vue';
import Spinner from '../../shared/view/components/base/Spinner.vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { TreeBadge } from './decorations.ts';
import type { TreeRowViewModel } from './tree-row-view.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';
import { isProblemStatus, type EditStatus } from '../../znodes/core/save-state.ts';
import { isListOffered } from '../../shared/view/base/viewer.ts';
import type { UnreadMarkKind } from '../../znodes/view/stores/unread.ts';
import UnreadMark from '../../znodes/view/UnreadMark.vue';

const { view, chroot } = defineProps<{
  view: TreeRowViewModel;
  watched: boolean;
  trouble?: string | undefined;
  chroot: string;
  query: string;
  editStatus?: EditStatus | undefined;
  badge?: TreeBadge | undefined;
  unread?: UnreadMarkKind | undefined;
}>();
const emit = defineEmits<{ toggle: []; note: [] }>();

const { t, tryTranslate } = useText();
const { number, bytes } = useFormat();

const title = computed(() =>
  [maskZnodeNames(view.path), view.readable?.decoded ?? null]
    .filter((text) => text !== null)
    .map(escapeForDisplay)
    .join('\n'),
);
const count = computed(() => view.count ?? view.provisionalCount);
const noteText = computed(() => {
  const { note } = view;
  if (note === null) return '';
  if (note.kind === 'wide') return t('tree.wide', { count: number(note.count) });
  if (note.kind === 'stale') return t('tree.changed');
  if (note.kind === 'failed') return t('tree.failed', { why: tryTranslate(`error.${note.why}`) ?? note.why });
  if (note.kind === 'gone' && view.ofRoot) return t('tree.missing');
  return t(note.kind === 'denied' && view.path === '/' ? 'tree.rootLocked' : `tree.${note.kind}`);
});
/** The size of a list that is read only on request. */
const listBytes = computed(() => (view.note !== null && 'bytes' in view.note ? view.note.bytes : undefined));
const action = computed(() => {
  const kind = view.note?.kind;
  if (view.note?.kind === 'wide' && !isListOffered(view.note.count)) return null;
  if (listBytes.value !== undefined) return t('tree.listSized', { size: bytes(listBytes.value) });
  if (kind === 'stale') return t('common.refresh');
  if (kind === 'failed') return t('common.retry');
  return kind === 'denied' && view.path === '/' ? t('tree.openPath') : null;
});
</script>

<template>
  <div
    class="row"
    :class="{ gone: view.gone, 'text-note': view.note !== null, locked: view.locked }"
    :style="{ '--level': view.level }"
  >
    <template v-if="view.note === null">
      <span class="twisty" aria-hidden="true" @click.stop="emit('toggle')" @dblclick.stop>
        <Spinner v-if="view.loading" :size="11" />
        <!-- This is Lucide's ChevronRight. Its component would add two component instances to every row. -->
        <svg
          v-else-if="view.expandable && view.provisionalCount !== 0"
          class="chevron"
          :class="{ open: view.expanded, unknown: view.count === null }"
          viewBox="0 0 24 24"
        >
          <path d="m9 18 6-6-6-6" />
        </svg>
      </span>
      <span class="name" :title="title">
        <span v-if="view.path === '/' && chroot" class="chroot truncate">{{ escapeForDisplay(chroot) }}</span>
        <NodeName :name="view.name" :neighbours="view.neighbours" :distinct-from="view.distinctFrom" proportional>
          <template v-if="query" #default="{ text }"
            ><span v-for="(part, at) in splitAtMatch(text, query)" :key="at" :class="{ match: at === 1 }">{{
              part
            }}</span></template
          >
        </NodeName>
        <span v-if="view.readable" class="decoded truncate">{{ ` ${escapeForDisplay(view.readable.detail)}` }}</span>
      </span>
      <UnreadMark v-if="unread" class="unread" :kind="unread" />
      <span class="marks push-end">
        <span
          v-if="editStatus"
          role="img"
          class="edit-dot"
          :class="{ problem: isProblemStatus(editStatus) }"
          :title="t(`edits.status.${editStatus}`)"
        />
        <RefreshCw v-if="view.stale" class="stale text-warning" :size="12" :aria-label="t('tree.marks.stale')" />
        <span v-if="trouble" role="img" :title="trouble" :aria-label="trouble"
          ><CircleAlert class="text-warning" :size="12"
        /></span>
        <Eye v-if="watched" class="watched" :size="12" :aria-label="t('tree.marks.watched')" />
        <Zap v-if="view.ephemeral" class="text-warning" :size="12" :aria-label="t('tree.marks.ephemeral')" />
        <Lock v-if="view.locked" :size="12" :aria-label="t('tree.marks.locked')" />
        <span v-if="badge" class="word" :class="{ 'text-danger': badge.isAlert }" :title="badge.tooltip">{{
          badge.text
        }}</span>
        <span v-if="view.gone" class="word">{{ t(view.ofRoot ? 'tree.marks.missing' : 'tree.marks.gone') }}</span>
        {{ ' '
        }}<span
          v-if="count"
          class="count numeric"
          :class="{ unknown: view.count === null }"
          aria-hidden="true"
          :title="t('tree.childrenExact', { n: number(count) })"
          >{{ number(count) }}</span
        >
      </span>
    </template>
    <template v-else>
      <span class="twisty" aria-hidden="true">
        <Lock v-if="view.note.kind === 'denied'" :size="12" />
        <CircleAlert v-else-if="view.note.kind === 'failed'" class="text-danger" :size="12" />
      </span>
      <span class="name truncate" :title="noteText">{{ noteText }}</span>
      <button
        v-if="action"
        type="button"
        class="action link"
        tabindex="-1"
        :title="listBytes === undefined ? undefined : t('tree.listedOnRequest')"
        @click.stop="emit('note')"
        @dblclick.stop
      >
        {{ action }}
      </button>
    </template>
  </div>
</template>

<style scoped>
.row {
  display: flex;
  align-items: center;
  height: 100%;
  padding-inline: calc((var(--level) - 1) * var(--indent) + 4px) var(--s-2);
  /* Draws an indent guide below the expand arrow of each ancestor. The tree sets the colour. */
  background: repeating-linear-gradient(to right, var(--guide, transparent) 0 1px, transparent 1px var(--indent))
    no-repeat 12px 0 / calc((var(--level) - 1) * var(--indent)) 100%;
}

.twisty {
  display: flex;
  flex: none;
  align-items: center;
  justify-content: center;
  width: 18px;
  height: 100%;
  color: var(--text-muted);
}

.chevron {
  flex: none;
  width: 14px;
  height: 14px;
  fill: none;
  stroke: currentColor;
  stroke-width: 2;
  stroke-linecap: round;
  stroke-linejoin: round;
  transition: transform 0.08s;
}

.chevron.open {
  transform: rotate(90deg);
}

.unknown {
  opacity: 0.5;
}

.name {
  flex: 0 1 auto;
  min-width: 24px;
}

/* The text of a status row is not a flex container, because that would cut it off without an ellipsis. */
.name:not(.truncate) {
  display: flex;
}

.match {
  font-weight: var(--weight-strong);
  text-decoration: underline var(--accent) 2px;
  text-underline-offset: 2px;
}

.chroot,
.decoded {
  color: var(--text-faint);
}

/* This text gets only the space that the label leaves. */
.decoded {
  flex: 1 1 0;
  margin-inline-start: var(--s-2);
}

.unread {
  margin-inline-start: var(--s-1);
}

.marks {
  display: flex;
  flex: none;
  align-items: center;
  gap: 5px;
  padding-inline-start: var(--s-2);
  color: var(--text-faint);
}

.watched {
  color: var(--accent);
}

.count {
  min-width: 12px;
  font-size: var(--text-xs);
  text-align: end;
}

.word {
  font-size: var(--text-xs);
}

.locked .name {
  color: var(--text-muted);
}

.gone .name {
  color: var(--text-faint);
  text-decoration: line-through;
}

.action {
  flex: none;
  margin-inline-start: var(--s-2);
}

.edit-dot {
  border: 4px solid var(--accent);
  border-radius: 50%;
}

.edit-dot.problem {
  border-color: var(--danger);
  border-radius: 0;
}
</style>
