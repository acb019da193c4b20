import type { Ports } from '../../base/ports';
import { lazily } from '../../base/shared/lazily';
import { createQuota, quotaDocument } from '../../clients/atlassian/quota';
import { createPinnedJira, languageDocument } from './language';

/** Every call to Jira or Confluence goes through these. The quota and the language are read together, on first use. */
export function createProducts(ports: Ports) {
  const { store } = ports;
  const readRows = lazily(() => store.getMany([quotaDocument.ref, languageDocument.ref]));
  const { quota, guard } = createQuota(ports, readRows);
  return {
    quota,
    jira: createPinnedJira({ store, jira: guard(ports.jira) }, readRows),
    confluenceApi: guard(ports.confluence),
  };
}
