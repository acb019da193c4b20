import { defineCatalog } from '../../delivery/templates/catalog';
import { variable } from '../../delivery/templates/variables';

const VARIABLES = {
  due: variable.time('When the offer ends'),
  pool: variable.text('Name of the pool', 'Support'),
  rule: variable.text('Name of the routing rule', 'Urgent bugs'),
  space: variable.text('Key of the space', 'DEMO'),
  person: variable.person('The person who made the choice', 'Ada Brook'),
  to: variable.person('The person who was chosen', 'Sam Reyes'),
  holder: variable.person('The former assignee', 'Ben Castle'),
  reason: variable.comment('The reason, if one was given', 'I’m out for the rest of the week.'),
  why: variable.text('What follows “because”', 'it’s their turn'),
  left: variable.text('Why they can’t keep the work item', 'left Support'),
  routed: variable.text('“offered” or “assigned”', 'offered'),
  status: variable.text('Where the work item is now, as a sentence', 'Sam Reyes is now the assignee.'),
  ownStatus: variable.text('Whether the reader is the assignee, as a sentence', 'You’re now the assignee.'),
  problem: variable.text('What is wrong, as a sentence', 'Nobody in Support accepted.'),
  obstacle: variable.text('Why they can’t take it', 'can’t open this work item'),
  next: variable.text('What happens next, as a sentence', 'Please choose an assignee.'),
  note: variable.text('What all listed work items have in common', 'Ada Brook asks you to take over.'),
  title: variable.text('Default title of the message that this one replaces', 'Offer ended'),
  waiting: variable.text('How much work is waiting, as a sentence', 'Nothing is waiting.'),
  since: variable.text('The previous working day', 'Fri, Oct 9'),
  accepted: variable.text('Accepted offers, if there were offers', '42 of 47 offers'),
  load: variable.text('Open work by person, as a sentence', 'Open work: Sam Reyes 6 of 8, Ben Castle 3 of 8.'),
  takenBack: variable.flag('The rule replaced a choice made in Jira'),
  canCheck: variable.flag('The message has the button Check again'),
};

const OPEN = { buttons: ['Open in Jira'] };
const HELD = { facts: ['Support', 'Why you: it’s your turn'], buttons: ['Reassign…', 'Open in Jira'] };
const OFFER = { ...HELD, buttons: ['Accept', ...HELD.buttons], link: 'Accept or reassign in Jira' };
const LIST = { about: '12 work items' };

