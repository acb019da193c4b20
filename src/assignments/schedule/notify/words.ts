import type { Planned } from '../../../delivery/core/model';
import type { AccountId, Instant } from '../../../shared/brand';
import type { Phrase } from '../../api/panel-contract';
import type { Statement } from '../../notify/content';
import { phrase } from '../../notify/phrase';
import { statusAt } from '../core/swaps';
import type { Notice, Schedule, Span, Swap } from '../schedule-schema';

const LISTED_GAPS = 3;

export const OVER: Statement = { label: 'On call', body: [['This message is out of date.']] };

/** What a notification says now; undefined if there is nothing left to say. */
export function statementOf(
  schedule: Schedule,
  { topic, round, recipient }: Planned,
  at: Instant,
): Statement | undefined {
  if (topic === 'swap-request' || topic === 'swap-outcome') {
    const swap = schedule.swaps.find(({ id }) => id === round);
    return swap && (topic === 'swap-request' ? toPersonAsked : toRequester)({ ...swap, status: statusAt(swap, at) });
  }
  const notice = schedule.notices.find(({ id, to, until }) => id === round && to === recipient && at < until);
  return notice && ofNotice(notice, schedule);
}

const during = ({ from, until }: Span): Phrase => phrase`${{ at: from }} to ${{ at: until }}`;
const andMore = (count: number): readonly Phrase[] => (count > 0 ? [[`See the schedule for ${count} more.`]] : []);

function ofNotice(notice: Notice, { onCall, gaps }: Schedule): Statement | undefined {
  switch (notice.topic) {
    case 'shift-started':
      return onCall?.id === notice.id ? { label: 'You’re on call', body: [endOfShift(onCall)] } : undefined;
    case 'shifts-changed': {
      const lines = notice.changes.map(
        ({ person, ...span }) => phrase`${whoIs(person, notice.to)} on call from ${during(span)}.`,
      );
      return { label: 'On-call change', body: [...lines, ...andMore(notice.more)] };
    }
    case 'gap': {
      const lines = gaps.slice(0, LISTED_GAPS).map((gap) => phrase`${during(gap)} is not covered.`);
      const body = [...lines, ...andMore(gaps.length - lines.length), ['Add someone to the schedule.']];
      return gaps.length === 0 ? undefined : { label: 'Nobody on call', body };
    }
    case 'set-away':
      return {
        label: 'Marked as away',
        body: [
          phrase`${{ person: notice.by }} marked you as away, so Baton offers you no work before ${{ at: notice.until }}.`,
          ['If you return earlier, type /baton back in Slack.'],
        ],
      };
    case 'set-back':
      return {
        label: 'Marked as back',
        body: [phrase`${{ person: notice.by }} marked you as back, so Baton offers you work again.`],
      };
  }
}

function endOfShift({ until, next }: NonNullable<Schedule['onCall']>): Phrase {
  if (until === undefined) return ['For the next five weeks at least.'];
  return phrase`Until ${{ at: until }}.${next === undefined ? '' : phrase` Then ${{ person: next }} takes over.`}`;
}

function whoIs(person: AccountId | undefined, reader: AccountId): Phrase {
  if (person === undefined) return ['You’re no longer'];
  return person === reader ? ['You’re'] : phrase`${{ person }} is`;
}

const SWAP_LABEL: Record<Swap['status'], string> = {
  open: 'Swap requested',
  accepted: 'Swap accepted',
  declined: 'Swap declined',
  cancelled: 'Swap cancelled',
  expired: 'Swap request expired',
  outdated: 'Swap request ended',
  undone: 'Swap undone',
};

function toPersonAsked(swap: Swap): Statement {
  const { status, inReturn } = swap;
  const [label, requester] = [SWAP_LABEL[status], { person: swap.by }];
  const back = inReturn === undefined ? [] : [phrase`In return, ${requester} covers ${during(inReturn)}.`];
  if (status === 'open') {
    return {
      label,
      body: [phrase`${requester} asks you to cover ${during(swap)}.`, ...back],
      buttons: ['accept-swap', 'decline-swap'],
    };
  }
  if (status === 'accepted') return { label, body: [phrase`You cover ${during(swap)} for ${requester}.`, ...back] };
  return { label, body: [phrase`${requester} had asked you to cover ${during(swap)}.`] };
}

function toRequester(swap: Swap): Statement {
  const { status, inReturn } = swap;
  const [label, asked] = [SWAP_LABEL[status], { person: swap.to }];
  const back = inReturn === undefined ? [] : [phrase`In return, you cover ${during(inReturn)}.`];
  if (status === 'accepted') return { label, body: [phrase`${asked} covers ${during(swap)}.`, ...back] };
  if (status === 'declined')
    return { label, body: [phrase`${asked} declined. You’re still on call from ${during(swap)}.`] };
  return {
    label,
    body: [
      phrase`Your request to ${asked} for ${during(swap)} no longer applies. See the schedule for who is on call.`,
    ],
  };
}
