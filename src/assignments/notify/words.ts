import type { AccountId } from '../../base/shared/brand';
import { list, plural } from '../../base/shared/format';
import type { Noun } from '../../messaging/core/inbox';
import { joinPhrases, type Phrase, phrase } from '../../messaging/templates/phrase';
import { ARCHIVE_NAMES } from '../../site/subjects/core/archives';
import { unknownAccessText } from '../../site/subjects/core/view';
import { refusalText as explainObstacle } from '../../site/subjects/core/writes/obstacle-words';
import { deferralOf, isArchived, offerOf, spaceKeyOf } from '../core/assignment';
import type { AssignObstacle, ChoiceReason, Departure, RoutingObstacle } from '../core/codes';
import { type AssignmentRefusal, MAX_REASON_CHARS } from '../core/command';
import type { Assignment } from '../schema/assignment-schema';
import { changeClause } from './change-words';
import { deferralText, failedApprovalsText } from './deferral-words';
import { whoIsNextText, whoWasAskedText } from './paging-words';

type ReasonTexts = { readonly you: string; readonly they: string; readonly past: string };

/** The text after "because", worded for the chosen person (`you`), for others (`they`), and in hindsight (`past`). */
const WHY: Record<ChoiceReason, ReasonTexts> = {
  'round-robin': { you: 'it’s your turn', they: 'it’s their turn', past: 'it was their turn' },
  'least-loaded': {
    you: 'you have the lightest load',
    they: 'they have the lightest load',
    past: 'they had the lightest load',
  },
  'on-call': { you: 'you’re on call', they: 'they’re on call', past: 'they were on call' },
  parent: {
    you: 'you work on the parent item',
    they: 'they work on the parent item',
    past: 'they worked on the parent item',
  },
  component: { you: 'you know this component', they: 'they know this component', past: 'they knew this component' },
  reporter: {
    you: 'you’ve helped this reporter',
    they: 'they’ve helped this reporter',
    past: 'they had helped this reporter',
  },
  before: {
    you: 'you worked on this before',
    they: 'they worked on this before',
    past: 'they had worked on this before',
  },
  assignee: { you: 'you’re the assignee', they: 'they’re the assignee', past: 'they were the assignee' },
  named: { you: 'you were chosen by name', they: 'they were chosen by name', past: 'they were chosen by name' },
};

const IN_ROTATION: ReasonTexts = {
  you: 'you’re in the rotation',
  they: 'they’re in the rotation',
  past: 'they were in the rotation',
};

export const choiceReasonTexts = (why: ChoiceReason, isBackup: boolean | undefined): ReasonTexts =>
  isBackup ? { you: 'you’re the backup', they: 'they’re the backup', past: 'they were the backup' } : WHY[why];

/** The reason for the choice that was made in this round. */
export function choiceReasonTextsInRound(
  { asks }: Assignment,
  why: ChoiceReason,
  round: number | undefined,
): ReasonTexts {
  const { to, isBackup, isPage } = asks.find((ask) => ask.round === round) ?? {};
  // Paging asks the rest of the rotation like backups. Only the schedule's backup got an offer of their own before.
  const hadOfferAsBackup = asks.some((ask) => ask.to === to && ask.isBackup && !ask.isPage);
  return isBackup && isPage && !hadOfferAsBackup ? IN_ROTATION : choiceReasonTexts(why, isBackup);
}

export const poolNameOf = ({ routing }: Assignment): string => routing?.poolName ?? 'the pool';

/** Whether a member is on call, if the work item is waiting for one who is. */
const onCallOf = ({ search }: Assignment): 'nobody' | 'someone' | undefined =>
  search?.phase.type === 'waiting' ? search.phase.onCall : undefined;

export const isEveryoneBusy = (obstacle: string | undefined, assignment: Assignment): boolean =>
  obstacle === 'unavailable' && onCallOf(assignment) === undefined;

/** Whether the obstacle's text names those who were asked, instead of their pool. */
export const namesWhoWasAsked = (obstacle: string | undefined, { routing }: Assignment): boolean =>
  obstacle === 'not-accepted' && routing?.isOnCall === true;

