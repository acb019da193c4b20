import { it } from 'vitest';
import { play } from './play';
import { type Setup, USUAL_SETUP } from './setup';
import type { Step, Story } from './steps';

/** Stories that few random walks reach. Unless they say otherwise, Highest work is created on Tuesday at 02:00. */

type Variation = Partial<Omit<Story, 'setup'>> & { readonly setup?: Partial<Setup> };

const wait = (minutes: number): Step => ({ type: 'wait', minutes });
const anaAccepts: Step = { type: 'accept', by: 'Ana' };

const ordinaryWork: Variation = { setup: { lastHasFallback: true }, start: 'Tuesday 11:00', priority: 'Medium' };

const STORIES: Record<string, Variation> = {
  'offers work that waits in a full fallback pool as soon as an absence in the first pool ends': {
    ...ordinaryWork,
    before: [
      { type: 'fill-up', who: 'Incidents' },
      { type: 'go-away', who: 'Eva', hours: 3 },
    ],
    steps: [{ type: 'decline', by: 'Dev' }],
  },
  'asks a member who was never asked before one who declined': {
    ...ordinaryWork,
    before: [{ type: 'leave', who: 'Eva' }],
    steps: [
      { type: 'decline', by: 'Dev' },
      { type: 'join', who: 'Eva' },
      { type: 'route-again', by: 'Max' },
    ],
  },
  'reaches the lead after two hours although a colleague has an offer': {
    setup: { acceptMinutes: 60, hasFallback: true },
    start: 'Tuesday 11:00',
  },
  'counts the two hours from a first offer that ends with its shift': {
    setup: { acceptMinutes: 45 },
    start: 'Monday 07:30',
  },
  "asks the lead when a rotation's hours begin and its person is away": {
    setup: { rotation: 'from 8:00 to 20:00' },
    steps: [{ type: 'go-away', who: 'Ana', hours: 72 }],
  },
  'pages again if work is passed on after paging has run down': {
    steps: [wait(1500), { type: 'reassign', by: 'Ben', pool: 'Incidents' }],
  },
  'pages if an assignee who accepted and then started goes away': {
    steps: [anaAccepts, { type: 'edit', by: 'Ana', status: 'in progress' }, { type: 'go-away', who: 'Ana', hours: 72 }],
  },
  'pages when a short, planned absence begins for an assignee without a pool': {
    assignee: 'Eva',
    steps: [{ type: 'go-away', who: 'Eva', hours: 3, inMinutes: 20 }],
  },
  'pages for work that was raised while closed, and is reopened with an assignee': {
    priority: 'Medium',
    steps: [
      { type: 'edit', by: 'Ana', status: 'done' },
      { type: 'edit', by: 'Ana', priority: 'Highest' },
      { type: 'edit', by: 'Chloe', status: 'to do', assignee: 'Dev' },
    ],
  },
  'pages for released work that is raised and assigned in Jira': {
    priority: 'Medium',
    steps: [
      { type: 'release', by: 'Max' },
      { type: 'edit', by: 'Ana', priority: 'Highest', assignee: 'Dev' },
    ],
  },
  'pages if an assignee goes away who said yes after paging had run down': {
    assignee: 'Dev',
    steps: [wait(1500), { type: 'go-away', who: 'Dev', hours: 3, inMinutes: 20 }, { type: 'accept', by: 'Dev' }],
  },
  'pages when work resumes that was taken while it waited': {
    steps: [
      { type: 'edit', by: 'Max', status: 'waiting' },
      { type: 'edit', by: 'Ben', assignee: 'themselves' },
      { type: 'edit', by: 'Max', status: 'to do' },
    ],
  },
  'pages when work resumes that was reopened as waiting': {
    steps: [
      { type: 'edit', by: 'Ana', status: 'done' },
      { type: 'edit', by: 'Ana', status: 'waiting', assignee: 'themselves' },
      { type: 'reassign', by: 'Lea', pool: 'Incidents' },
      { type: 'edit', by: 'Max', status: 'to do' },
    ],
  },
  'keeps the start of a person whose offer ended with their shift': {
    setup: { acceptMinutes: 60 },
    start: 'Monday 07:30',
    steps: [wait(45), { type: 'edit', by: 'Ana', status: 'in progress' }],
  },
  'keeps the yes of an assignee whom the lead chooses again': {
    steps: [anaAccepts, { type: 'route-again', by: 'Lea' }, { type: 'assign', by: 'Lea', to: 'Ana' }],
  },
  'takes no work back from a person who created it for themselves': { setup: { takesBack: true }, assignee: 'Eva' },
  'wakes no colleague before the time to start of an assignee who is on call, and has said yes': {
    setup: { hasTimeToStart: true },
    priority: 'Medium',
    assignee: 'Ana',
    steps: [{ type: 'edit', by: 'Max', priority: 'Highest' }, anaAccepts],
  },
  'wakes no one if a person raises work and takes it in one edit': {
    priority: 'Medium',
    steps: [{ type: 'edit', by: 'Chloe', priority: 'Highest', assignee: 'themselves' }],
  },
  "wakes no one for work that began to wait outside a rotation's hours": {
    setup: { rotation: 'from 8:00 to 20:00' },
    steps: [{ type: 'edit', by: 'Max', status: 'waiting' }],
  },
  'wakes no one for a hand-over under a rule in shadow mode': {
    setup: { mode: 'shadow' },
    assignee: 'Dev',
    steps: [{ type: 'reassign', by: 'Dev', pool: 'Incidents' }],
  },
  'wakes no one if publishing hands over accepted work': {
    setup: { mode: 'off', handsOver: true, poolsWithoutHours: ['Support'] },
    steps: [
      { type: 'accept', by: 'Dev' },
      { type: 'publish', change: { mode: 'automatic' } },
    ],
  },
  'comes to rest if the first pool is switched off while work waits in the fallback pool': {
    setup: { hasFallback: true, rotation: 'from 8:00 to 20:00' },
    start: 'Saturday 02:00',
    steps: [wait(3000), { type: 'switch', what: 'Incidents', position: 'off' }],
  },
  "doesn't restart for work that was raised during a hand-over": {
    setup: { takesBack: true, poolsWithoutHours: ['Incidents', 'Support'] },
    start: 'Saturday 02:00',
    priority: 'Medium',
    assignee: 'Eva',
    steps: [
      { type: 'reassign', by: 'Eva', to: 'Ana' },
      { type: 'edit', by: 'Max', priority: 'Highest' },
    ],
  },
};

it.each(Object.entries(STORIES))('%s', (_, { setup, ...story }) =>
  play({ start: 'Tuesday 02:00', priority: 'Highest', steps: [], ...story, setup: { ...USUAL_SETUP, ...setup } }),
);
