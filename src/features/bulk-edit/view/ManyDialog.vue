<script setup lang="ts" generic="Node extends Changing">
/**
 * The dialog that all bulk edits share. The slot holds the form, and a diff of every change appears below it. Only the
 * changes in the preview are written. If another client modified a znode, its new diff is shown first. On a production
 * connection, the user must type the connection name.
 */
import { computed, ref, watch } from 'vue';
import { isTyped, visible } from '../../../core/model/visible-text.ts';
import { NONE_CHOSEN, toggled, type ChosenRows } from '../../../app/view/base/chosen-rows.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { MANY_NODES_MAX, type ManyState, type ManyWritten } from './store.ts';
import { useToastsStore } from '../../../app/view/stores/toasts.ts';
import Button from '../../../app/view/components/base/Button.vue';
import Checkbox from '../../../app/view/components/base/Checkbox.vue';
import Dialog from '../../../app/view/components/base/Dialog.vue';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';
import TextField from '../../../app/view/components/base/TextField.vue';
import { useUndoAction } from '../../../app/view/components/history/use-undo-action.ts';
import { useNodeAccess } from '../../../app/view/components/node/use-node-access.ts';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';
import { isChanging, type Changing, type Staying } from './preview-rows.ts';
import PreviewList from './PreviewList.vue';

const {
  connectionId,
  state,
  nodes,
  write,
  blocked = false,
} = defineProps<{
  connectionId: string;
  of: 'values' | 'acls';
  /** The number of selected znodes. */
  chosen: number;
  state: ManyState;
  nodes: readonly (Node | Staying)[];
  write: (nodes: readonly Node[]) => Promise<ManyWritten | null>;
  blocked?: boolean | undefined;
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const toasts = useToastsStore();
const undoAction = useUndoAction();
const access = useNodeAccess(
  () => connectionId,
  () => '/',
);
const open = computed({ get: () => true, set: (next) => next || emit('close') });
const leftOut = defineModel<ChosenRows>('leftOut', { default: () => NONE_CHOSEN });
const revealed = ref<boolean>(false);
const typed = ref<string>('');

const ordered = computed(() => {
  const late = new Set([...state.late, ...state.uncertain, ...state.refused.map(({ path }) => path)]);
  const rank = (node: Node | Staying): number => (late.has(node.path) ? 0 : isChanging(node) ? 1 : 2);
  return nodes.toSorted((a, b) => rank(a) - rank(b));
});
const taken = computed(() =>
  nodes.filter((node): node is Node => isChanging(node) && !leftOut.value.names.has(node.path)),
);
function leaveOut(paths: readonly string[]): void {
  if (paths.length === 0) return;
  leftOut.value = { anchor: null, names: new Set([...leftOut.value.names, ...paths]) };
}
watch(
  () => state.refused,
  (refused) => leaveOut(refused.flatMap(({ path }) => path ?? [])),
);
watch(() => state.uncertain, leaveOut);
const may = computed(
  () =>
    !blocked &&
    state.busy === null &&
    access.value.canWrite &&
    taken.value.length > 0 &&
    (!access.value.production || isTyped(typed.value, access.value.connectionName)),
);

async function apply(): Promise<void> {
  const outcome = await write(taken.value);
  if (outcome !== null && outcome.written > 0)
    toasts.say(count('bulkEdit.done', outcome.written), 'success', undoAction(connectionId, outcome.path), connectionId);
  if (outcome?.whole === true) emit('close');
}
</script>

<template>
  <Dialog
    v-model:open="open"
    persistent
    :width="900"
    :title="count(`bulkEdit.${of}.title`, chosen, { name: access.connectionName })"
    :description="t(`bulkEdit.${of}.text`)"
  >
    <p v-if="chosen > MANY_NODES_MAX" role="alert">{{ count('bulkEdit.tooMany', MANY_NODES_MAX) }}</p>
    <div v-else class="many">
      <slot />
      <div v-if="state.late.length > 0" role="alert">
        <ul>
          <FindingRow tone="risky" :title="count('bulkEdit.late', state.late.length)" :text="t('bulkEdit.lateText')" />
        </ul>
      </div>
      <div v-if="state.unconfirmed > 0" role="alert">
        <ul>
          <FindingRow
            tone="risky"
            :title="count('bulkEdit.unconfirmed', state.unconfirmed)"
            :text="t('bulkEdit.unconfirmedText')"
          />
        </ul>
      </div>
      <div v-if="state.uncertain.length > 0" role="alert">
        <ul>
          <FindingRow
            tone="risky"
            :title="count('bulkEdit.uncertain', state.uncertain.length)"
            :text="t('bulkEdit.uncertainText')"
          />
        </ul>
      </div>
      <ErrorNote
        v-if="state.failure && (state.unconfirmed === 0 || state.failure.retrySafe)"
        :failure="state.failure"
        :title="t('bulkEdit.failed')"
      />
      <ErrorNote
        v-else-if="state.refused[0]"
        :failure="state.refused[0]"
        :title="count('bulkEdit.refused', state.refused.length)"
      />
      <div class="sum">
        <p role="status">
          {{
            state.busy === 'reading' ? t('common.loading') : count('bulkEdit.sum', nodes.length, { taken: taken.length })
          }}
        </p>
        <Checkbox v-if="of === 'values'" v-model="revealed" :label="t('value.secrets.show')" />
      </div>
      <PreviewList
        :nodes="ordered"
        :left-out="leftOut.names"
        :late="state.late"
        :revealed="revealed || of === 'acls'"
        @toggle="leftOut = toggled(leftOut, $event)"
      />
    </div>
    <template #confirm>
      <TextField
        v-if="access.production"
        v-model="typed"
        mono
        :label="t('common.typeName', { name: visible(access.connectionName), connection: access.connectionName })"
        @keydown.enter="may && apply()"
      />
    </template>
    <template #footer>
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button variant="primary" :disabled="!may" :busy="state.busy === 'writing'" @click="apply">{{
        count('bulkEdit.apply', taken.length)
      }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.many {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s-3);
}

.sum {
  display: flex;
  justify-content: space-between;
  color: var(--text-muted);
}
</style>