/** Explains why the work item is waiting, and whom Baton pages next. */
export function obstacleText(obstacle: RoutingObstacle, assignment: Assignment): Phrase {
  const { search, item } = assignment;
  const cause = isEveryoneBusy(obstacle, assignment)
    ? phrase`Waiting since ${{ at: search?.since ?? item.createdAt }}: everyone ${busyText(assignment)}.`
    : briefObstacleText(obstacle, assignment);
  const next = whoIsNextText(assignment, namesWhoWasAsked(obstacle, assignment));
  return next.length === 0 ? cause : joinPhrases([cause, next], ' ');
}

/** A shorter version for lists, which have no room to show a time. */
export function briefObstacleText(obstacle: RoutingObstacle, assignment: Assignment): Phrase {
  const { item } = assignment;
  const pool = poolNameOf(assignment);
  const nobodyOnCall = onCallOf(assignment) === 'nobody' ? `Nobody is on call in ${pool}.` : undefined;
  switch (obstacle) {
    case 'unavailable':
      if (isEveryoneBusy(obstacle, assignment)) return [`Everyone ${busyText(assignment)}.`];
      return [nobodyOnCall ?? `Nobody who is on call in ${pool} can take this work item now.`];
    case 'not-accepted':
      if (!namesWhoWasAsked(obstacle, assignment)) return [`Nobody in ${pool} accepted.`];
      return phrase`${nobodyOnCall === undefined ? '' : `${nobodyOnCall} `}${whoWasAskedText(assignment)}`;
    case 'lacks-skill':
      return [`Nobody in ${pool} has ${skillsText(assignment)}.`];
    case 'cannot-see':
      return [`Nobody in ${pool} can open this work item.`];
    case 'not-assignable':
      return [`Nobody in ${pool} can be assigned in ${spaceKeyOf(item)}.`];
    case 'no-members':
      return [`Nobody in ${pool} can take this work item.`];
  }
}

/** Follows "everyone". People who lack a skill, or were asked already, may well have room. */
export function busyText(assignment: Assignment): string {
  const { search, asked } = assignment;
  const needsSkills = search?.phase.type === 'waiting' && search.phase.skills !== undefined;
  const who = `${asked.length > 0 ? 'else ' : ''}in ${poolNameOf(assignment)}`;
  return `${who}${needsSkills ? ` with ${skillsText(assignment)}` : ''} is busy or not available`;
}

export function newRoundText({ search }: Assignment): Phrase {
  const at = search?.phase.type === 'waiting' ? search.phase.newRoundAt : undefined;
  return at === undefined ? [] : phrase`Without a decision by ${{ at }}, Baton asks the pool again.`;
}

function skillsText({ search }: Assignment): string {
  const skills = (search?.phase.type === 'waiting' ? search.phase.skills : undefined) ?? [];
  if (skills.length === 0) return 'the required skills';
  const names = list(skills.map((skill) => `“${skill}”`));
  return `the ${plural(skills.length, 'skill', 'skills')} ${names}`;
}

/** The text that follows the name of a person who can no longer keep the work item. */
export function departureText(departure: Departure, assignment: Assignment): string {
  const texts: Record<Departure, string> = {
    'left-pool': `left ${poolNameOf(assignment)}`,
    inactive: 'was deactivated',
    'cannot-see': 'lost access',
    'not-assignable': `could no longer be assigned in ${spaceKeyOf(assignment.item)}`,
  };
  return texts[departure];
}

/** Why Jira didn't let Baton change an assignee, and who can help. Without an obstacle, Baton doesn't know why. */
export function assignObstacleText(obstacle: AssignObstacle | undefined): string {
  if (obstacle === undefined)
    return 'A Jira admin can check whether Baton has the “Assign issues” permission, also in this work item’s status.';
  const text = explainObstacle(obstacle);
  return obstacle === 'may-not-assign' ? `${text} Some sites call it the “Assign issues” permission.` : text;
}

export const REOPENED = 'This work item was reopened.';

/** Undefined unless an archive has stopped routing. */
export function archivedText(assignment: Assignment): string | undefined {
  if (!isArchived(assignment)) return undefined;
  const name = ARCHIVE_NAMES[assignment.withdrawn === 'archived' ? 'work-item' : 'work-item-space'];
  return `This ${name} is archived, so routing is paused until it’s restored.`;
}

