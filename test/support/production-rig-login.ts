import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { RIG_USERS } from './production-rig-tree.ts';
import { connectToWebHost } from './web-host-client.ts';

/**
 * Turns the connection of `zooscope serve --connect RIG` into the operator's: production, read-only until writes are
 * allowed, and with digest credentials, which `serve` does not accept. Call it before a page opens the connection.
 *
 * @param url The URL that `serve` has printed.
 */
export async function logInAsRigOperator(url: string): Promise<void> {
  const api = await connectToWebHost(url);
  try {
    const [profile] = await api.call('profiles.list', {});
    if (profile === undefined) throw new Error('The app has no saved connection. Start it with --connect.');
    const [user = '', secret = ''] = RIG_USERS.operator.split(':');
    await api.call('profiles.save', {
      ...PROFILE_DEFAULTS,
      id: profile.id,
      name: 'Production rig',
      connectString: profile.connectString,
      environment: 'production',
      readOnly: true,
      auth: [{ id: null, scheme: 'digest', user, secret }],
    });
  } finally {
    api.close();
  }
}
