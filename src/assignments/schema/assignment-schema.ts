import * as z from 'zod/mini';
import { optionalText, optionalTrue } from '../../base/runtime/schema-parts';
import type { DeepReadonly } from '../../base/shared/parse';
import { ASSIGN_OBSTACLES, OBSTACLES, PROGRESSES } from '../core/codes';
import { account, change, departure, instant, maybeAccount, why } from './common-schema';
import { brief, type demand, routing, type sla } from './routing-schema';
import { release, search } from './search-schema';
import { urgent, yes } from './urgent-schema';

/**
 * An assignment as it is stored. Start with `assignment` at the end: `item` mirrors the work item, `holder` has it now,
 * and `search` is set while Baton looks for a holder. During a hand-over, both are set. The record is flat, and its
 * members are declared in groups that share a life cycle. `test/legal/assignment-rules.ts` lists the legal
 * combinations. Only tests check them, so that no stored row is refused.
 *
 * A `round` is the sequence number of the event that caused a message, and identifies that message. "Not yet" is a kind
 * of rule that holds work back. To "page" is to repeat an unanswered on-call question, or to widen it to more people.
 *
 * A "new round" is unrelated to `round`: if no one accepts, the people who missed their offer are asked again.
 */

/** The work item as Jira last showed it. */
const item = z.object({
  id: z.string(),
  key: z.string(),
  title: z.string(),
  /** The id of its Jira project. */
  space: z.string(),
  createdAt: instant,
  updatedAt: instant,
  assignee: maybeAccount,
  /** The id of its status. Only in format 2 and earlier, it is missing until the next read. */
  status: optionalText,
  /** Derived from the status only, without the flag. */
  progress: z.enum(PROGRESSES),
  isFlagged: optionalTrue,
  /** The work item itself is archived. Only a read shows that. */
  isArchived: optionalTrue,
  /** The id of its security level. */
  security: optionalText,
  /**
   * For message templates only, as of Jira's time `at`. Each read sets it, and so does an event that changes it.
   * Only in format 2 and earlier, it is missing until then.
   */
  display: z.optional(z.object({ priority: optionalText, type: optionalText, at: instant })),
});

/**
 * How the holder got the work item. `automatic`: without accepting; `chosen`: by a lead or an admin; `jira`: by hand in
 * Jira; `taken-back`: in a `take-back` search, with or without accepting.
 */
export const how = z.enum(['accepted', 'automatic', 'chosen', 'taken-over', 'taken-back', 'jira']);

/** The holder's time to start. Once it `isOverdue`, the clock counts the time until the lead is told. */
const startClock = z.discriminatedUnion('type', [
  z.object({ type: z.literal('running'), dueAt: instant, isOverdue: optionalTrue }),
  /**
   * The work item is waiting for others, or its rule says "not yet". The wait may end without an event at `recheckAt`.
   */
  z.object({
    type: z.literal('stopped'),
    minutesLeft: z.number(),
    isOverdue: optionalTrue,
    notYet: z.optional(z.object({ recheckAt: z.optional(instant) })),
  }),
  /** The work has started, or the lead has been told. */
  z.object({ type: z.literal('ended'), isOverdue: optionalTrue }),
]);

const holder = z.object({
  id: account,
  since: instant,
  how,
  by: maybeAccount,
  /** The former holder, if the work went straight from them to this one. */
  from: maybeAccount,
  why: z.optional(why),
  /** The pool from which Baton chose the holder. */
  pool: optionalText,
  /** The round of the message that the holder accepted or was notified by. */
  round: z.optional(z.number()),
  /** Only for a holder who got no offer, because their message has to show these facts instead. */
  brief: z.optional(brief),
  /** Baton gave the holder the work item without an offer, because it was reopened. */
  isReopened: optionalTrue,
  startClock: z.optional(startClock),
  yes: z.optional(yes),
  /** A person passed the work on to the holder or their pool, so it wasn't Baton's own choice. */
  isPassedOn: optionalTrue,
  /** Another pool's rule, or a new on-call rule, matches the work item now. `round` is the message that said so. */
  belongsTo: z.optional(
    z.object({
      pool: z.string(),
      poolName: z.string(),
      round: z.number(),
      change,
      isOnCall: optionalTrue,
      /** The on-call rule asks the pool that has the work already. */
      isOwnPool: optionalTrue,
      /** When that rule's time to accept ends. */
      dueAt: instant,
    }),
  ),
  /** When to check if the holder is on duty before the work is due. Unset without a due time or a first check. */
  lookAt: z.optional(instant),
  /** When the holder's absence starts or ends, or the lead is due to be notified of it. */
  absenceCheckAt: z.optional(instant),
  /** The work has stopped waiting or being blocked, and the router hasn't looked at it since. */
  isResumed: optionalTrue,
  /**
   * Set by a hand-over: the rule and the explanation that apply again if the holder keeps the work item. It can outlast
   * the search, until the router's next run restores them.
   */
  heldUnder: z.optional(z.object({ routing, explainedAt: z.optional(z.number()) })),
});

