import { APP, accountOf, emailOf, membersOf, PEOPLE, PLACES, type Place, slackOf, TEAM } from '../cast';
import type { SentClick } from '../clicking';
import type { Day } from '../day-log';
import { mayStandIn } from '../outside';
import { answersTo, HIDDEN, PROGRESS, type SeenMessage, type Version } from '../slack-message';
import type { Edit, WorldLog } from '../world-log';
import { type Case, type Evidence, nameOf, rowAt } from './evidence';

/** Checks that a message reveals a subject only to people who may see it, and hides it only from people who may not. */
export function accessPromises(evidence: Evidence): string[] {
  const { cases, messages, lists, day } = evidence;
  const readings = [
    ...messages.map((seen) => ({ seen, approvalId: rowAt(evidence, seen)?.approvalId })),
    ...lists.flatMap(({ lines }) => lines.map((seen) => ({ seen, approvalId: seen.approvalId }))),
  ];
  const direct = readings.flatMap(({ seen, approvalId }) => {
    const versions = seen.versions();
    const leaks = PLACES.flatMap((place) => {
      // A reader keeps a name that they have, but one that was taken away needs access to come back.
      const drawn = versions.filter((version) => !isEchoOfClick(day, seen, version, place));
      const namings = drawn.filter(
        ({ text }, index) => isNamedIn(text, place) && !isNamedIn(drawn[index - 1]?.text ?? '', place),
      );
      return namings.flatMap(({ from, text }) =>
        mayHaveSeen(day.world, { place, ...seen, at: from }) ||
        isReplyOn(place, seen, evidence) ||
        isOwnDeletedSubject(evidence, place, seen.handle, text)
          ? []
          : [`access: ${seen.handle}, who may not see it, is told the name of ${place.title}: ${text.slice(0, 100)}`],
      );
    });
    const each = cases.find(({ kept }) => kept.approval.id === approvalId);
    return each === undefined
      ? leaks
      : [...leaks, ...versions.flatMap((version) => hidingPromise(seen, version, each, day))];
  });
  return [...direct, ...quotePromises(evidence), ...mailPromises(evidence), ...channelPromises(evidence)];
}

/**
 * A click puts "Saving…" under the message that its reader has in front of them. If Slack applies that late, it shows
 * them a name that they have just seen. The version after it is judged like any other.
 */
const isEchoOfClick = ({ clicks, stage }: Day, seen: SeenMessage, { from, text }: Version, place: Place): boolean =>
  PROGRESS.test(text) &&
  clicks.some(
    ({ click: { on, madeAt }, sentAt, operation }) =>
      on.channel === seen.channel &&
      on.ts === seen.ts &&
      sentAt <= from &&
      from <= madeAt + LAG_MS &&
      isNamedIn(on.versions().findLast((each) => each.from <= madeAt)?.text ?? '', place) &&
      stage.responses.some(({ by, kind }) => by === operation && kind === 'late progress'),
  );

/** No one can open what was deleted, so its requester is told the page's former title, or the work item's key. */
const isOwnDeletedSubject = ({ cases }: Pick<Evidence, 'cases'>, place: Place, handle: string, text: string): boolean =>
  (text.includes('The page was deleted.') ||
    (text.includes('The work item was deleted.') && !text.includes(place.title))) &&
  cases.some(({ plan, kept }) => plan.place === place && kept.approval.requester === accountOf(handle));

/** Prefixes of the replies that may mention a subject: each button's confirmation, and refusals that quote a change. */
const CONFIRMATIONS: Readonly<Record<string, RegExp>> = {
  approve: /^You approved /,
  reject: /^You rejected /,
  'request-changes': /^You requested changes to /,
  abstain: /^You abstained on /,
  vote: /^You voted (for “.+” )?on /,
  withdraw: /^Your decision on .* is undone/,
};
const CHANGED =
  /^(Not recorded: the content changed|The content changed|There’s a newer request|It’s not your turn yet)/;

/**
 * The reply to a click is sent as a message if it can't be shown in place. Such a reply may name the subject of
 * the clicked message.
 */
function isReplyOn(place: Place, { team, handle, channel, ts }: SeenMessage, { day }: Evidence): boolean {
  const unanswered = new Set(
    day.clicks.filter(
      ({ click, sentAt }) =>
        click.kind === 'genuine' &&
        click.handle === handle &&
        click.on.team === team &&
        click.on.versions().some(({ from, text }) => from <= sentAt && isNamedIn(text, place)),
    ),
  );
  // Each click accounts for one reply, which the queue may repeat.
  const excused = new Set<string>();
  for (const answer of answersTo(day.stage.sandbox, team, handle)) {
    const { text, postedAt } = answer;
    const cause = [...unanswered].find((sent) => sent.sentAt <= postedAt && isAnswerTo(sent, text));
    if (cause !== undefined && isNamedIn(text, place) && !excused.has(text)) {
      unanswered.delete(cause);
      excused.add(text);
    }
    if (answer.channel === channel && answer.ts === ts) return excused.has(text);
  }
  return false;
}

/**
 * Whether the text is a reply to the click. An undo confirmation counts, because one write may apply both a decision
 * and its undo. A button that opens a form is confirmed like one that decides at once.
 */
const isAnswerTo = ({ click }: SentClick, text: string): boolean =>
  [CONFIRMATIONS[click.action.replace(/-form$/, '')], CONFIRMATIONS.withdraw, CHANGED].some((start) =>
    start?.test(text),
  );

