/** Tests what a job says about the writes that an ACL denies. */

import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { ANONYMOUS, at, create, importFiles, run, useScriptServer, world } from './script-support.ts';

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'a denied job', () => {
  useScriptServer();

  test('names the address that a dry run without credentials lacks', async () => {
    await create({ net: '' }, 'world:anyone:ra,ip:10.0.0.0/8:cdrwa');
    await create({ open: '' }, 'world:anyone:cdrwa');
    const preview = (path: string) => run([...importFiles({ [path]: 'v1' }), '--dry-run'], ANONYMOUS);
    expect(JSON.stringify(await preview('net/url'))).toContain('/net grants CREATE only to ip:10.0.0.0/8.');
    expect(JSON.stringify(await preview('open/url'))).not.toContain('grants');
  });

  test('says that a move has left its source behind', async () => {
    await create({ queue: '', 'queue/job': 'v1' }, 'world:anyone:crwa');
    const said = JSON.stringify(await run(['move', ...at('/queue/job'), ...at('/done')]));
    expect(said).toContain(`its source ${world.root}/queue/job could not be deleted, so both exist now`);
    expect(said).toContain('grants DELETE to no client');
  });
});
