/**
 * Tests SASL authentication between the members of embedded, Apache and mixed ensembles, including rejected members.
 */

import { beforeAll, expect, test } from 'vitest';
import { join } from 'node:path';
import { writeFileSync } from 'node:fs';
import { TestCertificateAuthority } from '../../support/certificates.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { isSoakTestRun, listSoakOnlyCases } from '../../support/soak.ts';
import { expectEqualTrees, pollUntil, createZnodesOnServer } from './support.ts';
import {
  createQuorumTlsConfig,
  updateZooCfg,
  startQuorumMembers,
  startEnsembleLedByServer3,
  type ZooCfgEntries,
  type ServerImplementation,
  type QuorumMemberOptions,
} from './quorum-support.ts';

const SASL_OPTIONAL = {
  'quorum.auth.enableSasl': 'true',
  'quorum.auth.learnerRequireSasl': 'false',
  'quorum.auth.serverRequireSasl': 'false',
};
const SASL_REQUIRED_BY_LEARNER = { ...SASL_OPTIONAL, 'quorum.auth.learnerRequireSasl': 'true' };
const SASL_REQUIRED = { ...SASL_REQUIRED_BY_LEARNER, 'quorum.auth.serverRequireSasl': 'true' };

const LOGIN_MODULE = 'org.apache.zookeeper.server.auth.DigestLoginModule required';

