import type { Attachment } from '../../../../src/clients/atlassian/confluence/pages';
import { fingerprintOf } from '../../../../src/site/subjects/content/fingerprint';
import { pageContent } from '../../../../src/site/subjects/content/page-content';
import { workItemContent } from '../../../../src/site/subjects/content/work-item-content';
import type { SubjectContent } from '../../../../src/site/subjects/core/model';

export const rawPage = (body: string, attachments: readonly Attachment[] = []) => ({
  ...{ id: '1', title: 'Terms', spaceKey: 'POL', spaceId: '7', url: '', createdAt: 0, labels: [], isArchived: false },
  version: { number: 1, createdAt: '', author: undefined, minor: false },
  body,
  attachments,
});

export const pageWith = (body: string, attachments: readonly Attachment[] = []): SubjectContent =>
  pageContent(rawPage(body, attachments));

export const fieldWith = (value: unknown, name = 'Amount'): SubjectContent =>
  workItemContent({ fields: { field: value }, names: { field: name } });

export const policyOf = (ignoreWhitespace = true) => ({ parts: ['body', 'field'], ignoreWhitespace });

export const digestOf = (content: SubjectContent, ignoreWhitespace = true): string =>
  fingerprintOf(content, policyOf(ignoreWhitespace)).digest;

export const node = (type: string, ...content: unknown[]) => ({ type, content });
export const doc = (...content: unknown[]) => ({ ...node('doc', ...content), version: 1 });
export const text = (words: string, ...marks: unknown[]) => ({ type: 'text', text: words, marks });
