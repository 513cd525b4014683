/**
 * Tests TLS between the members of embedded, Apache and mixed ensembles, including the rolling migration to TLS and
 * rejected members.
 */

import { copyFileSync } from 'node:fs';
import { beforeAll, expect, test, vi } from 'vitest';
import { TestCertificateAuthority } from '../../support/certificates.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { isSoakTestRun } from '../../support/soak.ts';
import { expectEqualTrees, pollUntil, createZnodesOnServer } from './support.ts';
import {
  createQuorumTlsConfig,
  updateZooCfg,
  startQuorumMembers,
  startEnsembleLedByServer3,
  type ServerImplementation,
} from './quorum-support.ts';

const QUORUM_TLS_ON = { sslQuorum: 'true' };

describeWithPrerequisites(['java', 'zookeeper', 'openssl'], 'TLS between members', () => {
  let ca: TestCertificateAuthority;

  beforeAll(() => {
    ca = new TestCertificateAuthority();
  });

  // Outside soak runs, test only an ensemble with an Apache leader. Later tests in this file cover our server as the
  // leader of Apache followers.
  const mixtures: [ServerImplementation, readonly ServerImplementation[]][] = [
    ['apache', ['embedded', 'embedded', 'apache']],
  ];
  if (isSoakTestRun) {
    mixtures.push(
      ['embedded', ['apache', 'embedded', 'embedded']],
      ['embedded', ['embedded', 'embedded', 'embedded']],
      ['embedded', ['apache', 'apache', 'embedded']],
      ['apache', ['embedded', 'apache', 'apache']],
    );
  }
  test.each(mixtures)('%s leads %j over TLS only', async (kind, kinds) => {
    await using servers = await startEnsembleLedByServer3(
      kinds.map((memberKind) => ({ kind: memberKind, config: { ...QUORUM_TLS_ON, ...createQuorumTlsConfig(ca) } })),
    );
    const leader = await servers.leader();
    expect(leader.kind).toBe(kind);
    for (const server of servers.servers) await createZnodesOnServer(server, `/through/${server.id}`, 50);
    await expectEqualTrees(servers);
    expect((await servers.leader()).id).toBe(leader.id);
  });

  const upgraded: [string, readonly ServerImplementation[]][] = [['of both', ['embedded', 'apache', 'embedded']]];
  if (isSoakTestRun) upgraded.push(['of ours', ['embedded', 'embedded', 'embedded']]);
  test.each(upgraded)(
    'an ensemble %s migrates from plaintext to TLS by rolling restarts, and keeps serving',
    async (_name, kinds) => {
      await using servers = await startQuorumMembers(kinds.map((kind) => ({ kind })));
      await createZnodesOnServer(await servers.leader(), '/before', 50);
      const steps = [
        { sslQuorum: 'false', portUnification: 'true' },
        { sslQuorum: 'true', portUnification: 'true' },
        { sslQuorum: 'true', portUnification: 'false' },
      ];
      const stores = servers.servers.map(() => createQuorumTlsConfig(ca));
      for (const [number, step] of steps.entries()) {
        for (const [index, server] of servers.servers.entries()) {
          updateZooCfg(server, { ...stores[index], ...step });
          await server.stop();
          // The other two servers keep the quorum while this one is down.
          await createZnodesOnServer(await servers.leader(), `/step-${number}/without-${server.id}`, 20);
          await server.start();
        }
      }
      await expectEqualTrees(servers);
      // All members now require TLS. Switch one member back to plaintext, and check that it cannot join the quorum.
      const [first] = servers.servers;
      updateZooCfg(first!, { sslQuorum: 'false', portUnification: 'false' });
      await first!.restart({ waitServing: false });
      await pollUntil('it says what is wrong', () =>
        servers.servers.some(({ log }) => /connected in plaintext/.test(log())),
      );
      expect(await first!.mode()).toBeUndefined();
      await createZnodesOnServer(await servers.leader(), '/after', 20);
    },
  );

  test('a plaintext member among TLS members is logged on both sides, without flooding the logs', async () => {
    const config = { ...QUORUM_TLS_ON, ...createQuorumTlsConfig(ca) };
    await using servers = await startQuorumMembers(
      [{ kind: 'embedded', config }, { kind: 'embedded', config }, { kind: 'embedded' }],
      { waitServing: false },
    );
    const [first, second, plain] = servers.servers;
    await pollUntil(
      'two have a leader',
      async () => (await first!.mode()) !== undefined && (await second!.mode()) !== undefined,
    );
    await pollUntil('those with TLS say it', () =>
      /rejected a connection from another server.*connected in plaintext/.test(first!.log() + second!.log()),
    );
    // Members that have a leader open no election connections, so restart one to make it connect to all others.
    await second!.restart();
    await pollUntil('the plaintext server logs the TLS handshake', () => /started a TLS handshake/.test(plain!.log()));
    expect(await plain!.mode()).toBeUndefined();
    for (const server of servers.servers) {
      expect(server.running).toBe(true);
      expect(
        server
          .log()
          .split('\n')
          .filter((expectedMessage) =>
            /rejected a connection from another server|cannot connect to another server over TLS|cannot open channel|closing an election connection/.test(
              expectedMessage,
            ),
          ).length,
      ).toBeLessThan(20);
    }
  });

  // This repeats the previous test with Apache servers on either side.
  if (isSoakTestRun)
    test('our servers log the mismatch with a plaintext Apache member, and with Apache members that use TLS', async () => {
      const config = { ...QUORUM_TLS_ON, ...createQuorumTlsConfig(ca) };
      await using ours = await startQuorumMembers(
        [{ kind: 'embedded', config }, { kind: 'embedded', config }, { kind: 'apache' }],
        { waitServing: false },
      );
      await pollUntil(
        'ours serve',
        async () => (await ours.server(1).mode()) !== undefined && (await ours.server(2).mode()) !== undefined,
      );
      await pollUntil('ours say it', () =>
        /rejected a connection from another server.*connected in plaintext/.test(
          ours.server(1).log() + ours.server(2).log(),
        ),
      );
      await ours.stopAll();
      await using theirs = await startQuorumMembers(
        [{ kind: 'apache', config }, { kind: 'apache', config }, { kind: 'embedded' }],
        { waitServing: false },
      );
      await pollUntil(
        'Apache serves',
        async () => (await theirs.server(1).mode()) !== undefined && (await theirs.server(2).mode()) !== undefined,
      );
      await pollUntil('ours says it', () => /started a TLS handshake/.test(theirs.server(3).log()));
      expect(theirs.server(3).running).toBe(true);
    });

  test('rejects a member whose certificate is from another CA, for another host, or expired', async () => {
    const otherCa = new TestCertificateAuthority('/CN=Other CA');
    const good = { ...QUORUM_TLS_ON, ...createQuorumTlsConfig(ca) };
    const bad: readonly (readonly [string, Record<string, string>, RegExp])[] = [
      [
        'another authority',
        {
          ...good,
          'ssl.quorum.keyStore.location': otherCa.issue({ subject: '/CN=x', names: 'IP:127.0.0.1' }).pemFile,
        },
        /not trusted/,
      ],
      [
        'another host',
        { ...good, ...createQuorumTlsConfig(ca, 'DNS:elsewhere.example') },
        /not valid for 127\.0\.0\.1/,
      ],
      [
        'run out',
        {
          ...good,
          'ssl.quorum.keyStore.location': ca.issue({ subject: '/CN=x', names: 'IP:127.0.0.1', days: -1 }).pemFile,
        },
        /not trusted.*EXPIRED/,
      ],
    ];
    await using servers = await startQuorumMembers(['embedded', 'embedded', 'embedded'], { config: good });
    const rejected = servers.server(3);
    for (const [label, config, expectedMessage] of bad) {
      await rejected.stop();
      for (const id of [1, 2]) await servers.server(id).waitServing();
      updateZooCfg(rejected, config);
      await rejected.start({ waitServing: false });
      await pollUntil(`${label}: said`, () => expectedMessage.test(servers.server(1).log() + servers.server(2).log()));
      expect(await servers.server(3).mode(), label).toBeUndefined();
    }
  });

  test('works with a host name in the certificate, PKCS#12, a fixed protocol and cipher suite, or hostname verification off', async () => {
    const member = ca.issue({ subject: '/CN=localhost' });
    const p12 = {
      ...QUORUM_TLS_ON,
      'ssl.quorum.keyStore.location': ca.pkcs12(member, 'secret', 'key'),
      'ssl.quorum.keyStore.password': 'secret',
      'ssl.quorum.trustStore.location': createQuorumTlsConfig(ca)['ssl.quorum.trustStore.location'] ?? '',
      // The members connect by address. Later Apache releases look up its name only with these two settings.
      'fips-mode': 'false',
      'ssl.quorum.allowReverseDnsLookup': 'true',
      'ssl.quorum.enabledProtocols': 'TLSv1.2',
      'ssl.quorum.ciphersuites': 'TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384',
    };
    const withoutHostnameCheck = {
      ...QUORUM_TLS_ON,
      ...createQuorumTlsConfig(ca, 'DNS:elsewhere.example'),
      'ssl.quorum.hostnameVerification': 'false',
    };
    for (const [config, follower] of [
      [p12, 'apache'],
      [withoutHostnameCheck, isSoakTestRun ? 'apache' : 'embedded'],
    ] as const) {
      await using servers = await startEnsembleLedByServer3([
        { kind: 'embedded', config },
        { kind: follower, config },
        { kind: 'embedded', config },
      ]);
      await createZnodesOnServer(servers.server(2), '/through', 20);
      await expectEqualTrees(servers);
    }
  });

  test('reloads replaced key files without a restart', async () => {
    vi.stubEnv('ZOOSCOPE_LOG', 'info');
    const first = createQuorumTlsConfig(ca);
    const file = ca.file('changing.pem');
    copyFileSync(first['ssl.quorum.keyStore.location'] ?? '', file);
    const config = {
      ...QUORUM_TLS_ON,
      ...first,
      'ssl.quorum.keyStore.location': file,
      sslQuorumReloadCertFiles: 'true',
    };
    await using servers = await startQuorumMembers(
      ['embedded', 'embedded', 'embedded'].map(() => ({ kind: 'embedded', config })),
    );
    copyFileSync(ca.issue({ subject: '/CN=member', names: 'IP:127.0.0.1' }).pemFile, file);
    await pollUntil('all have read it', () =>
      servers.servers.every(({ log }) => log().includes('reloaded the quorum TLS keys')),
    );
    const leader = await servers.leader();
    await leader.restart();
    await createZnodesOnServer(leader, '/after', 20);
    await expectEqualTrees(servers);
    vi.unstubAllEnvs();
  });
});
