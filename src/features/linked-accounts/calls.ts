import * as z from 'zod/mini';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { toAccountId } from '../../base/shared/brand';
import { OutOfTimeError, TransientError } from '../../base/shared/errors';
import { normalizeText } from '../../base/shared/names';
import { csvText } from '../../base/shared/text/csv';
import type { CheckedMappingRow, MappingRow } from '../../site/people/core/mapping';
import { TRUSTS } from '../../site/people/core/model';
import type { Links } from '../../site/people/links';
import type { Mapping } from '../../site/people/mapping';
import type { ActTrustStore } from '../../site/people/trust';
import { fileProblem, mappingProblem, NOT_LINKED, slackRateLimitText } from '../../site/people/words';
import { call } from '../call';
import { REASONS } from '../history/reasons';
import type { Services } from '../module';
import type { MappingLine, PeopleSettings, PersonView } from './contract';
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
const importInput = z.object({
  csv: z.string().check(z.maxLength(MAX_CHARS, 'must be at most 300,000 characters')),
  apply: z.boolean(),
});
const removeInput = z.object({
  accountId: z.pipe(
    z.string().check(z.minLength(1, 'must name an account'), z.maxLength(255)),
    z.transform(toAccountId),
  ),
});
const linkInput = z.extend(removeInput, {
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

    /** Validates or applies the lines of a CSV file. Applying the lines validates them again. */
    'people/import': call({
      access: 'admin',
      input: importInput,
      async run({ csv, apply }, { accountId }): Promise<Answer<{ lines: readonly MappingLine[] }>> {
        const checked = await answerWithRows(apply ? mapping.apply(csv, accountId) : mapping.check(csv), 'csv');
        return checked.ok ? answered({ lines: checked.value.map(toLine) }) : checked;
      },
    }),

    /** Links one account, with the same checks as a line of a file. */
    'people/link': call({
      access: 'admin',
      input: linkInput,
      async run({ accountId, slackUser }, { accountId: by }): Promise<Answer<PersonView>> {
        const column = slackUser.includes('@') ? 'slackEmail' : 'slackUserId';
        const csv = csvText([
          ['accountId', column],
          [accountId, slackUser],
        ]);
        const checked = await answerWithRows(mapping.apply(csv, by), 'slackUser');
        if (!checked.ok) return checked;
        const [problem] = checked.value.flatMap((row) => toLine(row).problem ?? []);
        if (problem !== undefined) return refused(problem, 'slackUser');
        const viewOf = await fetchSlackViews([accountId]);
        return answered(viewOf(accountId));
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

/** Returns a file's checked rows. An invalid file or Slack's rate limit becomes a refusal on the form's `field`. */
async function answerWithRows(
  checking: ReturnType<Mapping['check']>,
  field: string,
): Promise<Answer<readonly CheckedMappingRow[]>> {
  try {
    const checked = await checking;
    return checked.ok ? answered(checked.value) : refused(fileProblem(checked.error), field);
  } catch (error) {
    if (error instanceof OutOfTimeError) throw error;
    const waitMs = error instanceof TransientError ? error.retryAfterMs : undefined;
    if (waitMs === undefined) throw error;
    return refused(slackRateLimitText(Math.ceil(waitMs / 1_000)), field);
  }
}

function toLine({ row, verdict }: CheckedMappingRow): MappingLine {
  const line = { line: row.line, account: accountIn(row), slack: slackIdOrEmail(row) };
  switch (verdict.type) {
    case 'link':
      return { ...line, outcome: 'linked' };
    case 'unchanged':
      return { ...line, outcome: 'unchanged' };
    case 'refused':
      return { ...line, outcome: 'refused', problem: mappingProblem(verdict.because, row) };
  }
}

const accountIn = ({ accountId, email }: MappingRow) => accountId ?? email ?? '';
const slackIdOrEmail = ({ slackUserId, slackEmail }: MappingRow) => slackUserId ?? slackEmail ?? '';
