import { expect, it } from 'vitest';
import { readConfig } from '../../src/base/config';
import { InvalidInputError } from '../../src/base/shared/errors';

const HOOKS = 'https://hooks.slack.com';
const slack = {
  slackApiUrl: 'https://slack.com/api/',
  slackAuthorizeUrl: 'https://slack.com/oauth/v2/authorize',
  slackResponseOrigins: [HOOKS],
  countsApiUse: true,
};
const other = {
  slackApiUrl: 'http://127.0.0.1:4700/api/',
  slackAuthorizeUrl: 'http://127.0.0.1:4700/oauth/v2/authorize',
  slackResponseOrigins: [HOOKS, 'http://127.0.0.1:4700'],
  countsApiUse: true,
};

it.each<[string, string | undefined, object]>([
  ['defaults to Slack if nothing is set', undefined, slack],
  ['defaults to Slack if the variable is empty', '', slack],
  ['accepts an emulated Slack on loopback', 'http://127.0.0.1:4700/api/', other],
  ['adds a missing trailing slash', 'http://127.0.0.1:4700/api', other],
  [
    'accepts GovSlack',
    'https://slack-gov.com/api/',
    {
      slackApiUrl: 'https://slack-gov.com/api/',
      slackAuthorizeUrl: 'https://slack-gov.com/oauth/v2/authorize',
      slackResponseOrigins: [HOOKS, 'https://slack-gov.com'],
      countsApiUse: true,
    },
  ],
])('the Slack URL setting %s', (_claim, SLACK_API_URL, config) => {
  expect(readConfig({ SLACK_API_URL })).toEqual(config);
});

it.each(['slack.com/api/', 'localhost', 'file:///etc/passwd', 'ftp://127.0.0.1/', 'javascript:alert(1)', ' '])(
  'rejects %j as the Slack URL',
  (SLACK_API_URL) => {
    expect(() => readConfig({ SLACK_API_URL })).toThrow(InvalidInputError);
    expect(() => readConfig({ SLACK_API_URL })).toThrow('SLACK_API_URL must be a URL');
  },
);

it('ignores all other environment variables', () => {
  expect(readConfig({ SLACK_SIGNING_SECRET: 'a', HTTP_PROXY: 'http://evil.example' })).toEqual(slack);
});

it.each(['0', '99', '3,000', '-500', 'many'])('refuses %s as the site’s share', (BATON_SITE_POINTS) => {
  expect(() => readConfig({ BATON_SITE_POINTS })).toThrow('BATON_SITE_POINTS must be a whole number');
});
