import { APP } from '../cast';
import { admit, canOpen, takesAdminToAdmit } from './access';
import { COMMENT, consentAmong, type Item, type Task } from './lists';
import { advisesRestart, repairSteps } from './repairs';
import { act, callOn, openPanel, type Site, type Visit } from './site';
import { count } from './tally';

/** Most approvals need several decisions, and should still reach their last step. */
const REJECTS = 0.1;

/** What people do about an item of their own list without an admin's rights. */
export async function workOn(site: Site, item: Item): Promise<void> {
  const { list, reader, place, task, text } = item;
  site.story.tell(`${reader.name} reads "${task}" in ${list}: ${text}`);
  const work = WORK[task];
  if (work === undefined || !canOpen(site, reader.accountId, place)) return;
  for (const visit of await item.open()) {
    if (await work(visit, item)) return count(site, `item in ${list}: ${task}`);
  }
}

/** Each returns whether the person did something. */
const WORK: Partial<Record<Task, (visit: Visit, item: Item) => Promise<boolean>>> = {
  decide,
  answer,
  unblock,
  async 'close the vote'(visit) {
    const vote = visit.approval.may.closeVote;
    if (vote === undefined || vote.inPlace) return false;
    return act(visit, { type: 'close-vote', step: vote.step, option: vote.tied[0]?.option, seen: vote.content });
  },
  async resubmit(visit) {
    const { resubmit } = visit.approval.may;
    return resubmit !== undefined && act(visit, { type: 'resubmit', ...resubmit, editMark: visit.approval.editMark });
  },
  'request again': requestAgain,
  vouch: requestAgain,
  cancel: async (visit, item) => visit.approval.requester === visit.by.accountId && cancelDeadEnd(visit, item),
  'admit Baton': async ({ site, by, place }) => !takesAdminToAdmit(site, APP, place) && admit(site, by, APP, place),
};

/** An approver who has asked a question could decide, but waits for the answer. */
async function decide(visit: Visit, { click }: Item): Promise<boolean> {
  const { site, by, place, approval } = visit;
  const { id: approvalId, may, questions = [], unreadable } = approval;
  const awaitsAnswer = questions.some((each) => each.by === by.accountId && !each.answer && !each.isDropped);
  if (may.decide === undefined || awaitsAnswer || unreadable !== undefined) return false;
  const { step, content: seen, kinds } = may.decide;
  if (kinds.includes('reject') && site.random.chance(REJECTS)) return reject(visit, step, seen);
  if (click !== undefined) await click();
  else await callOn(site, by, place, 'approvals/decide', { approvalId, step, seen, ...consentAmong(kinds) });
  return true;
}

async function reject({ site, by, place, approval }: Visit, step: number, seen?: string): Promise<boolean> {
  const input = { approvalId: approval.id, step, seen, decision: 'reject', comment: 'Too expensive' };
  const { ok } = await callOn(site, by, place, 'approvals/decide', input);
  if (!ok) return false;
  site.rejections.push({ approvalId: approval.id, step });
  site.story.tell(`${by.name} rejects ${approval.definitionName}`);
  count(site, 'rejection');
  return true;
}

async function answer(visit: Visit, { click }: Item): Promise<boolean> {
  const [question] = visit.approval.may.answer ?? [];
  if (question === undefined) return false;
  if (click === undefined) return act(visit, { type: 'answer', question, comment: COMMENT });
  await click();
  return true;
}

async function requestAgain(visit: Visit, { click }: Item): Promise<boolean> {
  const { may, awaitsRestart, editMark } = visit.approval;
  if (!awaitsRestart || !may.restart) return false;
  if (click === undefined) return act(visit, { type: 'restart', editMark });
  await click();
  return true;
}

/** Cancelling is a way out only for a request that can't go on, and whose restart is needless or refused. */
export async function cancelDeadEnd(visit: Visit, { text }: Pick<Item, 'text'>): Promise<boolean> {
  const { id, may, wait, awaitsRestart, steps, turns, editMark } = visit.approval;
  const outdated = wait?.isOutdated === true;
  const isStuck = steps.some(({ deadlock }) => deadlock !== undefined);
  if (!may.cancel || !(outdated || isStuck)) return false;
  // The list may have been read before a restart, and a row of App Home doesn't say which request it is about.
  if (text.includes('newer request has replaced it') && (await isNewest(visit))) return false;
  if (!text.includes('can’t start')) {
    const isNeedless = turns.some(({ task }) => task === 'cancel-needless') || (!outdated && !awaitsRestart);
    return isNeedless && act(visit, { type: 'cancel' });
  }
  if (await act(visit, { type: 'restart', editMark })) return true;
  visit.site.unrestartable.add(id);
  return act(visit, { type: 'cancel' });
}

async function isNewest({ site, by, place, approval }: Visit): Promise<boolean> {
  const shown = await openPanel(site, by, place);
  return shown.find((each) => each.approval.definitionName === approval.definitionName)?.approval.id === approval.id;
}

/** The requester of a direct request chooses its approvers, and any requester can restart. */
async function unblock(visit: Visit): Promise<boolean> {
  const { isDirect, requester, steps } = visit.approval;
  return (
    (isDirect === true || steps.some(advisesRestart)) &&
    requester === visit.by.accountId &&
    (await repairSteps(visit)).length > 0
  );
}
