/** Servers that are saved as production keep their safeguards under a second connection name. */

import { expect, test } from 'vitest';
import { PROFILE_DEFAULTS } from '../../src/app/contract/connections.ts';
import { describeWith } from '../support/requirements.ts';
import { gallery } from './support/browser.ts';
import { useSuite } from './support/suite.ts';
import { goTo, paste, saveButton, waitForText } from './support/workbench.ts';

describeWith(['chromium', 'java', 'zookeeper', 'kazoo'], 'a second connection to production servers', () => {
  const suite = useSuite();

  test('shows a warning and asks before it saves', async () => {
    await suite.other.create('/limit', Buffer.from('30'));
    const { page, app } = await suite.open(undefined, { name: 'scratch', environment: 'development' });
    await goTo(page, '/limit');
    await waitForText(page, '/limit', '30');
    const production = { name: 'orders-prod', environment: 'production', readOnly: true } as const;
    const connectString = `${suite.server.connectString}/orders`;
    const api = await app.api();
    await api.call('profiles.save', { ...PROFILE_DEFAULTS, ...production, id: null, auth: [], connectString });
    await page.getByRole('alert').getByText('These servers are saved as production in “orders-prod”').waitFor();
    await gallery(app, page, 'production-alias');
    await paste(page, '/limit', '31');
    await saveButton(page, '/limit').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Save' }).waitFor();
    expect((await suite.other.get('/limit')).data.toString()).toBe('30');
  });
});
