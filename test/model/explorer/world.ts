/**
 * The approvals of one subject on the real core. This stands in for the store and the relay, with empty queues: every message
 * is accepted at once, and Baton notices every edit, move, absence, and leaver at once.
 */

import { applyFactsBeforeLookups } from '../../../src/approvals/core/apply-facts';
import type { ApprovalCommand } from '../../../src/approvals/core/command';
import { lacksConditions } from '../../../src/approvals/core/commands/conditions/adopt-conditions';
import { questionsIn } from '../../../src/approvals/core/commands/questions';
import { seenOf } from '../../../src/approvals/core/content/seen';
import { withImpliedWatch } from '../../../src/approvals/core/content/watch-policy';
import { nextRequesterCheckAt, nextTickAt } from '../../../src/approvals/core/deadlines/clock';
import { isExpired, isLookupDue } from '../../../src/approvals/core/deadlines/due';
import { nextReminderAt } from '../../../src/approvals/core/deadlines/last-call';
import { expiryOf, keepsWaiting, silenceClockOf } from '../../../src/approvals/core/deadlines/overdue';
import type { Readers } from '../../../src/approvals/core/deadlines/time-to-object';
import {
  awaitsEditRenewal,
  editRenewalAt,
  renewalRequestersOf,
} from '../../../src/approvals/core/editors/edit-renewal';
import { recordEditsWhileOpen } from '../../../src/approvals/core/editors/editors';
import { editMarkOf, hasRead } from '../../../src/approvals/core/editors/vouching';
import type { FreshApprovalFacts } from '../../../src/approvals/core/fresh';
import type { Approval, Approver, EditRenewalFault, RenewalFault, Step } from '../../../src/approvals/core/model';
import {
  type ApprovalClick,
  type ApprovalPersonCommand,
  isHousekeeping,
  needsRole,
} from '../../../src/approvals/core/person-command';
import { isRequestedAgainByBaton } from '../../../src/approvals/core/rule/watch-rule';
import { type ApprovalRun, append, applyAll, eventsOf, startRun } from '../../../src/approvals/core/run';
import { inScope } from '../../../src/approvals/core/scope';
import type { CarriedOver } from '../../../src/approvals/core/steps/chosen';
import { isPortalRequest } from '../../../src/approvals/core/steps/stand-in';
import { indexesOf, isDelegate, isUndecided } from '../../../src/approvals/core/steps/steps';
import { tiedIn } from '../../../src/approvals/core/steps/vote';
import { findTables } from '../../../src/approvals/core/table/coverage';
import { editorSourceOf, renewedByValidity, takenOverBy } from '../../../src/approvals/core/turns/next-request';
import { needsRenewal, renewalOf, restartsOnce } from '../../../src/approvals/core/verdict/follow-up';
import { listingsInSeries } from '../../../src/approvals/core/verdict/series';
import { successorsOf } from '../../../src/approvals/core/verdict/verdict';
import { isRenewalDue } from '../../../src/approvals/process/renewal';
import type { StoredApproval } from '../../../src/approvals/store/store';
import {
  type AccountId,
  isExternal,
  type PersonId,
  toAccountId,
  toApprovalId,
  toSlackTeamId,
  toSlackUserId,
} from '../../../src/base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { err, ok } from '../../../src/base/shared/result';
import type { Notification } from '../../../src/messaging/core/model';
import type { SlackPair } from '../../../src/site/people/core/model';
import type { PastState } from '../../../src/site/subjects/core/model';
import type { ActorRights, VerifiedActor } from '../../../src/site/subjects/core/rights';
import { BEN, notification, RITA } from '../../support/builders';
import { EDITS, INVOLVED, otherSpace, PAGE_OWNER, PEOPLE, withDepartments } from '../company';
import { at } from '../memory';
import { followsEditors } from '../setups';
import { approvesAtDeadline } from '../silence';
import { type Action, type Asked, flip, type Shown, type ShownApproval, wordsOf } from '../story';
import { commandOf } from './commands';
import type { Core } from './core';
import { isActiveMember, nextRenewalAt, readPage, readStartingAuthors, showTurns } from './page';
import { showApproval, showSubject } from './show';
import { createSite, type Facts, idOf, type Played, personOf, type Site } from './site';
import { readUnseenEditors, readWorkItem } from './work-item';

