import * as z from 'zod/mini';
import type { Ports, Product } from '../../base/ports';
import { createAudit } from '../../base/runtime/audit';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { ACCOUNT_ID, type AccountId, toAccountId } from '../../base/shared/brand';
import { dayAndTime } from '../../base/time/instant';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { WorkItem } from '../../clients/atlassian/jira/work-items';
import { call } from '../../features/call';
import { type ReaderZoneDeps, resolveReaderZone } from '../../messaging/delivery/reader-zone';
import { accountsNamed, formatPhrase } from '../../messaging/templates/phrase';
import type { Profiles } from '../../site/people/profiles';
import type { RightsCheck } from '../../site/subjects/access/rights';
import { idOf } from '../../site/subjects/reading/field-value';
import type { Viewer } from '../../site/subjects/viewer';
import { assignmentId, spaceKeyOf, subjectOf } from '../core/assignment';
import type { PoolToday } from '../core/choose/today';
import { isUsableIn } from '../core/choose/usable';
import type { AssignmentActor, AssignmentCommand, AssignmentRefusal } from '../core/command';
import { refusalOf } from '../core/decide';
import { canGetNewWork } from '../core/switches';
import type { Pools } from '../definition/pools';
import type { Tables } from '../definition/tables';
import { poolNameOf, refusalText } from '../notify/words';
import type { AssignmentCommands } from '../router/commands';
import type { Assignment } from '../schema/assignment-schema';
import type { Assignments } from '../store/assignments';
import type { AssignmentQueries, StoredAssignment } from '../store/store';
import { routingTask } from '../store/tasks';
import { type CandidateDeps, fetchCandidates } from './candidates';
import type { AcceptedWork, AssignmentView, CandidateView, OpenWorkView } from './contract';
import { loadLatestChoice } from './explanation';
import { hiddenLeadTask, type LeadTaskDeps, loadLeadTasks } from './lead-tasks';
import { fetchShadowRule, type ShadowRuleDeps } from './shadow-rule';
import { canRetryWrite, toOffer, toView, untrackedAssignment } from './view';
import { fetchPoolsToday, type WaitingReasonDeps } from './waiting-reasons';

type Deps = ReaderZoneDeps &
  LeadTaskDeps &
  CandidateDeps &
  ShadowRuleDeps &
  WaitingReasonDeps &
  Pick<Ports, 'store' | 'clock' | 'correlation' | 'queue' | 'isLicensed'> & {
    jira: Pick<
      Jira,
      'fetchWorkItemAsUser' | 'fetchWorkItemsAsUser' | 'fetchWorkItemRights' | 'isAssignable' | 'mayView'
    >;
    profiles: Pick<Profiles, 'fetchByIds'>;

    assignments: Assignments;
    commands: Pick<AssignmentCommands, 'handle'>;
    rights: RightsCheck;
    queries: Pick<AssignmentQueries, 'loadOffers' | 'loadHeldWork'>;
    pools: Pick<Pools, 'list'>;
    tables: Pick<Tables, 'loadSpace'>;
  };

/** `stored` is missing for a work item that was created before its space had routing. */
type VisibleAssignment = {
  readonly state: Assignment;
  readonly stored?: StoredAssignment;
  readonly actor: AssignmentActor;
  readonly via: Product;
};

const account = z.pipe(z.string().check(z.regex(ACCOUNT_ID, 'must name a person')), z.transform(toAccountId));
const to = z.optional(account);
const reason = z.optional(z.string());
const workItemId = z.optional(z.string().check(z.regex(/^\d{1,18}$/, 'must be the id of a work item')));
const actInput = z.object({
  action: z.discriminatedUnion('type', [
    z.object({ type: z.enum(['accept', 'hand-over', 'route-again', 'leave-unassigned']) }),
    z.object({ type: z.literal('reassign'), to, pool: z.optional(z.string()), reason }),
    z.object({ type: z.literal('assign'), to, reason }),
    z.object({ type: z.literal('take-over'), reason }),
  ]),
  requestId: z.string().check(z.minLength(8), z.maxLength(64)),
  round: z.optional(z.number()),
  workItemId,
});
/** As many as a picker's search finds. */
const MAX_CANDIDATES = 20;
const candidatesInput = z.object({ people: z.array(account).check(z.maxLength(MAX_CANDIDATES)), workItemId });

