/** Reads a kubeconfig with the real kubectl. That of the Google Cloud SDK tries to log in before every command. */

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { kubectlContextAndServerLister } from '#platform/routes/kubernetes/lookups.ts';
import { pickFreePort } from '../../support/ports.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites, requirePrerequisites } from '../../support/requirements.ts';

describeWithPrerequisites(['kubectl'], 'a kubeconfig with a login plugin', () => {
  test('has its contexts listed without a login', async () => {
    const folder = createTemporaryDirectory();
    vi.stubEnv('ZOOSCOPE_KUBECTL', requirePrerequisites('kubectl').kubectl.command);
    onTestFinished(() => {
      vi.unstubAllEnvs();
      removeTemporaryDirectory(folder);
    });
    const kubeconfig = join(folder, 'config');
    const marker = join(folder, 'plugin-ran');
    const exec = { apiVersion: 'client.authentication.k8s.io/v1beta1', command: 'touch', args: [marker] };
    const config = {
      'current-context': 'shop',
      // kubectl sends credentials only over TLS.
      clusters: [{ name: 'shop', cluster: { server: `https://127.0.0.1:${await pickFreePort()}` } }],
      users: [{ name: 'sso', user: { exec } }],
      contexts: [{ name: 'shop', context: { cluster: 'shop', user: 'sso', namespace: 'orders' } }],
    };
    writeFileSync(kubeconfig, JSON.stringify(config));
    const access = { kubeconfig, context: null, namespace: null };
    const contexts = await kubectlContextAndServerLister.contexts(access, new AbortController().signal);
    expect(contexts).toEqual([{ name: 'shop', namespace: 'orders', current: true }]);
    expect(existsSync(marker)).toBe(false);
  });
});