/** Asks the lead for an assignee, because the work item is waiting, or its holder has left, is away, or was removed. */
export const escalation = z.object({
  round: z.number(),
  to: account,
  because: z.enum([...OBSTACLES, 'holder-gone', 'holder-away', 'emptied']),
  departure: z.optional(departure),
});

/** A message that is kept up to date. If `bundle` is set, the ask is one line in that bundle's message. */
const ask = z.object({
  /** `misplaced` tells a holder of `belongsTo`. `relieved` tells an off-duty holder that a colleague got their work. */
  kind: z.enum(['offer', 'assigned', 'suggestion', 'escalation', 'misplaced', 'relieved']),
  round: z.number(),
  to: account,
  bundle: optionalText,
  /** The chosen person was a backup for the person on call. */
  isBackup: optionalTrue,
  /** The recipient answered or got the work item, so they know that the ask is over. */
  isAnswered: optionalTrue,
  /** The recipient accepted this offer. Only in format 2 and earlier, an accepted offer can lack it. */
  isAccepted: optionalTrue,
  declinedAt: z.optional(instant),
  /** The offer moved on because the recipient's shift had ended. */
  isShiftOver: optionalTrue,
  /** The offer moved on because the time to accept ran out. Only in format 2 and earlier, such an offer lacks it. */
  isTimedOut: optionalTrue,
  /** The offer repeats or widens an on-call question. */
  isPage: optionalTrue,
  /** The offer was made for urgent work. Its recipient can say yes until someone else has. */
  isUrgent: optionalTrue,
  /** A newer message asks the same person the same. */
  isRepeated: optionalTrue,
  /** The change that ended the ask. */
  endedBy: z.optional(change),
  /** For misplaced work, the pool that it belongs to. */
  pool: optionalText,
});

const assignObstacle = z.optional(z.enum(ASSIGN_OBSTACLES));

/** A pending write that makes the holder the assignee in Jira. */
const write = z.object({
  status: z.enum(['owed', 'done', 'forbidden']),
  since: instant,
  /** Set while the write is queued behind others, waits after a refusal other than 403, or has a new status to try. */
  retryAt: z.optional(instant),
  /** Why Jira last refused it, if Baton has found a cause. Cleared when it is done. */
  obstacle: assignObstacle,
  /** Set with `done` if Baton only found that Jira shows the holder. A person may have made that change. */
  isFound: optionalTrue,
  /** The assignees that the write may replace (null means unassigned). Any other assignee was chosen by a person. */
  replaces: z.array(z.nullable(account)),
  /** The correlation ID of the event behind a write that has to wait. */
  correlation: optionalText,
});

/** Set if Jira refused to write the assignee. Its explanation is only for people who can open the work item. */
export const refusal = z.optional(z.object({ explanation: optionalText, obstacle: assignObstacle }));

/**
 * Why Baton ended a search or a suggestion without a new holder. `hidden`: Baton cannot see the work item. `shadow`:
 * the rule is now a dry run, which records its choice and asks no one.
 */
export const withdrawal = z.enum([
  'turned-off',
  'shadow',
  'no-rule',
  'not-licensed',
  'not-accepted',
  'unconfirmed',
  'holder-back',
  'started',
  'hidden',
  'moved',
  'not-yet',
  'archived',
  'space-archived',
]);

/** The work item's facts at the last read, and what Baton has done about its urgency. */
const attention = z.object({
  ...brief.shape,
  reprioritizedAt: z.optional(instant),
  /** When the work last stopped waiting or being blocked. */
  resumedAt: z.optional(instant),
  /** The person who was warned about this SLA. */
  warned: maybeAccount,
  /** The due times that need no further `unattended` search, such as `start` or `sla <time>`. See `dueTimesOf`. */
  handled: z.optional(z.array(z.string())),
});

/**
 * The work item, which each read of Jira refreshes. `core/jira/observe.ts` sets `closed`, and clears it at a reopening.
 * Closing keeps the holder, but ends the search, the write, and the holder's time to start.
 */
const mirrored = {
  item,
  siteUrl: z.string(),
  /** Set if the work hasn't started although its status is past to-do. `status` is the one that it arrived in. */
  unstarted: z.optional(z.object({ status: optionalText })),
  /** Missing until the router's first read. */
  attention: z.optional(attention),
  closed: z.optional(z.object({ at: instant, by: maybeAccount, isDeleted: optionalTrue })),
};

/**
 * Which rule applies. The router writes these when it matches the work item and chooses a person, and they outlast the
 * search. A move to another space or a "not yet" rule clears `routing` and `explainedAt`. If there was a `routing`,
 * that sets `wasRouted` for good. `core/resume.ts` sets and clears `wasDeferred`.
 */
const matching = {
  routing: z.optional(routing),
  /** The rules version and field values at the last match, and the pool selected by the published rules. */
  matched: z.optional(
    z.object({
      table: z.number(),
      /** The index of the rule that selected the pool, if one did. Only in format 2 and earlier, `pool` comes alone. */
      rule: z.optional(z.number()),
      pool: optionalText,
      checksums: z.record(z.string(), z.string()),
    }),
  ),
  /** The sequence of the latest `assignment.resolved`, whose audit entry lists the candidates. */
  explainedAt: z.optional(z.number()),
  /** The work item was routed in another space, so its Jira property must still be kept up to date. */
  wasRouted: optionalTrue,
  /** The work item had no rule yet, or was deferred, when routing stopped. It resumes when routing does. */
  wasDeferred: optionalTrue,
  /** Set once the work has been for the person on call. It belongs to the work item, and outlasts every search. */
  urgent: z.optional(urgent),
};

