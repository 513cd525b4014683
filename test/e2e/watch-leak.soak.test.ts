/** Finds a client that has leaked 150,000 watches on the production rig. Their list has more than 10 MB. */

import { expect, onTestFinished, test } from 'vitest';
import { formatHexId } from '#core/model/zxid.ts';
import { connect } from '#hosts/library/client.ts';
import { runCliCommand } from '../interop/transfer/support.ts';
import { createTemporaryDirectory } from '../support/process-guard.ts';
import { startProductionRig } from '../support/production-rig.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshotVariants, closeAppPages, openAppPage } from './support/browser.ts';
import { runPaletteCommand, waitUntilConnected } from './support/workbench.ts';

describeWithPrerequisites(['chromium', 'java', 'zookeeper'], 'a leak of watches', () => {
  test('the command and the window name its session and subtree', { timeout: 400_000 }, async () => {
    const config = { '4lw.commands.whitelist': '*' };
    const rig = await startProductionRig({ products: false, writer: false, dataZnodes: 100, config });
    onTestFinished(() => rig.stop());
    const leaker = await connect(rig.ensemble.server(2).connectString);
    onTestFinished(() => leaker.close());
    const watch = (): void => undefined;
    const leak = (id: number) => leaker.exists(`/apps/shop/orders/${String(id).padStart(48, '0')}/done`, { watch });
    for (let first = 0; first < 150_000; first += 10_000)
      await Promise.all(Array.from({ length: 10_000 }, (_, index) => leak(first + index)));
    const session = formatHexId(leaker.sessionId);

    const { err } = await runCliCommand({ home: createTemporaryDirectory() }, 'sessions', rig.address, '--watches');
    expect(err).toContain(`150,000 on ${rig.getAddress(2)}`);
    expect(err).toMatch(new RegExp(`${session} .* has 150,000 data watches\n +150,000 below /apps/shop/orders\n`));

    const app = await startWebApp(rig.address);
    onTestFinished(() => closeAppPages().then(() => app.stop()));
    const { page } = await openAppPage(app.url, { width: 1366, height: 768 });
    await waitUntilConnected(page);
    await runPaletteCommand(page, 'Show sessions');
    await page.getByText(session).click();
    await page.getByText(/The servers have 150,0\d\d data watches/).waitFor();
    await page.getByRole('button', { name: 'List all watches' }).click();
    await page.getByText('Subtrees with most watches').waitFor();
    await captureScreenshotVariants(app, page, 'watch-leak');
  });
});
