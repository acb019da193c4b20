import { z } from 'zod';
import { ADMIN, type Place } from './cast';
import type { Day } from './day-log';
import { observeApproval } from './observer';
import { callAs, readAnswer } from './oversight/pages';
import { answer } from './settings';

/** Asks each place that says whether a subject is approved, as Ada, who can open every subject. */

const verdict = z.object({ state: z.string(), holds: z.boolean(), by: z.string().optional() });
const scripted = z.object({
  state: z.string(),
  final: z.boolean().default(false),
  outdated: z.boolean(),
  holds: z.boolean(),
  verdict,
});
export type ApiAnswer = z.infer<typeof scripted>;

/** Undefined for a deleted approval. */
export async function askWebApi({ stage, api }: Day, id: string): Promise<ApiAnswer | undefined> {
  const response = await observeApproval(stage.sandbox, api, id);
  return response.status === 404 ? undefined : z.object({ approval: scripted }).parse(await response.json()).approval;
}

/** Whether the automation action "Read an approval" says that it holds. */
export async function askAction({ stage }: Day, approvalId: string): Promise<boolean> {
  const result = await stage.sandbox.automate({ action: 'read-approval', inputs: { approvalId }, accountId: ADMIN });
  return z.object({ output: z.object({ holds: z.boolean() }) }).parse(result).output.holds;
}

const property = z.object({
  approval: z.string().optional(),
  state: z.string().optional(),
  title: z.string().optional(),
  approved: z.array(z.string()),
});
const searchProperty = z.object({ state: z.string() });

/** What JQL and CQL search, and the byline's title. */
export function propertiesOf({ stage: { sandbox } }: Day, { id }: Place) {
  const { properties } = sandbox.jira.workItem(id) ?? sandbox.confluence.page(id) ?? {};
  return {
    ...property.safeParse(properties?.['baton-approval']).data,
    searched: searchProperty.safeParse(properties?.baton_approval).data?.state,
  };
}

export const fieldOf = ({ stage: { sandbox } }: Day, { id }: Place): string | undefined =>
  sandbox.jira.workItem(id)?.appFields['Baton approval'] ?? undefined;

export async function askLozenge({ stage: { sandbox } }: Day, { id }: Place): Promise<string | undefined> {
  return (await sandbox.issueStatus(sandbox.jira.workItem(id)?.key ?? '', ADMIN))?.label;
}

function spaceOf({ stage: { sandbox } }: Day, { id }: Place) {
  const spaceId = sandbox.confluence.page(id)?.spaceId;
  return sandbox.confluence.spaces().find((each) => each.id === spaceId);
}

async function askInSpace<T>(
  day: Day,
  page: Place,
  call: { module: string; functionKey: string },
  schema: z.ZodType<T>,
): Promise<T> {
  const extension = { content: { id: page.id, type: 'page' }, space: spaceOf(day, page) };
  const told = await day.stage.sandbox.invoke({ ...call, accountId: ADMIN, payload: {}, context: { extension } });
  return readAnswer(schema, answer.parse(told));
}

const macro = z.object({ view: z.object({ signOffs: z.array(z.object({ id: z.string(), tone: z.string() })) }) });

/** The approvals that the macro shows as approved. */
export async function askMacro(day: Day, page: Place): Promise<readonly string[]> {
  const { view } = await askInSpace(day, page, { module: 'sign-offs', functionKey: 'approvals/sign-offs' }, macro);
  return view.signOffs.flatMap(({ id, tone }) => (tone === 'good' ? [id] : []));
}

const list = z.object({ rows: z.array(z.object({ approvalId: z.string(), state: z.string() })) });
export type ListRow = z.infer<typeof list>['rows'][number];

export const askSpacePage = async (day: Day, page: Place): Promise<readonly ListRow[]> =>
  (await askInSpace(day, page, { module: 'space-approvals', functionKey: 'space/approvals' }, list)).rows;

export async function askClosedList({ stage }: Day): Promise<readonly ListRow[]> {
  const told = await callAs(stage, { by: 'ada', via: 'jira' }, 'all/approvals', { state: 'closed' });
  return readAnswer(list, told).rows;
}
