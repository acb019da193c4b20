import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { MAX_QUESTION_CHARS } from '../src/approvals/core/commands/questions';
import { MAX_OPTIONS, MAX_PEOPLE } from '../src/approvals/core/definition';
import { MAX_COMMENT_CHARS, MAX_REASON_CHARS } from '../src/approvals/core/model';
import { MAX_KEYS } from '../src/approvals/definition/check/scope';
import { MAX_NAME_CHARS } from '../src/approvals/definition/check/step';
import { MAX_PARTS } from '../src/approvals/definition/check/terms';
import { MAX_COUNTED } from '../src/approvals/overview/search/visibility';
import { MAX_FOUND } from '../src/approvals/process/approver-lookup';
import { MAX_STEPS } from '../src/approvals/schema/definition-contract';
import { PAGE_SIZE as APPROVALS_PER_PAGE, startInput } from '../src/approvals/web-api/inputs';
import { MAX_REASON_CHARS as MAX_WORK_REASON_CHARS } from '../src/assignments/core/command';
import { LIMITS as ON_CALL } from '../src/assignments/core/on-call/limits';
import {
  MAX_BATCH,
  MAX_MEMBERS,
  MAX_POOL_KIB,
  MAX_POOLS,
  MAX_RULES,
  MAX_TABLE_KIB,
  MAX_WAIT_SECONDS,
} from '../src/assignments/schema/limits';
import { MAX_SAMPLED } from '../src/assignments/settings/setup/contract';
import { PAGE_SIZE as ASSIGNMENTS_PER_PAGE } from '../src/assignments/web-api/endpoints';
import { PER_TASK } from '../src/base/ledger/sweep';
import { MAX_CALENDAR_CHARS } from '../src/base/shared/calendar-text';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../src/base/shared/durations';
import { MAX_DETAILS } from '../src/base/shared/fields';
import { REPLACEMENT_LIMITS } from '../src/base/shared/replacement-limits';
import { RUN_LIMITS } from '../src/base/shared/size';
import { SHARED_QUOTA } from '../src/clients/atlassian/points';
import { TIMEOUT_MS } from '../src/clients/slack/timeouts';
import { FULL_SPEED_PAGES } from '../src/features/first-views/pace';
import { RETENTION_DAYS } from '../src/features/retention/period';
import { MAX_FILE_BYTES, MAX_ITEMS } from '../src/features/site-file/file-schema';
import { KEY_FORMAT } from '../src/features/web-api/idempotency';
import { MAX_TOKENS } from '../src/features/web-api/tokens';
import { SHOWN_REQUESTS, SHOWN_TASKS } from '../src/messaging/bridge/home/render';
import { SHOWN_IN_DIGEST } from '../src/messaging/digest/content';
import { MAX_QUOTE_CHARS } from '../src/messaging/templates/slack';
import { MAX_WORDING_BYTES } from '../src/messaging/templates/store';
import { MAX_CONTACTS } from '../src/messaging/workspaces/contacts';
import { MAX_CONNECTIONS } from '../src/messaging/workspaces/model';
import { MAX_DELEGATES, MAX_RULES as MAX_PERIODS } from '../src/site/people/core/delegation';
import { MAX_LINES } from '../src/site/people/core/mapping';
import { MAX_LOOKUPS } from '../src/site/people/slack-user-search';
import { MAX_DEPTH } from '../src/site/subjects/conditions/condition-schema';
import { EXCERPT_CHARS, MAX_ATTACHMENTS, MAX_PAGE_MB } from '../src/site/subjects/core/model';
import { MAX_COMPARED_KB } from '../src/site/subjects/earlier/page-version';

const KB = 1_000;
const KIB = 1_024;
/** From Confluence, Baton reads a work item for one REST point, and checks the viewer's access for three. */
const POINTS_PER_CHECK = 4;

const read = (file: string) => readFileSync(file, 'utf8');

/** Reads a private constant, such as `MAX_DAYS` or `POST.retries`, whose value is a number or a product of numbers. */
function constant(file: string, path: string): number {
  const [name, member] = path.split('.');
  const toMember = member === undefined ? '' : `[^;]*?\\b${member}: `;
  const [, expression] =
    new RegExp(`^const ${name}\\b[^=]*= ${toMember}([\\w *]+?) ?[;,}]`, 'm').exec(read(file)) ?? [];
  if (expression === undefined) throw new Error(`${file} has no numeric constant ${path}`);
  return expression
    .split(' * ')
    .map((factor) => (factor === 'DAY_MS' ? DAY_MS : Number(factor.replaceAll('_', ''))))
    .reduce((product, factor) => product * factor);
}

