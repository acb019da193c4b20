import { z } from 'zod';
import { NotEmulatedError } from '../../twin';

/** The installation, time, and size of a request. */
export type KvsCall = { installation: string; now: number; bytes: number };

/** `text` is the body's JSON. `empty` marks a read that found nothing. */
export type Success = { status: 200 | 204; text?: string; empty?: boolean };

export type KvsOperation = { kind: 'read' | 'write'; run(call: KvsCall, body: unknown): Success };

export type Operations = Readonly<Record<string, KvsOperation>>;

/** An operation with a body schema. Bodies that the SDK never sends have no documented response and aren't emulated. */
export function operation<S extends z.ZodType>(
  kind: KvsOperation['kind'],
  shape: S,
  run: (call: KvsCall, body: z.output<S>) => Success,
): KvsOperation {
  return {
    kind,
    run(call, body) {
      const parsed = shape.safeParse(body);
      if (!parsed.success) throw new NotEmulatedError(`a request body with ${z.prettifyError(parsed.error)}`);
      return run(call, parsed.data);
    },
  };
}

export const NO_CONTENT: Success = { status: 204 };
