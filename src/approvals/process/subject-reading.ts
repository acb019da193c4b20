import type { Instant } from '../../base/shared/brand';
import type { ErasingStore } from '../../features/privacy/erase';
import type { SubjectState } from '../../site/subjects/core/model';
import type { MarkMissing } from '../../site/subjects/fields/missing-fields';
import { applyFacts } from '../core/apply-facts';
import { currentContent } from '../core/approval';
import { lacksConditions } from '../core/commands/conditions/adopt-conditions';
import { isFileListStale } from '../core/content/attachments';
import { isComparisonStale } from '../core/content/baselines';
import { needsVersionCheck } from '../core/content/deleted-versions';
import { missedByErasure } from '../core/content/quoted-people';
import { stepsAwaitingValues } from '../core/content/unchecked';
import type { SubjectReading } from '../core/fresh';
import type { Approval } from '../core/model';
import type { ApprovalPersonCommand } from '../core/person-command';
import { startRun } from '../core/run';
import type { StoredApproval } from '../store/store';
import type { Baselines } from './baselines';
import { type ComparisonDeps, readAsApproval } from './content/compare-subject';
import { findGoneFacts } from './content/deleted-values';
import { loadTables, type TableDeps } from './content/tables';
import { addEditFacts, type EditorDeps } from './editors/page-editors';
import { addressKeysIn } from './typed-address';
import { checkVersions, type VersionCheckDeps } from './version-check';

/**
 * A "reading" is the subject as one approval sees it: its fingerprint, who edited it, and what has changed. This file
 * builds it for `read-fresh.ts`, from the subject that was just read.
 */

export type SubjectReadingDeps = EditorDeps &
  ComparisonDeps &
  TableDeps &
  VersionCheckDeps & {
    store: ErasingStore;
    baselines: Pick<Baselines, 'rebuildAfterEdit' | 'refresh'>;
    markMissing: MarkMissing;
  };

export async function buildSubjectReading(
  deps: SubjectReadingDeps,
  approval: Approval,
  read: SubjectState,
): Promise<SubjectReading> {
  const { definitions } = deps;
  const [marked, goneFacts] = await Promise.all([
    markMissingFields(deps, approval, read),
    findGoneFacts(deps, approval, read),
  ]);
  const seen = await readAsApproval(deps, approval, marked);
  const { state } = seen;
  await catchUpOnErasure(deps, approval, state);
  const checkedVersion = await checkPageVersions(deps, approval, state);
  const compared = {
    ...seen,
    checkedVersion,
    goneFacts,
    tables: await loadTables(deps, approval, state.facts),
    addressKeys: approval.sharing && addressKeysIn(approval, state),
  };
  const reading = await addEditFacts(deps, approval, compared);
  if (!lacksConditions(approval)) return reading;
  // Only in format 1 and earlier: left-out steps lack their conditions, and take them from the definition.
  return { ...reading, definedSteps: (await definitions.load(approval.definition.id))?.steps ?? [] };
}

/** Until the outcome is final, a left-out step comes back if it tests a field that the work item can't have. */
async function markMissingFields(
  deps: SubjectReadingDeps,
  approval: Approval,
  state: SubjectState,
): Promise<SubjectState> {
  const mayGainStep = approval.status === 'pending' || !approval.settled;
  const hasLeftOutStep = approval.steps.some(({ status }) => status === 'left-out');
  const mayLackStep = hasLeftOutStep || stepsAwaitingValues(approval).length > 0;
  if (!mayGainStep || !mayLackStep) return state;
  return deps.markMissing(state, { ...approval.definition, steps: approval.steps }, { isRunning: true });
}

/** Erases quoted names that a person's erasure has missed. The record itself loses them when the reading is applied. */
async function catchUpOnErasure(
  { store }: SubjectReadingDeps,
  approval: Approval,
  { content }: SubjectState,
): Promise<void> {
  const names = missedByErasure(approval, content);
  if (names.length === 0) return;
  const { eraseMentions } = await import('../../features/privacy/erase');
  await eraseMentions(store, approval.id, names);
}

/** If a page version was deleted, this renumbers the record. The current run then loses its write, and starts over. */
async function checkPageVersions(
  deps: SubjectReadingDeps,
  approval: Approval,
  { subject, content }: SubjectState,
): Promise<SubjectReading['checkedVersion']> {
  if (!needsVersionCheck(approval, content)) return undefined;
  return (await checkVersions(deps, await deps.loadApprovals(subject), content)).checked;
}

/**
 * Adds new baselines if the approval is about to adopt an edit, and otherwise refreshes stale ones. A command that
 * reopens a step, such as the undo of a rejection, can adopt an edit that the approval has left alone so far.
 */
export async function updateBaselines(
  deps: SubjectReadingDeps,
  stored: StoredApproval,
  reading: SubjectReading,
  { at, commands }: { readonly at: Instant; readonly commands: readonly ApprovalPersonCommand[] },
): Promise<SubjectReading> {
  const { state: before } = stored;
  const { digest } = currentContent(before);
  if (reading.content.digest !== digest) {
    const { approval: after } = applyFacts(startRun(stored, at), reading);
    const reopens = commands.some(
      ({ type }) => type === 'resubmit' || (type === 'withdraw' && before.status === 'rejected'),
    );
    const adoptsEdit = currentContent(after).digest !== digest;
    if (adoptsEdit || reopens)
      return { ...reading, baselines: await deps.baselines.rebuildAfterEdit(before, after, reading) };
  }
  const isBehind = isFileListStale(before, reading.state.content) || isComparisonStale(before, reading.content);
  // Until an approval has baselines, its work item has no copy either.
  const needsRefresh = isBehind || before.baselines === undefined;
  return needsRefresh ? { ...reading, baselines: await deps.baselines.refresh(before, reading) } : reading;
}
