/** What anyone might try. */

import { isMember, PAGE_OWNER, type Person, withDepartments } from './company';
import { type Approval, at, type Memory, setupOf, stepSetupOf } from './memory';
import { answerersOf, countQuestionsOf } from './questions';
import type { Extra, Setup } from './setups';
import type { Seat, Step } from './step';
import { type Action, SWITCHES } from './story';

const plays = (setup: Setup, name: Action['do']): boolean => setup.plays?.includes(name) === true;
const has = ({ extras, plays }: Setup, extra: Extra): boolean =>
  extras?.includes(extra) === true || plays?.some((each) => each === extra) === true;
const onlyIf = (condition: boolean | undefined, ...actions: Action[]): Action[] => (condition ? actions : []);

const managersOf = ({ requester = 'rita' }: Setup): Person[] =>
  requester === 'sam' ? ['sam', 'ada'] : [requester, 'sam', 'ada'];

/** `most` is the most approvals that people start. */
export function actionsIn(setup: Setup, memory: Memory, most: number): Action[] {
  const { approvals, ben } = memory;
  // A page with editors has one open request at a time.
  const hasRoomBeside = (restarted?: Approval) =>
    approvals.length < most && !(setup.versions && approvals.some((each) => !each.outcome && each !== restarted));
  // An absence matters only to clocks.
  const hasClock = setup.isDirect || setup.steps.some(({ deadline }) => deadline);
  const isUpgrading = plays(setup, 'upgrade') && !memory.isUpgraded && approvals.some(({ outcome }) => !outcome);
  const all: Action[] = [
    ...(hasRoomBeside() ? startsIn(setup, memory) : []),
    { do: 'wait' },
    { do: 'wait-almost' },
    ...onlyIf(has(setup, 'pause'), { do: 'pause' }),
    ...editsIn(setup),
    ...departmentsIn(setup, memory),
    { do: 'move' },
    ...onlyIf(has(setup, 'outsiders'), { do: 'access' }, { do: 'secure' }),
    ...switchesIn(setup, memory),
    ...onlyIf(plays(setup, 'open-link') && approvals.slice(-1).some(hasUnopenedLink), { do: 'open-link', by: 'eve' }),
    ...onlyIf(isUpgrading, { do: 'upgrade' }),
    ...onlyIf(ben !== 'leave' && !has(setup, 'outsiders'), { do: 'leave', by: 'ben' }),
    ...onlyIf(ben !== 'leave' && hasClock, { do: ben ? 'back' : 'away', by: 'ben' }),
    ...onlyIf(ben === undefined && has(setup, 'delegate'), { do: 'delegate', by: 'ben' }),
    ...approvals.flatMap((approval, n) => actionsOn(setup, approval, n, hasRoomBeside(approval))),
  ];
  return setup.plays ? all.filter((action) => plays(setup, action.do)) : all;
}

const departmentsIn = ({ departments = [] }: Setup, { content }: Memory): Action[] =>
  departments.flatMap((each) =>
    onlyIf(withDepartments(content, each) !== content, { do: 'set-department', departments: each }),
  );

const switchesIn = (setup: Setup, { on }: Memory): Action[] =>
  SWITCHES.filter((name) => plays(setup, name) && !(name === 'lose-slack' && on.includes(name))).map((name) => ({
    do: name,
  }));

const hasUnopenedLink = ({ steps }: Approval): boolean =>
  steps.some(({ status, seats }) => (status === 'open' || status === 'returned') && seats.some(canOpenLink));

const canOpenLink = ({ who, hasLostRequest, hasOpenedLink }: Seat): boolean =>
  who === 'eve' && !hasLostRequest && !hasOpenedLink;

/** Eve asks on the page behind her link, and only once. */
function questionsIn({ askers = [] }: Setup, approval: Approval, where: Where): Action[] {
  const { seats, questions = [] } = at(approval.steps, where.step);
  const byLink = seats.filter(({ who, hasOpenedLink }) => hasOpenedLink && countQuestionsOf(approval, who) === 0);
  const answerers = [...new Set([...answerersOf(approval), ...askers.slice(0, 1)])];
  return [
    ...[...byLink.map(({ who }) => who), ...askers].map((by): Action => ({ do: 'ask', ...where, by })),
    ...questions.flatMap((_, question) => answerers.map((by): Action => ({ do: 'answer', ...where, by, question }))),
  ];
}

function editsIn({ versions, edits = ['title'] }: Setup): Action[] {
  if (versions) return versions.map((version) => ({ do: 'edit', ...version }));
  return edits.map((kind) => ({ do: 'edit', kind: kind === 'title' ? undefined : kind }));
}

/** Where a page has editors, they and its owner try what managers do elsewhere. */
function peopleActingOn(setup: Setup): Person[] {
  const editors = setup.versions?.flatMap(({ by }) => (by && isMember(by) ? [by] : []));
  return editors ? [...new Set<Person>(['rita', ...editors, PAGE_OWNER, 'ada'])] : managersOf(setup);
}

/** A direct request starts once, because a second one would be another series. */
function startsIn(setup: Setup, { approvals, on }: Memory): Action[] {
  const { requester: by = 'rita', isDirect, beside } = setup;
  const isBesideUsedUp = on.includes('retire') || (beside?.isDirect && approvals.some(({ isBeside }) => isBeside));
  return [
    ...onlyIf(!isDirect || approvals.length === 0, { do: 'start', by }),
    ...onlyIf(!isDirect && !setup.plays, { do: 'start', by: 'sam' }),
    ...onlyIf(!isDirect && setup.versions !== undefined, { do: 'start', by: 'tom' }),
    ...onlyIf(beside && !isBesideUsedUp, { do: 'start', by, isBeside: true }),
  ];
}

