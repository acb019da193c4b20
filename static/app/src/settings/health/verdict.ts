import type { PeriodView, ProductHealth, ServiceView, SiteCheckRow } from '../../../../../src/app/contract';
import { healthTexts } from '../../texts/health';
import { formatInstant, formatTime, isToday } from '../../ui/dates';
import type { Badge, Tone } from '../../ui/tone';

const { verdict: texts, services: serviceTexts } = healthTexts;

export type HealthFacts = {
  services: readonly ServiceView[];
  products: readonly ProductHealth[];
  checks: readonly SiteCheckRow[];
  day?: Pick<PeriodView, 'total' | 'isCut'>;
  hasWorkspaces: boolean;
  isPaused: boolean;
  lacksLicense: boolean;
  /** Set if a read has failed, to the reason. */
  failure?: string;
};

export type HealthVerdict = {
  tone: 'good' | 'warning' | 'bad';
  title: string;
  text: string;
  badges: readonly Badge[];
  /** Set if the verdict is about an outage of Slack or the email service. */
  about?: ServiceView;
};

export const JIRA_IS_DOWN: HealthVerdict = {
  tone: 'bad',
  title: texts.notResponding([serviceTexts.names.jira]),
  text: texts.unconfirmed,
  badges: [],
};

const CHECKS: Record<ProductHealth['product'], readonly SiteCheckRow['id'][]> = {
  jira: ['people', 'names', 'transition-edits', 'jira-events'],
  confluence: ['page-access', 'confluence-events'],
};

const TONES = { working: 'good', unsure: 'warning', down: 'bad', 'not-set-up': 'quiet' } as const;

export const namesOfDown = (products: readonly ProductHealth[]): readonly string[] =>
  products.filter(({ state }) => state === 'down').map(({ product }) => serviceTexts.names[product]);

/** Sums up the page in one sentence, about the problem with the widest impact. */
export function toVerdict(facts: HealthFacts): HealthVerdict {
  const { services, products, day, isPaused, failure } = facts;
  const badges = [
    ...services.map((each) => serviceBadge(each, facts)),
    ...products.map((each) => productBadge(each, facts)),
  ];
  // This comes before outages, because it doesn't end by itself.
  if (facts.lacksLicense) return { tone: 'bad', title: texts.noLicense, text: texts.renewLicense, badges };
  const down = namesOfDown(products);
  if (down.length > 0)
    return { tone: 'bad', title: texts.notResponding(down), text: texts.keepsTrying(startOfOutage(products)), badges };
  const about = services.find(({ outage }) => outage !== undefined);
  if (about?.outage !== undefined) {
    const { title, since, remedy } = about.outage;
    return { tone: 'bad', title: serviceTexts.since(title, formatStart(since)), text: remedy, badges, about };
  }
  if (failure !== undefined && !isPaused) return { tone: 'warning', title: texts.incomplete, text: failure, badges };
  const text = day === undefined ? '' : texts.delivered(day.total.sent + day.total.fallenBack, day.isCut);
  // The refused calls can belong to either product or to Forge, so no badge shows them.
  const hasRefusals = facts.checks.some(({ id, status }) => id === 'optional-calls' && status === 'failed');
  if (!hasRefusals && badges.every(({ tone }) => tone === 'good' || tone === 'quiet'))
    return { tone: 'good', title: texts.working, text, badges };
  return { tone: 'warning', title: isPaused ? texts.paused : texts.partlyWorking, text, badges };
}

const formatStart = (at: number): string => (isToday(at) ? formatTime(at) : formatInstant(at));

/** Baton knows when an outage began only from the work that waits. */
function startOfOutage(products: readonly ProductHealth[]): string | undefined {
  const times = products.flatMap(({ state, delayed }) => (state === 'down' ? delayed.map(({ since }) => since) : []));
  return times.length === 0 ? undefined : formatStart(Math.min(...times));
}

const badge = (name: keyof typeof serviceTexts.names, tone: Tone, state?: string): Badge => ({
  tone,
  label: [serviceTexts.names[name], state].filter(Boolean).join(': '),
});

function serviceBadge({ service, state, unreached, refusals }: ServiceView, { hasWorkspaces }: HealthFacts): Badge {
  const { states } = serviceTexts;
  if (unreached !== undefined) return badge(service, 'warning', serviceTexts.unreached(unreached));
  if (refusals !== undefined && state !== 'down') return badge(service, 'warning', states.refusing);
  if (state === 'not-set-up' && service === 'mail') return badge(service, 'quiet', states.throughJira);
  if (state === 'not-set-up' && hasWorkspaces) return badge(service, 'bad', states.disconnected);
  return badge(service, TONES[state], states[state]);
}

function productBadge({ product, state, delayed }: ProductHealth, { checks, isPaused }: HealthFacts): Badge {
  const { states } = serviceTexts;
  if (state === 'down') return badge(product, 'bad', states.noAnswer);
  if (state !== 'working') return badge(product, TONES[state], states[state]);
  if (isPaused) return badge(product, 'warning', states.paused);
  if (checks.some(({ id, status }) => status === 'failed' && CHECKS[product].includes(id)))
    return badge(product, 'bad', states.failed);
  return delayed.length === 0 ? badge(product, 'good') : badge(product, 'warning', states.delayed);
}
