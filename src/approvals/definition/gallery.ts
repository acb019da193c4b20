import { toAccountId } from '../../base/shared/brand';
import { DEFAULT_CHANGES, DEFAULT_DEADLINE } from '../../base/shared/steps/defaults';
import type { Condition } from '../../site/subjects/core/condition';
import type { ApproverSource, Terms } from '../core/definition';
import { DAY, type GalleryEntry, group, HOUR, people, step, terms, workingDays } from './gallery-entry';

/** An invalid account ID, so that the definition cannot be saved until a person is chosen. */
const NOT_CHOSEN = toAccountId('');
const PEOPLE = { type: 'user', people: [] } as const;
const GROUP: ApproverSource = { type: 'group', groups: [] };
const EMAILS: ApproverSource = { type: 'external', emails: [] };

/** For the examples that don't approve the content: an edit is reported, and the decisions stand. */
const ONLY_TELL: Terms['changes'] = { ...DEFAULT_CHANGES, onChange: 'tell' };

const simple: GalleryEntry = {
  key: 'simple',
  group: 'service',
  title: 'Simple approval',
  about: 'For anything that needs one yes. You can add steps later.',
  blanks: [people(0, 'Who approves? One of them is enough.')],
  draft: {
    name: 'Simple approval',
    description: 'One approval is enough.',
    scope: { type: 'global' },
    steps: [step('Approval', PEOPLE)],
    terms: terms(),
  },
};

const change: GalleryEntry = {
  key: 'change',
  group: 'service',
  title: 'Change',
  about: 'For planned changes. A reviewer, then the owners.',
  blanks: [people(0, 'Who reviews changes? One of them is enough.'), people(1, 'Who must agree to a change?')],
  draft: {
    name: 'Change',
    description: 'Review, then agreement of everyone who is responsible.',
    scope: { type: 'global' },
    steps: [
      step('Review', PEOPLE, { deadline: workingDays(2, { remindBeforeMinutes: [DAY] }) }),
      step('Agreement', PEOPLE, {
        quorum: { type: 'all' },
        deadline: workingDays(3, { remindBeforeMinutes: [DAY] }),
      }),
    ],
    terms: terms({ onApproved: [{ type: 'add-label', label: 'change-approved' }] }),
  },
};

const urgentChange: GalleryEntry = {
  key: 'urgent-change',
  group: 'service',
  title: 'Urgent change',
  about: 'For emergency fixes. Anyone on call can approve. Escalates after 30 minutes.',
  blanks: [
    group(0, 'Which group is on call?'),
    {
      field: 'steps[0].deadline.escalate[0].to',
      needs: 'person',
      question: 'Who decides if the people on call don’t?',
    },
  ],
  draft: {
    name: 'Urgent change',
    description: 'One decision by someone on call, within an hour.',
    scope: { type: 'global' },
    steps: [
      step('On duty', GROUP, {
        allow: { requestChanges: false, abstain: false },
        deadline: {
          dueInMinutes: HOUR,
          remindBeforeMinutes: [45],
          escalate: [{ afterMinutes: 30, to: NOT_CHOSEN }],
          onExpiry: DEFAULT_DEADLINE.onExpiry,
        },
      }),
    ],
    terms: terms({ undoMinutes: 0, onApproved: [{ type: 'add-label', label: 'urgent-change-approved' }] }),
  },
};

const release: GalleryEntry = {
  key: 'release',
  group: 'service',
  title: 'Release sign-off',
  about: 'For releases. Three teams at once, then whoever releases.',
  blanks: [
    people(0, 'Who signs for development?'),
    people(1, 'Who signs for quality?'),
    people(2, 'Who signs for the product?'),
    people(3, 'Who releases?'),
  ],
  draft: {
    name: 'Release sign-off',
    description: 'Development, quality and product at the same time, then the person who releases.',
    scope: { type: 'global' },
    steps: [
      step('Development', PEOPLE, { deadline: workingDays(3) }),
      step('Quality', PEOPLE, { together: true, deadline: workingDays(3) }),
      step('Product', PEOPLE, { together: true, deadline: workingDays(3) }),
      step('Release', PEOPLE, { deadline: workingDays(1) }),
    ],
    terms: terms({ onApproved: [{ type: 'comment', text: 'Signed off. The release may go out.' }] }),
  },
};

