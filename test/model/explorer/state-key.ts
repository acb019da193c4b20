/** A number that is equal for states with the same future. The search spends much of its time here. */
import type { Memory } from '../memory';
import { minuteOf, ORIGIN, type Stored, type World } from './world';

/** Members that only word a message, or that never change. Leaving out one that a rule reads would hide faults. */
const IGNORED = new Set([
  ...['display', 'askedAgain', 'changedFrom', 'changes', 'edits', 'parts', 'earlier', 'replies', 'url', 'title'],
  ...['terms', 'definition', 'asks', 'deadline', 'allow', 'exclude', 'when', 'staffedAt', 'scope', 'outsiders'],
  ...['restart', 'backFrom'],
]);

/** Who gave a seat matters only if it came from a space, and who rejected earlier only to silence. Who cancelled doesn't matter. */
const isIgnored = (name: string, members: Record<string, unknown>): boolean =>
  IGNORED.has(name) ||
  (name === 'rejectedBy' && Object(members.deadline).onExpiry !== 'approve') ||
  (name === 'called' && members.space === undefined) ||
  (name === 'cancelled' && (members.cancelled === 'by-admin' || members.cancelled === 'by-requester'));

const codes = new Map<string, number>();

function codeOf(text: string): number {
  const known = codes.get(text);
  if (known === undefined) codes.set(text, codes.size + 1);
  return known ?? codes.size;
}

function mix(hash: number, value: number): number {
  const mixed = Math.imul(hash ^ value, 0x9e3779b1);
  return Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b) ^ (mixed >>> 13);
}

/** Two sums over all values, each mixed with its path, so the order of an object's members doesn't matter. */
class Digest {
  low = 0;
  high = 0;
  /** Instants and sequences count by their rank, so they are added last. */
  readonly ranked: { readonly path: number; readonly value: number }[] = [];

  add(path: number, value: number): void {
    this.low = (this.low + mix(mix(path, 1), value)) | 0;
    this.high = (this.high + mix(mix(path, 2), value)) | 0;
  }

  walk(path: number, value: unknown, name = ''): void {
    if (typeof value === 'number') {
      if (value >= ORIGIN || name === 'sequence') this.ranked.push({ path, value });
      else this.add(path, value);
    } else if (typeof value === 'string') this.add(path, codeOf(value));
    else if (Array.isArray(value)) this.walkItems(path, value);
    else if (typeof value === 'object') this.walkMembers(path, value as Record<string, unknown>);
    else if (value) this.add(path, 1);
  }

  /** People count by their names, in any order. */
  walkItems(path: number, items: readonly { id?: string; who?: string }[]): void {
    for (const [n, item] of items.entries()) {
      const name = item.id ?? item.who;
      this.walk(mix(path, name === undefined ? ~n : codeOf(name)), item);
    }
  }

  walkMembers(path: number, members: Record<string, unknown>): void {
    for (const name in members) {
      const member = members[name];
      if (member !== undefined && !isIgnored(name, members)) this.walk(mix(path, codeOf(name)), member, name);
    }
  }
}

/** An instant counts by its minute and its rank within the approval. When a request arrived matters only to silence. */
function keyOfStored(stored: Stored): NonNullable<Stored['key']> {
  const digest = new Digest();
  digest.walk(1, stored.state);
  for (const { step, to, round, at } of stored.requests) {
    const path = mix(mix(2, step), codeOf(to));
    digest.add(mix(path, round), stored.state.steps[step]?.deadline?.onExpiry === 'approve' ? minuteOf(at) : 0);
  }
  const values = [...new Set(digest.ranked.map(({ value }) => value))].sort((one, other) => one - other);
  for (const { path, value } of digest.ranked)
    digest.add(mix(path, values.indexOf(value)), value < ORIGIN ? -1 : minuteOf(value));
  return { low: digest.low, high: digest.high, instants: values.filter((value) => value >= ORIGIN) };
}

export function keyOf({ at, approvals, rules, hasLabel, content, isMinor }: World, memory: Memory): number {
  const digest = new Digest();
  digest.walk(1, memory);
  digest.add(2, 2 * minuteOf(at) + Number(hasLabel));
  digest.add(6, 2 * content + Number(isMinor));
  const absences = rules.filter(({ from, until }) => minuteOf(from) < minuteOf(until));
  for (const [n, { from, until, to }] of absences.entries())
    digest.add(mix(mix(mix(3, n), minuteOf(from)), to.length), minuteOf(until));
  for (const [n, stored] of approvals.entries()) {
    stored.key ??= keyOfStored(stored);
    const { low, high, instants } = stored.key;
    digest.add(mix(mix(4, n), low), high);
    // Between approvals, only the order of starts counts, and what came before a rejection.
    for (const [other, { state }] of approvals.entries())
      if (state.status === 'rejected')
        digest.add(mix(mix(5, n), other), instants.filter((instant) => instant <= state.closedAt).length);
  }
  return (digest.high >>> 11) * 2 ** 32 + (digest.low >>> 0);
}
