<script setup lang="ts">
/** Shows a znode's Stat and ACL beside the content of a sub-tab, or below it in a narrow group. */
import { computed, useTemplateRef } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { decodeReadableName, maskZnodeNames } from '#core/values/readable-names.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { INSPECTOR_WIDTH_LIMITS_PX, useInspectorPreferencesStore } from './stores/inspector-preferences.ts';
import { getServerValue, type NodeEditorState } from '../../znodes/view/stores/node.ts';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';
import InspectorAcl from '../../acl/view/InspectorAcl.vue';
import InspectorStat from './InspectorStat.vue';
import NodeReadInfo from './NodeReadInfo.vue';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import { useRegionLabel } from '../../shared/view/base/editor-group-context.ts';

const KEY_STEP_PX = 16;

const { doc } = defineProps<{ doc: NodeEditorState; access: ZnodeEditRestrictions }>();
const emit = defineEmits<{ editAcl: [] }>();
const { t } = useText();
const toRegionLabel = useRegionLabel();
const copyText = useCopyToClipboard();
const store = useInspectorPreferencesStore();
const frame = useTemplateRef<HTMLElement>('frame');

const widthPx = computed(() => store.preferences.widthPx);
const stat = computed(() => getServerValue(doc)?.stat);
const name = computed(() => getZnodeName(doc.path));
const readable = computed(() => decodeReadableName(name.value));

function onPointerDown(event: PointerEvent): void {
  (event.target as Element).setPointerCapture(event.pointerId);
}

function onPointerMove(event: PointerEvent): void {
  if (frame.value !== null && (event.target as Element).hasPointerCapture(event.pointerId))
    store.resize(frame.value.getBoundingClientRect().right - event.clientX);
}
</script>

<template>
  <section
    ref="frame"
    class="inspector"
    :aria-label="toRegionLabel(t('node.inspector.label', { path: doc.path }))"
    :style="{ '--width': `${widthPx}px` }"
  >
    <div
      class="handle"
      role="separator"
      tabindex="0"
      aria-orientation="vertical"
      :aria-label="t('node.inspector.resize')"
      :aria-valuenow="widthPx"
      :aria-valuemin="INSPECTOR_WIDTH_LIMITS_PX.min"
      :aria-valuemax="INSPECTOR_WIDTH_LIMITS_PX.max"
      @pointerdown.prevent="onPointerDown"
      @pointermove="onPointerMove"
      @keydown.left.exact.prevent="store.resize(widthPx + KEY_STEP_PX)"
      @keydown.right.exact.prevent="store.resize(widthPx - KEY_STEP_PX)"
    />
    <div class="sections">
      <section v-if="doc.base?.noStat">
        <header>
          <h3>{{ t('file.noStatTitle') }}</h3>
        </header>
        <p class="muted break-anywhere">{{ t('file.noStatText') }}</p>
      </section>
      <InspectorStat
        v-else-if="stat || !doc.failure"
        :connection-id="doc.connectionId"
        :stat="stat"
        :path="doc.path"
        :session-id="access.sessionId"
      />
      <section v-if="readable">
        <header>
          <h3>{{ t('node.inspector.storedName') }}</h3>
          <button type="button" class="link" @click="copyText(name)">{{ t('command.copyName') }}</button>
        </header>
        <p class="muted break-anywhere mono selectable">{{ escapeForDisplay(maskZnodeNames(name)) }}</p>
        <header class="decoded">
          <h3>{{ t('node.inspector.decodedName') }}</h3>
        </header>
        <p class="muted break-anywhere mono selectable">{{ escapeForDisplay(readable.decoded) }}</p>
      </section>
      <!-- The ACL arrives later, so no section follows directly below it. -->
      <InspectorAcl v-if="access.capabilities.acls" :doc="doc" :access="access" @edit="emit('editAcl')" />
      <section v-if="doc.base || !doc.failure" class="source">
        <NodeReadInfo v-if="doc.base" :connection-id="doc.connectionId" :value="doc.base" :access="access" />
      </section>
    </div>
  </section>
</template>

<style scoped>
.inspector {
  position: relative;
  display: flex;
  flex: none;
  width: var(--width);
  max-width: 50%;
  min-height: 0;
  border-inline-start: 1px solid var(--line);
  background: var(--bg-sunken);
  font-size: var(--text-sm);
}

.handle {
  position: absolute;
  z-index: var(--layer-sticky);
  inset: 0 auto 0 -2px;
  width: 5px;
  cursor: col-resize;
  touch-action: none;
}

.handle:is(:hover, :focus-visible) {
  outline: none;
  background: var(--focus);
}

.sections {
  display: flex;
  flex: 1;
  flex-direction: column;
  min-width: 0;
  overflow: auto;
}

.sections > * {
  flex: none;
  padding: 10px var(--s-4);
}

.sections > * + * {
  border-top: 1px solid var(--line);
}

.sections :deep(header) {
  display: flex;
  align-items: center;
  gap: var(--s-3);
  min-height: var(--control-small);
}

.sections :deep(h3) {
  flex: 1;
  font-size: var(--text-md);
  font-weight: var(--weight-strong);
}

.decoded {
  margin-top: var(--s-2);
}

.source {
  box-sizing: content-box;
  min-height: 1lh;
  margin-top: auto;
  font-size: var(--text-xs);
}

.source :deep(.truncate) {
  white-space: normal;
}

@container znode (width < 720px) {
  .inspector {
    width: auto;
    max-width: none;
    /* The height must not depend on the ACL, which arrives later. */
    height: min(42%, 340px);
    border-top: 1px solid var(--line);
    border-inline-start: 0;
  }

  .handle {
    display: none;
  }

  .sections > * {
    padding: 6px var(--s-6);
  }
}
</style>
