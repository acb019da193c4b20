import { variable } from '../../../messaging/templates/variables';

/** The variables, examples and phrases that the catalogs of approval messages share. */

/** What a template can use as `{{name}}`, each with its description and sample value for the admins' editor. */
export const VARIABLES = {
  definition: variable.text('Name of the definition', 'Launch check'),
  step: variable.text('Name or number of the step, if there are several', 'Managers'),
  kind: variable.english('“Approval” or “Vote”', 'Approval'),
  requester: variable.person('The person who requested the approval', 'Ada Brook'),
  company: variable.text('Your company, from the title or address of the site', 'Lighthouse'),
  approver: variable.person('The approver concerned', 'Ben Castle'),
  person: variable.person('The person whom the message is about', 'Cleo Dale'),
  to: variable.person('The new approver', 'Dev Ellis'),
  moderator: variable.person('The moderator, once all votes are in', 'Ada Brook'),
  deciders: variable.people('The people whose decisions led to the outcome', 'Ben Castle and Cleo Dale'),
  waiting: variable.names('Approvers who haven’t decided', 'Ben Castle and Cleo Dale'),
  delegates: variable.names('Their delegates', 'Dev Ellis'),
  due: variable.time('The deadline, if there is one and the step isn’t overdue'),
  overdueSince: variable.time('The deadline, once the step is overdue', 'past-time'),
  since: variable.time('When the step opened', 'past-time'),
  until: variable.time('When the approval is no longer valid'),
  progress: variable.english('How far the step is', '1 of 2 approvals'),
  decided: variable.english('“approved”, “rejected”, “voted” or “abstained”', 'approved'),
  decisions: variable.english('The latest decisions, a sentence each', 'Ben Castle approved.'),
  next: variable.english('What the approval waits for, as a sentence', 'Waiting for Cleo Dale.'),
  outcome: variable.english('The outcome in a few words', 'approved'),
  result: variable.english('How it ended, a sentence per step', 'Approved by Ben Castle.'),
  comment: variable.comment('The comment, if one person decided', 'Please tell support before Thursday.'),
  reason: variable.words('The reason that was given', 'You know the checkout best.'),
  question: variable.words('The question of an approver', 'Does this include shipping?'),
  answer: variable.comment('The answer of the requester', 'Yes, it does.'),
  wholeAnswer: variable.words('The answer, in full', 'Yes, it does.'),
  changes: { ...variable.content('The parts that changed', 'description'), isEnglish: true },
  missing: variable.english('The steps that the approval lacks', 'step “Finance” became necessary'),
  options: variable.list('The options of a vote', '“Tuesday” or “Thursday”', 'or'),
  tied: variable.list('The options that are tied', '“Tuesday” and “Thursday”'),
  action: variable.english('What Baton couldn’t do', 'change the status to Done'),
  hiddenItem: variable.english('What Baton can’t open: “work item” or “page”', 'page'),
  mark: variable.english('What wrongly says approved', 'the label “approved”'),
  problem: variable.english('What is wrong', 'Step Managers had no approvers.'),
  why: variable.english('What follows “because”', 'their account was deactivated'),
  approvals: { ...variable.count('Approvals or votes so far', 1), reveals: 'content' as const },
  approvedVersion: variable.count('The page version that was last approved', 2),
  needed: variable.count('How many the step needs', 2),
  isApproved: variable.flag('The approval is approved'),
  isPassedOn: variable.flag('The message was meant for someone else'),
  mayDecide: variable.flag('The reader can still decide'),
  isUnseen: variable.flag('Baton can’t open the work item or page'),
  hasRenewal: variable.flag('A renewal has started'),
  isVote: variable.flag('The step is a vote'),
  again: variable.flag('The step asks again'),
  automatic: variable.flag('The approval started automatically'),
  isPersonal: variable.flag('Another person requested the approval'),
  isDirect: variable.flag('The requester asked people directly, without a definition'),
  isRequester: variable.flag('The reader is the requester'),
  inSlack: variable.flag('The message is read in Slack'),
};

/** The variables that most messages offer. */
export const COMMON = ['definition', 'requester', 'step'] as const;
/** Whom a reader without access asks for it. The requester can be an approver too, and can't ask themselves. */
export const ACCESS_CONTACT = '{{^isRequester}}{{requester}}{{/isRequester}}{{#isRequester}}an admin{{/isRequester}}';
/** Sample facts and buttons for the editor's preview. They have no effect on real messages. */
export const OPEN = { facts: ['Launch check'], buttons: ['Open in Jira', 'View details'], link: 'Open in Jira' };
export const ON_PAGE = { ...OPEN, isPage: true };
export const RESTART = { ...OPEN, buttons: ['Request again', ...OPEN.buttons] };

export const CHANGED = 'The {{changes}}{{^changes}}content{{/changes}} changed';
