import assert from 'node:assert/strict';
import { DAY_MS } from '../../../../src/base/shared/durations';
import { WORKSPACE_GONE } from '../../../../src/messaging/core/cut-off';
import { wordsOf } from '../../../support/slack-reading';
import { accepted, RELEASES, step, TEAM } from '../../../support/story';
import type { Trial } from '../trial';
import { itemAt, STAFF, staffFrom, WORK_ITEMS } from '../world';
import { request, slackUserOf } from './checks';

/** Jira can't email those who have lost access to a restricted work item. */
const isAskedAgain = ({ data }: { data?: unknown }): boolean =>
  [WORKSPACE_GONE, 'reader-without-access'].includes(Object(data).progress.reason);

/** The lists that people get in Slack, and the default channel. */
export const SLACK_TRIALS: readonly Trial[] = [
  {
    name: 'App Home and `/baton` for someone with 300 requests',
    covers: ['slack', 'fill-request'],
    async play(site) {
      assert.match(wordsOf(await site.openHome('ben')), /Handbook|Task/);
      assert.match(await site.command('ben', 'list'), /Handbook|Task/);
      assert.match(wordsOf(await site.openHome('ada')), /Handbook|Task/);
      await site.command('ada', `request ${WORK_ITEMS[400].key}`);
      assert.match(JSON.stringify(site.modal('ada')), /Request approval/);
    },
  },
  {
    name: 'a default channel with 300 members, the last of whom can’t open a space',
    covers: ['check-channel-members', 'job check-channel-members', 'definitions/closed-spaces'],
    async prepare({ sandbox, admin }) {
      for (const person of staffFrom(0, 300))
        sandbox.slack.join({ team: TEAM, channel: RELEASES, user: slackUserOf(person) });
      sandbox.jira.hideProject(WORK_ITEMS[400].projectId, [STAFF[299]]);
      accepted(await admin('slack/set-channel', { teamId: TEAM, channel: RELEASES }));
    },
    async play(site) {
      const definition = await site.define('In the channel', [step(['ben'], { delivery: { mode: 'channel' } })]);
      await request(site, definition, itemAt(400));
      await site.settle(15);
      await request(site, definition, itemAt(100));
      await site.settle(1);
      assert.equal(accepted(await site.admin('definitions/closed-spaces')).length, 1);

      site.sandbox.clock.advance(8 * DAY_MS);
      await site.sandbox.runSchedule('daily');
      await site.settle(16);
    },
  },
  {
    name: 'removing a workspace with 600 open requests',
    covers: ['slack/open-requests', 'slack/delete', 'slack'],
    async play(site) {
      const { count, isCut } = accepted(await site.admin('slack/open-requests', { teamId: TEAM }));
      assert.ok(count >= 600 && !isCut, `counted ${count}`);

      accepted(await site.admin('slack/delete', { teamId: TEAM }));
      await site.settle(15);

      const askedAgain = site.stored('notification').filter(({ value }) => isAskedAgain(value));
      assert.equal(askedAgain.length, count);
    },
  },
  {
    name: 'the digest of someone with 300 requests',
    covers: ['digests'],
    async play(site) {
      accepted(await site.own('digest/save', 'ben', { at: '08:30', days: [1], timeZone: 'UTC' }));
      await site.settle(20);
      assert.match(wordsOf(site.message('ben')), /Handbook|Task/);
    },
  },
];
