import type { SlackBehavior } from '../../../messaging/core/delivery';
import type { ContentChange, Fingerprint } from '../../../site/subjects/core/model';
import type { Undecided } from '../../../site/subjects/core/undecided';
import { createWithholder } from '../../../site/subjects/core/values/withheld';
import type { View } from '../../../site/subjects/core/view';
import type { FileList } from '../../core/content/attachments';
import type { Baseline } from '../../core/content/baselines';
import { fieldChanges } from '../../core/fields/field-changes';
import type { Approval, FieldValue } from '../../core/model';
import { withRowLabels, withTaskLabels } from '../../core/table/labels';
import { withoutRowValues } from '../../core/table/rows';
import { approvalView, withoutRuleCondition } from '../hidden';
import type { WaitingApproval } from '../inbox';
import type { KeptWithTitlesOnly } from '../kept';

/**
 * Everything that Slack shows of an approval is drawn from a `ViewForSlack`. With the site's setting "Titles only", the
 * view has no description, page text, changed word, field value, or file name. It still knows which parts changed and
 * which files came late, so that every warning can be worded, and its `seen` marks are those of the whole approval.
 */

declare const forSlack: unique symbol;

/** One reader's view, further limited to what the site lets Slack have. Only this file creates one. */
export type ViewForSlack<T> = View<T> & { readonly [forSlack]: true };

export type SlackContentPolicy = Pick<SlackBehavior, 'titlesOnly'>;

export const slackView = (view: View<Approval>, { titlesOnly }: SlackContentPolicy): ViewForSlack<Approval> =>
  withRowLabels(titlesOnly ? { ...view, ...withTitlesOnly(view) } : view) as ViewForSlack<Approval>;

/** For a line of a list, which is worded before the site's setting is known, and so always goes without content. */
export const listView = (approval: Approval): ViewForSlack<Approval> =>
  slackView(approvalView(approval, 'yes'), { titlesOnly: true });

/** `slackView` for an entry of a person's tasks. */
export const slackTaskView = (view: View<WaitingApproval>, policy: SlackContentPolicy): ViewForSlack<WaitingApproval> =>
  withTaskLabels(
    policy.titlesOnly ? { ...view, approval: withTitlesOnly(view.approval), step: withoutRowValues(view.step) } : view,
  ) as ViewForSlack<WaitingApproval>;

/** Doesn't compile while a member of the approval is neither replaced below, nor listed in `kept.ts`. */
const withTitlesOnly: <_Undecided extends never = UndecidedMembers>(approval: Approval) => Approval = withoutValues;

type UndecidedMembers = Undecided<WithoutStandIns<ReturnType<typeof withoutValues>>, KeptWithTitlesOnly>;

/** A stand-in is no content, so it needs no place on the list of what is kept. */
type StandIn = string & { readonly isStandIn: true };
type WithoutStandIns<T> = T extends StandIn
  ? undefined
  : T extends string | number | boolean | null | undefined
    ? T
    : { [Name in keyof T]: WithoutStandIns<T[Name]> };

function withoutValues(approval: Approval) {
  const { basis, changed, askedAgain, edits, baselines, fields, attachments, addedFiles } = approval;
  const hide = createHiding();
  return {
    ...approval,
    terms: withoutRuleCondition(approval),
    steps: approval.steps.map(withoutRowValues),
    basis: withoutExcerpts(basis),
    changed: changed && {
      ...changed,
      changes: hide.changes(changed.changes),
      content: changed.content && withoutExcerpts(changed.content),
    },
    askedAgain: askedAgain && { ...askedAgain, changes: hide.changes(askedAgain.changes) },
    edits: edits?.map((edit) => ({ ...edit, changes: hide.changes(edit.changes) })),
    baselines: baselines?.map((baseline) => withoutLines(baseline, hide)),
    fields: fields && {
      ...fields,
      atStart: hide.fields(fields.atStart),
      changed: fields.changed && { ...fields.changed, values: hide.fields(fields.changed.values) },
      round: fields.round && { values: hide.fields(fields.round.values), changes: hide.changes(fields.round.changes) },
      atClose: fields.atClose && hide.fields(fields.atClose),
      kept: {},
    },
    display: undefined,
    attachments: attachments && hide.files(attachments),
    addedFiles: addedFiles && hide.files(addedFiles),
  };
}

/** The titles of included pages are words of the page's text. */
function withoutExcerpts({ parts, ...fingerprint }: Fingerprint) {
  const withoutExcerpt = ({ hash, name, included }: Fingerprint['parts'][string]) => ({
    hash,
    name,
    excerpt: '' as StandIn,
    included: included && { count: included.count, titles: [] },
  });
  const entries = Object.entries(parts).map(([part, value]) => [part, withoutExcerpt(value)] as const);
  return { ...fingerprint, parts: Object.fromEntries(entries) };
}

/** Without `texts` and their lines, a long text is worded as a short field is: "The description changed." */
function withoutLines({ content, changes, approved, rejected, to, read, isVerified }: Baseline, hide: Hiding) {
  return {
    to,
    read,
    isVerified,
    content: withoutExcerpts(content),
    changes: hide.changes(changes),
    approved: approved && {
      ...approved,
      labels: [],
      fields: hide.fields(approved.fields),
      lateFiles: approved.lateFiles?.map(hide.file),
    },
    rejected: rejected && { ...rejected, labels: [], fields: hide.fields(rejected.fields) },
    texts: [],
    lines: [],
    next: [],
    count: 0,
  };
}

type Hiding = ReturnType<typeof createHiding>;

/** Replaces the values of one approval with stand-ins that differ wherever the values do. */
function createHiding() {
  const withhold = createWithholder() as (text: string) => StandIn;
  const distinctValues: FieldValue[] = [];

  /** A renamed option is the same value, and two options can have one name. So `ids` has the real values' verdict. */
  function field(value: FieldValue) {
    const isSame = (known: FieldValue) => known.part === value.part && fieldChanges([known], [value]).length === 0;
    if (!distinctValues.some(isSame)) distinctValues.push(value);
    const { part, name, text } = value;
    return { part, name, text: withhold(text), ids: [`${distinctValues.findIndex(isSame)}` as StandIn] };
  }

  const file = <F extends { readonly name: string }>({ name, ...rest }: F) => ({ ...rest, name: withhold(name) });

  return {
    file,
    files: (files: FileList) => ({ ...files, named: files.named.map(file) }),
    fields: (values: readonly FieldValue[]) => values.map(field),
    changes: (changes: readonly ContentChange[]) =>
      changes.map(({ before, after, ...change }) => ({ ...change, before: withhold(before), after: withhold(after) })),
  };
}
