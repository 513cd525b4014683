/** Explains in the active language why a znode path is invalid. */

import { findPathViolation } from '#core/model/znode-path.ts';
import { useText } from './use-text.ts';

/** Returns a function that gives the reason why a path is invalid, or null for a valid path. */
export function usePathValidator(): (path: string) => string | null {
  const { t } = useText();
  return (path) => {
    const fault = findPathViolation(path);
    if (fault === null) return null;
    const { kind, ...params } = fault;
    return t(`workbench.pathFault.${kind}`, params);
  };
}
