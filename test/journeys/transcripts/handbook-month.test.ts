import { it } from 'vitest';
import { POLICIES } from '../../../sandbox/world/pages';
import { accountId } from '../../../sandbox/world/world';
import type { GalleryItem, SubjectView } from '../../../src/app/contract';
import { CHANNEL, type Company, type Name, type Scene } from '../../support/company';
import { productEdits } from '../../support/product-edits';
import { TEAM } from '../../support/story';
import { expectTranscripts, openCompany } from './transcript';

const TRAVEL = {
  id: '50001',
  title: 'Travel policy',
  text: 'Hotels may cost 150 euros a night.\nBook two weeks ahed.',
};
const REMOTE = { id: '50002', title: 'Remote work', text: 'You may work abroad for 20 days a year.' };
const OFFICE = { id: '50003', title: 'Office guide', text: 'The office opens at 8.\nGuests sign in on floor 1.' };
type Page = typeof TRAVEL;

/**
 * Ada, the admin, puts two policies under the example "Policy page", and the guide under "Yearly page review". Cleo owns
 * the pages, and Dev and Eva edit them. Ada and Ben administer the space, and Lea is responsible for the policies. Cleo
 * and the channel are told when a policy is approved.
 */
it('keeps what people read about three handbook pages in a month', async () => {
  const company = await openCompany({
    spaces: [{ id: POLICIES, key: 'POL', name: 'Handbook', admins: [accountId('ben')] }],
    pages: [TRAVEL, REMOTE, OFFICE].map((page) => ({ ...page, spaceId: POLICIES, author: accountId('cleo') })),
  });
  const { putUnder, edit, press, submitAgain } = deedsIn(company);
  await company.asAdmin('slack/confirm-channel', { teamId: TEAM, channel: CHANNEL });
  const month: Scene[] = [
    ['Oct 12 09:00', putUnder('Policy page', TRAVEL, REMOTE)],
    ['Oct 12 10:00', press('ben', TRAVEL, 'approve')],
    ['Oct 12 10:05', press('ben', REMOTE, 'approve')],
    ['Oct 12 11:00', press('lea', TRAVEL, 'approve')],
    ['Oct 12 11:05', press('lea', REMOTE, 'approve')],
    ['Oct 13 09:00', putUnder('Yearly page review', OFFICE)],
    ['Oct 13 11:00', press('cleo', OFFICE, 'approve')],

    // Two people edit in one sitting. Ben asks for changes to the first one's edit, and the page is approved again.
    ['Oct 15 10:00', edit('dev', TRAVEL, '150', '170')],
    ['Oct 15 10:10', edit('dev', TRAVEL, '170', '180')],
    ['Oct 15 10:20', edit('eva', TRAVEL, 'ahed', 'ahead')],
    ['Oct 15 12:00', press('ben', TRAVEL, 'request-changes-form', 'Does 180 include breakfast?')],
    ['Oct 15 13:00', edit('dev', TRAVEL, 'a night', 'with breakfast')],
    ['Oct 15 13:05', submitAgain('dev', TRAVEL)],
    ['Oct 15 14:00', press('ben', TRAVEL, 'approve')],
    ['Oct 16 09:00', press('lea', TRAVEL, 'approve')],

    // The guide stays approved between its reviews.
    ['Oct 20 10:00', edit('eva', OFFICE, 'at 8', 'at 7')],
    ['Oct 28 15:00', edit('dev', OFFICE, 'floor 1', 'floor 2')],

    // An edit is rejected, and a smaller one approved.
    ['Oct 26 10:00', edit('dev', TRAVEL, '180', '450')],
    ['Oct 26 14:00', press('ben', TRAVEL, 'approve')],
    ['Oct 26 15:00', press('lea', TRAVEL, 'reject-form', '450 is too much.')],
    ['Oct 27 10:00', edit('dev', TRAVEL, '450', '200')],
    ['Oct 27 10:05', press('dev', TRAVEL, 'request-again')],
    ['Oct 27 14:00', press('ben', TRAVEL, 'approve')],
    ['Oct 27 16:00', press('lea', TRAVEL, 'approve')],

    // A page is edited again while it waits, and Lea never answers.
    ['Nov 2 10:00', edit('eva', REMOTE, '20', '30')],
    ['Nov 2 15:00', edit('eva', REMOTE, '30', '25')],
    ['Nov 3 09:00', press('ben', REMOTE, 'approve')],
  ];

  await company.play(month, 'Nov 26 17:00', [9]);

  await expectTranscripts(company, 'handbook-month', ['ada', 'ben', 'cleo', 'dev', 'eva', 'lea', 'channel']);
});

function deedsIn(company: Company) {
  const { sandbox, note, asAdmin, invoke, inPanel } = company;
  return {
    putUnder:
      (example: string, ...pages: Page[]) =>
      async () => {
        note('ada', `You start “${example}” on ${pages.map(({ title }) => title).join(' and ')}`);
        const gallery = await asAdmin<readonly GalleryItem[]>('definitions/gallery');
        const form = gallery.find(({ title }) => title === example)?.form;
        const steps = form?.steps.map((step) =>
          step.asks.type === 'user' ? { ...step, asks: { type: 'user', people: [accountId('lea')] } } : step,
        );
        const scope = { type: 'chosen', projects: [], spaces: ['POL'] };
        const tell = { people: [accountId('cleo')], channel: { id: CHANNEL, name: 'team' } };
        const policy = { name: 'Policy', terms: { ...form?.terms, tell } };
        const definition = { ...form, name: example, steps, scope, ...(example === 'Policy page' ? policy : {}) };
        const { id: definitionId } = await asAdmin<{ id: string }>('definitions/save', { definition });
        const run = { definitionId, ids: pages.map(({ id }) => id), perDay: 5 };
        await invoke('space-approvals', 'existing/start', 'ada', run, { space: { id: POLICIES, key: 'POL' } });
      },
    edit:
      (who: Name, { id, title }: Page, from: string, to: string) =>
      () => {
        note(who, `You change “${from}” to “${to}” in ${title}`);
        const text = sandbox.confluence.page(id)?.text.replace(from, to);
        return productEdits(sandbox).editPage(id, accountId(who), { text });
      },
    submitAgain:
      (who: Name, { id, title }: Page) =>
      async () => {
        note(who, `You submit ${title} again`);
        const page = { kind: 'page', id } as const;
        const { approvals } = await inPanel<SubjectView>(page, who, 'approvals/list');
        await inPanel(page, who, 'approvals/act', {
          approvalId: approvals[0]?.id,
          action: { type: 'resubmit', step: 0 },
        });
      },
    press:
      (who: Name, { title }: Page, action: string, comment?: string) =>
      () =>
        company.press(who, title, action, comment),
  };
}
