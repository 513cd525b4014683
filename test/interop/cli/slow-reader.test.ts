/** `zooscope tail` on an Apache server, into a pipe that is not read, or suspended with Ctrl+Z. */

import { expect, onTestFinished, test } from 'vitest';
import { MAX_UNREAD_OUTPUT_BYTES } from '#app/shared/cli/output-gate.ts';
import { connect, Op } from '#hosts/library/client.ts';
import { queryProcessInfo } from '#platform/processes/process-info.ts';
import { spawnCli } from '../../e2e/cli-process.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { startFaultProxy } from '../../support/fault-proxy.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';

const EVENTS = 5_000;
const EVENTS_PER_MULTI = 100;
const PATH = '/'.padEnd(4_000, 'a');
const WAIT = { timeout: 30_000 };

describeWithPrerequisites(['java', 'zookeeper'], 'tail with a stalled reader', () => {
  // On Windows, Node's writes to a pipe block.
  test.skipIf(process.platform === 'win32')('keeps reading its socket, and accounts for every event', async () => {
    await using group = await startApacheStandalone();
    const writer = await connect(group.connectString);
    onTestFinished(() => writer.close());
    await writer.create(PATH, new Uint8Array());
    const tail = spawnCli(createTemporaryDirectory(), ['tail', group.connectString, '/', '--json', '-n', `${EVENTS}`]);
    onTestFinished(() => void tail.child.kill('SIGKILL'));
    tail.child.stdout?.pause();
    await expect.poll(tail.err, WAIT).toContain('Ctrl');
    const changes = Array.from({ length: EVENTS_PER_MULTI }, () => Op.setData(PATH, new Uint8Array(), -1));
    for (let sent = 0; sent < EVENTS; sent += EVENTS_PER_MULTI) await writer.multi(changes);
    // The command removes its watch when it has received the last event.
    await expect.poll(() => group.server(1).fourLetterWord('wchs'), WAIT).toContain('Total watches:0');

    tail.child.stdout?.resume();
    expect(await tail.ended).toBe(0);
    const lines = tail.out().trimEnd().split('\n');
    expect(tail.out().length).toBeLessThan(1.25 * MAX_UNREAD_OUTPUT_BYTES);
    expect(JSON.parse(lines.pop() ?? '')).toMatchObject({ event: 'outputGap', dropped: EVENTS - lines.length });
    expect(tail.err()).toMatch(/warning: dropped [\d,]+ events/);
  });

  test.skipIf(process.platform === 'win32')('has no watch on the server while it is suspended', async () => {
    await using group = await startApacheStandalone();
    await using proxy = await startFaultProxy({ port: group.server(1).clientPort });
    // The signal then arrives when the server has set the watch, but before the command knows it.
    proxy.setLatency({ toClientMs: 500 });
    const readWatches = () => group.server(1).fourLetterWord('wchs');
    const tail = spawnCli(createTemporaryDirectory(), ['tail', proxy.connectString, '/', '-n', '1']);
    onTestFinished(() => void tail.child.kill('SIGKILL'));
    await expect.poll(readWatches, WAIT).toContain('Total watches:1');
    tail.child.kill('SIGTSTP');
    await expect.poll(() => queryProcessInfo(tail.child.pid ?? 0), WAIT).toMatchObject({ paused: true });
    // The session would expire only after a much longer time.
    await expect.poll(readWatches, { timeout: 5_000 }).toContain('Total watches:0');

    await proxy.heal();
    tail.child.kill('SIGCONT');
    await expect.poll(readWatches, WAIT).toContain('Total watches:1');
    const writer = await connect(group.connectString);
    onTestFinished(() => writer.close());
    await writer.create('/after', new Uint8Array());
    expect([await tail.ended, tail.out()]).toEqual([0, expect.stringContaining('/after')]);
    expect(tail.err()).toContain('The connection was interrupted');
  });
});
