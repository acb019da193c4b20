import type { Refusal } from '../core/command';
import type { StartRefusal } from '../core/commands/start';

/** Why something that a person asked for was not done. */
export type Refused = Refusal | StartRefusal | 'out-of-scope' | 'definition-gone' | 'not-found';

/** `about` is the subject as the person sees it, such as `this page`. */
type Text = string | ((about: string) => string);

/** The same sentences in Slack, the panel and the web API. */
const REFUSALS: Record<Refused, Text> = {
  'approval-closed': 'Too late: the approval is closed.',
  'asked-anew': 'There’s a newer request. Decide there.',
  'already-decided': 'Your decision is already recorded.',
  'not-an-approver': 'You’re not an approver here.',
  'step-not-open': 'It’s not your turn yet. Baton will ask you.',
  'step-closed': 'Too late: this step is closed.',
  'step-returned': 'Changes were requested. You’ll be asked again when the requester submits them.',
  'step-expired': 'Too late: the deadline has passed.',
  'no-longer-asked': 'You’re no longer an approver here.',
  outdated: 'The content changed, so nobody can decide now. The requester can restart the approval.',
  'content-changed': 'Not recorded: the content changed after you opened this. Read the new version, then decide.',
  'kind-not-offered': 'Choose one of the decisions shown.',
  'comment-required': 'Enter a comment.',
  'comment-too-long': 'Shorten a comment to 2,000 characters, or a reason to 500.',
  'unknown-option': 'Choose one of the options.',
  'one-option-only': 'Choose only one option.',
  'nothing-to-withdraw': 'You have no decision to undo.',
  'too-late-to-withdraw': 'Too late to undo: the approval has moved on.',
  'started-anew': 'This approval was restarted. Decide in the new one.',
  'not-the-requester': 'Only the requester or an admin can do this.',
  'not-allowed': 'You can’t do this here. Ask an admin.',
  'not-the-moderator': 'Only the moderator or an admin can close this vote.',
  'tie-needs-choice': 'There’s a tie. Choose the winner.',
  'no-votes': 'Nobody has voted yet.',
  'already-asked': 'This person is already an approver. Choose someone else.',
  'reason-required': 'Enter a reason.',
  'person-excluded': 'People can’t approve their own work here.',
  'person-inactive': 'This person’s account is deactivated. Choose someone else.',
  'address-needs-admin': 'Only an admin can add people without an Atlassian account.',
  'nobody-to-remind': 'Everyone has decided.',
  'no-answer-needed': 'This question no longer needs an answer.',
  'reminded-recently': 'A reminder went out less than an hour ago. Try again later.',
  'too-many-people': 'An approval can have up to 100 approvers.',
  'not-closed': 'Cancel the approval first, or wait until its outcome is final.',
  unchanged: 'This is already done.',
  'not-found': (about) => `This approval does not exist on ${about}. Reload the page.`,
  'no-step-applies': (about) => `No step applies to ${about}. Choose another definition.`,
  'not-licensed':
    'This site has no active license for Baton, so no new approval can start. Open ones can be finished. A Jira admin can renew the license under Manage apps.',
  'definition-gone': 'This approval definition no longer exists. Reload the page and choose another.',
  'out-of-scope': (about) => `This definition is not offered on ${about}. Choose another one.`,
};

export function refusalText(refusal: Refused, about: string): string {
  const text = REFUSALS[refusal];
  return typeof text === 'string' ? text : text(about);
}
