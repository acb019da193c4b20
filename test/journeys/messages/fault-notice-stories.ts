import { onTestFinished } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import type { ApprovalAction } from '../../../src/app/contract';
import type { Topic } from '../../../src/approvals/notify/topics';
import { DAY_MS } from '../../../src/base/shared/durations';
import { CHECK_ACCESS } from '../../../src/messaging/blocks/actions';
import { forgetMember } from '../../support/fill-store';
import { raiseInPortal } from '../../support/portal';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  type Place,
  RETURN_POLICY,
  SHOP_1,
  type Story,
  step,
  TEAM,
} from '../../support/story';
import { type Endings, followNotice } from './notice-story';

/** The notices about a message or a write that has failed. */

/** `place` is the subject of the notice. */
type Site = Story & { readonly place: Place };
type Deed = (site: Site) => unknown;

const [ADA, BEN, CLEO, DEV] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId, PEOPLE.dev.accountId];
const ITEM_WRITE = 'jira:POST /rest/api/3/issue/{id}';
const FINISH = '21';
const LABEL = 'ok';

function endingsOf(who: PersonName, heading: string, open: () => Promise<Site>, deeds: Record<string, Deed>): Endings {
  const storyOf = (deed: Deed) => async () => {
    const site = await open();
    onTestFinished(() => site.sandbox.close());
    await site.settle(2);
    async function fulfill(): Promise<void> {
      await deed(site);
      await site.settle(2);
    }
    return { notice: followNotice(() => site.messages(who), heading), fulfill };
  };
  return Object.fromEntries(Object.entries(deeds).map(([how, deed]) => [how, storyOf(deed)]));
}

type Request = { steps?: readonly object[]; terms?: object; place?: Place };

/** Ada's request follows the first deed, and comes before the others. */
const requested =
  ({ steps = [step(['ben'])], terms, place = SHOP_1 }: Request, before?: Deed, ...after: readonly Deed[]) =>
  async (): Promise<Site> => {
    const site = { ...(await openStory()), place };
    await site.define('Go', steps, { terms: { undoMinutes: 0, changes: { onChange: 'mark' }, ...terms } });
    await before?.(site);
    await request(site);
    for (const deed of after) await deed(site);
    return site;
  };

const request: Deed = ({ start, place }) => start('Go', { place });
const act =
  (action: ApprovalAction): Deed =>
  async (site) =>
    accepted(await site.act('ada', action, site.place));
const decide =
  (who: PersonName, decision: 'approve' | 'reject' | 'request-changes' = 'approve'): Deed =>
  async (site) =>
    accepted(await site.decide(who, decision, { place: site.place, comment: 'Well.', isPublic: true }));
const inOrder =
  (...deeds: readonly Deed[]): Deed =>
  async (site) => {
    for (const deed of deeds) await deed(site);
  };
const refuse =
  (write: string, status: number, times = 99): Deed =>
  ({ sandbox }) =>
    sandbox.faults.add([{ at: `${ITEM_WRITE}/${write}`, kind: 'server-error', status, times }]);
const reassign = (from: string): Deed => act({ type: 'reassign', step: 0, from, to: CLEO, reason: 'Busy' });
const replace =
  (person: string, to: string): Deed =>
  async ({ admin, approval, place }) => {
    const places = [{ kind: 'approval', id: (await approval('ada', place)).id }];
    accepted(await admin('replacement/start', { person, to, reason: 'Moved', places, requestId: 'replace-1' }));
  };

const vote: Deed = async (site) => accepted(await site.decide('ben', 'vote', { options: [0] }));
const undo: Deed = async (site) => accepted(await site.withdraw('ben', site.place));
const cancel = act({ type: 'cancel' });
const rename: Deed = (site) => site.editItem('SHOP-1', ADA, { summary: 'Something else' });
const aDay: Deed = ({ sandbox, settle }) => {
  sandbox.clock.advance(DAY_MS);
  return settle(5);
};
const resend: Deed = async ({ sandbox, history, admin }) => {
  sandbox.faults.clear();
  const keys = (await history('dead')).map(({ key }) => key);
  accepted(await admin('notifications/replay', { keys, requestId: 'replay-1' }));
};