/** Midnight on a Monday, in the definitions' time zone. */
export const ORIGIN = Date.UTC(2030, 0, 7, 10);
const MAX_RESULTS = 20_000;
const PAUSE_MINUTES = 30;
const ABSENCE_MS = 3_000 * DAY_MS;

/** The latest request to one reader. */
type Request = { readonly step: number; readonly to: PersonId; readonly round: number; readonly at: number };

export type Stored = {
  readonly site: Site;
  readonly state: Approval;
  readonly sequence: number;
  readonly requests: readonly Request[];
  readonly shown: ShownApproval;
  readonly serial: number;
  /** Filled in by the search. */
  key?: { readonly low: number; readonly high: number; readonly instants: readonly number[] };
};

type Settled = { readonly stored: Stored; readonly asked: readonly Omit<Asked, 'n'>[]; readonly renews: boolean };

/** An action takes a millisecond, and only waiting changes the minute. */
export type World = Facts & {
  readonly hasLabel: boolean;
  readonly approvals: readonly Stored[];
  /** The changes since Baton last looked for an automatic start, newest first. */
  readonly past: readonly PastState[];
};

/** The world while an action is played. */
type Play = { -readonly [Key in keyof World]: World[Key] } & { readonly asked: Asked[] };

type Beginning = CarriedOver &
  Pick<Approval, 'afterEdit'> & {
    readonly requester: AccountId;
    readonly automatic?: true;
    readonly runBy?: AccountId;
  };

type Work = { readonly action?: Extract<Action, { n: number }>; readonly click?: ApprovalClick };

export const minuteOf = (instant: number): number => Math.floor((instant - ORIGIN) / MINUTE_MS);
const idAt = (n: number) => toApprovalId(`apr-${n}`);
const statesOf = ({ approvals }: World): Approval[] => approvals.map(({ state }) => state);

const ALL_ACTIVE = new Map(PEOPLE.map(idOf).map((id): [PersonId, ActorRights] => [id, ok({ id } as VerifiedActor)]));
const WITHOUT_BEN = new Map([...ALL_ACTIVE, [BEN, err('inactive' as const)]]);
const WITHOUT_OLI = new Map([...ALL_ACTIVE, [idOf('oli'), err('no-access' as const)]]);
/** Ben never leaves in a story with Oli. */
function rightsIn({ isBenGone, on }: Facts): FreshApprovalFacts['rights'] {
  if (isBenGone) return WITHOUT_BEN;
  return on.includes('access') ? ALL_ACTIVE : WITHOUT_OLI;
}
const IN_SLACK = new Map(PEOPLE.map((who) => [toSlackUserId(who), ok(toAccountId(who))]));

