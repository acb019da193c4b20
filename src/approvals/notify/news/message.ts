import { isExternal, type PersonId } from '../../../base/shared/brand';
import { stepLabel } from '../../../base/shared/steps/step-names';
import { AN_EXTERNAL_APPROVER } from '../../../messaging/blocks/unnamed';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import { hasChangedSinceDecision, isPassedByVote } from '../../core/approval';
import type { Approval, ClosedApproval } from '../../core/model';
import { voidReasonOf } from '../../core/verdict/verdict';
import { cardOf, pageFactsOf } from '../card';
import { type ApprovalMessage, listPhrase, type MessageSource, say } from '../messages/message';
import { changedSinceNotes, decisiveIn, overruledNotes, RULE_AS_DECIDER, validityNotes } from '../messages/outcome';
import { itemOf } from '../words/status';

/** The news for people and channels. It has no excerpt, changes, or comments, whatever its template. */
export function newsMessage(source: MessageSource): ApprovalMessage {
  const { approval, row } = source;
  const linkOnly = { offers: { isLinkOnly: true } } as const;
  if (approval.status !== 'approved' || approval.subjectDeleted || row.hidden) {
    const why = approval.subjectDeleted ? 'was deleted' : 'may have been restricted, moved, or deleted';
    const result = [`The ${itemOf(approval.subject)} ${why}.`];
    return { ...say(source, 'news-hidden', { result }), ...linkOnly, about: '' };
  }

  const { version } = cardOf(approval, {});
  const isVote = isPassedByVote(approval);
  const approved = voidReasonOf(approval) === undefined ? 'Approved' : 'It was approved';
  const verb = isVote ? 'The vote closed' : approved;
  const day = { at: approval.closedAt, slackFormat: '{date_short}' };
  const deciders = [...new Set(approvalsIn(approval).map(({ decider }) => decider))].filter((id) => !isExternal(id));
  return {
    ...say(source, isVote ? 'news-vote' : 'news', {
      result: phrase`${verb} on ${day}${byApprovers(approval)}.`,
      deciders: approval.byRule ? RULE_AS_DECIDER : deciders,
    }),
    ...linkOnly,
    page: { version },
    notes: [
      ...validityNotes(approval),
      ...stepNotes(approval),
      ...changedSinceNotes(approval),
      ...overruledNotes(approval),
      ...lapseNotes(approval),
    ],
  };
}

/** What follows the subject's name in a list. */
export function newsFacts(approval: Approval): readonly Phrase[] {
  const names = byApprovers(approval);
  return [
    ...pageFactsOf({ version: cardOf(approval, {}).version }).map((text) => [text]),
    ...(names.length === 0 ? [] : [phrase`Approved${names}`]),
    ...validityNotes(approval),
    ...stepNotes(approval),
    ...changedSinceNotes(approval),
  ];
}

/** Changes whenever the news needs an update. A second edit of an outdated page, for example, needs none. */
export function newsStateOf(approval: Approval): string {
  const { unreadable, subjectDeleted, movedFrom, listing } = approval;
  const shelvedAs = approval.status === 'pending' ? undefined : approval.shelved?.as;
  const flags = [hasChangedSinceDecision(approval), unreadable, subjectDeleted, movedFrom, listing?.isRenewed];
  return [voidReasonOf(approval), shelvedAs, ...flags.map((flag) => (flag ? 1 : 0))].join();
}

/** Voters chose an option, and approved nothing. */
const approvalsIn = (approval: Approval) => decisiveIn(approval).filter(({ step }) => step.vote === undefined);

const nameOf = (person: PersonId): Phrase => (isExternal(person) ? [AN_EXTERNAL_APPROVER] : [{ person }]);

/** " by Cleo (for Ben) and 2 external approvers". Empty if only votes and deadlines decided. */
function byApprovers(approval: Approval): Phrase {
  if (approval.byRule) return [' by rule'];
  const seatByDecider = new Map(approvalsIn(approval).map(({ decider, id }) => [decider, id]));
  const externalCount = [...seatByDecider.keys()].filter(isExternal).length;
  const names = [...seatByDecider]
    .filter(([decider]) => externalCount === 1 || !isExternal(decider))
    .map(([decider, holder]) =>
      decider === holder ? nameOf(decider) : phrase`${nameOf(decider)} (for ${nameOf(holder)})`,
    );
  const all = externalCount > 1 ? [...names, [`${externalCount} external approvers`]] : names;
  return all.length === 0 ? [] : phrase` by ${listPhrase(all)}`;
}

/** Names the steps that passed by a vote or by silence. */
const stepNotes = ({ steps }: Approval): readonly Phrase[] =>
  steps.flatMap((step) => {
    if (step.status !== 'approved') return [];
    const inStep = steps.length > 1 ? ` in step ${stepLabel(step.name)}` : '';
    if (step.winner !== undefined) return [[`“${step.vote?.options[step.winner]?.name}” won the vote${inStep}.`]];
    return step.because === 'expiry' ? [[`Silence counted as approval${inStep}.`]] : [];
  });

/** A renewal with the same text has no news of its own, so this one mentions it. */
function lapseNotes(approval: ClosedApproval): readonly Phrase[] {
  const { validUntil: at, listing } = approval;
  if (voidReasonOf(approval) !== 'lapsed' || at === undefined) return [];
  return [phrase`This approval was valid until ${{ at }}.${listing?.isRenewed ? ' A newer one replaced it.' : ''}`];
}
