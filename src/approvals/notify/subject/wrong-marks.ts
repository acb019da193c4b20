import type { Ports } from '../../../base/ports';
import { PermanentError, TransientError, UnknownOutcomeError } from '../../../base/shared/errors';
import { list } from '../../../base/shared/format';
import { asRecord } from '../../../base/shared/parse';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { detailsOf } from '../../../messaging/core/failures/failure';
import type { Notification } from '../../../messaging/core/model';
import type { Texts } from '../../../messaging/core/notifier';
import { type NotificationStore, notificationKey } from '../../../messaging/delivery/store';
import type { SubjectKey } from '../../../site/subjects/core/model';
import { isSubjectUnseen } from '../../../site/subjects/core/writes/obstacles';
import { isTrial } from '../../core/approval';
import type { Approval } from '../../core/model';
import { labelsOfSeries, wantedState } from '../../core/verdict/label-state';
import { seriesOf, verdictOf } from '../../core/verdict/verdict';
import type { StoredApproval } from '../../store/store';
import type { SubjectIndex } from '../../store/subject-index';
import { isMarkWrite, LABELS } from '../keys';
import { loadWantedField } from './state-field';
import { STATE_FIELD_VALUES } from './state-field-value';
import { PROPERTY, SEARCH_PROPERTY } from './state-property';

/**
 * A mark is a label, property, or field that shows the verdict on the subject. If Baton fails to update one, the subject may go
 * on saying "approved" when it no longer is. This file finds out whether it does, so that people can be warned.
 */

export type WrongMarkDeps = Pick<Ports, 'clock'> &
  Parameters<typeof loadWantedField>[0] & {
    jira: Pick<Jira, 'fetchWorkItems'>;
    confluence: Pick<Confluence, 'fetchPageProperty'>;
    notifications: Pick<NotificationStore, 'loadAll'>;
    subjectIndex: Pick<SubjectIndex, 'load'>;
    loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
  };

type Properties = Readonly<Record<string, unknown>>;

export const FOR_SEARCHES = 'the value for searches';
export const STATE_FIELD = 'the field “Baton approval”';

type PropertySource = { readonly approval: Approval; readonly texts: Pick<Texts, 'properties'> };

/**
 * Describes what still shows "approved" because this row's write failed. Undefined if nothing does, or if another
 * approval's row already covers it.
 */
export async function describeWrongMark(
  deps: WrongMarkDeps,
  source: PropertySource,
  failed: Notification,
): Promise<string | undefined> {
  const { approval } = source;
  if (!isMarkWrite(failed) || approval.subjectDeleted || isTrial(approval)) return undefined;
  const onSubject = (await deps.loadApprovals(approval.subject)).map(({ state }) => state);
  const mark =
    failed.topic === LABELS
      ? await describeWrongLabels(deps, source, onSubject)
      : await describeWrongProperties(deps, source, onSubject, failed);
  // The row that has reported a mark keeps it.
  if (failed.reported?.mark !== undefined) return mark;

  const sameWriteOfOthers = onSubject
    .filter(({ id }) => id !== approval.id)
    .map(({ id }) => notificationKey(id, failed));
  if (mark === undefined || sameWriteOfOthers.length === 0) return mark;
  const rows = await deps.notifications.loadAll(sameWriteOfOthers);
  const isAlreadyReported = rows.some(
    ({ progress, reported }) => progress.status === 'dead' && reported?.mark === mark,
  );
  return isAlreadyReported ? undefined : mark;
}

async function describeWrongProperties(
  deps: WrongMarkDeps,
  { approval, texts }: PropertySource,
  onSubject: readonly Approval[],
  failed: Notification,
): Promise<string | undefined> {
  const series = seriesOf(onSubject, approval);
  const wasEverApproved = series.some((member) => member.status === 'approved' && member.settled);
  if (!wasEverApproved) return undefined;
  const shown = await readProperties(deps, approval.subject, failed);
  // If Baton can't read the subject either, it assumes that the properties still say "approved", unless it has seen
  // since the write first failed that they don't.
  const maySayApproved = failed.reported === undefined || failed.reported.mark === FOR_SEARCHES;
  const isWrong = shown
    ? overstatesApproval(shown, (await texts.properties?.()) ?? {})
    : maySayApproved && !verdictOf(series, deps.clock.now()).holds;
  return isWrong ? FOR_SEARCHES : describeWrongField(deps, approval.subject);
}