/** The default texts of all messages about assignments. */
export const workCatalog = defineCatalog('assignment', VARIABLES, {
  'offer': {
 name: 'Offer', reader: 'Pool member', variables: ['due', 'pool'], label: 'Work offered', body: 'Please accept or reassign by {{due}}.', example: OFFER, },
  'hand-over': {
 name: 'Offer from a colleague', reader: 'Pool member', variables: ['due', 'pool', 'person', 'reason'], label: 'Work offered', body: '{{person}} asks you to take over{{#reason}}: “{{reason}}”{{/reason}}{{^reason}}.{{/reason}}\nPlease accept or reassign by {{due}}.', example: OFFER, },
  'channel-offer': {
 name: 'Offer in a channel', reader: 'Channel', variables: ['due', 'pool', 'to'], label: 'Work offered', body: '{{to}}, please accept or reassign by {{due}}.', only: 'channel', example: OFFER, },
  'accepted': {
 name: 'Offer, after accepting', reader: 'Assignee', variables: ['pool', 'ownStatus'], label: 'You accepted', body: '{{ownStatus}}', only: 'slack', example: HELD, },
  'channel-accepted': {
 name: 'Offer in a channel, accepted', reader: 'Channel', variables: ['pool', 'status'], label: 'Accepted', body: '{{status}}', only: 'channel', example: { ...HELD, facts: ['Support'] }, },
  'offer-ended': {
 name: 'Offer, ended', reader: 'Pool member, channel', variables: ['status'], label: 'Offer ended', body: '{{status}}', only: 'slack', example: OPEN, },
  'assigned': {
 name: 'Assignment without an offer', reader: 'Assignee', variables: ['pool', 'rule', 'person', 'takenBack', 'ownStatus'], label: 'Assigned to you', body: '{{#person}}{{person}} chose you for this work item.{{/person}}\n{{#takenBack}}The rule “{{rule}}” replaced a choice made in Jira.{{/takenBack}}\n{{ownStatus}}', example: HELD, },
  'assigned-ended': {
 name: 'Assignment, ended', reader: 'Former assignee', variables: ['status'], label: 'Assignment ended', body: '{{status}}', only: 'slack', example: OPEN, },
  'suggestion': {
 name: 'Suggestion', reader: 'Lead', variables: ['pool', 'to', 'why'], label: 'Assignee suggested', body: 'Baton suggests {{to}} because {{why}}.', example: { facts: ['Support'], buttons: ['Assign', 'Choose someone else…', 'Open in Jira'] }, },
  'suggestion-ended': {
 name: 'Suggestion, ended', reader: 'Lead', variables: ['status'], label: 'Suggestion ended', body: '{{status}}', only: 'slack', example: OPEN, },
  'escalation': {
 name: 'Assignee needed', reader: 'Lead', variables: ['pool', 'problem', 'next'], label: 'Assignee needed', body: '{{problem}} {{next}}', example: { facts: ['Support'], buttons: ['Assign…', 'Take over…', 'Open in Jira'] }, },
  'escalation-ended': {
 name: 'Assignee no longer needed', reader: 'Lead', variables: ['status'], label: 'No action needed', body: '{{status}}', only: 'slack', example: OPEN, },
  'settled': {
 name: 'Assignee found', reader: 'Lead, former assignee', variables: ['status'], label: 'Assigned', body: '{{status}}', only: 'slack', example: OPEN, },
  'closed': {
 name: 'Work item closed', reader: 'Lead, assignee', variables: ['status'], label: 'Closed', body: '{{status}}', only: 'slack', example: OPEN, },
  'reassigned': {
 name: 'Reassigned', reader: 'Former assignee', variables: ['status'], label: 'Reassigned', body: '{{status}}', example: OPEN, },
  'reassigned-by': {
 name: 'Reassigned by a colleague', reader: 'Former assignee', variables: ['person', 'to', 'reason'], label: 'Reassigned', body: '{{person}} made {{to}} the assignee.{{#reason}} “{{reason}}”{{/reason}}', example: OPEN, },
  'taken-over': {
 name: 'Taken over', reader: 'Former assignee', variables: ['to', 'reason'], label: 'Taken over', body: '{{to}} is now the assignee.{{#reason}} “{{reason}}”{{/reason}}', example: OPEN, },
  'taken-back': {
 name: 'Reassigned by a rule', reader: 'Former assignee', variables: ['rule', 'to'], label: 'Assignee changed', body: 'The rule “{{rule}}” changed the assignee from you to {{to}}.', example: OPEN, },
  'holder-gone': {
 name: 'Reassigned after the assignee left', reader: 'Lead', variables: ['holder', 'left', 'routed', 'to'], label: 'Reassigned', body: '{{holder}} {{left}}, so Baton {{routed}} this work item to {{to}}.', example: OPEN, },
  'not-accepted': {
 name: 'Hand-over not accepted', reader: 'Assignee', variables: ['pool'], label: 'Still assigned to you', body: 'Nobody has accepted this work item yet.', example: OPEN, },
  'refused': {
 name: 'Chosen person can’t take it', reader: 'The person who chose', variables: ['to', 'obstacle', 'next'], label: 'Not assigned', body: '{{to}} {{obstacle}}. {{next}}', example: OPEN, },
  'forbidden': {
 name: 'Baton can’t assign', reader: 'Admin', variables: ['space'], label: 'Access needed', body: 'Baton can’t change assignees in {{space}}. Give Baton the “Assign issues” permission.', example: { ...OPEN, about: 'DEMO' }, },
  'hidden': {
 name: 'Reader has no access', reader: 'Pool member, lead', variables: ['title', 'canCheck'], label: '{{title}}', body: 'Ask a Jira admin for access{{#canCheck}}, then select Check again{{/canCheck}}{{^canCheck}} to see more{{/canCheck}}.', only: 'slack', example: { about: 'a work item you can’t open' }, },
  'moved': {
 name: 'Work item moved', reader: 'Pool member, lead, channel', variables: ['title', 'space'], label: '{{title}}', body: 'This work item moved to {{space}}{{^space}}another space{{/space}}.', only: 'slack', example: { about: 'SHOP-1' }, },
  'restricted': {
 name: 'Work item restricted', reader: 'Channel', variables: ['title'], label: '{{title}}', body: 'This work item is now restricted.', only: 'channel', example: { about: 'DEMO-1' }, },
  'list-offer': {
 name: 'List of offers', reader: 'Pool member', variables: ['due', 'note'], label: 'Work offered', body: '{{note}}\nPlease accept or reassign{{#due}} by {{due}}{{/due}}.', example: { ...LIST, buttons: ['Accept all', 'Choose…', 'Open in Jira'], link: OFFER.link }, },
  'list-accepted': {
 name: 'List of offers, after accepting', reader: 'Assignee', variables: [], label: 'You accepted', body: '', only: 'slack', example: { ...LIST, buttons: HELD.buttons }, },
  'list-assigned': {
 name: 'List of assignments', reader: 'Assignee', variables: [], label: 'Assigned to you', body: '', example: { ...LIST, buttons: HELD.buttons }, },
  'list-suggestion': {
 name: 'List of suggestions', reader: 'Lead', variables: ['note'], label: 'Assignee suggested', body: '{{note}}\nPlease choose the assignees.', example: { ...LIST, buttons: ['Assign…', 'Open in Jira'] }, },
  'list-escalation': {
 name: 'List of work without an assignee', reader: 'Lead', variables: ['note'], label: 'Assignee needed', body: '{{note}}\nPlease choose the assignees.', example: { ...LIST, buttons: ['Assign…', 'Open in Jira'] }, },
  'list-ended': {
 name: 'List, ended', reader: 'Pool member, lead', variables: ['title'], label: '{{title}}', body: 'None of these work items is waiting for you now.', only: 'slack', example: LIST, },
  'list-hidden': {
 name: 'List without access', reader: 'Pool member, lead', variables: ['title'], label: '{{title}}', body: 'You can’t open these work items. Ask a Jira admin for access, then select Check again.', example: { ...LIST, buttons: ['Check again'] }, },
  'summary': {
 name: 'Team summary', reader: 'Lead', variables: ['pool', 'waiting', 'since', 'accepted', 'load'], label: 'Team summary', body: '{{waiting}}\n{{#accepted}}Since {{since}}, the pool accepted {{accepted}}.{{/accepted}}\n{{load}}', example: { ...OPEN, about: 'Support, Mon, Oct 12' }, },
  'comment': {
 name: 'Comment with the reason', reader: 'Everyone who can open it', variables: ['pool', 'rule', 'to', 'why'], label: '', body: 'Assigned to {{to}} because {{why}}. Rule: {{rule}}.', only: 'comment', },
});
