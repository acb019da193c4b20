import * as z from 'zod/mini';
import { describeError } from '../base/shared/errors';
import { parseOrThrow } from '../base/shared/parse';
import { readerIn } from './context';
import { admitView } from './crowd';
import { openInvocation } from './invocation';

const id = z.pipe(z.union([z.string(), z.number()]), z.transform(String));
const request = z.object({ extension: z.object({ issue: z.object({ id }) }) });
const bylineRequest = z.object({ extension: z.object({ content: z.object({ id }) }) });

/**
 * Returns the status that Jira shows next to the collapsed approvals of a work item, or nothing if it has no approvals.
 * https://developer.atlassian.com/platform/forge/manifest-reference/modules/jira-issue-context/
 */
export async function approvalStatus(payload: unknown, runtime?: unknown) {
  const { app, log } = openInvocation();
  try {
    const { issue } = parseOrThrow(request, payload, 'work item').extension;
    const subject = { kind: 'work-item', id: issue.id } as const;
    if (!admitView('status', subject)) return {};
    const value = await app.loadLozenge(subject, readerIn(runtime));
    return value === undefined ? {} : { status: { type: 'lozenge', value } };
  } catch (error) {
    log.error('status-failed', describeError(error));
    return {};
  }
}

/**
 * The same for a page. Without a title, Confluence shows the one in the manifest.
 * https://developer.atlassian.com/platform/forge/manifest-reference/modules/confluence-content-byline-item/
 */
export async function bylineTitle(payload: unknown, runtime?: unknown): Promise<{ title?: string; tooltip?: string }> {
  const { app, log } = openInvocation();
  try {
    const { content } = parseOrThrow(bylineRequest, payload, 'page').extension;
    if (!admitView('status', { kind: 'page', id: content.id })) return {};
    return await app.loadByline(content.id, readerIn(runtime));
  } catch (error) {
    log.error('status-failed', describeError(error));
    return {};
  }
}
