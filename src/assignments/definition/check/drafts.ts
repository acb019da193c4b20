import type * as z from 'zod/mini';
import {
  checkCount,
  checkEach,
  checkInteger,
  checkText,
  checkUnique,
  type DefinitionFaults,
  faultIf,
} from '../../../base/shared/faults';
import { nameKey, normalizeText } from '../../../base/shared/names';
import { asRecord, cutIssues, toIssues } from '../../../base/shared/parse';
import { err, ok, type Result } from '../../../base/shared/result';
import { checkAccount, checkSlackChannel, checkSlackTeam } from '../../../base/shared/shapes';
import type { Calendar, WorkingTime } from '../../../base/time/calendar';
import { checkCalendar } from '../../../base/time/check-calendar';
import { checkCondition, checkFact } from '../../../site/subjects/conditions/check-condition';
import { MAX_MEMBERS, MAX_POOL_KIB, MAX_RULES, MAX_TABLE_KIB, MAX_WAIT_SECONDS } from '../../schema/limits';
import { type PoolDraft, poolDraft } from '../../schema/pool-schema';
import { type RoutingRule, type TableDraft, tableDraft } from '../../schema/table-schema';

const MAX_NAME_CHARS = 80;
const MAX_GROUP_CHARS = 255;
const MAX_GROUPS = 20;
const MAX_SKILLS = 50;
const MAX_CAPACITY = 1_000;
const MAX_STATUSES = 200;
const MAX_ACCEPT_MINUTES = 7 * 24 * 60;
const MAX_START_MINUTES = 7 * 24 * 60;

/** Runs the pool validations that need no call to Jira or Slack. */
export function parsePoolDraft(input: unknown, { isTimeZone }: WorkingTime): Result<PoolDraft, DefinitionFaults> {
  const checkHours = (field: string, hours: Calendar | undefined): DefinitionFaults =>
    hours === undefined ? [] : checkCalendar(field, hours, isTimeZone);
  const checkSize = (value: unknown): DefinitionFaults =>
    faultIf(
      kibOf(value) > MAX_POOL_KIB,
      'people',
      `must fit into ${MAX_POOL_KIB} KiB. Use the pool’s working hours for more people, or split the pool`,
    );

  const sizeProblems = checkPoolSize('people', lengthOf(input, 'people'));
  if (sizeProblems.length > 0) return err(sizeProblems);
  return read<PoolDraft>(poolDraft, input, checkSize, ({ name, lead, people, groups, capacity, hours, channel }) => [
    ...checkName('name', name),
    ...checkAccount('lead', lead),
    ...checkInteger('capacity', capacity, 1, MAX_CAPACITY),
    ...checkHours('hours', hours),
    ...checkUnique('people', idsOf(people)),
    ...checkEach('people', people, (field, person) => [
      ...checkAccount(field, person.id),
      ...checkSkills(`${field}.skills`, person.skills),
      ...checkInteger(`${field}.capacity`, person.capacity ?? 1, 1, MAX_CAPACITY),
      ...checkInteger(`${field}.sharePercent`, person.sharePercent, 1, 100),
      ...checkHours(`${field}.hours`, person.hours),
    ]),
    ...checkCount('groups', groups, { max: MAX_GROUPS, one: 'group', many: 'groups' }),
    ...checkUnique('groups', idsOf(groups)),
    ...checkEach('groups', groups, (field, group) => [
      ...checkText(`${field}.id`, group.id, MAX_GROUP_CHARS),
      ...checkText(`${field}.name`, group.name, MAX_GROUP_CHARS),
    ]),
    ...(channel
      ? [...checkSlackChannel('channel', channel.id), ...checkSlackTeam('channel.workspace', channel.workspace)]
      : []),
  ]);
}

export const checkPoolSize = (field: string, size: number): DefinitionFaults =>
  faultIf(size > MAX_MEMBERS, field, `must add up to at most ${MAX_MEMBERS} members. Remove some, or split the pool`);

