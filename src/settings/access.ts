import type { MailAdmin } from '../mail/mail-admin';
import { type Answer, answered, type Served } from '../shared/answer';
import type { AccountId } from '../shared/brand';
import type { Administrator } from './administrator';
import type { AccessApi, MailView } from './contract';
import type { EngineSettings } from './engine';
import type { ChangeLine } from './trail';

type Parts = {
  mail: MailAdmin;
  logChange: (by: AccountId, lines: readonly ChangeLine[]) => Promise<void>;
  engine: Pick<EngineSettings, 'needingMail'>;
};

/** The mail service. */
export function createAccess({ mail, engine, logChange }: Parts): Served<AccessApi, Administrator> {
  /** Without a mail service, notifications never reach people without an account. */
  async function getMail(): Promise<Answer<MailView>> {
    const [view, neededBy] = await Promise.all([mail.get(), engine.needingMail()]);
    return view.ok && !view.value.configured ? answered({ configured: false, neededBy }) : view;
  }

  return {
    'mail/get': getMail,
    'mail/save': ({ accountId }, payload) => mail.save(payload, (lines) => logChange(accountId, lines)),
    'mail/test': ({ accountId }) => mail.test(accountId),
  };
}
