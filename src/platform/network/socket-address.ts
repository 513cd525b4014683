/** Normalizes socket addresses to the form that users and ACLs use. */

const IPV4_MAPPED_PREFIX = '::ffff:';

/** Removes the `::ffff:` prefix that an IPv4 address has when it arrives through an IPv6 socket. */
export function stripIpv4MappedPrefix(address: string): string {
  return address.startsWith(IPV4_MAPPED_PREFIX) ? address.slice(IPV4_MAPPED_PREFIX.length) : address;
}
