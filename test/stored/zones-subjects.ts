import type { World } from '../../sandbox/world/world';
import { slackUser } from '../support/help-desk';
import { WAITING_WORLD } from './waiting-subjects';

const ZONES = { [slackUser('eva')]: 'America/Los_Angeles', [slackUser('ida')]: 'Asia/Tokyo' };

/** Eva's Slack profile is in Los Angeles, and Ida's is in Tokyo. */
export const ZONES_WORLD: World = {
  ...WAITING_WORLD,
  workspaces: WAITING_WORLD.workspaces.map((workspace) => ({
    ...workspace,
    members: workspace.members.map((member) => ({ ...member, tz: ZONES[member.userId] ?? member.tz })),
  })),
};
