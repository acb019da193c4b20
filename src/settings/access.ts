import type { MailAdmin } from '../mail/mail-admin';
import { type Answer, answered, type Served } from '../shared/answer';
import type { AccountId } from '../shared/brand';
import type { Administrator } from './administrator';
import type { ApiToken, ApiTokens } from './api-token';
import type { AccessApi, ApiView, MailView } from './contract';
import type { EngineSettings } from './engine';
import type { ChangeLine } from './trail';

type Parts = {
  mail: MailAdmin;
  tokens: ApiTokens;
  logChange: (by: AccountId, lines: readonly ChangeLine[]) => Promise<void>;
  /** The address of the web API. */
  apiUrl: () => Promise<string>;
  engine: Pick<EngineSettings, 'needingMail'>;
};

/** The mail service, and the token for other programs. */
export function createAccess({ mail, tokens, apiUrl, engine, logChange }: Parts): Served<AccessApi, Administrator> {
  /** Without a mail service, notifications never reach people without an account. */
  async function getMail(): Promise<Answer<MailView>> {
    const [view, neededBy] = await Promise.all([mail.get(), engine.needingMail()]);
    return view.ok && !view.value.configured ? answered({ configured: false, neededBy }) : view;
  }

  const viewOf = async (token?: ApiToken): Promise<ApiView> => ({
    url: await apiUrl(),
    token: token && { createdAt: token.createdAt, createdBy: token.createdBy },
  });

  return {
    'mail/get': getMail,
    'mail/save': ({ accountId }, payload) => mail.save(payload, (lines) => logChange(accountId, lines)),
    'mail/test': ({ accountId }) => mail.test(accountId),
    'api/get': async () => answered(await viewOf(await tokens.load())),
    async 'api/create-token'({ accountId }) {
      const before = await tokens.load();
      const { secret, ...token } = await tokens.create(accountId);
      await logChange(accountId, [tokenLine(before, before === undefined ? 'created' : 'replaced')]);
      return answered({ ...(await viewOf(token)), secret });
    },
    async 'api/revoke-token'({ accountId }) {
      const before = await tokens.load();
      await tokens.revoke();
      if (before !== undefined) await logChange(accountId, [tokenLine(before, 'revoked')]);
      return answered(await viewOf());
    },
  };
}

const tokenLine = (before: ApiToken | undefined, after: string): ChangeLine => ({
  what: 'API token',
  before: before && 'active',
  after,
});
