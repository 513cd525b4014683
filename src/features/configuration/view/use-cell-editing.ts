/** Decides whether a row of the key/value table is edited in its cell or in the side editor. */

import { ref, shallowRef } from 'vue';
import { flushPendingEdits } from '#app/shared/view/base/pending-edits.ts';
import { maskHiddenSecrets } from '#app/values/view/hidden-secrets.ts';
import { decodeUtf8Text } from '#app/values/view/utf8-text.ts';
import { decodeEscapesIfProperties } from '#core/values/properties-escapes.ts';
import { decodeValueAsText } from '#core/values/value-text.ts';
import {
  toConfigZnodeDataAndStat,
  type ConfigZnodeBytes,
  type ConfigZnodeDataAndStat,
  type PendingConfigEdits,
} from './config-edits.ts';
import type { ConfigTableRow } from './config-rows.ts';

const MAX_CELL_BYTES = 1_000;
/** Matches what a text field drops or does not show, such as a line break or a zero-width space. */
const INVISIBLE_CHARACTER = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u;

export interface CellEdit {
  readonly name: string;
  readonly path: string;
  /** The znode as the user saw it. A later change by another client is a conflict. */
  readonly base: ConfigZnodeDataAndStat;
  /** The value when the field opened, which Escape restores. */
  readonly data: ConfigZnodeBytes;
  readonly text: string;
}

/** Returns null for a value that needs the side editor, because of a mask, a line break, an encoding or its size. */
function toCellText(data: ConfigZnodeBytes, path: string): string | null {
  if (data === null || data.length === 0) return '';
  const form = data.length > MAX_CELL_BYTES ? null : decodeUtf8Text(data);
  if (form === null || form.bom || INVISIBLE_CHARACTER.test(form.text)) return null;

  const { text } = form;
  const isEncoded = decodeValueAsText(data).labels.length > 0 || decodeEscapesIfProperties(text) !== text;
  const isMasked = maskHiddenSecrets(text, { isWholeValue: false, path }) !== text;
  return isEncoded || isMasked ? null : text;
}

function toCellEdit({ name, here }: ConfigTableRow, edits: PendingConfigEdits): CellEdit | null {
  if (here === null) return null;
  const edit = edits.get(here.path);
  const base = edit?.before ?? toConfigZnodeDataAndStat(here);
  // The side editor explains a conflict. It also keeps masking a stored secret whose key has been edited.
  if (base === null || edit?.theirs !== undefined || toCellText(base.data, here.path) === null) return null;

  const { data } = edit ?? base;
  const text = toCellText(data, here.path);
  return text === null ? null : { name, path: here.path, base, data, text };
}

/** @param mayEditInCell Returns false for a row that is read-only or hidden as a secret. */
export function useCellEditing(
  getRows: () => readonly ConfigTableRow[],
  getEdits: () => PendingConfigEdits,
  mayEditInCell: (row: ConfigTableRow) => boolean,
) {
  /** The name of the row in the side editor. */
  const selected = ref<string | null>(null);
  const cellEdit = shallowRef<CellEdit | null>(null);
  /** The name of the row that the last click has selected or deselected. */
  let clickedName: string | null = null;

  function select(name: string | null): void {
    clickedName = name ?? selected.value;
    selected.value = name;
  }

  function edit(row: ConfigTableRow): void {
    flushPendingEdits();
    cellEdit.value = mayEditInCell(row) ? toCellEdit(row, getEdits()) : null;
    selected.value = cellEdit.value === null ? row.name : null;
  }

  /**
   * The first click of a double click opens the side editor, which may then be under the pointer. The second click
   * therefore edits the row of the first, wherever it lands.
   */
  function captureClick(event: MouseEvent): void {
    const row = event.detail === 2 ? getRows().find(({ name }) => name === clickedName) : undefined;
    clickedName = null;
    if (row === undefined) return;

    event.stopPropagation();
    edit(row);
  }

  return { selected, cellEdit, select, edit, captureClick };
}
