import type { SandboxOptions } from '../../../sandbox/model';
import { account, slackUser } from '../../support/help-desk';
import { FROM_FIELD, FROM_PROFILE, OUTSIDE_STEP, OUTSIDERS, openOutsiders } from '../../support/outsiders';
import { accepted, type Place, step, TEAM } from '../../support/story';
import type { DESK_KINDS } from '../own-site-tally';
import type { Random } from '../random';
import { createStory } from '../story';

/** Lea, like Olga, has an account without a license. */
export const VISITORS = { ...OUTSIDERS, lea: { id: account('lea'), email: 'lea@lighthouse.example' } };
export type Visitor = keyof typeof VISITORS;
export const EVERYONE: readonly Visitor[] = ['olga', 'pat', 'uma', 'lea'];
export const DEFINITION = 'Hardware order';
/** Requests show this field, so outsiders read it too. The customer doesn't. */
export const AMOUNT = 'customfield_10103';
/** A number that the definition doesn't mention. It is watched, but only people with access read it. */
export const MARGIN = {
  id: 'customfield_10300',
  name: 'Margin',
  schema: { type: 'number', custom: 'com.atlassian.jira.plugin.system.customfieldtypes:float' },
};

/** A click or a submitted form. `isInFlight` lasts until Baton has had the time to recover from faults. */
type Consent = { by: Visitor; at: number; shown: string; isEntitled: boolean; isInFlight: boolean };

/** What people have done to a request. All its texts are markers, which occur nowhere else. */
export type DeskRequest = {
  place: Place;
  title: string;
  text: string;
  /** Every amount that it has had. The last is the present one. */
  amounts: string[];
  /** Comments, and the margin. */
  secrets: string[];
  /** Comments whose forms didn't say that the customer can read them, and those whose forms did. */
  words: { internal: string[]; public: string[] };
  /** Everything that was ever its title or text. */
  versions: string[];
  typed?: Visitor;
  /** The people to whom an admin has given the seat. */
  appointed: Set<Visitor>;
  /**
   * Deactivated while they had the seat. If they are named anew, Baton asks their address: see
   * docs/engineers/limits.md.
   */
  leavers: Set<Visitor>;
  isRestricted: boolean;
  isMoved: boolean;
  consents: Consent[];
  cancellations: number;
};

export type DeskDay = Awaited<ReturnType<typeof openDeskDay>>;

/** A site on which a request needs the approval of the reporter's manager, and Cleo's beside it. */
export async function openDeskDay(random: Random, options: SandboxOptions) {
  const desk = await openOutsiders({ ...options, fields: [MARGIN] });
  const { story, sandbox } = desk;
  const reporter = random.pick<Visitor>(['uma', 'lea']);
  const asks = random.pick([FROM_FIELD, FROM_PROFILE]);
  const terms = {
    portal: true,
    details: [AMOUNT],
    undoMinutes: random.pick([0, 60, 60]),
    changes: { onChange: random.pick(['ask-again', 'mark']) },
  };
  const startWhen = { op: 'is', fact: 'project', values: ['HELP'] };
  await story.define(DEFINITION, [{ ...OUTSIDE_STEP, asks }, step(['cleo'], { together: true })], {
    scope: { type: 'chosen', projects: ['HELP'] },
    startWhen,
    terms,
  });
  for (const name of ['olga', 'lea']) {
    sandbox.jira.setLicense(account(name), true);
    accepted(await desk.call(name, 'digest/save', { at: '10:00', days: [1, 2, 3, 4, 5, 6, 7], timeZone: 'UTC' }));
    sandbox.jira.setLicense(account(name), false);
  }
  const log = createStory(() => sandbox.clock.now());
  log.tell(`${reporter} reports, the step asks a ${asks.type}, and the terms are ${JSON.stringify(terms)}`);
  const tally = new Map<string, number>();
  const requests: DeskRequest[] = [];
  /** Baton looks daily, so a former manager stays in this list until a day has passed without faults. */
  const managers: (Visitor | undefined)[] = [];
  let markers = 100;

  return {
    ...desk,
    random,
    log,
    tally,
    reporter,
    requests,
    managers,
    usesField: asks === FROM_FIELD,
    candidates: EVERYONE.filter((name) => name !== reporter),
    licensed: new Set<Visitor>(),
    deactivated: new Set<Visitor>(),
    broken: new Set<string>(),
    /** The pages that links have shown. */
    pages: [] as { reader: Visitor; html: string }[],
    /** Clicks on what a Slack client may still show after the message has changed. */
    staleClicks: [] as (() => Promise<unknown>)[],
    count: (kind: (typeof DESK_KINDS)[number][0], times = 1) => void tally.set(kind, (tally.get(kind) ?? 0) + times),
    marker(prefix: string): string {
      markers += 1;
      return `${prefix}${markers}`;
    },
    screen: (name: Visitor) => sandbox.slack.open({ team: TEAM, user: slackUser(name) }),
    mails: (name: Visitor) =>
      sandbox.mail.all().filter(({ to }) => to.address.toLowerCase().replace(/\+.*@/, '@') === VISITORS[name].email),
  };
}

export const presentContentOf = ({ text, amounts }: DeskRequest): readonly string[] => [text, ...amounts.slice(-1)];

/** Baton groups the digits of a number. */
export const withPlainNumbers = (text: string): string => text.replaceAll(',', '');

export const canOpen = (day: DeskDay, request: DeskRequest, name: Visitor): boolean =>
  day.licensed.has(name) && !day.deactivated.has(name) && !request.isRestricted;

export function isEntitled(day: DeskDay, request: DeskRequest, name: Visitor): boolean {
  const isNamed = day.usesField ? request.typed === name : day.managers.includes(name);
  const isShared = !(
    request.isRestricted ||
    request.isMoved ||
    (day.deactivated.has(name) && request.leavers.has(name))
  );
  return name !== day.reporter && (isNamed || request.appointed.has(name)) && (isShared || canOpen(day, request, name));
}
