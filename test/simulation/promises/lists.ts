import { accountOf, PEOPLE } from '../cast';
import type { Day } from '../day-log';
import { editsBetween, writersOf } from '../invariants/edits';
import { observedOn } from '../invariants/observed';
import { mayStandIn, wasExcluded } from '../outside';
import type { Poll, PolledStep } from '../polling';
import { brokenOf } from '../routing/evidence';
import { LIST_TITLE, type SeenLine, type SeenList } from '../seen-lists';
import { type Case, type Evidence, isReplaced, nameOf, rowAt } from './evidence';
import { fitsEnd, isCutOff } from './messages';

/** Every line of a list agrees with what the web API says of its approval, and the title counts what is left. */
export const listTruthPromises = (evidence: Evidence): string[] =>
  currentLists(evidence).flatMap((list) =>
    [...titlePromises(list), ...list.lines.flatMap((line) => linePromises(line, evidence))].map(
      (text) => `list to ${list.handle}: ${text}`,
    ),
  );

/** The lists that the app can update. A list that Slack never confirmed is one of them once it was clicked. */
export const currentLists = (evidence: Evidence): readonly SeenList[] =>
  evidence.lists.filter((list) => {
    const row = rowAt(evidence, list);
    if (isCutOff(evidence.day, list)) return false;
    return row === undefined ? list.lines.some((line) => isOpen(line) && canBeClicked(line)) : !isReplaced(row, list);
  });

const canBeClicked = ({ buttons }: SeenLine): boolean => buttons.includes('read');

/** The lines to click, so that the app learns of the lists that Slack never confirmed. */
export const linesOfUnconfirmedLists = (evidence: Evidence): readonly SeenLine[] =>
  evidence.lists.flatMap((list) => (rowAt(evidence, list) ? [] : (list.lines.find(canBeClicked) ?? [])));

const ASKING =
  /^(Approval|Vote) (requested|still needed|overdue|stuck)|^(Renewal needed|No longer valid|Your edit|Not approved|Baton can’t)/;

/** A line without its title says what it asks for. Any other open line has no headline. */
export const isOpen = ({ headline, isHidden }: SeenLine): boolean => (isHidden ? ASKING.test(headline) : !headline);

function titlePromises({ title, lines, row }: SeenList): string[] {
  const left = lines.filter(isOpen).length;
  const isTrue = left === 0 ? title.startsWith('Nothing left to') : Number(LIST_TITLE.exec(title)?.[1]) === left;
  const listed = new Set(row?.lines?.members.map(([key]) => key.split(':')[0]));
  return brokenOf({
    [`says "${title}", and ${left} lines are open`]: !isTrue,
    [`has ${lines.length} lines for ${listed.size} approvals`]: lines.length !== listed.size,
  });
}

/** `steps` are those about which the list was sent. */
type Facts = { readonly each: Case; readonly poll: Poll; readonly steps: readonly PolledStep[]; readonly day: Day };

function linePromises(line: SeenLine, { cases, day }: Evidence): string[] {
  const each = cases.find(({ kept }) => kept.key === line.approvalId);
  const poll = day.polls.get(line.approvalId)?.at(-1);
  if (each === undefined || poll === undefined) return [`"${line.text}" is about no approval`];
  const facts = { each, poll, day, steps: line.rows.flatMap(({ step }) => poll.steps[step] ?? []) };
  const isNotice = line.rows.some(({ kind }) => kind === 'notice');
  return [
    ...brokenOf({
      'has the button of another line': line.token !== undefined && !line.rows.some(({ key }) => key === line.token),
    }),
    ...(isNotice
      ? noticePromises(line, facts)
      : [...askingPromises(line, facts), ...statePromises(line, facts), ...undoPromises(line, facts)]),
  ].map((text) => `the line of ${nameOf(each)} ${text}: ${line.text}`);
}

const isAsking = ({ state, outdated }: Poll): boolean => state === 'pending' && !outdated;

const decisionsBy = (handle: string, steps: readonly PolledStep[]) =>
  steps.flatMap(({ approvers }) =>
    approvers.filter(({ id, decision, decidedBy = id }) => decision && decidedBy === handle),
  );

