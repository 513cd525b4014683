/** Opens the menu of a table, and copies its rows. */

import { nextTick, shallowRef, type Ref } from 'vue';
import { isTextField } from '../../base/edit-commands.ts';
import { useText } from '../../i18n/use-text.ts';
import { getPressedShortcut } from '../../stores/commands.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { useCopyToClipboard } from '../base/use-copy-to-clipboard.ts';
import type { CellTexts } from './column.ts';
import { formatRecords, formatRenderedRows } from './row-text.ts';
import type { ColumnLayout } from './use-column-layout.ts';

export type CopyScope = 'row' | 'checked' | 'shown';

const ROW = '.table-row:not(.table-head)';

interface OpenMenu {
  /** Each menu has its own component, because the previous one may still be closing. */
  readonly id: number;
  readonly x: number;
  readonly y: number;
  readonly scopes: readonly CopyScope[];
  /** The text of the row that the menu belongs to. A virtual list may reuse its element while the menu is open. */
  readonly rowText: string;
  readonly opener: Element | null;
}

export interface TableMenuSource {
  readonly frame: Readonly<Ref<HTMLElement | null>>;
  readonly layout: ColumnLayout;
  readonly isVirtual: () => boolean;
  readonly listChecked: () => readonly unknown[];
  /** Returns undefined if no checked row is missing from the table. */
  readonly loadChecked: () => Promise<void> | undefined;
  /** Returns undefined if the table has the texts of all its rows. */
  readonly readTexts: (rows: readonly never[]) => Promise<CellTexts<never>> | undefined;
}

/** The browser's own menu and shortcut apply to a field and to selected text. */
const isAboutText = ({ target, currentTarget }: Event): boolean =>
  isTextField(target) ||
  (getSelection()?.isCollapsed === false && (currentTarget as Node).contains(getSelection()?.anchorNode ?? null));

export function useTableMenu({ frame, layout, isVirtual, listChecked, loadChecked, readTexts }: TableMenuSource) {
  const { t } = useText();
  const toasts = useToastsStore();
  const copyText = useCopyToClipboard();
  const menu = shallowRef<OpenMenu | null>(null);
  let latest: OpenMenu | undefined;

  const listRows = (selector: string): Element[] => [...(frame.value?.querySelectorAll(selector) ?? [])];
  const formatRows = (rows: readonly Element[]): string => formatRenderedRows(layout.placed.value, rows);

  /** In a virtual list, the focus is on the list or on an element around the row. */
  function findRow(target: EventTarget | null): Element | undefined {
    if (!(target instanceof Element)) return undefined;
    return target.closest(ROW) ?? listRows(`.active > ${ROW}`).find((row) => target.contains(row));
  }

  async function copyChecked(): Promise<void> {
    const loading = loadChecked();
    // The table gets the new rows with its next update.
    if (loading !== undefined) await loading.then(() => nextTick());

    const checked = listChecked() as readonly never[];
    const rendered = listRows(`[aria-selected=true] > ${ROW}`);
    const reading = readTexts(checked);
    if (reading === undefined && rendered.length === checked.length) await copyText(formatRows(rendered));
    else await copyText(formatRecords(layout.placed.value, checked, reading && (await reading)));
  }

  function copy(scope: CopyScope): void {
    if (scope === 'row') void copyText(latest?.rowText ?? '');
    else if (scope === 'shown') void copyText(formatRows(listRows(ROW)));
    else copyChecked().catch((thrown: unknown) => toasts.showError(t('common.table.readFailed'), thrown));
  }

  function open(x: number, y: number, row?: Element): void {
    const scopes: CopyScope[] = row ? ['row'] : [];
    if (listChecked().length > 0) scopes.push('checked');
    if (!isVirtual() && listRows(ROW).length > 0) scopes.push('shown');
    const rowText = row ? formatRows([row]) : '';
    menu.value = latest = { id: (latest?.id ?? 0) + 1, x, y, scopes, rowText, opener: document.activeElement };
  }

  function onClosed({ id, opener }: OpenMenu): void {
    if (menu.value?.id !== id) return;
    menu.value = null;
    const isFocusLost = document.activeElement === document.body || document.activeElement?.closest('[role=menu]');
    if (isFocusLost && opener instanceof HTMLElement) opener.focus({ preventScroll: true });
  }

  function onContextMenu(event: MouseEvent): void {
    const row = findRow(event.target);
    const isOnHeading = (event.target as Element).closest('.table-top, .table-menu') !== null;
    if (event.defaultPrevented || isAboutText(event) || (row === undefined && !isOnHeading)) return;
    event.preventDefault();
    open(event.clientX, event.clientY, row);
  }

  function onKey(event: KeyboardEvent): void {
    if (event.defaultPrevented || getPressedShortcut(event) !== 'Mod+C' || isAboutText(event)) return;
    const row = findRow(event.target);
    if (listChecked().length > 0) copy('checked');
    else if (row) void copyText(formatRows([row]));
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  return { menu, open, copy, onClosed, onContextMenu, onKey };
}
