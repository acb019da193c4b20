import { isExternal, type PersonId } from '../../../base/shared/brand';
import { addressesIn } from '../../../base/shared/text/addresses';
import { customerOf } from '../../core/customer';
import type { Approval } from '../../core/model';
import { currentDecisionsOf } from '../../core/steps/decisions';
import { hasOutsideSeat } from '../../core/steps/outsiders';
import { keyOfEarlierComment, remarksOfPastRounds } from '../../core/steps/remarks';

type CommentRef = { readonly by: PersonId; readonly sequence: number };

/**
 * The web addresses that colleagues wrote in this approval. Only these become links, so that external approvers,
 * outsiders, and portal customers can't lead anyone anywhere. `comments` has the texts that the record only refers to.
 */
export function colleaguesAddresses(
  approval: Approval,
  comments?: Pick<ReadonlyMap<number, string>, 'get'>,
): readonly string[] | undefined {
  const { note, restart, cancellation, steps } = approval;
  const reasons = [
    restart,
    cancellation,
    ...steps.flatMap(({ approvers }) => approvers.flatMap(({ called, removal }) => [called, removal])),
  ];
  const written = [
    ...(note ? [{ by: note.by, text: note.comment }] : []),
    ...reasons.flatMap((each) => (each ? [{ by: each.by, text: each.reason }] : [])),
    ...(comments
      ? commentsOutsidePortal(approval).map(({ by, sequence }) => ({ by, text: comments.get(sequence) }))
      : []),
  ];
  const addresses = written.flatMap(({ by, text }) =>
    text === undefined || isExternal(by) || hasOutsideSeat(approval, by) ? [] : addressesIn(text),
  );
  return addresses.length === 0 ? undefined : [...new Set(addresses)];
}

function commentsOutsidePortal(approval: Approval): readonly CommentRef[] {
  const { questions = [], replies = [], listing, sharing } = approval;
  const inPortal = replies.filter((reply) => reply.inPortal).map(({ sequence }) => sequence);
  // The record doesn't know who was an outsider in the request before it.
  const earlierRejections = sharing === undefined ? (listing?.rejected?.decisions ?? []) : [];
  return [
    ...currentDecisionsOf(approval),
    ...remarksOfPastRounds(approval).filter(({ sequence }) => !inPortal.includes(sequence)),
    ...earlierRejections.map(({ by, sequence }) => ({ by, sequence: keyOfEarlierComment(sequence) })),
    ...questions,
    ...questions.flatMap(({ answer, isPublic }) => {
      if (answer === undefined) return [];
      const mayBeFromPortal = isPublic && !isOfServiceTeam(approval, answer.by);
      return mayBeFromPortal ? [] : [answer];
    }),
  ];
}

const isOfServiceTeam = (approval: Approval, person: PersonId): boolean =>
  person === approval.definition.owner ||
  (person === approval.requester && !approval.automatic && person !== customerOf(approval));