export async function describeWrongField(deps: WrongMarkDeps, subject: SubjectKey): Promise<string | undefined> {
  if (subject.kind !== 'work-item') return undefined;
  const { entry, value } = await loadWantedField(deps, subject);
  const saysApproved = (text?: string | null): boolean => text?.startsWith(STATE_FIELD_VALUES.approved) === true;
  return saysApproved(entry.stateField?.value) && !saysApproved(value) ? STATE_FIELD : undefined;
}

async function describeWrongLabels(
  { clock, subjectIndex }: WrongMarkDeps,
  { approval }: PropertySource,
  onSubject: readonly Approval[],
): Promise<string | undefined> {
  const { labels = [] } = await subjectIndex.load(approval.subject);
  const isRemovedOrReleased = (label: string) =>
    labels.some(({ name, state }) => name === label && (state === 'removed' || state === 'released'));
  const wrong = labelsOfSeries(approval, onSubject).filter(
    (name) => !isRemovedOrReleased(name) && wantedState(name, onSubject, clock.now()) === 'removed',
  );
  return describeLabels(wrong);
}

export function describeLabels(names: readonly string[]): string | undefined {
  if (names.length === 0) return undefined;
  return `the ${names.length === 1 ? 'label' : 'labels'} ${list(names.map((name) => `“${name}”`))}`;
}

/** Undefined if the product doesn't return the properties. */
export async function readProperties(
  { jira, confluence }: WrongMarkDeps,
  { kind, id }: SubjectKey,
  failed?: Notification,
): Promise<Properties | undefined> {
  try {
    if (kind === 'work-item') {
      const [item] = await jira.fetchWorkItems([id], ['summary'], [PROPERTY]);
      return item && (item.properties ?? {});
    }
    const [byline, search] = await Promise.all(
      [PROPERTY, SEARCH_PROPERTY].map((key) => confluence.fetchPageProperty(id, key)),
    );
    // Confluence answers the same for a hidden page as for a missing property, but the refusal tells them apart.
    const isHidden = byline === undefined && failed !== undefined && isSubjectUnseen(detailsOf(failed).reason);
    return isHidden ? undefined : { [PROPERTY]: byline, [SEARCH_PROPERTY]: search };
  } catch (error) {
    if ([PermanentError, TransientError, UnknownOutcomeError].some((type) => error instanceof type)) return undefined;
    throw error;
  }
}

/** Whether a property wrongly shows the subject as approved, either overall or for one definition. */
export const overstatesApproval = (shown: Properties, wanted: Properties): boolean =>
  Object.keys(wanted).some((key) => claimsIn(shown[key]).some((claim) => !claimsIn(wanted[key]).includes(claim)));

/** The `wanted` value of a property, but with no claim that the `shown` one lacks. Undefined if no claim is wrong. */
export function withoutWrongClaims(shown: unknown, wanted: unknown): unknown {
  if (claimsIn(shown).every((claim) => claimsIn(wanted).includes(claim))) return undefined;
  const [before, after] = [asRecord(shown), asRecord(wanted)];
  const addsClaim = stateClaimsOf(after.state).some((claim) => !stateClaimsOf(before.state).includes(claim));
  const base = addsClaim ? before : after;
  if (!Array.isArray(after.approved)) return base;
  return { ...base, approved: after.approved.filter((name) => claimsIn(shown).includes(`by ${name}`)) };
}

/** What the property says is approved, in a form that can be compared: `['accepted', 'approved', 'by Launch check']`. */
function claimsIn(property: unknown): readonly string[] {
  const { state, approved } = asRecord(property);
  const definitions = Array.isArray(approved) ? approved.map((name) => `by ${name}`) : [];
  return [...stateClaimsOf(state), ...definitions];
}

/** A definition's approval says all that an accepted direct request does, and more. */
function stateClaimsOf(state: unknown): readonly string[] {
  if (state === 'approved') return ['accepted', 'approved'];
  return state === 'accepted' ? ['accepted'] : [];
}
