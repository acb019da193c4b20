import type { Planned } from '../../delivery/core/model';
import type { Snapshot, Texts } from '../../delivery/engine';
import { type AccountId, isExternal, type PersonId } from '../../shared/brand';
import { hasLostAccess } from '../core/approval';
import type { Approval, Approver } from '../core/model';
import { isUndecided, readersOf, roundOf } from '../core/steps';
import { accessNoticeFor, approverInNotice } from './access-notices';
import { isAwaited, settledReason } from './settled';
import { decisionInNotice, topicOf } from './topics';

export const snapshotOf = (approval: Approval, sequence: number, texts: Texts): Snapshot => ({
  record: approval.id,
  sequence,
  subject: approval.subject,
  groupOf(index) {
    const step = approval.steps[index];
    if (step === undefined) return undefined;
    const delivery = step.delivery ?? approval.terms.delivery;
    return { readers: readersOf(step), round: roundOf(step), delivery };
  },
  settledReason: (planned) => settledReason(approval, planned),
  isAwaited: (planned) => isAwaited(approval, planned),
  accountsIn: (all) => accountsIn(approval, all),
  // New content goes only to readers who may still see the subject.
  isAccessInDoubt: ({ recipient, shown }) =>
    shown < (approval.changedFrom ?? 0) || (recipient !== undefined && hasLostAccess(approval, recipient)),
  accessNoticeFor: (request) => accessNoticeFor(approval, request),
  texts,
});

/** Messages list at most this many people who have decided, and as many who have not. */
const NAMED = 10;

const decidersOf = ({ id, decision }: Approver): readonly PersonId[] =>
  decision === undefined ? [] : [id, ...(decision.by === undefined ? [] : [decision.by])];

/** The accounts of all readers and of the people named in their messages. */
function accountsIn(approval: Approval, all: readonly Planned[]): readonly AccountId[] {
  const recipients = all.flatMap(({ recipient }) => (recipient === undefined ? [] : [recipient]));
  const readers = new Set(recipients);
  const inSteps = (kinds: readonly Planned['kind'][]) => {
    const steps = new Set(all.flatMap(({ kind, step }) => (kinds.includes(kind) ? [step] : [])));
    return approval.steps.flatMap((step, index) => (steps.has(index) ? step.approvers : []));
  };
  const isCommented = all.some(({ kind }) => kind === 'outcome-comment');
  const named = isCommented ? approval.steps.flatMap(({ approvers }) => approvers.flatMap(decidersOf)) : [];
  const deciders = inSteps(['request', 'channel-request'])
    .flatMap((each) => (each.decision === undefined ? [] : [{ ...each, decision: each.decision }]))
    .sort((one, other) => one.decision.sequence - other.decision.sequence)
    .flatMap(decidersOf);
  const reported = all.flatMap((each) => {
    if (topicOf(each) === 'approver-no-access') return approverInNotice(approval, each)?.id ?? [];
    const decided = decisionInNotice(approval, each);
    return decided === undefined ? [] : [decided.decision.by ?? decided.id];
  });
  const callers = inSteps(['request', 'reminder']).flatMap(({ id, called }) =>
    called !== undefined && readers.has(id) ? [called.by] : [],
  );
  const represented = inSteps(['request']).flatMap(({ id, delegates }) =>
    delegates.some((each) => readers.has(each.id)) ? [id] : [],
  );
  const waiting = inSteps(['channel-request']).filter(isUndecided);
  const delegates = waiting.flatMap((each) => each.delegates.map(({ id }) => id));
  const people: readonly PersonId[] = [
    ...[
      approval.requester,
      ...recipients,
      ...represented,
      ...reported,
      ...callers,
      ...named,
      ...deciders.slice(-NAMED),
    ],
    ...waiting.slice(0, NAMED).map(({ id }) => id),
    ...delegates.slice(0, NAMED),
  ];
  return [...new Set(people)].flatMap((id) => (isExternal(id) ? [] : [id]));
}
