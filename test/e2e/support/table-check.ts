/**
 * Finds tables that do not fit. It judges only what the browser has drawn, and knows nothing of the column model, so it
 * also works on an earlier release.
 */

import type { JSHandle, Page } from 'playwright-core';

const ROWS =
  'tr, [role=row], .table-head:not(thead), .row-list:not([role=tree]) [role=option], .row-list [role=listitem]';

/** A text in a row, as it is drawn. */
interface DrawnText {
  readonly element: Element;
  readonly row: Element;
  readonly text: string;
  /** The visible part of each line. */
  readonly lines: readonly { left: number; right: number; top: number; bottom: number }[];
  /** The width of the element that cuts the text, or null if it is whole. */
  readonly cutAtPx: number | null;
  /** Whether the text ends beyond the edge of something that scrolls. */
  readonly needsScrolling: boolean;
}

const readDrawnTexts = (page: Page): Promise<JSHandle<DrawnText[]>> =>
  page.evaluateHandle((rowSelector) => {
    function measure(node: Node, element: Element, row: Element): DrawnText {
      const range = new Range();
      range.selectNodeContents(node);
      const whole = range.getBoundingClientRect();
      let left = -Infinity;
      let right = Infinity;
      let top = -Infinity;
      let bottom = Infinity;
      let needsScrolling = false;
      for (let outer: Element | null = element; outer !== null; outer = outer.parentElement) {
        const { overflowX, display } = getComputedStyle(outer);
        if (overflowX === 'visible' || display === 'inline') continue;
        const box = outer.getBoundingClientRect();
        // The headings of a virtual list follow the scroll position of its rows.
        const scroller = outer.contains(row) ? (outer.parentElement?.querySelector('.row-list') ?? outer) : outer;
        if ([outer, scroller].some((each) => getComputedStyle(each).overflowX === 'auto')) {
          needsScrolling = Math.min(whole.right, right) > box.right + 1.5;
          break;
        }
        [left, right] = [Math.max(left, box.left), Math.min(right, box.right)];
        if (row.contains(outer)) [top, bottom] = [Math.max(top, box.top), Math.min(bottom, box.bottom)];
      }
      const lines = [...range.getClientRects()].map((line) => ({
        left: Math.max(left, line.left),
        right: Math.min(right, line.right),
        top: Math.max(top, line.top),
        bottom: Math.min(bottom, line.bottom),
      }));
      const isCut = whole.left < left - 1 || whole.right > right + 1;
      const text = (element.closest('.node-name') ?? node).textContent?.trim() ?? '';
      return { element, row, text, lines, cutAtPx: isCut ? right - left : null, needsScrolling };
    }

    const texts: DrawnText[] = [];
    for (const row of document.querySelectorAll(rowSelector)) {
      const walker = document.createTreeWalker(row, NodeFilter.SHOW_TEXT);
      for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
        const element = node.parentElement as Element;
        if (node.textContent?.trim() === '' || element.closest('.sr-only, .monaco-editor') !== null) continue;
        if (element.checkVisibility({ visibilityProperty: true })) texts.push(measure(node, element, row));
      }
    }
    return texts;
  }, ROWS);

function findCutTexts(texts: DrawnText[]): string[] {
  const NUMBER = /^[≥<]? ?[\d.,]+ ?\S{0,3}$/;
  const ADDRESS = /^[\d.]+:\d+$/;
  const MIN_READABLE_PX = 48;

  function describeCut({ element, row, text, cutAtPx, needsScrolling }: DrawnText): string | null {
    const cells = [...(row.querySelector(':scope > :only-child')?.children ?? row.children)];
    const cell = cells.find((each) => each.contains(element)) ?? row;
    const table = row.closest('table, [role=table], .row-list') ?? row;
    const showsBars = [...table.querySelectorAll('.share')].some((bar) => bar.checkVisibility());
    const isPinned = [...row.querySelectorAll('*')].some((each) => getComputedStyle(each).position === 'sticky');

    // The ACL editor is a form, which may scroll as a whole.
    if (needsScrolling && !table.matches('.acl-table') && (showsBars || !isPinned) && cells.length > 1)
      return 'beyond the edge';
    if (cutAtPx === null) return null;
    if (row.matches('.table-head, thead tr')) return 'clipped heading';
    if (NUMBER.test(text)) return 'clipped number';
    if (ADDRESS.test(text)) return 'clipped address';
    if (element.matches('button:not([data-row], .truncate), button > .label')) return 'clipped button';
    if (showsBars && cell === cells[0]) return 'name cut beside decoration';
    return cell.getBoundingClientRect().width < MIN_READABLE_PX ? 'squeezed' : null;
  }

  return texts.flatMap((each) => {
    const problem = describeCut(each);
    return problem === null ? [] : [`${problem}: “${each.text.slice(0, 40)}”`];
  });
}

