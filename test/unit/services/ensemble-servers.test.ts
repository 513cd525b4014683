/** What the ensemble's configuration changes in the list of servers of an open connection, and what it leaves alone. */

import { describe, expect, test } from 'vitest';
import { formatServer, parseConnectString } from '../../../src/core/client/connect-string.ts';
import { direct, type Access } from '../../../src/app/contract/access.ts';
import { followServers, membersOf, namesOf } from '../../../src/app/service/connections/ensemble-servers.ts';
import { settle } from './fake-clock.ts';
import { createHarness, type Harness } from './harness.ts';

const tls = { trustFile: null, certificateFile: null, keyFile: null, accepted: [] };
const config = (...lines: string[]): string =>
  [...lines.map((line, index) => `server.${index + 1}=${line}`), 'version=0'].join('\n');
const zk = (id: number, client = '2181'): string => `zk${id}:2888:3888:participant;${client}`;

describe('followServers', () => {
  interface Case {
    readonly access?: Partial<Access>;
    readonly unknownNames?: readonly string[];
    readonly wereMembers?: readonly string[];
  }
  const follow = (
    list: string,
    text: string,
    { access = {}, unknownNames = [], wereMembers = [] }: Case = {},
  ): string | null => {
    const { servers } = parseConnectString(list);
    const parts = {
      servers,
      access: { ...direct(), ...access },
      unknownNames: new Set(unknownNames),
      wereMembers: new Set(wereMembers),
    };
    return followServers(membersOf(text), parts)?.servers.map(formatServer).join() ?? null;
  };
  const mapped = {
    addresses: [
      { name: 'ZK1', address: '10.0.0.1' },
      { name: 'zk2:2181', address: '[2001:db8::2]:32182' },
    ],
  };

  test.each<[string, string, string, Case, string | null]>([
    ['one that came', 'ZK1,zk2', config(zk(1), zk(2), zk(3)), {}, 'ZK1:2181,zk2:2181,zk3:2181'],
    [
      'one that went',
      'zk1,zk2,zk3',
      config(zk(1), zk(3)),
      { wereMembers: ['zk1:2181', 'zk2:2181', 'zk3:2181'] },
      'zk1:2181,zk3:2181',
    ],
    ['one that may be a member by another name', 'zk1,alias', config(zk(1), zk(2)), {}, 'zk1:2181,alias:2181,zk2:2181'],
    ['a name for all of them', 'zk.example', config(zk(1), zk(2)), {}, null],
    ['forwarded ports', 'localhost:32181,localhost:32182', config(zk(1), zk(2)), {}, null],
    ['a server alone', 'zk1', 'version=0', {}, null],
    [
      'ports that only each zoo.cfg has',
      'zk1',
      config('zk1:2888:3888:participant', 'zk2:2888:3888:participant'),
      {},
      null,
    ],
    [
      'an address of its own for clients',
      'a.example,b.example',
      config(zk(1, 'a.example:2181'), zk(2, 'c.example:2181')),
      {},
      'a.example:2181,b.example:2181,c.example:2181',
    ],
    [
      'one that only its own machine reaches',
      'zk1,zk2',
      config(zk(1), zk(2, '127.0.0.1:2181')),
      {},
      'zk1:2181,zk2:2181',
    ],
    [
      'a local ensemble',
      '127.0.0.1:1,127.0.0.1:2',
      config('127.0.0.1:5:6;0.0.0.0:1', '127.0.0.1:7:8;127.0.0.1:3'),
      {},
      '127.0.0.1:1,127.0.0.1:2,127.0.0.1:3',
    ],
    ['a name that leads nowhere', 'zk1', config(zk(1), zk(2)), { unknownNames: ['zk2'] }, 'zk1:2181'],
    [
      'names with an address',
      '10.0.0.1,[2001:db8::2]:32182',
      config(zk(1), zk(2), zk(3)),
      { access: mapped },
      '10.0.0.1:2181,[2001:db8::2]:32182,zk3:2181',
    ],
    [
      'IPv6',
      '[2001:db8::1]:2181',
      config('[2001:db8::1]:2888:3888;[::]:2181', '[2001:db8::2]:2888:3888;[2001:DB8::3]:2181'),
      {},
      '[2001:db8::1]:2181,[2001:db8::3]:2181',
    ],
    [
      'TLS on ports of its own',
      'zk1:2281',
      config(zk(1, '2181;2281'), zk(2, '2181;2282')),
      { access: { tls } },
      'zk1:2281,zk2:2282',
    ],
    ['TLS on ports that are not named', 'zk1:2281', config(zk(1), zk(2)), { access: { tls } }, null],
    ['TLS on the port for everybody', 'zk1:2181', config(zk(1), zk(2)), { access: { tls } }, 'zk1:2181,zk2:2181'],
    ['no TLS, and ports for it', 'zk1:2181', config(zk(1, '2181;2281'), zk(2, '2181;2282')), {}, 'zk1:2181,zk2:2181'],
  ])('%s', (_name, list, text, how, expected) => {
    expect(follow(list, text, how)).toBe(expected);
  });

  test('only names that nobody gave an address for are looked up', () => {
    const members = membersOf(config(zk(1), zk(2), zk(3), '10.0.0.4:1:2;2181', 'x:1:2;[::1]:2181'));
    expect(namesOf(members, { tls: null, ...mapped })).toEqual(['zk3']);
  });
});

