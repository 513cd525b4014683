<script setup lang="ts">
/**
 * Shows the Lab timeline with its controls, and the same events as a text log. Pausing freezes the display, not the
 * servers.
 */
import { ChevronLeft, ChevronRight, Pause, Play } from '@lucide/vue';
import { computed, onBeforeMount, onMounted, ref, shallowRef, useTemplateRef } from 'vue';
import type { StageServer } from '../contract.ts';
import { writeRecording, type Recording } from '../core/timeline/events-file.ts';
import { gistOf, gistOfStep } from '../core/timeline/gist.ts';
import { laneOrder, layOut } from '../core/timeline/layout.ts';
import { isOthersRead, marksOf, type Mark } from '../core/timeline/marks.ts';
import { serversAfter } from '../core/timeline/past.ts';
import { en } from '../core/narration/en.ts';
import { Narrator } from '../core/narration/narrator.ts';
import { zhCn } from '../core/narration/zh-cn.ts';
import type { LabEvent } from '../../../core/model/server-events.ts';
import { harmless } from '../../../core/model/visible-text.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import type { StageShown } from './store.ts';
import Badge from '../../../app/view/components/base/Badge.vue';
import Button from '../../../app/view/components/base/Button.vue';
import Checkbox from '../../../app/view/components/base/Checkbox.vue';
import IconButton from '../../../app/view/components/base/IconButton.vue';
import Menu from '../../../app/view/components/base/Menu.vue';
import { saveAsFile } from '../../../app/view/components/node/files.ts';
import LanesChart from './LanesChart.vue';

/** The number of marks that are drawn on each side of the selected mark. */
const DRAWN = 150;
const TOLD = 200;
const {
  events,
  names,
  live = undefined,
} = defineProps<{
  events: readonly LabEvent[];
  names: Recording['sessions'];
  /** The live state, which is omitted for a saved recording. `session` is the ID of this window's ZooKeeper session. */
  live?:
    | ({ readonly servers: readonly StageServer[]; readonly session: string } & Pick<
        StageShown,
        'sceneAfter' | 'tried'
      >)
    | undefined;
  /** Whether the servers are observed only from outside, because they emit no protocol events. */
  outside: boolean;
}>();
const { t, language } = useText();
const { time } = useFormat();
const reads = ref(false);
const held = shallowRef<{ readonly events: readonly LabEvent[]; readonly seq: number } | null>(null);

const source = computed(() => held.value?.events ?? events);
// Every poll returns a new object, but sessions are only ever added. Reuse the old object while the count is unchanged.
const own = computed<Recording['sessions']>((old) =>
  old !== undefined && Object.keys(old).length === Object.keys(names).length ? old : names,
);
const session = computed(() => live?.session ?? '');
const sessions = computed(() => ({ ...own.value, [session.value]: t('lab.you') }));
const marks = computed(() =>
  marksOf(
    source.value.filter((event) => reads.value || !isOthersRead(event, own.value)),
    sessions.value,
  ),
);
const narrator = computed(() => new Narrator(language.value === 'en' ? en : zhCn, source.value, sessions.value));
const index = computed(() => {
  const at = marks.value.findIndex(({ event }) => event.seq === held.value?.seq);
  return at < 0 ? marks.value.length - 1 : at;
});
const chosen = computed(() => marks.value[index.value]);
const sceneAfter = computed(() => live?.sceneAfter ?? 0);
/** Marks from before the current scene are drawn only when the user has moved back to them. */
const inScene = ({ event }: Mark): boolean =>
  event.seq > sceneAfter.value || (held.value?.seq ?? Infinity) <= sceneAfter.value;
const drawn = computed(() => marks.value.slice(Math.max(0, index.value - DRAWN), index.value + DRAWN).filter(inScene));
const tried = computed(() => live?.tried ?? null);
const gist = computed(() => {
  const since = marks.value.filter(({ event }) => event.seq > (tried.value?.after ?? sceneAfter.value));
  return tried.value === null ? gistOf(since) : gistOfStep(since, tried.value.step);
});
const deciding = computed(() =>
  tried.value === null ? undefined : gist.value.find(({ event }) => event.kind === 'said'),
);
const servers = computed(() =>
  live && !held.value ? live.servers : serversAfter(marks.value.slice(0, index.value + 1).map(({ event }) => event)),
);
const layout = computed(() => layOut(drawn.value, (mark) => harmless(narrator.value.label(mark))));
const lanes = computed(() => laneOrder(drawn.value, live?.servers.map(({ id }) => id) ?? []));
const sentence = (mark: Mark): string => harmless(narrator.value.sentence(mark));
const story = computed(() => {
  const news = marks.value.slice(0, index.value + 2 * DRAWN).filter((mark) => narrator.value.isNews(mark));
  return news
    .slice(-TOLD)
    .reverse()
    .map((mark) => ({ mark, at: time(mark.event.at), text: sentence(mark) }));
});

