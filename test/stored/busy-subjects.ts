import { POLICIES } from '../../sandbox/world/pages';
import { PEOPLE, type Place, type Story, TEAM } from '../support/story';

const [ADA, CLEO] = [PEOPLE.ada.accountId, PEOPLE.cleo.accountId];
/** A member of the Slack workspace who has no Atlassian account. */
export const MARA = { userId: 'U0MARA001', email: 'mara@lighthouse.example' };

const CUSTOM_FIELDS = {
  customfield_10100: { accountId: CLEO },
  customfield_10101: [{ accountId: CLEO }, { accountId: ADA }],
  customfield_10102: { name: 'release-managers' },
  customfield_10103: 50_000.5,
  customfield_10104: { id: '10202' },
  customfield_10105: [{ id: '10019' }],
  customfield_10106: MARA.email,
};
const WORK_ITEMS = {
  'Open item': CUSTOM_FIELDS,
  'Approved item': CUSTOM_FIELDS,
  'Outsider in Slack': { customfield_10106: MARA.email },
  'Outsider by email': { customfield_10106: 'quinn@lighthouse.example' },
  'Order 1': {},
  'Order 2': {},
  'Order 3': {},
  'Order 4': {},
  'Waiting start': {},
  'Waiting event': {},
};
const RICH_PAGES = ['Open page', 'Approved page'] as const;
export const HANDBOOK = ['Policy 1', 'Policy 2', 'Policy 3', 'Policy 4', 'Policy 5'] as const;
export type BusyTitle = keyof typeof WORK_ITEMS | (typeof RICH_PAGES)[number] | (typeof HANDBOOK)[number];

/** Has markup that isn't content, but is part of a fingerprint in the scheme `tree-1`. */
export const richBodyOf = (title: string): string =>
  `<ac:image><ri:attachment ri:filename="plan.png"><ri:page ri:content-title="${title}" /></ri:attachment>` +
  '<ac:adf-mark key="border" size="2" color="#091e4224" /></ac:image>' +
  '<ac:adf-extension><ac:adf-node type="panel"><ac:adf-content>Two years</ac:adf-content></ac:adf-node>' +
  '<ac:adf-fallback><div class="panel">Two years</div></ac:adf-fallback></ac:adf-extension>';

/** The work items and pages of `busy.jsonl`, as they were before its definitions. Never change their content. */
export async function createBusySubjects(story: Story): Promise<(title: BusyTitle) => Place> {
  const { confluence, slack } = story.sandbox;
  const places = new Map<string, Place>();
  const placeOf = (title: BusyTitle): Place => places.get(title) ?? { kind: 'page', id: 'none' };
  slack.changeMember(TEAM, MARA.userId, { ...MARA, guest: false });
  for (const [summary, fields] of Object.entries(WORK_ITEMS))
    places.set(summary, { kind: 'work-item', id: await story.createItem(ADA, { summary, ...fields }) });
  for (const title of [...RICH_PAGES, ...HANDBOOK])
    places.set(title, { kind: 'page', id: confluence.create({ spaceId: POLICIES, title, text: 'Draft', by: ADA }) });
  for (const title of RICH_PAGES) {
    confluence.attach(placeOf(title).id, 'plan.png', ADA);
    await story.editPage(placeOf(title).id, ADA, { text: richBodyOf(title) });
  }
  return placeOf;
}
