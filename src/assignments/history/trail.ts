import type { Ports } from '../../base/ports';
import { createAudit } from '../../base/runtime/audit';
import { isExternal, type PersonId, toAccountId } from '../../base/shared/brand';
import type { Trail } from '../../messaging/delivery/describe';
import type { SubjectKey } from '../../site/subjects/core/model';
import { assignmentId, deferralOf } from '../core/assignment';
import { deferralText } from '../notify/deferral-words';
import { type AssignmentResolvedEvent, loadLatestChoice, toExplanation } from '../panel/explanation';
import type { Assignments } from '../store/assignments';

type Deps = Pick<Ports, 'store'> & { assignments: Pick<Assignments, 'load'> };

/** Returns a work item's records for the notification history, with a note on why the person wasn't asked. */
export async function loadTrail(deps: Deps, subject: SubjectKey, person: PersonId | undefined): Promise<Trail> {
  const stored = subject.kind === 'page' ? undefined : await deps.assignments.load(assignmentId(subject.id));
  if (stored === undefined) return { records: [], notes: [] };
  const { asks } = stored.state;
  const records = [stored.id, ...new Set(asks.flatMap(({ bundle }) => bundle ?? []))];
  // Routing knows only accounts, and an address may belong to one.
  if (person === undefined || isExternal(person) || asks.some(({ to }) => to === person)) return { records, notes: [] };
  const deferral = deferralOf(stored.state);
  if (deferral) return { records, notes: [`Routing: This work item ${deferralText(deferral)}.`] };
  return { records, notes: [`Routing: ${whyNotChosen(await loadLatestChoice(createAudit(deps), stored), person)}`] };
}

function whyNotChosen(resolved: AssignmentResolvedEvent | undefined, person: PersonId): string {
  if (resolved === undefined) return 'No rule has chosen anyone for this work item.';
  if (resolved.outcome === 'shadow') return 'The rule runs in shadow mode, which sends no messages.';
  if (resolved.to === person) return 'This person was chosen.';
  const { candidates } = toExplanation(resolved, { id: toAccountId(person), isInCharge: true });
  const candidate = candidates.find((each) => each.person === person);
  if (candidate === undefined) return `This person wasn’t a candidate in the pool ${resolved.poolName}.`;
  return candidate.isEligible ? 'Another member was next.' : `This person was passed over. ${candidate.note}.`;
}
