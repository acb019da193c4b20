import { createActions } from '../approvals/automation/actions';
import { createOperations } from '../approvals/automation/operations';
import { createExternalPage } from '../approvals/external/handle';
import type { LinkKey } from '../approvals/external/link';
import { readContent } from '../approvals/external/page';
import { createGate } from '../approvals/gate';
import type { Jira } from '../atlassian/jira';
import type { Profiles } from '../people/profiles';
import type { Ports } from '../ports';
import type { AccountId } from '../shared/brand';
import type { SubjectKey } from '../subjects/core/model';
import type { ApiRequest } from '../web-api/request';
import type { Engine } from './engine';
import type { Routing } from './routing';

type Parts = {
  engine: Engine;
  routing: () => Promise<Routing>;
  jira: Jira;
  profiles: Profiles;
  linkKey: LinkKey;
};

/** Baton without its own pages: external approvers, the web API, automation actions and the workflow gate. */
export function createIntegrations(ports: Ports, { engine, routing, jira, profiles, linkKey }: Parts) {
  const { clock, correlation, log } = ports;
  const { approvals, definitions, subjects, storedOn } = engine;

  const readAsCaller = (subject: SubjectKey) => subjects.load(subject);
  /** A refusal does not rest on the cache: the account may have been activated since. */
  const isActive = async (id: AccountId): Promise<boolean> =>
    (await profiles.activeOf([id])).get(id) === true || (await profiles.activeOf([id], 0)).get(id) === true;
  const namesOf = async (ids: readonly AccountId[]) =>
    new Map([...(await profiles.load(ids))].map(([id, { name }]) => [id, name]));

  const operations = createOperations({ definitions, approvals, storedOn, isActive, correlation });

  return {
    externalPage: createExternalPage({
      key: linkKey.load,
      approvals,
      contentOf: (approval) => readContent(subjects.read, approval),
      names: namesOf,
      now: clock.now,
      correlation,
      log,
    }),
    async webApi(request: ApiRequest) {
      const { openWebApi } = await import('./web-api');
      return openWebApi(ports, { engine, routing: await routing(), jira, operations })(request);
    },
    automation: createActions({ operations, read: readAsCaller, isAdmin: jira.isAdmin, correlation }),
    gate: createGate({
      now: clock.now,
      readWorkItem: (key, edits) => subjects.read({ kind: 'work-item', id: key, edits }),
      storedOn,
      nameOf: async (id) => (await definitions.load(id))?.name,
    }),
  };
}
