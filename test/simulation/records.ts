import { z } from 'zod';
import type { Sandbox } from '../../sandbox/sandbox';

/** The app's records, read directly from the store without the app's code. */

const ids = z.array(z.object({ id: z.string() }));
const decision = z.object({
  kind: z.string(),
  at: z.number(),
  sequence: z.number(),
  by: z.string().optional(),
  options: z.array(z.number()).optional(),
  asEditor: z.literal(true).optional(),
});
const approver = z.object({
  id: z.string(),
  round: z.number(),
  decision: decision.optional(),
  left: z.object({ reason: z.string() }).optional(),
  added: z.string().optional(),
  onTop: z.literal(true).optional(),
  ineligible: z.string().optional(),
});
const rule = z.object({
  type: z.enum(['all', 'any', 'number', 'percent', 'all-responded', 'named']),
  pass: z.number().optional(),
  percent: z.number().optional(),
  people: z.array(z.string()).optional(),
});
const step = z.object({
  name: z.string(),
  status: z.string(),
  approvers: z.array(approver),
  places: z.number().optional(),
  excluded: ids,
  quorum: z.union([rule, z.object({ type: z.literal('any-of'), rules: z.array(rule) })]),
  vote: z.object({ options: z.array(z.unknown()), tie: z.string(), moderator: z.string().optional() }).optional(),
  clock: z.object({ dueAt: z.number() }).optional(),
  openedAt: z.number().optional(),
  deadlock: z.object({ reason: z.string() }).optional(),
  because: z.string().optional(),
  winner: z.number().optional(),
});
const approval = z.object({
  dueAt: z.number(),
  owedSince: z.number(),
  data: z.object({
    sequence: z.number(),
    owed: z.array(z.unknown()),
    commands: z.array(z.string()),
    approval: z.object({
      id: z.string(),
      status: z.string(),
      definition: z.object({ name: z.string() }),
      subject: z.object({ kind: z.string(), id: z.string() }),
      requester: z.string(),
      startedAt: z.number(),
      closedAt: z.number().optional(),
      settled: z.boolean().default(false),
      cancelled: z.string().optional(),
      follows: z.string().optional(),
      afterEdit: z.string().optional(),
      firstRequester: z.string().optional(),
      outdatedAt: z.number().optional(),
      unreadable: z.unknown().optional(),
      subjectClosedAt: z.number().optional(),
      validity: z.string().optional(),
      shelved: z.object({ as: z.string() }).optional(),
      notRenewed: z.string().optional(),
      questions: z.array(z.object({ sequence: z.number() })).default([]),
      steps: z.array(step),
    }),
  }),
});
const posted = z.object({ channel: z.string(), ts: z.string() });
const mayBePosted = z.object({ posted: posted.optional() });
const row = z.object({
  status: z.string(),
  dueAt: z.number(),
  createdAt: z.number(),
  data: z.object({
    kind: z.string(),
    approvalId: z.string(),
    step: z.number(),
    round: z.number(),
    asking: z.number().optional(),
    topic: z.string().optional(),
    recipient: z.string().optional(),
    asks: z.boolean(),
    progress: z.object({ status: z.string(), reason: z.string().optional(), fallback: z.string().optional() }),
    slack: z
      .object({ team: z.string(), channel: z.object({ id: z.string() }).optional(), posted: posted.optional() })
      .optional(),
    audience: z.object({ members: z.array(z.string()) }).optional(),
    lost: z.array(posted).default([]),
    stranded: z.object({ slack: mayBePosted, list: mayBePosted.optional() }).optional(),
    list: mayBePosted.optional(),
    lines: z.object({ members: z.array(z.tuple([z.string(), z.boolean()])) }).optional(),
    isCopy: z.boolean().default(false),
    hidden: z.boolean().default(false),
    unanswered: z.boolean().default(false),
    directly: z.string().optional(),
    mailRefused: z.string().optional(),
    waitsFor: z.string().optional(),
    retries: z.number().default(0),
    sent: z.object({ at: z.number(), attempts: z.number().optional(), text: z.array(z.unknown()) }).optional(),
    reported: z.object({ at: z.number(), held: z.array(z.string()).optional() }).optional(),
    replayed: z.object({ at: z.number() }).optional(),
    claim: z.unknown().optional(),
  }),
});
const auditEntry = z.object({
  record: z.string(),
  sequence: z.number(),
  at: z.number(),
  actor: z.string(),
  /** Settings changes don't belong to any approval. */
  list: z.enum(['none', 'settings', 'assignment', 'repair', 'replay', 'message']),
  data: z.object({
    correlation: z.string(),
    event: z.looseObject({ type: z.string() }),
    context: z.unknown().optional(),
  }),
});

/** An update that is due at or after this time is parked, either until its workspace is reconnected or permanently. */
const NOT_DUE = 8e15;

type ApprovalRecord = z.infer<typeof approval>;
export type StoredStep = z.infer<typeof step>;
export type StoredApprover = z.infer<typeof approver>;
export type StoredApproval = ApprovalRecord['data'] & {
  readonly key: string;
  readonly dueAt: number;
  readonly owedSince: number;
};
export type StoredRow = z.infer<typeof row>['data'] & {
  readonly key: string;
  readonly status: string;
  readonly dueAt: number;
  readonly createdAt: number;
};
export type StoredEntry = Omit<z.infer<typeof auditEntry>, 'data'> & z.infer<typeof auditEntry>['data'];
export type Records = {
  readonly approvals: readonly StoredApproval[];
  readonly rows: readonly StoredRow[];
  readonly audit: readonly StoredEntry[];
};

export function recordsIn(sandbox: Sandbox): Records {
  const of = (name: string) => sandbox.kvs.dumpEntity(sandbox.world.site.installationId, name);
  return {
    approvals: of('approval').map(({ key, value }) => {
      const { data, ...attributes } = approval.parse(value);
      return { key, ...attributes, ...data };
    }),
    rows: of('notification').map(({ key, value }) => {
      const { data, ...attributes } = row.parse(value);
      return { key, ...attributes, ...data };
    }),
    audit: of('audit').map(({ value }) => {
      const { data, ...rest } = auditEntry.parse(value);
      return { ...rest, ...data };
    }),
  };
}

export const isPropertyAwaitingRetry = ({ kind, status, dueAt }: StoredRow): boolean =>
  kind === 'state-property' && status === 'dead' && dueAt < NOT_DUE;

/** Baton looks once a day whether someone has made the change of an action that it has reported as failed. */
const isFailedAction = ({ kind, status }: StoredRow): boolean => kind === 'effect' && status === 'dead';

/** Whether the row has work due. Refused writes don't count, because Baton comes back to them for a month. */
export const isDue = (row: StoredRow): boolean =>
  row.dueAt < NOT_DUE && !isPropertyAwaitingRetry(row) && !isFailedAction(row);

/** Whether the row is held for its reader's hours. `hours/promises.ts` judges whether it may be, and until when. */
export const waitsForReader = ({ status, waitsFor, claim }: StoredRow): boolean =>
  status === 'pending' && waitsFor === 'quiet-hours' && claim === undefined;

export const outdates = ({ type, meaning, steps }: StoredEntry['event']): boolean =>
  (type === 'content.changed' && meaning === 'mark') ||
  (type === 'steps.missing' && Array.isArray(steps) && steps.length > 0);
