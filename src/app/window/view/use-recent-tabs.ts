/**
 * Switches between the focused group's tabs by their last use. While the modifier key is held, each step goes further
 * back, and only the tab on which it is released counts as used.
 */

import { useEventListener } from '@vueuse/core';
import { watch } from 'vue';
import { getActiveTab, listGroupTabs, toTabKey, type TabRef } from '../../workbench/view/editor-groups.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';

const MAX_REMEMBERED_TABS = 200;

/** Returns a function that goes to the next older (1) or the next newer (-1) tab, and wraps around. */
export function useRecentTabs(): (step: -1 | 1) => void {
  const workbench = useWorkbenchStore();
  /** The keys of the tabs, most recently used first. */
  let usedKeys: readonly string[] = [];
  /** The tab to which the user has stepped, while the modifier key is still held. */
  let visitedKey: string | null = null;
  let isModifierHeld = false;

  function getActiveKey(): string | null {
    const tab = getActiveTab(workbench.groups, workbench.groups.focus);
    return tab && toTabKey(tab);
  }

  function recordUse(key: string | null): void {
    if (key !== null) usedKeys = [key, ...usedKeys.filter((other) => other !== key)].slice(0, MAX_REMEMBERED_TABS);
  }

  function endVisit(): void {
    recordUse(visitedKey);
    visitedKey = null;
  }

  function setModifierHeld(isHeld: boolean): void {
    isModifierHeld = isHeld;
    if (!isHeld) endVisit();
  }

  function onActiveTab(key: string | null): void {
    if (key === visitedKey) return;
    endVisit();
    recordUse(key);
  }

  function getAge(tab: TabRef): number {
    const at = usedKeys.indexOf(toTabKey(tab));
    return at === -1 ? usedKeys.length : at;
  }

  watch(getActiveKey, onActiveTab, { flush: 'sync', immediate: true });
  useEventListener(['keydown', 'keyup'], (event) => setModifierHeld(event.ctrlKey || event.altKey), { capture: true });
  useEventListener('blur', () => setModifierHeld(false));

  return (step) => {
    const tabs = listGroupTabs(workbench.groups, workbench.groups.focus).toSorted((a, b) => getAge(a) - getAge(b));
    const at = tabs.map(toTabKey).indexOf(getActiveKey() ?? '');
    const next = tabs[(at + step + tabs.length) % tabs.length];
    if (next === undefined) return;

    visitedKey = toTabKey(next);
    workbench.activateTab(next.connectionId, next.path);
    if (!isModifierHeld) endVisit();
  };
}