function findCollisions(texts: DrawnText[]): string[] {
  type Box = DrawnText['lines'][number];
  const overlaps = (one: Box, other: Box): boolean =>
    Math.min(one.right, other.right) - Math.max(one.left, other.left) > 1.5 &&
    Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 5;
  const isPinned = (element: Element | null, row: Element): boolean =>
    element !== null &&
    element !== row &&
    (getComputedStyle(element).position === 'sticky' || isPinned(element.parentElement, row));
  const problems: string[] = [];

  for (const [at, one] of texts.entries()) {
    const lineCount = new Set(one.lines.map(({ top }) => top)).size;
    if (lineCount > 2 && one.text.length / lineCount < 4) problems.push(`wraps by the letter: “${one.text}”`);
    for (const other of texts.slice(at + 1)) {
      if (other.row !== one.row) break;
      if (!one.lines.some((line) => other.lines.some((each) => overlaps(line, each)))) continue;
      // A pinned cell is opaque, and hides the cells that have scrolled behind it.
      if (isPinned(one.element, one.row) === isPinned(other.element, other.row))
        problems.push(`overlap: “${one.text}” and “${other.text}”`);
    }
  }

  const controls = [...document.querySelectorAll('.panel-area > .bar :is(button, input)')];
  for (const tab of controls.filter(({ role }) => role === 'tab'))
    if (controls.some((each) => each !== tab && overlaps(tab.getBoundingClientRect(), each.getBoundingClientRect())))
      problems.push(`covered tab: “${tab.textContent.trim()}”`);
  return problems;
}

/** Finds the parts of a view that the user would have to scroll to, or cannot reach at all. */
function findCrampedParts(): string[] {
  const MIN_ROWS = 3;
  const MIN_DIFF_PX = 54;
  const SCROLLING_PARTS = '.table-frame, table, [role=tablist], .row-list, .monaco-editor, .board, .sr-only';

  /** A narrower view stacks its form above its rows, and has to scroll. */
  const MIN_UNSCROLLED_PAGE_PX = 400;

  /** Returns the size of the part of an element that is drawn within its ancestors. */
  function measureVisible(element: Element): { width: number; height: number } {
    let { left, right, top, bottom } = element.getBoundingClientRect();
    for (let outer = element.parentElement; outer !== null; outer = outer.parentElement) {
      if (getComputedStyle(outer).overflowY === 'visible') continue;
      const box = outer.getBoundingClientRect();
      [left, right] = [Math.max(left, box.left), Math.min(right, box.right)];
      if (outer.matches('section:is(.page, .changes-view)') && box.width < MIN_UNSCROLLED_PAGE_PX) break;
      [top, bottom] = [Math.max(top, box.top), Math.min(bottom, box.bottom)];
    }
    return { width: Math.max(0, right - left), height: Math.max(0, bottom - top) };
  }

  const scope = document.querySelector('[role=dialog]') ?? document;
  const listShown = (selector: string): Element[] =>
    [...scope.querySelectorAll(selector)].filter((each) => each.checkVisibility({ visibilityProperty: true }));
  const problems: string[] = [];

  for (const list of listShown('.row-list:not([role=tree])')) {
    const rows = [...list.querySelectorAll('[aria-posinset]')];
    const rowCount = Math.floor((measureVisible(list).height + 1) / (rows[0]?.clientHeight ?? 1));
    if (rowCount < Math.min(MIN_ROWS, rows.length)) problems.push(`only ${rowCount} rows: “${list.ariaLabel}”`);
  }

  for (const diff of listShown('.lines[role=group]').slice(0, 1)) {
    const { height } = measureVisible(diff);
    if (height < Math.min(MIN_DIFF_PX, diff.scrollHeight) - 1)
      problems.push(`diff at the bottom edge: ${Math.round(height)} px are visible`);
  }

  for (const page of listShown('section.page'))
    if (page.scrollWidth > page.clientWidth + 1) problems.push(`wider than its pane: “${page.ariaLabel}”`);

  for (const control of listShown('button, input')) {
    if (control.closest('section.page, aside, .panel-area, [role=dialog]') === null) continue;
    if (control.closest(SCROLLING_PARTS) !== null) continue;
    if (measureVisible(control).width < control.getBoundingClientRect().width - 2)
      problems.push(`clipped control: “${control.ariaLabel ?? control.textContent.trim().slice(0, 40)}”`);
  }
  return problems;
}

export async function findTableProblems(page: Page): Promise<string[]> {
  await using texts = await readDrawnTexts(page);
  const problems = [
    await texts.evaluate(findCutTexts),
    await texts.evaluate(findCollisions),
    await page.evaluate(findCrampedParts),
  ];
  return [...new Set(problems.flat())];
}
