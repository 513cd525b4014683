<script setup lang="ts">
/** The banners of a connection, above the content of an editor group. */
import { computed, provide } from 'vue';
import type { ConnectionState } from '../../connections/contract/connections.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import SlotOutlet from '../../shared/view/components/base/SlotOutlet.vue';
import OpenedFileBanner from '../../sources/view/OpenedFileBanner.vue';
import { useUnresolvedHostsToast } from '../../ensemble/view/use-membership-changes.ts';
import { EDITOR_GROUP_KEY } from '../../shared/view/base/editor-group-context.ts';
import { offlineSourceBarSlot } from '../../workbench/view/extensions.ts';
import LargeReadsPausedBanner from './LargeReadsPausedBanner.vue';
import ProductionAliasBanner from './ProductionAliasBanner.vue';
import ReadOnlyServerOffer from './ReadOnlyServerOffer.vue';
import SessionBanner from './SessionBanner.vue';
import { isViewer } from '../../shared/view/base/viewer.ts';

const { connection } = defineProps<{ connection: ConnectionState; isUnreachable: boolean }>();
const emit = defineEmits<{ edit: [] }>();
const workbench = useWorkbenchStore();

// Two groups of one connection share these banners, so their commands follow the connection instead of the group.
provide(EDITOR_GROUP_KEY, {
  connectionId: computed(() => connection.connectionId),
  connectionName: computed(() => connection.name),
  isFocused: computed(() => workbench.shownId === connection.connectionId),
  showsConnection: computed(() => workbench.isMixed),
});
if (!isViewer()) useUnresolvedHostsToast(() => connection.connectionId);
</script>

<template>
  <OpenedFileBanner
    v-if="connection.source && !connection.source.dataDir"
    :connection-id="connection.connectionId"
    :source="connection.source"
  />
  <SessionBanner v-else-if="!connection.source && !isUnreachable" :connection="connection" @edit="emit('edit')" />
  <ReadOnlyServerOffer v-if="connection.state === 'connecting' && !isViewer()" :connection="connection" />
  <LargeReadsPausedBanner
    v-if="connection.largeReadLoss"
    :connection-id="connection.connectionId"
    :at-ms="connection.largeReadLoss.atMs"
    :reason="connection.largeReadLoss.reason"
  />
  <ProductionAliasBanner
    v-if="connection.productionAlias && !connection.readOnly"
    :saved-as="connection.productionAlias"
  />
  <SlotOutlet
    v-if="connection.source"
    :of="offlineSourceBarSlot"
    :props="{ connectionId: connection.connectionId, source: connection.source }"
  />
</template>
