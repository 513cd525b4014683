/** Compares two stored values as the editor lays them out, and places the marks in the editor's text. */

import { findChangedLines } from '#core/model/line-diff.ts';
import { formatJson } from '#core/values/json-text.ts';
import type { ValueLayerName } from '#core/values/layers.ts';
import { findRepeatedSecrets, findSecretsOfValue, type MaskableText } from '#core/values/maskable-text.ts';
import { decodePropertiesEscapes } from '#core/values/properties-escapes.ts';
import { mergeSpans } from '#core/values/secrets.ts';
import { decodeJson } from '../decode-json.ts';
import { buildValueDiffSides } from '../layered-value.ts';
import { mapPair, type Pair } from '../value-difference.ts';
import { detectValueKind } from '../value-kind.ts';
import { MAX_BYTES_TO_OPEN_AS_TEXT } from '../view-mode.ts';
import { formatXml } from '../xml-layout.ts';
import { alignLines, findLineMarks, splitLines, type LineMark, type LineMarks } from './find-line-marks.ts';

const LAYOUTS = {
  stored: (text: string) => text,
  json: formatJson,
  xml: formatXml,
  properties: decodePropertiesEscapes,
  decodedJson: decodeJson,
} as const;

export interface MarkRequest {
  readonly path: string;
  readonly values: Pair<Uint8Array | null>;
  readonly layers: readonly ValueLayerName[];
  readonly layout: keyof typeof LAYOUTS;
  /** The result of `isSecretZnode`. */
  readonly isSecret: boolean;
  /** The text in the editor, which may be a draft of the second value. It is null if the value is shown in another way. */
  readonly shownText: string | null;
}

function decodeText(data: Uint8Array | null): string | null {
  if ((data?.length ?? 0) > MAX_BYTES_TO_OPEN_AS_TEXT) return null;
  const { kind, form } = detectValueKind(data);
  return kind === 'binary' ? null : (form?.text ?? '');
}

/** A secret of the new text is also hidden where the old text has it under an ordinary name. */
function findSecrets(texts: Pair<string>, { path, isSecret }: MarkRequest): Pair<MaskableText> {
  const [old, next] = mapPair(texts, (text) => findSecretsOfValue(text, { name: path, isSecret: () => isSecret }));
  return [{ text: old.text, secrets: mergeSpans([...old.secrets, ...findRepeatedSecrets(old.text, next)]) }, next];
}

/** A line that the user has edited loses its mark. */
function moveIntoDraft(marks: readonly LineMark[], text: string, draft: string): LineMark[] {
  const [lines, draftLines] = mapPair([text, draft], splitLines);
  const changed = findChangedLines(lines, draftLines);
  const { places } = alignLines(changed, [lines.length, draftLines.length]);
  return marks
    .filter(({ line }) => !changed.before.has(line))
    .map((mark) => ({ ...mark, line: places[mark.line] ?? draftLines.length }));
}

export function markValue(request: MarkRequest): LineMarks {
  const { path, values, layers, layout, shownText } = request;
  const [old, next] = mapPair(buildValueDiffSides(values, layers), ({ data }) => decodeText(data));
  if (old === null || next === null) return { changes: null, marks: [] };

  const texts = mapPair([old, next], (text) => LAYOUTS[layout](text) ?? text);
  const { changes, marks } = findLineMarks(findSecrets(texts, request), path);
  return { changes, marks: shownText === null ? [] : moveIntoDraft(marks, texts[1], shownText) };
}
