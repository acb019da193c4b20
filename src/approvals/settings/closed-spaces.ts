import { type Answer, answered } from '../../base/shared/answer';
import { call } from '../../features/call';
import { CHANNEL_OBSTACLES, type ChannelObstacle } from '../../messaging/core/channel/space-check';
import type { DeliveryMode } from '../../messaging/core/delivery';
import { PERSONAL_SPACE, type StoredCheck } from '../../messaging/delivery/default-channel/stored-checks';
import type { Connection } from '../../messaging/workspaces/model';
import type { DefinitionDraft } from '../core/definition';
import { inScope } from '../core/scope';
import type { ApprovalServices } from '../services';

/** The spaces whose requests stay out of one default channel for one cause, and the definitions of those requests. */
type ClosedSpaces = {
  teamId: string;
  workspace: string;
  channel: string;
  cause: ChannelObstacle;
  /** The keys of the spaces, apart from personal ones. */
  spaces: readonly string[];
  personalSpaces: number;
  definitions: readonly { id: string; name: string }[];
};

type Deps = Pick<ApprovalServices, 'channelReaders' | 'connections' | 'definitions'>;

export const createClosedSpaceCalls = ({ channelReaders, connections, definitions }: Deps) => ({
  /** Uses only stored data. A space leaves the list once its definitions stop using the default channel. */
  'definitions/closed-spaces': call({
    access: 'admin',
    async run(): Promise<Answer<readonly ClosedSpaces[]>> {
      const closed = (await channelReaders.listInUse()).filter(({ obstacle }) => obstacle !== undefined);
      if (closed.length === 0) return answered([]);
      const [{ connections: workspaces, settings }, active] = await Promise.all([
        connections.all(),
        definitions.list('active'),
      ]);

      function describe(connection: Connection, cause: ChannelObstacle): readonly ClosedSpaces[] {
        const { team, name: workspace, defaultChannel } = connection;
        const users = active.filter((definition) => usesDefaultChannel(definition, connection, settings.delivery));
        const checks = closed.filter(
          (check) => check.team === team && check.obstacle === cause && users.some((user) => isKeptOut(user, check)),
        );
        if (checks.length === 0 || defaultChannel === undefined) return [];
        const keys = checks.map(({ sample }) => sample.container);
        const affected = users.filter((user) => checks.some((check) => isKeptOut(user, check)));
        return [
          {
            teamId: team,
            workspace,
            channel: defaultChannel.name,
            cause,
            spaces: [...new Set(keys)].filter((key) => key !== PERSONAL_SPACE).toSorted(),
            personalSpaces: keys.filter((key) => key === PERSONAL_SPACE).length,
            definitions: affected.map(({ id, name }) => ({ id, name })),
          },
        ];
      }
      return answered(workspaces.flatMap((each) => CHANNEL_OBSTACLES.flatMap((cause) => describe(each, cause))));
    },
  }),
});

const isKeptOut = ({ id, scope }: Pick<DefinitionDraft, 'scope'> & { id: string }, check: StoredCheck): boolean =>
  check.keptOut.includes(id) && inScope(scope, check.sample);

function usesDefaultChannel(
  { steps, terms }: Pick<DefinitionDraft, 'steps' | 'terms'>,
  { team, isDefault }: Connection,
  siteMode: DeliveryMode,
): boolean {
  return steps.some((step) => {
    const { mode = siteMode, workspace, channel } = step.delivery ?? terms.delivery ?? {};
    const isInWorkspace = workspace === undefined ? isDefault : workspace === team;
    return mode !== 'direct' && channel === undefined && isInWorkspace;
  });
}