const access: GalleryEntry = {
  key: 'access',
  group: 'service',
  title: 'Access request',
  about: 'For access to a system. Its owner, then security. Valid for half a year.',
  blanks: [people(0, 'Who owns the system?'), group(1, 'Which group decides for security?')],
  draft: {
    name: 'Access request',
    description: 'An owner of the system, then security, for half a year.',
    scope: { type: 'global' },
    steps: [
      step('Owner', PEOPLE, {
        deadline: workingDays(3, { remindBeforeMinutes: [DAY] }),
      }),
      step('Security', GROUP, {
        comment: 'always',
        deadline: workingDays(3, { remindBeforeMinutes: [DAY] }),
      }),
    ],
    terms: terms({ undoMinutes: 0, validity: { days: 180, renewDaysBefore: 14 } }),
  },
};

const purchase: GalleryEntry = {
  key: 'purchase',
  group: 'service',
  title: 'Purchase',
  about: 'For spending requests. The budget owner, then finance.',
  blanks: [people(0, 'Who owns the budget?'), people(1, 'Who decides for finance?')],
  draft: {
    name: 'Purchase',
    description: 'The owner of the budget, then finance.',
    scope: { type: 'global' },
    steps: [
      step('Budget', PEOPLE, { deadline: workingDays(3, { remindBeforeMinutes: [DAY] }) }),
      step('Finance', PEOPLE, { comment: 'always', deadline: workingDays(5, { remindBeforeMinutes: [2 * DAY, DAY] }) }),
    ],
    terms: terms(),
  },
};

/** An invalid fact, so that the definition cannot be saved until a field is chosen. */
const NO_FIELD = '';
/** The editor puts even one comparison into a group. If the example didn't, an edit would move its blanks. */
const amount = (op: 'at-least' | 'below', value: number): Condition => ({
  op: 'all',
  of: [{ op, fact: NO_FIELD, value }],
});
const PURCHASE_DEADLINE = workingDays(3, { remindBeforeMinutes: [DAY] });

const purchaseByDepartment: GalleryEntry = {
  key: 'purchase-by-department',
  group: 'service',
  title: 'Purchase by department',
  about: 'For a purchase matrix. The amount decides who approves, and each department has a budget owner.',
  blanks: [
    { field: 'scope.projects', needs: 'projects', question: 'In which Jira spaces?' },
    {
      field: 'terms.approveWhen.of[0].fact',
      copies: ['steps[1].when.of[0].fact', 'steps[2].when.of[0].fact'],
      needs: 'number-field',
      question: 'Which field has the amount?',
    },
    { field: 'steps[1].asks.fact', needs: 'list-field', question: 'Which field has the department?' },
    { field: 'steps[1].asks.rows', needs: 'rows', question: 'Who owns each department’s budget?' },
    {
      field: 'steps[1].asks.otherwise.people',
      needs: 'people',
      question: 'Who decides for any other department?',
    },
    { ...people(2, 'Who is the CFO?'), copies: ['steps[0].instead.people', 'steps[1].instead.people'] },
    { field: 'terms.approveWhen.of[0].value', needs: 'threshold', question: 'No approval below 500?' },
    { field: 'steps[1].when.of[0].value', needs: 'threshold', question: 'The budget owner from 5,000?' },
    { field: 'steps[2].when.of[0].value', needs: 'threshold', question: 'The CFO from 25,000?' },
  ],
  draft: {
    name: 'Purchase by department',
    description: 'Small orders need no approval. Larger ones need the manager, the budget owner, and the CFO.',
    scope: { type: 'chosen', projects: [], spaces: [] },
    steps: [
      step('Manager', { type: 'manager', field: 'Manager' }, { instead: PEOPLE, deadline: PURCHASE_DEADLINE }),
      step(
        'Budget',
        { type: 'table', fact: NO_FIELD, rows: [], otherwise: PEOPLE },
        { when: amount('at-least', 5_000), instead: PEOPLE, deadline: PURCHASE_DEADLINE },
      ),
      step('CFO', PEOPLE, { when: amount('at-least', 25_000), deadline: PURCHASE_DEADLINE }),
    ],
    terms: terms({ approveWhen: amount('below', 500) }),
  },
};

