import assert from 'node:assert/strict';
import { wordsOf } from '../../../support/slack-reading';
import { accepted } from '../../../support/story';
import type { Trial } from '../trial';
import { WORK_ITEMS } from '../world';

/** The lists that people get in Slack. */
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
    name: 'the digest of someone with 300 requests',
    covers: ['digests'],
    async play(site) {
      accepted(await site.own('digest/save', 'ben', { at: '08:30', days: [1], timeZone: 'UTC' }));
      await site.settle(20);
      assert.match(wordsOf(site.message('ben')), /Handbook|Task/);
    },
  },
];
