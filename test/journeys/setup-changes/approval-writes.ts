import { expect } from 'vitest';
import { accountId } from '../../../sandbox/world/world';
import { step } from '../../support/story';
import { messagesTo, toldSince } from './received';
import { type Site, SUPPLIER } from './site';
import { requestId, type Writes } from './write';

const [BEN, SAM, TOM, OMAR] = [accountId('ben'), accountId('sam'), accountId('tom'), accountId('omar')];
const reason = 'Changed teams';
const TEXT = { label: 'Yours', body: 'Please decide.' };

const absenceOf = ({ sandbox }: Site, person: string, delegate: string) => ({
  accountId: person,
  from: sandbox.clock.now(),
  until: sandbox.clock.now() + 86_400_000,
  definitions: 'all',
  to: [delegate],
});

/** Returns the input that replaces the person with Tom wherever the dialog finds them, and what the dialog announces. */
async function planReplacement({ ask }: Site, person: string) {
  const { places } = await ask('replacement/find', { person });
  const checks = await ask('replacement/check', { person, to: TOM, places });
  const replaced = checks.filter(({ obstacle }) => obstacle === undefined).length;
  expect(replaced).toBeGreaterThan(0);
  return { input: { person, to: TOM, reason, places, requestId }, announced: { total: places.length, replaced } };
}

async function replaceEverywhere(site: Site, person: string) {
  const { input, announced } = await planReplacement(site, person);
  const loadStatus = () => site.ask('replacement/status', { person });
  return {
    input,
    count: async () => ((await loadStatus()) === null ? 0 : 1),
    check: async () => expect(await loadStatus()).toMatchObject({ ...announced, state: 'done' }),
  };
}

async function planRun({ ask, define }: Site) {
  const definitionId = await define('Yearly review', [step(['dev'])]);
  const { pages } = await ask('existing/preview', { definitionId });
  return { definitionId, ids: pages.map(({ id }) => id), perDay: 1, requestId };
}

