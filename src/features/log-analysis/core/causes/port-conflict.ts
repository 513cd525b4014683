/** Finds the address of a port conflict, which Java's `BindException` does not include. */

import { detailMessages } from '../messages/report-messages.ts';
import { findEvents } from '../timeline/timeline.ts';
import { selectKinds, unique, type Inference } from './episode.ts';

export const inferPortConflict: Inference = ({ triggers }) => {
  const failures = selectKinds(triggers, 'address-in-use');
  // A binding that is not in the previous line may have succeeded, and the conflict is then about another port.
  const bindings = failures.flatMap(({ lane, at, input, line }) =>
    findEvents(lane, ['client-port-bound'], at - 5000, at).filter(
      (binding) => binding.input === input && binding.line === line - 1,
    ),
  );
  const [address, ...others] = unique(bindings.flatMap(({ detail }) => detail ?? []));
  if (address === undefined) return null;
  const evidence = [...failures, ...bindings];
  if (others.length > 0) return { confidence: 'high', evidence };
  return { confidence: 'high', evidence, detail: detailMessages.boundAddress({ address }) };
};
