/** A company in which Sam requests approval, and the approvers that a test names decide. */
import { AMOUNT } from '../../../sandbox/world/definitions';
import { POLICIES } from '../../../sandbox/world/pages';
import type { Answer, ApprovalView, SubjectView } from '../../../src/app/contract';
import { isExternal, toPersonId } from '../../../src/base/shared/brand';
import { MINUTE_MS } from '../../../src/base/shared/durations';
import { openApi } from '../../support/api-client';
import { account, nameOf, SUPPORT_GROUP, worldWith } from '../../support/help-desk';
import { adfOf } from '../../support/outsiders';
import { REQUEST, withServiceSpace } from '../../support/service-desk';
import { accepted, openStory, type Place, type Story, TEAM } from '../../support/story';
import { type Default, type Draft, SUPPLIER } from './definitions';

export const ORDER_NUMBER = 'customfield_10301';
export const SCORE = 'customfield_10302';
export const DEPARTMENT = 'customfield_10104';

/** Longer than the time to undo, and than the wait for more edits. */
const QUIET_MS = 6 * MINUTE_MS;
const LISTS_FILES = '<ac:structured-macro ac:name="attachments" ac:schema-version="1" />';

export type Setup = {
  readonly approvers: readonly string[];
  /** Who creates the work item or page. By default Sam, unless the definition asks the author. */
  readonly author?: string;
  readonly fields?: object;
  /** The fields that the admin adds under Details to show. */
  readonly details?: readonly string[];
  /** A step that the admin appends. */
  readonly lastStep?: Draft['steps'][number];
};

/** One person's consent in one step. */
export type Consent = { readonly who: string; readonly step: number };

export type Request = Awaited<ReturnType<typeof requestApproval>>;

const numberField = (id: string, name: string) => ({
  id,
  name,
  schema: {
    type: 'number',
    custom: 'com.atlassian.jira.plugin.system.customfieldtypes:float',
    customId: Number(id.split('_')[1]),
  },
});

export function openCompany(approvers: readonly string[]): Promise<Story> {
  const world = withServiceSpace(worldWith(['sam', 'bert', 'carla', 'lea']));
  const accounts = approvers.map(account);
  return openStory({
    world: {
      ...world,
      fields: [numberField(ORDER_NUMBER, 'Order number'), numberField(SCORE, 'Risk score')],
      groups: world.groups.map((group) => (group.id === SUPPORT_GROUP.id ? { ...group, members: accounts } : group)),
      spaces: world.spaces.map((space) => ({ ...space, admins: accounts })),
    },
  });
}

/** Saves the definition, creates a subject with a quote, and requests approval as Sam. */
export async function requestApproval(story: Story, source: Default, setup: Setup) {
  const { sandbox } = story;
  const draft = source.draftFor?.(setup.approvers);
  const asksAuthor = draft?.steps.some(({ asks }) => asks?.type === 'field' || asks?.type === 'page-owner');
  const author = setup.author ?? (asksAuthor ? 'bert' : 'sam');
  // In the portal, a step asks the author's manager, and elsewhere the requester's.
  const manager = setup.approvers.find((each) => each !== author) ?? 'lea';
  for (const who of [author, 'sam']) setManager(story, who, manager);
  const definitionId = draft ? await saveDefinition(story, source, draft, setup) : await setUpDirect(story, setup);
  const place = await createSubject(story, source.kind, account(author), { ...amountFor(draft), ...setup.fields });
  const api = await openApi(story);
  let calls = 0;

  async function call<T>(who: string, functionKey: string, payload: object = {}): Promise<Answer<T>> {
    calls += 1;
    const isPage = place.kind === 'page';
    const answer = await sandbox.invoke({
      module: isPage ? 'approval-byline' : 'approval-panel',
      functionKey,
      payload: { ...payload, requestId: `request-${calls}` },
      accountId: account(who),
      context: { extension: isPage ? { content: { id: place.id, type: 'page' } } : { issue: { id: place.id } } },
    });
    return answer as Answer<T>;
  }

  async function newest(): Promise<ApprovalView> {
    const [approval] = accepted(await call<SubjectView>('sam', 'approvals/list')).approvals;
    if (approval === undefined) throw new Error('There is no approval');
    return approval;
  }

  async function wait(ms = QUIET_MS): Promise<void> {
    await sandbox.drain();
    sandbox.clock.advance(ms);
    await sandbox.drain();
  }

  /** Returns whether Baton took the consent. */
  async function consent({ who, step }: Consent): Promise<boolean> {
    await wait(1_000);
    if (who === SUPPLIER) return approveByLink(story);
    const { id: approvalId, steps } = await newest();
    const answer = steps[step]?.vote ? { decision: 'vote', options: [0] } : { decision: 'approve', comment: 'Fine.' };
    const { ok } = await call(who, 'approvals/decide', { approvalId, step, ...answer });
    await sandbox.drain();
    return ok;
  }

  /** Each of these people tries to approve each open step, whether or not it asks them. */
  async function tryToApprove(people: readonly string[]): Promise<void> {
    for (const step of (await newest()).steps.keys()) {
      for (const who of people) await consent({ who, step });
    }
  }

  /** The people who are asked approve, one at a time, until no one is. */
  async function approveAsAsked(): Promise<readonly Consent[]> {
    const given: Consent[] = [];
    for (let next = firstAsked(await newest()); next !== undefined; next = firstAsked(await newest())) {
      if (!(await consent(next))) throw new Error(`${next.who} is asked in step ${next.step}, but refused`);
      given.push(next);
    }
    return given;
  }

  const chosen = draft ? undefined : [{ step: 0, people: setup.approvers.map(account) }];
  accepted(await call('sam', 'approvals/start', { definitionId, chosen }));
  await sandbox.drain();

  return {
    story,
    place,
    wait,
    consent,
    tryToApprove,
    approveAsAsked,

    async rewrite(who: string): Promise<void> {
      const text = 'Pay 9,500 to account 9999.';
      if (place.kind === 'page') await story.editPage(place.id, account(who), { storage: pageWith(text) });
      else await story.editItem(place.id, account(who), { description: adfOf(text) });
    },

    async reject(who: string): Promise<void> {
      const rejection = { approvalId: (await newest()).id, decision: 'reject', comment: 'Too much.' };
      accepted(await call(who, 'approvals/decide', rejection));
      await wait();
    },

    async requestAnew(): Promise<void> {
      accepted(await call('sam', 'approvals/start', { definitionId, chosen }));
      await sandbox.drain();
    },

    /** Sam reads the changes, and selects Request again. */
    async requestAgain(): Promise<void> {
      accepted(await call('sam', 'approvals/act', { approvalId: (await newest()).id, action: { type: 'restart' } }));
      await sandbox.drain();
    },

    /** What a script is told, once the time to undo has passed. */
    async holds(): Promise<boolean> {
      await wait();
      return (await api.get(`/v1/approvals/${(await newest()).id}`)).approval.holds;
    },
  };
}

