/**
 * A test SSH server that asks for a password and then for a verification code. The tests cannot use the real sshd for
 * this, because sshd supports such logins only for system user accounts.
 */

import { readFileSync } from 'node:fs';
import { connect, type AddressInfo } from 'node:net';
import ssh2, { type AuthContext, type Connection } from 'ssh2';

export interface PasswordSshBastion {
  readonly port: number;
  /** The passwords and codes that clients have submitted, in order. */
  readonly given: readonly string[];
  stop(): void;
}

/**
 * Starts the SSH server on a free loopback port.
 *
 * @param keyFile The file with the host key.
 * @param code The verification code, or null if the password alone is enough.
 */
export async function startPasswordBastion(
  keyFile: string,
  password: string,
  code: string | null,
): Promise<PasswordSshBastion> {
  const submitted: string[] = [];
  const authenticate = (context: AuthContext, verified: { password: boolean }): void => {
    if (context.method === 'password') {
      submitted.push(context.password);
      verified.password = context.password === password;
      if (verified.password && code === null) context.accept();
      // If a code is required, reject a correct password with SSH's "partial success" flag, so that the client
      // continues with the code.
      else context.reject(verified.password ? ['keyboard-interactive'] : ['password'], verified.password);
    } else if (context.method === 'keyboard-interactive' && verified.password) {
      context.prompt([{ prompt: 'Verification code: ', echo: false }], ([answer = '']) => {
        submitted.push(answer);
        if (answer === code) context.accept();
        else context.reject(['keyboard-interactive']);
      });
    } else context.reject(['password']);
  };
  const clients = new Set<Connection>();
  const server = new ssh2.Server({ hostKeys: [readFileSync(keyFile)] }, (client) => {
    clients.add(client);
    const verified = { password: false };
    client.on('error', () => undefined).on('close', () => clients.delete(client));
    client.on('authentication', (context) => authenticate(context, verified));
    client.on('tcpip', (accept, reject, { destIP, destPort }) => {
      const socket = connect({ host: destIP, port: destPort });
      socket.once('error', () => reject());
      socket.once('connect', () => {
        const channel = accept();
        channel
          .on('error', () => undefined)
          .pipe(socket)
          .on('error', () => undefined)
          .pipe(channel);
      });
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    port: (server.address() as AddressInfo).port,
    given: submitted,
    stop() {
      for (const client of clients) client.end();
      server.close();
    },
  };
}