describe('an open connection', () => {
  const stateOf = async (h: Harness) => {
    await settle();
    return (await h.call('connections.list', {}))[0]!;
  };

  test('follows a reconfiguration by one watch, and says what the saved connection lacks, chroot and all', async () => {
    const h = createHarness();
    h.ensemble.put('/zookeeper/config', config(zk(1), zk(2)));
    await h.open({ connectString: 'zk1:2181,zk2:2181/app' });
    expect((await stateOf(h)).ensemble).toEqual({ connectString: null, added: [], removed: [], unknownNames: [] });
    const reads = h.client.count('getData');
    h.ensemble.set('/zookeeper/config', new TextEncoder().encode(config('zk2:2888:3888;2181', 'zk3:2888:3888;2181')));
    expect(await stateOf(h)).toMatchObject({
      servers: ['zk2:2181', 'zk3:2181'],
      ensemble: { connectString: 'zk2:2181,zk3:2181/app', added: ['zk3:2181'], removed: ['zk1:2181'] },
    });
    expect(h.client.servers.map(formatServer)).toEqual(['zk2:2181', 'zk3:2181']);
    expect(h.client.count('getData')).toBe(reads + 1);
    const [profile] = await h.call('profiles.list', {});
    expect(profile?.connectString).toBe('zk1:2181,zk2:2181/app');
    await h.call('profiles.save', { ...profile!, auth: [], connectString: 'zk3:2181,ZK2:2181/app' });
    expect(await stateOf(h)).toMatchObject({ outdated: false, ensemble: { connectString: null } });
  });

  test('says which names it does not know, and where they are as far as the servers tell', async () => {
    const h = createHarness();
    for (const name of ['zk1', 'zk2', 'zk3'])
      h.names.set(name, { ok: false, code: 'ENOTFOUND', reason: 'the name is not known' });
    h.ensemble.put('/zookeeper/config', config(zk(1), zk(2), zk(3)));
    const connectionId = await h.open({ connectString: '10.0.0.1:2181,localhost:32182' });
    expect(await stateOf(h)).toMatchObject({
      servers: ['10.0.0.1:2181', 'localhost:32182'],
      ensemble: { connectString: null, unknownNames: ['zk1', 'zk2', 'zk3'] },
    });
    h.words.set('10.0.0.1:2181 conf', 'clientPort=2181\nserverId=1\n');
    h.words.set('localhost:32182 conf', 'clientPort=2181\nserverId=2\n');
    expect(await h.call('cluster.places', { connectionId })).toEqual([
      { name: 'zk1', address: '10.0.0.1' },
      { name: 'zk2:2181', address: 'localhost:32182' },
      { name: 'zk3', address: '' },
    ]);
    const [profile] = await h.call('profiles.list', {});
    await h.call('profiles.save', {
      ...profile!,
      auth: [],
      access: { ...direct(), addresses: [{ name: 'ZK1', address: '10.0.0.1' }] },
    });
    expect((await stateOf(h)).ensemble.unknownNames).toEqual(['zk2', 'zk3']);
  });

  test('a name server that does not answer proves nothing; behind an SSH host, that one knows the names', async () => {
    const h = createHarness();
    h.names.set('zk2', { ok: false, code: 'EAI_AGAIN', reason: 'the name server did not answer' });
    h.names.set('zk3', { ok: false, code: 'ENOTFOUND', reason: 'the name is not known' });
    h.ensemble.put('/zookeeper/config', config(zk(1), zk(2)));
    await h.open();
    expect((await stateOf(h)).ensemble.unknownNames).toEqual([]);
    h.ensemble.put('/zookeeper/config', config(zk(1), zk(2), zk(3)));
    expect((await stateOf(h)).ensemble.unknownNames).toEqual(['zk3']);
    await h.open({ access: { ...direct(), ssh: { destination: 'bastion', port: null } } });
    await settle();
    expect((await h.call('connections.list', {}))[1]).toMatchObject({
      servers: ['zk1:2181', 'zk2:2181', 'zk3:2181'],
      ensemble: { unknownNames: [] },
    });
  });
});
