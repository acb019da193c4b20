import type { Module } from '../module';

/** Tests what Baton assumes about the platform, on the site where it is installed. */
export const siteCheck = {
  calls: async () => [(await import('./calls')).createSiteCheckCalls()],
} satisfies Module;
