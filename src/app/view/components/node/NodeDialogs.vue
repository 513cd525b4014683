<script setup lang="ts">
/** The dialogs that create, rename, change, limit, delete and watch nodes, shown when stores/dialogs.ts asks for them. Mounted once. */
import { defineAsyncComponent } from 'vue';
import { useDialogsStore } from '../../stores/dialogs.ts';
import CreateDialog from './CreateDialog.vue';
import DeleteDialog from './DeleteDialog.vue';
import RenameDialog from './RenameDialog.vue';
import { useEarlyEditor } from './use-early-editor.ts';
import WatchDialog from './WatchDialog.vue';

const ValuesDialog = defineAsyncComponent(() => import('../../../../features/bulk-edit/view/ValuesDialog.vue'));
const AclsDialog = defineAsyncComponent(() => import('../../../../features/bulk-edit/view/AclsDialog.vue'));
const QuotaDialog = defineAsyncComponent(() => import('../../../../features/quotas/view/QuotaDialog.vue'));

const dialogs = useDialogsStore();

useEarlyEditor();
</script>

<template>
  <CreateDialog
    v-if="dialogs.current?.kind === 'createNode'"
    :connection-id="dialogs.current.connectionId"
    :parent="dialogs.current.parent"
    :name="dialogs.current.name"
    @close="dialogs.close()"
  />
  <DeleteDialog
    v-else-if="dialogs.current?.kind === 'deleteNode'"
    :connection-id="dialogs.current.connectionId"
    :path="dialogs.current.path"
    :only="dialogs.current.only"
    :found="dialogs.current.found"
    :breaks="dialogs.current.breaks"
    @close="dialogs.close()"
  />
  <RenameDialog
    v-else-if="dialogs.current?.kind === 'renameNode'"
    :connection-id="dialogs.current.connectionId"
    :path="dialogs.current.path"
    @close="dialogs.close()"
  />
  <ValuesDialog
    v-else-if="dialogs.current?.kind === 'changeValues'"
    :connection-id="dialogs.current.connectionId"
    :paths="dialogs.current.paths"
    :sought="dialogs.current.found?.sought"
    @close="dialogs.close()"
  />
  <AclsDialog
    v-else-if="dialogs.current?.kind === 'changeAcls'"
    :connection-id="dialogs.current.connectionId"
    :paths="dialogs.current.paths"
    @close="dialogs.close()"
  />
  <QuotaDialog
    v-else-if="dialogs.current?.kind === 'quota'"
    :key="dialogs.current.path"
    :connection-id="dialogs.current.connectionId"
    :path="dialogs.current.path"
    @close="dialogs.close()"
  />
  <WatchDialog
    v-else-if="dialogs.current?.kind === 'watchNode'"
    :connection-id="dialogs.current.connectionId"
    :path="dialogs.current.path"
    @close="dialogs.close()"
  />
</template>
