<script setup lang="ts">
/** Lets the user select the target ensemble and what to restore. Each button opens the preview of a restore job. */
import { computed, ref } from 'vue';
import type { RestoreRequest } from '../contract.ts';
import { findSuspectLogInZxidRange } from '../core/suspect-logs.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { joinText } from '#app/shared/view/i18n/join-text.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useDataDirStore } from './store.ts';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import Select from '#app/shared/view/components/base/Select.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';

const { connectionId, offers } = defineProps<{
  connectionId: string;
  text: string;
  offers: readonly { readonly label: string; readonly request: RestoreRequest }[];
}>();
const { t } = useText();
const dataDirs = useDataDirStore();
const profiles = useProfilesStore();
const commands = useCommandsStore();
const connections = useConnectionsStore();

/**
 * A transaction log that the restore would read but that may come from another server or ensemble. Undefined if there
 * is none.
 */
const suspectLog = computed(() => {
  const logs = connections.byId.get(connectionId)?.source?.dataDir?.suspectLogs ?? [];
  return offers
    .map(({ request }) => (request.what === 'node' ? request.zxid : request.sessionChanges.firstZxid))
    .map((zxid) => (zxid === undefined ? undefined : findSuspectLogInZxidRange(logs, zxid)))
    .find((log) => log !== undefined);
});

const options = computed(() => profiles.profiles.map(({ id, name }) => ({ value: id, label: name })));
const target = computed({
  get: () => dataDirs.targetProfileId(connectionId) ?? '',
  set: (id) => (dataDirs.of(connectionId).targetProfileId = id),
});
const hasTarget = computed(() => options.value.some(({ value }) => value === target.value));
const { busy, failure, load } = useRequest();
const clickedIndex = ref<number | null>(null);

function openPreview(request: RestoreRequest, at: number): void {
  clickedIndex.value = at;
  void load((signal) => dataDirs.previewRestore(connectionId, request, signal));
}
</script>

<template>
  <DetailSection :title="t('dataDir.restore.title')">
    <div class="form stack">
      <NoticeBar
        v-if="suspectLog"
        severity="warning"
        :text="t('dataDir.suspect.restore', { name: escapeForDisplay(suspectLog.name) })"
      />
      <p class="text-note">
        {{ joinText(text, t(options.length > 0 ? 'dataDir.restore.preview' : 'dataDir.restore.noTarget')) }}
      </p>
      <Select
        v-if="options.length > 0"
        v-model="target"
        class="target"
        size="small"
        :label="t('dataDir.restore.into')"
        :options="options"
      />
      <div class="hstack wrap">
        <Button v-if="options.length === 0" size="small" @click="commands.run('newConnection')">{{
          t('command.newConnection')
        }}</Button>
        <Button
          v-for="({ label, request }, at) in offers"
          :key="label"
          size="small"
          :variant="at === 0 && !suspectLog ? 'primary' : 'secondary'"
          :disabled="!hasTarget"
          :busy="busy && clickedIndex === at"
          @click="openPreview(request, at)"
        >
          {{ label }}
        </Button>
      </div>
      <ErrorNote v-if="failure" :failure="failure" :title="t('dataDir.restore.failed')" />
    </div>
  </DetailSection>
</template>

<style scoped>
/* Above a znode's history, the target and the buttons share a line, which leaves room for the diff. */
@container znode (max-width: 720px) {
  .form {
    flex-flow: row wrap;
    align-items: flex-end;
  }

  .form > :not(.target, .hstack) {
    flex-basis: 100%;
  }

  .form > .target {
    flex: 1 1 120px;
    min-width: 0;
  }
}
</style>