/** Finds a length limit that is part of a schema or pattern. */
const longestAccepted = (accepts: (text: string) => boolean): number =>
  Array.from({ length: 1_000 }, (_, length) => 'a'.repeat(length)).findLastIndex(accepts);

/** Every number in a row's second cell, in order. */
const ENFORCED: Readonly<Record<string, readonly number[]>> = {
  'People in an approval, including escalations': [MAX_PEOPLE],
  'Comment, note, or answer to a question': [MAX_COMMENT_CHARS],
  'Reason for reassigning or adding an approver': [MAX_REASON_CHARS],
  'Reason for cancelling or restarting': [MAX_REASON_CHARS],
  'Due date of a direct request': [constant('src/approvals/process/request.ts', 'MAX_DUE_MS') / DAY_MS],
  'Questions from external approvers': [
    constant('src/approvals/core/commands/questions.ts', 'MAX_PER_PERSON'),
    constant('src/approvals/core/commands/questions.ts', 'MAX_PER_APPROVAL'),
    MAX_QUESTION_CHARS,
  ],
  'Clicks that wait for their check': [constant('src/base/ledger/stored-clicks.ts', 'MAX_SUBMITTED_BYTES') / KIB],
  'Approvals that count on one work item or page': [constant('src/approvals/store/subject-index.ts', 'MAX_SETTLED')],
  'Size of a page, with formatting but without attachments': [MAX_PAGE_MB],
  'Text whose changes Baton can show': [
    MAX_COMPARED_KB,
    constant('src/site/subjects/earlier/copies.ts', 'MAX_COPY_KB'),
  ],
  'Attachments of a page that embeds a file': [MAX_ATTACHMENTS],
  'Embedded files that Baton watches while it ignores a minor edit': [
    constant('src/site/subjects/content/fingerprint.ts', 'MAX_FILES'),
  ],
  'Existing pages that a space puts under review': [RUN_LIMITS.pages, RUN_LIMITS.perDay],

  Steps: [MAX_STEPS],
  'Groups in a step': [constant('src/approvals/definition/check/step.ts', 'MAX_GROUPS')],
  'Email domains in a step': [constant('src/approvals/definition/check/step.ts', 'DOMAINS.max')],
  'Rules in a quorum': [constant('src/approvals/definition/check/step.ts', 'MAX_RULES')],
  Deadline: [
    constant('src/approvals/definition/check/step.ts', 'YEAR_MINUTES') / (24 * 60),
    constant('src/approvals/definition/check/step.ts', 'YEAR_MINUTES'),
  ],
  'Reminders before a deadline': [constant('src/approvals/definition/check/step.ts', 'MAX_REMINDERS')],
  'Escalation levels': [constant('src/approvals/definition/check/step.ts', 'MAX_LEVELS')],
  'Name of a definition or step': [MAX_NAME_CHARS],
  'Options in a vote': [MAX_OPTIONS, constant('src/approvals/definition/check/step.ts', 'MAX_OPTION_CHARS')],
  'Time to undo a decision that closed a step': [
    constant('src/approvals/definition/check/terms.ts', 'MAX_UNDO_MINUTES'),
  ],
  Validity: [constant('src/approvals/definition/check/terms.ts', 'MAX_VALID_DAYS')],
  'Actions per outcome': [constant('src/approvals/definition/check/terms.ts', 'MAX_EFFECTS')],
  'Open pages that update at full speed': [FULL_SPEED_PAGES],
  'Watched fields': [MAX_PARTS],
  'Details to show': [MAX_DETAILS, EXCERPT_CHARS],
  'Condition, also in a routing rule': [
    MAX_DEPTH,
    constant('src/site/subjects/conditions/check-condition.ts', 'MAX_LEAVES'),
    constant('src/site/subjects/conditions/check-condition.ts', 'MAX_VALUES'),
  ],
  'Fields of conditions that a request shows': [
    constant('src/approvals/core/content/fields.ts', 'MAX_CONDITION_FIELDS'),
  ],
  'Working calendar': [
    constant('src/base/time/check-calendar.ts', 'MAX_SPANS'),
    constant('src/base/time/check-calendar.ts', 'MAX_HOLIDAYS'),
  ],
  'Spaces in a scope': [MAX_KEYS],
  Description: [constant('src/approvals/definition/check-definition.ts', 'MAX_DESCRIPTION_CHARS')],
  'Size of a definition as JSON': [constant('src/approvals/definition/check-definition.ts', 'MAX_BYTES') / KB],
  'Active definitions of one space': [constant('src/approvals/settings/editing.ts', 'MAX_IN_SPACE')],
  "Fields in the start condition of a space's definition": [
    constant('src/approvals/definition/space/check-rights.ts', 'MAX_LISTED_CHARS'),
  ],

  'Requests approved together in My work': [constant('static/app/src/inbox/to-do.tsx', 'PAGE_SIZE')],
  "Open approvals in one person's lists and counts": [constant('src/approvals/store/store.ts', 'MAX_LISTED')],
  "Counts in All approvals and on a space's page": [MAX_COUNTED],
  'Approvals searched at a time': [
    constant('src/approvals/overview/search/scan.ts', 'MAX_QUERIES') *
      constant('src/approvals/overview/search/scan.ts', 'FURTHER_ROWS'),
    constant('src/approvals/overview/all/rows.ts', 'MAX_SEARCHED'),
  ],
  'Work items checked one by one for a viewer in Confluence': [
    constant('src/approvals/overview/search/visibility.ts', 'POINTS_FOR_READS') / POINTS_PER_CHECK,
    constant('src/approvals/overview/times/calls.ts', 'POINTS_FOR_READS') / POINTS_PER_CHECK,
  ],
  'Matches in the Space filter': [constant('src/approvals/overview/search/spaces.ts', 'MAX_FOUND')],
  'Rows in an export': [
    constant('static/app/src/lists/export.ts', 'MAX_ROWS'),
    constant('static/app/src/lists/export.ts', 'MAX_REQUESTS') *
      constant('src/approvals/overview/space/calls.ts', 'EXPORT_SIZE'),
  ],
  'Approvals in Where time goes': [constant('src/approvals/overview/times/report.ts', 'LIMITS.approvals')],
  'Open approvals counted in the list of definitions': [
    constant('src/approvals/settings/activity.ts', 'MAX_COUNTED'),
    constant('src/approvals/store/list-queries.ts', 'MAX_COUNTED'),
  ],

  'Rules of a space': [MAX_RULES, MAX_TABLE_KIB],
  Pools: [MAX_POOLS, MAX_POOL_KIB],
  'People in a pool': [MAX_MEMBERS],
  'Groups in a pool': [constant('src/assignments/definition/check/drafts.ts', 'MAX_GROUPS')],
  'Skills of a person or rule': [constant('src/assignments/definition/check/drafts.ts', 'MAX_SKILLS')],
  'Name of a pool, rule, or skill': [constant('src/assignments/definition/check/drafts.ts', 'MAX_NAME_CHARS')],
  'Capacity of a person': [constant('src/assignments/definition/check/drafts.ts', 'MAX_CAPACITY')],
  'Time to accept': [constant('src/assignments/definition/check/drafts.ts', 'MAX_ACCEPT_MINUTES') / 60],
  'Time to start': [constant('src/assignments/definition/check/drafts.ts', 'MAX_START_MINUTES') / 60],
  'Wait before a rule chooses someone': [MAX_WAIT_SECONDS],
  'Existing work items routed at a time': [MAX_BATCH],
  'Reason for reassigning work': [MAX_WORK_REASON_CHARS],
  'Work items that Reassign unstarted work offers at a time': [
    constant('src/assignments/on-call/absence/going-away.ts', 'MAX_HANDED_OVER'),
  ],
  'Work items in a test of rules': [constant('src/assignments/settings/back-test.ts', 'MAX_TESTED'), MAX_SAMPLED],
  'Period in Team load': [constant('src/assignments/team-load/calls.ts', 'MAX_DAYS')],
  'Work items listed in Team load': [constant('src/assignments/team-load/calls.ts', 'MAX_LISTED')],
  'Open work items whose progress Team load shows': [constant('src/assignments/team-load/calls.ts', 'MAX_OPEN_READ')],
  'Unassigned work items counted': [
    constant('src/assignments/unrouted/calls.ts', 'MAX_COUNTED'),
    constant('src/assignments/unrouted/calls.ts', 'MAX_SPACES'),
  ],
  "Unrouted work items counted in a lead's summary": [
    constant('src/assignments/team-load/summaries/summaries.ts', 'MAX_COUNTED'),
    constant('src/assignments/team-load/summaries/summaries.ts', 'MAX_SPACES'),
  ],
  'Work counted for a pool': [
    constant('src/assignments/store/store.ts', 'MAX_COUNTED'),
    constant('src/assignments/store/store.ts', 'MAX_LISTED'),
  ],
  'On-call rotation': [ON_CALL.layers, ON_CALL.peoplePerLayer, ON_CALL.turn.week, ON_CALL.holidays],
  'Overrides and swapped shifts': [ON_CALL.overrides, ON_CALL.daysAhead],
  'Open requests for a swap': [ON_CALL.openSwaps],
  'Imported shifts': [ON_CALL.importedShifts, ON_CALL.daysAhead],
  'Calendar file': [
    constant('static/app/src/routing/on-call/import-dialog.tsx', 'MAX_FILE_MB'),
    MAX_CALENDAR_CHARS / KB,
    constant('src/assignments/on-call/calendar/read-calendar.ts', 'MAX_FILE_DATES'),
  ],
  'Calendar event': [
    constant('src/assignments/on-call/calendar/read-calendar.ts', 'MAX_EVENT_DATES'),
    constant('src/assignments/on-call/calendar/normalize.ts', 'MAX_GUESTS'),
  ],

  'Periods of absence or delegation': [
    MAX_PERIODS,
    constant('src/site/people/core/delegation.ts', 'MAX_DURATION_MS') / DAY_MS,
  ],
  'Delegates in a period': [MAX_DELEGATES],
  'Definitions named in a period': [constant('src/site/people/core/delegation.ts', 'MAX_DEFINITIONS')],
  "Open approvals searched for a person's page": [
    constant('src/approvals/store/person-references.ts', 'MAX_PAGES') *
      constant('src/approvals/store/person-references.ts', 'PAGE_SIZE'),
  ],
  "Work items on a person's page": [constant('src/assignments/people/person-page.ts', 'MAX_LISTED')],
  'Accounts that People looks up when it loads': [constant('src/features/person/roster.ts', 'MAX_LOOKUPS')],
  'Accounts that People and Health recheck on each visit': [constant('src/features/person/roster.ts', 'MAX_RECHECKED')],
  'Places in one replacement': [REPLACEMENT_LIMITS.places],
  'Lines in a file of linked accounts': [MAX_LINES, constant('src/site/people/mapping.ts', 'MAX_ADDRESSES')],
  'Wrong codes when linking an account': [
    constant('src/site/people/link-codes.ts', 'MAX_ATTEMPTS'),
    constant('src/site/people/link-codes.ts', 'WINDOW_MS') / MINUTE_MS,
  ],
  'Closed accounts erased in a week': [constant('src/features/privacy/personal-data.ts', 'MAX_CLOSED')],
  'Contacts under Site settings': [MAX_CONTACTS],

  Workspaces: [MAX_CONNECTIONS],
  'Approvals in one message': [
    constant('src/messaging/delivery/lists/collect.ts', 'CHECKED.rows'),
    constant('src/messaging/digest/list-message.ts', 'MAX_NAMED'),
  ],
  'Offers listed in one message': [constant('src/assignments/slack/bundles/list.ts', 'LISTED')],
  'Tasks in App Home': [SHOWN_TASKS, SHOWN_REQUESTS],
  'Tasks in /baton': [constant('src/messaging/bridge/task-list.ts', 'MAX_SHOWN_TASKS')],
  'Tasks in a digest': [SHOWN_IN_DIGEST],
  'Definitions in /baton request': [constant('src/approvals/slack/request/view.ts', 'MAX_OPTIONS')],
  'Watched fields quoted in a request': [constant('src/approvals/notify/messages/excerpt.ts', 'MAX_FIELDS')],
  'Content in a message to an approver without Jira': [MAX_QUOTE_CHARS],
  Template: [
    constant('src/messaging/templates/lint.ts', 'MAX_LABEL_CHARS'),
    constant('src/messaging/templates/lint.ts', 'MAX_SOURCE_CHARS'),
  ],
  'All changed templates together': [MAX_WORDING_BYTES / KB],
  'Request from Slack': [
    constant('src/messaging/bridge/requests/requests.ts', 'MAX_BODY_BYTES') / KIB,
    constant('src/messaging/bridge/requests/verify.ts', 'TOLERANCE_SECONDS') / 60,
  ],

  'Time for a call to Slack': [TIMEOUT_MS.usual / 1_000, TIMEOUT_MS.modal / 1_000],
  'Retries of a new Slack message': [
    constant('src/base/ledger/judge.ts', 'POST.retries'),
    constant('src/base/ledger/judge.ts', 'POST.firstDelayMs') / 1_000,
    constant('src/base/ledger/judge.ts', 'POST.longestDelayMs') / 1_000,
  ],
  'Attempts at any other delivery': [constant('src/base/ledger/judge.ts', 'MAX_ATTEMPTS')],
  'Wait for a workspace that accepts no new message': [
    constant('src/base/ledger/judge.ts', 'POST.longestStallMs') / MINUTE_MS,
  ],
  'Wait that Slack can ask for': [constant('src/clients/slack/rate-pacing.ts', 'LONGEST_PAUSE_MS') / HOUR_MS],
  'Repeats of an update that gets no answer': [
    constant('src/messaging/core/progress.ts', 'MAX_REPEATS'),
    constant('src/messaging/core/progress.ts', 'LONGEST_RETRY_MS') / MINUTE_MS,
  ],
  'Digests, deadlines, and retries begun in five minutes': [
    constant('src/base/ledger/sweep.ts', 'MAX_TASKS') * PER_TASK,
  ],

  'Retention of notifications': [RETENTION_DAYS.min, RETENTION_DAYS.max],
  'Pages that a search in History offers': [constant('src/features/audit/find.ts', 'MAX_PAGES')],
  'Events in the timeline of a work item or page': [constant('src/features/audit/trace.ts', 'MAX_SUBJECT_ENTRIES')],
  'Entries in the export of a pool or period': [
    constant('src/features/audit/export/export.ts', 'MAX_ENTRIES.csv'),
    constant('src/features/audit/export/export.ts', 'MAX_ENTRIES.html'),
  ],
  'Entries searched for one export': [constant('src/features/audit/export/export.ts', 'MAX_READ')],
  'Approved values': [EXCERPT_CHARS, constant('src/approvals/core/content/approved.ts', 'MAX_CHARS')],
  "Messages in an approval's own history": [constant('src/features/audit/messages/read.ts', 'MAX_ENTRIES')],
  "Messages with several offers, in one work item's timeline or export": [
    constant('src/assignments/core/transition.ts', 'KEPT_ROUNDS'),
  ],

  'Size of a request': [constant('src/features/web-api/request.ts', 'MAX_BODY_CHARS') / KIB],
  'Idempotency-Key': [longestAccepted((text) => KEY_FORMAT.test(text))],
  requestId: [longestAccepted((text) => startInput.shape.requestId.safeParse(text).success)],
  'Rows in a response': [APPROVALS_PER_PAGE, ASSIGNMENTS_PER_PAGE],
  'API tokens': [MAX_TOKENS],
  'Life of a named token': [constant('src/features/web-api/calls.ts', 'MAX_DAYS')],
  'Name of a token': [constant('src/features/web-api/calls.ts', 'MAX_NAME_CHARS')],
  Webhooks: [constant('src/features/webhooks/calls.ts', 'MAX_WEBHOOKS')],
  "Time for a webhook's receiver to respond": [constant('src/features/webhooks/post.ts', 'TIMEOUT_MS') / 1_000],
  'Retries of a webhook event': [constant('src/features/webhooks/core/outcome.ts', 'MAX_RETRY_MS') / DAY_MS],

  "REST points, Atlassian's measure of API use": [SHARED_QUOTA],
  'File with the setup of a site': [MAX_FILE_BYTES / KB / KB, MAX_ITEMS],
  "Request from one of Baton's pages": [constant('static/app/src/api.ts', 'MAX_REQUEST_BYTES') / KB],
  'JSON in such a request or in a file': [
    constant('src/base/shared/size.ts', 'MAX_DEPTH'),
    constant('src/base/shared/size.ts', 'MAX_ENTRIES'),
    constant('src/base/shared/size.ts', 'MAX_VALUES'),
  ],

  "Members of a step's groups, including deactivated ones": [MAX_FOUND],
  'Permissions of a Confluence space whose holders a step asks': [
    constant('src/clients/atlassian/confluence/permissions.ts', 'MAX_PERMISSION_ROWS') - 1,
    constant('src/clients/atlassian/confluence/permissions.ts', 'MAX_ROLE_ASSIGNMENTS') - 1,
  ],
  Resolutions: [constant('src/clients/atlassian/jira/names.ts', 'MAX_RESOLUTIONS')],
  "Results of the hourly search for approvals' lost events": [
    constant('src/approvals/events/missed-events.ts', 'MAX_RESULTS'),
    constant('src/approvals/events/missed-page-events.ts', 'MAX_RESULTS'),
  ],
  'Results of the daily search for copied pages': [
    constant('src/approvals/notify/subject/page-properties.ts', 'MAX_RESULTS'),
  ],
  'Confluence spaces in the editor': [
    constant('src/clients/atlassian/confluence/spaces.ts', 'MAX_SPACE_PAGES') *
      constant('src/clients/atlassian/confluence/pages.ts', 'PAGE_SIZE'),
  ],
  'Restrictions of a page': [
    constant('src/clients/atlassian/confluence/restrictions.ts', 'MAX_ANCESTORS'),
    constant('src/clients/atlassian/confluence/restrictions.ts', 'MAX_NAMED'),
  ],
  'Labels of a page': [
    constant('src/clients/atlassian/confluence/pages.ts', 'MAX_PAGES') *
      constant('src/clients/atlassian/confluence/pages.ts', 'PAGE_SIZE'),
  ],
  'Comments and versions of a page': [
    constant('src/clients/atlassian/confluence/pages.ts', 'COMMENT_PAGE_SIZE'),
    constant('src/clients/atlassian/confluence/pages.ts', 'PAGE_SIZE'),
  ],
  'Matches in a picker': [constant('src/approvals/settings/choices.ts', 'MAX_SHOWN')],
  'Names read from a Slack workspace in one call': [constant('src/clients/slack/client.ts', 'PAGE_SIZE')],
  'Members of a Slack workspace': [
    constant('src/site/people/slack-members.ts', 'MAX_PAGES') * constant('src/clients/slack/client.ts', 'PAGE_SIZE'),
    MAX_LOOKUPS,
  ],
  'Members of a channel': [
    constant('src/messaging/workspaces/membership.ts', 'MAX_PAGES') *
      constant('src/clients/slack/client.ts', 'PAGE_SIZE'),
  ],
  'Channels found by name': [
    constant('src/messaging/workspaces/channels.ts', 'MAX_PAGES') *
      constant('src/clients/slack/client.ts', 'CHANNEL_PAGE_SIZE'),
  ],
};

