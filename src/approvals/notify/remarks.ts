import type { PersonId } from '../../base/shared/brand';
import { phrase } from '../../messaging/templates/phrase';
import type { Review } from '../../messaging/templates/review';
import type { Approval } from '../core/model';
import type { Seat } from '../core/steps/seat';

/** `by` is undefined for the reader's own remark. */
export type Remark = Review['remarks'][number] & { readonly by?: PersonId };

type Reader = { readonly id: PersonId; readonly comments?: ReadonlyMap<number, string> };

/** The approver's comment in the last round, and the requester's reply. */
export function remarksOf(
  { replies }: Approval,
  { index, approver }: Seat,
  { id, comments }: Reader,
): readonly Remark[] {
  const reply = replies?.find(({ step }) => step === index);
  return [approver.earlier, reply].flatMap((each) => {
    const value = each && comments?.get(each.sequence);
    if (each === undefined || value === undefined) return [];
    const person = each.by ?? approver.id;
    const by = person === id ? undefined : person;
    const author = by === undefined ? 'You' : { person };
    return [{ by, label: each === reply ? [author] : phrase`${author}, ${{ at: each.at }}`, value }];
  });
}
