/** The extension points of the list of detected applications and of the lens reports. */

import type { Component } from 'vue';
import { defineExtensionPoint } from '#app/shared/view/base/extension-point.ts';
import { defineSlot } from '#app/shared/view/base/slot.ts';
import type { ViewBadge } from '#app/workbench/view/extensions.ts';
import type { ViewTabId } from '#app/shared/view/i18n/command-name.ts';
import type { Confidence } from '#core/model/confidence.ts';

/** One entry in the Apps menu, in the Overview and in the Detected applications view. */
export interface DetectedApplication {
  readonly id: string;
  readonly name: string;
  readonly icon: Component;
  readonly summary: string;
  /** The result of the last check. It is empty for an application that has no lens or has not been checked. */
  readonly status: string;
  readonly confidence: Confidence;
  /** The znodes at which the application was found. There is at least one. */
  readonly paths: readonly string[];
  /** The application's view. Without one, the entry opens its first znode and has no row in the Apps menu. */
  readonly tab: ViewTabId | null;
  readonly badge: ViewBadge;
  /** Starts or stops the read of a report that needs the user's consent. */
  readonly action?: { readonly label: string; readonly run: () => void } | undefined;
}

/** Provides the applications that have no lens, such as locks. They must not repeat what a lens has detected. */
export const detectedApplicationProviders = defineExtensionPoint<{
  /** Returns the applications from data that is already loaded. It sends no request. */
  readonly list: (connectionId: string) => readonly DetectedApplication[];
  /** Runs as part of "Scan for applications". */
  readonly scan: (connectionId: string) => Promise<unknown>;
}>();

/** Holds further ways to find an application that the Detected applications view does not list. */
export const missingApplicationSlot = defineSlot<{ connectionId: string }>();

/** Holds further actions in the header of a lens report. */
export const lensReportToolbarSlot = defineSlot<{ connectionId: string; lens: string }>();
