import * as z from 'zod/mini';
import { readableEntries } from '../../../base/outside-lists';
import { parseJson } from '../../../base/shared/http-answer';
import { readOrThrow } from '../../../base/shared/parse';
import { type AdfDocument, type AdfInline, document, link, paragraph } from '../adf';
import { getConfluence, type ProductCalls } from '../calls';

const comments = z.object({
  results: readableEntries(
    z.object({
      id: z.string(),
      version: z.object({ number: z.number() }),
      body: z.object({ atlas_doc_format: z.optional(z.object({ value: z.string() })) }),
    }),
  ),
});

const commentBody = z.object({ content: z.array(z.unknown()) });
const inlineNodes = z.object({
  content: readableEntries(z.object({ type: z.string(), attrs: z.optional(z.object({ id: z.optional(z.string()) })) })),
});

export type PageComment = {
  readonly id: string;
  readonly version: number;
  readonly blocks: readonly unknown[];
  readonly mentioned: readonly string[];
};

const COMMENT_PAGE_SIZE = 50;

/**
 * Baton finds its own comments again by a marker, an ID that the caller chooses. The marker is part of the comment, as
 * the fragment of a visible link to the page. Storing it in a comment property would take a second call, and a crash
 * between the two calls would leave a comment that Baton cannot find again.
 */
export function confluenceComments(calls: ProductCalls) {
  /** Searches only the newest comments. */
  async function findPageComment(pageId: string, marker: string): Promise<PageComment | undefined> {
    const body = await calls.asApp(
      getConfluence(['pages', pageId, 'footer-comments'], {
        'body-format': 'atlas_doc_format',
        sort: '-created-date',
        limit: COMMENT_PAGE_SIZE,
      }),
    );
    const { results } = readOrThrow(comments, body, 'confluence comments');
    const found = results.find((comment) => comment.body.atlas_doc_format?.value.includes(linkEndingOf(marker)));
    if (found?.body.atlas_doc_format === undefined) return undefined;
    const { content: blocks } = readOrThrow(
      commentBody,
      parseJson(found.body.atlas_doc_format.value),
      'confluence comment',
    );
    return { id: found.id, version: found.version.number, blocks, mentioned: blocks.flatMap(mentionedInBlock) };
  }

  return {
    async addPageComment(
      page: { readonly id: string; readonly url: string },
      body: AdfDocument,
      marker: string,
    ): Promise<void> {
      const marked = document(...body.content, paragraph(markerLink('Recorded by Baton', page, marker)));
      await calls.asApp({
        method: 'POST',
        path: ['wiki', 'api', 'v2', 'footer-comments'],
        body: { pageId: page.id, body: { representation: 'atlas_doc_format', value: JSON.stringify(marked) } },
      });
    },

    findPageComment,
    hasPageComment: async (pageId: string, marker: string): Promise<boolean> =>
      (await findPageComment(pageId, marker)) !== undefined,

    async editPageComment({ id, version }: PageComment, blocks: readonly unknown[]): Promise<void> {
      const value = JSON.stringify({ ...document(), content: blocks });
      await calls.asApp({
        method: 'PUT',
        path: ['wiki', 'api', 'v2', 'footer-comments', id],
        body: { version: { number: version + 1 }, body: { representation: 'atlas_doc_format', value } },
      });
    },
  };
}

export const markerLink = (label: string, page: { readonly url: string }, marker: string): AdfInline =>
  link(label, `${page.url}${toFragment(marker)}`);

export const mentionedInBlock = (block: unknown): readonly string[] =>
  (inlineNodes.safeParse(block).data?.content ?? []).flatMap(({ type, attrs }) =>
    type === 'mention' ? (attrs?.id ?? []) : [],
  );

export const hasMarkerLink = (block: unknown, marker: string): boolean =>
  JSON.stringify(block).includes(linkEndingOf(marker));

/** The quote ends the link's URL in the JSON, so that the marker `a1` doesn't match `a12`. */
const linkEndingOf = (marker: string): string => `${toFragment(marker)}"`;

/** Keeps only characters that no editor re-encodes. */
const toFragment = (marker: string) => `#baton-${marker.replace(/[^\w.-]/g, '.')}`;
