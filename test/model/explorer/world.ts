/**
 * One line of approvals on the real core. This stands in for the store and the relay, with empty queues: every message
 * arrives at once, and Baton notices every edit, move, absence, and leaver at once.
 */

import { applyFactsBeforeLookups } from '../../../src/approvals/core/apply-facts';
import { start } from '../../../src/approvals/core/commands/start';
import { seenOf } from '../../../src/approvals/core/content/seen';
import { nextRequesterCheckAt, nextTickAt } from '../../../src/approvals/core/deadlines/clock';
import { isExpired, isLookupDue } from '../../../src/approvals/core/deadlines/due';
import { expiryOf } from '../../../src/approvals/core/deadlines/overdue';
import type { Readers } from '../../../src/approvals/core/deadlines/time-to-object';
import type { FreshApprovalFacts } from '../../../src/approvals/core/fresh';
import type { Approval, Approver, Step } from '../../../src/approvals/core/model';
import {
  type ApprovalClick,
  type ApprovalPersonCommand,
  isHousekeeping,
} from '../../../src/approvals/core/person-command';
import { type ApprovalRun, append, applyAll, eventsOf, startRun } from '../../../src/approvals/core/run';
import { inScope } from '../../../src/approvals/core/scope';
import { carriedOver } from '../../../src/approvals/core/steps/chosen';
import { currentApprovers, indexesOf, isDelegate, isUndecided } from '../../../src/approvals/core/steps/steps';
import { needsRenewal, renewalOf, restartsOnce } from '../../../src/approvals/core/verdict/follow-up';
import { type AccountId, type PersonId, toAccountId, toApprovalId } from '../../../src/base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { err, ok } from '../../../src/base/shared/result';
import type { ActorRights, VerifiedActor } from '../../../src/site/subjects/core/rights';
import { BEN } from '../../support/builders';
import { at } from '../memory';
import { otherContent, otherSpace, PEOPLE, ROLE, type Setup } from '../setups';
import { type Action, type Asked, type Shown, type ShownApproval, type ShownStep, wordsOf } from '../story';
import { commandOf } from './commands';
import type { Core } from './core';
import { createSite, type Facts, idOf, LABEL, personOf } from './site';

export const ORIGIN = Date.UTC(2030, 0, 7);
const MAX_RESULTS = 20_000;
const PAUSE_MINUTES = 30;
const ABSENCE_MS = 300 * DAY_MS;

/** The latest request to one reader. */
type Request = { readonly step: number; readonly to: PersonId; readonly round: number; readonly at: number };

export type Stored = {
  readonly state: Approval;
  readonly sequence: number;
  readonly requests: readonly Request[];
  readonly shown: ShownApproval;
  readonly serial: number;
  /** Filled in by the search. */
  key?: { readonly low: number; readonly high: number; readonly instants: readonly number[] };
};

type Settled = { readonly stored: Stored; readonly asked: readonly Omit<Asked, 'n'>[]; readonly isRenewing: boolean };

/** An action takes a millisecond, and only waiting changes the minute. */
export type World = Facts & { readonly hasLabel: boolean; readonly line: readonly Stored[] };

/** The world while an action is played. */
type Play = { -readonly [Key in keyof World]: World[Key] } & { readonly asked: Asked[] };

type Work = { readonly action?: Extract<Action, { n: number }>; readonly click?: ApprovalClick };

export const minuteOf = (instant: number): number => Math.floor((instant - ORIGIN) / MINUTE_MS);
const idAt = (n: number) => toApprovalId(`apr-${n}`);
const statesOf = ({ line }: World): Approval[] => line.map(({ state }) => state);

const ALL_ACTIVE = new Map(PEOPLE.map(idOf).map((id): [PersonId, ActorRights] => [id, ok({ id } as VerifiedActor)]));
const WITHOUT_BEN = new Map([...ALL_ACTIVE, [BEN, err('inactive' as const)]]);
const WITHOUT_OLI = new Map([...ALL_ACTIVE, [idOf('oli'), err('no-access' as const)]]);
/** Ben never leaves in a story with Oli. */
function rightsIn({ isBenGone, hasOliAccess }: Facts): FreshApprovalFacts['rights'] {
  if (isBenGone) return WITHOUT_BEN;
  return hasOliAccess ? ALL_ACTIVE : WITHOUT_OLI;
}
const NO_CHOICES: FreshApprovalFacts['chosen'] = new Map();

