/**
 * For a person without an account, `accountId` is `mailto:` followed by their email address. An account has an `email`
 * only if its profile shows it to the viewer.
 */
export type ShownPerson = { accountId: string; name: string; picture?: string; email?: string };

const EXTERNAL = 'mailto:';

export const isExternal = (id: string): boolean => id.startsWith(EXTERNAL);
export const addressOf = (id: string): string => id.slice(EXTERNAL.length);

/** A `former:` ID is the pseudonym of a closed account. Jira and Confluence can't look it up. */
export const isClosedAccount = (id: string): boolean => id.startsWith('former:');

/** Creates a person without an account. Their email address is also their name. */
export function toExternal(address: string): ShownPerson {
  const name = address.trim().toLowerCase();
  return { accountId: `${EXTERNAL}${name}`, name };
}

/** A rough check used while typing. The app does the real validation. */
export const looksLikeAddress = (text: string): boolean => /^[^\s@]+@[^\s@]+\.[^\s@]+$/.test(text.trim());

/** Parses the people in a Jira or Confluence response. `activeOnly` excludes apps, customers and former users. */
export function parsePeople(answer: unknown, { activeOnly = false, siteUrl = '' } = {}): ShownPerson[] {
  if (!Array.isArray(answer)) return [];
  return answer.flatMap((user: unknown) => {
    if (typeof user !== 'object' || user === null) return [];
    if (activeOnly && !isActive(user)) return [];
    if (!('accountId' in user) || typeof user.accountId !== 'string') return [];
    if (!('displayName' in user) || typeof user.displayName !== 'string') return [];
    return [
      { accountId: user.accountId, name: user.displayName, picture: pictureOf(user, siteUrl), email: emailOf(user) },
    ];
  });
}

/** A hidden address is missing, null, or empty. */
const emailOf = (user: object): string | undefined =>
  ('emailAddress' in user && typeof user.emailAddress === 'string' && user.emailAddress) || undefined;

function isActive(user: object): boolean {
  const active = !('active' in user) || user.active !== false;
  return active && (!('accountType' in user) || user.accountType === 'atlassian');
}

/** Jira returns a full URL, while Confluence returns a path relative to the site. */
function pictureOf(user: object, siteUrl: string): string | undefined {
  if ('profilePicture' in user && typeof user.profilePicture === 'object' && user.profilePicture !== null) {
    const path = 'path' in user.profilePicture ? user.profilePicture.path : undefined;
    return typeof path === 'string' && URL.canParse(path, siteUrl) ? new URL(path, siteUrl).href : undefined;
  }
  if (!('avatarUrls' in user) || typeof user.avatarUrls !== 'object' || user.avatarUrls === null) return undefined;
  const picture = (user.avatarUrls as Record<string, unknown>)['48x48'];
  return typeof picture === 'string' ? picture : undefined;
}
