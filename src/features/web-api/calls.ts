import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { type ChangeLogPorts, logChange } from '../../base/runtime/change-log';
import { retryWhileBusy } from '../../base/runtime/lease';
import { type Answer, answered, type RefusedAnswer, refused } from '../../base/shared/answer';
import { DAY_MS } from '../../base/shared/durations';
import { normalizeText } from '../../base/shared/names';
import { formatUtc } from '../../base/time/instant';
import type { OwnerCheck } from '../../site/people/former-admins';
import { call, requestId } from '../call';
import type { ApiView } from './contract';
import { type ApiTokens, isStopped, labelOf, MAX_TOKENS, type TokenRefusal } from './tokens';

const MAX_DAYS = 365;
const MAX_NAME_CHARS = 60;

const REFUSED: Record<TokenRefusal, RefusedAnswer> = {
  'name-taken': refused('Another token has this name. Enter a different one.', 'name'),
  'too-many': refused(`A site can have ${MAX_TOKENS} tokens. Revoke one first.`),
};

/** Creates the calls that manage API tokens. An admin gives each token a name, scopes, and a lifetime. */
export function createTokenCalls<Scope extends string>(
  ports: ChangeLogPorts & Pick<Ports, 'webTriggerUrl' | 'wait'> & { ownerCheck: Pick<OwnerCheck, 'checkOwners'> },
  tokens: ApiTokens,
  supportedScopes: readonly Scope[],
) {
  const draft = z.object({
    name: z.string().check(z.overwrite(normalizeText), z.maxLength(MAX_NAME_CHARS)),
    scopes: z.array(z.enum(supportedScopes)),
    days: z.int().check(z.gte(1), z.lte(MAX_DAYS)),
    requestId: z.optional(requestId),
  });
  const onlySupported = (scopes: readonly string[]): readonly Scope[] =>
    supportedScopes.filter((scope) => scopes.includes(scope));

  async function buildView(): Promise<ApiView<Scope>> {
    // This check also stops the tokens of former admins, so it must come before the tokens are listed.
    const formerAdmins = await ports.ownerCheck.checkOwners();
    const [url, allTokens] = await Promise.all([ports.webTriggerUrl('approvals-api'), tokens.list()]);
    return {
      url,
      now: ports.clock.now(),
      tokens: allTokens.map(({ warnedAt: _, ...token }) => ({
        ...token,
        scopes: onlySupported(token.scopes),
        isOrphaned: isStopped(token) || formerAdmins.includes(token.createdBy),
        isStopped: isStopped(token),
      })),
    };
  }

  return {
    'api/get': call({
      access: 'admin',
      run: async (): Promise<Answer<ApiView<Scope>>> => answered(await buildView()),
    }),

    'api/add-token': call({
      access: 'admin',
      input: draft,
      async run({ name, days, scopes: chosen, requestId: request }, { accountId }) {
        if (name === '') return refused('Enter a name.', 'name');
        if (chosen.length === 0) return refused('Select what the token can do.', 'scopes');
        const scopes = onlySupported(chosen);
        const expiresAt = ports.clock.now() + days * DAY_MS;
        const token = { name, scopes, expiresAt, createdBy: accountId };
        const added = await retryWhileBusy(ports.wait, () => tokens.add(token, request));
        if (!added.ok) return REFUSED[added.error];
        const { id, secret, isRepeat } = added.value;
        const after = `created with ${scopes.join(', ')}; expires on ${formatUtc(expiresAt)}`;
        if (!isRepeat) await logChange(ports, accountId, [{ what: labelOf(name), after }]);
        return answered({ id, secret, name });
      },
    }),

    'api/remove-token': call({
      access: 'admin',
      input: z.object({ id: z.string() }),
      async run({ id }, { accountId }): Promise<Answer<ApiView<Scope>>> {
        const token = await tokens.revoke(id);
        if (token !== undefined)
          await logChange(ports, accountId, [{ what: labelOf(token.name), before: 'active', after: 'revoked' }]);
        return answered(await buildView());
      },
    }),
  };
}
