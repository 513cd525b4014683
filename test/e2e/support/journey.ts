/** The window of the journey in main-workflow.test.ts, and the record of the questions that it asks. */

import type { Page } from 'playwright-core';
import { launchApp } from '../../desktop/support/app.ts';
import { DesktopSession } from '../../desktop/support/session.ts';
import { startWebApp } from './app.ts';
import { openAppPage, type AppPage, captureScreenshot, captureScreenshotVariants } from './browser.ts';

export interface JourneyWindow extends AppPage {
  capture(name: string): Promise<void>;
}

async function openInElectron(): Promise<AppPage> {
  const session = await DesktopSession.start();
  const installed = process.env['ZOOSCOPE_DESKTOP'];
  const dataDirectory = session.createDirectory('data');
  const { page } = await launchApp(session, { dataDirectory, ...(installed ? { command: [installed] } : {}) });
  const complaints: string[] = [];
  page.on('console', (message) => ['error', 'warning'].includes(message.type()) && complaints.push(message.text()));
  page.on('pageerror', (error) => complaints.push(error.stack ?? error.message));
  return { page, complaints, close: () => session.stop() };
}

/** Starts the app as on a new machine, in Chromium or, with ZOOSCOPE_JOURNEY=desktop, in Electron. */
export async function openJourneyWindow(): Promise<JourneyWindow> {
  if (process.env['ZOOSCOPE_JOURNEY'] === 'desktop') {
    const desktop = await openInElectron();
    return { ...desktop, capture: (name) => captureScreenshot(desktop.page, name) };
  }
  const app = await startWebApp(null);
  const opened = await openAppPage(app.url, { width: 1366, height: 768 });
  return {
    ...opened,
    capture: (name) => captureScreenshotVariants(app, opened.page, name),
    close: () => opened.close().then(() => app.stop()),
  };
}

/**
 * Records each dialog and review by its title, and each name to type or box to tick before a write.
 *
 * @returns A function that returns the questions since its last call.
 */
export async function recordQuestions(page: Page): Promise<() => Promise<string[]>> {
  const recorder = await page.evaluateHandle(() => {
    const seen = new WeakSet<Element>();
    const questions: Element[] = [];
    new MutationObserver(() => {
      for (const element of document.querySelectorAll('[role$=dialog] h2, .review .page, label')) {
        const isQuestion =
          element.matches('h2, section, .consent *') || /to confirm|anyway|I understand/.test(element.textContent);
        if (!isQuestion || seen.has(element)) continue;
        seen.add(element);
        questions.push(element);
      }
    }).observe(document.body, { subtree: true, childList: true });
    return questions;
  });
  return () =>
    recorder.evaluate((questions) =>
      questions
        .splice(0)
        .map(({ ariaLabel, textContent }) => ariaLabel ?? textContent.trim().replace(/ on the production .*/, '')),
    );
}
