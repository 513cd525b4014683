/** The extension point through which a feature takes part in the time strip. */

import { defineExtensionPoint } from '#app/shared/view/base/extension-point.ts';
import type { MenuAction } from '#app/shared/view/components/base/menu-item.ts';
import type { Evidence } from '../contract/evidence.ts';
import type { HistoryPoint } from '../contract/points.ts';

export interface PointContext {
  readonly connectionId: string;
  readonly path: string;
  readonly point: HistoryPoint;
  /** Set if the point is the base of the shown changes. */
  readonly evidence: Evidence | undefined;
}

export interface PointProvider {
  /** Returns a reactive value that changes when the feature's points do. */
  readonly getRevision?: () => unknown;
  /** Returns nothing for the points of another feature. */
  readonly listActions?: (context: PointContext) => readonly MenuAction[];
}

export const pointProviders = defineExtensionPoint<PointProvider>();
