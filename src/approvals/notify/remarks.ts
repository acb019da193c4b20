import type { PersonId } from '../../base/shared/brand';
import { stepLabel } from '../../base/shared/steps/step-names';
import { type Phrase, phrase } from '../../messaging/templates/phrase';
import type { Review } from '../../messaging/templates/review';
import type { Approval } from '../core/model';
import { type RemarkRef, remarksBefore } from '../core/steps/remarks';
import type { Seat } from '../core/steps/seat';
import { DECIDED } from '../core/words';

export type Remark = Review['remarks'][number] & {
  /** Undefined for the reader's own remark. */
  readonly by?: PersonId;
  /** Whether it is the last round's comment in the reader's place, or the requester's reply in that step. */
  readonly isOwnExchange?: boolean;
};

type Reader = {
  readonly id: PersonId;
  readonly comments?: Pick<ReadonlyMap<number, string>, 'get'>;
  readonly maxComments?: number;
};

/** This many fit into a Slack message beside the longest note and reason. */
const MAX_COMMENTS = 5;

/** Why the approval was restarted, and the comments of earlier steps and rounds: the reader's own, and the latest. */
export function remarksOf(
  approval: Approval,
  { index, approver }: Seat,
  { id, comments, maxComments = MAX_COMMENTS }: Reader,
): readonly Remark[] {
  if (comments === undefined) return [];
  const all = remarksBefore(approval, index).flatMap((each) => {
    const value = comments.get(each.sequence);
    const isOwnExchange = each.kind === 'reply' ? each.step === index : each.sequence === approver.earlier?.sequence;
    return value === undefined ? [] : { ...signed(each.by, id, occasionOf(approval, each)), value, isOwnExchange };
  });
  const omitted = all.filter(({ isOwnExchange }) => !isOwnExchange).slice(0, Math.max(0, all.length - maxComments));
  const count = omitted.length === 1 ? '1 earlier comment is' : `${omitted.length} earlier comments are`;
  return [
    ...restartRemarks(approval, id),
    ...(omitted.length === 0 ? [] : [{ label: [`${count} in the approval’s history.`] }]),
    ...all.filter((each) => !omitted.includes(each)),
  ];
}

function occasionOf({ steps }: Approval, { kind, at, step }: RemarkRef): Phrase {
  if (kind === 'reply') return [];
  return kind === 'replaced'
    ? phrase`, ${{ at }}`
    : [` ${DECIDED[kind]} in step ${stepLabel(steps[step]?.name ?? '')}`];
}

const signed = (person: PersonId, reader: PersonId | undefined, words: Phrase): Remark =>
  person === reader ? { label: phrase`You${words}` } : { by: person, label: phrase`${{ person }}${words}` };

function restartRemarks({ restart, status, afterEdit }: Approval, reader: PersonId | undefined): readonly Remark[] {
  if (restart === undefined || status !== 'pending') return [];
  const { by, reason } = restart;
  // The changes already say why an edited page is back.
  if (afterEdit !== undefined && reason === undefined) return [];
  const words = ` restarted this approval${reason === undefined ? ASKED_AGAIN : ''}`;
  return [{ ...signed(by, reader, [words]), value: reason, isWhole: true }];
}

const ASKED_AGAIN = ', so everyone is asked again.';

/** For channels and outside readers, who get no remarks. */
export const restartNotes = ({ restart }: Approval): readonly Phrase[] =>
  restart === undefined ? [] : [[`This approval was restarted${ASKED_AGAIN}`]];

/** Why the approval was restarted or cancelled, for a reader who has nothing to decide. */
export function reasonsOf(approval: Approval, reader: PersonId | undefined): readonly Remark[] {
  if (approval.status === 'pending' || approval.cancellation === undefined) return restartRemarks(approval, reader);
  const { by, reason } = approval.cancellation;
  const words = ` ${approval.cancelled === 'restarted' ? 'restarted' : 'cancelled'} this approval`;
  return [{ ...signed(by, reader, [words]), value: reason }];
}
