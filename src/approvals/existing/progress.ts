import type { ExistingProgress, UnstartedPages } from './contract';
import { type ExistingRun, isUnderWay, type PageSkipCause, type StopCause, totalOf } from './stored-run';

/** How far a run on a space's existing pages has come, and why it left pages out. */

const MAX_LISTED = 50;

const STOP_CAUSES: Record<StopCause, { readonly cause: string; readonly remedy: string }> = {
  'definition-archived': { cause: 'The definition was archived.', remedy: 'Restore it, or choose another.' },
  'out-of-scope': { cause: 'The definition is no longer available in this space.', remedy: 'Choose another.' },
  'needs-requester': {
    cause: 'The definition now needs a requester to choose its approvers.',
    remedy: 'Choose another.',
  },
  'space-archived': { cause: 'The space was archived.', remedy: 'Restore it first.' },
  'space-hidden': { cause: 'Baton could no longer open the space.', remedy: 'Let Baton view it first.' },
  'not-licensed': { cause: 'Baton’s license had ended.', remedy: 'Ask a site admin to renew it first.' },
  'admin-deactivated': {
    cause: 'The admin who started the approvals was deactivated.',
    remedy: 'Another admin of the space can start the rest.',
  },
};

const SKIP_REASONS: Record<PageSkipCause, string> = {
  unavailable: 'Deleted, moved, or restricted',
  archived: 'Archived',
  condition: 'The start condition isn’t met',
  'has-approval': 'Already open, approved, or rejected',
  'no-step': 'None of the steps applies',
  refused: 'Baton couldn’t start it. Request it on the page to see why',
  failed: 'Baton couldn’t read the page',
};

const NOT_REACHED = 'Still waiting at the stop';

export const causeText = ({ stopCause }: ExistingRun): string | undefined => stopCause && STOP_CAUSES[stopCause].cause;

export const causeWithRemedy = ({ stopCause }: ExistingRun): string | undefined =>
  stopCause && `${STOP_CAUSES[stopCause].cause} ${STOP_CAUSES[stopCause].remedy}`;

export function skippedByReason({ skippedPages = [] }: ExistingRun): readonly UnstartedPages[] {
  const idsFor = (wanted: string): readonly string[] =>
    skippedPages.filter(({ reason }) => reason === wanted).map(({ id }) => id);
  return Object.entries(SKIP_REASONS).flatMap(([reason, text]) => toGroups(text, idsFor(reason)));
}

const toGroups = (reason: string, ids: readonly string[]): readonly UnstartedPages[] =>
  ids.length === 0 ? [] : [{ reason, count: ids.length, ids: ids.slice(0, MAX_LISTED) }];

export function runProgressOf(run: ExistingRun): ExistingProgress {
  const { definitionId, left, started, skipped, nextAt, isStopped } = run;
  const groups = [...skippedByReason(run), ...toGroups(NOT_REACHED, isStopped ? left : [])];
  const unstarted = groups.length === 0 ? undefined : groups;
  const counts = { definitionId, total: totalOf(run), started, skipped, unstarted };
  if (isUnderWay(run)) return { ...counts, state: 'running', nextAt };
  return { ...counts, state: isStopped ? 'stopped' : 'done', cause: causeWithRemedy(run) };
}