const PLATFORM_LIMITS = ['Requests per minute'];

/** These rows state costs, which bench/long-lists.ts measures. */
const BENCHMARKED = [
  "A step's groups",
  "A pool's groups",
  "Jira's resolutions",
  'The search for lost events',
  "The editor's spaces",
  "A page's restrictions",
  "A page's attachments",
  'A page with its labels',
  "Slack's lists",
];

const rows = read('docs/reference/limits.md')
  .split('\n\n')
  .flatMap((block) => block.match(/^\|.*/gm)?.slice(2) ?? [])
  .map((line) => {
    const [, what = '', ...cells] = line.replace(/[*`]/g, '').split('|');
    const numbers = cells.join(' ').match(/\d+(?:[,.]\d+)*/g) ?? [];
    return { what: what.trim(), numbers: numbers.map((number) => Number(number.replaceAll(',', ''))) };
  });

it.each(Object.entries(ENFORCED))('states the limit that the code enforces: %s', (what, numbers) => {
  expect(rows.find((row) => row.what === what)?.numbers).toEqual(numbers);
});

it('backs every row with a constant, a limit of the platform, or the benchmark', () => {
  const known = [...Object.keys(ENFORCED), ...PLATFORM_LIMITS, ...BENCHMARKED];

  expect(rows.map(({ what }) => what).toSorted()).toEqual(known.toSorted());
});

it.each(['package.json', 'package-lock.json'])('begins the changelog with the version in %s', (file) => {
  const [, latest] = /^## (\S+)/m.exec(read('CHANGELOG.md')) ?? [];

  expect(latest).toBe(JSON.parse(read(file)).version);
});
