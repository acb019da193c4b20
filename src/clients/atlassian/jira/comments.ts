import * as z from 'zod/mini';
import { readableEntries } from '../../../base/outside-lists';
import type { AccountId } from '../../../base/shared/brand';
import { asRecord, readOrThrow } from '../../../base/shared/parse';
import { type AdfDocument, document } from '../adf';
import { getJira, type ProductCalls } from '../calls';

const comments = z.object({
  comments: readableEntries(
    z.object({
      id: z.string(),
      body: z.optional(z.unknown()),
      properties: z._default(readableEntries(z.object({ key: z.string(), value: z.unknown() })), []),
    }),
  ),
});

/**
 * The comment property that holds a marker, an ID that the caller chooses. Jira has no idempotency key, so a retry
 * looks for the marker to learn whether the comment was added.
 */
const MARKER_PROPERTY_KEY = 'baton.notification';
/** Jira Service Management emails comments to the customer unless they have this property. Other projects ignore it. */
const INTERNAL = { key: 'sd.public.comment', value: { internal: true } };
const PAGE_SIZE = 50;

type WorkItemComment = { readonly id: string; readonly blocks: readonly unknown[] };

export function jiraComments(calls: ProductCalls) {
  /** Searches only the newest comments. */
  async function findComment(issueId: string, marker: string): Promise<WorkItemComment | undefined> {
    const body = await calls.asApp(
      getJira(['issue', issueId, 'comment'], { orderBy: '-created', maxResults: PAGE_SIZE, expand: 'properties' }),
    );
    const found = readOrThrow(comments, body, 'jira comments').comments.find(({ properties }) =>
      properties.some(({ key, value }) => key === MARKER_PROPERTY_KEY && asRecord(value).key === marker),
    );
    const { content } = asRecord(found?.body);
    return found && { id: found.id, blocks: Array.isArray(content) ? content : [] };
  }

  return {
    async addComment(issueId: string, body: AdfDocument, marker: string, isPublic = false): Promise<void> {
      const markerProperty = { key: MARKER_PROPERTY_KEY, value: { key: marker } };
      await calls.asApp({
        method: 'POST',
        path: ['rest', 'api', '3', 'issue', issueId, 'comment'],
        body: { body, properties: isPublic ? [markerProperty] : [markerProperty, INTERNAL] },
      });
    },

    findComment,
    hasComment: async (issueId: string, marker: string): Promise<boolean> =>
      (await findComment(issueId, marker)) !== undefined,

    /** Only for internal comments. */
    async editComment(issueId: string, id: string, blocks: readonly unknown[]): Promise<void> {
      await calls.asApp({
        method: 'PUT',
        path: ['rest', 'api', '3', 'issue', issueId, 'comment', id],
        body: { body: document<unknown>(...blocks), properties: [INTERNAL] },
      });
    },

    /** Asks Jira to email a person who can see the work item. Jira queues the email and never reports delivery. */
    async notify(issueId: string, to: AccountId, mail: { subject: string; text: string; html: string }): Promise<void> {
      await calls.sendOnce({
        method: 'POST',
        path: ['rest', 'api', '3', 'issue', issueId, 'notify'],
        body: {
          subject: mail.subject,
          textBody: mail.text,
          htmlBody: mail.html,
          to: {
            reporter: false,
            assignee: false,
            watchers: false,
            voters: false,
            users: [{ accountId: to }],
            groups: [],
          },
        },
      });
    },
  };
}
