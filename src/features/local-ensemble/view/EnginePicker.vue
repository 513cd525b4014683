<script setup lang="ts">
/**
 * Selects the embedded server or Apache ZooKeeper. For Apache ZooKeeper, it shows the detected installation and Java
 * runtime, or the paths that were searched without success.
 */
import { CircleCheck, CircleX } from '@lucide/vue';
import { computed, onBeforeUnmount, ref, shallowRef, watch } from 'vue';
import type { ApacheFound, EngineName } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { failureOf } from '../../../app/view/stores/backend.ts';
import { useLocalEnsemblesStore } from './store.ts';
import Choices from '../../../app/view/components/base/Choices.vue';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';
import LocalPathField from '../../../app/view/components/base/LocalPathField.vue';
import Spinner from '../../../app/view/components/base/Spinner.vue';

const { disabled = false } = defineProps<{ disabled?: boolean | undefined }>();
const engine = defineModel<EngineName>('engine', { required: true });
/** The Apache ZooKeeper installation directory. If it is empty, the directory is detected automatically. */
const folder = defineModel<string>('folder', { required: true });
/** The `ready` event reports whether everything that the selected engine needs was found. */
const emit = defineEmits<{ ready: [is: boolean] }>();
const { t } = useText();
const store = useLocalEnsemblesStore();

const LOOK_AFTER_MS = 250;
const found = shallowRef<ApacheFound | null>(null);
const failure = shallowRef<Failure | null>(null);
const looking = ref<boolean>(false);
const ready = computed(
  () =>
    engine.value === 'embedded' ||
    (!looking.value && found.value !== null && found.value.java !== null && found.value.zookeeper !== null),
);
const parts = computed(() => {
  if (found.value === null) return [];
  const { java, javaLooked, zookeeper, zookeeperLooked } = found.value;
  const version = (text: string | null): string => text ?? t('common.unknown');
  return [
    {
      id: 'zookeeper',
      there: zookeeper !== null,
      title:
        zookeeper === null ? t('localEnsemble.noZooKeeper') : t('localEnsemble.foundZooKeeper', { version: version(zookeeper.version) }),
      places: zookeeper === null ? zookeeperLooked : [zookeeper.folder],
      help: zookeeper === null ? t('localEnsemble.noZooKeeperHelp') : '',
    },
    {
      id: 'java',
      there: java !== null,
      title: java === null ? t('localEnsemble.noJava') : t('localEnsemble.foundJava', { version: version(java.version) }),
      places: java === null ? javaLooked : [java.file],
      help: java === null ? t('localEnsemble.noJavaHelp') : '',
    },
  ];
});

let timer: ReturnType<typeof setTimeout> | undefined;
let turn = 0;
watch(
  [engine, folder],
  ([now, where], before) => {
    clearTimeout(timer);
    turn++;
    looking.value = now === 'apache';
    if (now === 'apache') timer = setTimeout(() => void look(where, turn), before[1] === where ? 0 : LOOK_AFTER_MS);
  },
  { immediate: true },
);
onBeforeUnmount(() => clearTimeout(timer));
watch(ready, (is) => emit('ready', is), { immediate: true });

async function look(where: string, mine: number): Promise<void> {
  try {
    const answer = await store.findApache(where.trim() === '' ? null : where.trim());
    if (mine !== turn) return;
    found.value = answer;
    failure.value = null;
  } catch (thrown) {
    if (mine !== turn) return;
    found.value = null;
    failure.value = failureOf(thrown);
  }
  looking.value = false;
}
</script>

<template>
  <div class="engine">
    <Choices
      v-model="engine"
      :label="t('localEnsemble.engine')"
      :disabled="disabled"
      :options="[
        { value: 'embedded', label: t('localEnsemble.engines.embedded') },
        { value: 'apache', label: t('localEnsemble.engines.apache') },
      ]"
      :hint="engine === 'embedded' ? t('localEnsemble.embeddedHint') : undefined"
    />
    <template v-if="engine === 'apache'">
      <LocalPathField
        v-model="folder"
        kind="folder"
        :label="t('localEnsemble.folder')"
        :placeholder="t('localEnsemble.folderPlaceholder')"
        :hint="t('localEnsemble.folderHint')"
        :disabled="disabled"
      />
      <ErrorNote v-if="failure" compact :failure="failure" />
      <ul v-else class="parts" role="status" :class="{ looking }">
        <li v-if="parts.length === 0" class="part">
          <Spinner :size="12" /><span class="title">{{ t('localEnsemble.looking') }}</span>
        </li>
        <li v-for="part in parts" :key="part.id" class="part">
          <CircleCheck v-if="part.there" class="there" :size="14" aria-hidden="true" />
          <CircleX v-else class="missing" :size="14" aria-hidden="true" />
          <div class="words selectable">
            <p class="title">{{ part.title }}</p>
            <p v-for="place in part.places" :key="place" class="place" :class="{ mono: part.there }">{{ place }}</p>
            <p v-if="part.help" class="help">{{ part.help }}</p>
          </div>
        </li>
      </ul>
    </template>
  </div>
</template>

<style scoped>
.engine,
.parts {
  display: flex;
  flex-direction: column;
  gap: var(--s-2);
}

.looking {
  opacity: 0.6;
}

.part {
  display: flex;
  gap: var(--s-2);
}

.there,
.missing {
  flex: none;
  margin-top: 2px;
  color: var(--success);
}

.missing {
  color: var(--danger);
}

.words {
  min-width: 0;
  overflow-wrap: anywhere;
}

.place,
.help {
  color: var(--text-muted);
  font-size: var(--text-sm);
  line-height: var(--line-tight);
}

.help {
  margin-top: 2px;
}
</style>
