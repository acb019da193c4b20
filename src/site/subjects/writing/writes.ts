import type { AccountId } from '../../../base/shared/brand';
import { PermanentError } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import {
  type AdfDocument,
  document,
  lines,
  mention as mentionOf,
  paragraph,
  text as textOf,
} from '../../../clients/atlassian/adf';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Effect, Subject, SubjectKey } from '../core/model';
import type { ActionOutcome } from '../core/writes/transition-names';
import { type Diagnosis, type DiagnosisOptions, isApplied, type Write } from '../core/writes/write';
import type { SubjectAdapter } from '../reading/subject-adapter';
import { type CommentOpening, setCommentOpening } from './comment-opening';
import { type DiagnosisDeps, openDiagnosis } from './diagnose';
import { explainRefusal } from './refusal';
import { createSharedComments } from './shared-comment';
import { type MoveOptions, moveWorkItem, setWorkItemField } from './work-item-actions';

/** Set `mayExist` if an earlier attempt may have posted the comment. Baton then looks for the marker before posting. */
export type CommentOptions = {
  /** An ID that is stored with the comment. */
  readonly marker: string;
  readonly mayExist: boolean;
  /** On a page, the mentions and the outcome of one record share a comment. */
  readonly record?: string;
};

type Deps = DiagnosisDeps & { jira: Jira; confluence: Confluence; adapters: Record<Subject['kind'], SubjectAdapter> };

const COMMENT: Write = { type: 'comment' };

/** Changes work items and pages. Each refusal is a `PermanentError` whose code is its obstacle, if one can be found. */
export function createSubjectWrites(deps: Deps) {
  const { jira, confluence, adapters } = deps;
  const sharedComments = createSharedComments(confluence);

  /** Returns undefined if the write was refused, but isn't needed any more. */
  async function send<T>(
    subject: SubjectKey,
    write: Write,
    call: () => Promise<T>,
    outcome?: ActionOutcome,
  ): Promise<T | undefined> {
    try {
      return await call();
    } catch (error) {
      await explainRefusal(openDiagnosis(deps, subject), write, error, outcome);
      return undefined;
    }
  }

  const comment = (subject: Subject, text: AdfDocument, options: CommentOptions, isPublic = false): Promise<void> =>
    send(subject, COMMENT, async () => {
      const { marker, mayExist, record } = options;
      const adapter = adapters[subject.kind];
      if (mayExist && (await adapter.hasComment(subject, marker))) return;
      if (subject.kind === 'page' && record !== undefined)
        return sharedComments.conclude(subject, text, { marker, record });
      await adapter.addComment(subject, text, marker, isPublic);
    });

  /** Notifies a person by mentioning them in a comment. Used when they can't be reached by email. */
  async function mention(subject: Subject, accountId: AccountId, text: string, options: CommentOptions): Promise<void> {
    const { marker, mayExist, record } = options;
    if (subject.kind !== 'page' || record === undefined) {
      return comment(subject, document(paragraph(mentionOf(accountId), ...textOf(` ${text}`))), options);
    }
    if (mayExist && (await adapters.page.hasComment(subject, marker))) return;
    await send(subject, COMMENT, () => sharedComments.mention(subject, accountId, text, { marker, record }));
  }

  const mentionOnce: typeof sharedComments.mentionOnce = async (page, ...rest) =>
    (await send(page, COMMENT, () => sharedComments.mentionOnce(page, ...rest))) === true;

  const putProperty = (subject: SubjectKey, key: string, value: unknown): Promise<unknown> =>
    send(subject, { type: 'property' }, () => adapters[subject.kind].putProperty(subject, key, value));

  const setLabel = (subject: Subject, label: string, isPresent: boolean): Promise<void> =>
    send(subject, { type: isPresent ? 'add-label' : 'remove-label', label }, () =>
      adapters[subject.kind][isPresent ? 'addLabel' : 'removeLabel'](subject, label),
    );

  /** Runs an action. Returns the name of the transition, if it took one. */
  async function apply(
    subject: Subject,
    effect: Effect,
    options: CommentOptions & MoveOptions,
  ): Promise<string | undefined> {
    switch (effect.type) {
      case 'transition':
        return send(
          workItemOrThrow(subject),
          effect,
          () => moveWorkItem(jira, subject.id, effect, options),
          options.outcome,
        );
      case 'set-field':
        await send(workItemOrThrow(subject), effect, () => setWorkItemField(jira, subject.id, effect));
        return undefined;
      case 'add-label':
        await setLabel(subject, effect.label, true);
        return undefined;
      case 'comment':
        await comment(subject, document(...lines(effect.text)), options, effect.public);
        return undefined;
    }
  }

  return {
    comment,
    mention,
    mentionOnce,
    rewordMention: sharedComments.reword,
    setCommentOpening: async (subject: SubjectKey, marker: string, opening: CommentOpening): Promise<boolean> =>
      (await send(subject, COMMENT, () => setCommentOpening(deps, subject, marker, opening))) === true,
    putProperty,
    setLabel,
    apply,

    /** Reads whether the subject shows an action's change. False if Baton can't open it. */
    async isApplied(subject: Subject, effect: Effect): Promise<boolean> {
      const state = effect.type === 'comment' ? undefined : await adapters[subject.kind].read(subject);
      return state !== undefined && isApplied(effect, state);
    },

    /** Says for each write what stands in its way, without making it. The subject is read once. */
    diagnose(
      subject: SubjectKey,
      cases: readonly (DiagnosisOptions & { readonly write: Write })[],
    ): Promise<readonly Diagnosis[]> {
      const diagnose = openDiagnosis(deps, subject);
      return inParallel(cases, ({ write, ...options }) => diagnose(write, options));
    },
  };
}

export type SubjectWrites = ReturnType<typeof createSubjectWrites>;

function workItemOrThrow(subject: Subject): Subject {
  if (subject.kind !== 'work-item') throw new PermanentError('not-for-pages');
  return subject;
}
