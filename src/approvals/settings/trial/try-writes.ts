import { unlessRefusedOrTransient } from '../../../base/shared/errors';
import type { Effect, SubjectState } from '../../../site/subjects/core/model';
import { sentences, warningText } from '../../../site/subjects/core/writes/obstacle-words';
import { dependsOnStatus } from '../../../site/subjects/core/writes/obstacles';
import type { Diagnosis, Write } from '../../../site/subjects/core/writes/write';
import type { Subjects } from '../../../site/subjects/subjects';
import type { Terms } from '../../core/definition';
import type { WritesView } from '../../views/editor-contract';

/** The part of the editor's test that asks, as Baton, whether an approval's writes would be allowed. It makes none. */

type Line = WritesView['lines'][number];

/** `after` are the actions that come before this write. */
type Trial = Pick<Line, 'outcome' | 'what'> & {
  readonly write: Write;
  readonly after?: readonly Effect[];
  readonly isBeforeMove?: boolean;
};

/** Every approval makes these writes, so they are listed only if they would fail. */
const OWN_WRITES: readonly Trial[] = [
  { write: { type: 'property' }, what: 'Searches wouldn’t find the approval' },
  { write: { type: 'comment' }, what: 'The outcome wouldn’t get its comment' },
];

export async function tryWrites(
  { subjects }: { subjects: Pick<Subjects, 'diagnose'> },
  { onApproved, onRejected }: Terms,
  state: SubjectState,
): Promise<WritesView> {
  const trials = [
    ...OWN_WRITES,
    ...trialsOf('approved', onApproved, state),
    ...trialsOf('rejected', onRejected, state),
  ];
  // The rest of the test is useful without this part.
  const found = await unlessRefusedOrTransient(subjects.diagnose(state.subject, trials));
  const [product, noun] = state.subject.kind === 'page' ? ['Confluence', 'page'] : ['Jira', 'work item'];
  if (found === undefined)
    return { summary: `${product} didn’t tell Baton what it may change. Run the test again.`, lines: [] };

  // These two stop every write, so they are said once.
  const { obstacle, status } = found[0] ?? {};
  if (obstacle === 'subject-gone' || obstacle === 'subject-archived') {
    const line = { what: `Baton can’t change this ${noun}`, text: warningText(obstacle, undefined), isWarning: true };
    return { summary: 'Baton tried none of the actions.', lines: [line] };
  }
  const lines = trials.map((trial, index) => toLine(trial, found[index] ?? {}));
  return { summary: summaryOf(status, lines), lines: lines.filter(({ outcome, isWarning }) => outcome || isWarning) };
}

const trialsOf = (outcome: Line['outcome'], actions: readonly Effect[], state: SubjectState): readonly Trial[] =>
  actions.map((write, index) => ({
    outcome,
    write,
    what: actionWords(write, state),
    after: actions.slice(0, index),
    isBeforeMove: actions.slice(index + 1).some(({ type }) => type === 'transition'),
  }));

function summaryOf(status: string | undefined, lines: readonly Line[]): string {
  const tried = status && `Tried in the status ${status}. Another status can have other rules.`;
  return sentences(lines.some(({ isWarning }) => isWarning) ? undefined : 'Baton found nothing in its way.', tried);
}

function toLine({ outcome, what, write, isBeforeMove }: Trial, diagnosis: Diagnosis): Line {
  const { obstacle, details, transition } = diagnosis;
  if (obstacle !== undefined) {
    const otherWay = isBeforeMove && dependsOnStatus(obstacle) ? 'Or put this action after the move.' : undefined;
    return { outcome, what, text: sentences(warningText(obstacle, details), otherWay), isWarning: true };
  }
  const text =
    transition === undefined ? caveatOf(write, diagnosis) : `Baton would take the transition “${transition}”.`;
  return { outcome, what, text, isWarning: false };
}

/** Says what couldn't be checked. */
function caveatOf(write: Write, { isApplied, isStatusUnknown }: Diagnosis): string {
  if (isStatusUnknown) return 'This follows the move, so Baton couldn’t check what the new status allows.';
  return write.type === 'transition' && isApplied ? 'The work item has this status, so no transition was tried.' : '';
}

function actionWords(action: Effect, { content }: SubjectState): string {
  switch (action.type) {
    case 'transition':
      return `move to ${action.to}`;
    case 'set-field':
      return `set ${content.names?.[action.field] ?? action.field}`;
    case 'add-label':
      return `add the label “${action.label}”`;
    case 'comment':
      return 'add a comment';
  }
}
