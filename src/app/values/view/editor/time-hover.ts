/** Shows the date when the pointer rests on a Unix time, in every editor and diff. */

import type { editor, languages } from 'monaco-editor/editor';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { isMaskedRange } from './secret-masks.ts';
import { findUnixTimeAt } from './unix-time.ts';

const HOVER_HEIGHT_PX = 70;

/** Opens a hover upwards near the bottom of an editor. Monaco considers only the page, so the pane would clip it. */
export function keepHoverInside(codeEditor: editor.ICodeEditor): void {
  let isAbove = false;
  codeEditor.onMouseMove(({ event: { browserEvent } }) => {
    const { bottom } = codeEditor.getContainerDomNode().getBoundingClientRect();
    const isNearBottom = bottom - browserEvent.clientY < HOVER_HEIGHT_PX;
    if (isNearBottom === isAbove) return;

    isAbove = isNearBottom;
    codeEditor.updateOptions({ hover: { above: isAbove } });
  });
}

export const timeHoverProvider: languages.HoverProvider = {
  provideHover(model, { lineNumber, column }) {
    const time = findUnixTimeAt(model.getLineContent(lineNumber), column - 1);
    if (time === null) return null;

    const { start, end, unit, atMs } = time;
    const range = {
      startLineNumber: lineNumber,
      startColumn: start + 1,
      endLineNumber: lineNumber,
      endColumn: end + 1,
    };
    // The date would reveal the digits.
    if (isMaskedRange(model, range)) return null;

    const local = useText().t(`value.unixTime.${unit}`, { time: useFormat().dateTime(atMs) });
    const utc = new Date(atMs).toISOString().replace('.000Z', 'Z');
    return { range, contents: [{ value: local }, { value: utc }] };
  },
};
