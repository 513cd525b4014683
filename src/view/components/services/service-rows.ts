/** What the view of services makes of them: one row for each instance, and what each says. Pure. */

import { nodeName } from '../../../model/zpath.ts';
import type { Coordination, Participant } from '../../stores/coordination.ts';

export interface InstanceRow {
  readonly service: Coordination;
  /** Null: nobody offers it. */
  readonly instance: Participant | null;
}

export const instanceRows = (services: readonly Coordination[]): readonly InstanceRow[] =>
  services.flatMap((service): InstanceRow[] => (service.holders.length === 0 ? [{ service, instance: null }] : service.holders.map((instance) => ({ service, instance }))));

/** Dubbo has the name of the interface one folder above its providers. */
export function serviceName({ path }: Coordination): string {
  const name = nodeName(path);
  return name === 'providers' ? nodeName(path.slice(0, -name.length - 1)) : name;
}

export type InstanceState = 'alive' | 'gone' | 'lasting' | 'unknown' | 'off';

export function stateOf({ lasting, connected, instance }: Participant): InstanceState {
  if (instance?.enabled === false) return 'off';
  if (lasting === true) return 'lasting';
  return connected === null ? 'unknown' : connected ? 'alive' : 'gone';
}

export const versionOf = ({ instance }: Participant): string =>
  instance?.says.find(({ name }) => /(?:^|\.)version$/i.test(name))?.value ?? '';

/** Names of what is not shown before somebody asks for it. */
const SECRET = /pass|secret|token|credential|(?:^|[._-])(?:api|private|access)?[._-]?key$/i;
export const isSecret = (name: string): boolean => SECRET.test(name);
