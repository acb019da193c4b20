import { accepted, type Story } from './story';

/** Links an account to a Slack user who is someone else's, and confirms Baton's warning. */
export async function linkAnyway(story: Pick<Story, 'admin'>, accountId: string, slackUser: string): Promise<void> {
  const { toConfirm } = accepted(await story.admin('people/link', { accountId, slackUser }));
  if (toConfirm === undefined) throw new Error('the link was made without a warning');
  accepted(await story.admin('people/link', { accountId, slackUser, shown: [toConfirm.shown] }));
}
