import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { defineDocument } from '../../base/runtime/define-document';
import type { Alert } from '../../messaging/delivery/failures/alerts';

type Deps = Pick<Ports, 'store' | 'isLicensed' | 'hasLicensing'>;

/** `send` returns false if it reached nobody. */
export type LicenseAlert = (send: (alert: Alert) => Promise<boolean>) => Promise<void>;

/** `isSent` is set once the contacts have heard of a lapse, and cleared when the license is back. */
const sentAlert = defineDocument({
  entity: 'lease',
  key: 'license-alert',
  schema: z.object({ v: z.literal(1), isSent: z.boolean() }),
  initial: { v: 1, isSent: false },
});

const NO_LICENSE: Alert = {
  key: 'license',
  subject: 'Baton has no active license',
  text:
    'This site has no active license for Baton, so no new approval can start and no new work is routed. Open approvals can be finished. ' +
    'A Jira admin can renew the license under Manage apps. Afterward, request the missing approvals, and ask the leads to route the unassigned work in Team load.',
};

/** Reports a missing license once in each lapse. */
export const createLicenseAlert =
  ({ store, isLicensed, hasLicensing }: Deps): LicenseAlert =>
  async (send) => {
    if (!(await hasLicensing())) return;
    const { version, data } = await sentAlert.load(store);
    const save = (isSent: boolean) => sentAlert.save(store, { version, data: { v: 1, isSent } });
    if (await isLicensed()) {
      if (data.isSent) await save(false);
      return;
    }
    // Stored after sending, because a repeated alert is better than none.
    if (!data.isSent && (await send(NO_LICENSE))) await save(true);
  };
