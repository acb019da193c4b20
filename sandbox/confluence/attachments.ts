import { NotEmulatedError } from '../twin';
import { showVersion } from './api-format';
import { listOf } from './lists';
import { type ConfluenceHandlers, type ConfluenceSite, currentPageOf } from './site';

/** https://developer.atlassian.com/cloud/confluence/rest/v2/api-group-attachment/ */
export function attachmentHandlers(site: ConfluenceSite) {
  return {
    'GET /wiki/api/v2/pages/{id}/attachments': (call) => {
      const isNewestFirst = call.query.get('sort') === '-modified-date';
      const known = ['limit', 'cursor', ...(isNewestFirst ? ['sort'] : [])];
      const filter = [...call.query.keys()].find((name) => !known.includes(name));
      if (filter !== undefined) throw new NotEmulatedError(`confluence attachments by ${filter}`);
      const { id: pageId, attachments = [] } = currentPageOf(site, call, call.param('id'));
      const all = attachments.map(({ id, name, version }) => {
        return { id, status: 'current', title: name, pageId, version: showVersion(version) };
      });
      const body = listOf(isNewestFirst ? all.toReversed() : all, call, {
        path: `/wiki/api/v2/pages/${pageId}/attachments`,
        base: `${site.siteUrl}/wiki`,
      });
      return { status: 200, body, points: 1 + body.results.length };
    },
  } satisfies Partial<ConfluenceHandlers>;
}