export function createWorld(setup: Setup, core: Core) {
  const { definition, read, roleOf, lookUp } = createSite(setup);
  const beginning: World = {
    at: ORIGIN,
    content: 'small',
    space: setup.beginsIn ?? 'HOME',
    rules: [],
    isBenGone: false,
    hasOliAccess: false,
    isSecured: false,
    hasLabel: false,
    line: [],
  };

  function readersOf(world: Facts, { requests }: Stored, index: number): Readers {
    const present = PEOPLE.map(idOf).filter((id) => id !== BEN || !world.isBenGone);
    const arrivalOf = (id: PersonId) => requests.find(({ step, to }) => step === index && to === id)?.at;
    return new Map(present.map((id) => [id, { arrivedAt: arrivalOf(id), rules: id === BEN ? world.rules : [] }]));
  }

  function freshFor(world: Facts, stored: Stored, { action }: Work): FreshApprovalFacts {
    const reading = read(world);
    const { state } = stored;
    // A command finds the approval up to date with its subject, except that a rejected one may still admit outsiders.
    const isCurrent = action && !(state.sharing && state.status === 'rejected');
    const approval = isCurrent ? state : applyFactsBeforeLookups(startRun(stored, world.at), reading).approval;
    const indexes = (which: (step: Step) => boolean) => indexesOf(approval.steps, which);
    const isLookedUp = (step: Step) =>
      action?.do === 'undo' ? 'openedAt' in step : step.status === 'open' || step.status === 'resolving';
    // A manager's command rests on no place.
    const needsLookups = action === undefined || !['rita', 'ada'].includes(action.by);
    const lookups = needsLookups ? indexes(isLookedUp).map((index) => lookUp(world, approval, index)) : [];
    const expired = indexes((step) => isExpired(step, world.at));
    const readers = new Map(expired.map((index) => [index, readersOf(world, stored, index)]));
    const facts: Omit<FreshApprovalFacts, symbol> = {
      at: world.at,
      reading,
      lookups,
      rights: rightsIn(world),
      outsiders: ALL_ACTIVE,
      role: action && roleOf(world, action.by),
      chosen: NO_CHOICES,
      readers,
      workdays: state.due && new Map([[0, { startsAt: world.at, workFrom: world.at, nextDayFrom: world.at + DAY_MS }]]),
    };
    return facts as FreshApprovalFacts;
  }

  function run(facts: Facts, stored: Stored, work: Work) {
    const { action, click } = work;
    const first = startRun(stored, facts.at);
    const command = action && commandOf(action, { at: facts.at, seen: seenOf(stored.state), unseen: unseenIn(facts) });
    const call = <C extends ApprovalPersonCommand>(given: C) => ({ id: 'call', receivedAt: facts.at, command: given });
    if (action && command && isHousekeeping(command))
      return core.doHousekeeping(
        first,
        call(command),
        ok({ id: command.by.id } as VerifiedActor),
        roleOf(facts, action.by),
      );
    return core.processApproval(
      first,
      { clicks: click ? [click] : [], call: command && call(command) },
      freshFor(facts, stored, work),
    );
  }

  const unseenIn = ({ space, content }: Facts): string =>
    read({ space, isSecured: false, content: otherContent(content) }).content.digest;

  /** Runs one approval until nothing is due. */
  function settle(facts: Facts, before: Stored, processed: ApprovalRun): Settled {
    const done = withRequesterChecked(processed);
    if (done.transitions.length === 0) return { stored: before, asked: [], isRenewing: false };
    const { approval: state } = done;
    const { requests, asked } = sendRequests(facts, before, state);
    const stored = toStored(state, done.now.sequence - 1, requests);
    const isRenewing = eventsOf(done).some(({ type }) => type === 'approval.renewing' || type === 'approval.lapsed');
    if (!state.steps.some((step) => isLookupDue(step, facts.at))) return { stored, asked, isRenewing };
    const next = settle(facts, stored, run(facts, stored, {}).run);
    return { ...next, asked: [...asked, ...next.asked] };
  }

  /** Many states share an approval, and what happens to it doesn't depend on the others. */
  const results = new Map<string, Settled | false>();

  function once(facts: Facts, what: string, work: () => Settled | undefined): Settled | undefined {
    const { at: now, content, space, rules, isBenGone } = facts;
    const absences = rules.length === 0 ? '' : rules.map(({ from, until, to }) => `${from}-${until}${to}`);
    const key = `${what} ${now - ORIGIN}${content[0]}${space[0]}${Number(isBenGone)}${Number(facts.hasOliAccess)}${Number(facts.isSecured)}${absences}`;
    const known = results.get(key);
    if (known !== undefined) return known || undefined;
    if (results.size >= MAX_RESULTS) results.clear();
    const result = work();
    results.set(key, result ?? false);
    return result;
  }

  /** Returns false if Baton refuses the work. */
  function process(play: Play, n: number, work: Work = {}): boolean {
    const stored = at(play.line, n);
    const what = work.action ? wordsOf(work.action) : (work.click?.by ?? '');
    const settled = once(play, `${stored.serial} ${what}`, () => {
      const { run: done, refusal } = run(play, stored, work);
      const isUnapplied = work.click && !eventsOf(done).some(({ type }) => type === 'decision.made');
      return refusal === undefined && !isUnapplied ? settle(play, stored, done) : undefined;
    });
    return store(play, n, settled);
  }

  function store(play: Play, n: number, settled: Settled | undefined): boolean {
    if (settled === undefined) return false;
    play.line = play.line.toSpliced(n, 1, settled.stored);
    for (const { step, who } of settled.asked) play.asked.push({ n, step, who });
    const { state } = settled.stored;
    if (!settled.isRenewing || !needsRenewal(state, statesOf(play), idAt(play.line.length))) return true;
    const carried = renewalOf(state, definition, read(play).state.subject, play.at);
    if (carried.ok) begin(play, state.requester, carried.value);
    return true;
  }

  function begin(play: Play, requester: AccountId, carried?: ReturnType<typeof carriedOver>): boolean {
    const n = play.line.length;
    const settled = once(play, `start ${n} ${requester} ${JSON.stringify(carried)}`, () => {
      const { state, content: basis } = read(play);
      const chosen = setup.isDirect && [{ step: 0, people: ROLE.HOME.map(toAccountId) }];
      const about = { ...state, chosen, ...carried, id: idAt(n), basis, requester, automatic: false };
      const started = inScope(definition.scope, state.subject) ? start(definition, about, play.at) : undefined;
      if (!started?.ok) return undefined;
      const stored = toStored(started.value.next, 0, []);
      return settle(play, stored, append(startRun(stored, play.at), started.value));
    });
    return store(play, n, settled);
  }

  function restart(play: Play, action: Extract<Action, { n: number }>): boolean {
    const { state } = at(play.line, action.n);
    const caller = { id: toAccountId(action.by), role: roleOf(play, action.by) };
    const isThere = state.status === 'pending' || state.shelved?.as !== 'deleted';
    const isUsedUp = restartsOnce(state) && statesOf(play).some(({ follows }) => follows === state.id);
    if (!isThere || isUsedUp || !core.may(state, caller, 'restart')) return false;
    if (state.status === 'pending' && !process(play, action.n, { action })) return false;
    return begin(play, state.requester, carriedOver(state, definition, play.at));
  }

  function processAll(play: Play, isConcerned: (approval: Approval) => boolean): true {
    for (const n of play.line.keys()) if (isConcerned(at(play.line, n).state)) process(play, n);
    return true;
  }

  function changeAbsence(play: Play, to?: readonly PersonId[]): true {
    const from = play.at;
    const rule = { id: 'rule', person: BEN, definitions: 'all', createdAt: ORIGIN, createdBy: BEN } as const;
    const ended = play.rules.map((each) => ({ ...each, until: Math.min(each.until, from) }));
    play.rules = to === undefined ? ended : [...ended, { ...rule, from, until: ORIGIN + ABSENCE_MS, to }];
    return processAll(play, isPending);
  }

  function lateClick(play: Play, { n, step, by }: Extract<Action, { do: 'late-click' }>): boolean | undefined {
    const { state } = at(play.line, n);
    const dueAt = expiryOf(at(state.steps, step));
    if (dueAt === undefined || minuteOf(dueAt) !== minuteOf(play.at) + minutesToClock(play)) return undefined;
    play.at += minutesToClock(play) * MINUTE_MS;
    const command = { type: 'decide', by: idOf(by), kind: 'reject', via: 'slack', step, seen: seenOf(state) } as const;
    const click = { id: 'click', correlation: 'click', receivedAt: dueAt - 1, by: idOf(by), command };
    return process(play, n, { click }) && processAll(play, isDueIn(play));
  }

  function pause(play: Play): true | undefined {
    if (minutesToClock(play) >= PAUSE_MINUTES) return undefined;
    const since = play.at;
    play.at += PAUSE_MINUTES * MINUTE_MS;
    for (const [n, stored] of play.line.entries())
      store(play, n, settle(play, stored, core.extendDeadlines(startRun(stored, play.at), { since, until: play.at })));
    return processAll(play, isDueIn(play));
  }

  function wait(play: Play, minutes: number): true | undefined {
    if (minutes <= 0 || minutes === Number.POSITIVE_INFINITY) return undefined;
    play.at += minutes * MINUTE_MS;
    return processAll(play, isDueIn(play));
  }

  /** Returns whether Baton accepts the action, or undefined if the action makes no sense now. */
  function act(play: Play, action: Action): boolean | undefined {
    switch (action.do) {
      case 'start':
        return begin(play, toAccountId(action.by));
      case 'restart':
        return restart(play, action);
      case 'edit':
      case 'move':
        if (action.do === 'edit') play.content = otherContent(play.content);
        else play.space = otherSpace(play.space);
        return processAll(play, followsSubject);
      case 'access':
        play.hasOliAccess = !play.hasOliAccess;
        return true;
      case 'secure':
        play.isSecured = !play.isSecured;
        return processAll(play, followsSubject);
      case 'away':
        return changeAbsence(play, []);
      case 'delegate':
        return changeAbsence(play, [idOf('tom')]);
      case 'back':
      case 'leave':
        play.isBenGone = action.do === 'leave';
        return changeAbsence(play);
      case 'wait':
      case 'wait-almost':
        return wait(play, minutesToClock(play) - (action.do === 'wait' ? 0 : 1));
      case 'pause':
        return pause(play);
      case 'late-click':
        return lateClick(play, action);
      default:
        return process(play, action.n, { action });
    }
  }

  let serial = 0;

  function toStored(state: Approval, sequence: number, requests: readonly Request[]): Stored {
    const { requester, follows, status, steps } = state;
    const shown = {
      requester: personOf(requester),
      follows: follows && Number(follows.slice('apr-'.length)),
      outcome: status === 'pending' ? undefined : status,
      steps: steps.map((step, index) => showStep(state, step, index)),
    };
    serial += 1;
    return { state, sequence, requests, shown, serial, key: undefined };
  }

  function showStep(approval: Approval, step: Step, index: number): ShownStep {
    const awaited = step.status === 'open' ? step.approvers.filter(isUndecided) : [];
    const readers = awaited.flatMap((each) => [each, ...each.delegates]);
    const namesOf = (approvers: readonly { id: PersonId }[]) => approvers.map(({ id }) => personOf(id));
    return {
      status: step.status === 'resolving' ? 'waiting' : step.status,
      awaited: namesOf(awaited),
      decided: namesOf(currentApprovers(step).filter(({ decision }) => decision)),
      warned: namesOf(readers.filter(({ id }) => core.changedSinceAsked(approval, index, id))),
    };
  }

  function copiesOf(all: readonly Approval[], hasOpen: boolean): Shown['copies'] {
    const copies: Record<string, boolean> = {};
    if (!setup.isDirect) copies.JQL = core.toStateProperty(all).approved.length > 0;
    // Beside an open approval, the lozenge shows that one.
    const isApproved = core.toLozenge(all)?.label.startsWith('Approved') === true;
    if (!hasOpen || isApproved) copies['the lozenge'] = isApproved;
    return copies;
  }

  function show(play: Play, minutes: number): Shown {
    const all = statesOf(play);
    const { holds, by, open } = core.verdictOf(all, play.at);
    const hasApproved = all.some(({ status }) => status === 'approved');
    const wanted = hasApproved ? core.wantedState(LABEL, all, play.at) : undefined;
    if (wanted !== undefined) play.hasLabel = wanted === 'added';
    return {
      minutes,
      asked: play.asked,
      line: play.line.map(({ shown }) => shown),
      holds: all.map((each) => each.status === 'approved' && core.forScripts(each, all, play.at).holds),
      holder: holds ? all.findIndex(({ id }) => id === by) : undefined,
      copies: hasApproved ? copiesOf(all, open !== undefined) : {},
      hasLabel: play.hasLabel,
    };
  }

  function playAction(before: World, action: Action): { world: World; shown: Shown } | 'refused' | undefined {
    const { content, space, rules, isBenGone, hasOliAccess, isSecured, hasLabel, line } = before;
    const play: Play = {
      at: before.at + 1,
      content,
      space,
      rules,
      isBenGone,
      hasOliAccess,
      isSecured,
      hasLabel,
      line,
      asked: [],
    };
    const isAccepted = act(play, action);
    if (!isAccepted) return isAccepted === false ? 'refused' : undefined;
    for (const { id } of core.overruledAmong(statesOf(play))) {
      const n = play.line.findIndex(({ state }) => state.id === id);
      const cancel = { type: 'cancel', by: { type: 'system' }, reason: 'overruled' } as const;
      const stored = at(play.line, n);
      const cancelled = () => settle(play, stored, applyAll(startRun(stored, play.at), [cancel]));
      store(play, n, once(play, `${stored.serial} overruled`, cancelled));
    }
    return { world: play, shown: show(play, minuteOf(play.at) - minuteOf(before.at)) };
  }

  return { beginning, play: playAction };
}