export function createWorld(played: Played, core: Core) {
  const first = createSite(played);
  const second = played.beside && createSite(played, true);
  const sites: readonly [Site, ...Site[]] = second ? [first, second] : [first];
  const hasEditors = followsEditors(played);
  const readWithEditors = played.isPage ? readPage : readWorkItem;
  const hasSilence = played.steps.some(approvesAtDeadline);
  const beginning: World = {
    at: ORIGIN,
    content: withDepartments(0, played.departments?.[0]),
    isMinor: false,
    authors: hasEditors && played.isPage ? [PAGE_OWNER] : [],
    coWriters: hasEditors && played.isPage ? [undefined] : [],
    changelog: [],
    space: played.beginsIn ?? 'HOME',
    rules: [],
    isBenGone: false,
    on: [],
    hasLabel: false,
    approvals: [],
    past: [],
  };

  function readersOf(world: Facts, { state, requests }: Stored, index: number): Readers {
    const present = PEOPLE.map(idOf).filter((id) => id !== BEN || !world.isBenGone);
    const arrivals = core.arrivalsIn(state, index, {
      rows: requests.filter(({ step }) => step === index).map(toRow),
      disconnected: [],
      deactivated: world.on.includes('lose-slack') ? [slackUserOf(BEN)] : [],
    });
    return new Map(present.map((id) => [id, { arrivedAt: arrivals.get(id), rules: id === BEN ? world.rules : [] }]));
  }

  function readingFor(world: Facts, { site, state }: Stored): FreshApprovalFacts['reading'] {
    if (world.on.includes('hide')) return undefined;
    if (hasEditors) return readWithEditors(world, site, state);
    const { steps } = site.definition;
    if (played.departments) return { ...site.read(world), tables: findTables(state, steps) };
    return lacksConditions(state) ? { ...site.read(world), definedSteps: steps } : site.read(world);
  }

  function freshFor(
    world: World,
    stored: Stored,
    action?: Work['action'],
    command?: ApprovalPersonCommand,
  ): FreshApprovalFacts {
    const { state, site } = stored;
    const reading = readingFor(world, stored);
    // A command finds the approval up to date with its subject, except that a rejected one may still admit outsiders.
    const isCurrent = reading === undefined || (action && !(state.sharing && state.status === 'rejected'));
    const approval = isCurrent ? state : applyFactsBeforeLookups(startRun(stored, world.at), reading).approval;
    const indexes = (which: (step: Step) => boolean) => indexesOf(approval.steps, which);
    const isLookedUp = (step: Step) =>
      action?.do === 'undo' ? 'openedAt' in step : step.status === 'open' || step.status === 'resolving';
    // A manager's command rests on no seat.
    const needsLookups = action === undefined || !['rita', 'ada'].includes(action.by);
    const lookups = needsLookups ? indexes(isLookedUp).map((index) => site.lookUp(world, approval, index)) : [];
    const expired = indexes((step) => isExpired(step, world.at));
    const readers = new Map(expired.map((index) => [index, readersOf(world, stored, index)]));
    const workday = { startsAt: world.at, workFrom: world.at, nextDayFrom: world.at + DAY_MS };
    const facts: Omit<FreshApprovalFacts, symbol> = {
      at: world.at,
      reading,
      lookups,
      rights: rightsIn(world),
      outsiders: ALL_ACTIVE,
      role: action && command && needsRole(approval, command) ? site.roleOf(world, action.by) : undefined,
      chosen: IN_SLACK,
      readers,
      series: seriesFor(world, state)?.map((each) => each.state),
      workdays: new Map(indexes((step) => keepsWaiting(state, step)).map((index) => [index, workday])),
    };
    return facts as FreshApprovalFacts;
  }

  function commandFor(facts: Facts, { state, site }: Stored, action: NonNullable<Work['action']>) {
    const unseen =
      action.do === 'approve-unseen' || action.do === 'reject-unseen'
        ? site.read({ ...facts, content: facts.content ^ EDITS.title }).content.digest
        : '';
    const vote = 'step' in action ? at(state.steps, action.step).vote : undefined;
    const question = action.do === 'answer' ? at(questionsIn(state, action.step), action.question).sequence : undefined;
    const command = commandOf(action, {
      at: facts.at,
      seen: seenOf(state),
      unseen,
      vote,
      asksChoice:
        action.do === 'close-vote' && vote?.tie === 'moderator' && tiedIn(at(state.steps, action.step)) !== undefined,
      isBenGone: facts.isBenGone,
      question,
    });
    return command.type === 'resubmit' ? { ...command, editMark: editMarkOf(state) } : command;
  }

  function run(facts: World, stored: Stored, { action, click }: Work) {
    const begun = startRun(stored, facts.at);
    const command = action && commandFor(facts, stored, action);
    const call = <C extends ApprovalPersonCommand>(given: C) => ({ id: 'call', receivedAt: facts.at, command: given });
    if (action && command && isHousekeeping(command)) {
      const rights = rightsIn(facts).get(command.by.id) ?? err('no-access' as const);
      return core.doHousekeeping(begun, call(command), rights, stored.site.roleOf(facts, action.by));
    }
    return core.processApproval(
      begun,
      { clicks: click ? [click] : [], call: command && call(command) },
      freshFor(facts, stored, action, command),
    );
  }

  /** Runs one approval until nothing is due. */
  function settle(facts: World, before: Stored, processed: ApprovalRun): Settled {
    const done = withRequesterChecked(facts, processed);
    if (done.transitions.length === 0) return { stored: before, asked: [], renews: false };
    const { approval: state } = done;
    const { requests, asked } = sendRequests(facts, before, state);
    const stored = toStored(before.site, state, done.now.sequence - 1, requests);
    const outbox = eventsOf(done).map((event) => ({ event })) as unknown as StoredApproval['outbox'];
    const renews = state.status === 'approved' && isRenewalDue({ state, outbox } as StoredApproval);
    if (!state.steps.some((step) => isLookupDue(step, facts.at))) return { stored, asked, renews };
    const next = settle(facts, stored, run(facts, stored, {}).run);
    return { ...next, asked: [...asked, ...next.asked] };
  }

  /** Many states share an approval, and what happens to it seldom depends on the others. */
  const results = new Map<string, Settled | false>();

  function once(facts: Facts, what: string, work: () => Settled | undefined): Settled | undefined {
    const { at: now, content, isMinor, authors, coWriters, uploader = '', space, rules, isBenGone, on } = facts;
    const absences = rules.length === 0 ? '' : rules.map(({ from, until, to }) => `${from}-${until}${to}`);
    const key = `${what} ${now - ORIGIN}${space[0]}${content}${isMinor ? 'm' : ''}${isBenGone ? 'g' : ''}${on}${absences}${authors}${coWriters}${uploader}${facts.changelog.map((each) => each.by + each.kind + (each.at - ORIGIN))}`;
    const known = results.get(key);
    if (known !== undefined) return known || undefined;
    if (results.size >= MAX_RESULTS) results.clear();
    const result = work();
    results.set(key, result ?? false);
    return result;
  }

  /** Returns false if Baton refuses the work. */
  function process(play: Play, n: number, work: Work = {}): boolean {
    const stored = at(play.approvals, n);
    const what = work.action ? wordsOf(work.action) : (work.click?.by ?? '');
    const series = seriesFor(play, stored.state)?.map((each) => each.serial) ?? '';
    const settled = once(play, `${stored.serial} ${what} ${series}`, () => {
      const { run: done, refusal } = run(play, stored, work);
      const isUnapplied = work.click && !eventsOf(done).some(({ type }) => type === 'decision.made');
      // A failed objection is refused, and leaves its mark all the same.
      const isStored = refusal === undefined || work.action?.do === 'reject-unseen';
      return isStored && !isUnapplied ? settle(play, stored, done) : undefined;
    });
    return store(play, n, settled);
  }

  function store(play: Play, n: number, settled: Settled | undefined): boolean {
    if (settled === undefined) return false;
    play.approvals = play.approvals.toSpliced(n, 1, settled.stored);
    for (const { step, who } of settled.asked) play.asked.push({ n, step, who });
    if (settled.renews) apply(play, n, { type: 'note-renewal-attempt', because: renew(play, settled.stored) });
    return true;
  }

  /** Applies one of Baton's own commands. */
  function apply(play: Play, n: number, command: ApprovalCommand): void {
    const stored = at(play.approvals, n);
    const applied = () => settle(play, stored, applyAll(startRun(stored, play.at), [command]));
    store(play, n, once(play, `${stored.serial} ${JSON.stringify(command)}`, applied));
  }

  /** Returns why the renewal doesn't start. */
  function renew(play: Play, { state, site }: Stored): RenewalFault | undefined {
    const all = statesOf(play);
    if (!needsRenewal(state, all, idAt(all.length)))
      return successorsOf(state, all).length > 0 ? 'has-successor' : undefined;
    const carried = renewalOf(state, site.definition, site.read(play).state, play.at);
    const { runBy } = state;
    if (carried.ok) begin(play, site, { ...carried.value, ...renewedByValidity(state), runBy, automatic: true });
    return carried.ok ? undefined : carried.error;
  }

  function renewAfterEdit(play: Play, n: number): void {
    const stored = at(play.approvals, n);
    const renewAt = editRenewalAt(stored.state);
    if (renewAt === undefined || renewAt > play.at) return;
    const because = awaitsEditRenewal(stored.state) ? startEditRenewal(play, stored) : undefined;
    updateListings(play);
    apply(play, n, { type: 'end-edit-renewal', renewAt, because });
  }

  /** Returns why the renewal doesn't start. */
  function startEditRenewal(play: Play, { state, site }: Stored): EditRenewalFault | undefined {
    const carried = renewalOf(state, site.definition, site.read(play).state, play.at);
    if (!carried.ok) return carried.error;
    const requester = renewalRequestersOf(state).find((id) => isActiveMember(play, personOf(id)));
    if (requester === undefined) return 'no-member';
    if (statesOf(play).some(isPending)) return 'request-open';
    begin(play, site, { ...carried.value, ...takenOverBy(state, requester), afterEdit: 'renewal', automatic: true });
    return undefined;
  }

  /** The turns of a closed approval depend on its place in the series. */
  function updateListings(play: Play): void {
    const listingFor = listingsInSeries(statesOf(play));
    play.approvals = play.approvals.map((stored) => {
      const { site, state, sequence, requests } = stored;
      const listing = listingFor(state);
      const isCurrent = JSON.stringify(listing) === JSON.stringify(state.listing);
      return isCurrent ? stored : toStored(site, { ...state, listing }, sequence, requests);
    });
  }

  function cancelAll(play: Play, approvals: readonly Approval[], reason: 'overruled' | 'edit-undone'): void {
    for (const { id } of approvals) {
      const n = play.approvals.findIndex(({ state }) => state.id === id);
      apply(play, n, { type: 'cancel', by: { type: 'system' }, reason });
    }
  }

  function spreadRejections(play: Play): void {
    const all = statesOf(play);
    play.approvals = play.approvals.map((stored) => {
      const { site, state, sequence, requests } = stored;
      const { next, events } = core.noteRejectionsElsewhere(state, all, { at: play.at, sequence: sequence + 1 });
      return next === state ? stored : toStored(site, next, sequence + events.length, requests);
    });
  }

  function followEdits(play: Play): void {
    cancelAll(play, core.undoneAmong(statesOf(play)), 'edit-undone');
    updateListings(play);
    for (const n of play.approvals.keys()) renewAfterEdit(play, n);
  }

  function edit(
    play: Play,
    { kind = 'title', by = INVOLVED['last-editor'], skipped, coWriter }: Extract<Action, { do: 'edit' }>,
  ): true {
    const edited = { content: play.content ^ EDITS[kind], isMinor: kind === 'minor' };
    if (!hasEditors) return change(play, edited);
    if (!played.isPage) return change(play, { ...edited, changelog: [...play.changelog, { at: play.at, by, kind }] });
    if (kind === 'file') return change(play, { ...edited, uploader: by });
    const authors = play.authors.concat(skipped ?? [], by);
    const coWriters = [...play.coWriters, ...(skipped ? [undefined] : []), coWriter];
    return change(play, { ...edited, authors, coWriters, uploader: undefined });
  }

  function begin(play: Play, site: Site, how: Beginning): boolean {
    const n = play.approvals.length;
    const { definition } = site;
    const earlier = hasEditors || hasSilence || played.approveWhen ? play.approvals : [];
    const what = `start ${n} ${definition.id} ${JSON.stringify(how)} ${earlier.map((each) => each.serial)}`;
    const settled = once(play, what, () => {
      const { state, content: basis } = site.read(play);
      const about = { ...state, chosen: chosenIn(site), automatic: false, ...how, id: idAt(n), basis };
      const started = inScope(definition.scope, state.subject)
        ? core.start(withImpliedWatch(definition, state), { ...about, onSubject: statesOf(play) }, play.at)
        : undefined;
      if (!started?.ok) return undefined;
      const next = withEditorsAtStart(play, site, withRejectersAtStart(play, started.value.next));
      if (next === undefined) return undefined;
      const stored = toStored(site, next, 0, []);
      return settle(play, stored, append(startRun(stored, play.at), { ...started.value, next }));
    });
    return store(play, n, settled) && (!hasEditors || process(play, n));
  }

  const withRejectersAtStart = (facts: World, started: Approval): Approval =>
    hasSilence ? core.withEarlierRejecters(started, statesOf(facts)) : started;

  /** Undefined if the editors leave a restart no approver. */
  function withEditorsAtStart(facts: World, site: Site, started: Approval): Approval | undefined {
    if (!hasEditors) return started;
    const others = statesOf(facts);
    const unseen = played.isPage
      ? readStartingAuthors(facts, started, others)
      : readUnseenEditors(facts, site, editorSourceOf(started, others));
    const next = core.withInheritedEditors(started, others, unseen);
    if (started.restart === undefined) return next;
    const { by } = started.restart;
    const read = recordEditsWhileOpen(next, readWithEditors(facts, site, next), facts.at);
    return core.leavesNoApprover({ ...read, formerRequesters: started.formerRequesters }, by)
      ? undefined
      : core.askedAgainBy(read, by);
  }

  function request(play: Play, { by, isBeside }: Extract<Action, { do: 'start' }>): boolean | undefined {
    if (play.on.includes('hide')) return undefined;
    const requester = toAccountId(by);
    const how: Beginning = played.isRun ? { requester, runBy: requester, automatic: true } : { requester };
    return begin(play, (isBeside && second) || first, how);
  }

  function restart(play: Play, action: Extract<Action, { n: number }>): boolean {
    const { state, site } = at(play.approvals, action.n);
    const caller = { id: toAccountId(action.by), role: site.roleOf(play, action.by) };
    const isThere = state.status === 'pending' || state.shelved?.as !== 'deleted';
    const isUsedUp = restartsOnce(state) && statesOf(play).some(({ follows }) => follows === state.id);
    if (!isThere || isUsedUp || !rightsIn(play).get(caller.id)?.ok || !core.may(state, caller, 'restart')) return false;
    if (state.status === 'pending' && !process(play, action.n, { action })) return false;
    return begin(play, site, {
      ...core.carriedOver(state, site.definition, play.at),
      ...core.restartedBy(state, caller.id, hasRead(state, site.read(play).content)),
      restart: hasEditors ? { by: caller.id } : undefined,
    });
  }

  /** A change is looked at once, and starts nothing if an approval has been open since. */
  function startIfDue(play: Play): void {
    const cause = core.triggerOf(first.definition, { state: first.read(play).state, past: play.past });
    play.past = [];
    if (cause && statesOf(play).every((each) => each.status !== 'pending' && each.closedAt <= cause.at))
      begin(play, first, { requester: RITA, automatic: true });
  }

  function change(play: Play, changed: Partial<Facts>): true {
    if (played.isAutomatic)
      play.past = [{ id: `${play.at}`, at: play.at, facts: first.read(play).state.facts }, ...play.past];
    Object.assign(play, changed);
    const before = statesOf(play);
    processAll(play, tracksSubject);
    if (played.approveWhen) requestIfOutgrown(play, before);
    return true;
  }

  /** An approval by rule that had started by itself is requested again once it is outdated. */
  function requestIfOutgrown(play: Play, before: readonly Approval[]): void {
    const all = statesOf(play);
    const isOutgrown = (each: Approval, n: number) =>
      isRequestedAgainByBaton(each) &&
      each.outdatedAt !== at(before, n).outdatedAt &&
      successorsOf(each, all).length === 0;
    if (all.some(isOutgrown) && !all.some(isPending)) begin(play, first, { requester: RITA, automatic: true });
  }

  /** The record stays as it is until Baton next reads the subject. */
  function upgrade(play: Play): true {
    play.approvals = play.approvals.map((stored) => {
      const { site, state, sequence, requests } = stored;
      const steps = state.steps.map((step) => ({ ...step, when: undefined }));
      return isPending(state) ? toStored(site, { ...state, steps }, sequence, requests) : stored;
    });
    return true;
  }

  function openLink(play: Play, by: PersonId): true {
    const { site, state, sequence, requests } = at(play.approvals, play.approvals.length - 1);
    const noted = requests
      .filter(({ to }) => to === by)
      .reduce((approval, { step, round }) => core.noteOpenedLink(approval, { step, by, round }, play.at), state);
    play.approvals = play.approvals.with(-1, toStored(site, noted, sequence, requests));
    return true;
  }

  function processAll(play: Play, isConcerned: (approval: Approval) => boolean): true {
    for (const n of play.approvals.keys()) if (isConcerned(at(play.approvals, n).state)) process(play, n);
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
    const { state } = at(play.approvals, n);
    const dueAt = expiryOf(at(state.steps, step));
    if (dueAt === undefined || minuteOf(dueAt) !== minuteOf(play.at) + minutesToClock(play)) return undefined;
    liveThrough(play, minutesToClock(play));
    const command = { type: 'decide', by: idOf(by), kind: 'reject', via: 'slack', step, seen: seenOf(state) } as const;
    const click = { id: 'click', correlation: 'click', receivedAt: dueAt - 1, by: idOf(by), command };
    return process(play, n, { click }) && processAll(play, isDueIn(play));
  }

  function pause(play: Play): true | undefined {
    if (minutesToClock(play) >= PAUSE_MINUTES) return undefined;
    const since = play.at;
    play.at += PAUSE_MINUTES * MINUTE_MS;
    for (const [n, stored] of play.approvals.entries())
      store(play, n, settle(play, stored, core.extendDeadlines(startRun(stored, play.at), { since, until: play.at })));
    return processAll(play, isDueIn(play));
  }

  /** Lets time pass, and makes the last calls on the way. Skipping one would be an outage. */
  function liveThrough(play: Play, minutes: number): void {
    const end = minuteOf(play.at) + minutes;
    const moveTo = (minute: number) => {
      play.at += Math.max(0, minute - minuteOf(play.at)) * MINUTE_MS;
    };
    const lastCalls = statesOf(play).flatMap(({ steps }) => steps.flatMap((step) => nextReminderAt(step) ?? []));
    for (const minute of lastCalls.map(minuteOf).sort((one, other) => one - other)) {
      if (minute >= end) break;
      moveTo(minute);
      processAll(play, isDueIn(play));
    }
    moveTo(end);
  }

  function wait(play: Play, minutes: number): true | undefined {
    if (minutes <= 0 || minutes === Number.POSITIVE_INFINITY) return undefined;
    liveThrough(play, minutes);
    return processAll(play, isDueIn(play));
  }

  /** Returns whether Baton accepts the action, or undefined if the action makes no sense now. */
  function act(play: Play, action: Action): boolean | undefined {
    switch (action.do) {
      case 'start':
        return request(play, action);
      case 'restart':
        return restart(play, action);
      case 'edit':
        return edit(play, action);
      case 'set-department':
        return change(play, { content: withDepartments(play.content, action.departments) });
      case 'move':
        return change(play, { space: otherSpace(play.space) });
      case 'secure':
      case 'hide':
      case 'close':
      case 'label':
      case 'report':
        return change(play, { on: flip(play.on, action.do) });
      case 'access':
      case 'delay':
      case 'retire':
      case 'lose-mail':
      case 'lose-slack':
        play.on = flip(play.on, action.do);
        return true;
      case 'open-link':
        return openLink(play, idOf(action.by));
      case 'upgrade':
        return upgrade(play);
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

  function toStored(site: Site, state: Approval, sequence: number, requests: readonly Request[]): Stored {
    serial += 1;
    return { site, state, sequence, requests, shown: showApproval(core, state, site), serial, key: undefined };
  }

  function show(play: Play, minutes: number): Shown {
    const archived = second && play.on.includes('retire') ? [second.definition.id] : [];
    const shown = showSubject(core, sites, { all: statesOf(play), at: play.at, archived, hasLabel: play.hasLabel });
    play.hasLabel = shown.hasLabel;
    const page = hasEditors ? showPage(core, statesOf(play)) : undefined;
    return { minutes, page, asked: play.asked, approvals: play.approvals.map((each) => each.shown), ...shown };
  }

  function playAction(before: World, action: Action): { world: World; shown: Shown } | 'refused' | undefined {
    const { content, isMinor, authors, coWriters, uploader, space, rules, isBenGone, on, hasLabel, approvals, past } =
      before;
    const play: Play = {
      at: before.at + 1,
      content,
      isMinor,
      authors,
      coWriters,
      uploader,
      changelog: before.changelog,
      space,
      rules,
      isBenGone,
      on,
      hasLabel,
      approvals,
      past,
      asked: [],
    };
    const isAccepted = act(play, action);
    if (!isAccepted) return isAccepted === false ? 'refused' : undefined;
    if (play.past.length > 0 && !play.on.includes('delay')) startIfDue(play);
    cancelAll(play, core.overruledAmong(statesOf(play)), 'overruled');
    if (hasEditors) followEdits(play);
    if (hasSilence) spreadRejections(play);
    return { world: play, shown: show(play, minuteOf(play.at) - minuteOf(before.at)) };
  }

  return { beginning, play: playAction };
}

function chosenIn({ setup }: Site): Approval['chosen'] {
  const { asks } = at(setup.steps, 0);
  return setup.isDirect && typeof asks === 'object' ? [{ step: 0, people: asks.map(toAccountId) }] : undefined;
}

function showPage(core: Core, all: readonly Approval[]): Shown['page'] {
  const renewsAt = nextRenewalAt(all);
  return { turns: showTurns(core, all), renewsAt: renewsAt && minuteOf(renewsAt) };
}

/** The requester is always there, so routine checks would only multiply the states. */
function withRequesterChecked(facts: Facts, run: ApprovalRun): ApprovalRun {
  const withoutRoutine = { ...run.approval, routineAfter: Number.POSITIVE_INFINITY };
  const isDue = (nextRequesterCheckAt(withoutRoutine) ?? Number.POSITIVE_INFINITY) <= run.now.at;
  if (!isDue) return run;
  const { requester } = run.approval;
  const ownerStandsIn = (isPortalRequest(run.approval) && !rightsIn(facts).get(requester)?.ok) || undefined;
  return applyAll(run, [{ type: 'note-requester', requester, ownerStandsIn, isGone: false, away: [] }]);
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

const slackUserOf = (id: PersonId): SlackPair => ({ team: toSlackTeamId('T1'), user: toSlackUserId(id) });

/** People with an account are asked in Slack, and the others by email. */
const toRow = ({ step, to, round, at: createdAt }: Request): Notification =>
  notification({
    step,
    recipient: to,
    round,
    createdAt,
    progress: { status: 'sent' },
    slack: isExternal(to) ? undefined : slackUserOf(to),
  });

/** A deadline that approves reads the subject's approvals as they are then, and so does an open request with a rule. */
const seriesFor = (world: World, { status, steps, terms }: Approval): World['approvals'] | undefined =>
  (status === 'pending' && terms.approveWhen) ||
  steps.some((step) => silenceClockOf(step) !== undefined && isExpired(step, world.at))
    ? world.approvals
    : undefined;

const isPending = ({ status }: Approval): boolean => status === 'pending';
const tracksSubject = ({ status }: Approval): boolean => status === 'pending' || status === 'approved';

/** Daily lookups find nothing here, so they don't count as a clock. */
const clockOf = (approval: Approval): number =>
  Math.min(
    nextTickAt({ ...approval, routineAfter: Number.POSITIVE_INFINITY }) ?? Number.POSITIVE_INFINITY,
    editRenewalAt(approval) ?? Number.POSITIVE_INFINITY,
  );

const isDueIn = (world: World) => (approval: Approval) => clockOf(approval) <= world.at;

/** A last call decides nothing, so waiting for it would only use up a story's depth. */
function withoutLastCalls(approval: Approval): Approval {
  if (!approval.steps.some(silenceClockOf)) return approval;
  const steps = approval.steps.map((step) => {
    const clock = silenceClockOf(step);
    return clock ? { ...step, clock: { ...clock, lastCall: undefined } } : step;
  });
  return { ...approval, steps };
}

/** The end of an absence is too far away to wait for. */
function minutesToClock(world: World): number {
  const next = Math.min(...statesOf(world).map(withoutLastCalls).map(clockOf));
  return next < ORIGIN + ABSENCE_MS ? minuteOf(next) - minuteOf(world.at) : Number.POSITIVE_INFINITY;
}
