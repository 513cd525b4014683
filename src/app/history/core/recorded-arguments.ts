/** Up to 1.0.0-rc.9, a record had the arguments of a command line. This reads them as named options. */

import type { ConnectOptions } from '../contract/history.ts';

const OPTIONS_WITHOUT_VALUE = new Set(['tls', 'kerberos', 'kubernetes', 'removeExtra', 'parents', 'allowEdited']);

/** Turns `--kube-context` into `kubeContext`. */
const toOptionName = (flag: string): string =>
  flag.slice(2).replace(/-(.)/g, (_dash, next: string) => next.toUpperCase());

export function readRecordedArguments(recorded: readonly string[]): ConnectOptions {
  const options: ConnectOptions = {};
  const rest = [...recorded];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const name = toOptionName(word);
    if (!word.startsWith('--')) options['connect'] = word;
    else options[name] = OPTIONS_WITHOUT_VALUE.has(name) ? true : (rest.shift() ?? '');
  }
  return options;
}
