import type { Answer, SubjectView } from '../../../src/app/contract';
import { asRecord } from '../../../src/base/shared/parse';
import { accepted, type Place, step } from '../../support/story';
import { afterEachWrite } from '../own-site';
import { ADA, idsOf } from '../telling/site';
import { type Action, isStoppedBy, type Obstacle, type Target, type Write } from './obstacles';
import { type Day, spaceOf } from './site';

/** An approval with actions, whose obstacle comes before its outcome, or before an edit that outdates it. */

export type Plan = {
  readonly kind: Place['kind'];
  readonly requester: string;
  readonly obstacle: Obstacle;
  readonly comes: 'before the request' | 'before the outcome is final' | 'before an edit';
  readonly outcome: 'approved' | 'rejected';
  readonly actions: readonly Action[];
};

export type Approval = Awaited<ReturnType<typeof arrangeApproval>>;

const LABEL = 'looked-at';
const THANKS = 'Thank you all.';
const UNDO_MINUTES = 2;
const MINUTES_FOR_WRITES = 10;
const DEFINED: Record<Action, object> = {
  label: { type: 'add-label', label: LABEL },
  priority: { type: 'set-field', field: 'priority', value: 'Highest' },
  comment: { type: 'comment', text: THANKS },
  move: { type: 'transition', to: 'Done' },
};
const WRITING_CALLS = {
  'work-item': [
    'jira:POST /rest/api/3/issue/{id}/comment',
    'jira:POST /rest/api/3/issue/{id}/transitions',
    'jira:PUT *',
  ],
  page: ['confluence:POST *', 'confluence:PUT *'],
};
const FIELD_VALUES = { approved: 'Approved', rejected: 'Rejected', outdated: 'Approval outdated' };

export function planApproval({ random }: Day, kind: Place['kind'], requester: string, obstacle: Obstacle): Plan {
  const all: readonly Action[] = kind === 'page' ? ['label', 'comment'] : ['label', 'priority', 'comment', 'move'];
  const mayLeaveWrongMark = obstacle.stops.includes('label') && obstacle.stopsPeople === undefined;
  const comes = random.pick<Plan['comes']>([
    'before the outcome is final',
    ...(obstacle.stopsPeople === 'always' ? [] : (['before the request'] as const)),
    ...(mayLeaveWrongMark ? (['before an edit'] as const) : []),
  ]);
  const outcome = comes === 'before an edit' || random.chance(0.75) ? 'approved' : 'rejected';
  return { kind, requester, obstacle, comes, outcome, actions: random.some(all, all.length) };
}

/** The outcome's writes that meet no obstacle, if each is made in its turn. */
export function unhinderedWritesOf({ kind, obstacle, comes, actions }: Plan): readonly Write[] {
  const inOrder: readonly Write[] = ['property', 'outcome’s comment', ...actions];
  const unhindered: Write[] = [];
  for (const write of kind === 'page' ? inOrder : (['field', ...inOrder] as const)) {
    const status = unhindered.includes('move') ? 'Done' : 'In review';
    if (comes === 'before an edit' || !isStoppedBy(obstacle, write, status)) unhindered.push(write);
  }
  return unhindered;
}