export const APPROVAL_WRITES: Writes = {
  'definitions/save': {
    'other approvers than those who are asked': ({ approvals: { direct } }) => ({
      input: { id: direct.definitionId, definition: { name: 'Release approval', steps: [step(['dev'])] } },
    }),
    'a new definition': ({ ask }) => ({
      input: { definition: { name: 'Travel', steps: [step(['ben'])] }, requestId },
      count: async () => (await ask('definitions/list')).length,
    }),
  },
  'definitions/archive': {
    'one with an open approval': ({ approvals }) => ({ input: { id: approvals.channel.definitionId, archived: true } }),
  },
  'space-definitions/save': {
    'a new definition': ({ ask }) => ({
      input: { definition: { name: 'Travel', steps: [step(['ben'])] }, requestId },
      count: async () => (await ask('space-definitions/list')).length,
    }),
  },
  'space-definitions/archive': {
    'one with an open approval': ({ approvals }) => ({ input: { id: approvals.ofSpace.definitionId, archived: true } }),
  },
  'space-policy/save': { 'no external approvers': () => ({ input: { allowsExternal: false } }) },
  'direct/save': { off: () => ({ input: { isOn: false } }) },
  'existing/start': {
    async 'on pages that have open approvals'(site) {
      const input = await planRun(site);
      return {
        input,
        count: () => site.stored('approval').length,
        check: ({ total }) => expect(total).toBe(input.ids.length),
      };
    },
  },
  'existing/stop': {
    async 'a run before its first page'(site) {
      await site.ask('existing/start', await planRun(site));
      return { check: async () => expect(await site.ask('existing/progress')).toMatchObject({ started: 0 }) };
    },
  },
  'trial/start': {
    'on a work item with an open approval': ({ stored }) => ({
      input: { key: 'SHOP-1', requestId },
      count: () => stored('approval').length,
    }),
  },
  'approvals/confirm-deletion': {
    async 'of another work item'({ createItem, start, sandbox }) {
      const place = {
        kind: 'work-item',
        id: await createItem(BEN, { project: { key: 'WARE' }, summary: 'Old' }),
      } as const;
      const { id: approvalId } = await start('Release approval', { place });
      sandbox.faults.add([{ at: 'event:avi:jira:deleted:issue', kind: 'lost', times: 1 }]);
      sandbox.jira.delete(place.id, BEN);
      return { input: { approvalId } };
    },
  },

  'all/remind': {
    async 'everyone who is waited for'(site) {
      const all = Object.values(site.approvals);
      const since = site.sandbox.clock.now();
      return {
        input: { approvalIds: all.map(({ id }) => id), requestId },
        count: () => messagesTo(site, OMAR, site.approvals.elsewhere).length,
        check(results) {
          const reminded = all.filter((work) => toldSince(site, work, since).length > 0).map(({ id }) => id);
          expect(results.flatMap(({ approvalId, outcome }) => (outcome === 'done' ? [approvalId] : []))).toEqual(
            reminded,
          );
        },
      };
    },
  },
  'all/reassign': {
    'from Slack and a channel to someone who isn’t in Slack': (site) => {
      const approvals = [site.approvals.direct, site.approvals.channel].map(({ id }) => ({
        approvalId: id,
        from: BEN,
      }));
      return {
        input: { approvals, to: OMAR, reason, requestId },
        count: () => messagesTo(site, OMAR, site.approvals.channel).length,
        check: (results) => expect(results.map(({ outcome }) => outcome)).toEqual(['done', 'done']),
      };
    },
  },
  'person/reassign': {
    'from a channel to someone who isn’t in it': (site) => ({
      input: { approvalId: site.approvals.channel.id, step: 0, from: BEN, to: TOM, reason, requestId },
    }),
  },
  'person/save-absence': {
    'of an approver, with a delegate': (site) => ({
      input: { ...absenceOf(site, BEN, OMAR), requestId },
      count: async () => (await site.ask('person/get', { accountId: BEN })).absences.length,
    }),
    'of the person who is paged': (site) => ({ input: absenceOf(site, SAM, TOM) }),
  },
  'person/remove-absence': {
    async 'whose delegate has been asked'(site) {
      const [absence] = await site.ask('person/save-absence', absenceOf(site, BEN, TOM));
      await site.settle(0.5);
      return { input: { accountId: BEN, id: absence?.id } };
    },
  },
  'replacement/start': {
    'an approver': (site) => replaceEverywhere(site, BEN),
    'the person who is paged': (site) => replaceEverywhere(site, SAM),
  },
  'replacement/stop': {
    async 'right after its start'(site) {
      const { id } = await site.ask('replacement/start', (await planReplacement(site, BEN)).input);
      return { input: { person: BEN, id } };
    },
  },
  'replacement/dismiss': {
    async 'one that is running'(site) {
      const { id } = await site.ask('replacement/start', (await planReplacement(site, BEN)).input);
      return { input: { person: BEN, id } };
    },
  },
  'privacy/erase-address': {
    async 'an approver who is waited for'(site) {
      const find = () => site.ask('privacy/find-address', { address: SUPPLIER });
      expect(await find()).toMatchObject({ open: 1, definitions: ['Supplier contract'] });
      return {
        input: { address: SUPPLIER },
        stuck: [site.approvals.external],
        check: async () => expect(await find()).toMatchObject({ open: 0, definitions: [] }),
      };
    },
  },

  'templates/save': { 'the text of open requests': () => ({ input: { id: 'approval.request', text: TEXT } }) },
  'templates/test': { 'the text of open requests': () => ({ input: { id: 'approval.request', text: TEXT } }) },
  'templates/import': {
    async 'the text of open requests'({ ask }) {
      const json = JSON.stringify({ baton: 'templates', format: 1, templates: { 'approval.request': TEXT } });
      const announced = await ask('templates/import', { json, isDryRun: true });
      expect(announced).toEqual(['Approvals: Approval request']);
      return { input: { json }, check: (changed) => expect(changed).toEqual(announced) };
    },
  },
};
