import type { Assignment } from '../../src/assignments/schema/assignment-schema';
import { brokenIn, excludes, needs, type Rules } from './rule';

/** What holds for every assignment that this version creates. Older rows may differ, so only tests check it. */
export const ASSIGNMENT_RULES = {
  'closed excludes search': ({ closed, search }) => excludes(closed, search),
  'closed excludes escalation': ({ closed, escalation }) => excludes(closed, escalation),
  'closed excludes write': ({ closed, write }) => excludes(closed, write),
  'closed excludes a time to start': ({ closed, holder }) => excludes(closed, holder?.startClock),

  'search excludes released': ({ search, released }) => excludes(search, released),
  'search excludes withdrawn': ({ search, withdrawn }) => excludes(search, withdrawn),
  'an offer or a suggestion needs routing': ({ search, routing }) =>
    needs(search?.phase.type === 'offered' || search?.phase.type === 'suggested', routing),
  'escalation needs routing': ({ escalation, routing }) => needs(escalation, routing),
  'search.reason needs its author': ({ search }) => needs(search?.reason, search?.writtenBy),
  'search.isFallback needs a pool': ({ search }) => needs(search?.isFallback, search?.pool),
  'search.isPoolChosen needs a pool that is no fallback': ({ search }) =>
    needs(search?.isPoolChosen, search?.isFallback ? undefined : search?.pool),
  'search.release only in a take-back': ({ search }) => needs(search?.release, search?.cause === 'take-back'),

  'closed excludes urgent': ({ closed, urgent, mayNeedYes }) => excludes(closed, urgent ?? mayNeedYes),
  'closed excludes a yes': ({ closed, holder }) => excludes(closed, holder?.yes),
  'urgent.askedAt only while unanswered': ({ urgent }) => needs(urgent?.askedAt, urgent?.state === 'unanswered'),

  'released excludes holder': ({ released, holder }) => excludes(released, holder),
  'an obstacle needs a refusal': ({ write }) => needs(write?.obstacle, write?.status === 'forbidden'),
  'only a finished write is found': ({ write }) => needs(write?.isFound, write?.status === 'done'),
  'write needs targets': ({ write, targets }) => needs(write, targets),
  'an owed write is for the holder': ({ write, targets, holder }) =>
    needs(write?.status === 'owed', targets?.at(-1) === (holder?.id ?? null)),
} satisfies Rules<Assignment>;

export const brokenAssignmentRules = (assignment: Assignment): string[] => brokenIn(ASSIGNMENT_RULES, assignment);