/** `pools` are the ids of the active pools. */
export function parseTableDraft(input: unknown, pools: readonly string[]): Result<TableDraft, DefinitionFaults> {
  const checkSize = (value: unknown): DefinitionFaults =>
    faultIf(
      kibOf(value) > MAX_TABLE_KIB,
      'rules',
      `must fit into ${MAX_TABLE_KIB} KiB. Remove rules, or shorten their conditions`,
    );

  const sizeProblems = faultIf(
    lengthOf(input, 'rules') > MAX_RULES,
    'rules',
    `must be at most ${MAX_RULES}. Combine or remove some`,
  );
  if (sizeProblems.length > 0) return err(sizeProblems);
  return read<TableDraft>(tableDraft, input, checkSize, ({ rules, statusMap }) => [
    ...faultIf(
      rules.length === 0 || rules.at(-1)?.when !== undefined,
      'rules',
      'must end with a rule for everything else. Add a last rule without conditions',
    ),
    ...checkEach('rules', rules, (field, rule) => checkRule(field, rule, pools)),
    ...checkCount('statusMap', Object.keys(statusMap), { max: MAX_STATUSES, one: 'status', many: 'statuses' }),
    ...faultIf(
      !Object.keys(statusMap).every((id) => /^\d{1,18}$/.test(id)),
      'statusMap',
      'must name statuses by their ID',
    ),
  ]);
}

function checkRule(field: string, rule: RoutingRule, pools: readonly string[]): DefinitionFaults {
  const checkPool = (member: string, id: string | undefined): DefinitionFaults =>
    faultIf(
      id !== undefined && !pools.includes(id),
      `${field}.${member}`,
      'must be an active pool. Choose one from the list',
    );
  return [
    ...checkName(`${field}.name`, rule.name),
    ...(rule.when === undefined ? [] : checkCondition(`${field}.when`, rule.when, { allowsApprovals: true })),
    ...checkPool('pool', rule.pool),
    ...checkPool('fallbackPool', rule.fallbackPool),
    ...(rule.notYet
      ? faultIf(
          rule.fallbackPool !== undefined,
          `${field}.fallbackPool`,
          'must be left out, because the rule says “not yet”',
        )
      : faultIf(rule.fallbackPool === rule.pool, `${field}.fallbackPool`, 'must differ from the rule’s pool')),
    ...checkSkills(`${field}.skills`, rule.skills),
    ...(rule.skillsFrom === undefined ? [] : checkFact(`${field}.skillsFrom`, rule.skillsFrom)),
    ...checkUnique(`${field}.prefer`, rule.prefer),
    ...checkInteger(`${field}.acceptMinutes`, rule.acceptMinutes, 1, MAX_ACCEPT_MINUTES),
    ...checkInteger(`${field}.startMinutes`, rule.startMinutes ?? 1, 1, MAX_START_MINUTES),
    ...checkInteger(`${field}.waitSeconds`, rule.waitSeconds ?? 0, 0, MAX_WAIT_SECONDS),
  ];
}

type Check<T> = (value: T) => DefinitionFaults;

function read<T>(
  schema: z.ZodMiniType<T>,
  input: unknown,
  checkSize: Check<unknown>,
  check: Check<T>,
): Result<T, DefinitionFaults> {
  const parsed = schema.safeParse(input);
  if (!parsed.success) return err(toIssues(parsed.error.issues, input));
  const tooLarge = checkSize(parsed.data);
  const faults = tooLarge.length > 0 ? tooLarge : check(parsed.data);
  return faults.length > 0 ? err(cutIssues(faults)) : ok(parsed.data);
}

/** A name that contains only invisible characters is treated as empty. */
const checkName = (field: string, name: string): DefinitionFaults =>
  checkText(field, normalizeText(name) && name, MAX_NAME_CHARS);

const checkSkills = (field: string, skills: readonly string[]): DefinitionFaults => [
  ...checkCount(field, skills, { max: MAX_SKILLS, one: 'skill', many: 'skills' }),
  ...checkEach(field, skills, checkName),
  ...checkUnique(field, skills.map(nameKey)),
];

const lengthOf = (input: unknown, list: string): number => [asRecord(input)[list]].flat().length;
const idsOf = (list: readonly { readonly id: string }[]): readonly string[] => list.map(({ id }) => id);
const kibOf = (value: unknown): number => Buffer.byteLength(JSON.stringify(value)) / 1_024;
