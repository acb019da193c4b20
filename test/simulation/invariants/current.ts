import { z } from 'zod';
import type { Day } from '../day-log';
import { labelOf } from '../definition-form';
import type { Plan } from '../plan';
import { isOpenToApp } from '../world-log';
import { mayLag } from './facts';
import { observedOn } from './observed';
import { allSeriesOf, holdsItself, mayHold, reasonsOf, sureHolderOf } from './series';

/** The sweep finds a lapsed approval within this time. */
const SWEEP_MS = 300_000;

/**
 * Checks that a workflow rule is satisfied exactly while the verdict holds, and that Baton's labels don't outlast it. A
 * direct request satisfies no rule.
 */
export const current = (day: Day): string[] => [
  ...day.gates.flatMap((each) => wrongGate(day, each)),
  ...day.stage.plans.filter((plan) => hasLabel(day, plan)).flatMap((plan) => wrongLabel(day, plan)),
  ...wrongEvents(day),
];

/** A webhook says that an approval holds only if it did at some time before the event arrived. */
function wrongEvents(day: Day): string[] {
  const holding = day.stage.sandbox.receiver.all().flatMap(({ body, at }) => {
    const { id, holds } = event.parse(JSON.parse(body)).data;
    return holds ? [{ id, at }] : [];
  });
  return holding.flatMap(({ id, at }) => {
    const polls = day.polls.get(id)?.filter((poll) => poll.at <= at && poll.final) ?? [];
    const plan = day.stage.plans.find(({ name }) => name === polls[0]?.definition.name);
    const allSeries = polls.flatMap((poll) =>
      plan ? allSeriesOf(day, plan, { at: poll.at, trustsRecord: true }) : [],
    );
    return allSeries.some(({ best }) => holdsItself(best, id)) ? [] : [`a webhook says that ${id.slice(0, 8)} holds`];
  });
}

const event = z.object({ data: z.object({ id: z.string(), holds: z.boolean().optional() }) });

function wrongGate(day: Day, { plan, at, isOpen, isAnswered }: Day['gates'][number]): string[] {
  const [series] = plan.direct ? [] : allSeriesOf(day, plan, { at });
  if (series === undefined) return isOpen ? [`${plan.name} opens the gate without an approval`] : [];
  if (isOpen) return mayHold(series) ? [] : [`${plan.name} opens the gate (${reasonsOf(series)})`];
  const mustBeOpen = isAnswered && isOpenToApp(day.world, plan.place, at, at) && sureHolderOf(series) !== undefined;
  return mustBeOpen ? [`${plan.name} holds, and its gate is closed`] : [];
}

function wrongLabel(day: Day, plan: Plan): string[] {
  const { place, name } = plan;
  const now = day.stage.now();
  // Confluence refuses to change the labels of an archived page.
  if (place.kind === 'page' && day.world.facts.get(place.id)?.at(now)?.isClosed) return [];
  if (!isOpenToApp(day.world, place, now, now)) return [];
  const trustsRecord = observedOn(day, { plan, until: now }).some(mayLag);
  const allSeries = [now, now - SWEEP_MS].flatMap((at) => allSeriesOf(day, plan, { at, trustsRecord }));
  return allSeries.some(mayHold) ? [] : [`${name} keeps its label (${allSeries.map(reasonsOf)[0]})`];
}

export function hasLabel({ stage: { sandbox } }: Day, plan: Plan): boolean {
  const { id } = plan.place;
  return (sandbox.jira.workItem(id) ?? sandbox.confluence.page(id))?.labels.includes(labelOf(plan)) === true;
}