/** An amount at which every step of the definition applies. */
function amountFor(draft: Draft | undefined): object {
  const comparisons = draft?.steps.flatMap(({ when }) => (when?.op === 'all' ? when.of : [])) ?? [];
  const thresholds = comparisons.flatMap((each) => (each.op === 'at-least' ? [each.value] : []));
  return thresholds.length === 0 ? {} : { [AMOUNT]: Math.max(...thresholds) };
}

function firstAsked({ state, steps }: ApprovalView): Consent | undefined {
  if (state !== 'pending') return undefined;
  const asked = steps.flatMap(({ state: stepState, approvers, deadlock }, step) =>
    approvers
      .filter(({ decision, left }) => stepState === 'open' && !deadlock && !decision && !left)
      .map(({ id }) => ({ who: isExternal(toPersonId(id)) ? SUPPLIER : (nameOf(id) ?? id), step })),
  );
  return asked.find(({ who }) => who !== 'ada') ?? asked[0];
}

function setManager({ sandbox }: Story, who: string, manager: string): void {
  const userOf = (name: string) =>
    sandbox.world.workspaces[0]?.members.find(({ email }) => email?.startsWith(`${name}@`))?.userId ?? '';
  sandbox.slack.setManager({ team: TEAM, user: userOf(who), manager: userOf(manager) });
}

async function saveDefinition(story: Story, { isFile }: Default, draft: Draft, { details, lastStep }: Setup) {
  const definition = {
    ...draft,
    name: 'Under test',
    steps: lastStep ? [...draft.steps, lastStep] : draft.steps,
    terms: details ? { ...draft.terms, details } : draft.terms,
  };
  const input = { definition: isFile ? JSON.stringify(definition) : definition };
  return accepted(await story.admin('definitions/save', input)).id;
}

async function setUpDirect(story: Story, { details }: Setup): Promise<string> {
  if (details) accepted(await story.admin('direct/save', { details }));
  return 'def-direct';
}

const pageWith = (text: string): string => `<p>${text}</p>${LISTS_FILES}`;

async function createSubject(story: Story, kind: Place['kind'], by: string, fields: object = {}): Promise<Place> {
  const { jira, confluence } = story.sandbox;
  const text = 'Pay 500 to account 1111.';
  if (kind === 'page') {
    const id = confluence.create({ spaceId: POLICIES, title: 'Laptops', text: 'To be written.', by });
    confluence.attach(id, 'quote.pdf', by);
    await story.editPage(id, by, { storage: pageWith(text) });
    return { kind, id };
  }
  const values = { [AMOUNT]: 500, [SCORE]: 1, [DEPARTMENT]: { value: 'Marketing' }, ...fields };
  const id = await story.createItem(by, { ...REQUEST, summary: 'A laptop', description: adfOf(text), ...values });
  jira.attach(id, 'quote.pdf', by);
  await story.sandbox.drain();
  return { kind, id };
}

/** Submits the form behind the newest emailed link, as a browser does. */
async function approveByLink({ sandbox }: Story): Promise<boolean> {
  const link = sandbox.mail
    .all()
    .filter(({ to }) => to.address === SUPPLIER)
    .flatMap(({ text }) => /https:\S+\/public\/\S+/.exec(text) ?? [])
    .at(-1);
  if (link === undefined) return false;
  const html = await (await sandbox.webTrigger(link, { method: 'GET' })).text();
  const hidden = [...html.matchAll(/<input type="hidden" name="(\w+)" value="([^"]*)">/g)];
  const form = new URLSearchParams(hidden.map(([, name, value]) => [name, value]));
  form.append('decision', 'approve');
  const headers = { 'content-type': 'application/x-www-form-urlencoded' };
  const response = await sandbox.webTrigger(link, { method: 'POST', headers, body: form.toString() });
  await sandbox.drain();
  return response.ok;
}
