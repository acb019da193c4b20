import { z } from 'zod';
import type { RestCall } from '../atlassian/rest';
import { NotEmulatedError } from '../twin';
import { readJson, refuse } from './errors';
import { sendMail } from './mail';
import type { WorkItemRecord } from './records';
import { itemToWrite, type JiraHandlers, type JiraSite } from './site';

const recipients = z.looseObject({
  reporter: z.boolean().optional(),
  assignee: z.boolean().optional(),
  watchers: z.boolean().optional(),
  voters: z.boolean().optional(),
  users: z.array(z.looseObject({ accountId: z.string() })).optional(),
  groups: z.array(z.unknown()).optional(),
  groupIds: z.array(z.unknown()).optional(),
});
const notification = z.looseObject({
  subject: z.string().optional(),
  textBody: z.string().optional(),
  htmlBody: z.string().optional(),
  to: recipients.optional(),
  restrict: z.unknown().optional(),
});

export function notifyHandlers(site: JiraSite) {
  return {
    'POST /rest/api/3/issue/{issueIdOrKey}/notify': (call) => {
      const item = itemToWrite(site, call);
      if (site.store.siteStrictness().isMailOff) throw refuse(403, 'Outgoing emails are disabled.');
      const { subject, textBody = '', htmlBody, to = {}, restrict } = readJson(call, notification);
      if (restrict !== undefined) throw new NotEmulatedError('jira notify with restrict');
      const ids = recipientsOf(item, to, call);
      const unknown = ids.find((accountId) => site.people.find(accountId) === undefined);
      if (unknown !== undefined) throw refuse(400, `The user '${unknown}' does not exist.`);
      const letter = { subject: subject ?? `(${item.key}) ${item.summary}`, text: textBody, html: htmlBody };
      sendMail(site, item, ids, { ...letter, via: 'jira-notify' });
      return { status: 204 };
    },
  } satisfies Partial<JiraHandlers>;
}

function recipientsOf(item: WorkItemRecord, to: z.infer<typeof recipients>, call: RestCall): string[] {
  if (to.watchers || to.voters || to.groups?.length || to.groupIds?.length) {
    throw new NotEmulatedError('jira notify of watchers, voters or groups');
  }
  if (to.assignee && item.assignee === undefined) throw refuse(400, 'The issue has no assignee to notify.');
  const listed = (to.users ?? []).map((user) => user.accountId);
  const named = [to.reporter ? item.reporter : undefined, to.assignee ? item.assignee : undefined];
  const ids = [...listed, ...named].filter((id) => id !== undefined);
  if (ids.length === 0) throw refuse(400, 'No recipients were defined for notification.');
  if (ids.includes(call.actor.accountId)) throw refuse(400, 'The recipient is the same as the calling user.');
  return ids;
}
