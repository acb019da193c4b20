import { labelOf } from '../definition-form';
import { commandsOn } from '../invariants/commands';
import { hasLabel } from '../invariants/current';
import { mayLag } from '../invariants/facts';
import { type Observed, observedOn } from '../invariants/observed';
import { type Poll, waitingIn } from '../polling';
import type { StoredRow } from '../records';
import { firstTextOf } from '../seen-lists';
import { REQUEST_AGAIN, type SeenMessage } from '../slack-message';
import { lostEventsOf, OWNER } from '../world-log';
import { type Evidence, isReplaced, rowAt } from './evidence';
import { currentLists, isOpen } from './lists';
import { isCutOff } from './messages';

/**
 * No notice asks for something that is done. Its words say what it asks for, and the web API and the day's log say
 * whether that is done. Its row only tells which approval and step it is about.
 */
export const donePromises = (evidence: Evidence): string[] =>
  noticesIn(evidence).flatMap((notice) => {
    const { seen, observed, text } = notice;
    const about = `${observed.plan.name} ${observed.id.slice(0, 8)}`;
    return doneIn(text, notice).map(
      ({ to }) => `done: ${about}: "${seen.headline}" still asks ${seen.handle} to ${to}`,
    );
  });

/** The notices that at first asked for something which is done by now. */
export const noticesOfWhatIsDone = (evidence: Evidence): readonly Notice[] =>
  noticesIn(evidence).filter((notice) => doneIn(notice.firstText, notice).length > 0);

type Notice = {
  readonly seen: SeenMessage;
  readonly firstText: string;
  readonly text: string;
  readonly observed: Observed;
  /** The approval as it is now. */
  readonly poll: Poll;
  readonly step: number;
};

type Demand = {
  readonly to: string;
  readonly words: RegExp;
  readonly endsWhen: readonly ((notice: Notice) => boolean)[];
};

const DEMANDS: readonly Demand[] = [
  { to: 'submit again', words: /^Changes requested:/, endsWhen: [wasResubmitted, isReaderReplaced] },
  { to: 'answer', words: /^Answer still needed:/, endsWhen: [isOver] },
  { to: 'close the vote', words: /^(Vote ready to close|Enough people have voted):/, endsWhen: [isStepOver] },
  { to: 'check a new version', words: /before you decide/, endsWhen: [isOver, hasReaderDecided] },
  {
    to: 'help a step along',
    words: /^(Approval stuck|Escalation failed|(Approval|Vote) overdue|Approver not available):/,
    endsWhen: [isStepOver, isReaderReplaced],
  },
  { to: 'reach someone', words: /^(Access needed|Request not delivered):/, endsWhen: [isOver] },
  { to: 'give Baton access', words: /^Baton can’t check/, endsWhen: [isReadable, isShelved] },
  {
    to: 'request approval',
    words: new RegExp(
      `^(Renewal needed|Not approved|Approval outdated):|Request approval again|^\\d+ edits? w|"${REQUEST_AGAIN}"`,
    ),
    endsWhen: [wasRequestedAgain],
  },
  {
    to: 'get a change approved',
    words: /^(Approval outdated|Your edit needs approval):|^\d+ of your edits|Their approvals are outdated/,
    endsWhen: [wasRequestedAgain, isChangeUndone, isPageArchived, isShelved],
  },
  { to: 'warn of a label', words: /^Still marked as approved:/, endsWhen: [isLabelGone] },
  { to: 'check a label', words: /^May still be marked as approved:/, endsWhen: [isLabelVisiblyGone] },
];

const doneIn = (text: string, notice: Notice): readonly Demand[] =>
  DEMANDS.filter(({ words, endsWhen }) => words.test(text) && endsWhen.some((hasEnded) => hasEnded(notice)));

