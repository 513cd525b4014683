/** Defines the severity of findings, alerts and notices. */

/** From the most to the least severe. */
export const SEVERITIES = ['error', 'warning', 'info'] as const;
export type Severity = (typeof SEVERITIES)[number];

/** Sorts the most severe items first. */
export const compareBySeverity = (a: { readonly severity: Severity }, b: { readonly severity: Severity }): number =>
  SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity);

/** Lens files and stored health events may have a field `tone` with these values instead of `severity`. */
export const TONE_BY_SEVERITY = { error: 'wrong', warning: 'risky', info: 'note' } as const;

/** Returns undefined if the value is not a tone. */
export const findSeverityOfTone = (tone: unknown): Severity | undefined =>
  SEVERITIES.find((severity) => TONE_BY_SEVERITY[severity] === tone);
