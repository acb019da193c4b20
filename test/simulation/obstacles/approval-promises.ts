import { type Approval, arrangeApproval, type Plan, unhinderedWritesOf } from './approval';
import { type Action, namesOnly, type Write } from './obstacles';
import { ADMIN, type Day, failedInHistory, type Matter, type Reading, readingsOf } from './site';

/** These promises compare the plan of an approval with Jira, Confluence, messages, the panel, and History. */

/** How a notice or the panel names a failed action. */
const FAILED: Record<Action, RegExp> = {
  label: /couldn’t add the label/,
  priority: /couldn’t set a field/,
  comment: /couldn’t add a comment/,
  move: /couldn’t change the status/,
};
const WRONG_MARK = /marked as approved/;
const CANNOT_EDIT = /labels or its state in searches/;
/** One notice serves all marks of a subject. */
const aboutMarksOf = (plan: Plan): RegExp =>
  isMark(plan, 'label') ? new RegExp(`${FAILED.label.source}|${CANNOT_EDIT.source}`) : CANNOT_EDIT;

const REFUSED: Partial<Record<Write, Parameters<Day['count']>[0]>> = {
  property: 'property that was refused',
  field: 'field that was refused',
  'outcome’s comment': 'outcome’s comment that was refused',
};

/** `day.promise` names the approval. */
type Case = { readonly day: Day; readonly approval: Approval };

export async function approvalMatter(wholeDay: Day, plan: Plan): Promise<Matter> {
  const name = `${plan.outcome} ${plan.kind} (${plan.actions.join(', ')}) with ${plan.obstacle.name} ${plan.comes}`;
  const day: Day = { ...wholeDay, promise: (isKept, otherwise) => wholeDay.promise(isKept, `${name}: ${otherwise}`) };
  const approval = await arrangeApproval(day, plan);
  const judged = { day, approval };
  /** The refused actions that no one has taken care of. */
  const leftUndone: Action[] = [];

  return {
    request: approval.request,
    async meetObstacle() {
      await approval.meetObstacle();
      checkOrder(judged);
    },
    async checkWhileBlocked() {
      if (plan.comes === 'before an edit') checkWrongMarksAreTold(judged);
      else for (const write of missingWritesOf(approval)) await checkIsTold(judged, write);
      await checkNothingIsUntrue(judged);
    },
    async removeObstacle() {
      approval.removeObstacle();
      for (const action of plainActionsOf(plan).filter((each) => !approval.made.includes(each)))
        if ((await applyRemedy(judged, action)) === 'left undone') leftUndone.push(action);
    },
    async checkDayAfter() {
      const { writes } = approval.look();
      for (const action of plainActionsOf(plan))
        if (leftUndone.includes(action)) day.promise(!writes.includes(action), `the refused ${action} came by itself`);
        else day.promise(writes.includes(action), `the ${action} is missing, although it was tried again`);
      for (const mark of untrueMarksOf(approval)) day.promise(false, `the ${mark} is untrue a day after the obstacle`);
      checkLastWord(judged);
      await checkNothingIsUntrue(judged);
    },
  };
}

/** Baton's comments say that an approval no longer counts exactly if that is so, and it adds at most one for that. */
function checkLastWord({ day, approval }: Case): void {
  const { writes, followUps, saysVoid } = approval.look();
  const isVoid = approval.outcome === 'approved' && approval.truth.state !== 'approved';
  if (writes.includes('outcome’s comment'))
    day.promise(saysVoid === isVoid, `the comments ${isVoid ? 'don’t say' : 'say'} that the approval no longer counts`);
  day.promise(followUps <= Number(isVoid), `${followUps} comments followed up on the approval`);
}

/** Someone takes care of a refused action once its obstacle has gone, or no one does. */
async function applyRemedy({ day, approval }: Case, action: Action) {
  // Baton can't take a person's comment for its own.
  const byHand = action === 'comment' ? [] : (['made by hand'] as const);
  const remedy = day.random.pick(['left undone', 'tried again', ...byHand] as const);
  if (remedy === 'tried again') await approval.tryAgain(action);
  if (remedy === 'made by hand') await approval.makeByHand(action);
  day.count(`refused action that was ${remedy}`);
  return remedy;
}

/** A rejection's label is an ordinary action. */
const isMark = ({ outcome }: Plan, write: Write): boolean =>
  write === 'property' || write === 'field' || (write === 'label' && outcome === 'approved');

const plainActionsOf = (plan: Plan): readonly Action[] => plan.actions.filter((action) => !isMark(plan, action));

function untrueMarksOf({ look, truth, outcome }: Approval): readonly Write[] {
  const { state, field, writes } = look();
  const isLabelUntrue = outcome === 'approved' && writes.includes('label') !== (truth.state === 'approved');
  return [
    ...(state === truth.state ? [] : (['property'] as const)),
    ...(field === truth.field ? [] : (['field'] as const)),
    ...(isLabelUntrue ? (['label'] as const) : []),
  ];
}

function missingWritesOf(approval: Approval): readonly Write[] {
  const others: readonly Write[] = ['outcome’s comment', ...plainActionsOf(approval)];
  return [...untrueMarksOf(approval), ...others.filter((write) => !approval.made.includes(write))];
}

