<script setup lang="ts">
/**
 * Shows the Lab timeline with its controls, and the same events as a text log. Pausing freezes the display, not the
 * servers.
 */
import { ChevronLeft, ChevronRight, Pause, Play } from '@lucide/vue';
import { computed, onBeforeMount, onMounted, ref, shallowRef, useTemplateRef } from 'vue';
import type { LabServerState } from '../contract.ts';
import { serializeLabRecording, type LabEventRecording } from '../core/timeline/events-file.ts';
import { selectTimelineHighlights, selectWalkthroughStepHighlights } from '../core/timeline/highlights.ts';
import { sortTimelineLanes, layOutTimeline } from '../core/timeline/layout.ts';
import { isReadEventOfNonLabClient, buildTimelineMarks, type TimelineMark } from '../core/timeline/marks.ts';
import { replayServerStates } from '../core/timeline/server-history.ts';
import { TimelineNarrator } from '../core/narration/narrator.ts';
import type { LabEvent } from '#core/model/server-events.ts';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { getTranslation } from '#app/shared/view/i18n/backend-messages.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { LabViewState } from './store.ts';
import Badge from '#app/shared/view/components/base/Badge.vue';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import { saveLocalFileOrShowError } from '#app/shared/view/base/local-files.ts';
import LabTimelineChart from './LabTimelineChart.vue';

/** The number of marks that are drawn on each side of the selected mark. */
const MAX_MARKS_PER_SIDE = 150;
const MAX_LOG_ENTRIES = 200;
const {
  events,
  names,
  live = undefined,
} = defineProps<{
  events: readonly LabEvent[];
  names: LabEventRecording['sessions'];
  /** The live state, which is omitted for a saved recording. `session` is the ID of this window's ZooKeeper session. */
  live?:
    | ({ readonly servers: readonly LabServerState[]; readonly session: string } & Pick<
        LabViewState,
        'sceneAfter' | 'tried'
      >)
    | undefined;
  /** Whether the servers emit no protocol events, so that the Lab can only poll their state. */
  outside: boolean;
}>();
const { t, language } = useText();
const { time } = useFormat();
const showReads = ref(false);
const paused = shallowRef<{ readonly events: readonly LabEvent[]; readonly seq: number } | null>(null);

const visibleEvents = computed(() => paused.value?.events ?? events);
// `names` is a new object after every poll, but sessions are only ever added to it. So an unchanged session count means
// unchanged content, and the old object can be reused.
const labSessions = computed<LabEventRecording['sessions']>((old) =>
  old !== undefined && Object.keys(old).length === Object.keys(names).length ? old : names,
);
const session = computed(() => live?.session ?? '');
const sessions = computed(() => ({ ...labSessions.value, [session.value]: t('lab.you') }));
const marks = computed(() =>
  buildTimelineMarks(
    visibleEvents.value.filter((event) => showReads.value || !isReadEventOfNonLabClient(event, labSessions.value)),
    sessions.value,
  ),
);
const narrator = computed(
  () => new TimelineNarrator(getTranslation(language.value, 'labTimeline'), visibleEvents.value, sessions.value),
);
const index = computed(() => {
  const at = marks.value.findIndex(({ event }) => event.seq === paused.value?.seq);
  return at < 0 ? marks.value.length - 1 : at;
});
const selectedMark = computed(() => marks.value[index.value]);
const sceneAfter = computed(() => live?.sceneAfter ?? 0);
/**
 * Returns whether an event's mark is drawn on the timeline. When a walkthrough starts or ends, all earlier marks are
 * hidden. They are shown again if the user moves back to one of them.
 */
const isInVisibleScene = ({ event }: TimelineMark): boolean =>
  event.seq > sceneAfter.value || (paused.value?.seq ?? Infinity) <= sceneAfter.value;
const drawnMarks = computed(() =>
  marks.value
    .slice(Math.max(0, index.value - MAX_MARKS_PER_SIDE), index.value + MAX_MARKS_PER_SIDE)
    .filter(isInVisibleScene),
);
const lastStep = computed(() => live?.tried ?? null);
const keyMarks = computed(() => {
  const since = marks.value.filter(({ event }) => event.seq > (lastStep.value?.after ?? sceneAfter.value));
  return lastStep.value === null
    ? selectTimelineHighlights(since)
    : selectWalkthroughStepHighlights(since, lastStep.value.step);
});
const decisiveMark = computed(() =>
  lastStep.value === null ? undefined : keyMarks.value.find(({ event }) => event.kind === 'said'),
);
const servers = computed(() =>
  live && !paused.value
    ? live.servers
    : replayServerStates(marks.value.slice(0, index.value + 1).map(({ event }) => event)),
);
const layout = computed(() =>
  layOutTimeline(drawnMarks.value, (mark) => escapeControlCharacters(narrator.value.formatLabel(mark))),
);
const lanes = computed(() => sortTimelineLanes(drawnMarks.value, live?.servers.map(({ id }) => id) ?? []));
const describeMark = (mark: TimelineMark): string => escapeControlCharacters(narrator.value.formatSentence(mark));
const logEntries = computed(() => {
  const notableMarks = marks.value
    .slice(0, index.value + 2 * MAX_MARKS_PER_SIDE)
    .filter((mark) => narrator.value.isNoteworthy(mark));
  return notableMarks
    .slice(-MAX_LOG_ENTRIES)
    .reverse()
    .map((mark) => ({ mark, at: time(mark.event.at), text: describeMark(mark) }));
});

