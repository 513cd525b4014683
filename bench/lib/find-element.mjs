/// <reference lib="dom" />

/**
 * Waits in the page for an element with the given text, and returns its whole text.
 * @param {{ selector: string, text: string, click?: boolean }} target
 */
export async function findElement({ selector, text, click }) {
  for (const deadline = performance.now() + 60_000; performance.now() < deadline;) {
    const element = [...document.querySelectorAll(selector)].find((each) => each.textContent?.includes(text));
    if (click) element?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    if (element !== undefined) return element.textContent?.trim();
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  throw new Error(`Found no ${selector} with the text "${text}" within a minute.`);
}