function askingPromises(line: SeenLine, { each: { plan }, poll, steps, day }: Facts): string[] {
  const { handle, isHidden } = line;
  const waiting = steps
    .filter((step) => isAsking(poll) && step.state === 'open' && decisionsBy(handle, [step]).length === 0)
    .flatMap(({ approvers }) => approvers.flatMap(({ id, decision }) => (decision ? [] : id)));
  const standsInFor = (person: string): boolean =>
    PEOPLE.includes(person) &&
    [line.postedAt, day.stage.now()].some((at) =>
      mayStandIn(day, { plan, delegate: accountOf(handle), person: accountOf(person), at }),
    );
  const isAsked = waiting.includes(handle);
  // An approver who becomes the assignee or an editor keeps their seat, but can't decide.
  const now = { plan, person: accountOf(handle), from: day.stage.now(), to: day.stage.now() };
  const isExcluded = line.rows.every(({ step: index }) => {
    const step = plan.steps[index];
    if (step === undefined) return false;
    return (
      wasExcluded(day, { ...now, step }) || (step.exclude.includes('last-editor') && hasEditedSinceStart(line, day))
    );
  });
  return brokenOf({
    'is open, and its reader has nothing to decide': isOpen(line) && !isAsked && !waiting.some(standsInFor),
    'is closed, and its reader has to decide': !isOpen(line) && isAsked && !isExcluded,
    'is open, and has no Review': isOpen(line) && !isHidden && !canBeClicked(line),
    'has a Review that leads to no decision': canBeClicked(line) && (isHidden || !isOpen(line)),
  });
}

function hasEditedSinceStart({ approvalId, handle }: SeenLine, day: Day): boolean {
  const observed = observedOn(day).find(({ id }) => id === approvalId);
  const start = observed?.polls[0];
  if (observed === undefined || start === undefined) return false;
  return writersOf(editsBetween(observed, start.at, day.stage.now())).includes(handle);
}

/** What a closed line may say while its approval is pending, and when that is true. */
const WHILE_PENDING: Readonly<Record<string, (line: SeenLine, facts: Facts) => boolean>> = {
  'You approved': hasDecided('approve'),
  'You rejected': hasDecided('reject'),
  'You abstained': hasDecided('abstain'),
  'You voted': hasDecided('vote'),
  'You requested changes': hasDecided('request-changes'),
  'Changes requested': (_, { steps }) => steps.some(({ state }) => state === 'returned'),
  'Approval outdated': (_, { poll }) => poll.outdated,
  'Waiting for an earlier step': (_, { steps }) => steps.some(({ state }) => /waiting|resolving/.test(state)),
  Reassigned: ({ handle }, { each }) => each.entries.some(({ event }) => event.from === accountOf(handle)),
  'No decision needed': ({ handle }, { steps }) => steps.some((step) => decisionsBy(handle, [step]).length === 0),
};

function hasDecided(kind: string): (line: SeenLine, facts: Facts) => boolean {
  return ({ handle }, { steps }) => decisionsBy(handle, steps).some(({ decision }) => decision === kind);
}

function statePromises(line: SeenLine, facts: Facts): string[] {
  if (isOpen(line)) return [];
  const state = facts.each.kept.approval.shelved?.as ?? facts.poll.state;
  const isVote = facts.poll.steps.some(({ vote }) => vote?.winner !== undefined);
  const said = isVote && line.headline === 'Vote closed' ? 'Approved' : line.headline;
  const isTrue = state === 'pending' ? WHILE_PENDING[said]?.(line, facts) : fitsEnd(said, state);
  return isTrue ? [] : [`says "${line.headline}" and is ${state}`];
}

/** Once a step has closed, Undo states its time limit. */
function undoPromises(line: SeenLine, { poll, steps }: Facts): string[] {
  const hasUndo = line.buttons.includes('withdraw');
  const decided = steps.filter((step) => decisionsBy(line.handle, [step]).length > 0);
  const isStepOpen = decided.some(({ state }) => state === 'open' || state === 'returned');
  const mayUndo = decided.length > 0 && !poll.final && (isStepOpen || line.text.includes('undo your decision until'));
  const mustUndo = isAsking(poll) && steps.every((step) => step.state === 'open' && decided.includes(step));
  return brokenOf({
    'has an Undo that can undo nothing': hasUndo && !mayUndo,
    'has no Undo': !hasUndo && mustUndo && !line.isHidden,
  });
}

/** No line asks for help with a step that is over, and none calls a step resolved that is still overdue. */
function noticePromises(line: SeenLine, { poll, steps }: Facts): string[] {
  const topic = line.rows[0]?.topic;
  const open = steps.filter(({ state }) => state === 'open');
  const isOverdue = isAsking(poll) && open.some(({ dueAt }) => dueAt !== undefined && dueAt < line.postedAt);
  const isAboutStep = topic === 'overdue' || topic === 'deadlock';
  return brokenOf({
    'is open, and its step is over': isOpen(line) && isAboutStep && open.length === 0,
    'is closed, and its step is overdue': !isOpen(line) && topic === 'overdue' && isOverdue,
    'offers a decision': canBeClicked(line) || line.choices.length > 0,
  });
}