function selectMark(mark: TimelineMark | undefined): void {
  if (mark !== undefined) paused.value = { events: visibleEvents.value, seq: mark.event.seq };
}
// When a saved recording opens, select its last important event, and not the program output that follows that event.
onBeforeMount(() => selectMark(live === undefined ? keyMarks.value.at(-1) : undefined));
const list = useTemplateRef<HTMLElement>('list');
onMounted(() => list.value?.scrollTo({ top: list.value.querySelector<HTMLElement>('.selected')?.offsetTop ?? 0 }));
const onSliderInput = ({ target }: Event): void => selectMark(marks.value[(target as HTMLInputElement).valueAsNumber]);
const save = (name: string, text: string): void => saveLocalFileOrShowError(name, new TextEncoder().encode(text));
const exportMenuItems = computed(() => [
  {
    id: 'text',
    label: t('lab.saveText'),
    run: () =>
      save(
        'lab.txt',
        marks.value.map((mark) => `${new Date(mark.event.at).toISOString()} ${describeMark(mark)}\n`).join(''),
      ),
  },
  {
    id: 'json',
    label: t('lab.saveJson'),
    run: () =>
      save('lab-events.ndjson', serializeLabRecording({ events: visibleEvents.value, sessions: labSessions.value })),
  },
]);
</script>

<template>
  <div>
    <ol class="gist" :aria-label="t('lab.gist')">
      <li v-for="mark in keyMarks" :key="mark.event.seq">
        <button
          type="button"
          :class="{ action: mark.lane === '', selected: paused && mark === selectedMark }"
          @click="selectMark(mark)"
        >
          <span class="muted numeric">{{ time(mark.event.at) }}</span><span>{{ describeMark(mark) }}</span>
        </button>
      </li>
    </ol>
    <p v-if="outside" class="muted outside">{{ t('lab.apache') }}</p>
    <div class="hstack wrap">
      <h3 class="part-title">{{ t('lab.lanes') }}</h3>
      <Badge v-if="live && paused && selectedMark" variant="warning">{{
        t('lab.heldAt', { time: time(selectedMark.event.at) })
      }}</Badge>
      <Button
        v-if="live"
        size="small"
        :variant="paused ? 'primary' : 'ghost'"
        :icon="paused ? Play : Pause"
        @click="paused ? (paused = null) : selectMark(selectedMark)"
        >{{ t(paused ? 'lab.live' : 'lab.hold') }}</Button
      >
    </div>
    <LabTimelineChart
      :layout="layout"
      :lanes="lanes"
      :selected="paused ? selectedMark : undefined"
      :deciding="decisiveMark"
      :legend="!outside"
      :servers="servers"
      @choose="selectMark"
    />
    <div class="hstack wrap">
      <IconButton size="small" :icon="ChevronLeft" :label="t('lab.back')" @click="selectMark(marks[index - 1])" />
      <IconButton size="small" :icon="ChevronRight" :label="t('lab.forth')" @click="selectMark(marks[index + 1])" />
      <input
        type="range"
        min="0"
        :max="marks.length - 1"
        :value="index"
        :aria-label="t('lab.position')"
        @input="onSliderInput"
      />
      <Checkbox v-if="!outside" v-model="showReads" :label="t('lab.reads')" />
    </div>
    <p class="sentence selectable" role="status">{{ paused && selectedMark ? describeMark(selectedMark) : '' }}</p>
    <div class="hstack wrap">
      <h3 class="part-title">{{ t('lab.story') }}</h3>
      <DropdownMenu :items="exportMenuItems" align="end"
        ><Button size="small" variant="ghost">{{ t('lab.save') }}</Button></DropdownMenu
      >
      <slot />
    </div>
    <slot name="note" />
    <ol ref="list" :aria-label="t('lab.story')">
      <li v-for="{ mark, at, text } in logEntries" :key="mark.event.seq">
        <button
          type="button"
          :class="{ action: mark.lane === '', selected: paused && mark === selectedMark }"
          @click="selectMark(mark)"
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
}

.muted {
  flex: none;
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
  overflow: auto;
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

li .selected {
  background: var(--bg-selected);
}

.action {
  font-weight: var(--weight-strong);
}
</style>
