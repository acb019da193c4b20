import { createCipheriv, createDecipheriv, createHmac } from 'node:crypto';
import type { Ports } from '../../../base/ports';
import { createSigningKey } from '../../../base/runtime/signing-key';

const CIPHER = 'aes-256-ctr';
const IV_BYTES = 16;

/** Encrypts the position in a list, because it can give away the state and dates of a subject that the viewer can't open. */
export function createCursors(ports: Pick<Ports, 'store' | 'ids'>) {
  const secret = createSigningKey(ports, 'view-versions');
  const derive = async (purpose: string): Promise<Buffer> =>
    createHmac('sha256', await secret())
      .update(`cursor:${purpose}`)
      .digest();
  /** The initialization vector is a keyed hash of the position, so it also shows that a cursor is genuine. */
  const deriveIv = async (position: string): Promise<Buffer> => (await derive(`iv:${position}`)).subarray(0, IV_BYTES);

  return {
    async seal(position: string): Promise<string> {
      const iv = await deriveIv(position);
      const cipher = createCipheriv(CIPHER, await derive('key'), iv);
      return Buffer.concat([iv, cipher.update(position), cipher.final()]).toString('base64url');
    },

    /** Undefined if Baton didn't issue the cursor. */
    async open(cursor: string): Promise<string | undefined> {
      const bytes = Buffer.from(cursor, 'base64url');
      if (bytes.length <= IV_BYTES) return undefined;
      const iv = bytes.subarray(0, IV_BYTES);
      const position = createDecipheriv(CIPHER, await derive('key'), iv)
        .update(bytes.subarray(IV_BYTES))
        .toString();
      return iv.equals(await deriveIv(position)) ? position : undefined;
    },
  };
}
