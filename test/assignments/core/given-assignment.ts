import type { Candidate } from '../../../src/assignments/core/choose/route';
import type { Team } from '../../../src/assignments/core/choose/team';
import type { AssignedItem, Assignment } from '../../../src/assignments/schema/assignment-schema';
import { toAccountId } from '../../../src/base/shared/brand';
import { NEVER } from '../../../src/base/time/instant';

export const NOW = Date.UTC(2026, 11, 14, 10);
export const HOUR_MS = 3_600_000;

export const candidate = (name: string, more: Partial<Candidate> = {}): Candidate => ({
  id: toAccountId(name),
  isActive: true,
  isAssignable: true,
  isAway: false,
  isWorking: true,
  skills: new Set(),
  capacity: 10,
  share: 1,
  open: 0,
  turnAt: 0,
  backAt: 0,
  topics: {},
  ...more,
});

/** A pool without working hours or a rotation, as of `at`. */
export const team = (more: Partial<Team> = {}, at = NOW): Team => ({
  id: 'support',
  name: 'Support',
  lead: toAccountId('lea'),
  members: [],
  changesAt: NEVER,
  after: (_, minutes) => at + minutes * 60_000,
  minutesUntil: (_, then) => (then - at) / 60_000,
  dutyEndsAt: () => NEVER,
  dutyAt: () => ({ isWorking: true, isOnCall: false, isAway: false, until: NEVER }),
  rotation: () => [],
  nextDay: (_, from) => from + 24 * HOUR_MS,
  inDaytime: () => team(more, at),
  without: (people) => team({ ...more, members: more.members?.filter(({ id }) => !people.includes(id)) ?? [] }, at),
  later: (then) => team({ ...more, changesAt: NEVER }, then),
  ...more,
});

export const item = (more: Partial<AssignedItem> = {}): AssignedItem => ({
  id: '1',
  key: 'SHOP-1',
  title: 'Voucher is applied twice',
  space: '10000',
  createdAt: NOW,
  updatedAt: NOW,
  progress: 'to-do',
  ...more,
});

export const assignment = (more: Partial<Assignment> = {}): Assignment => ({
  item: item(),
  siteUrl: 'https://lighthouse.atlassian.net',
  routing: { table: 1, rule: 0, ruleName: 'All', pool: 'support', poolName: 'Support', lead: toAccountId('lea') },
  asked: [],
  asks: [],
  counted: [],
  ...more,
});