export const DEACTIVATED = 'Your Atlassian account is deactivated, so your decision doesn’t count.';

/** Explains why the reader's command was refused. */
export function refusalText(refusal: AssignmentRefusal, assignment: Assignment, reader: AccountId): Phrase {
  const { key } = assignment.item;
  const holder = assignment.holder === undefined ? 'the assignee' : { person: assignment.holder.id };
  const offer = offerOf(assignment);
  const archived = archivedText(assignment);
  switch (refusal) {
    case 'closed':
      return [`${key} is closed.`];
    case 'too-late':
      return archived === undefined ? tooLateText(assignment, reader) : [archived];
    case 'not-asked':
      return phrase`This offer is for ${offer ? { person: offer.to } : 'someone else'}. To take ${key} yourself, select Take over in Jira.`;
    case 'not-allowed':
      return [`You can’t change who works on ${key}. Ask the pool’s lead or an admin.`];
    case 'in-progress':
      return phrase`Only ${holder}, the pool’s lead or an admin can reassign work in progress.`;
    case 'reason-required':
      return ['Enter a reason.'];
    case 'reason-too-long':
      return [`Shorten the reason to ${MAX_REASON_CHARS} characters.`];
    case 'same-person':
      return [`This person already has ${key}. Choose someone else.`];
    case 'offer-expired':
      return [`Too late: the time to accept ${key} was over.`];
    case 'person-unknown':
      return [
        'Baton doesn’t know the Atlassian account of the person you chose, so nothing was changed. Choose them in Jira instead.',
      ];
    case 'inactive':
      return [DEACTIVATED];
    case 'no-access':
      return ['You can’t open this work item, so your decision doesn’t count. Ask an admin of the space for access.'];
    case 'access-unknown':
      return [unknownAccessText({ kind: 'work-item' })];
    case 'pool-off':
      return [`That pool is off or in shadow mode, and gets no new work. Reassign ${key} to a person or another pool.`];
    case 'left-pool':
      return [
        `You’re no longer in the pool that chose you for ${key}, so your decision doesn’t count. Ask the pool’s lead.`,
      ];
  }
}

function tooLateText(assignment: Assignment, reader: AccountId): Phrase {
  const { holder, item, search } = assignment;
  const offer = offerOf(assignment);
  if (offer?.to === reader) return [`Baton offered you ${item.key} again. Use the newer offer.`];
  const ownAsk = assignment.asks.findLast(({ to }) => to === reader);
  // Anyone in a channel can click, so only a person who was asked reads about the approval.
  const failure = ownAsk && failedApprovalsText(deferralOf(assignment));
  if (failure !== undefined) return [`Too late: ${item.key} needs approval first. ${failure}`];
  const endedBy = ownAsk?.endedBy;
  if (endedBy !== undefined) return [`Too late: Baton routed ${item.key} again, because ${changeClause(endedBy)}.`];
  if (offer !== undefined) {
    return phrase`Too late: Baton offered ${item.key} to ${{ person: offer.to }} (${{ at: offer.at }}).`;
  }
  if (search?.phase.type === 'deferred') return [`The offer has ended: ${item.key} ${deferralText(search.phase)}.`];
  if (holder?.id === reader) return [`You already have ${item.key}.`];
  if (holder !== undefined)
    return phrase`Too late: ${item.key} went to ${{ person: holder.id }} (${{ at: holder.since }}).`;
  return [`Too late: Baton had ${search ? 'started looking for someone else for' : 'stopped routing'} ${item.key}.`];
}

export const WORK_ITEM: Noun = { one: 'work item', many: 'work items' };

export const workItems = (count: number): string => `${count} ${plural(count, WORK_ITEM.one, WORK_ITEM.many)}`;

/** Quotes a person's reason so that it can be appended to a sentence. */
export const quoted = (reason: string | undefined): string => (reason === undefined ? '' : ` “${reason}”`);

/** The text that follows the name of the person who released the work item. */
export const releaseText = ({ released }: Assignment): string =>
  released?.wasUnassigned ? 'stopped routing this work item' : 'removed the assignee';
