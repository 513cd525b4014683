/**
 * Classifies a mutant in Stryker's report. Stryker counts a timeout as a detection, but a busy machine causes timeouts
 * too. Only its hit limit, which counts executions, shows that a mutant loops.
 *
 * @param {{ status: string, statusReason?: string }} mutant
 * @returns {'killed' | 'survived' | 'undecided' | 'ignored'}
 */
export function classifyMutant({ status, statusReason = '' }) {
  if (status === 'Ignored') return 'ignored';
  if (status === 'Survived' || status === 'NoCoverage') return 'survived';
  if (status === 'Timeout' && statusReason.startsWith('Hit limit reached')) return 'killed';
  return status === 'Killed' && !/timed out in/i.test(statusReason) ? 'killed' : 'undecided';
}
