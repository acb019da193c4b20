/** How long the app's calls take on a manual clock, in milliseconds. */
export type Durations = {
  /** Jira and Confluence. */
  readonly product: number;
  /** Slack, the email service, and all other hosts. */
  readonly outside: number;
  /** Forge's own services, such as the store and the queues. */
  readonly forge: number;
};

/** No vendor publishes such figures. Other apps have measured 0.4 to 0.8 seconds for a read from Jira. */
export const REAL_DURATIONS: Durations = { product: 500, outside: 250, forge: 50 };

/** `label` names a call as faults do, such as `jira:GET /rest/api/3/issue/{id}`. */
export function durationOf(label: string, durations: Durations): number {
  const [service] = label.split(':');
  if (service === 'jira' || service === 'confluence') return durations.product;
  return service === 'slack' || service === 'egress' ? durations.outside : durations.forge;
}
