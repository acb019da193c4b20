import { accountId } from '../../sandbox/world/world';
import type { Answer, InboxView, PanelView, WatchResponse } from '../../src/app/contract';
import { accepted, type Place, type Story } from './story';

type Views = { 'panel/watch': PanelView; 'inbox/watch': InboxView };

/** The module and context with which Forge calls the app from a place, or from "My work". */
function frameOf({ sandbox }: Story, place: Place | undefined) {
  if (place === undefined) return { module: 'my-approvals', context: { extension: {} } };
  if (place.kind === 'work-item')
    return { module: 'approval-panel', context: { extension: { issue: { id: place.id } } } };
  const space = sandbox.confluence.spaces().find(({ id }) => id === sandbox.confluence.page(place.id)?.spaceId);
  const extension = { content: { id: place.id, type: 'page' }, space: { id: space?.id, key: space?.key } };
  return { module: 'approval-byline', context: { extension } };
}

/** Makes the calls of an open page. Each `poll` returns the answer with its REST points and what it read. */
function watch<C extends keyof Views>(story: Story, functionKey: C, by: string, place?: Place, input?: object) {
  const { sandbox } = story;
  let latest: string | undefined;
  return async function poll(version = latest) {
    const call = { ...frameOf(story, place), functionKey, payload: { ...input, version }, accountId: accountId(by) };
    const answer = accepted((await sandbox.invoke(call)) as Answer<WatchResponse<Views[C]>>);
    latest = answer.version;
    const cost = sandbox.invocations().findLast((each) => each.function === 'user-resolver');
    const { readBytes: bytes = Number.NaN, reads = Number.NaN } = cost?.kvs ?? {};
    return { ...answer, points: cost?.restPoints ?? Number.NaN, bytes, reads };
  };
}

export const watchPanel = (story: Story, by: string, place: Place, input?: { isBrief?: boolean; listens?: boolean }) =>
  watch(story, 'panel/watch', by, place, input);
export const watchInbox = (story: Story, by: string, input?: { listens: boolean }) =>
  watch(story, 'inbox/watch', by, undefined, input);

export const approvalsIn = ({ view }: WatchResponse<PanelView>) =>
  view?.approvals && accepted(view.approvals).approvals;
export const assignmentIn = ({ view }: WatchResponse<PanelView>) => view?.assignment && accepted(view.assignment);
