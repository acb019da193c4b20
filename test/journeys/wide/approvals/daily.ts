import { expect } from 'vitest';
import { wordsOf } from '../../../support/slack-reading';
import { accepted, PEOPLE } from '../../../support/story';
import type { WideSite } from '../site';
import type { Trial } from '../trial';
import { defineMany, LARGEST_DEFINITION } from './drafts';

async function runDailyJobs({ sandbox, settle }: WideSite): Promise<void> {
  await sandbox.runSchedule('daily');
  await settle(16);
}

const countReports = ({ messages }: WideSite, value: string): number =>
  messages('ada').filter((message) => wordsOf(message).includes(`“${value}”`)).length;

export const DAILY_TRIALS: readonly Trial[] = [
  {
    name: 'the daily jobs for more definitions than one run can check',
    covers: ['job check-values', 'check-values', 'job follow-spaces', 'job relist-definitions'],
    async prepare(site) {
      await defineMany(site, 100, (nth) => (nth % 50 === 49 ? `Typo ${nth}` : 'Engineering'));
      accepted(await site.admin('definitions/save', { definition: LARGEST_DEFINITION, isImport: true }));
      site.sandbox.jira.renameProject('TEAM200', 'MOVED', PEOPLE.ada.accountId);
      site.sandbox.confluence.renameSpace('WIKI54', 'RULES');
    },
    async play(site) {
      await runDailyJobs(site);

      const typos = ['Enginering', 'Typo 49', 'Typo 99'];
      expect(typos.map((value) => countReports(site, value))).toEqual([1, 1, 1]);
      const listed = JSON.stringify(accepted(await site.admin('definitions/list')));
      expect(['MOVED', 'RULES'].filter((key) => !listed.includes(key))).toEqual([]);
    },
  },
];
