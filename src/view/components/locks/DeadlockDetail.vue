<script setup lang="ts">
/** Clients that wait for each other: who has what, who wants what, and how to end it. */
import { computed } from 'vue';
import { visible } from '../../../model/visible-text.ts';
import { useText } from '../../i18n/use-text.ts';
import type { Coordination, Finding, Participant } from '../../stores/coordination.ts';
import { useDialogsStore } from '../../stores/dialogs.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import Button from '../base/Button.vue';
import AllowWrites from '../connection/AllowWrites.vue';
import { useNodeAccess } from '../node/use-node-access.ts';
import DetailPart from '../view/DetailPart.vue';
import SideDetail from '../view/SideDetail.vue';
import { lockName, machineOf, nameOf } from './lock-rows.ts';

const { connectionId, finding, found, places } = defineProps<{
  connectionId: string;
  finding: Finding;
  found: readonly Coordination[];
  places: readonly string[];
}>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const dialogs = useDialogsStore();
const workbench = useWorkbenchStore();
const access = useNodeAccess(
  () => connectionId,
  () => finding.paths[0] ?? '/',
);

interface Link {
  readonly holder: Participant;
  readonly path: string;
  readonly next: string;
}
/** The holder of each lock waits for the next one of the ring. */
const ring = computed(() =>
  finding.paths.flatMap((path, at): Link[] => {
    const next = finding.paths[(at + 1) % finding.paths.length] ?? path;
    const waiting = new Set(found.find((one) => one.path === next)?.waiting.map(({ session }) => session));
    const holders = found.find((one) => one.path === path)?.holders ?? [];
    const holder = holders.find(({ session }) => waiting.has(session)) ?? holders[0];
    return holder === undefined ? [] : [{ holder, path, next }];
  }),
);
const named = (path: string): string => visible(lockName(path, places));
</script>

<template>
  <SideDetail :title="t('locks.ring.title')" @close="emit('close')">
    <ol>
      <li v-for="link in ring" :key="link.path">
        <p>
          <strong>{{ visible(nameOf(link.holder)) }}</strong>
          {{ ' ' }}
          <span class="mono machine">{{ machineOf(link.holder) }}</span>
        </p>
        <button type="button" class="holds" @click="workbench.openNode(connectionId, link.path)">
          {{ t('locks.ring.holds', { path: named(link.path) }) }}
        </button>
        <button type="button" class="wants" @click="workbench.openNode(connectionId, link.next)">
          {{ t('locks.ring.waitsFor', { path: named(link.next) }) }}
        </button>
      </li>
    </ol>
    <DetailPart v-if="access.can.write" :title="t('locks.ring.toEnd')">
      <p class="text">{{ t('locks.ring.howToEnd') }}</p>
      <div class="buttons">
        <AllowWrites :connection-id="connectionId" />
        <Button
          v-for="link in ring"
          :key="link.path"
          class="harmful"
          size="small"
          :disabled="!access.canWrite"
          @click="
            dialogs.open({
              kind: 'deleteNode',
              connectionId,
              path: link.holder.node,
              breaks: { lock: link.path, who: nameOf(link.holder) },
            })
          "
        >
          {{ t('locks.detail.breakOne', { name: named(link.path) }) }}
        </Button>
      </div>
    </DetailPart>
    <DetailPart :title="t('locks.ring.again')"
      ><p class="text">{{ t('locks.ring.howNotAgain') }}</p></DetailPart
    >
  </SideDetail>
</template>

<style scoped>
li {
  display: flex;
  flex-direction: column;
  align-items: flex-start;
  padding-bottom: var(--s-4);
}

.machine,
.text {
  color: var(--text-muted);
}

.holds,
.wants {
  padding: 2px 0 2px var(--s-3);
  border-inline-start: 1.5px solid var(--text-muted);
  text-align: start;
}

.wants {
  border-inline-start: 1.5px dashed var(--danger);
  color: var(--danger);
}

.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: var(--s-2);
  margin-top: var(--s-2);
}

.harmful {
  color: var(--danger);
}
</style>
