import * as z from 'zod/mini';
import { type ChangeLogPorts, logChange } from '../../base/ledger/change-log';
import type { Ports } from '../../base/ports';
import { type Answer, answered, type RefusedAnswer, refused } from '../../base/shared/answer';
import type { AccountId } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { normalizeText } from '../../base/shared/names';
import { formatUtc } from '../../base/time/instant';
import type { OwnerCheck } from '../../site/people/former-admins';
import { call } from '../call';
import type { ApiView } from './contract';
import { type ApiTokens, isStopped, labelOf, MAX_TOKENS, type TokenRefusal, UNNAMED } from './tokens';

const MAX_DAYS = 365;
const MAX_NAME_CHARS = 60;

const REFUSED: Record<TokenRefusal, RefusedAnswer> = {
  'name-taken': refused('Another token has this name. Enter a different one.', 'name'),
  'too-many': refused(`A site can have ${MAX_TOKENS} tokens. Revoke one first.`),
};

/**
 * Creates the calls that manage API tokens. An admin gives each token a name, scopes, and a lifetime. A site can also
 * have one unnamed token, which has fixed scopes and never expires.
 */
export function createTokenCalls<Scope extends string>(
  ports: ChangeLogPorts & Pick<Ports, 'webTriggerUrl'> & { ownerCheck: Pick<OwnerCheck, 'checkOwners'> },
  tokens: ApiTokens,
  supportedScopes: readonly Scope[],
) {
  const draft = z.object({
    name: z.string().check(z.overwrite(normalizeText), z.maxLength(MAX_NAME_CHARS)),
    scopes: z.array(z.enum(supportedScopes)),
    days: z.int().check(z.gte(1), z.lte(MAX_DAYS)),
  });
  const onlySupported = (scopes: readonly string[]): readonly Scope[] =>
    supportedScopes.filter((scope) => scopes.includes(scope));

  async function buildView(): Promise<ApiView<Scope>> {
    // This check also stops the tokens of former admins, so it must come before the tokens are listed.
    const formerAdmins = await ports.ownerCheck.checkOwners();
    const [url, allTokens] = await Promise.all([ports.webTriggerUrl('approvals-api'), tokens.list()]);
    const unnamed = allTokens.find(({ id }) => id === UNNAMED);
    return {
      url,
      now: ports.clock.now(),
      tokens: allTokens.map(({ warnedAt: _, ...token }) => ({
        ...token,
        scopes: onlySupported(token.scopes),
        isOrphaned: isStopped(token) || formerAdmins.includes(token.createdBy),
        isStopped: isStopped(token),
      })),
      token: unnamed && { createdAt: unnamed.createdAt, createdBy: unnamed.createdBy },
    };
  }

  async function revoke(id: string, by: AccountId): Promise<Answer<ApiView<Scope>>> {
    const token = await tokens.revoke(id);
    if (token !== undefined) {
      const what = labelOf(id === UNNAMED ? undefined : token.name);
      await logChange(ports, by, [{ what, before: 'active', after: 'revoked' }]);
    }
    return answered(await buildView());
  }

  return {
    'api/get': call({
      access: 'admin',
      run: async (): Promise<Answer<ApiView<Scope>>> => answered(await buildView()),
    }),

    'api/add-token': call({
      access: 'admin',
      input: draft,
      async run({ name, days, scopes: chosen }, { accountId }) {
        if (name === '') return refused('Enter a name.', 'name');
        if (chosen.length === 0) return refused('Select what the token can do.', 'scopes');
        const scopes = onlySupported(chosen);
        const expiresAt = ports.clock.now() + days * DAY_MS;
        const added = await tokens.add({ name, scopes, expiresAt, createdBy: accountId });
        if (!added.ok) return REFUSED[added.error];
        const after = `created with ${scopes.join(', ')}; expires on ${formatUtc(expiresAt)}`;
        await logChange(ports, accountId, [{ what: labelOf(name), after }]);
        return answered({ ...added.value, name });
      },
    }),

    'api/remove-token': call({
      access: 'admin',
      input: z.object({ id: z.string() }),
      run: async ({ id }, { accountId }) => revoke(id, accountId),
    }),

    /** Replaces the unnamed token. */
    'api/create-token': call({
      access: 'admin',
      async run(_input, { accountId }): Promise<Answer<ApiView<Scope> & { secret: string }>> {
        const exists = (await tokens.list()).some(({ id }) => id === UNNAMED);
        const secret = await tokens.replaceUnnamed(accountId);
        const change = exists ? { before: 'active', after: 'replaced' } : { after: 'created' };
        await logChange(ports, accountId, [{ what: labelOf(), ...change }]);
        return answered({ ...(await buildView()), secret });
      },
    }),

    /** Revokes the unnamed token. */
    'api/revoke-token': call({
      access: 'admin',
      run: (_input, { accountId }) => revoke(UNNAMED, accountId),
    }),
  };
}
