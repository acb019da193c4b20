import * as z from 'zod/mini';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { toAccountId } from '../../base/shared/brand';
import { OutOfTimeError, TransientError } from '../../base/shared/errors';
import { normalizeText } from '../../base/shared/names';
import { ok, type Result } from '../../base/shared/result';
import { csvText } from '../../base/shared/text/csv';
import {
  type CheckedMappingRow,
  type FileRefusal,
  MAX_LINES,
  type MappedPeople,
  type MappingRow,
  pairKeyOf,
} from '../../site/people/core/mapping';
import { TRUSTS } from '../../site/people/core/model';
import type { Links } from '../../site/people/links';
import type { AppliedMapping, Mapping } from '../../site/people/mapping';
import type { ActTrustStore } from '../../site/people/trust';
import { fileProblem, mappingProblem, NOT_LINKED, slackRateLimitText } from '../../site/people/words';
import { call } from '../call';
import { REASONS } from '../history/reasons';
import type { Services } from '../module';
import type { ImportedLinks, LinkAnswer, MappingLine, NewLinkView, PeopleSettings, PersonView } from './contract';
import { createOwnLinkCalls } from './own-link';
import { createSlackViews, type SlackViewDeps } from './slack-views';

/**
 * Baton finds a person's Slack user by email address, unless a stored link names one. Admins manage those links here,
 * one at a time or with a CSV file (a "mapping"). They also set `actTrust`: the weakest kind of match, such as one by
 * email, with which a person may act from Slack.
 */

type Deps = SlackViewDeps & {
  people: {
    links: Pick<Links, 'unlink'>;
    actTrust: Pick<ActTrustStore, 'loadActTrust' | 'setActTrust'>;
    mapping: Mapping;
  };
};

/** Keeps the payload under the 500 KB limit. */
const MAX_CHARS = 300_000;

const settingsInput = z.object({ actTrust: z.enum(TRUSTS) });
const shownKey = z.string().check(z.maxLength(600));
/** The new links of a preview, which the admin has confirmed. */
const shown = z.optional(
  z.array(z.object({ pair: shownKey, owner: z.optional(shownKey) })).check(z.maxLength(MAX_LINES)),
);
const importInput = z.object({
  csv: z.string().check(z.maxLength(MAX_CHARS, 'must be at most 300,000 characters')),
  apply: z.boolean(),
  shown,
});
const removeInput = z.object({
  accountId: z.pipe(
    z.string().check(z.minLength(1, 'must name an account'), z.maxLength(255)),
    z.transform(toAccountId),
  ),
});
const linkInput = z.extend(removeInput, {
  shown,
  slackUser: z
    .string()
    .check(
      z.overwrite(normalizeText),
      z.maxLength(255, 'must be at most 255 characters'),
      z.regex(/^([UW][A-Z0-9]+|[^\s@]+@[^\s@]+)$/i, 'must be an email address, or a member ID such as U0123456789'),
    ),
});

export const createLinkedAccountCalls = ({ people, connections }: Services) => ({
  people: createPeopleCalls({ people, words: REASONS }),
  ownLink: createOwnLinkCalls({ people, connections }),
});

export function createPeopleCalls({ people, words }: Deps) {
  const { links, actTrust, mapping } = people;
  const fetchSlackViews = createSlackViews({ people, words });

  async function preview(csv: string): Promise<Result<AppliedMapping, FileRefusal>> {
    const checked = await mapping.check(csv);
    return checked.ok ? ok({ rows: checked.value, isApplied: false }) : checked;
  }

  return {
    'people/settings': call({
      access: 'admin',
      run: async (): Promise<Answer<PeopleSettings>> => answered({ actTrust: await actTrust.loadActTrust() }),
    }),

    'people/save-settings': call({
      access: 'admin',
      input: settingsInput,
      async run(settings, { accountId }): Promise<Answer<PeopleSettings>> {
        await actTrust.setActTrust(settings.actTrust, accountId);
        return answered(settings);
      },
    }),

    /** Validates or applies the lines of a CSV file. Applying validates them again, and may ask for a confirmation. */
    'people/import': call({
      access: 'admin',
      input: importInput,
      async run({ csv, apply, shown }, { accountId }): Promise<Answer<ImportedLinks>> {
        return answerWithLines(apply ? mapping.apply(csv, accountId, shown) : preview(csv), 'csv');
      },
    }),

    /** Links one account, with the same checks as a line of a file. */
    'people/link': call({
      access: 'admin',
      input: linkInput,
      async run({ accountId, slackUser, shown }, { accountId: by }): Promise<Answer<LinkAnswer>> {
        const column = slackUser.includes('@') ? 'slackEmail' : 'slackUserId';
        const csv = csvText([
          ['accountId', column],
          [accountId, slackUser],
        ]);
        const checked = await answerWithLines(mapping.apply(csv, by, shown), 'slackUser');
        if (!checked.ok) return checked;
        const [line] = checked.value.lines;
        if (line?.problem !== undefined) return refused(line.problem, 'slackUser');
        return answered({ toConfirm: line?.newLink });
      },
    }),

    'people/export': call({
      access: 'admin',
      run: async () => answered({ fileName: 'slack-links.csv', rows: await mapping.exportAll() }),
    }),

    /** Removes the link; the person is matched by email address again. */
    'people/remove': call({
      access: 'admin',
      input: removeInput,
      async run({ accountId }, { accountId: by }): Promise<Answer<PersonView>> {
        const removed = await links.unlink(accountId, by);
        if (!removed.ok) return refused(NOT_LINKED, 'accountId');
        const viewOf = await fetchSlackViews([accountId]);
        return answered(viewOf(accountId));
      },
    }),
  };
}

export type PeopleCalls = ReturnType<typeof createPeopleCalls>;

/** Returns a file's checked lines. An invalid file or Slack's rate limit becomes a refusal on the form's `field`. */
async function answerWithLines(checking: ReturnType<Mapping['apply']>, field: string): Promise<Answer<ImportedLinks>> {
  try {
    const checked = await checking;
    if (!checked.ok) return refused(fileProblem(checked.error), field);
    const { rows, isApplied } = checked.value;
    return answered({ lines: rows.map((row) => toLine(row, isApplied)), isApplied });
  } catch (error) {
    if (error instanceof OutOfTimeError) throw error;
    const waitMs = error instanceof TransientError ? error.retryAfterMs : undefined;
    if (waitMs === undefined) throw error;
    return refused(slackRateLimitText(Math.ceil(waitMs / 1_000)), field);
  }
}

function toLine({ row, verdict }: CheckedMappingRow, isApplied: boolean): MappingLine {
  const line = { line: row.line, account: accountIn(row), slack: slackIdOrEmail(row) };
  switch (verdict.type) {
    case 'link':
      return { ...line, outcome: 'linked', newLink: isApplied ? undefined : toNewLink(verdict) };
    case 'unchanged':
      return { ...line, outcome: 'unchanged' };
    case 'refused':
      return { ...line, outcome: 'refused', problem: mappingProblem(verdict.because, row) };
  }
}

function toNewLink(people: MappedPeople): NewLinkView {
  const { account, accountName, pair, member, owner } = people;
  return {
    account: accountName || account,
    slackUser: member.fullName || member.name || pair.user,
    owner: owner?.name,
    shown: { pair: pairKeyOf(people), owner: owner?.id },
  };
}

const accountIn = ({ accountId, email }: MappingRow) => accountId ?? email ?? '';
const slackIdOrEmail = ({ slackUserId, slackEmail }: MappingRow) => slackUserId ?? slackEmail ?? '';
