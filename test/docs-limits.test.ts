import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { MAX_QUESTION_CHARS } from '../src/approvals/core/commands/questions';
import { MAX_OPTIONS, MAX_PEOPLE } from '../src/approvals/core/definition';
import { MAX_COMMENT_CHARS } from '../src/approvals/core/model';
import { MAX_KEYS } from '../src/approvals/definition/check/scope';
import { MAX_PARTS } from '../src/approvals/definition/check/terms';
import { MAX_FOUND } from '../src/approvals/process/step-members';
import { MAX_TABLE_ROWS } from '../src/approvals/schema/definition-contract';
import { startInput } from '../src/approvals/web-api/inputs';
import { MAX_REASON_CHARS } from '../src/assignments/core/command';
import { LIMITS as ON_CALL } from '../src/assignments/core/on-call/limits';
import { MAX_REASONS } from '../src/assignments/core/reasons';
import {
  MAX_BATCH,
  MAX_MEMBERS,
  MAX_POOL_KIB,
  MAX_POOLS,
  MAX_RULES,
  MAX_TABLE_KIB,
} from '../src/assignments/schema/limits';
import { PER_TASK } from '../src/base/runtime/sweep';
import { DAY_MS, MINUTE_MS } from '../src/base/shared/durations';
import { REPLACEMENT_LIMITS } from '../src/base/shared/replacement-limits';
import { RUN_LIMITS } from '../src/base/shared/size';
import { MAX_STEPS } from '../src/base/shared/steps/limits';
import { SHARED_QUOTA } from '../src/clients/atlassian/points';
import { TIMEOUT_MS } from '../src/clients/slack/timeouts';
import { MAX_SIGNALS } from '../src/features/first-views/signals';
import { RETENTION_DAYS } from '../src/features/retention/period';
import { MAX_FILE_BYTES, MAX_ITEMS } from '../src/features/site-file/file-schema';
import { MAX_TOKENS } from '../src/features/web-api/tokens';
import { MAX_LINES as LIST_LINES } from '../src/messaging/core/list';
import { LONGEST_OUTAGE_MS, OUTAGE_PAUSE_MS } from '../src/messaging/core/waiting';
import { MAX_QUOTE_CHARS } from '../src/messaging/templates/slack';
import { MAX_CONNECTIONS } from '../src/messaging/workspaces/model';
import { MAX_DELEGATES, MAX_RULES as MAX_PERIODS } from '../src/site/people/core/delegation';
import { MAX_LINES } from '../src/site/people/core/mapping';
import { MAX_DEPTH } from '../src/site/subjects/conditions/condition-schema';
import { EXCERPT_CHARS, MAX_ATTACHMENTS, MAX_PAGE_MB } from '../src/site/subjects/core/model';
import { MAX_COMPARED_KB } from '../src/site/subjects/earlier/page-version';

