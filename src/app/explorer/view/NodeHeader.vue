<script setup lang="ts">
/** The header of the znode editor: the path as its title, the toolbar, and the status line in the default slot. */
import { Ellipsis, Plus, Save } from '@lucide/vue';
import { computed, nextTick } from 'vue';
import { isEphemeralStat } from '#core/model/stat.ts';
import { formatZnodeLabel, formatZnodePath } from '#core/values/readable-names.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import type { NodeEditorState } from '../../znodes/view/stores/node.ts';
import { useTreeStore } from '../../tree/view/stores/tree.ts';
import Button from '../../shared/view/components/base/Button.vue';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import Spinner from '../../shared/view/components/base/Spinner.vue';
import { getCommandDefinition } from '../../shared/view/base/commands.ts';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import type { MenuAction, MenuItem } from '../../shared/view/components/base/menu-item.ts';
import type { NodeSaveAction } from '../../znodes/view/node-save-action.ts';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import { useNodeMenu } from './use-node-menu.ts';
import { focusEditor } from '../../workbench/view/editor-focus.ts';

/** A watch still reports the creation of a znode that does not exist, and its history can restore it. */
const NEEDS_EXISTING_ZNODE = [
  'createChild',
  'snapshotNode',
  'cutNodes',
  'copyNodes',
  'pasteNodes',
  'duplicateNodes',
  'renameNode',
  'deleteNode',
];

const { doc, access, saveAction } = defineProps<{
  doc: NodeEditorState;
  access: ZnodeEditRestrictions;
  saveAction: NodeSaveAction | null;
}>();
const emit = defineEmits<{ refresh: [] }>();
const { t, tryTranslate } = useText();
const commands = useCommandsStore();
const tree = useTreeStore();
const { buildToolbar, buildMenu } = useNodeMenu();

// `doc` is replaced by every read and keystroke, which must not rebuild the menus.
const connectionId = computed(() => doc.connectionId);
const path = computed(() => doc.path);
const segments = computed(() => {
  const names = path.value.split('/');
  return names.map((name, at) => ({
    path: names.slice(0, at + 1).join('/') || '/',
    label: formatZnodeLabel(name) + (at < names.length - 1 ? '/' : ''),
  }));
});
const isAbsent = computed(() => doc.gone || (doc.base === null && doc.failure?.code === 'NoNode'));
const isEphemeral = computed(() => isEphemeralStat(doc.base?.stat));
const getTarget = () => ({ connectionId: connectionId.value, path: path.value });
const disableIfImpossible = (action: MenuAction): MenuAction => ({
  ...action,
  disabled:
    action.disabled === true ||
    (isAbsent.value && NEEDS_EXISTING_ZNODE.includes(action.id)) ||
    (isEphemeral.value && action.id === 'createChild'),
});
const actions = computed(() => buildToolbar(getTarget()).map(disableIfImpossible));
const buttonActions = computed(() =>
  actions.value.map((action) => {
    const progress = getCommandDefinition(action.id)?.getProgress?.(getTarget());
    if (progress) return { ...action, ...progress, icon: Spinner, disabled: false };
    return { ...action, label: tryTranslate(`node.toolbar.${action.id}`) ?? action.label };
  }),
);

/** Here, Refresh reads what the pane shows, and not the tree's rows. */
const adjustAction = (action: MenuAction): MenuAction =>
  action.id === 'refreshBranch'
    ? { ...action, keys: commands.getShortcutLabel('refresh'), run: () => emit('refresh') }
    : disableIfImpossible(action);
const getMenu = (): MenuItem[] => buildMenu(getTarget(), adjustAction);
const canSave = computed(() => saveAction?.canSave() ?? false);

/** The button is about to be disabled, so the editor gets the focus first. A review then returns it there. */
async function save(): Promise<void> {
  focusEditor();
  await nextTick();
  saveAction?.save();
}
</script>

<template>
  <header class="node-header">
    <h2 class="mono selectable truncate" :title="formatZnodePath(path)">
      <bdi dir="ltr"
        ><a
          v-for="ancestor in segments.slice(0, -1)"
          :key="ancestor.path"
          class="ancestor"
          role="link"
          tabindex="0"
          @click="tree.goTo(connectionId, ancestor.path)"
          @keydown.enter="tree.goTo(connectionId, ancestor.path)"
          >{{ ancestor.label }}</a
        ><span class="name">{{ segments.at(-1)?.label }}</span></bdi
      >
    </h2>
    <slot />
    <div class="toolbar hstack gap-1" role="group" :aria-label="t('node.toolbar.label')">
      <div class="buttons hstack gap-1">
        <!-- Watch and Unwatch are one button, which keeps the focus. -->
        <template
          v-for="{ id, icon, label, disabled, run } in buttonActions"
          :key="id === 'unwatchNode' ? 'watchNode' : id"
        >
          <IconButton
            v-if="id === 'createChild'"
            :icon="Plus"
            :label="label"
            :disabled="disabled"
            :data-command="id"
            @click="run()"
          />
          <Button v-else :icon="icon" :disabled="disabled" :data-command="id" @click="run()">
            {{ label }}
          </Button>
        </template>
      </div>
      <DropdownMenu :items="getMenu" align="end">
        <IconButton :icon="Ellipsis" :label="t('node.actions')" />
      </DropdownMenu>
      <Button
        v-if="access.canEdit"
        :variant="canSave || saveAction?.isSaving() ? 'primary' : 'secondary'"
        :icon="Save"
        :busy="saveAction?.isSaving()"
        :disabled="!canSave"
        :title="
          access.canSubmit
            ? commands.getShortcutLabel('save')
            : access.connected
              ? access.readOnlyReason
              : t('node.data.notConnected')
        "
        data-command="save"
        @click="save"
      >
        {{ t('node.data.save') }}
      </Button>
    </div>
  </header>
</template>

<style scoped>
.node-header {
  position: relative;
  display: grid;
  flex: none;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: center;
  gap: 0 var(--s-4);
  padding: 10px var(--s-6) 0;
}

/* A long path loses its start instead of wrapping, so that the content starts at the same height for all znodes. */
h2 {
  grid-column: 1 / -1;
  height: var(--row);
  direction: rtl;
  font-size: var(--text-md);
  font-weight: var(--weight-strong);
  line-height: var(--row);
  text-align: left;
}

.ancestor {
  color: var(--text-muted);
  font-weight: normal;
  outline-offset: -2px;
}

.ancestor:hover {
  color: var(--text);
  cursor: pointer;
  text-decoration: underline;
}

/* The buttons are beside both the path and the status line, which leaves the editor more lines. */
@container znode (width >= 900px) {
  .node-header {
    padding-top: 2px;
  }

  h2 {
    grid-column: 1;
    height: 19px;
    line-height: 19px;
  }

  .toolbar {
    grid-area: 1 / 2 / 3;
  }
}

@container znode (width < 720px) {
  .buttons {
    display: none;
  }
}
</style>
