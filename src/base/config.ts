import * as z from 'zod/mini';
import { parseOrThrow } from './shared/parse';

/** Overrides for a deployment. */
export type Config = {
  /** Base of the Slack Web API, ending in `/`. */
  readonly slackApiUrl: string;
  /** Slack's consent page. */
  readonly slackAuthorizeUrl: string;
  /** Allowed origins of an interaction's `response_url`. */
  readonly slackResponseOrigins: readonly string[];
  /** Whether Baton stores samples of its REST points, for the estimate in Health. */
  readonly countsApiUse: boolean;
  /** The REST points that one site's bulk and routine work may use in an hour. */
  readonly sitePoints?: number;
};

const SLACK_API_URL = 'https://slack.com/api/';
const SLACK_RESPONSE_ORIGIN = 'https://hooks.slack.com';

const environment = z.object({
  SLACK_API_URL: z.optional(z.url({ protocol: /^https?$/, error: 'must be a URL such as http://127.0.0.1:4700/api/' })),
  BATON_SITE_POINTS: z.optional(z.string().check(z.regex(/^[1-9]\d{2,}$/, 'must be a whole number of at least 100'))),
});

/** Treats an empty variable as unset. */
export function readConfig(env: Readonly<Record<string, string | undefined>> = process.env): Config {
  const variables = {
    SLACK_API_URL: env.SLACK_API_URL || undefined,
    BATON_SITE_POINTS: env.BATON_SITE_POINTS || undefined,
  };
  const overrides = parseOrThrow(environment, variables, 'environment');
  const customApiUrl = overrides.SLACK_API_URL;
  const slackApiUrl = withSlash(customApiUrl ?? SLACK_API_URL);
  const customOrigins = customApiUrl === undefined ? [] : [new URL(customApiUrl).origin];
  return {
    slackApiUrl,
    slackAuthorizeUrl: new URL('../oauth/v2/authorize', slackApiUrl).href,
    slackResponseOrigins: [SLACK_RESPONSE_ORIGIN, ...customOrigins],
    countsApiUse: env.COUNT_API_USE !== 'off',
    sitePoints: overrides.BATON_SITE_POINTS === undefined ? undefined : Number(overrides.BATON_SITE_POINTS),
  };
}

const withSlash = (url: string) => (url.endsWith('/') ? url : `${url}/`);
