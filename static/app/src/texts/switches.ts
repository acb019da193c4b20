import type { RuleDestination, SwitchPosition, SwitchPreview, SwitchView } from '../../../../src/app/contract';
import { list } from '../../../../src/base/shared/format';
import { plural } from './plural';

type Count = SwitchPreview['open']['offered'];
const countLabel =
  (one: string, other: string) =>
  ({ count, isCut }: Count): string =>
    plural(count, one, isCut ? `More than ${other}` : other);

const POSITIONS = { off: 'Off', shadow: 'Shadow', on: 'On' };

export const switchesTexts = {
  open: 'Open Switches',
  offFor: (targets: readonly Pick<SwitchView, 'kind' | 'name'>[]) =>
    `Routing is off for ${list(targets.map(({ kind, name }) => `the ${kind} ${name}`))}.`,
  intro:
    'Start in shadow mode: Baton only records who it would choose, or what it would post. You see what a switch changes before you confirm it.',
  what: { switches: 'switches', channels: 'channels', preview: 'what would change' },
  positions: POSITIONS,
  openPools: 'Open Pools',
  openRouting: 'Open Routing rules',
  related: ({ name, position }: { name: string; position: SwitchPosition }) =>
    position === 'on' ? name : `${name} (${POSITIONS[position].toLowerCase()})`,

  space: {
    title: 'Routing in spaces',
    empty: 'A space gets a switch once it has routing rules.',
    related: (pools: readonly string[]) => `Routes to ${pools.join(', ')}`,
    off: 'Baton routes nothing in this space. Assignees and rules stay as they are.',
  },
  pool: {
    title: 'Pools',
    empty: 'No pools yet.',
    related: (spaces: readonly string[]) =>
      spaces.length === 0 ? 'No rule uses it' : `Gets work from ${spaces.join(', ')}`,
    off: 'Baton skips the rules of this pool, so the next matching rule decides. It stops asking the pool about urgent work. Members keep their work and can reassign it.',
  },
  shadow: 'Baton records who it would choose for new work items. It asks nobody and sets no assignee.',
  rulesBelow: 'The rules below this pool’s rules don’t get that work either.',
  on: 'New work items are offered or assigned as their rules say. Those that came in meanwhile stay as they are.',

  title: {
    off: (name: string) => `Turn off routing for ${name}?`,
    shadow: (name: string) => `Start shadow mode for ${name}?`,
    on: (name: string) => `Turn on routing for ${name}?`,
  },
  confirm: { off: 'Turn off', shadow: 'Start shadow mode', on: 'Turn on' },
  done: {
    off: (name: string) => `Routing for ${name} is off`,
    shadow: (name: string) => `Routing for ${name} is in shadow mode`,
    on: (name: string) => `Routing for ${name} is on`,
  },
  failed: 'Couldn’t change the switch',
  inRouting: {
    shadow: (space: string) => `Routing in ${space} is in shadow mode`,
  },
  shadowFirst: 'Try shadow mode first',

  offersEnd: countLabel('# open offer ends.', '# open offers end.'),
  offersStay: countLabel('# open offer can still be accepted.', '# open offers can still be accepted.'),
  waitingEnds: countLabel(
    '# waiting work item is paused until routing is on again.',
    '# waiting work items are paused until routing is on again.',
  ),
  waitingMoves: countLabel(
    '# waiting work item goes to the next matching rule, if there is one.',
    '# waiting work items go to the next matching rule, if there is one.',
  ),
  resumes: 'Work items whose routing was interrupted are routed again.',
  tested: (count: number, spaces: readonly string[]) =>
    plural(
      count,
      `If the latest work item in ${spaces.join(', ')} came in again`,
      `If the latest # work items in ${spaces.join(', ')} came in again`,
    ),
  untested: 'There are no work items that you can see to try it with.',
  before: 'Now',
  after: 'Afterward',
  destination({ pool, isShadow }: RuleDestination, count: number): string {
    if (pool === undefined) return `${count} not routed`;
    return isShadow ? `${count} only recorded for ${pool}` : `${count} routed to ${pool}`;
  },
  choices: {
    title: 'What shadow mode recorded',
    item: 'Work item',
    chosen: 'Baton’s choice',
    assignee: 'Assignee in Jira',
    none: 'Nobody',
    waits: 'Would have waited',
  },

  channel: {
    title: 'Slack channels',
    empty: 'No definition or pool uses a channel.',
    usedBy: (workspace: string, names: readonly string[]) =>
      names.length === 0 ? `${workspace} · Not in use` : [workspace, ...names].join(' · '),
    asDefault: 'Approvals that use the default channel',
    off: 'People get direct messages instead. “Tell others when approved” skips the channel. Messages that are already in the channel stay there.',
    on: (name: string) =>
      `Everyone in ${name} can read the titles of work items and pages there, even without access to Jira or Confluence. Restricted ones never go to a channel.`,
    shadow:
      'People get direct messages instead, and History shows what Baton would have posted. Messages that are already in the channel stay there.',
    shared: 'People from other companies are in this channel.',
    question: {
      off: (name: string) => `Turn off ${name}?`,
      shadow: (name: string) => `Start shadow mode for ${name}?`,
      on: (name: string) => `Post in ${name}?`,
    },
    done: {
      off: (name: string) => `Baton no longer asks in ${name}`,
      shadow: (name: string) => `${name} is in shadow mode`,
      on: (name: string) => `Baton can post in ${name}`,
    },
    affects: 'This changes new messages for:',
  },
};
