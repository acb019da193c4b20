export type Company = { readonly name: string; readonly host: string };

/**
 * The company behind a URL of its site. Sites keep the title "Jira" unless an admin changes it. Without another title,
 * the name is taken from the URL.
 */
export function companyAt(url: string, siteTitle?: string): Company {
  const { hostname: host } = new URL(url);
  const [, site] = /^([^.]+)\.atlassian\.net$/.exec(host) ?? [];
  const fromHost = site?.replaceAll('-', ' ').replace(/\b[a-z]/g, (letter) => letter.toUpperCase()) ?? host;
  return { host, name: siteTitle && siteTitle.toLowerCase() !== 'jira' ? siteTitle : fromHost };
}