/** What meets no obstacle in its turn happens. The actions come last, in the definition's order. */
function checkOrder({ day, approval }: Case): void {
  const unhindered = unhinderedWritesOf(approval);
  // The field is written with the property, and a refused property holds nothing up.
  const expected = unhindered.filter((write) => write !== 'field' || unhindered.includes('property'));
  day.promise(!unhindered.includes('field') || approval.made.includes('field'), 'Baton left out the field');
  const made = approval.made.filter((write) => expected.includes(write));
  const turnOf = (write: Write): number => (approval.actions as readonly Write[]).indexOf(write);
  const isInOrder = made.map(turnOf).join() === expected.map(turnOf).join();
  day.promise(isInOrder, `Baton wrote ${made.join(', ')}, and not ${expected.join(', ')}`);
  day.promise(expected.includes('move') || !approval.made.includes('move'), 'Baton guessed a transition');
  if (approval.made.some((write) => isMark(approval, write) && !unhindered.includes(write)))
    day.count('refused mark that came without help');
}

/** The requester hears of actions and of a page's marks. Admins find the rest in History, where their summary leads. */
async function checkIsTold({ day, approval }: Case, write: Write): Promise<void> {
  const { obstacle, actions, kind, outcome } = approval;
  if (isMark(approval, write)) day.promise(approval.stopsNow(write), `nothing keeps Baton from the missing ${write}`);

  const action = actions.find((each) => each === write);
  day.count(REFUSED[write] ?? 'action that was refused');
  const isMarkOfPage = kind === 'page' && outcome === 'approved' && isMark(approval, write);
  const words = isMarkOfPage ? aboutMarksOf(approval) : action && FAILED[action];
  if (words === undefined) {
    const surface = write === 'outcome’s comment' ? 'comment' : 'property';
    const rows = (await failedInHistory(day, approval.filter)).filter((row) => row.surface === surface);
    const isListed = rows.some(({ reason = '' }) => namesOnly(obstacle, reason));
    day.promise(isListed, `History doesn’t say why the ${write} is missing: ${rows.map(({ reason }) => reason)}`);
    return;
  }
  day.promise(isTold({ day, approval }, words), `the requester isn’t told that the ${write} is missing`);
  if (action === undefined) return;
  const line = (await approval.inPanel())?.failedActions?.find(({ text }) => FAILED[action].test(text))?.text;
  day.promise(namesOnly(obstacle, line ?? ''), `the panel doesn’t say why the ${write} is missing: ${line}`);
}

function checkWrongMarksAreTold({ day, approval }: Case): void {
  for (const mark of untrueMarksOf(approval)) {
    day.count('mark that wrongly said approved');
    day.promise(approval.stopsNow(mark), `nothing keeps Baton from correcting the ${mark}`);
    day.promise(isTold({ day, approval }, WRONG_MARK), `no one is told that the ${mark} says approved`);
  }
}

const noticesOf = (day: Day, reader: string, { title }: Approval): readonly Reading[] =>
  readingsOf(day, reader).filter(({ first }) => first.includes(title));

/** Jira sends no email about archived work, so then a requester without Slack depends on the definition's owner. */
function isTold({ day, approval }: Case, words: RegExp): boolean {
  const { kind, obstacle, requester } = approval;
  const isOutOfReach = kind === 'work-item' && obstacle.stopsPeople === 'always' && requester === day.withoutSlack;
  const notices = noticesOf(day, isOutOfReach ? ADMIN : requester, approval);
  const open = notices.find(({ first, now = first }) => words.test(now));
  if (open !== undefined) day.count(`refusal that was told ${open.now === undefined ? 'by email' : 'in Slack'}`);
  return open !== undefined;
}

/** Nothing is made twice, and nothing reports a failure that has ended. */
async function checkNothingIsUntrue({ day, approval }: Case): Promise<void> {
  for (const all of [approval.look().writes, approval.made])
    for (const write of all) day.promise(all.indexOf(write) === all.lastIndexOf(write), `the ${write} was made twice`);
  for (const reader of [approval.requester, ADMIN]) checkNotices({ day, approval }, reader);
  for (const { text } of (await approval.inPanel())?.failedActions ?? [])
    day.promise(!hasEnded(approval, text), `the panel still says: ${text}`);
  if (approval.stopsNow('property') || untrueMarksOf(approval).length > 0) return;
  for (const { surface, reason } of await failedInHistory(day, approval.filter))
    day.promise(surface !== 'property', `History still lists a mark as failed: ${reason}`);
}

/** Each notice comes once, gives the true cause, and ends with its failure. */
function checkNotices({ day, approval }: Case, reader: string): void {
  for (const words of [...Object.values(FAILED), WRONG_MARK, aboutMarksOf(approval)]) {
    const notices = noticesOf(day, reader, approval).filter(({ first }) => words.test(first));
    day.promise(notices.length <= 1, `${reader} read ${notices.length} times: ${words.source}`);
    for (const { first, now } of notices) {
      day.promise(namesOnly(approval.obstacle, first), `${reader} read another cause: ${first}`);
      day.promise(now === undefined || !hasEnded(approval, now), `${reader} still reads: ${now}`);
    }
  }
}

/** Whether the text reports a failure that is over. */
function hasEnded(approval: Approval, text: string): boolean {
  const { state, writes } = approval.look();
  const saysApproved = state === 'approved' || writes.includes('label');
  if (WRONG_MARK.test(text)) return !saysApproved || approval.truth.state === 'approved';
  const action = approval.actions.find((each) => FAILED[each].test(text));
  if (action !== undefined) return writes.includes(action);
  return CANNOT_EDIT.test(text) && untrueMarksOf(approval).length === 0;
}