const contract: GalleryEntry = {
  key: 'contract',
  group: 'sign-offs',
  title: 'Contract with another company',
  about: 'For contracts. Legal, then the other company, by email and without an account.',
  blanks: [
    people(0, 'Who checks contracts?'),
    { field: 'steps[1].asks.emails', needs: 'emails', question: 'Which addresses decide for the other company?' },
  ],
  draft: {
    name: 'Contract with another company',
    description: 'Legal, then the other company by email.',
    scope: { type: 'global' },
    steps: [
      step('Legal', PEOPLE, { comment: 'always', deadline: workingDays(3) }),
      step('Other company', EMAILS, {
        deadline: workingDays(10, { remindBeforeMinutes: [5 * DAY, 2 * DAY] }),
      }),
    ],
    terms: terms({ undoMinutes: 0 }),
  },
};

const acceptance: GalleryEntry = {
  key: 'acceptance',
  group: 'sign-offs',
  title: 'Reporter sign-off',
  about: 'The reporter accepts the finished work, unless they did it themselves.',
  blanks: [{ field: 'scope.projects', needs: 'projects', question: 'In which Jira spaces?' }],
  draft: {
    name: 'Reporter sign-off',
    description: 'The reporter of the work item accepts the result.',
    scope: { type: 'chosen', projects: [], spaces: [] },
    steps: [
      step(
        'Acceptance',
        { type: 'field', field: { id: 'reporter', name: 'Reporter' } },
        {
          exclude: ['assignee'],
          deadline: workingDays(5, { remindBeforeMinutes: [2 * DAY, DAY] }),
        },
      ),
    ],
    terms: terms({ onApproved: [{ type: 'add-label', label: 'accepted' }] }),
  },
};

/** Pages are often reviewed many at a time. */
const POLICY_DEADLINE = workingDays(10);

const policyPage: GalleryEntry = {
  key: 'policy-page',
  group: 'pages',
  title: 'Policy page',
  about: 'For policies. A space admin, then the policy owners. Renews every year.',
  blanks: [
    { field: 'scope.spaces', needs: 'spaces', question: 'In which spaces are your policies?' },
    people(1, 'Who is responsible for policies? All of them must agree.'),
  ],
  draft: {
    name: 'Policy page',
    description: 'An admin of the space, then everyone who is responsible, every year.',
    scope: { type: 'chosen', projects: [], spaces: [] },
    steps: [
      step(
        'Space admin',
        { type: 'space-permission', permission: 'administer-space' },
        { exclude: ['requester', 'last-editor'], deadline: POLICY_DEADLINE },
      ),
      // The first step already needs another person, so those who are responsible may edit their policies.
      step('Policy owners', PEOPLE, { quorum: { type: 'all' }, exclude: [], deadline: POLICY_DEADLINE }),
    ],
    terms: terms({
      validity: { days: 365, renewDaysBefore: 30 },
      onApproved: [{ type: 'add-label', label: 'approved-policy' }],
      // Shows the option in the editor, and tells no one until the admin fills it in.
      tell: {},
    }),
  },
};

