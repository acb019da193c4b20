import * as z from 'zod/mini';
import { optionalLazy } from '../../base/ledger/optional-lazy';
import { toAccountId, toDefinitionId, toPersonId, toSlackTeamId } from '../../base/shared/brand';
import type { DefinitionFault } from '../../base/shared/faults';
import { nameKey, normalizeText, normalizeUnicode } from '../../base/shared/names';
import { type DeepReadonly, MAX_ISSUES, toIssues } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import { parseJson } from '../../base/shared/size';
import { calendar } from '../../base/time/calendar-schema';
import { DELIVERY_MODES } from '../../messaging/core/delivery';
import { condition, ids } from '../../site/subjects/conditions/condition-schema';
import { withoutIds } from '../../site/subjects/core/naming';
import { mapDefinitionIds } from '../core/definition-ids';
import { scope } from './scope-schema';

/**
 * A definition as it is stored, exported and edited. Schemas that a click rarely needs are lazy, to speed up cold
 * starts.
 */
const text = z.string().check(z.overwrite<string>(normalizeUnicode));
const account = z.pipe(z.string(), z.transform(toAccountId));
const named = z.strictObject({ id: text, name: text });

/**
 * The approvers. Groups, fields, roles and permissions are looked up when the step is reached, and again while it runs.
 */
const asks = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('user'), people: z.array(account) }),
  z.strictObject({ type: z.literal('group'), groups: z.array(named) }),
  /** The person in the requester's Slack profile field with this label. */
  z.strictObject({ type: z.literal('manager'), field: text }),
  /** A user or group field of the work item, or a text field with one email address. */
  z.strictObject({ type: z.literal('field'), field: named }),
  /** A role in the work item's project. */
  z.strictObject({ type: z.literal('role'), role: named }),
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
  asks,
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
    z.strictObject({ type: z.literal('transition'), to: text, ids }),
    z.strictObject({ type: z.literal('set-field'), field: text, value: text, ids }),
    z.strictObject({ type: z.literal('add-label'), label: text }),
    z.strictObject({ type: z.literal('comment'), text, public: z.optional(z.boolean()) }),
  ]),
);
const changes = z.strictObject({
  onChange: z._default(z.enum(['ignore', 'tell', 'mark', 'ask-again']), 'tell'),
  parts: z._default(z.array(text), []),
  ignoreMinorEdits: z._default(z.boolean(), false),
  ignoreWhitespace: z._default(z.boolean(), true),
});
/** Settings for the whole approval. A running approval keeps the settings it started with. */
export const definedTerms = z.strictObject({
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
export type QuorumRule = DeepReadonly<z.output<typeof rule>>;
export type Terms = DeepReadonly<z.output<typeof definedTerms>>;

/** Marks a file as an exported definition. */
export const FILE_MARK = { baton: 'approval-definition', format: 1 } as const;

const draft = z.lazy(() =>
  z.strictObject({
    baton: z.optional(z.literal(FILE_MARK.baton)),
    format: z.optional(z.literal(FILE_MARK.format)),
    /** The message templates of the exporting site. They apply to a whole site, so they are imported separately. */
    templates: z.optional(z.unknown()),
    id: z.optional(z.pipe(text, z.transform(toDefinitionId))),
    ...definitionParts,
  }),
);

/** A definition that has not been saved yet. */
export type DefinitionDraft = DeepReadonly<Omit<z.output<typeof draft>, keyof typeof FILE_MARK | 'templates'>>;

/** The parts of a draft that could be parsed. Individual steps may be missing. */
export type DraftParts = Partial<Omit<DefinitionDraft, 'id' | 'steps'>> & {
  readonly steps?: readonly (StepDefinition | undefined)[] | undefined;
};

/**
 * Parses a form or a file; `checkDefinition` then validates the result. Unknown properties are reported as faults.
 * These properties are optional: `description`, `scope` (default: global), `terms` and everything in it, `together`,
 * `allow`, `comment` (default: never), `exclude`, everything in a vote except its options, and everything in a deadline
 * except its length.
 */
export function parseDraft(written: unknown): Result<DefinitionDraft, DefinitionFault[]> {
  // Check the count first, because validating thousands of steps would take seconds.
  if (hasTooManySteps(written)) return err([{ field: 'steps', problem: `must have at most ${MAX_STEPS} steps` }]);
  const parsed = draft.safeParse(written);
  if (!parsed.success) return err(toIssues(parsed.error.issues));
  const { baton: fileMark, format: _format, templates: _templates, ...read } = parsed.data;
  return ok(fileMark === undefined ? read : withoutIds<DefinitionDraft>(read, mapDefinitionIds));
}

/** Parses a draft from a file's text. */
export function parseDraftFile(text: string): Result<DefinitionDraft, DefinitionFault[]> {
  const json = parseJson(text, { limits: { steps: MAX_STEPS } });
  const parsed = json.ok ? parseDraft(json.value) : err([{ field: '', problem: `The file ${json.error}` }]);
  return parsed.ok ? ok(withoutIds(parsed.value, mapDefinitionIds)) : parsed;
}

/** Returns the valid parts of an invalid draft, so that their other faults can be reported too. */
export function readableParts(written: unknown): DraftParts {
  const { steps, ...rest } = recordOf(
    withoutUnknown(hasTooManySteps(written) ? { ...recordOf(written), steps: [] } : written),
  );
  const { name, description, scope, startWhen, terms } = definitionParts;
  return {
    name: name.safeParse(rest.name).data,
    description: description.safeParse(rest.description).data,
    scope: scope.safeParse(rest.scope).data,
    steps: Array.isArray(steps) ? steps.map((step) => definedStep.safeParse(step).data) : undefined,
    startWhen: startWhen.safeParse(rest.startWhen).data,
    terms: terms.safeParse(rest.terms).data,
  };
}

export const MAX_STEPS = 50;

function hasTooManySteps(written: unknown): boolean {
  const { steps } = recordOf(written);
  return Array.isArray(steps) && steps.length > MAX_STEPS;
}

/** Removes unknown properties, which would otherwise hide other faults in the same object. */
function withoutUnknown(written: unknown): unknown {
  const issues = draft.safeParse(written).error?.issues ?? [];
  return issues
    .slice(0, MAX_ISSUES)
    .reduce(
      (value, issue) => (issue.code === 'unrecognized_keys' ? without(value, issue.path, new Set(issue.keys)) : value),
      written,
    );
}

/** Copies only the objects along the path. */
function without(value: unknown, [name, ...path]: readonly PropertyKey[], keys: ReadonlySet<string>): unknown {
  if (Array.isArray(value)) return value.map((each, index) => (index === name ? without(each, path, keys) : each));
  const members = Object.entries(recordOf(value));
  if (name === undefined) return Object.fromEntries(members.filter(([key]) => !keys.has(key)));
  return Object.fromEntries(members.map(([key, each]) => [key, key === name ? without(each, path, keys) : each]));
}

const recordOf = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : {};