/** Checks that updates and replies quote a text only to people who could see the subject after the text was written. */
function quotePromises({ day: { stage, world }, messages }: Evidence): string[] {
  return PEOPLE.flatMap((handle) => {
    const answers = membersOf(TEAM).includes(handle) ? answersTo(stage.sandbox, TEAM, handle) : [];
    const versions = [
      ...messages.flatMap((seen) => (seen.handle === handle ? seen.versions() : [])),
      ...answers.map(({ postedAt, text }) => ({ from: postedAt, text })),
    ];
    return versions.flatMap(({ from, text }) =>
      PLACES.flatMap(({ id }) => {
        const edits =
          world.text
            .get(id)
            ?.between(0, from)
            .flatMap((edit) => edit ?? []) ?? [];
        const isKnown = ({ at }: Edit) =>
          world.readers
            .get(id)
            ?.between(at - LAG_MS, from)
            .flat()
            .includes(handle);
        const known = edits.filter(isKnown).map((edit) => edit.text);
        const leaked = edits.filter((edit) => text.includes(edit.text) && !known.includes(edit.text));
        return leaked.map(
          (edit) => `access: ${handle}, who may not see it, reads "${edit.text}": ${text.slice(0, 100)}`,
        );
      }),
    );
  });
}

/** The mail service doesn't check access, so the app must not email a subject's name to a person who can't see it. */
const mailPromises = ({ cases, day: { stage, world } }: Evidence): string[] =>
  stage.sandbox.mail.accepted().flatMap(({ to, at, subject, text }) => {
    const handle = PEOPLE.find((each) => emailOf(each) === to.address);
    if (handle === undefined) return [];
    return PLACES.filter(
      (place) =>
        isNamedIn(`${subject} ${text}`, place) &&
        !mayHaveSeen(world, { place, handle, at }) &&
        !isOwnDeletedSubject({ cases }, place, handle, text),
    ).map(({ title }) => `access: ${handle}, who may not see it, is emailed the name of ${title}`);
  });

/** A restricted subject is never named in a channel. */
function channelPromises({ channels, day: { world } }: Evidence): string[] {
  const requests = channels.requests.map((seen) => ({ ...seen, text: seen.versions()[0]?.text ?? '' }));
  return [...requests, ...channels.replies].flatMap(({ channel, postedAt, text }) =>
    PLACES.flatMap((place) => {
      const wasLimited = world.limited.get(place.id)?.between(postedAt - LAG_MS, postedAt);
      const isLeak = wasLimited?.every((is) => is) === true && isNamedIn(text, place);
      return isLeak ? [`access: ${channel} is told the name of ${place.title}, which not all may see`] : [];
    }),
  );
}

/** App Home names only subjects that its reader may see. */
export async function homePromises({ day, cases }: Evidence): Promise<string[]> {
  const { sandbox, now } = day.stage;
  const broken: string[] = [];
  for (const handle of PEOPLE.filter((each) => membersOf(TEAM).includes(each))) {
    const secret = PLACES.filter(
      (place) =>
        cases.some(({ plan }) => plan.place === place) && !mayHaveSeen(day.world, { place, handle, at: now() }),
    );
    const isThere = sandbox.slack.workspaces().some(({ teamId, authorized }) => teamId === TEAM && authorized);
    if (secret.length === 0 || !isThere) continue;
    const who = { team: TEAM, user: slackOf(handle) };
    sandbox.slack.home(who);
    await sandbox.drain();
    const text = JSON.stringify(sandbox.slack.open(who).home?.blocks ?? []);
    const named = secret.filter((place) => isNamedIn(text, place));
    broken.push(...named.map(({ title }) => `access: App Home tells ${handle} the name of ${title}`));
  }
  return broken;
}

/** Whether the text mentions the subject. A key inside a link doesn't count, because the reader may need the link. */
const isNamedIn = (text: string, { title, key }: Place): boolean =>
  text.includes(title) || (key !== '' && new RegExp(`(?<!/browse/)${key}(?!\\d)`).test(text));

/** Finds a subject hidden from a reader who may see it. A delegate sees no more than the person they stand in for. */
function hidingPromise(seen: SeenMessage, { text, from: at }: Version, each: Case, day: Day): string[] {
  const { plan, history } = each;
  const principals = PEOPLE.filter((handle) => {
    const [person, delegate] = [accountOf(handle), accountOf(seen.handle)];
    const isApprover = history.steps.some(({ approvers }) => approvers.has(person));
    return isApprover && [seen.postedAt, at].some((then) => mayStandIn(day, { plan, delegate, person, at: then }));
  });
  const maySee = (handle: string) => maySeeThroughout(day.world, { place: plan.place, handle, at });
  if (!HIDDEN.test(text) || ![seen.handle, ...principals].every(maySee)) return [];
  return [`access: ${nameOf(each)} is hidden from ${seen.handle}, who may see it`];
}

/** The longest time between an invocation's access check and the message that it sends. */
export const LAG_MS = 60_000;

type AccessQuery = { readonly place: Place; readonly handle: string; readonly at: number };

const sightOf = ({ readers }: WorldLog, { place, handle, at }: AccessQuery) =>
  (readers.get(place.id)?.between(at - LAG_MS, at) ?? []).map((people) => people.includes(handle));

const mayHaveSeen = (world: WorldLog, sight: AccessQuery): boolean => sightOf(world, sight).includes(true);

/** If the app can't see a subject, it hides that subject from everyone. */
const maySeeThroughout = (world: WorldLog, sight: AccessQuery): boolean =>
  !sightOf(world, sight).includes(false) &&
  !sightOf(world, { ...sight, handle: APP }).includes(false) &&
  (world.gone.get(sight.place.id) ?? sight.at + 1) > sight.at;
