import { useEffect, useRef } from 'react';
import type { Answer } from '../../../../src/app/contract';
import { splitSeen } from '../../../../src/base/shared/attachments/seen-files';
import { type ApproverTurn, isChangedSinceAsked } from './turns';

export type SeenContent = {
  /** Returns the version of the content that a decision on this turn applies to. */
  of: (turn: ApproverTurn) => string | undefined;
  /** Call this after telling the viewer about an edit, so that their next decision applies to the new content. */
  renew: (turn: ApproverTurn) => void;
};

export const isEdited = (answer: Answer<unknown> | undefined): boolean =>
  answer?.ok === false && answer.field === 'seen';

/**
 * Remembers each turn's content version from when it first appeared. A background reload must not count as the viewer
 * having read an edit, unless it adds the change heading, which the decision dialog also shows.
 */
export function useSeenContent(turns: readonly ApproverTurn[]): SeenContent {
  const first = useRef(new Map<string, { content?: string; isChanged?: boolean; isRefused?: true }>());
  useEffect(() => {
    first.current = new Map(
      turns.map((turn) => {
        const [kept, content] = [first.current.get(keyOf(turn)), contentOf(turn)];
        const isChanged = isChangedSinceAsked(turn.task);
        const isNew =
          kept?.content === undefined || kept.isChanged !== isChanged || (kept.isRefused && kept.content !== content);
        return [keyOf(turn), isNew ? { content, isChanged } : kept];
      }),
    );
  });
  return {
    of(turn) {
      const kept = first.current.get(keyOf(turn));
      const isKept = kept?.isChanged === isChangedSinceAsked(turn.task) && !kept.isRefused;
      // A new file is no edit, and is listed at once.
      const isSame = splitSeen(kept?.content).content === splitSeen(contentOf(turn)).content;
      return isKept && !isSame ? kept.content : contentOf(turn);
    },
    renew: (turn) => first.current.set(keyOf(turn), { ...first.current.get(keyOf(turn)), isRefused: true }),
  };
}

const keyOf = ({ approvalId, step }: ApproverTurn): string => `${approvalId} ${step}`;
const contentOf = ({ task }: ApproverTurn): string | undefined => (task.type === 'decide' ? task.content : undefined);

/** A list shows no changes, so asking again from there vouches for no approver's edit. */
export const NO_EDITS_SEEN = '';
