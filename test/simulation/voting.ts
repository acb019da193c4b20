import { ADMIN, ADMINS, APP, accountOf, PEOPLE } from './cast';
import { catchUp } from './catch-up';
import { type Day, latestPolls } from './day-log';
import { actOnPanel, awaitedIn, decideOnPanel, type Known, undoOnPanel } from './deciding';
import { tryGate } from './gate';
import { editText, happens, limit, moveElsewhere } from './happening';

/** Plays the first definition's vote to its end, which random actions almost never reach. */
export async function playVote(day: Day): Promise<void> {
  const { random, plans } = day.stage;
  const known = latestPolls(day).find(({ plan }) => plan === plans[0]);
  const moderator = known?.plan.steps[0]?.vote?.moderator;
  if (known === undefined || moderator === undefined) return;

  if (random.chance(0.4)) await hideFrom(day, known, moderator);
  await castVotes(day, known);
  await catchUp(day);
  if (random.chance(0.5)) await disturb(day, known);
  for (const handle of [random.pick(PEOPLE), moderator, random.pick(ADMINS)]) {
    // A choice of an option that doesn't win is refused, so the person then closes the vote without one.
    for (const option of [random.int(0, 1), undefined])
      await actOnPanel(day, known, handle, { type: 'close-vote', step: 0, option });
  }
  await catchUp(day);
  if (random.chance(0.3)) await disturb(day, known);
  await tryGate(day, known.plan);
}

async function castVotes(day: Day, known: Known): Promise<void> {
  const { random } = day.stage;
  const choice = known.plan.steps[0]?.vote?.choice;
  for (const seat of awaitedIn(known.poll)) {
    const options = choice === 'multiple' && random.chance(0.5) ? [0, 1] : undefined;
    await decideOnPanel(day, known, { ...seat, kind: random.chance(0.75) ? 'approve' : 'reject', options });
  }
}

function hideFrom(day: Day, { plan }: Known, moderator: string): Promise<void> {
  const users = [ADMIN, APP, ...PEOPLE.filter((handle) => handle !== moderator).map(accountOf)];
  return happens(day, `the subject of ${plan.name} is hidden from ${moderator}`, () =>
    limit(day, plan.place, { users, groups: [] }),
  );
}

const disturb = (day: Day, known: Known): Promise<void> =>
  day.stage.random.pick([
    () => editText(day, known.plan.place),
    () => moveElsewhere(day, known.plan.place),
    ...awaitedIn(known.poll).map((seat) => () => undoOnPanel(day, known, seat.handle)),
  ])();
