/** Lets the confirmation of a change also allow writes on its read-only connection. */

export interface WriteUnlock {
  /** Says for how long writes are allowed. */
  readonly note: string;
  /** Turns "Save" into "Allow writes and save". */
  readonly extendLabel: (label: string) => string;
  /** @throws ApiError if the backend refuses. */
  readonly run: () => Promise<void>;
}