describeWithPrerequisites(['java', 'zookeeper', 'openssl'], 'SASL between members', () => {
  let directory: string;
  const writeJaasFile = (name: string, user: string, password: string): string[] => {
    const file = join(directory, `${name}.jaas`);
    writeFileSync(
      file,
      [
        `QuorumServer {\n  ${LOGIN_MODULE}\n  user_member="se\\"cret";\n};`,
        `QuorumLearner {\n  ${LOGIN_MODULE}\n  username="${user}"\n  password="${password}";\n};`,
        '',
      ].join('\n'),
    );
    return [`-Djava.security.auth.login.config=${file}`];
  };
  let validLogin: string[];
  // Since 3.9.4, Apache's servers use DIGEST-MD5 between members only if `fips-mode` is false. Older releases and our
  // server ignore that setting.
  const member = (kind: ServerImplementation, config: ZooCfgEntries, jvm = validLogin): QuorumMemberOptions => ({
    kind,
    config: { 'fips-mode': 'false', ...config },
    jvm,
  });

  beforeAll(() => {
    directory = createTemporaryDirectory('zooscope-jaas-');
    validLogin = writeJaasFile('right', 'member', 'se\\"cret');
  });

  // The regular test run covers only an Apache leader here. Later tests in this file cover the case in which our server
  // leads Apache servers.
  const mixtures: [ServerImplementation, readonly ServerImplementation[]][] = [
    ['apache', ['embedded', 'embedded', 'apache']],
  ];
  if (isSoakTestRun)
    mixtures.push(
      ['embedded', ['apache', 'embedded', 'embedded']],
      ['embedded', ['embedded', 'embedded', 'embedded']],
      ['embedded', ['apache', 'apache', 'embedded']],
    );
  test.each(mixtures)('%s leads %j with SASL required', async (kind, kinds) => {
    await using servers = await startEnsembleLedByServer3(kinds.map((memberKind) => member(memberKind, SASL_REQUIRED)));
    const leader = await servers.leader();
    expect(leader.kind).toBe(kind);
    for (const server of servers.servers) await createZnodesOnServer(server, `/through/${server.id}`, 50);
    await expectEqualTrees(servers);
    expect((await servers.leader()).id).toBe(leader.id);
  });

  test('works together with TLS', async () => {
    const ca = new TestCertificateAuthority();
    await using servers = await startEnsembleLedByServer3(
      (['embedded', 'apache', 'embedded'] as const).map((kind) =>
        member(kind, { ...SASL_REQUIRED, sslQuorum: 'true', ...createQuorumTlsConfig(ca) }),
      ),
    );
    await createZnodesOnServer(servers.server(1), '/through', 20);
    await expectEqualTrees(servers);
  });

  test('can be enabled by rolling restarts while the ensemble keeps serving', async () => {
    await using servers = await startQuorumMembers(
      (['embedded', 'apache', 'embedded'] as const).map((kind) => member(kind, {})),
    );
    await createZnodesOnServer(await servers.leader(), '/before', 20);
    for (const [number, step] of [SASL_OPTIONAL, SASL_REQUIRED_BY_LEARNER, SASL_REQUIRED].entries()) {
      for (const server of servers.servers) {
        updateZooCfg(server, step);
        await server.stop();
        await createZnodesOnServer(await servers.leader(), `/step-${number}/without-${server.id}`, 20);
        await server.start();
      }
    }
    await expectEqualTrees(servers);
  });

  test.each<[string, ServerImplementation]>([
    ['ours', 'embedded'],
    ...listSoakOnlyCases<[string, ServerImplementation]>(['Apache', 'apache']),
  ])('our servers reject a member (%s) with a wrong password, and both sides log the reason', async (_name, kind) => {
    const invalidLogin = writeJaasFile('wrong', 'member', 'guess');
    await using servers = await startQuorumMembers(
      [member('embedded', SASL_REQUIRED), member('embedded', SASL_REQUIRED), member(kind, SASL_REQUIRED, invalidLogin)],
      { waitServing: false },
    );
    await pollUntil(
      'two have a leader',
      async () => (await servers.server(1).mode()) !== undefined && (await servers.server(2).mode()) !== undefined,
    );
    await pollUntil('they say it', () =>
      /closing an election connection: incorrect password/.test(servers.server(1).log() + servers.server(2).log()),
    );
    await pollUntil('it says so itself', () =>
      (kind === 'apache' ? /Authentication failed against server/ : /the peer rejected this server’s credentials/).test(
        servers.server(3).log(),
      ),
    );
    expect(await servers.server(3).mode()).toBeUndefined();
    expect(servers.server(3).log()).not.toContain('guess');
  });

  test("Apache's servers reject our member with a wrong password or without SASL", async () => {
    const invalidLogin = writeJaasFile('wrong', 'nobody', 'guess');
    await using servers = await startQuorumMembers(
      [
        member('apache', SASL_REQUIRED),
        member('apache', SASL_REQUIRED),
        member('embedded', SASL_REQUIRED, invalidLogin),
      ],
      { waitServing: false },
    );
    await pollUntil(
      'two have a leader',
      async () => (await servers.server(1).mode()) !== undefined && (await servers.server(2).mode()) !== undefined,
    );
    await pollUntil('it says so itself', () =>
      /the peer rejected this server’s credentials|the server failed to prove that it knows the password/.test(
        servers.server(3).log(),
      ),
    );
    expect(await servers.server(3).mode()).toBeUndefined();
    updateZooCfg(servers.server(3), {
      'quorum.auth.enableSasl': 'false',
      'quorum.auth.learnerRequireSasl': 'false',
      'quorum.auth.serverRequireSasl': 'false',
    });
    await servers.server(3).restart({ waitServing: false });
    await pollUntil('Apache says it', () =>
      /Learner not trying to authenticate/.test(servers.server(1).log() + servers.server(2).log()),
    );
    expect(await servers.server(3).mode()).toBeUndefined();
    expect(servers.server(3).running).toBe(true);
  });

  test.each<[string, ServerImplementation]>([
    ['ours', 'embedded'],
    ...listSoakOnlyCases<[string, ServerImplementation]>(['Apache', 'apache']),
  ])(
    'a member (%s) without SASL is accepted while SASL is optional, and rejected once it is required',
    async (_name, kind) => {
      await using servers = await startQuorumMembers([
        member('embedded', SASL_OPTIONAL),
        member('embedded', SASL_OPTIONAL),
        member(kind, {}),
      ]);
      await createZnodesOnServer(servers.server(3), '/through', 20);
      await expectEqualTrees(servers);
      for (const id of [1, 2]) {
        updateZooCfg(servers.server(id), SASL_REQUIRED);
        await servers.server(id).stop();
      }
      for (const id of [1, 2]) await servers.server(id).start({ waitServing: false });
      await pollUntil(
        'two have a leader',
        async () => (await servers.server(1).mode()) !== undefined && (await servers.server(2).mode()) !== undefined,
      );
      await pollUntil('they say it', () =>
        /did not authenticate/.test(servers.server(1).log() + servers.server(2).log()),
      );
      expect(await servers.server(3).mode()).toBeUndefined();
    },
  );

  test.each([
    ['no JAAS file', SASL_REQUIRED, [], /java\.security\.auth\.login\.config must specify a JAAS file/],
    [
      'no such section',
      { ...SASL_REQUIRED, 'quorum.auth.server.saslLoginContext': 'Other' },
      null,
      /the JAAS file has no section Other/,
    ],
    [
      'Kerberos',
      { ...SASL_REQUIRED, 'quorum.auth.kerberos.servicePrincipal': 'zkquorum/_HOST' },
      null,
      /quorum\.auth\.kerberos\.servicePrincipal=zkquorum\/_HOST: not supported/,
    ],
  ])('%s: the server refuses to start and logs the reason', async (_name, config, jvm, expectedMessage) => {
    await using servers = await startQuorumMembers(
      [member('embedded', config, jvm ?? validLogin), member('embedded', config, jvm ?? validLogin)],
      { waitServing: false },
    );
    await servers.server(2).kill();
    await pollUntil(
      'it says it and ends',
      () => expectedMessage.test(servers.server(1).log()) && !servers.server(1).running,
    );
  });
});
