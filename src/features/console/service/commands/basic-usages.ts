/**
 * The usage strings of the console commands that also run directly, as in `zooscope ls`. They are kept apart from the
 * implementations, so that the command line can load them at every start.
 */

export const BASIC_COMMAND_USAGES = {
  ls: '[-s] [-w] [-R] [-l] [-1] [path]',
  get: '[-s] [-w] [-b] [-x] [--decode] [--field key] [--format name] [-o file] path',
  stat: '[-w] [path]',
  tree: '[path] [max_depth]',
  create: '[-s] [-e] [-c] [-t ttl] [-p] [-b] [--acl acl] path [data] [acl]',
  set: '[-s] [-v version] [-b] [-p] [--acl acl] [--encode] [--field key] [--string] [--format name] [--strict] [--no-check-syntax] [--accept-empty] path data',
  tail: '[-n events] [path]',
} as const;