const pageReview: GalleryEntry = {
  key: 'page-review',
  group: 'pages',
  title: 'Yearly page review',
  about: 'For a handbook. Each page’s owner confirms it, and again every year.',
  blanks: [{ field: 'scope.spaces', needs: 'spaces', question: 'In which spaces are the pages?' }],
  draft: {
    name: 'Yearly page review',
    description: 'The page’s owner, every year.',
    scope: { type: 'chosen', projects: [], spaces: [] },
    // The person who starts the review of a space often owns some of its pages.
    steps: [
      step(
        'Owner',
        { type: 'page-owner' },
        { exclude: [], allow: { requestChanges: false, abstain: false }, deadline: POLICY_DEADLINE },
      ),
    ],
    terms: terms({ changes: ONLY_TELL, validity: { days: 365, renewDaysBefore: 30 } }),
  },
};

const manager: GalleryEntry = {
  key: 'manager',
  group: 'service',
  title: 'Manager approval',
  about: 'For a service desk. The customer’s manager decides in Slack, without a Jira license.',
  blanks: [
    { field: 'scope.projects', needs: 'projects', question: 'In which service spaces?' },
    { field: 'steps[0].outsiders.domains', needs: 'domains', question: 'Which email domains do managers have?' },
  ],
  draft: {
    name: 'Manager approval',
    description: 'The manager in the customer’s Slack profile. The customer hears the outcome.',
    scope: { type: 'chosen', projects: [], spaces: [] },
    steps: [
      step(
        'Manager',
        { type: 'manager', field: 'Manager' },
        { outsiders: { domains: [] }, deadline: workingDays(3, { remindBeforeMinutes: [DAY] }) },
      ),
    ],
    terms: terms({ portal: true }),
  },
};

const documentReview: GalleryEntry = {
  key: 'document-review',
  group: 'pages',
  title: 'Document review',
  about: 'Everyone reviews or abstains, then the editor publishes.',
  blanks: [
    people(0, 'Who reads it?'),
    people(1, 'Who is the expert? One of them is enough.'),
    people(2, 'Who publishes it?'),
  ],
  draft: {
    name: 'Document review',
    description: 'Readers and an expert at the same time, then the editor.',
    scope: { type: 'global' },
    steps: [
      step('Readers', PEOPLE, {
        quorum: { type: 'all-responded' },
        allow: { requestChanges: true, abstain: true },
        deadline: workingDays(5, { remindBeforeMinutes: [2 * DAY, DAY] }),
      }),
      step('Expert', PEOPLE, { together: true, deadline: workingDays(3) }),
      step('Editor', PEOPLE, { deadline: workingDays(3) }),
    ],
    terms: terms(),
  },
};

const choice: GalleryEntry = {
  key: 'choice',
  group: 'sign-offs',
  title: 'Choice of a date',
  about: 'A group votes on dates or other options. Each person can choose several.',
  blanks: [people(0, 'Who votes?')],
  draft: {
    name: 'Choice of a date',
    description: 'Everyone votes for the dates that suit them.',
    scope: { type: 'global' },
    steps: [
      step('Vote', PEOPLE, {
        quorum: { type: 'all' },
        vote: {
          options: [
            { name: 'First date', rejects: false },
            { name: 'Second date', rejects: false },
            { name: 'Third date', rejects: false },
            { name: 'None of these', rejects: true },
          ],
          choice: 'multiple',
          tie: 'first',
        },
        allow: { requestChanges: false, abstain: true },
        comment: 'never',
        // The organizer votes too.
        exclude: [],
        deadline: workingDays(5, { remindBeforeMinutes: [DAY] }),
      }),
    ],
    terms: terms({ changes: ONLY_TELL }),
  },
};

/** In the order in which they are offered. */
export const GALLERY: readonly GalleryEntry[] = [
  simple,
  purchase,
  change,
  release,
  policyPage,
  documentReview,
  pageReview,
  purchaseByDepartment,
  urgentChange,
  access,
  manager,
  contract,
  acceptance,
  choice,
];
