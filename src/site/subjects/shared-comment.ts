import type { AccountId } from '../../base/shared/brand';
import { PermanentError } from '../../base/shared/errors';
import { type AdfDocument, document, mention, paragraph, text } from '../../clients/atlassian/adf';
import { markerLink, type PageComment } from '../../clients/atlassian/confluence/comments';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import type { Subject } from './core/model';

/**
 * IDs that Baton puts into a comment's links, to find the comment again. `marker` identifies one notification, so that
 * a retry doesn't post it twice. `record` identifies the comment that all notifications of one record share.
 */
type Markers = { readonly marker: string; readonly record: string };

type SharedComments = {
  mention(page: Subject, account: AccountId, words: string, markers: Markers): Promise<void>;
  /** Replaces the requests with their outcome. */
  conclude(page: Subject, outcome: AdfDocument, markers: Markers): Promise<void>;
};

/**
 * Posts one comment per record on a page. Editing a comment notifies only newly mentioned people, so a second
 * notification to the same person needs a separate comment.
 */
export function createSharedComments(confluence: Confluence): SharedComments {
  let lastWrite: Promise<unknown> = Promise.resolve();

  /** Runs writes one at a time. Notifications are sent in parallel, and each would otherwise create its own comment. */
  function serialized(write: () => Promise<void>): Promise<void> {
    const next = lastWrite.then(write, write);
    lastWrite = next;
    return next;
  }

  /** Returns false if the comment was changed or deleted in the meantime. */
  async function tryToEdit(comment: PageComment, blocks: readonly unknown[]): Promise<boolean> {
    try {
      await confluence.editPageComment(comment, blocks);
      return true;
    } catch (error) {
      if (error instanceof PermanentError) return false;
      throw error;
    }
  }

  return {
    mention: (page, account, words, { marker, record }) =>
      serialized(async () => {
        const line = [mention(account), ...text(` ${words} `)];
        const marked = paragraph(...line, markerLink('Open page', page, marker));
        const shared = await confluence.findPageComment(page.id, record);
        if (shared === undefined) return confluence.addPageComment(page, document(marked), record);
        const isNewlyMentioned = !shared.mentioned.includes(account);
        if (isNewlyMentioned && (await tryToEdit(shared, [marked, ...shared.blocks]))) return;
        await confluence.addPageComment(page, document(paragraph(...line)), marker);
      }),

    conclude: (page, outcome, { marker, record }) =>
      serialized(async () => {
        const shared = await confluence.findPageComment(page.id, record);
        if (shared === undefined) return confluence.addPageComment(page, outcome, marker);
        // Keep the mentions, because Confluence may not have emailed those people yet.
        const notified = shared.mentioned.flatMap((account) => [...text(' '), mention(account)]);
        const footer = paragraph(
          markerLink('Recorded by Baton', page, marker),
          ...text(' '),
          markerLink('for', page, record),
          ...notified,
        );
        if (!(await tryToEdit(shared, [...outcome.content, footer])))
          await confluence.addPageComment(page, outcome, marker);
      }),
  };
}
