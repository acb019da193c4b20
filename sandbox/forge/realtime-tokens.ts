import { createHmac } from 'node:crypto';
import { z } from 'zod';
import type { SandboxClock } from '../clock';
import { digest, type Site } from './site';

export const permission = z.enum(['subscribe', 'publish']);
type Permission = z.infer<typeof permission>;

/** @forge/realtime reads `channel.name`, `permissions`, and `exp` itself. A token without permissions allows both. */
const grant = z.object({
  channel: z.object({ name: z.string() }),
  claims: z.json(),
  permissions: z.array(permission).optional(),
  exp: z.number(),
});
export type Grant = z.infer<typeof grant>;

/** A request that Forge Realtime turns down. */
export class RealtimeRefusal extends Error {}

/** Assumed: Atlassian doesn't document it. */
const LIFETIME_SECONDS = 3600;

const encode = (value: unknown): string => Buffer.from(JSON.stringify(value)).toString('base64url');
const invalid = (code: string) => new RealtimeRefusal(`Realtime token validation failed: ${code}`);

/** Signs and verifies one installation's JSON Web Tokens. */
export function createRealtimeTokens({ site, clock }: { site: Site; clock: SandboxClock }) {
  const key = digest(`realtime ${site.installationId}`);
  const signed = (text: string) => `${text}.${createHmac('sha256', key).update(text).digest('base64url')}`;
  const isExpired = ({ exp }: Grant): boolean => clock.now() >= exp * 1000;

  return {
    isExpired,
    sign(granted: Omit<Grant, 'exp'>) {
      const exp = Math.floor(clock.now() / 1000) + LIFETIME_SECONDS;
      return { jwt: signed(`${encode({ alg: 'HS256', typ: 'JWT' })}.${encode({ ...granted, exp })}`), expiresAt: exp };
    },
    verify(token: string, channel: string, needed: Permission): Grant {
      const [header, body = ''] = token.split('.');
      if (token !== signed(`${header}.${body}`)) throw invalid('INVALID_TOKEN');
      const granted = grant.parse(JSON.parse(Buffer.from(body, 'base64url').toString('utf8')));
      if (isExpired(granted)) throw invalid('TOKEN_EXPIRED');
      if (granted.channel.name !== channel) throw invalid('CHANNEL_NAME_MISMATCH');
      if (granted.permissions?.includes(needed) === false) throw invalid('MISSING_PERMISSION');
      return granted;
    },
  };
}
