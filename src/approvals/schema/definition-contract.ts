import * as z from 'zod/mini';
import { optionalLazy } from '../../base/runtime/schema-parts';
import { toAccountId, toPersonId, toSlackTeamId } from '../../base/shared/brand';
import { nameKey, normalizeText, normalizeUnicode } from '../../base/shared/names';
import type { DeepReadonly } from '../../base/shared/parse';
import { calendar } from '../../base/time/calendar-schema';
import { DELIVERY_MODES } from '../../messaging/core/delivery';
import { condition, ids, namedValues, valueIds } from '../../site/subjects/conditions/condition-schema';
import { scope } from './scope-schema';

/**
 * A definition as it is stored, exported and edited. Schemas that a click rarely needs are lazy, to speed up cold
 * starts.
 */
export const text = z.string().check(z.overwrite<string>(normalizeUnicode));
const account = z.pipe(z.string(), z.transform(toAccountId));
const named = z.strictObject({ id: text, name: text });

const people = z.strictObject({ type: z.literal('user'), people: z.array(account) });
const groups = z.strictObject({ type: z.literal('group'), groups: z.array(named) });
/** A role in the work item's project. */
const role = z.strictObject({ type: z.literal('role'), role: named });

/**
 * The approvers. Groups, fields, roles and permissions are looked up when the step is reached, and again while it runs.
 */
export const approverSource = z.discriminatedUnion('type', [
  people,
  groups,
  /** The person in the requester's Slack profile field with this label. */
  z.strictObject({ type: z.literal('manager'), field: text }),
  /** A user or group field of the work item, or a text field with one email address. */
  z.strictObject({ type: z.literal('field'), field: named }),
  role,
  /** People with this permission in the page's space. */
  z.strictObject({
    type: z.literal('space-permission'),
    permission: z.enum(['administer-space', 'create-page', 'delete-page']),
  }),
  /** The people chosen by the requester at the start. */
  z.strictObject({ type: z.literal('chosen') }),
  z.strictObject({ type: z.literal('page-owner') }),
  /** People without an Atlassian account. */
  z.strictObject({ type: z.literal('external'), emails: z.array(z.string().check(z.overwrite(normalizeText))) }),
]);

const rowApprovers = z.lazy(() => z.discriminatedUnion('type', [people, groups, role]));
/**
 * Approvers by the value of a field. A row matches as an `is` condition does. `otherwise` takes an empty, unlisted,
 * deleted, or unknown value, so that no value skips the step. An approval stores only the rows that applied, as steps.
 */
const approverTable = z.strictObject({
  type: z.literal('table'),
  fact: text,
  rows: z.array(z.lazy(() => z.strictObject({ ...namedValues, asks: rowApprovers }))),
  otherwise: rowApprovers,
});

/** `all-responded`: all approvers have answered, and at least one approved. */
const plain = z.strictObject({ type: z.enum(['all', 'any', 'all-responded']) });
const number = z.strictObject({ type: z.literal('number'), pass: z.number() });
/** 1 to 100, rounded up. */
const percent = z.strictObject({ type: z.literal('percent'), percent: z.number() });
/** Each of these people approved. */
const ofNamed = z.strictObject({ type: z.literal('named'), people: z.array(z.pipe(text, z.transform(toPersonId))) });
/** How many approvers must approve. For `all` and `percent`, people who abstain are not counted. */
const rule = z.discriminatedUnion('type', [plain, number, percent, ofNamed]);
/** This many rejections fail the step. By default it fails once rejections put the rule out of reach. */
const fail = { fail: z.optional(z.number()) };
const quorum = z.discriminatedUnion('type', [
  z.extend(plain, fail),
  z.extend(number, fail),
  z.extend(percent, fail),
  z.extend(ofNamed, fail),
  /** Met as soon as any one of the rules is met. */
  z.strictObject({ type: z.literal('any-of'), rules: z.array(rule), ...fail }),
]);

const vote = optionalLazy(() =>
  z.strictObject({
    /** If an option with `rejects` wins, the step is rejected. */
    options: z.array(z.strictObject({ name: text, rejects: z._default(z.boolean(), false) })),
    choice: z._default(z.enum(['single', 'multiple']), 'single'),
    /** How a tie is resolved. `moderator` leaves the choice to the moderator. */
    tie: z._default(z.enum(['first', 'reject', 'moderator', 'deadlock']), 'deadlock'),
    /** The moderator can close the vote at any time. With a moderator, reaching the quorum doesn't close it. */
    moderator: z.optional(account),
  }),
);

/** `wait` keeps the step open after its deadline, marked overdue. */
export const onExpiry = z.enum(['expire', 'approve', 'reject', 'wait']);
/**
 * Minutes are working time, counted from when the step opened. Only `remindBeforeMinutes` counts back from the due
 * time.
 */
const deadline = z.strictObject({
  dueInMinutes: z.number(),
  remindBeforeMinutes: z._default(z.array(z.number()), []),
  /** Each level adds a person whose decision alone closes the step. */
  escalate: z._default(z.array(z.strictObject({ afterMinutes: z.number(), to: account })), []),
  onExpiry: z._default(onExpiry, 'expire'),
  /** Counts all 24 hours of each working day and skips other days, so 1,440 minutes are one working day. */
  inWorkingDays: z.optional(z.boolean()),
  /** The time zone of working days and overdue reminders if the definition has no calendar. Defaults to UTC. */
  timeZone: z.optional(text),
});

