import type { AccountId } from '../../../base/shared/brand';
import { SKIP_CACHE } from '../../../base/shared/durations';
import { PermanentError } from '../../../base/shared/errors';
import type { Services } from '../../../features/module';
import { nameOfSubject } from '../../../messaging/blocks/elements';
import type { Notification } from '../../../messaging/core/model';
import type { Snapshot } from '../../../messaging/core/notifier';
import type { RecordHistory } from '../../../messaging/delivery/describe';
import { causeText } from '../../../messaging/delivery/failures/failure-text';
import type { DeliveryContext } from '../../../messaging/delivery/sending/surfaces';
import type { RecordNotifier } from '../../../messaging/delivery/services';
import { notificationKey } from '../../../messaging/delivery/store';
import type { Subject, SubjectKey, SubjectWithHistory } from '../../../site/subjects/core/model';
import { isSubjectUnseen } from '../../../site/subjects/core/writes/obstacles';
import { createSubjectIndex, type RefusedWrite, type SubjectEntry } from '../../store/subject-index';
import { LABELS_WRITE, wrongMarkKey } from '../keys';
import { type Note, noteSnapshot } from '../plain-notes';
import { hasWrongMarkEnded } from '../planning/notice-ends';
import { findReasonToWithholdFailure, planMarkNotices } from '../subject/mark-notices';
import { listRefusal, noteRecovery } from '../subject/refused-writes';
import { correctCopiedField, type StateFieldDeps } from '../subject/state-field';
import { copyIn, correctionOf } from './ids';
import { type Copy, describeInheritedMarks, type InheritedMarkDeps, removeInheritedMarks } from './inherited-marks';

/**
 * A refused correction of a copy is one row in delivery, like the failed write of an approval. So it is tried again,
 * listed in Health, and reported in the same way.
 */

export type CopyNotifierDeps = Services & InheritedMarkDeps & StateFieldDeps;

/** It covers all of the copy's marks. As a write of labels, it is tried early if the status or the labels change. */
const CORRECTION = LABELS_WRITE;

export async function handToDelivery(deps: CopyNotifierDeps, copy: SubjectKey): Promise<void> {
  const { clock, correlation, delivery } = deps;
  const snapshot = await loadSnapshot(deps, copy);
  await delivery.notify(
    { ...snapshot, cause: { at: clock.now(), correlation } },
    { created: [CORRECTION], updated: [] },
  );
}

/** Empty until delivery has met the refusal too. */
export const listedCorrection = (copy: SubjectKey, { refusedWrites = [] }: SubjectEntry): readonly RefusedWrite[] =>
  refusedWrites.filter(({ row }) => row === notificationKey(correctionOf(copy), CORRECTION));

export function createCopyNotifier(deps: CopyNotifierDeps): RecordNotifier {
  const subjectIndex = createSubjectIndex(deps);

  async function correctAgain({ row }: DeliveryContext): Promise<void> {
    const copy = copyIn(row.record);
    const { copy: noted } = await subjectIndex.load(copy);
    // A deleted copy has nothing left to correct.
    if (noted?.state === 'refused') {
      await removeAllMarks({ copy, originals: noted.originals }).catch(async (error: unknown) => {
        if (error instanceof PermanentError) await listRefusal(deps, copy, row);
        throw error;
      });
      await subjectIndex.noteCopy(copy, { state: 'corrected', originals: [] });
    }
    await noteRecovery(deps, copy, row);
  }

  /** The field needs no permission to edit the work item, so it is corrected even if the rest is refused. */
  async function removeAllMarks(source: Copy): Promise<void> {
    try {
      await removeInheritedMarks(deps, source);
    } finally {
      if (source.copy.kind === 'work-item') await correctCopiedField(deps, source.copy);
    }
  }

  return {
    snapshot: (record) => loadSnapshot(deps, copyIn(record)),
    // There is no stored record, and so no outbox to relay.
    prepareRelay: async () => async () => {},
    surfaces: { property: correctAgain, effect: correctAgain },
  };
}

