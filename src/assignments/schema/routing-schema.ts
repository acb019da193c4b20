import * as z from 'zod/mini';
import { optionalText, optionalTrue } from '../../base/runtime/schema-parts';
import { account, instant, maybeAccount } from './common-schema';

/** What an assignment copies from its rule and its work item when the two are matched. */

/** The rule that matched. `rule` is its index in version `table`. */
export const routing = z.object({
  table: z.number(),
  rule: z.number(),
  ruleName: z.string(),
  pool: z.string(),
  poolName: z.string(),
  lead: account,
  /** The people who get the lead's questions and notices while the lead is away. */
  standIns: z.optional(z.array(account)),
  /** The next start or end of an absence that affects `standIns`. */
  standInsChangeAt: z.optional(instant),
  isOnCall: optionalTrue,
  /** The rule can overrule a change of assignee in Jira. `takesBack` in `core/jira/observe.ts` has the exceptions. */
  takesBack: optionalTrue,
  /** Like `takesBack`, this and the following options are copied from the rule. See `table-schema.ts`. */
  comments: optionalTrue,
  startMinutes: z.optional(z.number()),
  /** Set only for on-call work, whose questions repeat at this interval. */
  acceptMinutes: z.optional(z.number()),
});

/** The running SLA that is due first. */
export const sla = z.object({ name: z.string(), dueAt: instant, goalMs: z.optional(z.number()) });

/** The facts that an offer shows. The reporter's name is stored because looking it up would cost REST points. */
export const brief = z.object({
  priority: optionalText,
  type: optionalText,
  reporter: z.optional(z.object({ account, displayName: optionalText })),
  sla: z.optional(sla),
});

/** The rule's requirements for this work item. They are stored so that waiting work needs no calls to Jira. */
export const demand = z.object({
  /** 0 for the highest priority. */
  urgency: z.number(),
  skills: z.optional(z.array(z.string())),
  /** The `skills` that were renamed in Jira. A member qualifies by either name. */
  formerSkills: z.optional(z.array(z.object({ now: z.string(), was: z.string() }))),
  /** The reporter, if the rule excludes them. */
  excluded: maybeAccount,
  /** The id of the parent work item, if the rule prefers the parent's holder. */
  parent: optionalText,
  /**
   * `component:<name>` and `reporter:<account>`, if the rule prefers people familiar with the component or reporter.
   */
  topics: z.optional(z.array(z.string())),
  /** Indexes of later rules that match too. */
  alsoMatched: z.optional(z.array(z.number())),
  brief: z.optional(brief),
});
