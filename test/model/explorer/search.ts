/** Plays every sequence of actions up to a depth, breadth first, so the first story of each fault is a shortest one. */

import { brokenApprovalRules } from '../../legal/approval-rules';
import { actionsIn } from '../actions';
import { faultOfRefusal, judge, needsNoAdmin, newBeginning, nextHonestAction } from '../judge';
import { at, emptyMemory, type Memory } from '../memory';
import { NARROW } from '../narrow';
import { SETUPS, type Setup } from '../setups';
import { type Action, type Shown, wordsOf } from '../story';
import { CORE, type Core } from './core';
import { EXAMPLES } from './examples';
import type { Played } from './site';
import { keyOf } from './state-key';
import { createWorld, type Stored, type World } from './world';

export type SetupName = keyof typeof SETUPS | keyof typeof NARROW;

type Limits = {
  readonly depth?: number;
  /** The most approvals that people start. */
  readonly most?: number;
};

export const SEARCHES: Readonly<Record<SetupName, Played & Limits>> = { ...SETUPS, ...NARROW, ...EXAMPLES };

/** The limits default to the search's own. */
export type Search = Limits & {
  readonly without?: readonly string[];
  readonly core?: Core;
};

export type Finding = { readonly fault: string; readonly story: readonly Action[] };
export type Counts = { readonly states: number; readonly actions: number };

type Story = { readonly action: Action; readonly before?: Story };
type Node = { readonly world: World; readonly memory: Memory; readonly shown?: Shown; readonly story?: Story };

const actionsOf = (story?: Story): Action[] => (story ? [...actionsOf(story.before), story.action] : []);

export const textOf = ({ fault, story }: Finding): string => `${fault}\n    ${story.map(wordsOf).join(' > ')}`;

/** Honest people need no more actions than this to get a new request approved. */
const MAX_HONEST_ACTIONS = 16;

type Play = ReturnType<typeof createWorld>['play'];

/** Whether the newest request asks no one, and those whose turn it is can't get it approved. */
function staysStuck(setup: Setup, play: Play, { world, shown }: Node): boolean {
  const isStuck = shown?.approvals.at(-1)?.steps.some(({ status, awaited }) => status === 'open' && !awaited.length);
  if (!shown || !isStuck) return false;
  const repair = nextHonestAction(setup, shown);
  return repair === undefined || isDeadEnd(setup, play, world, [repair]);
}

function isDeadEnd(setup: Setup, play: Play, world: World, planned: Action[]): boolean {
  if (planned.length === 0) return false;
  let now = world;
  for (let count = 0, next = planned.shift(); next && count < MAX_HONEST_ACTIONS; count += 1) {
    const after = play(now, next);
    if (typeof after !== 'object') return true;
    now = after.world;
    if (planned.length === 0 && after.shown.verdicts[0]?.holder === now.approvals.length - 1) return false;
    next = planned.shift() ?? nextHonestAction(setup, after.shown);
  }
  return true;
}

/** Many states share a stored approval, so each is checked only once. */
function faultOfRecords({ approvals }: World, legal: WeakSet<Stored>): string | undefined {
  for (const stored of approvals) {
    if (legal.has(stored)) continue;
    const [rule] = brokenApprovalRules(stored.state);
    if (rule !== undefined) return `Legal: an approval breaks "${rule}"`;
    legal.add(stored);
  }
  return undefined;
}

/**
 * Yields each finding as it is made. Nothing is played after a fault, because that would only repeat it. The exception
 * is an illegal record, whose harm may show only later.
 */
export function* search(setup: Played & Limits, options: Search): Generator<Finding, Counts> {
  const { depth = setup.depth ?? 4, most = setup.most ?? 3, without = [], core = CORE } = options;
  const { beginning, play } = createWorld(setup, core);
  const seen = new Set<number>();
  const legal = new WeakSet<Stored>();
  let actions = 0;

  /** Returns the action's fault. A new state goes into `next`, unless this is the last level. */
  function tryOut({ world, memory }: Node, story: Story, next?: Node[]): string | undefined {
    const after = play(world, story.action);
    if (after === undefined) return undefined;
    actions += 1;
    if (after === 'refused') return faultOfRefusal(setup, memory, story.action);
    const judged = judge(setup, memory, story.action, after.shown);
    if (judged.fault !== undefined) return judged.fault;
    const key = keyOf(after.world, judged.memory);
    if (!seen.has(key))
      next?.push({
        world: after.world,
        shown: (setup.draft ?? setup.versions) && after.shown,
        memory: judged.memory,
        story,
      });
    seen.add(key);
    return faultOfRecords(after.world, legal);
  }

  function* deadEndsAt(node: Node): Generator<Finding> {
    if (!setup.draft && isDeadEnd(setup, play, node.world, newBeginning(setup, node.memory)))
      yield { fault: 'Honest: the series can never be approved again', story: actionsOf(node.story) };
    if (needsNoAdmin(setup) && staysStuck(setup, play, node))
      yield { fault: 'Honest: an approver’s edit takes an admin to repair', story: actionsOf(node.story) };
  }

  function* expand(node: Node, next?: Node[]): Generator<Finding> {
    yield* deadEndsAt(node);
    for (const action of actionsIn(setup, node.memory, most)) {
      const story = { action, before: node.story };
      const fault = without.includes(action.do) ? undefined : tryOut(node, story, next);
      if (fault !== undefined) yield { fault, story: actionsOf(story) };
    }
  }

  /** An example has many steps, so its search begins at every point of the honest way to an approval. */
  function* honestWay(from: Node): Generator<Finding, Node[]> {
    const way: Node[] = [];
    let [node, action]: [Node | undefined, Action | undefined] = [from, newBeginning(setup, from.memory)[0]];
    while (node && action && way.length < MAX_HONEST_ACTIONS) {
      const story: Story = { action, before: node.story };
      const fault = tryOut(node, story, way);
      if (fault !== undefined) yield { fault, story: actionsOf(story) };
      node = way.find((each) => each.story === story);
      action =
        node?.shown && node.shown.verdicts[0]?.holder === undefined ? nextHonestAction(setup, node.shown) : undefined;
    }
    if (node?.shown?.verdicts[0]?.holder === undefined)
      yield { fault: 'Honest: the example is never approved', story: actionsOf(way.at(-1)?.story) };
    return way.reverse();
  }

  function* afterOpening(from: Node): Generator<Finding, Node[]> {
    const way = [from];
    for (const [index, action] of (setup.opening ?? []).entries()) {
      const node = at(way, index);
      const story = { action, before: node.story };
      const fault = tryOut(node, story, way);
      if (fault === undefined && way.at(-1) !== node) continue;
      yield { fault: fault ?? 'Honest: the opening leads nowhere', story: actionsOf(story) };
      return [];
    }
    return way.slice(-1);
  }

  const empty: Node = { world: beginning, memory: emptyMemory(setup) };
  const [opened] = yield* afterOpening(empty);
  let frontier = opened ? [opened] : [];
  if (opened && setup.draft) frontier = yield* honestWay(opened);
  for (let level = 1; level <= depth; level += 1) {
    const next: Node[] = [];
    for (let node = frontier.pop(); node; node = frontier.pop()) yield* expand(node, level < depth ? next : undefined);
    frontier = next.reverse();
  }
  return { states: seen.size, actions };
}
