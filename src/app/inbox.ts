import { inboxesOf, type Services } from '../features/module';
import type { InboxLoader } from '../messaging/core/inbox';
import { createInboxLoader } from '../messaging/delivery/inbox';
import { withFailFast } from '../site/subjects/access/prompt-access';

/** Connects App Home and `/baton` to the inboxes of all modules. */
export const createModuleInbox = (services: Services): InboxLoader =>
  createInboxLoader(inboxesOf(services), withFailFast(services.access));