/**
 * The search for a holder, or why it ended without one. `endSearch` clears all but `asked` and `reasons`, which the
 * next search replaces. A `search` excludes `released` and `withdrawn`. An `escalation` needs no search, because it can be about an
 * absent or removed holder.
 */
const searching = {
  search: z.optional(search),
  escalation: z.optional(escalation),
  /** A new search clears this, `withdrawn`, and `escalation`. */
  released: z.optional(release),
  withdrawn: z.optional(withdrawal),
  /** The people whom the search skips, such as those who declined or missed their offer. */
  asked: z.array(account),
  /** What people wrote when they passed the work on, oldest first. Only `core/reasons.ts` adds to it. */
  reasons: z.optional(z.array(z.object({ by: account, reason: z.string() }))),
};

/**
 * Who has the work. A choice in Baton writes `holder`, `write`, and `targets` together, and a `write` without a holder
 * removes the assignee. A choice in Jira sets `holder` and clears `write`. `targets` is missing until the
 * first write, and never cleared. The router updates `counted` with people's loads, so it can lag behind the holder.
 */
const holding = {
  holder: z.optional(holder),
  write: z.optional(write),
  /**
   * The latest assignees that Baton set out to write. If Ana's write lands after Ben's, this shows it may be Baton's.
   */
  targets: z.optional(z.array(z.nullable(account))),
  /** People whose load includes this work item. */
  counted: z.array(account),
  /**
   * Shadow mode counts the work item as load of the `person` whom it chose. `replaces` was the holder then. The router
   * sets and clears it with that load.
   */
  shadowLoad: z.optional(z.object({ person: account, replaces: maybeAccount })),
};

/**
 * What people were sent. An ask stays after it has ended, until newer ones push it out. The flags are never cleared.
 */
const messages = {
  /** The most recent messages, oldest first. */
  asks: z.array(ask),
  /** The work item's key or title has changed since it first appeared in a message. */
  isRenamed: optionalTrue,
  /** Jira didn't say whether a chosen person may see the work item, so being chosen doesn't prove access. */
  isAccessUnknown: optionalTrue,
};

/**
 * What the router has yet to do. Events and rechecks set `unread` and `unmatched`, and the router sets `postponed`. A
 * successful read clears `unread` and `postponed`, and the next match clears `unmatched`.
 */
const routerBacklog = {
  /** Set while the work item must be read from Jira again. Holds the details that events reported in the meantime. */
  unread: z.optional(
    z.object({
      by: maybeAccount,
      /** The change was found by a search, not reported by an event. */
      isFound: optionalTrue,
      /** When the latest transition was made that may have accepted an offer. A later one may have undone it. */
      transitionAt: z.optional(instant),
      assigned: z.optional(z.object({ at: instant, to: maybeAccount, by: maybeAccount })),
      /** Baton's write replaced this assignee, who was set either by a person or by an earlier write. */
      overwritten: z.optional(z.nullable(account)),
      /** The first read of a new request waits for Jira to calculate its SLAs. */
      notBefore: z.optional(instant),
    }),
  ),
  /** The latest reported change that the router hasn't matched yet. `what` is set unless it is an edit in Jira. */
  unmatched: z.optional(
    z.object({
      at: instant,
      what: z.optional(change.shape.what),
      /** The IDs of the tested fields that events reported as edited. */
      fields: z.optional(z.array(z.string())),
    }),
  ),
  /** The work has arrived, was passed on, or has stopped waiting. If the router finds it urgent, paging begins anew. */
  mayNeedYes: optionalTrue,
  /** Set if a call to Jira failed, if Baton cannot see the work item, or if it waits for the site's share. */
  postponed: z.optional(z.object({ since: instant, until: instant, isHidden: optionalTrue, isForShare: optionalTrue })),
};

export const assignment = z.object({
  ...mirrored,
  ...matching,
  ...searching,
  ...holding,
  ...messages,
  ...routerBacklog,
});

export type Assignment = DeepReadonly<z.output<typeof assignment>>;
export type AssignedItem = Assignment['item'];
export type Ask = Assignment['asks'][number];
export type AssignmentChange = z.output<typeof change>;
export type Holder = NonNullable<Assignment['holder']>;
export type Routing = NonNullable<Assignment['routing']>;
export type HolderSearch = NonNullable<Assignment['search']>;
export type Paging = NonNullable<HolderSearch['paging']>;
export type Page = Paging['pages'][number];
export type WriteRefusal = z.output<typeof refusal>;
export type Withdrawal = z.output<typeof withdrawal>;
export type Sla = z.output<typeof sla>;
export type Demand = DeepReadonly<z.output<typeof demand>>;
