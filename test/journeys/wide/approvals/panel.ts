import { expect } from 'vitest';
import type { ApprovalView, DryRunView, SubjectView } from '../../../../src/app/contract';
import { accepted, PEOPLE, type Place } from '../../../support/story';
import type { WideSite } from '../site';
import type { Trial } from '../trial';
import { itemAt, pageAt, STAFF, staffFrom, times } from '../world';
import { asking, askingGroups } from './drafts';

const BEN = PEOPLE.ben.accountId;
const STEPS = {
  '100 people': [asking([BEN, ...staffFrom(0, 98)])],
  '20 groups': [asking([BEN]), askingGroups(0, 20, { name: 'Groups', together: true })],
  '50 steps at once': times(50, (nth) =>
    asking([nth === 0 ? BEN : STAFF[nth]], { name: `Step ${nth + 1}`, together: nth > 0 }),
  ),
};

async function requestAndDecide({ at, look, sandbox }: WideSite, place: Place, name: string): Promise<void> {
  const definitionId = (await look(place)).definitions.find((each) => each.name === name)?.id;
  const preview = accepted(await at<DryRunView>(place, 'approvals/preview', 'ada', { definitionId }));
  expect(preview.steps[0]?.people.map(({ id }) => id)).toContain(BEN);
  const started = await at<ApprovalView>(place, 'approvals/start', 'ada', { definitionId, requestId: 'request-start' });
  const approvalId = accepted(started).id;
  await sandbox.drain();

  const { approvals } = accepted(await at<SubjectView>(place, 'approvals/list', 'ben'));
  expect(approvals.map(({ id }) => id)).toContain(approvalId);
  for (const call of ['panel/watch', 'approvals/visit']) accepted(await at(place, call, 'cleo'));
  for (const call of ['approvals/get', 'approvals/history']) accepted(await at(place, call, 'ben', { approvalId }));

  const run = async (call: string, by: 'ada' | 'ben', nth: number, input: object): Promise<ApprovalView> =>
    accepted(await at<ApprovalView>(place, call, by, { approvalId, requestId: `request-act-${nth}`, ...input }));
  await run('approvals/act', 'ada', 1, {
    action: { type: 'add-approver', step: 0, who: STAFF[500], reason: 'Needed.' },
  });
  await run('approvals/decide', 'ben', 2, { decision: 'approve', step: 0 });
  await run('approvals/withdraw', 'ben', 3, { step: 0 });
  await run('approvals/act', 'ada', 4, { action: { type: 'cancel' } });
  await run('approvals/act', 'ada', 5, { action: { type: 'restart' } });
}

export const PANEL_TRIALS: readonly Trial[] = [
  ...Object.entries(STEPS).map(
    ([name, steps]): Trial => ({
      name: `an approval by ${name}`,
      covers: [
        ...['preview', 'start', 'list', 'visit', 'get', 'history', 'act', 'decide', 'withdraw'].map(
          (call) => `approvals/${call}`,
        ),
        'panel/watch',
      ],
      prepare: async (site) => void (await site.define(name, steps)),
      async play(site) {
        // Fifty steps are slow to play, and a page takes more calls than a work item.
        const places = steps.length === 50 ? [pageAt(0)] : [itemAt(0), pageAt(0)];
        for (const place of places) await requestAndDecide(site, place, name);
      },
    }),
  ),
  {
    name: 'a space’s approvals, a sign-off, and a delegation to 10 people',
    covers: ['space/approvals', 'approvals/sign-offs', 'delegations/save'],
    async play({ inSpace, own, sandbox }) {
      const input = { withSummary: true };
      const list = await inSpace<{ rows: readonly unknown[] }>(
        'space-approvals',
        'space/approvals',
        'ben',
        input,
        'WIKI1',
      );
      expect(accepted(list).rows).toHaveLength(2);

      const context = { extension: { content: { id: pageAt(0).id, type: 'page' } } };
      const macro = { module: 'sign-offs', functionKey: 'approvals/sign-offs', payload: {}, accountId: BEN, context };
      expect(await sandbox.invoke(macro)).toMatchObject({ ok: true });

      const from = sandbox.clock.now();
      const emails = sandbox.world.people.slice(-10).map(({ email }) => email);
      const rule = { from, until: from + 86_400_000, definitions: 'all', to: emails };
      expect(accepted(await own('delegations/save', 'cleo', rule))).toHaveLength(1);
    },
  },
];
