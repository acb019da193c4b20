/** A new member of a record doesn't compile until the view for readers without access hides it or lists it as kept. */
import { expectTypeOf } from 'vitest';
import type { AccountId } from '../../src/base/shared/brand';
import type { Undecided } from '../../src/site/subjects/core/undecided';
import { defineView } from '../../src/site/subjects/core/view';

// A member counts whatever it holds, and also if it is optional.
type Mixed = { id: AccountId; a?: true; b: null; c: unknown; d: string[]; e: Record<string, string>; f?: { g?: 1 } };
expectTypeOf<Undecided<Mixed, 'id'>>().toEqualTypeOf<'a' | 'b' | 'c' | 'd' | 'e' | 'f'>();

// Listing an object doesn't list its members, in arrays and records too.
type Nested = { one?: { a: 1 }; many: readonly { b?: 1 }[][]; byId: Record<string, string | { c: 1 }> };
expectTypeOf<Undecided<Nested, 'one many byId'>>().toEqualTypeOf<'one.a' | 'many.b' | 'byId.c'>();

// One variant is enough, and a name that is listed elsewhere doesn't count.
type Step =
  { status: 'open'; reason: string } | { status: 'closed'; seats: { decision?: { at: 1; reason?: string } }[] };
type KeptOfStep = { _: 'status reason'; seats: { decision: 'at' } };
expectTypeOf<Undecided<Step, KeptOfStep>>().toEqualTypeOf<'seats.decision.reason'>();

// A member is hidden only if it is always empty.
const redact = (text: string) => ({ text, a: undefined, b: [], c: {}, d: text === '' ? undefined : text });
expectTypeOf<Undecided<ReturnType<typeof redact>, 'text'>>().toEqualTypeOf<'d'>();
expectTypeOf<Undecided<ReturnType<typeof redact>, 'text a d'>>().toEqualTypeOf<'a is listed, but not kept'>();

// @ts-expect-error: a view can't have an undecided member.
defineView<Step, Undecided<Step, KeptOfStep>>((step) => step);