const delivery = z.strictObject({
  mode: z.enum(DELIVERY_MODES),
  workspace: z.optional(z.pipe(text, z.transform(toSlackTeamId))),
  channel: z.optional(named),
});

export const exclusion = z.enum(['requester', 'assignee', 'reporter', 'last-editor', 'earlier-deciders']);
export const definedStep = z.strictObject({
  name: text,
  /** Runs at the same time as the step before it. */
  together: z._default(z.boolean(), false),
  asks: z.discriminatedUnion('type', [...approverSource.def.options, approverTable]),
  /** These people join the step if its exclusions leave too few approvers, or only the author. */
  instead: optionalLazy(() => z.discriminatedUnion('type', [people, groups])),
  /** Also asks people at these email domains who can't open the work item. */
  outsiders: optionalLazy(() => z.strictObject({ domains: z.array(z.string().check(z.overwrite(nameKey))) })),
  quorum,
  /** Turns the step into a vote: approvers choose among options, and the quorum counts voters. */
  vote,
  allow: z._default(
    z.strictObject({ requestChanges: z._default(z.boolean(), false), abstain: z._default(z.boolean(), false) }),
    { requestChanges: false, abstain: false },
  ),
  comment: z._default(z.enum(['never', 'on-reject', 'always']), 'never'),
  exclude: z._default(z.array(exclusion), []),
  /** The step is left out until this condition is true. */
  when: optionalLazy(() => condition),
  deadline: z.optional(deadline),
  /** Overrides the approval's setting. */
  delivery: z.optional(delivery),
});

const effect = z.lazy(() =>
  z.discriminatedUnion('type', [
    /** `via` is the name of the transition, which is needed if several lead to that status. */
    z.strictObject({ type: z.literal('transition'), to: text, via: z.optional(text), ids }),
    z.strictObject({ type: z.literal('set-field'), field: text, value: text, ids, valueIds }),
    z.strictObject({ type: z.literal('add-label'), label: text }),
    z.strictObject({ type: z.literal('comment'), text, public: z.optional(z.boolean()) }),
  ]),
);
const changes = z.strictObject({
  /**
   * After an edit, `tell` only informs people, and `mark` makes the approval outdated. `ask-again` clears the decisions
   * of an open approval, and outdates an approved one.
   */
  onChange: z._default(z.enum(['ignore', 'tell', 'mark', 'ask-again']), 'tell'),
  parts: z._default(z.array(text), []),
  ignoreMinorEdits: z._default(z.boolean(), false),
  ignoreWhitespace: z._default(z.boolean(), true),
  files: z.optional(z.boolean()),
  /** Leaves out the number fields that the definition neither lists, shows, nor tests. */
  ignoreNumbers: z.optional(z.boolean()),
  /** With `ask-again`: when an approved page is edited, Baton asks its approvers again. */
  renew: z.optional(z.boolean()),
});
/** Settings for the whole approval. A running approval keeps the settings it started with. */
export const definedTerms = z.strictObject({
  /** If this is certainly true at the start, the approval closes as approved, and no one is asked. */
  approveWhen: optionalLazy(() => condition),
  calendar: optionalLazy(() => calendar),
  changes: z.prefault(changes, {}),
  /** The IDs of the fields that requests show, in addition to those that conditions read. */
  details: z.optional(z.array(text)),
  /** For how many minutes (0 to 60) a decision that closed its step can be withdrawn. */
  undoMinutes: z._default(z.number(), 0),
  validity: z.optional(z.strictObject({ days: z.number(), renewDaysBefore: z.optional(z.number()) })),
  /** The reporter is the requester of an automatic start, and sees the verdict in the portal. */
  portal: z.optional(z.boolean()),
  onApproved: z._default(z.array(effect), []),
  onRejected: z._default(z.array(effect), []),
  /** Overrides the site's setting. */
  delivery: z.optional(delivery),
  /** Who else hears that it was approved. The channel is in the workspace of `delivery`, or else the default one. */
  tell: optionalLazy(() => z.strictObject({ people: z.optional(z.array(account)), channel: z.optional(named) })),
});

/** The part of a definition that administrators edit, with defaults for omitted properties. */
export const definitionParts = {
  name: text,
  description: z._default(text, ''),
  scope: z._default(scope, { type: 'global' }),
  steps: z.array(definedStep),
  /** An approval starts automatically when this condition becomes true for a subject in scope. */
  startWhen: optionalLazy(() => condition),
  terms: z.prefault(definedTerms, {}),
};

/** The space whose admins manage a definition. `key` and `name` are copies, and only `product` and `id` identify it. */
export const owningSpace = optionalLazy(() =>
  z.object({ product: z.enum(['jira', 'confluence']), id: z.string(), key: z.string(), name: z.string() }),
);

export type OwningSpace = Readonly<NonNullable<z.output<typeof owningSpace>>>;
export type StepDefinition = DeepReadonly<z.output<typeof definedStep>>;
export type ApproverSource = DeepReadonly<z.output<typeof approverSource>>;
export type ApproverTable = DeepReadonly<z.output<typeof approverTable>>;
/** A step that names one source of approvers, as every step of an approval does. */
export type PlainStepDefinition = Omit<StepDefinition, 'asks'> & { readonly asks: ApproverSource };
export type QuorumRule = DeepReadonly<z.output<typeof rule>>;
export type Terms = DeepReadonly<z.output<typeof definedTerms>>;

export const MAX_TABLE_ROWS = 200;
