import type { AccountId } from '../../base/shared/brand';
import { checkEach, type DefinitionFaults, faultIf } from '../../base/shared/faults';
import { isSameName, normalizeText } from '../../base/shared/names';
import { err, ok, type Result } from '../../base/shared/result';
import { loadWorkingTime } from '../../base/time/calendar';
import type { Project } from '../../clients/atlassian/jira/routing';
import { checkPoolSize, parsePoolDraft } from '../definition/check/drafts';
import type { WarningOccasion } from '../definition/check/warnings';
import type { Pool, PoolDraft } from '../schema/pool-schema';
import type { RoutingWarning } from '../schema/table-schema';
import type { SettingsCaller, SettingsDeps } from './deps';

type Check = {
  readonly caller: SettingsCaller;
  readonly present?: Pool;
  /** The space that owns the pool. */
  readonly space?: Project;
  readonly occasion: WarningOccasion;
};
type CheckedPool = {
  readonly draft: PoolDraft;
  readonly members: readonly AccountId[];
  readonly warnings: readonly RoutingWarning[];
};

export const NAME_TAKEN: DefinitionFaults = [{ field: 'name', problem: 'must differ from the names of other pools' }];
const NOT_ACTIVE = 'must be an active user of this site. Choose someone from the list';

/** Checks a draft against Jira and Slack. When the draft is being saved, Baton also joins its channel. */
export async function checkPool(
  deps: SettingsDeps,
  input: unknown,
  check: Check,
): Promise<Result<CheckedPool, DefinitionFaults>> {
  const checked = await checkPoolInJira(deps, input, check);
  if (!checked.ok) return checked;
  const { members } = checked.value;
  const channel = await checkChannel(deps, checked.value.draft, check);
  if (!channel.ok) return err([{ field: 'channel', problem: channel.error }]);
  const draft = { ...checked.value.draft, channel: channel.value };
  const found = await deps.warnings.findForPool({ ...draft, id: check.present?.id }, members, check.occasion);
  return ok({ draft, members, warnings: [...found, ...(await unconfirmedChannelWarnings(deps, draft))] });
}

/** Checks everything but the channel. */
export async function checkPoolInJira(
  deps: SettingsDeps,
  input: unknown,
  check: Check,
): Promise<Result<Omit<CheckedPool, 'warnings'>, DefinitionFaults>> {
  const { pools, profiles } = deps;
  const { present, occasion } = check;
  const read = parsePoolDraft(input, await loadWorkingTime());
  if (!read.ok) return read;
  const inSpace = await checkAdditions(deps, read.value, check);
  if (inSpace.length > 0) return err(inSpace);
  const { name, lead, people } = read.value;
  const [members, listed, active] = await Promise.all([
    pools.fetchMembers(read.value),
    pools.list(),
    profiles.fetchActiveStatus([lead, ...people.map(({ id }) => id)], occasion === 'save' ? 0 : undefined),
  ]);
  // A member who was deactivated after joining must not block other changes to the pool.
  const isMember = (id: AccountId): boolean => present?.members.some((each) => each.id === id) === true;
  const faults = [
    ...(listed.some((each) => each.id !== present?.id && isSameName(each.name, name)) ? NAME_TAKEN : []),
    ...faultIf(!active.get(lead), 'lead', NOT_ACTIVE),
    ...checkEach('people', people, (field, { id, viaGroup }) =>
      faultIf(!(viaGroup || active.get(id) || isMember(id)), field, NOT_ACTIVE),
    ),
    ...faultIf(members?.length === 0, 'people', 'must not be empty. Add a person, or a group that has members'),
    ...checkPoolSize('groups', members?.length ?? Number.POSITIVE_INFINITY),
  ];
  if (members === undefined || faults.length > 0) return err(faults);
  return ok({ draft: { ...read.value, name: normalizeText(name) }, members });
}

/** A space's pool takes only people who can be assigned there, and groups whose members the editor may list. */
async function checkAdditions(
  { jira, assignable }: SettingsDeps,
  { people, groups }: PoolDraft,
  { space, present, occasion }: Check,
): Promise<DefinitionFaults> {
  if (space === undefined) return [];
  const added = people.flatMap(({ id, viaGroup }) =>
    viaGroup || present?.members.some((each) => each.id === id) ? [] : [id],
  );
  const allowed = await assignable.filterAssignable(space.key, added, occasion === 'save' ? 0 : undefined);
  const addsGroup = groups.some(({ id }) => !present?.groups.some((each) => each.id === id));
  return [
    ...checkEach('people', people, (field, { id }) =>
      faultIf(added.includes(id) && !allowed.has(id), field, `must be someone who can be assigned in ${space.key}`),
    ),
    ...faultIf(
      addsGroup && !(await jira.fetchProjectPermissions(space.id)).includes('USER_PICKER'),
      'groups',
      'can be added only with the permission “Browse users and groups”. Add people by name',
    ),
  ];
}

async function unconfirmedChannelWarnings(
  { deliveryTargets }: SettingsDeps,
  { channel }: PoolDraft,
): Promise<readonly RoutingWarning[]> {
  if (channel === undefined) return [];
  const target = await deliveryTargets.describe({ mode: 'channel', workspace: channel.workspace, channel });
  const text = `Everyone in #${channel.name} could read the titles of work items. Members get direct messages until a Jira admin confirms the channel under Site settings, in Switches.`;
  return target.channel === undefined ? [{ field: 'channel', text }] : [];
}

/** Returns the channel with its name in Slack. A channel that is already in use is left to the daily check. */
async function checkChannel(
  { routingRights, slack, deliveryTargets }: SettingsDeps,
  { channel }: PoolDraft,
  { caller, present, occasion }: Check,
): Promise<Result<PoolDraft['channel'], string>> {
  if (channel === undefined) return ok(undefined);
  const { id, workspace } = channel;
  if (present?.channel?.id === id && present.channel.workspace === workspace) return ok(present.channel);
  if (!(await routingRights.isAdmin())) {
    const found = await slack['slack/channels'](caller, { teamId: workspace, query: id });
    if (!found.ok) return err('couldn’t be checked in Slack. Try again, or ask a Jira admin');
    if (found.value.channels.find((each) => each.id === id)?.kind !== 'public') {
      return err('must be a public channel. Ask a Jira admin to choose a private one');
    }
  }
  const target = await deliveryTargets[occasion === 'save' ? 'inspectAndJoin' : 'inspect']({
    mode: 'channel',
    workspace,
    channel,
  });
  return target.ok ? ok({ ...channel, ...target.value.channel }) : err(target.error.problem);
}