export async function arrangeApproval(day: Day, plan: Plan) {
  const { sandbox, story } = day;
  const { kind, requester, obstacle, comes, outcome, actions } = plan;
  const title = `Plan of ${requester}`;
  const target = await createTarget(day, plan, title);
  const { id } = target;
  const terms = {
    undoMinutes: UNDO_MINUTES,
    changes: { onChange: 'mark' },
    [outcome === 'approved' ? 'onApproved' : 'onRejected']: actions.map((action) => DEFINED[action]),
  };
  const definitionId = await story.define(`Sign-off ${spaceOf(requester)}`, [step(['ben'])], { terms });
  const look = () => lookAt(day, { kind, id }, outcome);
  /** Each of the outcome's writes, in the order in which Baton made them. */
  const made: Write[] = [];
  let isObstacleThere = false;
  let requests = 0;

  afterEachWrite(sandbox, (url) => {
    if (url.endsWith(`/issue/${id}/transitions`)) made.push('move');
    made.push(...look().writes.filter((write) => write !== 'move' && !made.includes(write)));
  });

  async function call<T>(by: string, name: string, input: object = {}): Promise<T> {
    requests += 1;
    const answer = await sandbox.invoke({
      module: kind === 'page' ? 'approval-byline' : 'approval-panel',
      functionKey: `approvals/${name}`,
      payload: name === 'list' ? {} : { requestId: `request-${requests}-of-${requester}`, ...input },
      accountId: idsOf(by).accountId,
      context: { extension: kind === 'page' ? { content: { id, type: 'page' } } : { issue: { id } } },
    });
    return accepted(answer as Answer<T>);
  }

  const inPanel = async () => (await call<SubjectView>(requester, 'list')).approvals[0];

  function setObstacle(isThere: boolean): void {
    obstacle.set(sandbox, target, isThere);
    isObstacleThere = isThere;
  }

  async function meetObstacle(): Promise<void> {
    if (comes === 'before the request') setObstacle(true);
    const { id: approvalId } = await call<{ id: string }>(requester, 'start', { definitionId });
    await story.settle(1);
    const decision = outcome === 'approved' ? 'approve' : 'reject';
    await call('ben', 'decide', { approvalId, decision, comment: 'Seen.' });
    await story.settle(1);
    if (comes === 'before the outcome is final') setObstacle(true);
    addRetries(day, kind);
    await story.settle(UNDO_MINUTES + MINUTES_FOR_WRITES);
    sandbox.faults.clear();
    if (comes !== 'before an edit') return;

    setObstacle(true);
    if (kind === 'page') sandbox.confluence.edit(id, 'Another wording.', ADA);
    else await sandbox.jira.edit(id, { fields: { summary: `${title}, reworded` } }, ADA);
    await story.settle(MINUTES_FOR_WRITES);
  }

  async function makeByHand(action: Action): Promise<void> {
    if (action === 'move') await sandbox.jira.setStatus(id, 'Done', ADA);
    if (action === 'priority') await sandbox.jira.edit(id, { fields: { priority: { name: 'Highest' } } }, ADA);
    if (action !== 'label') return;
    if (kind === 'page') await story.labelPage(id, ADA, LABEL);
    else await story.labelItem(id, ADA, { add: LABEL });
  }

  async function tryAgain(action: Action): Promise<void> {
    const approvalId = (await inPanel())?.id;
    await call(requester, 'retry-action', { approvalId, index: actions.indexOf(action), requestId: undefined });
  }

  const state = comes === 'before an edit' ? 'outdated' : outcome;
  return {
    ...plan,
    title,
    request: { requester, place: { kind, id }, title, definitionId },
    /** How History's filter names the subject. */
    filter: sandbox.jira.workItem(id)?.key ?? id,
    /** What true marks say once the obstacle has come. */
    truth: { state, field: kind === 'page' ? undefined : FIELD_VALUES[state] },
    made: made as readonly Write[],
    look,
    inPanel,
    meetObstacle,
    makeByHand,
    tryAgain,
    removeObstacle: () => setObstacle(false),
    stopsNow: (write: Write): boolean => isObstacleThere && isStoppedBy(obstacle, write, look().status),
  };
}

async function createTarget({ sandbox, create }: Day, { kind, requester }: Plan, title: string): Promise<Target> {
  const space = spaceOf(requester);
  if (kind === 'page') return { space, id: sandbox.confluence.create({ spaceId: space, title, text: title, by: ADA }) };
  const id = await create({ project: { key: space }, summary: title });
  await sandbox.jira.start(id, ADA);
  return { space, id };
}

/** A write that has to be repeated must keep its turn. */
function addRetries({ sandbox, random }: Day, kind: Place['kind']): void {
  const at = random.pick(WRITING_CALLS[kind]);
  sandbox.faults.add([
    { at, kind: random.pick(['rate-limited', 'server-error'] as const), skip: random.int(0, 1) },
    { at: 'queue:deliver:*', kind: random.pick(['duplicate', 'reorder'] as const), times: random.int(1, 10) },
  ]);
}

/** What anyone sees in Jira or Confluence. `writes` has a comment as often as it stands there. */
function lookAt({ sandbox }: Day, { kind, id }: Place, outcome: Plan['outcome']) {
  const item = kind === 'page' ? undefined : sandbox.jira.workItem(id, []);
  const page = kind === 'page' ? sandbox.confluence.page(id, []) : undefined;
  const { state } = asRecord(item?.properties['baton-approval'] ?? page?.properties.baton_approval);
  const field = item?.appFields['Baton approval'] ?? undefined;
  const comments = item?.comments.map(({ body }) => JSON.stringify(body)) ?? page?.comments.map(({ text }) => text);
  const followUps = comments?.filter((text) => text.includes('The approval “')) ?? [];
  const others = comments?.filter((text) => !followUps.includes(text)) ?? [];
  const isThere: readonly (readonly [Write, boolean | undefined])[] = [
    ['property', state === outcome],
    ['field', field === FIELD_VALUES[outcome]],
    ['label', (item ?? page)?.labels.includes(LABEL)],
    ['priority', item?.priority === 'Highest'],
    ['move', item?.status === 'Done'],
    ...others.map((text) => [text.includes(THANKS) ? 'comment' : 'outcome’s comment', true] as const),
  ];
  return {
    state,
    field,
    status: item?.status,
    writes: isThere.flatMap(([write, isSo]) => (isSo ? [write] : [])),
    followUps: followUps.length,
    saysVoid: comments?.some((text) => text.includes('no longer counts')) === true,
  };
}