const KB = 1_000;
const KIB = 1_024;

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
  'Questions about one approval': [
    constant('src/approvals/core/commands/questions.ts', 'MAX_PER_PERSON'),
    MAX_QUESTION_CHARS,
    constant('src/approvals/core/commands/questions.ts', 'MAX_PER_APPROVAL'),
  ],
  'Approvals that Baton lists for one work item or page': [
    constant('src/approvals/store/subject-index.ts', 'MAX_SETTLED'),
  ],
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
  'Groups in a step, or in a row of its table': [constant('src/approvals/definition/check/step.ts', 'MAX_GROUPS')],
  'Rows in a table of approvers': [
    MAX_TABLE_ROWS,
    constant('src/site/subjects/conditions/check-condition.ts', 'MAX_VALUES'),
  ],
  'People named in a definition': [MAX_PEOPLE],
  'Size of a definition': [
    constant('src/approvals/definition/check-definition.ts', 'MAX_BYTES') / KB,
    constant('src/approvals/definition/check-definition.ts', 'MAX_BYTES_WITH_ROWS') / KB,
  ],
  Deadline: [
    constant('src/approvals/definition/check/step.ts', 'YEAR_MINUTES') / (24 * 60),
    constant('src/approvals/definition/check/step.ts', 'YEAR_MINUTES'),
  ],
  'Escalation levels': [constant('src/approvals/definition/check/step.ts', 'MAX_LEVELS')],
  'Options in a vote': [MAX_OPTIONS, constant('src/approvals/definition/check/step.ts', 'MAX_OPTION_CHARS')],
  'Time to undo a decision that closed a step': [
    constant('src/approvals/definition/check/terms.ts', 'MAX_UNDO_MINUTES'),
  ],
  Validity: [constant('src/approvals/definition/check/terms.ts', 'MAX_VALID_DAYS')],
  'Open pages that hear of one change at once': [MAX_SIGNALS],
  'Watched fields': [MAX_PARTS],
  'Condition, also in a routing rule': [
    MAX_DEPTH,
    constant('src/site/subjects/conditions/check-condition.ts', 'MAX_LEAVES'),
    constant('src/site/subjects/conditions/check-condition.ts', 'MAX_VALUES'),
  ],
  'Spaces in a scope': [MAX_KEYS],
  'Active definitions of one space': [constant('src/approvals/settings/editing.ts', 'MAX_IN_SPACE')],

  "Open approvals in one person's lists and counts": [constant('src/approvals/store/store.ts', 'MAX_LISTED')],
  'Rows in an export': [
    constant('static/app/src/lists/export.ts', 'MAX_ROWS'),
    constant('static/app/src/lists/export.ts', 'MAX_REQUESTS') *
      constant('src/approvals/overview/space/calls.ts', 'EXPORT_SIZE'),
  ],
  'Approvals in Where time goes': [constant('src/approvals/overview/times/report.ts', 'LIMITS.approvals')],

  'Rules of a space': [MAX_RULES, MAX_TABLE_KIB],
  Pools: [MAX_POOLS, MAX_POOL_KIB],
  'People in a pool': [MAX_MEMBERS],
  'Time to accept': [constant('src/assignments/definition/check/drafts.ts', 'MAX_ACCEPT_MINUTES') / 60],
  'Existing work items routed at a time': [MAX_BATCH],
  'Reasons shown for passing one work item on': [MAX_REASONS, MAX_REASON_CHARS],
  'Period in Team load': [constant('src/assignments/team-load/calls.ts', 'MAX_DAYS')],
  'On-call rotation': [ON_CALL.layers, ON_CALL.peoplePerLayer, ON_CALL.turn.week, ON_CALL.holidays],
  'Overrides and swapped shifts': [ON_CALL.overrides, ON_CALL.daysAhead],
  'Imported shifts': [ON_CALL.importedShifts, ON_CALL.daysAhead],

  'Periods of absence or delegation': [
    MAX_PERIODS,
    constant('src/site/people/core/delegation.ts', 'MAX_DURATION_MS') / DAY_MS,
  ],
  'Delegates in a period': [MAX_DELEGATES],
  'Approvals, definitions, and pools in one Replace everywhere': [REPLACEMENT_LIMITS.places],
  'Lines in a file of linked accounts': [MAX_LINES, constant('src/site/people/mapping.ts', 'MAX_ADDRESSES')],
  'Closed accounts erased in a week': [constant('src/features/privacy/personal-data.ts', 'MAX_CLOSED')],

  Workspaces: [MAX_CONNECTIONS],
  'Content in a message to an approver without Jira': [MAX_QUOTE_CHARS],

  'Time for a call to Slack': [TIMEOUT_MS.usual / 1_000, TIMEOUT_MS.modal / 1_000],
  'Time for a call to Jira or Confluence': [constant('src/forge/product.ts', 'TIMEOUT_MS') / 1_000],
  'Lines in a list of many messages': [LIST_LINES],
  "News of approvals in a site's channels": [constant('src/messaging/delivery/channel-pace.ts', 'GAP_MS') / 1_000],
  'Time that such news stays up to date, also for people': [],
  'Updates of such a list': [constant('src/messaging/core/list.ts', 'BETWEEN_UPDATES_MS') / 1_000],
  'Reminders of one step that stay up to date if they were sent as lines of such a list': [
    constant('src/approvals/notify/planning/reminder-rounds.ts', 'MAX_LISTED_REMINDERS'),
  ],
  'Retries of a new Slack message': [
    constant('src/base/runtime/judge.ts', 'POST.retries'),
    constant('src/base/runtime/judge.ts', 'POST.firstDelayMs') / 1_000,
    constant('src/base/runtime/judge.ts', 'POST.longestDelayMs') / 1_000,
  ],
  'Attempts at any other delivery': [constant('src/base/runtime/judge.ts', 'MAX_ATTEMPTS')],
  "Wait for Jira, Confluence, or Forge's storage, which uses up no attempts": [LONGEST_OUTAGE_MS / DAY_MS],
  'Time between tries during that wait': [OUTAGE_PAUSE_MS.ordinary / MINUTE_MS, OUTAGE_PAUSE_MS.urgent / MINUTE_MS],
  'Wait for a workspace that accepts no new message': [
    constant('src/base/runtime/judge.ts', 'POST.longestStallMs') / MINUTE_MS,
  ],
  'Repeats of an update that gets no answer': [
    constant('src/messaging/core/progress.ts', 'MAX_REPEATS'),
    constant('src/messaging/core/progress.ts', 'LONGEST_RETRY_MS') / MINUTE_MS,
  ],
  'Digests, deadlines, and retries begun in five minutes': [
    constant('src/base/runtime/sweep.ts', 'MAX_TASKS') * PER_TASK,
  ],

  'Retention of notifications': [RETENTION_DAYS.min, RETENTION_DAYS.max],
  'Events in the timeline of a work item or page': [constant('src/features/audit/trace.ts', 'MAX_SUBJECT_ENTRIES')],
  'Entries in the export of a pool or period': [
    constant('src/features/audit/export/export.ts', 'MAX_ENTRIES.csv'),
    constant('src/features/audit/export/export.ts', 'MAX_ENTRIES.html'),
  ],
  'Shown values in a row of All approvals': [constant('src/approvals/overview/all/evidence.ts', 'MAX_VALUE_CHARS')],
  'Approved values in the audit export': [
    EXCERPT_CHARS,
    constant('src/approvals/core/content/approved.ts', 'MAX_CHARS'),
  ],
  'Messages that offer several work items at once, in the timeline or export of one of them': [
    constant('src/assignments/core/transition.ts', 'KEPT_ROUNDS'),
  ],

  'Size of a request': [constant('src/features/web-api/request.ts', 'MAX_BODY_CHARS') / KIB],
  requestId: [longestAccepted((text) => startInput.shape.requestId.safeParse(text).success)],
  'Repeats of the same read by one token': [constant('src/features/web-api/web-api.ts', 'MAX_REPEATS_PER_MINUTE')],
  'API tokens': [MAX_TOKENS],
  'Life of an API token': [constant('src/features/web-api/calls.ts', 'MAX_DAYS')],
  Webhooks: [constant('src/features/webhooks/calls.ts', 'MAX_WEBHOOKS')],
  "Time for a webhook's receiver to respond": [constant('src/features/webhooks/post.ts', 'TIMEOUT_MS') / 1_000],
  'Retries of a webhook event': [constant('src/features/webhooks/core/outcome.ts', 'MAX_RETRY_MS') / DAY_MS],

  "REST points, Atlassian's measure of API use": [SHARED_QUOTA],
  'Views of one page or work item that show its approval automatically': [
    constant('src/forge/crowd.ts', 'MAX_VIEWS_PER_MINUTE'),
  ],
  'File with the setup of a site': [MAX_FILE_BYTES / KB / KB, MAX_ITEMS],

  "Members of a step's groups, including deactivated ones": [MAX_FOUND],
  'Permissions of a Confluence space whose holders a step asks': [
    constant('src/clients/atlassian/confluence/permissions.ts', 'MAX_PERMISSION_ROWS') - 1,
    constant('src/clients/atlassian/confluence/permissions.ts', 'MAX_ROLE_ASSIGNMENTS') - 1,
  ],
  'Restrictions of a page': [
    constant('src/clients/atlassian/confluence/restrictions.ts', 'MAX_ANCESTORS'),
    constant('src/clients/atlassian/confluence/restrictions.ts', 'MAX_NAMED'),
  ],
  'Labels of a page': [
    constant('src/clients/atlassian/confluence/pages.ts', 'MAX_PAGES') *
      constant('src/clients/atlassian/confluence/pages.ts', 'PAGE_SIZE'),
  ],
  'Members of a channel': [
    constant('src/messaging/workspaces/membership.ts', 'MAX_PAGES') *
      constant('src/clients/slack/client.ts', 'PAGE_SIZE'),
  ],
};

