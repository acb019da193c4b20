import { APP_ID } from '../../support/atlassian-twins';
import { slackUser } from '../../support/help-desk';
import { ADDRESS_FIELD, adfOf } from '../../support/outsiders';
import { PEOPLE, TEAM } from '../../support/story';
import { byLink, clickOn, inSlack, openLink } from './deciding';
import { AMOUNT, type DeskDay, type DeskRequest, EVERYONE, MARGIN, VISITORS, type Visitor } from './site';

const ADA = PEOPLE.ada.accountId;
const MAX_REQUESTS = 2;
/** Too long to occur by chance in an ID or a time. */
const NUMBER_PREFIX = '987654';

/** `isInPanel` actions need the panel's answers, so faults begin only after them. */
type Action = { name: string; weight: number; isInPanel?: true; run: (day: DeskDay, request: DeskRequest) => unknown };

const edit = ({ sandbox }: DeskDay, { place }: DeskRequest, fields: Record<string, unknown>): Promise<unknown> =>
  sandbox.jira.edit(place.id, { fields }, ADA);

export function raise(day: DeskDay): void {
  if (day.requests.length === MAX_REQUESTS) return;
  const [title, text] = [day.marker('TITLE'), day.marker('TEXT')];
  const [margin, amount] = [day.marker(NUMBER_PREFIX), day.marker(NUMBER_PREFIX)];
  const typed = day.random.pick(day.candidates);
  const fields = {
    summary: title,
    description: adfOf(text),
    [AMOUNT]: Number(amount),
    [MARGIN.id]: Number(margin),
    [ADDRESS_FIELD]: VISITORS[typed].email,
  };
  const { id } = day.sandbox.jira.raise('HELP', fields, VISITORS[day.reporter].id);
  day.requests.push({
    place: { kind: 'work-item', id },
    title,
    text,
    typed,
    amounts: [amount],
    secrets: [margin],
    words: { internal: [], public: [] },
    versions: [title, text],
    appointed: new Set(),
    leavers: new Set(),
    isRestricted: false,
    isMoved: false,
    consents: [],
    cancellations: 0,
  });
  day.log.tell(`  ${title} says ${text}, and has the address of ${typed}`);
  day.count('request in the portal');
}

export function setManager(day: DeskDay, name: Visitor | undefined): void {
  day.log.tell(`  the manager is ${name}`);
  day.managers.push(name);
  for (const { leavers } of day.requests) leavers.clear();
  day.sandbox.slack.setManager({
    team: TEAM,
    user: slackUser(day.reporter),
    manager: name === undefined ? null : slackUser(name),
  });
}

export function setAddress(day: DeskDay, request: DeskRequest, address: string): Promise<unknown> {
  day.log.tell(`  the address is ${address}`);
  request.leavers.clear();
  request.typed = EVERYONE.find((name) => VISITORS[name].email === address);
  return edit(day, request, { [ADDRESS_FIELD]: address });
}

async function nameAnother(day: DeskDay, request: DeskRequest): Promise<void> {
  day.count(day.usesField ? 'edited address' : 'changed manager');
  if (!day.usesField) return setManager(day, day.random.chance(0.8) ? day.random.pick(EVERYONE) : undefined);
  const addresses = EVERYONE.map((name) => VISITORS[name].email);
  const wrong = [
    VISITORS[day.reporter].email.toUpperCase().replace('@', '+boss@'),
    'pat@elsewhere.example',
    addresses.join(', '),
  ];
  await setAddress(day, request, day.random.pick([...addresses, day.random.pick(wrong)]));
}

function editText(day: DeskDay, request: DeskRequest): Promise<unknown> {
  request.text = day.marker('TEXT');
  request.versions.push(request.text);
  day.log.tell(`  it says ${request.text}`);
  return edit(day, request, { description: adfOf(request.text) });
}

function editAmount(day: DeskDay, request: DeskRequest): Promise<unknown> {
  const amount = day.marker(NUMBER_PREFIX);
  request.amounts.push(amount);
  day.log.tell(`  the amount is ${amount}`);
  return edit(day, request, { [AMOUNT]: Number(amount) });
}

function newSecret(day: DeskDay, request: DeskRequest, prefix: string): string {
  const secret = day.marker(prefix);
  request.secrets.push(secret);
  return secret;
}

export const approveAsCleo = (day: DeskDay, request: DeskRequest): Promise<unknown> =>
  day.story.decide('cleo', 'approve', { place: request.place, comment: newSecret(day, request, 'COMMENT') });

/** A script's rejection comes from no form, so its reason is a secret. */
const rejectAsCleo = (day: DeskDay, request: DeskRequest): Promise<unknown> =>
  day.story.decide('cleo', 'reject', { place: request.place, comment: newSecret(day, request, 'COMMENT') });

async function cancel(day: DeskDay, request: DeskRequest): Promise<void> {
  const reason = newSecret(day, request, 'COMMENT');
  if ((await day.story.act('ada', { type: 'cancel', reason }, request.place)).ok) request.cancellations += 1;
}

function restrict(day: DeskDay, request: DeskRequest): void {
  request.isRestricted = true;
  day.sandbox.jira.restrict(request.place.id, { users: [ADA, PEOPLE.cleo.accountId, APP_ID] }, ADA);
  day.count('request that was closed to outsiders');
}

