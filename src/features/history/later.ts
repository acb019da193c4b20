import type { ViewerNames } from '../../site/subjects/access/viewer-names';
import { subjectRef } from '../../site/subjects/core/model';
import type { MessagesPage } from './contract';
import type { LaterRequests } from './engine';

/** Each title costs REST points, and a person's page has the whole list. */
const MAX_FOR_PERSON = 2;

/**
 * Lists who will be asked in steps that haven't opened yet. Leaves out the subjects that the viewer can't open. With
 * `isOneSubject`, the search has already checked that.
 */
export async function buildLaterView(
  found: readonly LaterRequests[],
  names: Pick<ViewerNames, 'fetchVisible'>,
  isOneSubject: boolean,
): Promise<MessagesPage['later']> {
  const all = found.flatMap(({ requests }) => requests);
  if (isOneSubject) return { requests: all.map(({ on, ...request }) => request), isCut: false };
  const first = all.slice(0, MAX_FOR_PERSON);
  const visible = await names.fetchVisible(first.map(({ on }) => on));
  return {
    requests: first.flatMap(({ on, ...request }) => {
      const name = visible.get(subjectRef(on));
      return name === undefined ? [] : [{ ...request, subject: name.key || name.title }];
    }),
    isCut: all.length > first.length || found.some(({ isCut }) => isCut),
  };
}