/** The notices, and the lines of lists, that Baton can update. An open line asks for what its list does. */
function noticesIn(evidence: Evidence): readonly Notice[] {
  const { day, messages } = evidence;
  const all = observedOn(day);

  function toNotice(row: StoredRow | undefined, read: Pick<Notice, 'seen' | 'firstText' | 'text'>): Notice[] {
    const observed = all.find(({ id }) => id === row?.approvalId);
    const poll = observed?.polls.at(-1);
    return row?.kind === 'notice' && observed && poll ? [{ ...read, observed, poll, step: row.step }] : [];
  }

  const single = messages.flatMap((seen) => {
    const row = rowAt(evidence, seen);
    if (row === undefined || isCutOff(day, seen) || isReplaced(row, seen)) return [];
    // Above an outcome, this heading asks for nothing. It is the verdict, which `headings.ts` judges.
    const text = row.topic?.endsWith('outcome') ? textOf(seen).replace(/^Approval outdated:/, '') : textOf(seen);
    return toNotice(row, { seen, firstText: firstTextOf(seen), text });
  });
  const listed = currentLists(evidence).flatMap((list) =>
    list.lines.flatMap((line) => {
      const text = isOpen(line) ? textOf(list) : '';
      return toNotice(line.rows[0], { seen: line, firstText: firstTextOf(list), text });
    }),
  );
  return [...single, ...listed];
}

const textOf = (seen: SeenMessage): string => seen.versions().at(-1)?.text ?? '';

function isOver({ poll }: Notice): boolean {
  return poll.state !== 'pending';
}

function isStepOver({ poll, step }: Notice): boolean {
  return poll.state !== 'pending' || ['approved', 'rejected'].includes(poll.steps[step]?.state ?? '');
}

/** If the step is returned once more, that is a new request for changes, with a notice of its own. */
function wasResubmitted({ observed, poll, step, seen }: Notice): boolean {
  const since = [...observed.polls.filter(({ at }) => at > seen.postedAt), poll];
  return since.some(({ steps }) => steps[step]?.state !== 'returned');
}

function hasReaderDecided({ poll, seen: { handle } }: Notice): boolean {
  const hasDecided = poll.steps.some(({ approvers }) => approvers.some(({ decidedBy }) => decidedBy === handle));
  return hasDecided && !waitingIn(poll).includes(handle);
}

/** A requester who is also the definition's owner may be told as that. */
function isReaderReplaced({ observed: { plan, polls }, poll, seen: { handle } }: Notice): boolean {
  const wasRequester = polls.some(({ requester }) => requester === handle);
  return wasRequester && handle !== poll.requester && handle !== (plan.owner ?? OWNER);
}

function isReadable({ observed }: Notice): boolean {
  return !mayLag(observed);
}

/** An archived approval still counts, so what happens to its subject afterward is someone's turn again. */
function isShelved({ observed, poll, seen }: Notice): boolean {
  const since = commandsOn(observed).filter(({ at }) => at > seen.postedAt);
  return poll.isDeleted || since.some(({ type, isConfirmed }) => type === 'archive' && isConfirmed);
}

const latestOfPlan = ({ day, plan }: Observed): readonly Poll[] =>
  observedOn(day, { plan, until: day.stage.now() }).flatMap(({ polls }) => polls.slice(-1));

/** A direct request that isn't outdated is replaced only by its own restart. */
function wasRequestedAgain({ observed, poll }: Notice): boolean {
  return latestOfPlan(observed)
    .filter(({ startedAt, isDeleted }) => startedAt > poll.startedAt && !isDeleted)
    .filter(({ follows }) => !observed.plan.direct || poll.outdated || follows === poll.approval)
    .some(({ state }) => state === 'pending' || state === 'approved');
}

function isChangeUndone({ poll }: Notice): boolean {
  return (poll.state === 'pending' || poll.state === 'approved') && !poll.outdated;
}

function isPageArchived({ observed }: Notice): boolean {
  const { stage, world } = observed.day;
  const { place } = observed.plan;
  const isReported = !mayLag(observed) && lostEventsOf(stage, place).length === 0;
  return place.kind === 'page' && isReported && world.facts.get(place.id)?.at(stage.now()).isClosed === true;
}

function isLabelGone({ observed: { day, plan }, firstText }: Notice): boolean {
  return firstText.includes(labelOf(plan)) && !day.world.gone.has(plan.place.id) && !hasLabel(day, plan);
}

function isLabelVisiblyGone(notice: Notice): boolean {
  return isLabelGone(notice) && isReadable(notice);
}
