/** What Baton reads about the editors of a work item. */
import { currentFingerprint } from '../../../src/approvals/core/approval';
import { editsIn } from '../../../src/approvals/core/content/own-writes';
import { editorsInChangelog } from '../../../src/approvals/core/editors/work-item-editors';
import type { PageAuthors, SubjectReading } from '../../../src/approvals/core/fresh';
import type { Approval } from '../../../src/approvals/core/model';
import { toAccountId } from '../../../src/base/shared/brand';
import type { WorkItemHistory } from '../../../src/clients/atlassian/jira/work-items';
import type { Facts, Site } from './site';

export const readWorkItem = (facts: Facts, site: Site, approval: Approval): SubjectReading => ({
  ...site.read({ ...facts, isMinor: false }),
  authors: readUnseenEditors(facts, site, approval),
});

/** Who has changed the work item since the approval last read it. */
export function readUnseenEditors(facts: Facts, site: Site, approval?: Approval): PageAuthors | undefined {
  if (approval === undefined) return undefined;
  const { content } = site.read(facts);
  const parts = editsIn({ ...approval, basis: currentFingerprint(approval) }, content).map(({ part }) => part);
  if (parts.length === 0) return undefined;
  const { ids, ...found } = editorsInChangelog(historyOf(facts), { approval, parts, files: [] });
  return { ...found, people: ids.map((id) => ({ id })) };
}

const historyOf = ({ changelog }: Facts): WorkItemHistory => ({
  isComplete: true,
  changes: changelog.toReversed().map(({ at, by, kind }) => {
    const field = kind === 'title' ? 'summary' : 'description';
    const logged = { field, fieldId: field, fieldtype: 'jira' };
    const items = [{ field, logged, from: '', to: '', fromText: 'before', toText: 'after' }];
    return { id: String(at), at, by: toAccountId(by), isByApp: by === 'app' || undefined, items };
  }),
});
