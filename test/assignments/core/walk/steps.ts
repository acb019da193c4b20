import * as fc from 'fast-check';
import { POSITIONS, type SwitchPosition } from '../../../../src/assignments/core/codes';
import type { AssignmentCommand } from '../../../../src/assignments/core/command';
import type { Fields } from './jira-item';
import {
  anyOrdinarySetup,
  anySetup,
  mostly,
  NAMES,
  type Name,
  POOLS,
  type PoolName,
  type RuleOptions,
  type Setup,
} from './setup';

/** What can happen in a story. A role keeps most steps meaningful, whatever came before them. */

export type Who = Name | 'the person asked last' | 'the person asked first' | 'the assignee';

type CommandType = AssignmentCommand['type'];
export type CommandStep = { readonly type: CommandType; readonly by: Who; readonly to?: Who; readonly pool?: PoolName };

export type EditStep = {
  readonly type: 'edit';
  readonly by: Who;
  readonly assignee?: Who | 'themselves' | 'no one';
} & Partial<Omit<Fields, 'assignee'>>;

/** A pool stands for all of its people. */
export type PoolStep = { readonly type: 'join' | 'leave' | 'fill-up' | 'get-room'; readonly who: Who | PoolName };

export type Step =
  | PoolStep
  | CommandStep
  | EditStep
  | { readonly type: 'go-away'; readonly who: Who; readonly hours: number; readonly inMinutes?: number }
  | { readonly type: 'come-back'; readonly who: Who }
  | { readonly type: 'publish'; readonly change: Partial<RuleOptions> }
  | { readonly type: 'switch'; readonly what: PoolName | 'the space'; readonly position: SwitchPosition }
  | { readonly type: 'wait'; readonly minutes: number };

/** When a story begins, in minutes after Monday at midnight. */
export const STARTS = {
  'Tuesday 02:00': 26 * 60,
  'Tuesday 08:50': 32 * 60 + 50,
  'Tuesday 11:00': 35 * 60,
  'Tuesday 19:30': 43 * 60 + 30,
  'Friday 16:45': 112 * 60 + 45,
  'Saturday 02:00': 122 * 60,
  'Monday 07:30': 175 * 60 + 30,
};

/** Eva creates the work item. After the last step, no one answers any more. */
export type Story = {
  readonly setup: Setup;
  readonly start: keyof typeof STARTS;
  readonly priority: Fields['priority'];
  readonly assignee?: Name;
  /** What happens just before the work item is created. */
  readonly before?: readonly Step[];
  readonly steps: readonly Step[];
};

const anyName = fc.constantFrom(...NAMES);
const usually = (...roles: readonly Who[]): fc.Arbitrary<Who> =>
  fc.oneof({ weight: 4, arbitrary: fc.constantFrom(...roles) }, { weight: 1, arbitrary: anyName });
const askedPerson = usually('the person asked last', 'the person asked first');
const lead = usually('Lea', 'Max');
const personInCharge = usually('the assignee', 'Lea', 'Max');
const anyone = fc.oneof(anyName, fc.constantFrom<Who>('the assignee', 'the person asked last'));
const passer = usually('the person asked last', 'the assignee', 'the person asked first', 'Lea');

type Weighted<T> = { readonly weight: number; readonly arbitrary: fc.Arbitrary<T> };

/** A new command needs a row here, and one in `EFFECTS` in `deeds.ts`. */
const COMMANDS: Record<CommandType, Weighted<Omit<CommandStep, 'type'>>> = {
  accept: { weight: 10, arbitrary: fc.record({ by: askedPerson }) },
  decline: { weight: 4, arbitrary: fc.record({ by: askedPerson }) },
  reassign: {
    weight: 10,
    arbitrary: fc.oneof(
      fc.record({ by: passer }),
      fc.record({ by: passer, to: anyName }),
      fc.record({ by: passer, pool: fc.constantFrom(...POOLS) }),
    ),
  },
  assign: { weight: 4, arbitrary: fc.record({ by: lead, to: fc.option(anyone, { nil: undefined }) }) },
  'take-over': { weight: 2, arbitrary: fc.record({ by: anyone }) },
  'hand-over': { weight: 2, arbitrary: fc.record({ by: personInCharge }) },
  'route-again': { weight: 2, arbitrary: fc.record({ by: personInCharge }) },
  request: { weight: 1, arbitrary: fc.record({ by: anyName }) },
  'leave-unassigned': { weight: 1, arbitrary: fc.record({ by: lead }) },
  release: { weight: 1, arbitrary: fc.record({ by: personInCharge }) },
};

const worker = usually('the assignee', 'the person asked last', 'the person asked first');
const anyStatus = fc.constantFrom<Fields['status']>('in progress', 'to do', 'waiting', 'done');

const EDITS: readonly Weighted<Omit<EditStep, 'type'>>[] = [
  { weight: 10, arbitrary: fc.record({ by: anyone, priority: mostly(2, 'Highest', 'Medium') }) },
  {
    weight: 7,
    arbitrary: fc.record({ by: anyone, assignee: fc.oneof(anyName, fc.constantFrom('themselves', 'no one')) }),
  },
  { weight: 9, arbitrary: fc.record({ by: worker, status: anyStatus }) },
  { weight: 3, arbitrary: fc.record({ by: anyName, status: fc.constant('to do') }) },
  {
    weight: 1,
    arbitrary: fc.record({ by: anyone, status: anyStatus, assignee: fc.constantFrom('themselves', 'no one', 'Dev') }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      by: anyone,
      priority: fc.constant('Highest'),
      assignee: fc.constantFrom('themselves', 'Dev'),
    }),
  },
];

