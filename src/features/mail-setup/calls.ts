import type { ChangeLine } from '../../base/runtime/change-log';
import { logChange } from '../../base/runtime/change-log';
import { type Answer, answered } from '../../base/shared/answer';
import type { AccountId } from '../../base/shared/brand';
import { call } from '../call';
import type { Services } from '../module';
import { checkMailSettings } from './check-settings';
import type { MailView } from './contract';
import type { MailAdmin } from './mail-admin';
import { createMailAdmin, saveInput } from './mail-admin';

type Deps = {
  mail: MailAdmin;
  logChange: (by: AccountId, lines: readonly ChangeLine[]) => Promise<void>;
  listNeedingMail: () => Promise<readonly string[]>;
};

export function createMailCalls({ mail, listNeedingMail, logChange }: Deps) {
  return {
    /** Returns the email settings. Outside Slack, people without an account need an email service. */
    'mail/get': call({
      access: 'admin',
      async run(): Promise<Answer<MailView>> {
        const [view, neededBy] = await Promise.all([mail.get(), listNeedingMail()]);
        return view.ok && !view.value.configured ? answered({ configured: false, neededBy }) : view;
      },
    }),

    /** Saves only settings that the service has accepted. */
    'mail/save': call({
      access: 'admin',
      input: saveInput,
      run: (input, { accountId }) => mail.save(input, (lines) => logChange(accountId, lines)),
    }),

    /** Sends an email to the caller. */
    'mail/test': call({
      access: 'admin',
      run: (_input, { accountId }) => mail.test(accountId),
    }),
  };
}

export function openMailCalls(services: Services, listNeedingMail: Deps['listNeedingMail']) {
  const fetchAddress = async (id: AccountId) => (await services.jira.fetchEmails([id]))?.get(id);
  return createMailCalls({
    mail: createMailAdmin({
      ...services,
      settings: services.mailSettings,
      fetchAddress,
      checkSettings: (settings) => checkMailSettings(services, settings),
    }),
    logChange: (by, lines) => logChange(services, by, lines),
    listNeedingMail,
  });
}
