<script setup lang="ts">
/**
 * Shows notices below the editor for a value that is null, empty, binary or too large, or that has unusual line
 * endings.
 */
import { computed } from 'vue';
import { decodeCounterValue } from '../../values/view/value-kind.ts';
import { joinText } from '../../shared/view/i18n/join-text.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import type { ZnodeValueBytes } from '../../znodes/view/stores/node.ts';
import Button from '../../shared/view/components/base/Button.vue';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import type { ValueEditorModel } from './use-value-editor-model.ts';

const { view, data, content, access } = defineProps<{
  view: ValueEditorModel;
  data: ZnodeValueBytes;
  /**
   * The znode data after encoding layers such as gzip or Base64 have been decoded. It is null if another notice already
   * explains what the editor shows.
   */
  content: ZnodeValueBytes;
  access: ZnodeEditRestrictions;
  tooLarge: boolean;
  childCount: number;
}>();
const emit = defineEmits<{ showChildren: [] }>();
const NO_BYTES = new Uint8Array(0);
const { t, count } = useText();
const commands = useCommandsStore();
const { number, bytes } = useFormat();

const note = computed(() => view.shown.value.note);
const hint = computed(() => {
  const { hint: detectedHint } = view.detected.value;
  if (detectedHint === null || content === null) return '';
  const value = decodeCounterValue(content);
  if (detectedHint === 'counter' && value === null) return '';
  const what = t(`node.data.hints.${detectedHint}`, {
    bits: content.length * 8,
    value: value === null ? '' : number(value),
  });
  return t('node.data.looksLike', { what });
});
const binaryText = computed(() => {
  if (note.value === 'notUtf8')
    return joinText(t(view.mode.value === 'auto' ? 'node.data.controls' : 'node.data.notUtf8'), hint.value);
  return joinText(t('node.data.controls'), hint.value);
});
</script>

<template>
  <NoticeBar
    v-if="tooLarge && data"
    severity="error"
    :text="
      t('node.data.tooLarge', {
        size: number(data.length),
        over: number(data.length - access.maxDataBytes),
        limit: access.juteMaxBuffer,
        needed: access.juteMaxBuffer + data.length - access.maxDataBytes,
      })
    "
  >
    <Button size="small" @click="commands.run('editConnection')">{{ t('node.data.settings') }}</Button>
  </NoticeBar>
  <NoticeBar v-if="data === null" :text="t('node.data.isNull')">
    <Button v-if="childCount > 0" size="small" @click="emit('showChildren')">{{
      count('node.data.showChildren', childCount)
    }}</Button>
    <Button v-if="access.canEdit" size="small" variant="ghost" @click="view.replaceValue(NO_BYTES)">{{
      t('node.data.setEmpty')
    }}</Button>
  </NoticeBar>
  <NoticeBar v-else-if="data.length === 0" :text="t('node.data.isEmpty')">
    <Button v-if="childCount > 0" size="small" @click="emit('showChildren')">{{
      count('node.data.showChildren', childCount)
    }}</Button>
    <Button v-if="access.canEdit" size="small" variant="ghost" @click="view.replaceValue(null)">{{
      t('node.data.setNull')
    }}</Button>
  </NoticeBar>
  <template v-else-if="content">
    <NoticeBar v-if="note === 'notUtf8' || note === 'controls'" :text="binaryText">
      <Button v-if="note === 'controls'" size="small" variant="ghost" @click="view.setMode('text')">{{
        t('node.data.showAsText')
      }}</Button>
    </NoticeBar>
    <NoticeBar v-else-if="note === 'huge'" :text="t('node.data.huge', { size: bytes(content.length) })">
      <Button size="small" variant="ghost" @click="view.setMode('text')">{{ t('node.data.showAsText') }}</Button>
    </NoticeBar>
    <NoticeBar
      v-else-if="note === 'mixedLineEndings' || note === 'oldMacLineEndings'"
      severity="warning"
      :text="t(`node.data.${note}`)"
    >
      <template v-if="access.canEdit">
        <Button size="small" @click="view.setLineEnding('lf')">{{ t('node.data.useLf') }}</Button>
        <Button size="small" @click="view.setLineEnding('crlf')">{{ t('node.data.useCrlf') }}</Button>
        <Button size="small" @click="view.setMode('hex')">{{ t('node.data.showAsHex') }}</Button>
      </template>
    </NoticeBar>
    <NoticeBar v-if="view.longLine.value && view.shown.value.mode !== 'hex'" :text="t('node.data.longLine')" />
  </template>
</template>
