import { hash } from 'node:crypto';

export type License = 'active' | 'inactive';

/** The sandbox's one installation of the app, in Forge's terms. */
export type Site = {
  cloudId: string;
  url: string;
  installationId: string;
  appId: string;
  environmentId: string;
  /** Forge shows it only to an app whose manifest enables licensing. */
  license?: License;
};

export const APP_VERSION = '1.0.0';
export const ENVIRONMENT_TYPE = 'DEVELOPMENT';

export function toSite(world: { cloudId: string; url: string; installationId: string }, appAri: string): Site {
  const { cloudId, url, installationId } = world;
  const appId = appAri.slice(appAri.lastIndexOf('/') + 1);
  return { cloudId, url, installationId, appId, environmentId: digest(`environment ${appId}`).slice(0, 32) };
}

/** Jira is the required product, so its site is the default context. */
export const contextAri = (site: Site, product = 'jira'): string => `ari:cloud:${product}::site/${site.cloudId}`;

export function installationOf(site: Site) {
  const ari = `ari:cloud:ecosystem::installation/${site.installationId}`;
  const products = ['jira', 'confluence'].map((product) => `ari:cloud:${product}::site/${site.cloudId}`);
  return {
    ari: { installationId: site.installationId, toString: () => ari },
    contexts: products.map((product) => ({ cloudId: site.cloudId, toString: () => product })),
  };
}

export const digest = (text: string): string => hash('sha256', text);

export const moduleIdOf = ({ appId, environmentId }: Site, key: string): string =>
  `ari:cloud:ecosystem::extension/${appId}/${environmentId}/static/${key}`;