function choose(mark: Mark | undefined): void {
  if (mark !== undefined) held.value = { events: source.value, seq: mark.event.seq };
}
// Open a saved recording at its last key event, not at the program output that follows it.
onBeforeMount(() => choose(live === undefined ? gist.value.at(-1) : undefined));
const list = useTemplateRef<HTMLElement>('list');
onMounted(() => list.value?.scrollTo({ top: list.value.querySelector<HTMLElement>('.chosen')?.offsetTop ?? 0 }));
const slide = ({ target }: Event): void => choose(marks.value[(target as HTMLInputElement).valueAsNumber]);
const save = (name: string, text: string): void => saveAsFile(name, new TextEncoder().encode(text));
const saving = computed(() => [
  {
    id: 'text',
    label: t('lab.saveText'),
    run: () =>
      save(
        'lab.txt',
        marks.value.map((mark) => `${new Date(mark.event.at).toISOString()} ${sentence(mark)}\n`).join(''),
      ),
  },
  {
    id: 'json',
    label: t('lab.saveJson'),
    run: () => save('lab-events.ndjson', writeRecording({ events: source.value, sessions: own.value })),
  },
]);
</script>

<template>
  <div>
    <ol class="gist" :aria-label="t('lab.gist')">
      <li v-for="mark in gist" :key="mark.event.seq">
        <button
          type="button"
          :class="{ action: mark.lane === '', chosen: held && mark === chosen }"
          @click="choose(mark)"
        >
          <span class="muted numeric">{{ time(mark.event.at) }}</span><span>{{ sentence(mark) }}</span>
        </button>
      </li>
    </ol>
    <p v-if="outside" class="muted outside">{{ t('lab.apache') }}</p>
    <div class="controls">
      <h3>{{ t('lab.lanes') }}</h3>
      <Badge v-if="live && held && chosen" tone="warning">{{
        t('lab.heldAt', { time: time(chosen.event.at) })
      }}</Badge>
      <Button
        v-if="live"
        size="small"
        :variant="held ? 'primary' : 'ghost'"
        :icon="held ? Play : Pause"
        @click="held ? (held = null) : choose(chosen)"
        >{{ t(held ? 'lab.live' : 'lab.hold') }}</Button
      >
    </div>
    <LanesChart
      :layout="layout"
      :lanes="lanes"
      :chosen="held ? chosen : undefined"
      :deciding="deciding"
      :legend="!outside"
      :servers="servers"
      @choose="choose"
    />
    <div class="controls">
      <IconButton size="small" :icon="ChevronLeft" :label="t('lab.back')" @click="choose(marks[index - 1])" />
      <IconButton size="small" :icon="ChevronRight" :label="t('lab.forth')" @click="choose(marks[index + 1])" />
      <input
        type="range"
        min="0"
        :max="marks.length - 1"
        :value="index"
        :aria-label="t('lab.position')"
        @input="slide"
      />
      <Checkbox v-if="!outside" v-model="reads" :label="t('lab.reads')" />
    </div>
    <p class="sentence selectable" role="status">{{ held && chosen ? sentence(chosen) : '' }}</p>
    <div class="controls">
      <h3>{{ t('lab.story') }}</h3>
      <Menu :items="saving" align="end"
        ><Button size="small" variant="ghost">{{ t('lab.save') }}</Button></Menu
      >
      <slot />
    </div>
    <slot name="note" />
    <ol ref="list" :aria-label="t('lab.story')">
      <li v-for="{ mark, at, text } in story" :key="mark.event.seq">
        <button
          type="button"
          :class="{ action: mark.lane === '', chosen: held && mark === chosen }"
          @click="choose(mark)"
        >
          <span class="muted numeric">{{ at }}</span><span>{{ text }}</span>
        </button>
      </li>
    </ol>
  </div>
</template>

<style scoped>
h3 {
  margin-right: auto;
  color: var(--text-muted);
  font-size: var(--text-sm);
  font-weight: var(--weight-strong);
}

.muted {
  flex: none;
  color: var(--text-muted);
}

.controls {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-2);
}

input {
  flex: 1;
  accent-color: var(--accent);
}

.sentence,
.outside {
  margin: var(--s-2) 0;
}

ol {
  position: relative;
  max-height: 300px;
  margin: 0;
  padding: 0;
  overflow: auto;
  list-style: none;
}

.gist {
  min-height: 72px;
  margin-bottom: var(--s-1);
}

li button {
  display: flex;
  gap: var(--s-3);
  width: 100%;
  min-height: 24px;
  padding: 3px 0;
  text-align: left;
  overflow-wrap: anywhere;
}

li button:hover {
  background: var(--bg-hover);
}

li .chosen {
  background: var(--bg-selected);
}

.action {
  font-weight: var(--weight-strong);
}
</style>
