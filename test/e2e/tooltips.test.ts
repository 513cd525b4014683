import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { navigateToNode } from './support/workbench.ts';

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'a tooltip', () => {
  const suite = setUpBrowserSuite();

  test('opens on hover and on keyboard focus, one at a time, and does not block the button below it', async () => {
    const { page } = await suite.open();
    await navigateToNode(page, '/zookeeper');
    const button = page.getByRole('button', { name: 'Collapse all' });
    const tooltip = page.locator('.tooltip', { hasText: 'Collapse all' });
    await button.hover();
    await tooltip.hover({ force: true });
    await tooltip.waitFor({ state: 'detached' });

    await button.press('Shift+Tab');
    await page.keyboard.press('Tab');
    await tooltip.waitFor();
    const description = page.locator(`[id="${await button.getAttribute('aria-describedby')}"]`);
    expect(await description.textContent()).toBe('Collapse all');
    await page.keyboard.press('Escape');
    await tooltip.waitFor({ state: 'detached' });

    await button.press('Shift+Tab');
    await page.locator('.tooltip').waitFor();
    await button.hover();
    await tooltip.waitFor();
    expect(await page.locator('.tooltip').count()).toBe(1);
  });
});