const restrictItem =
  (...users: readonly string[]): Deed =>
  ({ sandbox }) =>
    sandbox.jira.restrict('SHOP-1', { users: [APP_ACCOUNT.accountId, ADA, ...users] }, ADA);
const lockPage: Deed = ({ sandbox, place }) =>
  sandbox.confluence.restrict(place.id, undefined, ADA, { users: [ADA, CLEO] });
const unlockPage: Deed = ({ sandbox, place }) => sandbox.confluence.restrict(place.id, undefined, ADA);
const trashPage: Deed = ({ sandbox, place }) => sandbox.confluence.trash(place.id, ADA);
const editPage: Deed = ({ editPage, place }) => editPage(place.id, ADA, { text: 'Anything goes.' });

const moderatedBy = (moderator: string): Request => ({
  steps: [step(['ben'], { vote: { options: [{ name: 'Monday' }, { name: 'Friday' }], moderator } })],
  terms: { undoMinutes: 10 },
});
const VOTE_ENDS = {
  'an edit outdates the approval': (site: Site) => rename(site),
  'an admin closes the vote': act({ type: 'close-vote', step: 0 }),
  'a vote is undone': undo,
  'the approval is cancelled': cancel,
};

const MOVE = [{ type: 'transition', to: 'Done' }];
const failedMove = (decision: 'approve' | 'reject', terms: object = {}) =>
  requested(
    { terms: { onApproved: MOVE, onRejected: MOVE, ...terms } },
    refuse('transitions', 400, 1),
    decide('ben', decision),
  );
const LABELED: Request = { place: RETURN_POLICY, terms: { onApproved: [{ type: 'add-label', label: LABEL }] } };

async function inPortal(
  deed: Deed,
): Promise<Site & Pick<Awaited<ReturnType<typeof raiseInPortal>>, 'reply' | 'entry'>> {
  const { story, place, reply, entry } = await raiseInPortal();
  const site = { ...story, place, reply, entry };
  await deed(site);
  return site;
}

async function refusedReply(): Promise<Site> {
  const site = await inPortal(inOrder(decide('ben', 'request-changes'), refuse('comment', 403)));
  accepted(await site.reply({ id: (await site.entry())?.asks?.id, text: 'The small one' }));
  return site;
}

/** Only a click that an earlier version stored gets this notice in place of an answer. */
const refuseOldClick: Deed = async (site) => {
  const { channel, ts } = site.message('ben');
  site.sandbox.faults.add([{ at: 'jira:*', kind: 'server-error', status: 503, times: 99 }]);
  await site.sandbox.slack.click({ team: TEAM, channel, ts, user: PEOPLE.ben.slack, actionId: 'approve' });
  await forgetMember(site, 'approval', 'answerTo');
  site.sandbox.faults.clear();
  await rename(site);
};