async function loadSnapshot(deps: CopyNotifierDeps, copy: SubjectKey): Promise<Snapshot> {
  const [{ copy: noted }, history] = await Promise.all([
    createSubjectIndex(deps).load(copy),
    deps.subjects.readWithHistory(copy),
  ]);
  const subject = history?.state.subject;
  const composeNote = (row: Notification): Note =>
    noteOf(row, copy, { subject: row.hidden ? undefined : subject, isCreator: row.recipient === creatorOf(history) });
  const notes = noteSnapshot({ record: correctionOf(copy), subject }, composeNote);

  const snapshot: Snapshot = {
    ...notes,
    // A copy that is restored from the trash can be refused again, which has to count as a newer state.
    sequence: noted?.refusedAt ?? 1,
    // The title may be newer than the reader's last access check.
    isAccessInDoubt: () => true,
    endCheckOf: ({ kind }) => (kind === 'notice' ? hasWrongMarkEnded : undefined),
    findReasonToWithhold: (row) => findReasonToWithholdFailure(deps, row),
    mentionStateOf: (row) => subject && mentionOf(row, copy),
    describeWrongMark: async ({ kind, reported }) => {
      if (kind === 'notice') return undefined;
      return history
        ? describeInheritedMarks(deps, { copy, originals: noted?.originals ?? [] }, history)
        : reported?.mark;
    },
    async planFailureNotices(row, mark) {
      const readers = mark === undefined ? [] : await chooseReaders(deps, history);
      const planned = readers.map((reader) => wrongMarkKey(row, reader));
      return planMarkNotices(deps, { subject: copy, snapshot }, { row, mark }, planned);
    },
    texts: {
      ...notes.texts,
      mention({ row }) {
        // Confluence doesn't notify a person who can't open the page.
        if (row.hidden) throw new PermanentError('needs-mail-api');
        return mentionOf(row, copy);
      },
    },
  };
  return snapshot;
}

const creatorOf = (history: SubjectWithHistory | undefined): AccountId | undefined =>
  history?.past.find(({ id }) => id === 'created')?.by;

/** The person who made the copy. If that is an app, or they can't open it, Baton's contacts on the site. */
async function chooseReaders(
  { profiles, access, workspaceMaintenance }: CopyNotifierDeps,
  history: SubjectWithHistory | undefined,
): Promise<readonly AccountId[]> {
  const creator = creatorOf(history);
  if (history !== undefined && creator !== undefined) {
    const isActive = (await profiles.fetchActiveStatus([creator], SKIP_CACHE)).get(creator);
    if (isActive && (await access.fetchAccess(history.state.subject, creator)) === 'yes') return [creator];
  }
  return (await workspaceMaintenance.contacts()).accounts;
}

const NOUNS = { page: 'page', 'work-item': 'work item' };

/** `subject` is undefined if the reader can't open the copy, or Baton can't. */
function noteOf(
  row: Notification,
  copy: SubjectKey,
  { subject, isCreator }: { subject: Subject | undefined; isCreator: boolean },
): Note {
  const name = subject ? nameOfSubject(subject) : `a copied ${NOUNS[copy.kind]}`;
  const because = isCreator ? 'you made this copy' : 'you’re one of its contacts on your site';
  const titled = (title: string, ...lines: readonly string[]): Note => ({
    title,
    lines: [title, ...lines],
    subject,
    because,
  });
  if (row.isResolved) return titled(`No action needed: ${name}`, 'This notice no longer applies.');
  return titled(
    `${isUnseen(row) ? 'May still be' : 'Still'} marked as approved: ${name}`,
    ...problemLinesOf(row, copy),
    ...(row.hidden ? ['Health names the copy to admins who can open it.'] : []),
  );
}

const mentionOf = (row: Notification, copy: SubjectKey): string =>
  row.isResolved ? 'This copy no longer shows its original’s approval.' : problemLinesOf(row, copy).join(' ');

function problemLinesOf(row: Notification, { kind }: SubjectKey): readonly string[] {
  const { failure } = row;
  const problem = isUnseen(row) ? 'can’t check whether it still has' : 'couldn’t take back';
  return [
    `This ${NOUNS[kind]} is a copy, so its original’s approval doesn’t count for it. But Baton ${problem} ${failure?.mark ?? 'what says so'}. Tell anyone who relies on that. Baton keeps trying.`,
    ...(failure === undefined ? [] : [`Why: ${causeText(failure)}`]),
  ];
}

const isUnseen = ({ failure }: Notification): boolean => failure !== undefined && isSubjectUnseen(failure.reason);

export const copyHistory: RecordHistory = {
  describe: async (rows) =>
    new Map(
      rows.map(({ key, record, kind }) => [
        key,
        { label: kind === 'notice' ? 'Copy still marked as approved' : 'Correction of a copy', on: copyIn(record) },
      ]),
    ),
  productOf: ({ record }) => (copyIn(record).kind === 'page' ? 'confluence' : 'jira'),
};
