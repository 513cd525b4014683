/**
 * Defines the severity of a finding. Stored and released formats call it `tone`, with other values. Output for users
 * has both fields.
 */

export const SEVERITY_BY_TONE = { wrong: 'error', risky: 'warning', note: 'info' } as const;
export const TONE_BY_SEVERITY = { error: 'wrong', warning: 'risky', info: 'note' } as const;