function actionsOn(setup: Setup, approval: Approval, n: number, hasRoom: boolean): Action[] {
  const actions: Action[] = [];
  for (const by of peopleActingOn(setup)) {
    if (hasRoom) actions.push({ do: 'restart', n, by });
    if (approval.outcome === undefined) actions.push({ do: 'cancel', n, by });
    else actions.push({ do: 'archive', n, by }, { do: 'delete', n, by });
  }
  if (plays(setup, 'replace') && approval.outcome === undefined) actions.push(...replacementsIn(setup, approval, n));
  for (const step of approval.steps.keys()) actions.push(...actionsInStep(setup, approval, { n, step }));
  return actions;
}

const replacementsIn = ({ gifts = [] }: Setup, { requester }: Approval, n: number): Action[] =>
  gifts.flatMap(([by, to]) => [requester, 'ben' as const].map((from) => ({ do: 'replace', n, by, from, to })));

type Where = { readonly n: number; readonly step: number };

function actionsInStep(setup: Setup, approval: Approval, where: Where): Action[] {
  const { status, seats } = at(approval.steps, where.step);
  const awaited = status === 'open' ? seats.filter(({ answer }) => !answer).map(({ who }) => who) : [];
  const actions = onlyIf(!awaited.includes('ben'), { do: 'approve', ...where, by: 'ben' });
  for (const { answer } of seats)
    if (answer && answer.kind !== 'silence') actions.push({ do: 'undo', ...where, by: answer.by });
  if (status === 'returned')
    actions.push(
      ...[...new Set([...managersOf(setup), ...peopleActingOn(setup)])].map(
        (by): Action => ({ do: 'resubmit', ...where, by }),
      ),
    );
  if (status !== 'open') return actions;
  const deciders = has(setup, 'delegate') && !awaited.includes('tom') ? [...awaited, 'tom' as const] : awaited;
  const { vote } = stepSetupOf(setupOf(setup, approval), at(approval.steps, where.step));
  const closers = vote?.moderator ? [...new Set([vote.moderator, ...managersOf(setup)])] : [];
  return actions.concat(
    ...deciders.map((by) => decisionsOf(setup, where, by)),
    vote ? deciders.map((by): Action => ({ do: 'approve', ...where, by, option: 'second' })) : [],
    closers.map((by): Action => ({ do: 'close-vote', ...where, by })),
    ...awaited.map((from) => handoversOf(setup, where, from)),
    giftsOf(setup, 'ben').map(([by, to]): Action => ({ do: 'add', ...where, by, to })),
    plays(setup, 'ask') ? questionsIn(setup, approval, where) : [],
    repairsOf(setup, at(approval.steps, where.step), where),
  );
}

const decisionsOf = (setup: Setup, where: Where, by: Person): Action[] => [
  { do: 'approve', ...where, by },
  { do: 'reject', ...where, by },
  { do: 'request-changes', ...where, by },
  ...onlyIf(has(setup, 'abstain'), { do: 'abstain', ...where, by }),
  ...onlyIf(has(setup, 'late-click'), { do: 'late-click', ...where, by }),
  ...onlyIf(setup.onChange !== 'ignore', { do: 'approve-unseen', ...where, by }),
  ...onlyIf(plays(setup, 'reject-unseen'), { do: 'reject-unseen', ...where, by }),
];

function handoversOf(setup: Setup, where: Where, from: Person): Action[] {
  const gifts = giftsOf(setup, from);
  const inSlack = plays(setup, 'reassign-in-slack') ? gifts : [];
  return [
    ...gifts.map(([by, to]): Action => ({ do: 'reassign', ...where, by, from, to })),
    ...inSlack.map(([, to]): Action => ({ do: 'reassign-in-slack', ...where, by: from, from, to })),
    ...onlyIf(!setup.gifts && (from === 'ben' || from === 'tom'), {
      do: 'reassign',
      ...where,
      by: from,
      from,
      to: 'cleo',
    }),
  ];
}

function repairsOf(setup: Setup, { seats }: Step, where: Where): Action[] {
  if (!setup.plays && !setup.isDirect) return [];
  return (setup.plays ? managersOf(setup) : (['rita'] as const)).flatMap((by) => [
    ...seats.map(({ who }): Action => ({ do: 'remove', ...where, by, from: who })),
    { do: 'move-due-date', ...where, by },
    ...onlyIf(plays(setup, 'shorten-due-date'), { do: 'shorten-due-date', ...where, by }),
  ]);
}

/** Who gives a seat to whom. An email address can only decide. */
function giftsOf(setup: Setup, approver: Person): NonNullable<Setup['gifts']> {
  if (setup.gifts) return setup.gifts;
  const givers = approver === 'eve' || approver === 'pat' ? managersOf(setup) : [approver, ...managersOf(setup)];
  const toTom = givers.map((by) => [by, 'tom'] as const);
  if (has(setup, 'outsiders')) return [...toTom, ...givers.map((by) => [by, 'oli'] as const)];
  const toAddress = has(setup, 'give-anyone') ? givers.map((by) => [by, 'eve'] as const) : [];
  return [...toTom, ...toAddress, ['sam', 'sam'], ...(has(setup, 'give-anyone') ? [['sam', 'rita'] as const] : [])];
}
