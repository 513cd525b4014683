/** Messages about SSH tunnels. Most of them appear as the cause in `tunnelFailed`. */

import { defineMessages } from '../base/keyed-message.ts';

export const sshMessages = defineMessages('ssh', {
  tunnelFailed: 'SSH to {destination}: {cause}',
  forwardFailed: '{cause}. The SSH connection to {destination} works',
  unavailable: 'this build of Zooscope cannot open SSH tunnels',
  startFailed: 'failed to start ssh ({cause})',
  notInstalled: 'ssh was not found on this computer. {advice}',
  installOnWindows: 'Install "OpenSSH Client" under Settings > System > Optional features',
  installOnMac: 'Check that PATH includes /usr/bin, where macOS installs ssh',
  installOnLinux:
    'Install the package openssh-client (Debian, Ubuntu), openssh-clients (Fedora, Red Hat, SUSE) or openssh (Arch, Alpine)',
  invalidDestination: 'invalid SSH destination: {problem}',
  notAHost: 'the value is empty or starts with "-"',
  invalidCharacters: 'the value contains characters that are not allowed in a user name or host name',
  invalidHost: 'the host name is missing or contains invalid characters',
  noPrivateFolder: 'cannot create a private temporary directory for ssh: {cause}',
  socketPathTooLong: 'the path of every available temporary directory is too long for a Unix socket',
  hostKeyMismatch:
    'the host key has changed and does not match the {type} key in {location}. Either the host was reinstalled, or an attacker is intercepting the connection. If you are sure that the host was reinstalled, remove the old key',
  hostKeyChanged: 'the host key of {host} has changed since the last connection',
  hostKeyUnknown:
    'no {type} host key is known for {host}, and StrictHostKeyChecking in your ssh configuration rejects unknown hosts. Add the host key to known_hosts',
  hostKeyVerificationFailed: 'host key verification failed',
  hostKeyRejected: 'the host key of {host} was not accepted',
  hostNotFound: 'cannot resolve the host name {host} ({cause})',
  connectTimedOut: 'the connection to {host} port {port} timed out',
  connectionRefused: '{host} refused the connection. Check that an SSH server is listening on port {port}',
  unreachable: 'cannot connect to {host} port {port} ({cause})',
  timedOut: 'the login did not finish within {seconds} seconds. Check that ssh can log in from a terminal',
  agentTimedOut: 'the SSH agent did not respond within {seconds} seconds. Unlock the agent, or check SSH_AUTH_SOCK',
  noResponse: 'the host accepted the connection but did not respond',
  tooManyKeys:
    'the host disconnected after too many keys were tried. In ~/.ssh/config, set IdentityFile to the correct key and add IdentitiesOnly yes',
  authenticationFailed: 'authentication failed (tried: {tried})',
  authenticationFailedWithMethods: 'authentication failed (tried: {tried}; the host accepts: {methods})',
  noCommonAlgorithm: 'ssh and the host have no {kind} in common. The host offers {offer}',
  invalidConfiguration: 'the ssh configuration is invalid: {detail}',
  connectionLost: 'the connection was lost',
  connectionClosed: 'the connection was closed',
  closedDuringLogin: 'the host closed the connection before authentication finished',
  exitedSilently: 'ssh exited without an error message',
  forwardingForbidden:
    'the SSH host does not allow port forwarding to {server}. Check AllowTcpForwarding and PermitOpen in sshd_config, and the options of your key in authorized_keys',
  serverRefused: '{server} refused the connection from the SSH host',
  serverNotFound: 'the SSH host cannot resolve {server} ({cause})',
  serverUnreachable: 'the SSH host cannot reach {server} ({cause})',
  loginCancelled: 'the login was cancelled. Reconnect to log in again',
  passphraseWithheld:
    'the host asks for a password, but you provided the passphrase of an SSH key. Zooscope did not send the passphrase. Add the key to authorized_keys on the host. If the passphrase is also the login password, set PubkeyAuthentication no for the host',
  cannotPromptForHostKey:
    'the host key of {host} is unknown, and Zooscope cannot prompt for confirmation. Run "ssh {destination}" once in a terminal, and verify the fingerprint',
  cannotPromptForPassphrase:
    'the key {key} requires a passphrase, but Zooscope cannot prompt for it. Set ZOOSCOPE_SSH_PASSWORD, or add the key to the SSH agent with ssh-add',
  cannotPromptForPassword:
    'ssh asks "{prompt}", but Zooscope cannot prompt for input. Set ZOOSCOPE_SSH_PASSWORD, use a key from the SSH agent, or run the command in a terminal',
  cannotPrompt:
    'ssh asks "{prompt}", but Zooscope cannot prompt for input. Use a key from the SSH agent, or run the command in a terminal',
  jumpHostNeedsPassword:
    'the jump host {jumpHost} asks for a password, but a saved password or ZOOSCOPE_SSH_PASSWORD is only sent to {destination}. Use a key for the jump host, or run the command in a terminal',
  wrongPassphrase: 'the passphrase for the key {key} is incorrect',
  wrongPassword: 'the password for {user} was rejected',
});
