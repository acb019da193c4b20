import type {
  PlaceKind,
  Remainder,
  ReplaceablePlace,
  ReplacementObstacle,
  Takeover,
} from '../../../../src/app/contract';
import { list } from '../../../../src/base/shared/format';
import { formatDate } from '../ui/dates';
import { formatNumber } from '../ui/locale';
import { plural } from './plural';

type Named = { readonly name: string };
/** First names. */
type Pair = { readonly from: string; readonly to: string };

const MAX_NAMED = 3;

const isCut = (places: readonly Named[]): boolean => places.length > MAX_NAMED + 1;

function some(places: readonly Named[], showsAll = false): string {
  const names = places.map(({ name }) => name);
  if (showsAll || !isCut(places)) return list(names);
  return list([...names.slice(0, MAX_NAMED), `${formatNumber(names.length - MAX_NAMED)} more`]);
}

const inPlaces = (count: number) => plural(count, '# place', '# places');

const inRounds = ({ waits }: ReplaceablePlace): boolean => waits === 'again';

function inApprovals(places: readonly ReplaceablePlace[], { from, to }: Pair, showsAll: boolean): readonly string[] {
  const requested = places.filter(({ isRequester }) => isRequester);
  const [certain, again] = [places.filter((each) => !inRounds(each)), places.filter(inRounds)];
  return [
    ...(certain.length === 0 ? [] : [some(certain, showsAll)]),
    ...(again.length === 0 ? [] : [`Only if a step asks again: ${some(again, showsAll)}`]),
    ...(requested.length === 0
      ? []
      : [
          `${to} becomes the requester of ${some(requested, showsAll)}. All approvals and its export still name ${from} as the first requester`,
        ]),
  ];
}

const inPool = (place: Named & Takeover, pair: Pair): string =>
  place.effects === undefined ? roleInPool(place, pair) : `${roleInPool(place, pair)}. ${place.effects.join(' ')}`;

function roleInPool({ name, joins, leads }: Named & Takeover, { from, to }: Pair): string {
  if (joins) return `${to} joins ${leads ? 'and leads ' : ''}${name}`;
  return leads ? `${to} leads ${name}` : `${from} leaves ${name}, and ${to} stays`;
}

function inRotation({ name, leaves, onCallFrom, isOnCallNow }: Named & Takeover, { from, to }: Pair): string {
  if (leaves)
    return `${from} leaves the rotation of ${name}. ${to} is already in it, so everyone’s turn comes more often`;
  if (isOnCallNow) return `${to} is on call in ${name} right away`;
  if (onCallFrom === undefined) return `${to} takes ${from}’s shifts in ${name}`;
  return `${to} is on call in ${name} from ${formatDate(onCallFrom)}`;
}

const HAS_PLACE: Record<PlaceKind, string> = {
  approval: 'already has a say, or will be asked, in',
  definition: 'is already an approver in',
  pool: 'is already in',
  rotation: 'is already in the rotation of',
};

const NO_ACCESS: Record<PlaceKind, string> = {
  approval: 'can’t open',
  definition: 'can’t open the space, and so can’t own',
  pool: 'can’t be assigned in the spaces that use',
  rotation: 'can’t be assigned in the spaces that use',
};

const OBSTACLES: Record<ReplacementObstacle, (who: string, what: string, kind: PlaceKind) => string> = {
  requester: (who, what) => `As the requester, ${who} can’t approve ${what}.`,
  'has-place': (who, what, kind) => `${who} ${HAS_PLACE[kind]} ${what}.`,
  excluded: (who, what) => `The definition excludes ${who} from deciding on ${what}.`,
  'not-asked': (who, what) =>
    `${what} would need ${who}’s approval in a step that may not ask them. Choose a member of its group, or edit the definition.`,
  inactive: (who, what) => `${who} is deactivated, and can’t take over in ${what}.`,
  'no-access': (who, what, kind) => `${who} ${NO_ACCESS[kind]} ${what}.`,
  'access-unknown': (who, what) => `Baton can’t confirm that ${who} can open ${what}.`,
  full: (who, what) => `${what} has no room for ${who}.`,
};

const NOUNS: Record<PlaceKind | 'place', readonly [string, string]> = {
  approval: ['# approval needs', '# approvals need'],
  definition: ['# definition needs', '# definitions need'],
  pool: ['# pool needs', '# pools need'],
  rotation: ['# rotation needs', '# rotations need'],
  place: ['# place needs', '# places need'],
};

const FIELDS: Record<PlaceKind, string> = {
  approval: 'Approver for',
  definition: 'Replacement in',
  pool: 'Replacement in',
  rotation: 'On call in',
};