/** The requester is always there. */
function withRequesterChecked(run: ApprovalRun): ApprovalRun {
  const isDue = (nextRequesterCheckAt(run.approval) ?? Number.POSITIVE_INFINITY) <= run.now.at;
  const { requester } = run.approval;
  return isDue ? applyAll(run, [{ type: 'note-requester', requester, isGone: false, away: [] }]) : run;
}

/** A reader gets one request for each of their rounds. */
function sendRequests({ at: now }: Facts, before: Stored, { steps }: Approval) {
  let { requests } = before;
  const asked: Omit<Asked, 'n'>[] = [];
  const send = (step: number, to: PersonId, { round }: Approver): void => {
    const last = requests.find((each) => each.step === step && each.to === to);
    if (last?.round === round) return;
    requests = [...requests.filter((each) => each !== last), { step, to, round, at: now }];
    asked.push({ step, who: personOf(to) });
  };
  for (const step of indexesOf(steps, ({ status }) => status === 'open')) {
    for (const approver of at(steps, step).approvers.filter(isUndecided)) {
      const delegates = approver.delegates.filter(({ id }) => isDelegate(approver, id, now));
      for (const { id } of [approver, ...delegates]) send(step, id, approver);
    }
  }
  return { requests, asked };
}

const isPending = ({ status }: Approval): boolean => status === 'pending';
const followsSubject = ({ status }: Approval): boolean => status === 'pending' || status === 'approved';

/** Daily lookups find nothing here, so they don't count as a clock. */
const clockOf = (approval: Approval): number =>
  nextTickAt({ ...approval, routineAfter: Number.POSITIVE_INFINITY }) ?? Number.POSITIVE_INFINITY;

const isDueIn = (world: World) => (approval: Approval) => clockOf(approval) <= world.at;

/** The end of an absence is too far away to wait for. */
function minutesToClock(world: World): number {
  const next = Math.min(...statesOf(world).map(clockOf));
  return next < ORIGIN + ABSENCE_MS ? minuteOf(next) - minuteOf(world.at) : Number.POSITIVE_INFINITY;
}