const LISTED_OFFERS = 50;
const NOT_ROUTED = 'Baton doesn’t route this work item, or you can’t open it.';
const FORM_FIELD_BY_REFUSAL: Partial<Record<AssignmentRefusal, string>> = {
  'reason-required': 'reason',
  'reason-too-long': 'reason',
  'same-person': 'to',
};

/** The calls for the assignment in a work item's panel, and for a person's own offers. */
export function createPanelCalls(deps: Deps) {
  const { clock, correlation, jira, profiles, assignments, commands, rights, queries, pools, tables } = deps;
  const audit = createAudit(deps);

  /** Undefined unless the viewer may see the work item and its space is routed. */
  async function findVisible(
    { accountId: by, place, product: via = 'jira' }: Viewer,
    requestedId?: string,
  ): Promise<VisibleAssignment | undefined> {
    const id = place.kind === 'work-item' ? place.id : requestedId;
    // Sites without pools pay no REST points for the panel.
    if (id === undefined || (await pools.list()).length === 0) return undefined;
    const [workItem, stored] = await Promise.all([jira.fetchWorkItemAsUser(id), assignments.load(assignmentId(id))]);
    if (workItem === undefined) return undefined;
    const stateFromJira = await buildUntracked(workItem);
    if (stateFromJira === undefined) return undefined;
    const actor = { by, ...(await jira.fetchWorkItemRights(id)) };
    return { state: stored?.state ?? stateFromJira, stored, via, actor };
  }

  /** Builds an assignment from the work item's fields alone. Undefined if its space isn't routed. */
  async function buildUntracked(workItem: WorkItem): Promise<Assignment | undefined> {
    const space = await tables.loadSpace(idOf(workItem.fields.project) ?? 'none');
    return space?.isOn ? untrackedAssignment(workItem, space, clock.now()) : undefined;
  }

  const buildView = async (
    { state, stored, actor }: VisibleAssignment,
    today?: readonly PoolToday[],
  ): Promise<AssignmentView> =>
    toView(state, {
      today,
      actor,
      at: clock.now(),
      resolved: stored && (await loadLatestChoice(audit, stored)),
      isLicensed: await deps.isLicensed(),
    });

  async function explainRefusal(
    refusal: AssignmentRefusal,
    state: Assignment,
    reader: AccountId,
  ): Promise<Answer<never>> {
    const phrase = refusalText(refusal, state, reader);
    const names = await profiles.fetchByIds(accountsNamed(phrase));
    const person = (id: AccountId) => names.get(id)?.name ?? 'someone else';
    const hasTime = phrase.some((part) => typeof part === 'object' && 'at' in part);
    const zone = hasTime ? ((await resolveReaderZone(deps, reader, 'find')) ?? 'UTC') : 'UTC';
    const time = (at: number) => dayAndTime(at, zone);
    return refused(formatPhrase(phrase, { text: (text) => text, person, time }), FORM_FIELD_BY_REFUSAL[refusal]);
  }

  /** Checks the chosen person or pool up front, because the router checks them only after the call has returned. */
  async function checkTarget({ item }: Assignment, command: AssignmentCommand): Promise<Answer<never> | undefined> {
    const pool = command.type === 'reassign' ? command.pool : undefined;
    if (pool !== undefined && !(await pools.list()).some((each) => each.id === pool && isUsableIn(each, item.space))) {
      return refused('This pool no longer exists. Choose another.', 'pool');
    }
    if (command.type === 'take-over' && !(await jira.isAssignable(spaceKeyOf(item), command.by))) {
      return refused(`You can’t be assigned in ${spaceKeyOf(item)}. Ask an admin of the space.`);
    }
    return 'to' in command && command.to !== undefined ? checkPerson(item, command.to) : undefined;
  }

  async function checkPerson(item: Assignment['item'], person: AccountId): Promise<Answer<never> | undefined> {
    const unable = (what: string) => refused(`This person can’t ${what}. Choose someone else.`, 'to');
    if (!(await jira.isAssignable(spaceKeyOf(item), person))) return unable(`be assigned in ${spaceKeyOf(item)}`);
    return (await jira.mayView(item.key, person)) ? undefined : unable(`open ${item.key}`);
  }

  async function act(
    { state, stored, actor, via }: VisibleAssignment,
    command: AssignmentCommand,
    requestId: string,
  ): Promise<Answer<AssignmentView>> {
    const id = assignmentId(state.item.id);
    const caller = await rights.checkRights(subjectOf(state), actor.by, 'read-as-person');
    if (!caller.ok) return explainRefusal(caller.error, state, actor.by);
    if (stored === undefined) await assignments.records.create(id, { correlation }, { next: state, events: [] });
    const cause = { id: `${actor.by}:${requestId}`, correlation, via };
    const handled = await commands.handle(id, { caller: caller.value, command, cause });
    if (handled.ok) return answered(await buildView({ state: handled.value.state, stored: handled.value, actor, via }));
    if (handled.error === 'not-found') return refused(NOT_ROUTED);
    return explainRefusal(handled.error, (await assignments.load(id))?.state ?? state, actor.by);
  }

  /** In shadow mode, the answer says why no one is asked. A lead reviews the recorded choice later, so it stays. */
  async function routeAgain(
    found: VisibleAssignment,
    command: AssignmentCommand,
    requestId: string,
  ): Promise<Answer<AssignmentView>> {
    const { state, stored } = found;
    const shadowRule = await fetchShadowRule(deps, state);
    if (shadowRule === undefined) return act(found, command, requestId);
    const choice = stored && (await loadLatestChoice(audit, stored));
    const isRecorded =
      state.search === undefined && choice?.outcome === 'shadow' && choice.ruleName === shadowRule.name;
    const answer = isRecorded ? answered(await buildView(found)) : await act(found, command, requestId);
    return answer.ok ? answered({ ...answer.value, notice: shadowRule.notice }) : answer;
  }

  async function filterVisible<T extends { workItemId: string }>(items: readonly T[]): Promise<readonly T[]> {
    const visible = await jira.fetchWorkItemsAsUser(
      items.map(({ workItemId }) => workItemId),
      ['summary'],
    );
    return items.filter(({ workItemId }) => visible.some(({ id }) => id === workItemId));
  }

  return {
    /** The assignment of the current work item. Null if its space has no routing. */
    'assignments/view': call({
      access: 'user',
      async run(_input, viewer): Promise<Answer<AssignmentView | null>> {
        const found = await findVisible(viewer);
        return answered(found === undefined ? null : await buildView(found, await fetchPoolsToday(deps, found.state)));
      },
    }),

    /** `workItemId` is needed only outside the work item's panel. */
    'assignments/act': call({
      access: 'user',
      input: actInput,
      async run({ action, requestId, round, workItemId }, viewer): Promise<Answer<AssignmentView>> {
        const found = await findVisible(viewer, workItemId);
        if (found === undefined) return refused(NOT_ROUTED);
        const command = { ...action, ...found.actor, round };
        const refusal = refusalOf(found.state, command);
        if (refusal === undefined && command.type === 'route-again') return routeAgain(found, command, requestId);
        if (refusal === undefined) return (await checkTarget(found.state, command)) ?? act(found, command, requestId);
        // This may be a retry of a request that succeeded. Only the stored record shows that, so go ahead anyway.
        return found.stored ? act(found, command, requestId) : explainRefusal(refusal, found.state, viewer.accountId);
      },
    }),

    /** Compares one work item with Jira now. That decides nothing, so anyone who can open the work item may ask. */
    'assignments/retry-write': call({
      access: 'user',
      async run(_input, viewer): Promise<Answer<{ queued: number }>> {
        const { stored } = (await findVisible(viewer)) ?? {};
        if (stored === undefined) return refused(NOT_ROUTED);
        if (!canRetryWrite(stored.state)) return answered({ queued: 0 });
        const task = routingTask.of({ type: 'review-assignments', ids: [stored.id], reads: true, tries: 0 });
        await deps.queue.push('commands', task);
        return answered({ queued: 1 });
      },
    }),

    /** Narrows the people whom a picker has found, for a viewer who may choose an assignee. */
    'assignments/candidates': call({
      access: 'user',
      input: candidatesInput,
      async run({ people, workItemId }, viewer): Promise<Answer<readonly CandidateView[]>> {
        const found = await findVisible(viewer, workItemId);
        if (found === undefined) return refused(NOT_ROUTED);
        const { actions } = await buildView(found);
        if (!actions.some(({ type }) => type === 'assign' || type === 'reassign'))
          return refused('You can’t choose an assignee for this work item.');
        return answered(await fetchCandidates(deps, found.state, people, viewer.accountId));
      },
    }),

    /** The pools that a work item can be sent to. */
    'assignments/pools': call({
      access: 'user',
      input: z._default(z.object({ workItemId }), {}),
      async run(input, viewer) {
        const listed = await pools.list();
        // The work item's space matters only if some pool belongs to a space.
        const hasSpacePools = listed.some(({ space }) => space);
        const found = hasSpacePools ? await findVisible(viewer, input.workItemId) : undefined;
        return answered(
          listed
            .filter((pool) => isUsableIn(pool, found?.state.item.space) && canGetNewWork(listed, pool.id))
            .map(({ id, name }) => ({ id, name }))
            .sort((a, b) => a.name.localeCompare(b.name, 'en')),
        );
      },
    }),

    /** Work offered to the viewer, the earliest deadline first, and what they are asked as a lead. */
    'assignments/offers': call({
      access: 'user',
      async run(_input, { accountId }): Promise<Answer<OpenWorkView>> {
        const [offered, allTasks] = await Promise.all([queries.loadOffers(accountId), loadLeadTasks(deps, accountId)]);
        const allOffers = offered.flatMap((each) => toOffer(each, accountId)).sort((a, b) => a.until - b.until);
        const [offers, tasks] = [allOffers.slice(0, LISTED_OFFERS), allTasks.slice(0, LISTED_OFFERS)];
        const visible = await filterVisible([...offers, ...tasks]);
        const leadTasks = tasks.map((task) => (visible.includes(task) ? task : hiddenLeadTask(task)));
        return answered({
          offers: offers.filter((offer) => visible.includes(offer)),
          leadTasks: leadTasks.length === 0 ? undefined : leadTasks,
          more: allOffers.length - offers.length + allTasks.length - tasks.length,
        });
      },
    }),

    /** The latest 50 open work items that the viewer accepted. */
    'assignments/accepted': call({
      access: 'user',
      async run(_input, { accountId }): Promise<Answer<readonly AcceptedWork[]>> {
        const all = (await queries.loadHeldWork(accountId)).flatMap(toAccepted).sort((a, b) => b.at - a.at);
        return answered(await filterVisible(all.slice(0, LISTED_OFFERS)));
      },
    }),
  };
}

function toAccepted({ state }: StoredAssignment): readonly AcceptedWork[] {
  const { id: workItemId, key, title, url } = subjectOf(state);
  const { holder } = state;
  return holder?.how === 'accepted' ? [{ workItemId, key, title, url, pool: poolNameOf(state), at: holder.since }] : [];
}
