/**
 * A program that holds an SSH tunnel open until it is killed. Its arguments are the ssh configuration file, the SSH
 * host and the target port behind that host.
 */

import { createSshTunnelOpener } from '../../src/platform/routes/ssh/ssh-route.ts';

const [, , configFile = '', destination = '', port = ''] = process.argv;
const openTunnel = createSshTunnelOpener({
  ssh: { program: 'ssh', configFile },
  node: { command: process.execPath },
  folders: [],
  shares: true,
});
const route = openTunnel({
  name: 'holder',
  access: { tls: null, sasl: null, addresses: [], ssh: { destination, port: null } },
  secrets: {},
});
route
  .dial({ host: '127.0.0.1', port: Number(port) }, () => undefined)
  .once('connect', () => process.stdout.write('open\n'));
