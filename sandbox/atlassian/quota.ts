import type { SandboxClock } from '../clock';
import type { Documents } from '../documents';

export const QUOTA_SCOPES = ['global', 'tenant'] as const;
export const QUOTA_HEADERS = ['classic', 'structured', 'beta', 'all'] as const;

export type QuotaSettings = {
  /** Points per hour. Null lifts the quota. */
  limit: number | null;
  /** `global` is the pool that all sites of an app share. `tenant` is a site's own, which Atlassian grants on review. */
  scope: (typeof QUOTA_SCOPES)[number];
  /** `classic` is `X-RateLimit-*`. `structured` is `RateLimit` and `RateLimit-Policy`, which `beta` prefixes. */
  headers: (typeof QUOTA_HEADERS)[number];
};

export type QuotaState = QuotaSettings & {
  usedByThisSite: number;
  usedByOthers: number;
  remaining: number | null;
  resetsAt: number;
  /** The calls that were refused in this hour. */
  refused: number;
};

/**
 * The hourly REST points of the app, for Jira and Confluence together. They reset at the top of the UTC hour.
 * https://developer.atlassian.com/cloud/jira/platform/rate-limiting/
 */
export type Quota = {
  state(): QuotaState;
  configure(settings: Partial<QuotaSettings>): void;
  /** Lets other sites use points until `remaining` are left in this hour. */
  leave(remaining: number): void;
  /** Returns the 429 response if no points are left. */
  refusal(product: 'jira' | 'confluence'): Response | undefined;
  /** Counts the points of an answered call, and returns the headers for its response. */
  spend(points: number): Record<string, string>;
};

const HOUR_MS = 3_600_000;
const NEAR_LIMIT = 0.2;
const DEFAULTS: QuotaSettings = { limit: 65_000, scope: 'global', headers: 'all' };

type Usage = Pick<QuotaState, 'usedByThisSite' | 'usedByOthers' | 'refused' | 'resetsAt'>;

export function createQuota({ documents, clock }: { documents: Documents; clock: SandboxClock }): Quota {
  const settings = documents.collection<QuotaSettings>('quota:settings');
  const usages = documents.collection<Usage>('quota:usage');
  const currentSettings = () => settings.get('app') ?? DEFAULTS;

  function usage(): Usage {
    const resetsAt = (Math.floor(clock.now() / HOUR_MS) + 1) * HOUR_MS;
    const stored = usages.get('app');
    return stored?.resetsAt === resetsAt ? stored : { usedByThisSite: 0, usedByOthers: 0, refused: 0, resetsAt };
  }

  function add(counter: Exclude<keyof Usage, 'resetsAt'>, amount: number): void {
    const before = usage();
    usages.put('app', { ...before, [counter]: before[counter] + amount });
  }

  function state(): QuotaState {
    const [given, used] = [currentSettings(), usage()];
    const remaining = given.limit === null ? null : Math.max(0, given.limit - used.usedByThisSite - used.usedByOthers);
    return { ...given, ...used, remaining };
  }

  const secondsUntil = (at: number) => Math.ceil((at - clock.now()) / 1000);

  function headersOf({ limit, remaining, scope, headers, resetsAt }: QuotaState): Record<string, string> {
    if (limit === null || remaining === null) return {};
    const isNear = remaining < limit * NEAR_LIMIT;
    const classic = {
      'x-ratelimit-limit': String(limit),
      'x-ratelimit-remaining': String(remaining),
      'x-ratelimit-nearlimit': String(isNear),
    };
    const structured = (prefix: string) => ({
      [`${prefix}ratelimit-policy`]: `"${scope}-app-quota";q=${limit};w=3600`,
      [`${prefix}ratelimit`]: `"${scope}-app-quota";${isNear ? `r=${remaining};` : ''}t=${secondsUntil(resetsAt)}`,
    });
    const styles = { classic, structured: structured(''), beta: structured('beta-') };
    return headers === 'all' ? { ...classic, ...styles.structured, ...styles.beta } : styles[headers];
  }

  return {
    state,
    configure(changes) {
      const { limit, scope, headers } = currentSettings();
      settings.put('app', {
        limit: changes.limit === undefined ? limit : changes.limit,
        scope: changes.scope ?? scope,
        headers: changes.headers ?? headers,
      });
    },
    leave(remaining) {
      add('usedByOthers', Math.max(0, (state().remaining ?? 0) - remaining));
    },
    refusal(product) {
      const present = state();
      if (present.remaining !== 0) return undefined;
      add('refused', 1);
      const headers = {
        ...headersOf(present),
        'ratelimit-reason': `${product === 'confluence' ? 'conf' : 'jira-quota'}-${present.scope}-based`,
        'retry-after': String(secondsUntil(present.resetsAt)),
        'x-ratelimit-reset': new Date(present.resetsAt).toISOString().replace('.000', ''),
      };
      return Response.json({ errorMessages: ['Rate limit exceeded.'] }, { status: 429, headers });
    },
    spend(points) {
      add('usedByThisSite', points);
      return headersOf(state());
    },
  };
}
