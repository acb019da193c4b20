import type { AccountId } from '../../base/shared/brand';
import { unlessTransient } from '../../base/shared/errors';
import { checkEach, type DefinitionFaults, faultIf } from '../../base/shared/faults';
import { isSameName, normalizeText } from '../../base/shared/names';
import { alongside } from '../../base/shared/parallel';
import { err, ok, type Result } from '../../base/shared/result';
import { loadWorkingTime } from '../../base/time/calendar';
import type { Project } from '../../clients/atlassian/jira/routing';
import { checkPoolSize, parsePoolDraft } from '../definition/check/drafts';
import type { WarningOccasion } from '../definition/check/warnings';
import type { Pool, PoolDraft } from '../schema/pool-schema';
import type { RoutingWarning } from '../schema/table-schema';
import { channelNoteOf } from './channel-notes';
import type { SettingsCaller, SettingsDeps } from './deps';

type Check = {
  readonly caller: SettingsCaller;
  /** The stored pool. Omitted for a new one. */
  readonly existing?: Pool;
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
const ONLY_JIRA_ADMINS =
  'can be chosen only by a Jira admin, because everyone in it can read titles from the spaces that use this pool. Ask one to choose it';
const NOT_ACTIVE = 'must be an active user of this site. Choose someone from the list';

/** A save looks everything up again. A draft is checked often, so it accepts cached answers. */
const maxCacheAgeMs = (occasion: WarningOccasion): number | undefined => (occasion === 'save' ? 0 : undefined);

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
  const found = await deps.warnings.findForPool({ ...draft, id: check.existing?.id }, members, check.occasion);
  return ok({ draft, members, warnings: [...found, ...(await findChannelWarnings(deps, draft, check))] });
}

/** Checks everything but the channel. */
export async function checkPoolInJira(
  deps: SettingsDeps,
  input: unknown,
  check: Check,
): Promise<Result<Omit<CheckedPool, 'warnings'>, DefinitionFaults>> {
  const { pools, profiles } = deps;
  const { existing, occasion } = check;
  const parsed = parsePoolDraft(input, await loadWorkingTime());
  if (!parsed.ok) return parsed;
  const { name, lead, people } = parsed.value;
  const fetchingActive = profiles.fetchActiveStatus([lead, ...people.map(({ id }) => id)], maxCacheAgeMs(occasion));
  const additionFaults = await alongside(checkAdditions(deps, parsed.value, check), fetchingActive);
  if (additionFaults.length > 0) return err(additionFaults);

  const [members, listed, active] = await Promise.all([pools.fetchMembers(parsed.value), pools.list(), fetchingActive]);
  // A member who was deactivated after joining must not block other changes to the pool.
  const isMember = (id: AccountId): boolean => existing?.members.some((each) => each.id === id) === true;
  const faults = [
    ...(listed.some((each) => each.id !== existing?.id && isSameName(each.name, name)) ? NAME_TAKEN : []),
    ...faultIf(!active.get(lead), 'lead', NOT_ACTIVE),
    ...checkEach('people', people, (field, { id, viaGroup }) =>
      faultIf(!(viaGroup || active.get(id) || isMember(id)), field, NOT_ACTIVE),
    ),
    ...faultIf(members?.length === 0, 'people', 'must not be empty. Add a person, or a group that has members'),
    // `members` is undefined if there are too many to list.
    ...checkPoolSize('groups', members?.length ?? Number.POSITIVE_INFINITY),
  ];
  if (members === undefined || faults.length > 0) return err(faults);
  return ok({ draft: { ...parsed.value, name: normalizeText(name) }, members });
}

/** A space's pool takes only people who can be assigned there, and groups whose members the editor may list. */
async function checkAdditions(
  { jira, assignable }: SettingsDeps,
  { people, groups }: PoolDraft,
  { space, existing, occasion }: Check,
): Promise<DefinitionFaults> {
  if (space === undefined) return [];
  const added = people.flatMap(({ id, viaGroup }) =>
    viaGroup || existing?.members.some((each) => each.id === id) ? [] : [id],
  );
  const allowed = await assignable.filterAssignable(space.key, added, maxCacheAgeMs(occasion));
  const addsGroup = groups.some(({ id }) => !existing?.groups.some((each) => each.id === id));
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

/** An admin's confirmation may have been for another use, so whoever chooses a channel is told who can read titles. */
async function findChannelWarnings(
  { deliveryTargets }: SettingsDeps,
  draft: PoolDraft,
  { existing, occasion }: Check,
): Promise<readonly RoutingWarning[]> {
  const { channel } = draft;
  if (channel === undefined) return [];
  // A new channel has just been checked, and a save doesn't wait for Slack to check the one in use.
  const needsCheck = occasion === 'draft' && keepsChannel(draft, existing);
  const problem = needsCheck ? await fetchChannelProblem(deliveryTargets, channel) : undefined;
  if (problem !== undefined)
    return [{ field: 'channel', text: `#${channel.name} ${problem}. Until then, members get direct messages.` }];
  const target = await deliveryTargets.describe({ mode: 'channel', workspace: channel.workspace, channel });
  if (target.channel === undefined) {
    const text = `Everyone in #${channel.name} could read the titles of work items. Members get direct messages until a Jira admin confirms the channel under Site settings, in Switches.`;
    return [{ field: 'channel', text }];
  }
  const note = keepsChannel(draft, existing) ? undefined : channelNoteOf(draft, { mayEdit: true });
  return note === undefined ? [] : [{ field: 'channel', text: note }];
}

/** Why Baton can't post in the channel. Undefined if it can, or if Slack doesn't respond. */
async function fetchChannelProblem(
  deliveryTargets: SettingsDeps['deliveryTargets'],
  channel: NonNullable<PoolDraft['channel']>,
): Promise<string | undefined> {
  const target = await unlessTransient(
    deliveryTargets.inspect({ mode: 'channel', workspace: channel.workspace, channel }),
  );
  return target?.ok === false && target.error.at === 'channel' ? target.error.problem : undefined;
}

const keepsChannel = ({ channel }: PoolDraft, existing: Pool | undefined): boolean =>
  existing?.channel?.id === channel?.id && existing?.channel?.workspace === channel?.workspace;

/**
 * Returns the channel with its name in Slack. A channel that is already in use can only get a warning. Any editor
 * may remove the channel, because that publishes nothing.
 */
async function checkChannel(
  { routingRights, slack, deliveryTargets }: SettingsDeps,
  draft: PoolDraft,
  { caller, existing, space, occasion }: Check,
): Promise<Result<PoolDraft['channel'], string>> {
  const { channel } = draft;
  if (channel === undefined) return ok(undefined);
  if (keepsChannel(draft, existing)) return ok(existing?.channel);
  const { id, workspace } = channel;
  if (!(await routingRights.isAdmin())) {
    // Any space can send work to a pool of the site, and its lead answers for none of them.
    if (space === undefined) return err(ONLY_JIRA_ADMINS);
    const found = await slack['slack/channels'](caller, { teamId: workspace, query: id });
    if (!found.ok) return err('couldn’t be checked in Slack. Try again, or ask a Jira admin');
    if (found.value.channels.find((each) => each.id === id)?.kind !== 'public') {
      return err('must be a public channel. Ask a Jira admin to choose a private one');
    }
  }
  const delivery = { mode: 'channel', workspace, channel } as const;
  const target = await (occasion === 'save'
    ? deliveryTargets.inspectAndJoin(delivery)
    : deliveryTargets.inspect(delivery));
  return target.ok ? ok({ ...channel, ...target.value.channel }) : err(target.error.problem);
}