export const replaceTexts = {
  title: (name: string) => `Replace ${name} everywhere`,
  to: 'Replace with',
  reason: 'Reason',
  skills: (pool: string, { from, to }: Pair) => `Which of ${from}’s skills in ${pool} does ${to} have?`,
  enterReason: 'Enter a reason.',
  confirm: (count: number) => (count === 0 ? 'Replace' : `Replace in ${inPlaces(count)}`),
  failed: 'Couldn’t start the replacement',
  what: 'the preview',
  choose: 'Choose a person to see what would change. Nothing changes until you confirm.',
  nothing: (from: string) => `No open approval, definition, pool, or rotation that you can open names ${from}.`,
  checking: (count: number) => `Checking ${inPlaces(count)}…`,
  takesOver: (to: string, count: number, total: number) =>
    count === total && total > 1
      ? `${to} takes over in all ${inPlaces(total)}`
      : `${to} takes over in ${formatNumber(count)} of ${inPlaces(total)}`,
  kinds: {
    approval: (count: number) => plural(count, '# approval', '# approvals'),
    definition: (count: number) => plural(count, '# definition', '# definitions'),
    pool: (count: number) => plural(count, '# pool', '# pools'),
    rotation: (count: number) => plural(count, '# rotation', '# rotations'),
  } satisfies Record<PlaceKind, unknown>,
  effects: {
    approval: inApprovals,
    definition: (places, _pair, showsAll) => [
      `${some(places, showsAll)} ${places.length === 1 ? 'gets' : 'get'} a new version`,
    ],
    pool: (places, pair) => places.map((each) => inPool(each, pair)),
    rotation: (places, pair) => places.map((each) => inRotation(each, pair)),
  } satisfies Record<
    PlaceKind,
    (places: readonly (ReplaceablePlace & Takeover)[], pair: Pair, showsAll: boolean) => readonly string[]
  >,
  /** Whether `effects` hides some names until Show all is clicked. */
  hidesNames: (kind: PlaceKind, places: readonly ReplaceablePlace[]) =>
    (kind === 'approval' || kind === 'definition') &&
    (isCut(places.filter(({ isRequester }) => isRequester)) ||
      isCut(places.filter(inRounds)) ||
      isCut(places.filter((each) => !inRounds(each)))),
  showAll: 'Show all',
  showFewer: 'Show fewer',
  stays: (from: string) => `${from} isn’t replaced here`,
  joinsForShifts: (to: string, pools: readonly Named[]) => `To be on call, ${to} still joins ${some(pools)}.`,
  shiftsUncovered: (from: string, pools: readonly Named[]) =>
    `${from} leaves ${some(pools)} but stays in the rotation, so those shifts won’t be covered.`,
  askedTwice: (to: string, places: readonly Named[]) =>
    `${to} may be asked in more than one step of ${some(places)}, for example through an escalation, a role, or a field.`,
  staysLater: (from: string, places: readonly Named[]) =>
    `A later step of ${some(places)} still finds ${from} in Jira or Confluence, such as in a field or a group. Change that before the step opens.`,
  needSomeoneElse: (kind: PlaceKind | 'place', count: number) => `${plural(count, ...NOUNS[kind])} someone else`,
  obstacle: (
    obstacle: ReplacementObstacle,
    who: string,
    { kind, name, title = name }: Named & { kind: PlaceKind; title?: string },
  ) => OBSTACLES[obstacle](who, title, kind),
  other: ({ kind, name }: ReplaceablePlace) => `${FIELDS[kind]} ${name}`,
  ifEmpty({ kind, name, waits }: ReplaceablePlace, from: string): string {
    if (kind === 'rotation') return `If you leave this empty, ${from} keeps those shifts until you edit the rotation.`;
    return `If you leave this empty, ${waits === 'stuck' ? `${name} stays stuck` : `${from} isn’t replaced here`}.`;
  },
  forExample: (sentence: string) => `For example: ${sentence}`,
  otherForAll: (count: number) => `Someone else for all ${formatNumber(count)}`,
  oneByOne: 'Choose one by one',
  covered: (count: number, total: number) => `${formatNumber(count)} of ${formatNumber(total)} chosen`,
  hidden: (count: number, from: string) =>
    `${plural(count, '# approval stays', '# approvals stay')} with ${from}, because you can’t open the work item or page. Ask an admin who can.`,
  cut: (count: number) => `These are the first ${inPlaces(count)}. Run the replacement again for the rest.`,
  limits: (from: string) =>
    `${from}’s past decisions stay. Baton doesn’t change groups, roles, or fields, so a step that uses one can still ask for ${from}.`,

  progress: {
    label: 'Progress of the replacement',
    running: ({ from, to }: Pair, handled: number, total: number) =>
      `Replacing ${from} with ${to}: ${formatNumber(handled)} of ${inPlaces(total)}`,
    mayLeave: 'You can leave this page.',
    held: (time: string, doneBy: string) =>
      `Baton continues at ${time} because of Atlassian’s hourly API limit, and expects to be done by ${doneBy}.`,
    waits: (time: string) => `Baton couldn’t continue, and will try again at ${time}.`,
    stop: 'Stop',
    stopping: 'Stopping…',
    notStopped: 'Couldn’t stop the replacement',
    done: (from: string, count: number, total: number) =>
      count === total
        ? `Replaced ${from} in ${inPlaces(count)}`
        : `Replaced ${from} in ${formatNumber(count)} of ${inPlaces(total)}`,
    by: (admin: string, to: string, time: string) => `${admin} chose ${to}. Finished on ${time}.`,
    stopped: (count: number) => `The replacement was stopped with ${inPlaces(count)} to go.`,
    gone: (count: number) => `${plural(count, '# place had', '# places had')} closed or changed in the meantime.`,
    moreLeft: (count: number) => `And ${formatNumber(count)} more.`,
    again: 'Replace the rest…',
    dismiss: 'Dismiss',
    notDismissed: 'Couldn’t dismiss this',
    left(because: Remainder, who: string, place: Partial<Named> & { kind: PlaceKind; title?: string }): string {
      const what = place.title ?? place.name;
      if (because === 'hidden' || what === undefined) return 'One place is gone, or you can’t open it.';
      if (because === 'invalid') return `${what} has another problem. Open the definition to see it.`;
      if (because === 'has-place' && place.kind === 'rotation')
        return `${OBSTACLES[because](who, what, place.kind)} Choose someone else, or edit the rotation under Pools.`;
      return because === 'failed' ? `Baton couldn’t change ${what}.` : OBSTACLES[because](who, what, place.kind);
    },
  },
};
