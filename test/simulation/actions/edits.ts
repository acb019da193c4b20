import { ADMINS, PAGE_OWNER } from '../cast';
import { catchUp, finishOperations } from '../catch-up';
import { makeClick, send } from '../clicking';
import { type Day, latestPolls } from '../day-log';
import { actOnPanel, awaitedIn, decideOnPanel, type Known } from '../deciding';
import { EDITED } from '../edit-plans';
import { editText, readersOf } from '../happening';
import { editorsBehind } from '../invariants/edits';
import { observedOn } from '../invariants/observed';
import type { Plan } from '../plan';
import { messagesIn, REQUEST_AGAIN } from '../slack-message';
import type { Action } from './action';

/** The life of an approved page: people edit it, and it goes back to its approvers. */

const MINUTE = 60_000;

const approvalsOfPage = (day: Day): readonly Known[] =>
  latestPolls(day).filter(
    ({ plan, poll }) => plan.name === EDITED && !poll.isDeleted && !day.world.gone.has(plan.place.id),
  );

/** Creates an action on the page's newest approval. */
function onNewest(
  weight: number,
  fits: (newest: Known) => boolean,
  run: (day: Day, newest: Known) => Promise<void>,
): Action {
  const candidates = (day: Day) => approvalsOfPage(day).slice(-1).filter(fits);
  return {
    weight,
    isPossible: (day) => candidates(day).length > 0,
    async run(day) {
      for (const newest of candidates(day)) await run(day, newest);
      await catchUp(day);
    },
  };
}

const isAwaiting = ({ poll }: Known): boolean => awaitedIn(poll).length > 0;
const isApproved = ({ poll }: Known): boolean => poll.state === 'approved' && !poll.outdated;
const needsRequest = (known: Known): boolean => known.poll.state !== 'pending' && !isApproved(known);

const decide = (kind: 'approve' | 'reject') => (day: Day, newest: Known) =>
  decideOnPanel(day, newest, { ...day.stage.random.pick(awaitedIn(newest.poll)), kind });

export const approvePage = onNewest(20, isAwaiting, async (day, newest) => {
  if (newest.plan.steps[0]?.quorum.type !== 'all') return decide('approve')(day, newest);
  for (const seat of awaitedIn(newest.poll)) await decideOnPanel(day, newest, { ...seat, kind: 'approve' });
});

export const rejectEdit = onNewest(14, (known) => isAwaiting(known) && !!known.poll.follows, decide('reject'));

/** Up to three people edit. Baton skips a version if the next one comes before its event. */
export const editApprovedPage = onNewest(40, isApproved, async (day, { plan }) => {
  const { random } = day.stage;
  for (let left = random.int(1, 3); left > 0; left -= 1) {
    day.stage.sandbox.clock.advance(1);
    await editText(day, plan.place);
    if (left > 1 && random.chance(0.5)) await catchUp(day);
  }
});

/** An approver who can open the page, or else any of its readers. */
function likelyApprover(day: Day, { place, steps }: Plan): string {
  const readers = readersOf(day, place);
  const approvers = readers.filter((who) =>
    steps.some(({ asks }) => asks.type === 'user' && asks.people.includes(who)),
  );
  return day.stage.random.pick(approvers.length > 0 ? approvers : readers);
}

/** An approver has a hand in a version that a colleague publishes. */
const editBehindColleague = (weight: number, as: 'coWriter' | 'uploader'): Action =>
  onNewest(weight, isApproved, (day, { plan }) => {
    day.stage.sandbox.clock.advance(1);
    const text = `Version ${day.stage.random.int(5, 9)} of ${plan.place.title}`;
    const approver = likelyApprover(day, plan);
    const [by] = day.stage.random.some(
      readersOf(day, plan.place).filter((who) => who !== approver),
      1,
    );
    return editText(day, plan.place, { text, by, [as]: approver });
  });

export const editInSharedDraft = editBehindColleague(25, 'coWriter');
export const replaceEmbeddedFile = editBehindColleague(15, 'uploader');

/** Baton may ask an editor, but a promise then judges whether it was right to. */
export const approveOwnEdit = onNewest(12, isAwaiting, async (day, newest) => {
  const editors = observedOn(day).flatMap((each) => (each.id === newest.poll.approval ? editorsBehind(each) : []));
  const seat = awaitedIn(newest.poll).find(({ handle }) => editors.includes(handle));
  if (seat) await decideOnPanel(day, newest, { ...seat, kind: 'approve' });
});

/** An admin restarts in the requester's name, sometimes right after editing the page. */
export const restartAsAdmin = onNewest(
  10,
  (known) => !isApproved(known),
  async (day, newest) => {
    const { place } = newest.plan;
    const by = day.stage.random.pick(ADMINS);
    if (day.stage.random.chance(0.5) && readersOf(day, place).includes(by)) await editText(day, place, { by });
    await actOnPanel(day, newest, by, { type: 'restart' });
  },
);

export const editPageAgain = onNewest(
  8,
  (known) => !isApproved(known),
  (day, { plan }) => editText(day, plan.place),
);

export const restoreApprovedText = onNewest(
  8,
  (known) => !isApproved(known),
  async (day, { plan: { place } }) => {
    const { closedAt = 0 } = approvalsOfPage(day).findLast(({ poll }) => poll.state === 'approved')?.poll ?? {};
    await editText(day, place, { text: day.world.text.get(place.id)?.at(closedAt)?.text });
  },
);

export const waitForRenewal = onNewest(
  25,
  (known) => needsRequest(known) && known.plan.terms.renewsAfterEdit === true,
  async (day) => {
    await finishOperations(day);
    await day.stage.jump(31 * MINUTE);
  },
);

/** The last editor or the owner asks, or a colleague tries to. */
export const requestAgainOnPanel = onNewest(10, needsRequest, (day, newest) => {
  const { stage, world } = day;
  const { place } = newest.plan;
  const editor = world.editor.get(place.id)?.at(stage.now()) ?? PAGE_OWNER;
  const by = stage.random.pick([editor, editor, PAGE_OWNER, stage.random.pick(readersOf(day, place))]);
  return actOnPanel(day, newest, by, { type: 'restart' });
});

const noticesWithButton = ({ stage }: Day) =>
  messagesIn(stage.sandbox).filter(({ plan, buttons }) => plan === EDITED && buttons.includes(REQUEST_AGAIN));

/** Sometimes two readers select their buttons at the same time. */
export const requestAgainInSlack: Action = {
  weight: 14,
  isPossible: (day) => noticesWithButton(day).length > 0,
  async run(day) {
    const { stage } = day;
    const notices = stage.random.some(noticesWithButton(day), stage.random.int(1, 2));
    const clicks = notices.map((seen) => makeClick(stage, seen, REQUEST_AGAIN));
    for (const click of clicks) day.clicks.push(await send(stage, click));
    await catchUp(day);
  },
};
