/** The footer of a comparison says what the copy of the checked rows will do. */

import { expect, test, vi } from 'vitest';
import { OPEN_ACL } from '#core/model/acl.ts';
import { click, waitFor, waitForText } from './support/controls.ts';
import { listNames, openComparison, waitForPlan } from './support/differences.ts';

vi.mock('#app/jobs/view/JobItemDiff.vue', () => ({ __esModule: true, default: { render: () => null } }));

const setup = { environment: 'development' } as const;

test('a deletion that an ephemeral child prevents is skipped, and the other rows are written', async () => {
  const { ensemble, read } = await openComparison(
    { flag: ['on', 'off'], old: [null, ''], 'old/child': [null, 'x'], service: [null, ''] },
    setup,
  );
  ensemble.add('/b/service/instance', null, OPEN_ACL, 77n);
  await click('Refresh');
  await waitFor(() => expect(listNames()).toContain('service/instance'));

  await click('Copy to /b');
  await click('Select all differences');
  await waitForText('1 selected znode is skipped: /b/service');
  await waitForPlan();
  await click('Copy 1 znode and delete 2 znodes');
  await waitFor(() => expect(['/b/flag', '/b/old', '/b/service'].map(read)).toEqual(['on', 'missing', '']));
});
