import type { Module } from '../module';

/**
 * Tests what Baton assumes about the platform, on the site where it is installed.
 *
 * The check can't test these assumptions. The more harmful ones are in docs/engineers/development.md.
 * - The portal follows the app's property.
 * - Navigating to a module in a space's settings opens its `path`, as the link to a definition's version needs.
 * - Realtime's signals from tasks reach pages in both products, are replayed to a late subscriber, and a token lasts
 *   long enough.
 * - The router finishes in 45 seconds, and recognizes its own writes.
 * - Calls from the browser cost no REST points.
 * - A work item has its empty fields as `null`, and lacks those that don't apply to it.
 * - Jira logs multi-selects, groups, and Assets as the sandbox does.
 * - Jira has `null` for a deleted account in `user/bulk`, and leaves it out of groups and roles.
 * - Attachment IDs ascend, and `/secure/attachment/<id>/` opens a file.
 * - The addresses that Baton builds for Confluence's files, pages, anchors, and blog posts work.
 * - Baton reads the same names as people.
 * - Slack ignores case in email addresses.
 * - Slack's events survive `apps.manifest.update`.
 * - A signing secret can be replaced without a gap.
 * - A workspace's edit window doesn't apply to bots.
 * - The CQL `NOT batonPageState in (…)` finds pages without the property.
 */
export const siteCheck = {
  callPrefixes: ['site-check/'],
  calls: async (services) => [(await import('./calls')).createSiteCheckCalls(services)],
  async tasks(services) {
    const { probeTask, validationTask } = await import('./tasks');
    return [
      probeTask.handledBy(async ({ queuedAt }) => (await import('./observers')).observeTask(services, queuedAt)),
      validationTask.handledBy(async ({ from }) =>
        (await import('./slack-validation')).validateExamples(services, from),
      ),
    ];
  },
  jobs: [
    { name: 'site-check', when: 'daily', run: async (services) => (await import('./run')).runSiteCheck(services) },
  ],
  productEvents: async (services) => (await import('./observers')).observeEvents(services),
} satisfies Module;