const anyMode = fc.constantFrom<RuleOptions['mode']>('automatic', 'suggest', 'shadow', 'off');
const anyRuleChange = fc.oneof(
  fc.constant({}),
  fc.record({ matchesAll: fc.constantFrom(true, false) }),
  fc.record({ mode: anyMode }),
  fc.record({ lastMode: anyMode }),
  fc.record({ hasFallback: fc.boolean() }),
  fc.record({ acceptMinutes: fc.constantFrom(5, 30) }),
);

const withType = <const Type extends string, T>(type: Type, { weight, arbitrary }: Weighted<T>) => ({
  weight,
  arbitrary: arbitrary.map((rest) => ({ type, ...rest })),
});

const anyStep: fc.Arbitrary<Step> = fc.oneof(
  withType('wait', {
    weight: 22,
    arbitrary: fc.record({ minutes: fc.constantFrom(1, 6, 12, 25, 45, 70, 130, 420, 1500) }),
  }),
  ...(Object.keys(COMMANDS) as CommandType[]).map((type) => withType(type, COMMANDS[type])),
  ...EDITS.map((edit) => withType('edit', edit)),
  withType('go-away', {
    weight: 6,
    arbitrary: fc.record({
      who: usually('the assignee', 'the person asked last', 'Ana', 'Lea'),
      hours: fc.constantFrom(72, 3),
      inMinutes: mostly(3, undefined, 20),
    }),
  }),
  withType('come-back', { weight: 1, arbitrary: fc.record({ who: usually('the assignee', 'Ana', 'Lea') }) }),
  withType('publish', { weight: 4, arbitrary: fc.record({ change: anyRuleChange }) }),
  withType('switch', {
    weight: 3,
    arbitrary: fc.record({ what: fc.constantFrom(...POOLS, 'the space'), position: mostly(1, 'on', ...POSITIONS) }),
  }),
);

export const anyStory: fc.Arbitrary<Story> = fc.record({
  steps: fc.array(anyStep, { maxLength: 10, size: 'max' }),
  setup: anySetup,
  start: fc.constantFrom(...(Object.keys(STARTS) as Story['start'][])),
  priority: mostly(2, 'Highest', 'Medium'),
  assignee: mostly<Name | undefined>(12, undefined, 'Dev', 'Ana', 'Eva'),
});

const member = fc.constantFrom<Who>('Eva', 'Dev', 'Eva', 'Dev', 'Ana', 'Ben', 'the person asked last');
const members = fc.oneof(member, fc.constantFrom<PoolName>('Incidents', 'Incidents', 'Support'));

const anyLossOfRoom: fc.Arbitrary<Step> = fc.oneof(
  withType('fill-up', { weight: 3, arbitrary: fc.record({ who: members }) }),
  withType('leave', { weight: 2, arbitrary: fc.record({ who: members }) }),
  withType('go-away', {
    weight: 2,
    arbitrary: fc.record({ who: member, hours: fc.constantFrom(3, 30), inMinutes: mostly(3, undefined, 20) }),
  }),
);

const anyOrdinaryStep: fc.Arbitrary<Step> = fc.oneof(
  withType('wait', { weight: 25, arbitrary: fc.record({ minutes: fc.constantFrom(6, 25, 45, 130, 420, 1500) }) }),
  ...(Object.keys(COMMANDS) as CommandType[]).map((type) => withType(type, COMMANDS[type])),
  withType('decline', { weight: 15, arbitrary: fc.record({ by: fc.constant('the person asked last') }) }),
  withType('edit', { weight: 4, arbitrary: fc.record({ by: anyone, status: anyStatus }) }),
  { weight: 20, arbitrary: anyLossOfRoom },
  withType('get-room', { weight: 12, arbitrary: fc.record({ who: members }) }),
  withType('join', { weight: 10, arbitrary: fc.record({ who: members }) }),
  withType('come-back', { weight: 4, arbitrary: fc.record({ who: member }) }),
  withType('publish', { weight: 2, arbitrary: fc.record({ change: fc.record({ lastHasFallback: fc.boolean() }) }) }),
  withType('switch', {
    weight: 2,
    arbitrary: fc.record({ what: fc.constant('Incidents'), position: fc.constantFrom(...POSITIONS) }),
  }),
);

/** Work that never becomes urgent, while people join and leave its pools, and their capacities fill. */
export const anyOrdinaryStory: fc.Arbitrary<Story> = fc.record({
  steps: fc.array(anyOrdinaryStep, { maxLength: 10, size: 'max' }),
  before: fc.array(anyLossOfRoom, { maxLength: 4, size: 'max' }),
  setup: anyOrdinarySetup,
  start: fc.constantFrom(...(Object.keys(STARTS) as Story['start'][])),
  priority: fc.constant('Medium'),
});