export const FAULT_ENDINGS: Partial<Record<Topic, Endings>> = {
  'not-delivered': endingsOf(
    'ada',
    'Request not delivered',
    requested({ steps: [step(['dev'])] }, refuse('notify', 400)),
    {
      'the request is resent': resend,
      'an edit outdates the approval': rename,
      'the approver decides': decide('dev'),
      'the seat is reassigned': reassign(DEV),
      'the requester is replaced': replace(ADA, CLEO),
      'the approval is cancelled': cancel,
    },
  ),
  'moderator-not-reached': endingsOf(
    'ada',
    'Request not delivered',
    requested(moderatedBy(DEV), refuse('notify', 400), vote),
    {
      ...VOTE_ENDS,
      'the message is resent': resend,
      'the moderator is replaced': replace(DEV, CLEO),
    },
  ),
  'approver-no-access': endingsOf('ada', 'Access needed', requested({}, restrictItem(CLEO)), {
    'the approver gets access, and checks it': inOrder(restrictItem(BEN), (site) => site.press('ben', CHECK_ACCESS)),
    'the approver gets access, and a reminder': inOrder(restrictItem(BEN), aDay, act({ type: 'remind', step: 0 })),
    'the seat is reassigned': reassign(BEN),
    'an edit outdates the approval': rename,
    'the approval is cancelled': cancel,
  }),
  'moderator-no-access': endingsOf('ada', 'Access needed', requested(moderatedBy(CLEO), restrictItem(BEN, DEV), vote), {
    ...VOTE_ENDS,
    'the moderator gets access, and a reminder': inOrder(
      restrictItem(BEN, CLEO),
      aDay,
      act({ type: 'remind', step: 0 }),
    ),
    'the moderator is replaced': replace(CLEO, DEV),
  }),
  'action-failed': {
    ...endingsOf('ada', 'Action failed', failedMove('approve'), {
      'Try again succeeds': (site) => site.press('ada', 'retry-action'),
      'someone makes the transition by hand': (site) => site.move('SHOP-1', BEN, FINISH),
      'an edit outdates the approval': rename,
      'a newer request is approved': inOrder(request, decide('ben')),
      'the approval is deleted': act({ type: 'delete' }),
      'the work item is deleted': ({ sandbox }) => sandbox.jira.delete('SHOP-1', ADA),
    }),
    ...endingsOf('ada', 'Action failed', failedMove('approve', { validity: { days: 1 } }), {
      'the approval lapses': aDay,
    }),
    ...endingsOf('ada', 'Action failed', failedMove('reject'), {
      'a request is approved after the rejection': inOrder(request, decide('ben')),
    }),
  },
  'customer-not-told': endingsOf(
    'ada',
    'Customer not told',
    () => inPortal(inOrder(refuse('comment', 403), decide('ben', 'request-changes'))),
    {
      'the comment is resent': resend,
      'the request for changes is undone': undo,
      'the approval is cancelled': cancel,
    },
  ),
  'reply-not-added': endingsOf('ada', 'Customer’s reply not added', refusedReply, { 'the comment is resent': resend }),
  'cannot-edit': endingsOf('ada', 'Add Baton as an editor', requested({ place: RETURN_POLICY }, lockPage), {
    'Baton may edit the page': inOrder(unlockPage, aDay),
    'the requester is replaced': replace(ADA, CLEO),
    'the page is deleted': inOrder(trashPage, aDay),
  }),
  'wrong-mark': endingsOf(
    'ada',
    'Still marked as approved',
    requested(LABELED, undefined, decide('ben'), lockPage, editPage),
    {
      'Baton may edit the page': inOrder(unlockPage, aDay),
      'a newer request is approved': inOrder(request, decide('ben')),
      'the page is deleted': inOrder(trashPage, aDay),
    },
  ),
  'decision-removed': endingsOf(
    'ben',
    'Decision not counted',
    requested({ terms: { changes: { onChange: 'ask-again' } } }, undefined, refuseOldClick),
    {
      'its reader decides again': decide('ben'),
      'the seat is reassigned': reassign(BEN),
      'the approval is cancelled': cancel,
    },
  ),
};

/** Cleo copies an approved page that Baton may not edit. The copy has only the label. */
async function lockedCopy(): Promise<Site> {
  const site = await requested(LABELED, undefined, decide('ben'), lockPage)();
  const id = site.sandbox.confluence.copy(RETURN_POLICY.id, CLEO, { without: ['properties'] });
  return { ...site, place: { kind: 'page', id } };
}

export const COPY_ENDINGS = endingsOf('cleo', 'Still marked as approved', lockedCopy, {
  'Baton may edit the copy': inOrder(unlockPage, aDay),
  'a person removes the label': ({ unlabelPage, place }) => unlabelPage(place.id, CLEO, LABEL),
  'the copy is deleted': trashPage,
});
