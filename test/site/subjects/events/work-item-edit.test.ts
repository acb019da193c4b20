import { describe, expect, it } from 'vitest';
import { mayStart } from '../../../../src/approvals/core/content/concern';
import type { Condition } from '../../../../src/site/subjects/core/condition';
import { mayChange } from '../../../../src/site/subjects/core/edit';
import { toWorkItemEdit } from '../../../../src/site/subjects/events/work-item-edit';

const issue = { key: 'SHOP-1', fields: { issuetype: { id: '1', name: 'Fehler' }, status: { id: '3', name: 'Offen' } } };
const updated = (changelog: unknown) => toWorkItemEdit({ eventType: 'avi:jira:updated:issue', issue, changelog });
const editOf = (...items: readonly object[]) => updated({ items });
const SUMMARY = { field: 'summary', fieldId: 'summary' };

describe('the changelog filter', () => {
  it.each([
    [{ field: 'Component', fieldId: 'components' }, 'components'],
    [{ field: 'Component' }, 'components'],
    [{ field: 'Fix Version', fieldId: 'fixVersions' }, 'fixVersions'],
    [{ field: 'Fix Version' }, 'fixVersions'],
    [{ field: 'Version' }, 'versions'],
    [{ field: 'issuetype', fieldId: null }, 'issuetype'],
    [{ field: 'IssueParentAssociation' }, 'parent'],
    [{ field: 'Epic Link', fieldId: 'customfield_10014' }, 'parent'],
    [{ field: 'Attachment', fieldId: 'attachment' }, 'attachment'],
    [{ field: 'Link' }, 'issuelinks'],
    [{ field: 'status' }, 'statusCategory'],
    [{ field: 'description', fieldId: 'customfield_10103' }, 'customfield_10103'],
  ])('reads %j as a change to %s, but not to unrelated fields', (entry, field) => {
    expect(mayChange(editOf(entry), [field])).toBe(true);
    expect(mayChange(editOf(entry), ['description', 'customfield_1'])).toBe(false);
  });

  it.each([
    ['is missing', undefined],
    ['is empty', { items: [] }],
    ['is cut', { items: [SUMMARY], total: 2 }],
    ['has an unreadable entry', { items: [SUMMARY, null] }],
    ['has an unknown entry', { items: [SUMMARY, { field: 'Hologram' }] }],
    ['has a custom field without an ID', { items: [{ field: 'Link', fieldtype: 'custom' }] }],
    ['reports a move', { items: [{ field: 'Key' }] }],
    ['reports a security level', { items: [{ field: 'security', fieldId: 'security' }] }],
  ])('passes an edit whose changelog %s', (_what, changelog) => {
    expect(mayChange(updated(changelog), ['description'])).toBe(true);
  });

  it.each(['subtasks', 'votes', 'updated', 'constructor'])('passes every edit if Jira does not log %s', (field) => {
    expect(mayChange(editOf(SUMMARY), [field])).toBe(true);
  });
});

describe('an edit', () => {
  const label = (name: string): Condition => ({ op: 'is', fact: 'label', values: [name] });
  const bug = (...ids: string[]): Condition => ({ op: 'is', fact: 'type', values: ['Bug'], ids });
  const all = (...of: Condition[]): Condition => ({ op: 'all', of });
  const labels = (fromString: string, text?: string) =>
    editOf({ field: 'labels', fromString, ...(text !== undefined && { toString: text }) });

  it.each([
    ['adds the label', label('Legal'), labels('a', 'a legal'), true],
    ['adds another label beside it', label('legal'), labels('legal', 'a legal'), false],
    ['removes the label', label('legal'), labels('legal', ''), false],
    ['removes a label that must be absent', { op: 'not', of: label('draft') } as const, labels('draft', ''), true],
    ['omits the new labels', label('legal'), labels('a'), true],
    ['names the right type in another language', all(bug('1'), label('a')), labels('', 'a'), true],
    ['has another type', all(bug('2'), label('a')), labels('', 'a'), false],
    ['meets a condition that was saved without IDs', all(bug(), label('a')), labels('', 'a'), true],
    ['changes none of the fields', bug('1'), labels('', 'a'), false],
  ])('is correctly classified as able or unable to start an approval if it %s', (_what, condition, edit, expected) => {
    expect(mayStart({ startWhen: condition, stepFields: [] }, 'work-item', edit)).toBe(expected);
  });
});
