import { z } from 'zod';
import { NotEmulatedError } from '../../twin';
import { conditions, passes, type Test, toTest } from './conditions';
import type { KeySpace, KeySpaces } from './key-spaces';
import { type KvsCall, NO_CONTENT, type Operations, operation } from './operation';
import { checkTtlOnly, writeOptions } from './options';
import { badRequest, conditionFailed, unprocessable } from './refusal';
import { checkKey } from './values';
import { toItem, type Writer } from './write';

const MAX_OPERATIONS = 25;
export const MAX_PAYLOAD_BYTES = 4_000_000;

const target = z.strictObject({
  key: z.string(),
  entityName: z.string().optional(),
  conditions: conditions.optional(),
});
const setTarget = target.extend({ value: z.unknown().optional(), options: writeOptions.optional() });
const body = z.strictObject({
  set: z.array(setTarget).optional(),
  delete: z.array(target).optional(),
  check: z.array(target).optional(),
});
type Target = z.infer<typeof target>;
type Body = z.infer<typeof body>;

type Step = { key: string; keySpace: KeySpace; test: Test | undefined; apply(call: KvsCall): void };

/** `kvs.ts` runs every write atomically, so a transaction that fails halfway stores nothing. */
export function transactionOperations({ keySpaces, writer }: { keySpaces: KeySpaces; writer: Writer }): Operations {
  function toStep(
    { key, entityName, conditions: filters }: Target,
    apply: (call: KvsCall, keySpace: KeySpace) => void,
  ): Step {
    checkKey(key);
    const keySpace = keySpaces.named(entityName);
    if (filters !== undefined && keySpace.schema === undefined) throw unprocessable('a plain key has no conditions');
    const test = filters && keySpace.schema && toTest(keySpace.schema, filters);
    return { key, keySpace, test, apply: (call) => apply(call, keySpace) };
  }

  function setStep({ key, value, options, ...at }: z.infer<typeof setTarget>): Step {
    checkTtlOnly(options);
    const item = toItem({ key, value, options });
    const step = toStep({ key, ...at }, (call, keySpace) => void writer.put(call, keySpace, item));
    writer.check(step.keySpace, item);
    return step;
  }

  const deleteStep = (at: Target): Step => toStep(at, (call, keySpace) => writer.remove(call, keySpace, at.key));

  function checkStep(at: Target): Step {
    if (at.conditions === undefined) throw unprocessable('a check needs a condition');
    return toStep(at, () => {});
  }

  function checkCondition(call: KvsCall, { keySpace, key, test }: Step) {
    if (test === undefined) return;
    const row = writer.find(call, keySpace, key);
    // Forge doesn't document conditions on a missing entity. Here they always fail, even NOT_EXISTS, so an app must
    // use the key policy FAIL_IF_EXISTS to create one.
    if (row === undefined || !passes(row.text, test)) throw conditionFailed();
  }

  return {
    transaction: operation('write', body, (call, request) => {
      checkTransaction(request, call.bytes);
      const steps = [
        ...(request.set ?? []).map(setStep),
        ...(request.delete ?? []).map(deleteStep),
        ...(request.check ?? []).map(checkStep),
      ];
      for (const step of steps) checkCondition(call, step);
      for (const step of steps) step.apply(call);
      return NO_CONTENT;
    }),
  };
}

/** Applies Forge's rule "Each key can only be used once" literally, even to the same key in two entities. */
function checkTransaction(request: Body, bytes: number) {
  const keys = [request.set, request.delete, request.check].flatMap((targets = []) => targets.map(({ key }) => key));
  if (keys.length === 0) throw new NotEmulatedError('a transaction without operations');
  if (keys.length > MAX_OPERATIONS) throw unprocessable(`more than ${MAX_OPERATIONS} operations`);
  if (new Set(keys).size < keys.length) throw badRequest('KEY_DUPLICATION_ERROR', 'Duplicate key found in request');
  if (bytes > MAX_PAYLOAD_BYTES) throw badRequest('MAX_SIZE', 'The transaction exceeds 4 MB.');
}