const PLATFORM_LIMITS = ["Forge's store", 'Invocations of Baton, clicks in Slack included'];

const rows = ['docs/reference/limits.md', 'docs/engineers/limits.md']
  .flatMap((page) => read(page).split('\n\n'))
  .flatMap((block) => block.match(/^\|.*/gm)?.slice(2) ?? [])
  .map((line) => {
    const [, what = '', ...cells] = line.replace(/[*`]/g, '').split('|');
    const numbers = cells.join(' ').match(/\d+(?:[,.]\d+)*/g) ?? [];
    return { what: what.trim(), numbers: numbers.map((number) => Number(number.replaceAll(',', ''))) };
  });

it.each(Object.entries(ENFORCED))('states the limit that the code enforces: %s', (what, numbers) => {
  expect(rows.find((row) => row.what === what)?.numbers).toEqual(numbers);
});

it('backs every row with a constant or a limit of the platform', () => {
  const known = [...Object.keys(ENFORCED), ...PLATFORM_LIMITS];

  expect(rows.map(({ what }) => what).toSorted()).toEqual(known.toSorted());
});

it.each(['package.json', 'package-lock.json'])('begins the changelog with the version in %s', (file) => {
  const [, latest] = /^## (\d\S*)/m.exec(read('CHANGELOG.md')) ?? [];

  expect(latest).toBe(JSON.parse(read(file)).version);
});
