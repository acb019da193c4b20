import type { Strictness } from '../../sandbox/jira/strictness';
import { wordsOf } from './slack-reading';
import { accepted, openStory, type PersonName, type Place, SHOP_1, type Story, step } from './story';

export const TO_DONE = { type: 'transition', to: 'Done' } as const;
export const HIGH_PRIORITY = { type: 'set-field', field: 'priority', value: 'High' } as const;
export const SIGNED_OFF = { type: 'add-label', label: 'signed-off' } as const;
export const THANKS = { type: 'comment', text: 'Thank you all.' } as const;

export const ABANDON = { name: 'Abandon', to: 'Done', sets: { resolution: { name: "Won't Do" } } } as const;

type Setting = { readonly jira?: Strictness; readonly terms?: object; readonly place?: Place };

/** Ada's definition asks Ben, without time to undo, and Cleo has requested it. SHOP-1 is In review. */
export async function openStrictRequest(onApproved: readonly object[], setting: Setting = {}): Promise<Story> {
  const { jira = {}, terms, place = SHOP_1 } = setting;
  const story = await openStory();
  story.sandbox.jira.setStrictness('SHOP', jira);
  // Only an import can name a value that Jira doesn't have.
  const definition = { name: 'Sign-off', steps: [step(['ben'])], terms: { onApproved, ...terms } };
  accepted(await story.admin('definitions/save', { definition, isImport: true }));
  await story.start('Sign-off', { by: 'cleo', place });
  return story;
}

export const shopItem = ({ sandbox }: Story) => sandbox.jira.workItem('SHOP-1');

/** The words of a person's notices about failed actions that are still open. */
export const failureNotices = (story: Story, reader: PersonName): readonly string[] =>
  story
    .messages(reader)
    .map(wordsOf)
    .filter((words) => words.startsWith('Action failed'));
