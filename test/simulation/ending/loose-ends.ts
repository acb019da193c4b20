import { canOpen } from './access';
import type { Item } from './lists';
import { act, type Site } from './site';
import { count } from './tally';

const ASKS = 0.2;
const FIXES_TYPO = 0.25;

/** Few days end with a colleague's open question or an approver's edit, so approvers add some just before the ending. */
export async function leaveLooseEnd(site: Site, item: Item): Promise<void> {
  const { random, sandbox, story } = site;
  const { task, reader, place } = item;
  if (task !== 'decide' || !canOpen(site, reader.accountId, place)) return;
  if (random.chance(ASKS)) return askQuestion(site, item);

  const page = place.kind === 'page' ? sandbox.confluence.page(place.id, []) : undefined;
  if (page?.status !== 'current' || !random.chance(FIXES_TYPO)) return;
  sandbox.confluence.edit(page.id, `${page.text} Corrected.`, reader.accountId);
  story.tell(`${reader.name} fixes a typo on ${page.title}`);
  count(site, 'last-minute edit by an approver');
}

async function askQuestion(site: Site, item: Item): Promise<void> {
  for (const visit of await item.open()) {
    const { ask } = visit.approval.may;
    if (ask !== undefined && (await act(visit, { type: 'ask', ...ask, comment: 'Is this in the budget?' })))
      count(site, 'last-minute question');
  }
}
