import { expect } from 'vitest';
import type { NotificationRow } from '../../../src/app/contract';
import { emailsTo, everyoneOn, postsTo } from './received';
import { type Site, SUPPLIER, type Work } from './site';
import type { Plan } from './write';

const PERSONAL: readonly NotificationRow['kind'][] = ['request', 'reminder', 'notice'];
const DELIVERED: readonly NotificationRow['status'][] = ['sent', 'updated', 'fallen-back'];

/** For each person and each piece of work, History lists as many direct messages and emails as have arrived. */
export async function expectTrueHistory(site: Site, { stuck = [] }: Plan<unknown>): Promise<void> {
  const rows = await loadHistory(site);
  const listed: string[] = [];
  const arrived: string[] = [];
  for (const work of [...Object.values(site.approvals), site.offer, site.incident]) {
    const delivered = rows.filter((row) => isAbout(row, work) && isDelivered(row));
    for (const person of everyoneOn(site)) {
      const line = (way: string): string => `${work.name}: ${way} to ${person}`;
      listed.push(...delivered.filter(({ recipient }) => recipient === person).flatMap((row) => waysOf(row).map(line)));
      arrived.push(
        ...postsTo(site, person, work).flatMap(({ isDirect }) => (isDirect ? [line('slack-message')] : [])),
        ...emailsTo(site, person, work).map(() => line('email')),
      );
    }
  }
  expect(listed.toSorted(), 'History').toEqual(arrived.toSorted());

  const { external } = site.approvals;
  // That approval is stuck once its approver is erased, which deletes their rows.
  if (stuck.includes(external)) return;
  const toSupplier = rows.filter(
    (row) => isAbout(row, external) && isDelivered(row) && !everyoneOn(site).includes(row.recipient ?? ''),
  );
  expect(toSupplier).toHaveLength(emailsTo(site, SUPPLIER, external).length);
}

/** The stand-ins have refused nothing that is still owed, so nothing may count as failed or down. */
export async function expectTrueHealth(site: Site, { stuck = [], lost }: Plan<unknown>): Promise<void> {
  const services = await site.ask('health/services');
  const failed = await site.ask('notifications/list', { status: 'dead' });
  const { rows } = await site.ask('approvals/stuck');

  expect(services.filter(({ state }) => state !== 'working' && state !== 'not-set-up')).toEqual([]);
  expect(
    failed.rows.filter(({ isDismissed, kind }) => !isDismissed && kind !== lost),
    'failures in Health',
  ).toEqual([]);
  expect(rows.map(({ approvalId }) => approvalId)).toEqual(
    Object.values(site.approvals).flatMap((approval) => (stuck.includes(approval) ? [approval.id] : [])),
  );
}

async function loadHistory(site: Site, cursor?: string): Promise<readonly NotificationRow[]> {
  const page = await site.ask('notifications/search', { cursor });
  return page.cursor === undefined ? page.rows : [...page.rows, ...(await loadHistory(site, page.cursor))];
}

const isAbout = ({ subject }: NotificationRow, { name }: Work): boolean => subject.includes(name);

const isDelivered = ({ kind, surface, status }: NotificationRow): boolean =>
  PERSONAL.includes(kind) && surface !== 'slack-channel' && DELIVERED.includes(status);

/** A request that went both ways has one row, whose reason names the other way. */
const waysOf = ({ surface, reason = '' }: NotificationRow): readonly string[] =>
  surface === 'email' && /sent to Slack|was first asked/.test(reason) ? ['email', 'slack-message'] : [surface];
