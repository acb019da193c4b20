import { asRecord } from '../../../base/shared/parse';
import type { AdfBlock } from '../../../clients/atlassian/adf';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { SubjectKey } from '../core/model';

type Deps = {
  jira: Pick<Jira, 'findComment' | 'editComment'>;
  confluence: Pick<Confluence, 'findPageComment' | 'editPageComment'>;
};

/** A comment has such a paragraph if its first one begins with `prefix`. Without `block`, it is removed. */
export type CommentOpening = { readonly prefix: string; readonly block: AdfBlock | undefined };

/**
 * Adds, replaces, or removes the first paragraph of one of Baton's comments, and leaves the rest as it was posted.
 * Returns false if the comment isn't among the subject's newest.
 */
export async function setCommentOpening(
  { jira, confluence }: Deps,
  { kind, id }: SubjectKey,
  marker: string,
  opening: CommentOpening,
): Promise<boolean> {
  if (kind === 'page') {
    const comment = await confluence.findPageComment(id, marker);
    const blocks = comment && withOpening(comment.blocks, opening);
    if (comment && blocks) await confluence.editPageComment(comment, blocks);
    return comment !== undefined;
  }
  const comment = await jira.findComment(id, marker);
  const blocks = comment && withOpening(comment.blocks, opening);
  if (comment && blocks) await jira.editComment(id, comment.id, blocks);
  return comment !== undefined;
}

/** Undefined if nothing changes. Only the words are compared, because the products reformat what they store. */
function withOpening(blocks: readonly unknown[], { prefix, block }: CommentOpening): readonly unknown[] | undefined {
  const shown = wordsIn(blocks[0]).startsWith(prefix) ? blocks[0] : undefined;
  if (wordsIn(shown) === wordsIn(block)) return undefined;
  const rest = blocks.slice(shown === undefined ? 0 : 1);
  return block === undefined ? rest : [block, ...rest];
}

function wordsIn(node: unknown): string {
  const { text, content } = asRecord(node);
  if (typeof text === 'string') return text;
  return Array.isArray(content) ? content.map(wordsIn).join('') : '';
}
