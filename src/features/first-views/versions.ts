import { createHmac, timingSafeEqual } from 'node:crypto';
import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { createSigningKey } from '../../base/runtime/signing-key';
import { HOUR_MS } from '../../base/shared/durations';
import { parseJson } from '../../base/shared/http-answer';
import type { DeepReadonly } from '../../base/shared/parse';
import { SUBJECT_KINDS } from '../../site/subjects/core/model';
import type { Viewer } from '../../site/subjects/viewer';

const contents = z.object({
  /** When the viewer's access was checked. */
  openedAt: z.number(),
  /** A keyed hash of the snapshots behind the view. */
  hash: z.string(),
  /** The subject that the view shows. Omitted for My work. */
  panel: z.optional(
    z.object({
      subject: z.object({
        kind: z.enum(SUBJECT_KINDS),
        id: z.string(),
        container: z.string(),
        containerId: z.optional(z.string()),
      }),
    }),
  ),
});

export type Version = DeepReadonly<z.output<typeof contents>>;

/** After this long, a page is reloaded even if nothing has changed, which rechecks the viewer's access. */
const LIFE_MS = HOUR_MS;

/**
 * A version tells Baton which state a page shows, so that a poll needs no call to Jira or Confluence. It is issued only
 * after an access check, and is signed for one viewer in one place. Without a version, a person can't even learn
 * whether a subject has changed.
 */
export function createVersions(ports: Pick<Ports, 'store' | 'ids' | 'clock'>) {
  const key = createSigningKey(ports, 'view-versions');

  const computeHash = async (value: unknown): Promise<string> =>
    createHmac('sha256', await key())
      .update(JSON.stringify(value))
      .digest('base64url');

  const sign = ({ accountId, place }: Viewer, body: string): Promise<string> =>
    computeHash({ version: body, accountId, place });

  async function issue(viewer: Viewer, version: Version): Promise<string> {
    const body = Buffer.from(JSON.stringify(version)).toString('base64url');
    return `${body}.${await sign(viewer, body)}`;
  }

  /** Undefined if the version has expired, was changed, or was issued for another viewer or place. */
  async function verify(viewer: Viewer, text: string | undefined): Promise<Version | undefined> {
    const [body, signature] = text?.split('.') ?? [];
    if (body === undefined || signature === undefined) return undefined;
    const received = Buffer.from(signature);
    const expected = Buffer.from(await sign(viewer, body));
    if (received.length !== expected.length || !timingSafeEqual(received, expected)) return undefined;
    const { data } = contents.safeParse(parseJson(Buffer.from(body, 'base64url').toString()));
    return data !== undefined && ports.clock.now() - data.openedAt < LIFE_MS ? data : undefined;
  }

  return { computeHash, issue, verify };
}
