import { it } from 'vitest';
import { accountId, slackUserId } from '../../../sandbox/world/world';
import { CHANNEL, type Company, CUSTOMER, type Name, type Scene } from '../../support/company';
import { wordsOf } from '../../support/slack-reading';
import { TEAM } from '../../support/story';
import { expectTranscripts, openCompany } from './transcript';

const POOL = ['ana', 'ben', 'cleo'] as const;

/** Lea leads the pool, which works from 9 to 5. Cleo is sick on Wednesday, and says so at 10:30. */
it.each([
  ['direct messages', undefined, [...POOL, 'lea']],
  ['a channel', { id: CHANNEL, name: 'team', workspace: TEAM }, ['channel']],
] as const)('keeps what a support pool reads in a week, with offers in %s', async (_where, channel, readers) => {
  const company = await openDesk(channel);
  const life = (summary: string, steps: Readonly<Record<string, Step>>) => scenesOf(company, summary, steps);
  const week: Scene[] = [
    ...life('VPN drops', { '12 08:10': 'raise', '12 09:06': 'accept', '12 09:15': 'start', '12 10:00': 'close' }),
    ...life('Cannot print', {
      '12 09:20': 'raise',
      '12 09:26': 'accept',
      '12 09:35': 'start',
      '12 09:50': 'ask the customer',
      '12 19:00': 'reply',
      '13 09:30': 'close',
    }),
    ...life('Password reset', {
      '12 10:05': 'raise',
      '12 10:10': 'accept',
      '12 10:45': 'close',
      '13 08:30': 'reopen',
      '13 10:00': 'close',
    }),
    ...life('Password reset again', { '13 10:20': 'raise', '13 10:23': 'close as duplicate' }),
    ...life('Mail bounces', {
      '13 11:00': 'raise',
      '13 11:05': 'accept',
      '13 11:50': 'make urgent',
      '13 13:00': 'close',
    }),
    ...life('Laptop is slow', { '13 13:15': 'raise', '13 13:20': 'accept', '13 14:15': 'start', '15 11:00': 'close' }),
    ...life('Screen flickers', { '13 14:00': 'raise', '13 14:05': 'accept', '13 15:00': 'start', '15 11:30': 'close' }),
    ...life('No sound', { '13 14:40': 'raise', '13 14:45': 'accept', '13 15:30': 'start', '15 12:00': 'close' }),
    ['Oct 14 10:30', () => reportSick(company)],
    ...life('No access to the wiki', {
      '14 11:20': 'raise',
      '14 11:25': 'accept',
      '14 12:00': 'hand on',
      '14 14:00': 'close',
    }),
    ...life('Badge reader', { '15 14:00': 'raise', '15 14:05': 'decline', '15 14:10': 'accept', '15 16:00': 'close' }),
    // No one answers this one.
    ...life('Phone is dead', { '16 10:00': 'raise' }),
  ];

  await company.play(week, 'Oct 19 09:30');

  await expectTranscripts(company, 'support-week', readers);
});

async function openDesk(channel?: object): Promise<Company> {
  const company = await openCompany({ projects: [{ id: '10000', key: 'SUP', name: 'Support', type: 'service_desk' }] });
  const hours = { timeZone: 'UTC', hours: [1, 2, 3, 4, 5].map((day) => ({ day, from: '09:00', to: '17:00' })) };
  const pool = { name: 'Support', lead: accountId('lea'), people: POOL.map((who) => ({ id: accountId(who) })), hours };
  if (channel) await company.asAdmin('pools/confirm-channel', { teamId: TEAM, channel: CHANNEL });
  const { id } = await company.asAdmin<{ id: string }>('pools/save', { pool: { ...pool, channel } });
  const table = {
    statusMap: { 10011: 'waiting' },
    rules: [{ name: 'Everything', pool: id, strategy: 'least-loaded' }],
  };
  await company.asAdmin('routing/save', { space: 'SUP', version: 0, table });
  await company.inMyWork('ana', 'digest/save', { at: '09:00', days: [1, 2, 3, 4, 5], timeZone: 'UTC' });
  return company;
}

function reportSick({ sandbox, note }: Company) {
  const text = 'away until tomorrow';
  note('cleo', `You type /baton ${text}`);
  return sandbox.slack.command({ team: TEAM, channel: CHANNEL, user: slackUserId('cleo'), command: '/baton', text });
}

type Step = keyof ReturnType<typeof stepsOf>;

/** The keys of `steps` are a day in October and a time. */
function scenesOf(company: Company, summary: string, steps: Readonly<Record<string, Step>>): Scene[] {
  const possible = stepsOf(company, summary);
  return Object.entries(steps).map(([time, step]) => [`Oct ${time}`, possible[step]]);
}

/** What can happen to one request. Baton chooses its assignee, so each step looks up who acts. */
function stepsOf({ sandbox: { jira }, note, press, findButton }: Company, summary: string) {
  let key = '';
  function member(isWanted: (who: Name) => unknown): Name {
    const found = POOL.find(isWanted);
    if (found === undefined) throw new Error(`No member has ${key} ${summary}`);
    return found;
  }
  function isAsked(who: Name): boolean {
    const offer = findButton(who, `${key} `, 'accept');
    return offer !== undefined && (offer.channel !== CHANNEL || wordsOf(offer).includes(`<@${slackUserId(who)}>`));
  }
  const asked = () => member(isAsked);
  const assignee = () => member((who) => jira.workItem(key)?.assignee === accountId(who));
  function by(who: Name, verb: string): string {
    note(who, `You ${verb} ${key}`);
    return accountId(who);
  }
  return {
    async raise() {
      // This request type has an SLA of 72 hours.
      key = jira.raise('SUP', { summary, customfield_10010: '3' }, CUSTOMER).key;
    },
    accept: () => press(asked(), `${key} `, 'accept'),
    decline: () => press(asked(), `${key} `, 'reassign', 'I don’t know this system.'),
    start: () => jira.start(key, by(assignee(), 'start')),
    close: () => jira.close(key, by(assignee(), 'close')),
    'ask the customer': () => jira.setStatus(key, 'Waiting for customer', by(assignee(), 'ask the customer of')),
    reply: () => jira.setStatus(key, 'Waiting for support', accountId('ada')),
    reopen: () => jira.reopen(key, accountId('ada')),
    'close as duplicate': () => jira.close(key, by('lea', 'close the duplicate'), 'Duplicate'),
    'make urgent': () =>
      jira.edit(key, { fields: { priority: { name: 'Highest' } } }, by('lea', 'raise the priority of')),
    'hand on': () =>
      jira.assign(key, accountId(member((who) => who !== assignee())), by('lea', 'change the assignee of')),
  };
}
