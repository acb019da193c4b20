import type { AccountId } from '../../../base/shared/brand';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import { isStarted, mayStayUnassigned } from '../../core/assignment';
import { isUnanswered } from '../../core/urgent/state';
import type { Ask, Assignment } from '../../schema/assignment-schema';
import { assignmentCardOf } from '../card';
import { workCatalog } from '../catalog';
import {
  briefObstacleText,
  choiceReasonTextsInRound,
  departureText,
  isEveryoneBusy,
  namesWhoWasAsked,
  newRoundText,
  obstacleText,
  poolNameOf,
} from '../words';
import { reviewWith, type WorkContent } from './content';
import { statusText } from './status';

const { say } = workCatalog;

/** Asks the lead to confirm Baton's choice (a suggestion), or to choose someone themselves (an escalation). */
export function questionToLead(assignment: Assignment, kind: Ask['kind'], reader: AccountId | undefined): WorkContent {
  const { brief, named, change, reasons } = assignmentCardOf(assignment, reader);
  const review = reviewWith(reasons);
  const notes = [change, ...standInNotes(assignment), newRoundText(assignment)].filter((note) => note.length > 0);
  const pool = poolNameOf(assignment);
  const phase = assignment.search?.phase;
  if (kind === 'suggestion' && phase?.type === 'suggested') {
    const statement = say('suggestion', {
      pool,
      to: phase.to,
      why: choiceReasonTextsInRound(assignment, phase.why, phase.round).they,
      due: phase.until,
    });
    return { ...statement, facts: [...brief, pool], named, notes, review, buttons: ['confirm', 'choose-other'] };
  }
  const statement = say('escalation', {
    pool,
    problem: escalationText(assignment),
    next: remedyText(assignment),
    allBusy: isEveryoneBusy(assignment.escalation?.because, assignment),
    noneAccepted: assignment.escalation?.because === 'not-accepted',
  });
  const facts = problemNamesPool(assignment) ? brief : [...brief, pool];
  const leave = mayStayUnassigned(assignment) ? (['leave-unassigned'] as const) : [];
  return { ...statement, facts, named, notes, review, buttons: ['assign', 'take-over', ...leave] };
}

/** What an escalation says while Baton searches again, and nobody holds the work. */
export function standingQuestion(assignment: Assignment, reader: AccountId | undefined): WorkContent {
  const { brief, named, reasons } = assignmentCardOf(assignment, reader);
  const statement = say('escalation-standing', { status: statusText(assignment, reader) });
  const facts = [...brief, poolNameOf(assignment)];
  return { ...statement, facts, named, review: reviewWith(reasons), buttons: ['assign', 'take-over'] };
}

function problemNamesPool(assignment: Assignment): boolean {
  const { escalation } = assignment;
  if (namesWhoWasAsked(escalation?.because, assignment)) return false;
  if (escalation?.because === 'holder-gone') return escalation.departure === 'left-pool';
  return escalation === undefined || !['holder-away', 'emptied'].includes(escalation.because);
}

const standInNotes = ({ routing }: Assignment): readonly Phrase[] =>
  routing?.standIns === undefined
    ? []
    : [phrase`You’re deciding for ${{ person: routing.lead }}, who isn’t available.`];

/** Explains why the lead has to step in. */
function escalationText(assignment: Assignment, describeObstacle = obstacleText): Phrase {
  const { search, escalation, holder } = assignment;
  const phase = search?.phase;
  if (phase?.type === 'suggested')
    return phrase`Baton suggests ${{ person: phase.to }} because ${choiceReasonTextsInRound(assignment, phase.why, phase.round).they}.`;
  if (escalation === undefined) return [];
  if (escalation.because === 'emptied') return statusText(assignment, undefined);
  if (escalation.because === 'holder-away') {
    const work = isStarted(assignment) ? 'has this work in progress' : 'hasn’t started this work';
    return phrase`${holder ? { person: holder.id } : 'The assignee'} isn’t available for a day or more, and ${work}.`;
  }
  if (escalation.because !== 'holder-gone') return describeObstacle(escalation.because, assignment);
  const left = departureText(escalation.departure ?? 'left-pool', assignment);
  return phrase`${holder ? { person: holder.id } : 'The assignee'} ${left} with this work in progress.`;
}

/** A shorter version for lists, which have no room to show a time. */
export const briefEscalationText = (assignment: Assignment): Phrase => escalationText(assignment, briefObstacleText);

/** What a list tells a lead who can't open the work item. */
export const NO_ACCESS_REMEDY = 'Ask a Jira admin to give you access, or to choose an assignee.';

function remedyText(assignment: Assignment): string {
  const { escalation, search, holder } = assignment;
  if (holder !== undefined && isUnanswered(assignment))
    return 'This work is urgent. Please take over, or choose who is asked next.';
  if (search?.cause === 'unattended') return 'Please choose who continues. If it can wait, choose the same assignee.';
  const because = escalation?.because;
  if (because === 'unavailable') return 'Baton keeps trying, or you can choose an assignee.';
  if (because === 'holder-away') return 'Please choose who continues, unless it can wait.';
  if (because === 'emptied') return 'Please choose an assignee, or leave this work item unassigned.';
  if (because === 'holder-gone') return 'Please choose who continues.';
  return `Please choose an assignee${because === 'not-accepted' ? '' : ', or update the pool'}.`;
}