function move(day: DeskDay, request: DeskRequest): void {
  if (request.isMoved) return;
  request.isMoved = true;
  day.sandbox.jira.move(request.place.id, 'SHOP', ADA);
  day.count('request that was closed to outsiders');
}

async function deactivate(day: DeskDay): Promise<void> {
  const name = day.random.pick(day.candidates.filter((each) => each !== 'pat'));
  day.log.tell(`  ${name} is deactivated`);
  for (const { place, leavers } of day.requests) {
    const [newest] = (await day.story.look(place)).approvals;
    if (newest?.steps[0]?.approvers.some(({ id, left }) => id === VISITORS[name].id && left === undefined))
      leavers.add(name);
  }
  day.deactivated.add(name);
  day.sandbox.jira.setActive(VISITORS[name].id, false);
}

/** Undoes the security level, the move, and all deactivations. */
export function restore({ sandbox: { jira }, deactivated }: DeskDay, request: DeskRequest): void {
  if (request.isRestricted) jira.restrict(request.place.id, undefined, ADA);
  if (request.isMoved) jira.move(request.place.id, 'HELP', ADA);
  request.isRestricted = false;
  request.isMoved = false;
  for (const name of deactivated) jira.setActive(VISITORS[name].id, true);
  deactivated.clear();
}

function changeLicense({ random, licensed, sandbox, log }: DeskDay): void {
  const name = random.pick<Visitor>(['olga', 'lea']);
  if (!licensed.delete(name)) licensed.add(name);
  log.tell(`  ${name} ${licensed.has(name) ? 'gets' : 'loses'} a license`);
  sandbox.jira.setLicense(VISITORS[name].id, licensed.has(name));
}

export function restart({ story }: DeskDay, { place, leavers }: DeskRequest): Promise<unknown> {
  leavers.clear();
  return story.act('ada', { type: 'restart' }, place);
}

async function reassign(day: DeskDay, { place, appointed, leavers }: DeskRequest): Promise<void> {
  const from = (await day.story.look(place)).approvals[0]?.may.reassign.find(({ step }) => step === 0)?.from;
  if (from === undefined) return;
  const to = day.random.pick(day.candidates);
  const answer = await day.story.act(
    'ada',
    { type: 'reassign', step: 0, from, to: VISITORS[to].email, reason: 'Theirs' },
    place,
  );
  if (!answer.ok) return;
  day.log.tell(`  ${to} gets the seat`);
  appointed.add(to);
  leavers.delete(to);
  day.count('seat of a manager that was reassigned');
}

/** Everyone who has a button or a link uses it, whether or not they should have one. */
const answering =
  (how: typeof inSlack): Action['run'] =>
  async (day, request) => {
    for (const name of EVERYONE) await how(day, request, name, day.random.chance(0.85) ? 'approve' : 'reject');
  };

export async function approveAndUndo(day: DeskDay, request: DeskRequest): Promise<void> {
  const how = day.random.pick([inSlack, byLink]);
  for (const name of EVERYONE) await how(day, request, name, 'approve');
  await day.sandbox.drain();
  for (const name of EVERYONE) await how(day, request, name, 'withdraw');
}

/** Only the page behind a link shows an outsider what has changed. */
export async function readAroundEdit(day: DeskDay, request: DeskRequest): Promise<void> {
  for (const name of EVERYONE) await openLink(day, request, name);
  await day.after(editText(day, request));
  for (const name of EVERYONE) await openLink(day, request, name);
}

export function leaveMessagesOpen(day: DeskDay, request: DeskRequest): void {
  day.staleClicks.push(...EVERYONE.flatMap((name) => clickOn(day, request, name, 'approve') ?? []));
}

async function clickStale({ random, staleClicks }: DeskDay): Promise<void> {
  for (const click of random.some(staleClicks.slice(-4), 1)) await click();
}

async function openLists(day: DeskDay): Promise<void> {
  for (const name of EVERYONE) {
    day.sandbox.slack.home({ team: TEAM, user: slackUser(name) });
    await day.type(name, 'list');
  }
}

export const ACTIONS: readonly Action[] = [
  { name: 'another request', weight: 1, run: raise },
  { name: 'another approver', weight: 3, run: nameAnother },
  { name: 'an edit', weight: 4, run: editText },
  { name: 'another amount', weight: 1, run: editAmount },
  { name: 'a license changes', weight: 2, run: changeLicense },
  { name: 'a security level', weight: 1, run: restrict },
  { name: 'a move', weight: 1, run: move },
  { name: 'a deactivation', weight: 1, isInPanel: true, run: deactivate },
  { name: 'access is restored', weight: 4, run: restore },
  { name: 'clicks', weight: 4, run: answering(inSlack) },
  { name: 'links', weight: 4, run: answering(byLink) },
  { name: 'second thoughts', weight: 2, run: approveAndUndo },
  { name: 'a stale click', weight: 4, run: clickStale },
  { name: 'App Home and /baton', weight: 1, run: openLists },
  { name: 'Cleo approves', weight: 4, isInPanel: true, run: approveAsCleo },
  { name: 'Cleo rejects', weight: 1, isInPanel: true, run: rejectAsCleo },
  { name: 'a cancellation', weight: 1, isInPanel: true, run: cancel },
  { name: 'a restart', weight: 3, isInPanel: true, run: restart },
  { name: 'a reassignment', weight: 1, isInPanel: true, run: reassign },
];
