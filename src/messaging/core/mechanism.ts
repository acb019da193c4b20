/**
 * Decides whether a person's messages go to Slack, by email, or both. A mechanism is what the site or the person chose,
 * and a route is what delivery does about it, including the fallback. A person's choice counts only while the site
 * allows it.
 */

export const MECHANISMS = ['slack', 'email', 'both'] as const;
export type Mechanism = (typeof MECHANISMS)[number];

/** The site's default way to reach people, and the options they may choose from. `allowed` includes `usual`. */
export type MechanismPolicy = { readonly usual: Mechanism; readonly allowed: readonly Mechanism[] };

export const DEFAULT_POLICY: MechanismPolicy = { usual: 'slack', allowed: MECHANISMS };

/**
 * The alternatives to the default route, which is Slack with email as its fallback. `email-first` falls back to Slack.
 * `both` goes to Slack as usual, and a copy follows by email.
 */
export const ROUTES = ['email', 'email-first', 'both'] as const;
export type DeliveryRoute = (typeof ROUTES)[number];

/** The person's choice if the site allows it, or else the site's default. The choice stays stored either way. */
export const mechanismFor = (
  chosen: Mechanism | undefined,
  { usual, allowed }: MechanismPolicy = DEFAULT_POLICY,
): Mechanism => (chosen !== undefined && allowed.includes(chosen) ? chosen : usual);

/** A site that defaults to email doesn't use Slack for channels or external approvers. */
export const isEmailSite = (policy: MechanismPolicy | undefined): boolean => policy?.usual === 'email';

/** Returns undefined for the default route: Slack, with email as its fallback. */
export function routeFor(
  chosen: Mechanism | undefined,
  policy: MechanismPolicy = DEFAULT_POLICY,
): DeliveryRoute | undefined {
  const mechanism = mechanismFor(chosen, policy);
  if (mechanism === 'slack') return undefined;
  if (mechanism === 'both') return 'both';
  const allowsSlack = policy.allowed.some((option) => option !== 'email');
  return allowsSlack ? 'email-first' : 'email';
}
